"""Owners leave a vault of version 3 with a chain node and their key, and nothing else."""

from itertools import count
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.state_tree.leaves import PAIRS_MAX
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    LATE,
    LOTS,
    THIEF,
    A,
    B,
    Exchange,
    T,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_key_rotation import Operators
from tests.cluster.services.settlement.test_vault_version_2 import balance, signed
from tests.support.settlement.root_vault import RootVault
from tests.support.settlement.rpc_provider import refused

pytestmark = pytest.mark.integration

SETTLED, OPEN, PRICED_LATE = 1, 2, 3
EVENT = (10, 11, 12)


def held(vault: Exchange) -> int:
    found: int = vault.usdc.functions.balanceOf(vault.deployed.address).call()
    return found


def test_every_owner_is_paid_to_the_micro_usdc_from_the_chain_alone(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(SETTLED, OPEN, PRICED_LATE))
    # A complete set of an exclusive event: Alice has the first outcome, Bob the others.
    outcomes = tuple(
        MarketMoved(market, ((owner, LOTS),))
        for market, owner in zip(EVENT, (A, B, B), strict=True)
    )
    event = Payload(
        begun=(PoolBegun(0, EVENT),),
        moved=(PoolMoved(EVENT[0], LOTS, outcomes),),
        cash=((A, -333_333), (B, -666_667)),
    )
    vault.settle(event, Payload(prices=((SETTLED, 9_000),), withdrawals=((B, 30 * USDC),)))
    vault.deposit(ALICE, 7)
    vault.deposit(LATE, 5 * USDC)
    alice, bob = vault.owner(ALICE), vault.owner(BOB)
    assert alice("redeem") == []
    assert "the venue still pays" in alice("escape", code=1)
    assert alice("exit")["freeze_at"] == vault.call("freezableAt", A)
    vault.freeze()

    first = alice("escape")
    assert first["paid"] == 100 * USDC - 1_200_000 - 333_333 + 900_000 + 7
    assert [one["market"] for one in first["open_markets"]] == [OPEN, PRICED_LATE, EVENT[0]]
    file = str(tmp_path / "prices.json")
    named = ("--price", str(PRICED_LATE), "1", "--price", str(SETTLED), "0", "--price", "99", "0")
    assert bob.look("prices prepare", file, *named)["prices"] == [[PRICED_LATE, 10_000]]
    assert bob("prices settle", file, *signed(file, "prices", tmp_path))["settled"] == []
    wallet.pass_time(vault.web3, 3 * DAY)
    assert bob("prices settle", file) == {"settled": [PRICED_LATE]}
    assert alice("escape")["paid"] == USDC
    wallet.pass_time(vault.web3, 30 * DAY)
    assert [one["paid"] for one in alice("redeem")] == [500_000, 333_400]
    assert alice("escape") == {"paid": 833_400}

    assert bob("escape") == {"paid": 100 * USDC - 1_800_000 - 666_667 + 100_000 + 500_000 + 666_600}
    for owner in (THIEF, LATE):
        bob("escape", "--owner", vault.accounts[owner].address)
    assert [balance(vault, owner) for owner in (THIEF, LATE)] == [USDC, 5 * USDC]
    assert held(vault) == 0
    assert bob.look("audit")["findings"] == []


@pytest.mark.slow
def test_interrupted_escape_of_four_positions_needs_at_most_1_2_million_gas_and_no_archive(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(1, 2, 3, 4))
    vault.settle(Payload(prices=tuple((market, 10_000) for market in (1, 2, 3, 4))))
    vault.freeze()
    start, sent, asked = vault.web3.eth.block_number, count(1), count(1)

    is_failing = True  # For all retries of the first run.

    def poor_node(method: str, parameters: Any) -> Any:
        if method == "eth_call" and len(parameters[1]) < 66 and parameters[1] != "latest":
            return refused(-32000, "missing trie node")
        if method == "eth_getLogs" and parameters[0]["fromBlock"] != parameters[0]["toBlock"]:
            return refused(-32005, "the range is too large")
        if method == "eth_getLogs" and next(asked) <= 4:
            return refused(-32603, "internal error")
        if method == "eth_sendRawTransaction" and next(sent) >= 3 and is_failing:
            return refused(-32603, "internal error")
        return None

    with vault.through(poor_node):
        assert "internal error" in vault.owner(ALICE)("escape", code=1)
        assert balance(vault, ALICE) == 98_400_000
        is_failing = False
        assert vault.owner(ALICE)("escape") == {"paid": 4 * USDC}

    assert vault.gas_since(start) <= 1_200_000
    assert vault.owner(ALICE)("escape") == {"paid": 0}


@pytest.mark.slow
def test_account_with_several_leaves_is_paid_from_each(chain_url: str, tmp_path: Path) -> None:
    vault, last = Exchange(chain_url, tmp_path), PAIRS_MAX + 2
    vault.settle(trade(*range(1, last + 1)))
    vault.settle(Payload(prices=((1, 10_000), (last, 10_000))))
    alice = vault.owner(ALICE)
    proof = alice.look("proof", vault.accounts[ALICE].address)
    assert (len(proof["leaves"]), len(proof["positions"]), proof["cash"]) == (2, last, 48 * USDC)
    vault.freeze()

    found = alice("escape")

    assert (found["paid"], len(found["open_markets"])) == (50 * USDC, last - 2)


@pytest.mark.slow
def test_escape_says_what_the_daily_limit_holds_back_and_pays_cancelled_withdrawals_once(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(Payload(withdrawals=((A, 10 * USDC),)))
    vault.owner(GUARDIAN)("guardian pause")
    vault.owner(GUARDIAN)("guardian return", "--after", "0")
    vault.freeze(wait_days=3)

    first = vault.owner(ALICE)("escape")
    assert 0 < first["left"] == 100 * USDC - first["paid"]
    wallet.pass_time(vault.web3, first["limit_ends_at"] - vault.call("frozenAt"))
    assert vault.owner(ALICE)("escape") == {"paid": first["left"]}


@pytest.mark.slow
def test_escape_succeeds_if_somebody_else_sends_each_payment_first(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(Payload(withdrawals=((A, 10 * USDC),)))
    vault.freeze()
    transact, overtaken = VaultWallet.transact, []

    def come_second(own: VaultWallet, function: str, *arguments: object) -> None:
        if function in {"escape", "claim"}:
            transact(own, function, *arguments)
            overtaken.append(function)
        transact(own, function, *arguments)

    monkeypatch.setattr(VaultWallet, "transact", come_second)
    assert vault.owner(ALICE)("escape") == {"paid": 100 * USDC}
    assert (overtaken, balance(vault, ALICE)) == (["escape", "claim"], 100 * USDC)


@pytest.mark.slow
def test_escape_names_bad_data_and_pays_what_needs_no_proof(chain_url: str, tmp_path: Path) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(Payload(withdrawals=((A, 10 * USDC),)))
    vault.steal({T: 1}, root=bytes(32))
    vault.deposit(LATE, 5 * USDC)
    vault.freeze()

    assert "batch 2 has the root" in vault.owner(ALICE)("escape", code=1)
    assert vault.owner(LATE)("escape") == {"paid": 5 * USDC}
    assert balance(vault, ALICE) == 10 * USDC


def test_commands_for_large_batches_say_that_they_are_not_needed(
    chain_url: str, tmp_path: Path
) -> None:
    operators, file = Operators(RootVault(chain_url), tmp_path), str(tmp_path / "parts.json")

    assert operators.type(group="payouts") == {"paid": 0}
    assert operators.type("prepare", file, group="split")["payloads"] == []
    signatures = signed(file, "split", tmp_path)
    assert operators.type("send", file, *signatures, group="split") == {"sent": 0}
