"""Version 3 of the vault on a chain: the commands that administer it, and the tree's proofs."""

from pathlib import Path

import pytest

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.deployment import deploy_vault
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.contracts import deploy
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of
from tests.cluster.services.settlement.test_key_rotation import Operators
from tests.cluster.services.settlement.test_vault_version_2 import balance, signed
from tests.support.settlement.development_chain import Development
from tests.support.settlement.root_vault import RootVault

pytestmark = [pytest.mark.integration, pytest.mark.slow]

ALICE, BOB, GUARDIAN = 4, 5, 8


def traded(vault: RootVault, pools: list[tuple[int, ...]]) -> tuple[int, int]:
    """Give Alice a share of YES and Bob the NO in each pool's last market; return the accounts."""
    for owner in (ALICE, BOB):
        vault.deposit(owner, 100 * USDC)
    alice, bob = account_of(vault, ALICE), account_of(vault, BOB)
    lots, cost = ((alice, 100), (bob, -100)), len(pools) * USDC // 2
    vault.settle(
        Payload(
            begun=tuple(PoolBegun(0, markets) for markets in pools),
            moved=tuple(PoolMoved(one[0], 0, (MarketMoved(one[-1], lots),)) for one in pools),
            cash=((alice, -cost), (bob, -cost)),
        )
    )
    return alice, bob


def test_contract_loads_the_leaves_that_the_state_tree_proves(chain_url: str) -> None:
    """Alice has two leaves, and one pool is an exclusive event with a final price."""
    vault = RootVault(chain_url)
    alice, bob = traded(vault, [*((market,) for market in range(1, 130)), (200, 201, 202)])
    vault.settle(Payload(prices=((200, 0),)))
    call, tree = vault.vault.functions, vault.ledger.tree
    vault.do(BOB, call.requestExit())
    wallet.pass_time(vault.web3, 3 * DAY)
    vault.do(BOB, call.freeze(bob))

    proofs = tree.prove_account(alice)
    for leaf, path in reversed(proofs):
        assert call.verify(leaf.digest(), path).call()
        vault.do(BOB, call.loadAccount(*leaf, path))
    for number in (7, 200):
        leaf, path = tree.prove_pool(number)
        vault.do(BOB, call.loadPool(*leaf, path))

    assert len(proofs) == 2
    assert call.cashOf(alice).call() == 35 * USDC
    assert [call.positionOf(alice, market).call() for market in (1, 129, 202)] == [100] * 3
    assert call.markets(200).call() == (200, 0, 0, True)
    assert call.markets(202).call() == (200, 2, 0, False)
    assert call.totals().call()[:2] == (198 * USDC, 2 * USDC)


def test_rotation_needs_the_consent_of_the_guardian(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = RootVault(chain_url)
    operators, guardian = Operators(vault, tmp_path), Owner(vault, GUARDIAN, tmp_path)
    operators.prepare()
    assert "not the one that waits" in guardian("guardian approve", operators.proposal, code=1)
    signatures = operators.sign([*operators.old[:2], *operators.new])
    assert operators.type("propose", operators.proposal, *signatures)["needs_consent"]
    vault.settle(Payload())
    wallet.pass_time(vault.web3, DAY)
    monkeypatch.setattr(deploy, "DEVELOPMENT_CHAINS", frozenset())

    assert "guardian approve" in operators.type("finish", code=1)
    assert not guardian("guardian approve", operators.proposal)["rotation"]["needs_consent"]
    operators.type("finish")

    assert vault.vault.functions.keySet().call() == 2


def test_rotate_finish_consents_for_the_guardian_of_a_development_chain(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Development(chain_url, version=3)
    operators = Operators(vault, tmp_path)
    operators.prepare()
    signatures = operators.sign([*operators.old[:2], *operators.new])
    operators.type("propose", operators.proposal, *signatures)

    operators.type("finish", "--now")

    assert vault.vault.functions.keySet().call() == 2


def test_keys_that_the_guardian_proposes_stop_batches(chain_url: str, tmp_path: Path) -> None:
    vault = RootVault(chain_url)
    operators, guardian = Operators(vault, tmp_path), Owner(vault, GUARDIAN, tmp_path)
    named = [f"--signer=0x{signer.address.hex()}" for signer in operators.signers]
    operators.type("prepare", operators.proposal, "--by-guardian", *named)
    signatures = operators.sign([*operators.old[:2], *operators.new])

    watch = guardian("guardian propose", operators.proposal, *signatures)

    assert (watch["recovering"], watch["rotation"]["stops_batches"]) == (True, True)
    with pytest.raises(RefusedError, match="KeysChanging"):
        vault.settle(Payload())


def test_balances_move_from_version_3_after_the_batch_that_the_guardian_names(
    chain_url: str, tmp_path: Path
) -> None:
    """Bob's cancelled withdrawal moves with his cash. The collateral of a market stays."""
    vault = RootVault(chain_url)
    alice, bob = traded(vault, [(12,), (13,)])
    vault.settle(Payload(withdrawals=((alice, 3 * USDC), (bob, 5 * USDC))))
    guardian, file = Owner(vault, GUARDIAN, tmp_path), str(tmp_path / "move.json")
    guardian("guardian pause")
    vault.do(GUARDIAN, vault.vault.functions.cancelWithdrawals(1))
    successor = deploy_vault(vault.web3, vault.accounts[0], vault.terms)
    guardian.look("move prepare", file, "--to", successor.address)
    announce = ("move announce", file, *signed(file, "move", tmp_path))

    announced = guardian(*announce)
    assert (announced["cash"], announced["locked"]) == (190 * USDC, 2 * USDC)
    assert "run `prepare` again" in guardian(*announce, code=1)
    assert "settle their markets first" in guardian("move begin", code=1)
    begin = ("move begin", "--now", "--with-positions", "--last-batch")
    assert "last batch is 2, not 1" in guardian(*begin, "1", code=1)
    assert guardian(*begin, "2")["frozen"]
    assert guardian("move finish") == {"moved": 195 * USDC, "paid": 3 * USDC, "failed": []}

    assert (balance(vault, ALICE), balance(vault, BOB)) == (3 * USDC, 0)
    status = guardian.look("move status")
    assert (status["cash"], status["locked"], status["pending"]) == (0, 2 * USDC, 0)


def test_balances_move_from_version_2_to_version_3(chain_url: str, tmp_path: Path) -> None:
    old = Development(chain_url, version=2)
    old.deposit(ALICE, 100 * USDC)
    successor = deploy_vault(old.web3, old.accounts[0], old.terms._replace(version=3))
    guardian, file = Owner(old, GUARDIAN, tmp_path), str(tmp_path / "move.json")

    guardian("guardian approve", "keys.json")  # Version 2 needs no consent, and says so.
    guardian.look("move prepare", file, "--to", successor.address)
    guardian("move announce", file, *signed(file, "move", tmp_path))
    guardian("move begin", "--now")
    guardian("move finish")

    assert wallet.call_vault(old.web3, successor.address, "creditsOf", 2, version=3) == (
        100 * USDC,
    )
