"""A vault of version 2 on a real chain, with the settlers and commands of version 1."""

import asyncio
import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import vault_reader, wallet
from quorumbook.cluster.runtime.chain.deployment import deploy_vault
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement import test_guardian
from tests.cluster.services.settlement import test_settlers_on_chain as test_settlers
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of, settle
from tests.cluster.services.settlement.test_key_rotation import Operators
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.slow

ALICE, BOB, GUARDIAN = 4, 5, 8
MARKET = 12


@pytest.fixture
def development(chain_url: str) -> Development:
    """Return a chain with a new vault of version 2."""
    return Development(chain_url, version=2)


def signed(file: str, group: str, folder: Path) -> list[str]:
    """Return the options with two replicas' signatures of what a file holds."""
    options = []
    for number in (1, 2):
        key = folder / f"signer-{number}.key"
        key.touch(mode=0o600)
        key.write_text(development_keys()[number].hex())
        words = ["settlement", group, "sign", file, "--signer-key", f"file:{key}", "--json"]
        result = CliRunner().invoke(app, words)
        assert result.exit_code == 0, result.output
        options += ["--signature", json.loads(result.stdout)["signature"]]
    return options


def balance(development: Development, owner: int) -> int:
    """Return how much USDC an address has."""
    found: int = development.usdc.functions.balanceOf(development.accounts[owner].address).call()
    return found


def test_deployed_vault_and_extension_match_version_2_only(development: Development) -> None:
    assert [one.what for one in compare(development, 2) if not one.holds] == []
    assert "code" in [one.what for one in compare(development, 1) if not one.holds]


def compare(development: Development, version: int) -> list[deploy.Finding]:
    """Return what was compared, if the vault was to be of a version."""
    terms = development.terms._replace(version=version)
    return list(deploy.compare(development.web3, development.deployed, terms))


def test_settlers_settle_on_a_version_2_vault(development: Development) -> None:
    development.deposit(ALICE, 5_000_000)
    development.deposit(BOB, 7_000_000)
    asyncio.run(test_settlers.settle(development))

    assert development.vault.functions.progress().call()[0] == 3
    # Settlers report the version with their signatures. The engine keeps the majority's.
    assert development.run(lambda chain: chain.terms()).version == 2


def test_one_guardian_call_returns_all_withdrawals_after_a_batch(
    development: Development, tmp_path: Path
) -> None:
    """Earlier withdrawals are still paid. Honest later ones go back to their owner's cash."""
    development.deposit(ALICE, 100 * USDC)
    development.deposit(BOB, USDC)
    alice, thief = account_of(development, ALICE), account_of(development, BOB)
    settle(development, Payload(withdrawals=((alice, 10 * USDC),)))
    test_guardian.rob(development, alice, thief, 60 * USDC)
    settle(development, Payload(withdrawals=((alice, 3 * USDC),)))
    guardian = Owner(development, GUARDIAN, tmp_path)

    guardian("guardian pause")
    watch = guardian("guardian return", "--after", "1")
    assert [one["number"] for one in watch["queued"]] == [1]
    guardian("guardian resume")
    wallet.pass_time(development.web3, 7 * DAY)  # the daily limit follows what the vault holds

    claim = ("claim", development.accounts[ALICE].address, "--now")
    paid = Owner(development, ALICE, tmp_path)(*claim)
    assert paid == {"paid": 10 * USDC, "left": [], "returned": 3 * USDC}
    assert (
        Owner(development, BOB, tmp_path)("claim", development.accounts[BOB].address)["paid"] == 0
    )
    assert balance(development, BOB) == 0


def test_withdrawal_claimed_too_early_stays_queued(
    development: Development, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The delay also counts blocks, and Arbitrum may produce few in ten minutes."""
    development.deposit(ALICE, 5 * USDC)
    settle(development, Payload(withdrawals=((account_of(development, ALICE), USDC),)))
    send = VaultWallet.transact

    def transact(own: VaultWallet, function: str, *arguments: object) -> None:
        if function == "claim":  # The vault counts no blocks on a development chain.
            raise RefusedError("TooEarly")
        send(own, function, *arguments)

    monkeypatch.setattr(VaultWallet, "transact", transact)
    owner = Owner(development, ALICE, tmp_path)
    claimed = owner("claim", development.accounts[ALICE].address, "--now")
    assert (claimed["paid"], len(claimed["left"])) == (0, 1)


def test_keys_proposed_by_the_guardian_cannot_be_replaced_and_are_installed(
    development: Development, tmp_path: Path
) -> None:
    operators = Operators(development, tmp_path)
    guardian = Owner(development, GUARDIAN, tmp_path)
    named = [f"--signer=0x{signer.address.hex()}" for signer in operators.signers]
    operators.type("prepare", operators.proposal, *named, "--by-guardian")
    signatures = operators.sign([*operators.old[:2], *operators.new])

    refused = operators.type("propose", operators.proposal, *signatures, code=1)
    assert "only the guardian" in refused
    watch = guardian("guardian propose", operators.proposal, *signatures)
    assert watch["rotation"]["by_guardian"]

    operators.prepare()
    signatures = operators.sign([*operators.old[:2], *operators.new])
    refused = operators.type("propose", operators.proposal, *signatures, code=1)
    assert "GuardianProposed" in refused
    assert operators.type("finish", "--now")["ready_at"] == 0
    settled = development.vault.functions.keySet().call()
    assert settled == 2


def test_settlement_prices_proposed_in_a_frozen_vault_are_final_after_three_days(
    development: Development, tmp_path: Path
) -> None:
    """The same command proposes them, and makes them final when it is repeated."""
    trade(development)
    first = Owner(development, ALICE, tmp_path)
    first("exit")
    wallet.pass_time(development.web3, 3 * DAY)
    first("freeze")
    file = str(tmp_path / "prices.json")
    first.look("prices prepare", file, "--price", str(MARKET), "1")
    proposed = first("prices settle", file, *signed(file, "prices", tmp_path))
    assert proposed["settled"] == []
    assert first("prices settle", file) == proposed

    wallet.pass_time(development.web3, 3 * DAY)
    assert first("prices settle", file) == {"settled": [MARKET]}
    assert [one["paid"] for one in first("redeem", str(MARKET))] == [10 * USDC]
    assert first("escape") == {"paid": 105 * USDC}


def test_redeem_makes_a_signed_result_final(development: Development, tmp_path: Path) -> None:
    trade(development)
    first, file = Owner(development, ALICE, tmp_path), str(tmp_path / "prices.json")
    first("exit")
    wallet.pass_time(development.web3, 3 * DAY)
    first("freeze")
    first.look("prices prepare", file, "--price", str(MARKET), "1")
    ready_at = first("prices settle", file, *signed(file, "prices", tmp_path))["ready_at"]
    assert [position["price_at"] for position in first("redeem", str(MARKET))] == [ready_at]

    wallet.pass_time(development.web3, 3 * DAY)

    assert [position["paid"] for position in first("redeem", str(MARKET))] == [10 * USDC]


def test_guardian_vetoes_proposed_prices_and_operators_propose_again(
    development: Development, tmp_path: Path
) -> None:
    trade(development)
    first, guardian = (Owner(development, who, tmp_path) for who in (ALICE, 8))
    first("exit")
    wallet.pass_time(development.web3, 3 * DAY)
    first("freeze")
    file = str(tmp_path / "prices.json")
    for price in (0, 1):
        wallet.pass_time(development.web3, 60)
        first.look("prices prepare", file, "--price", str(MARKET), str(price))
        ready_at = first("prices settle", file, *signed(file, "prices", tmp_path))["ready_at"]
        shown = {"market": MARKET, "price": price * 10_000, "ready_at": ready_at}
        assert guardian.look("guardian show")["prices"] == [shown]
        if price == 0:
            assert guardian("guardian veto-prices")["prices"] == []
            assert "has vetoed these prices" in first("prices settle", file, code=1)

    wallet.pass_time(development.web3, 3 * DAY)
    assert first("prices settle", file) == {"settled": [MARKET]}
    assert guardian.look("guardian show")["prices"] == []


def trade(development: Development) -> None:
    """Give Alice YES and Bob NO of a market, for 5 USDC each."""
    for owner in (ALICE, BOB):
        development.deposit(owner, 100 * USDC)
    alice, bob = account_of(development, ALICE), account_of(development, BOB)
    moved = PoolMoved(MARKET, 0, (MarketMoved(MARKET, ((alice, 1_000), (bob, -1_000))),))
    cash = ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=(PoolBegun(0, (MARKET,)),), moved=(moved,), cash=cash))


def test_owner_can_request_an_exit_again_after_a_completed_one(
    development: Development, tmp_path: Path
) -> None:
    development.deposit(ALICE, 5 * USDC)
    alice = account_of(development, ALICE)
    owner = Owner(development, ALICE, tmp_path)
    first = owner("exit")
    settle(development, Payload(withdrawals=((alice, 5 * USDC),)))
    wallet.pass_time(development.web3, DAY)
    development.deposit(ALICE, 2 * USDC)

    assert owner("exit")["freeze_at"] >= first["freeze_at"] + DAY


def test_vault_migration_transfers_all_balances_to_the_successor_vault(
    development: Development, tmp_path: Path
) -> None:
    """Guardian and quorum announce the move. It begins two weeks later; anybody can finish it."""
    trade(development)
    alice, bob = account_of(development, ALICE), account_of(development, BOB)
    successor = deploy_vault(development.web3, development.accounts[0], development.terms)
    guardian, owner = (Owner(development, number, tmp_path) for number in (GUARDIAN, ALICE))
    file = str(tmp_path / "move.json")
    owner.look("move prepare", file, "--to", successor.address)
    assert "NotGuardian" in owner("move announce", file, *signed(file, "move", tmp_path), code=1)
    announced = guardian("move announce", file, *signed(file, "move", tmp_path))
    assert (announced["successor"], announced["cash"]) == (successor.address, 190 * USDC)
    assert owner.look("move status") == announced
    assert "frozen" in owner("move finish", code=1).lower()

    assert "settle their markets first" in guardian("move begin", code=1)
    settle(development, Payload(prices=((MARKET, 0),)))
    for account in (alice, bob):
        development.do(0, development.vault.functions.redeem(account, MARKET))
    settle(development, Payload(withdrawals=((bob, 5 * USDC),)))
    assert "TooEarly" in guardian("move begin", code=1)
    # Everybody knows the keys of a development chain, the guardian's too.
    assert owner.look("move begin", "--now")["frozen"]
    assert owner("move finish") == {"moved": 195 * USDC, "paid": 5 * USDC, "failed": []}

    held: Any = development.usdc.functions.balanceOf(successor.address).call()
    assert (held, balance(development, BOB)) == (195 * USDC, 5 * USDC)
    assert owner.look("move status")["cash"] == 0


def test_vault_reader_splits_many_calls_into_small_requests(
    chain_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Providers limit the number of calls in one request."""
    monkeypatch.setattr(vault_reader, "ASKED_AT_ONCE", 2)
    development = Development(chain_url, version=2)
    for owner in (ALICE, BOB):
        development.deposit(owner, 5 * USDC)

    with vault_reader.open_vault(chain_url, development.deployed.address) as found:
        assert found.call_each("cashOf", range(1, 4)) == [(0,), (5 * USDC,), (5 * USDC,)]
        assert found.call_each("cashOf", []) == []


def test_migration_from_vault_version_1_pays_all_owners_who_then_deposit_again(
    chain_url: str, tmp_path: Path
) -> None:
    """Version 1 cannot move balances. An operator freezes it, and one command pays all owners."""
    old = Development(chain_url, version=1)
    for owner in (ALICE, BOB):
        old.deposit(owner, 100 * USDC)
    settle(old, Payload(withdrawals=((account_of(old, BOB), 40 * USDC),)))
    operator = Owner(old, ALICE, tmp_path)
    refused = operator.look(
        "move prepare", str(tmp_path / "no.json"), "--to", old.terms.usdc, code=1
    )
    assert "version 1 of the vault cannot move balances" in refused

    operator("exit")
    wallet.pass_time(old.web3, 3 * DAY)
    operator("freeze")
    assert operator("move finish") == {"moved": 0, "paid": 200 * USDC, "failed": []}
    assert [balance(old, owner) for owner in (ALICE, BOB)] == [100 * USDC, 100 * USDC]

    terms = old.terms._replace(version=2)
    successor = deploy_vault(old.web3, old.accounts[0], terms)
    for owner in (ALICE, BOB):
        old.do(owner, old.usdc.functions.approve(successor.address, 100 * USDC))
        vault = old.web3.eth.contract(address=successor.address, abi=old.vault.abi)
        old.do(owner, vault.functions.deposit(old.accounts[owner].address, 100 * USDC))
    assert old.usdc.functions.balanceOf(successor.address).call() == 200 * USDC
