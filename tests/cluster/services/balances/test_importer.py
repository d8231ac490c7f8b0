"""Single situations of an import, on a real EVM."""

import asyncio
from collections.abc import Callable
from itertools import count
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.cluster.services.balances import importer
from quorumbook.cluster.services.balances.importer import ImportStoppedError
from quorumbook.cluster.services.balances.ledger import MARK
from quorumbook.cluster.services.balances.plan import Plan
from quorumbook.contracts.addresses import parse_address
from quorumbook.contracts.json_rpc import NodeError
from tests.cluster.services.balances.world import (
    FIRST,
    GUARDIAN,
    OWNER,
    ROOMY,
    SECOND,
    USDC,
    Killed,
    World,
)

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def balances(size: int) -> dict[bytes, int]:
    return {bytes([n + 16]) * 20: (n + 1) * USDC for n in range(size)}


def run(world: World, amounts: dict[bytes, int], *arguments: Any, **options: Any) -> Plan:
    return asyncio.run(world.run(amounts, *arguments, **options))


def interrupt(world: World, amounts: dict[bytes, int]) -> None:
    """Kill a run after its approval, its announcement and three payments, which still wait."""
    world.kill_after(4)
    with pytest.raises(Killed):
        run(world, amounts)


def deposit(world: World, account: int, owner: bytes, amount: int, mark: bytes = b"") -> None:
    world.call_token(account, "approve", world.chain.deployed.address, amount)
    world.call_vault(account, "deposit", owner, amount, mark=mark)


def during_the_round(world: World, event: Callable[[], None]) -> None:
    """Let something happen when the first payments are sent."""
    address, events = world.chain.accounts[FIRST].address, [event]

    def fault(calls: list[Any]) -> None:
        if calls[0][0] == "eth_getTransactionCount":
            world.settle()
            if events and world.nonce(address) > 2:
                events.pop()()

    world.fault = fault


def test_repeat_sends_nothing_also_from_another_wallet(world: World) -> None:
    amounts = balances(7)
    plan = run(world, amounts)
    assert (plan.amount, plan.own_deposits) == (28 * USDC, 2)
    blocks = world.head()
    assert not run(world, dict(reversed(amounts.items()))).rows
    assert not run(world, amounts, SECOND).rows
    assert (world.credited(amounts), world.head()) == (amounts, blocks)


def test_changed_file_first_ends_the_round_of_the_old_one(world: World) -> None:
    old = balances(5)
    interrupt(world, old)
    paid, *kept, unpaid = old
    new = {b"\x01" * 20: USDC} | {one: old[one] for one in kept}
    before, after = run(world, new).notes
    assert "has other rows" in before
    assert f"has paid 1.000000 USDC to 0x{paid.hex()}, which is not in this one" in after
    assert world.credited([*new, paid, unpaid]) == new | {paid: USDC, unpaid: 0}


def test_row_that_goes_wrong_during_a_round_does_not_keep_it_from_resuming(world: World) -> None:
    amounts = balances(5)
    interrupt(world, amounts)
    deposit(world, OWNER, last := max(amounts), 5, MARK)
    plan = run(world, amounts)
    assert plan.notes[0].startswith("line 6 is left out")
    assert [one.line for one in plan.problems] == [6]
    assert world.credited(amounts) == amounts | {last: 5}


def test_corrected_amount_of_a_paid_row_is_named_and_not_paid(world: World) -> None:
    amounts = balances(2)
    run(world, amounts)
    changed = balances(3) | {next(iter(amounts)): 9 * USDC}
    (problem,) = run(world, changed).problems
    assert problem.line == 2
    assert "was imported with another amount: 1.000000 USDC" in problem.reason
    assert sum(world.credited(changed).values()) == 3 * USDC


def test_unfinished_import_of_another_wallet_stops_until_it_is_ignored(world: World) -> None:
    amounts = balances(5)
    interrupt(world, amounts)
    (obstacle,) = run(world, amounts, SECOND).obstacles
    assert world.chain.accounts[FIRST].address in obstacle
    run(world, amounts, SECOND, payers=[parse_address(world.chain.accounts[SECOND].address)])
    run(world, amounts)
    assert world.credited(amounts) == amounts


def test_rows_that_the_chain_or_the_exchange_cannot_take_are_named(world: World) -> None:
    chain, (by_hand, blocked, underpaid, good) = world.chain, balances(4)
    leaver, contract = parse_address(chain.accounts[OWNER].address), b"\xcc" * 20
    deposit(world, OWNER, leaver, USDC)
    world.call_vault(OWNER, "requestExit")
    deposit(world, FIRST, by_hand, 5 * USDC)
    deposit(world, SECOND, underpaid, 1, MARK)
    deposit(world, SECOND, good, 5 * USDC)
    world.rpc("anvil_setCode", f"0x{contract.hex()}", "0x6000")
    world.rpc("anvil_setCode", f"0x{good.hex()}", f"0xef0100{contract.hex()}")
    world.rpc("evm_mine")
    expected = {
        parse_address(chain.deployed.address): "the vault itself",
        parse_address(chain.usdc.address): "USDC itself",
        leaver: "has asked to leave",
        by_hand: "without an import",
        blocked: "block list",
        underpaid: "another amount",
        contract: "is a contract",
    }
    amounts = dict.fromkeys([*expected, good], 5 * USDC)
    plan = run(world, amounts, FIRST, ROOMY._replace(blocked={blocked}))
    for problem, reason in zip(sorted(plan.problems), expected.values(), strict=True):
        assert reason in problem.reason
    assert not world.credited([contract])[contract]
    run(world, {contract: USDC, good: USDC}, allows_contracts=True)
    assert world.credited([contract, good]) == {contract: USDC, good: 6 * USDC}


def test_shortages_are_named_before_anything_is_sent(world: World) -> None:
    world.rpc("anvil_setBalance", world.chain.accounts[FIRST].address, "0x1")
    world.rpc("evm_mine")
    amounts, full = dict.fromkeys(balances(2), 10**5 * USDC), ROOMY._replace(accounts=10**6 - 1)
    money, gas, accounts = run(world, amounts, FIRST, full).obstacles
    assert "lacks 100,000.000001 USDC" in money
    assert "ETH for the gas" in gas
    assert "2 more would pass its limit" in accounts
    assert not world.signed


def test_owner_who_leaves_meanwhile_holds_nobody_up(world: World) -> None:
    leaver, others = parse_address(world.chain.accounts[OWNER].address), balances(4)
    deposit(world, OWNER, leaver, USDC)
    during_the_round(world, lambda: world.call_vault(OWNER, "requestExit"))
    others[b"\xfe" * 20] = USDC
    (problem,) = run(world, others | {leaver: USDC}).problems
    assert "the vault refuses a deposit" in problem.reason
    assert world.credited([*others, leaver]) == others | {leaver: USDC}


def test_marks_of_a_stranger_are_reported_and_hold_nobody_up(world: World) -> None:
    amounts = balances(7)
    first, *_, last = amounts

    def stranger() -> None:
        deposit(world, OWNER, first, 5, MARK)
        deposit(world, OWNER, last, 5, MARK)

    during_the_round(world, stranger)
    plan = run(world, amounts)
    assert [one.line for one in plan.problems] == [8]
    assert plan.notes[0].startswith("line 2 was paid more than once: 1.000000 USDC by")
    assert world.credited(amounts) == amounts | {first: USDC + 5, last: 5}


def test_short_failures_during_a_long_wait_for_finality_do_not_add_up(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    requests, clock, amounts = count(), SimpleNamespace(now=0), balances(2)
    monkeypatch.setattr(importer, "time", SimpleNamespace(monotonic=lambda: clock.now))

    def fault(_: list[Any]) -> None:
        clock.now = number = next(requests)
        world.execute(FIRST)
        if number > 500:
            world.finalize()
        elif number and not number % 100:
            raise NodeError("does not answer")

    world.fault = fault
    run(world, amounts)
    assert world.credited(amounts) == amounts


def test_paused_vault_stops_the_import_until_later(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(importer, "RETRY_SECONDS", 0)
    amounts = balances(5)
    during_the_round(world, lambda: world.call_vault(GUARDIAN, "pause", 3_600))
    with pytest.raises(ImportStoppedError, match="the vault refuses deposits"):
        run(world, amounts)
    assert run(world, amounts).obstacles == ["the vault is paused or frozen, and takes no deposits"]
    world.call_vault(GUARDIAN, "unpause")
    run(world, amounts)
    assert world.credited(amounts) == amounts


def test_single_provider_of_a_public_chain_is_refused(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    start = importer.Importer.__init__

    def as_on_a_public_chain(self, wallet, *arguments, **options):
        wallet.is_development = False
        start(self, wallet, *arguments, **options)

    monkeypatch.setattr(importer.Importer, "__init__", as_on_a_public_chain)
    (obstacle,) = run(world, balances(2)).obstacles
    assert "two must agree" in obstacle
    assert not world.signed
