"""Other transactions arrive between the steps of `undo`, and its result must be readable."""

from pathlib import Path

import pytest
from msgspec.structs import astuple

from quorumbook.cluster.runtime.chain.payload import Payload, PoolBegun, write
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet, opened
from quorumbook.cluster.services.settlement.procedures import undoing
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault
from tests.cluster.services.settlement.test_batch_parts import settle_part
from tests.cluster.services.settlement.test_exits import USDC, Owner, account_of, settle
from tests.cluster.services.settlement.test_guardian import rob
from tests.cluster.services.settlement.test_undo import (
    ALICE,
    GUARDIAN,
    THIEF,
    bought,
    cash,
    take_back,
)
from tests.cluster.services.settlement.test_vault_version_2 import signed
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

ALICE_ACCOUNT, THIEF_ACCOUNT = 2, 3


@pytest.fixture
def funded(chain_url: str) -> Development:
    """Return a vault of version 2 in which Alice has 100 USDC, and the thief 1."""
    development = Development(chain_url, version=2)
    development.deposit(ALICE, 100 * USDC)
    development.deposit(THIEF, USDC)
    assert account_of(development, THIEF) == THIEF_ACCOUNT
    return development


def theft(amount: int) -> Payload:
    return Payload(cash=((ALICE_ACCOUNT, -amount), (THIEF_ACCOUNT, amount)))


def test_undo_send_fails_if_another_batch_settled_after_undo_prepare(
    funded: Development, tmp_path: Path
) -> None:
    settle(funded, theft(60 * USDC))
    alice, file = Owner(funded, ALICE, tmp_path), str(tmp_path / "undo.json")
    alice.look("undo prepare", file, "--after", "0")
    settle(funded, Payload())

    refusal = alice("undo send", file, *signed(file, "undo", tmp_path), code=1)

    assert "has settled other batches" in refusal


def test_undo_skips_a_queued_withdrawal_that_another_caller_already_returned(
    funded: Development, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for amount in (30 * USDC, 20 * USDC):
        rob(funded, ALICE_ACCOUNT, THIEF_ACCOUNT, amount)
    guardian = Owner(funded, GUARDIAN, tmp_path)
    guardian("guardian pause")
    guardian("guardian return", "--after", "0")
    transact = VaultWallet.transact

    def transact_after_another(own: VaultWallet, function: str, number: int) -> None:
        if number == 1:
            funded.do(THIEF, funded.vault.functions.returnWithdrawal(number))
        transact(own, function, number)

    monkeypatch.setattr(VaultWallet, "transact", transact_after_another)
    with opened(funded.url, funded.deployed.address, None) as own:
        undoing.give_back(own)

    assert cash(funded, THIEF) == 51 * USDC


def test_proof_and_reconcile_work_after_an_undo(funded: Development, tmp_path: Path) -> None:
    # The thief uses parts, a position that no batch paid out, and a deposit after the cursor.
    begun, moved = (PoolBegun(0, (7,)),), bought(7, THIEF_ACCOUNT, ALICE_ACCOUNT, 100)
    paid = ((ALICE_ACCOUNT, -USDC),)
    position = Payload(begun=begun, moved=moved, prices=((7, 10_000),), cash=paid)
    settle_part(funded, bytes(32), position, is_last=False)
    funded.do(THIEF, funded.vault.functions.redeem(THIEF_ACCOUNT, 7))
    settle(funded, theft(-2 * USDC))
    header, payload = funded.next_header(), write(theft(108 * USDC))
    funded.deposit(ALICE, 7 * USDC)
    signatures = funded.sign(header, payload)
    funded.do(THIEF, funded.vault.functions.settle(astuple(header), payload, signatures))
    alice = Owner(funded, ALICE, tmp_path)
    assert "keys are stolen" in alice.look("proof", str(ALICE_ACCOUNT), code=1)

    take_back(funded, tmp_path, 0)

    assert alice.look("proof", str(ALICE_ACCOUNT))["cash"] == cash(funded, ALICE) == 107 * USDC
    assert funded.run(reconcile_vault) == []
