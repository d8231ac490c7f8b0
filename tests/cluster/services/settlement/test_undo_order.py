"""Stolen keys settle batches for a day, also during a pause. They cannot hinder `undo`."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from copy import deepcopy
from random import Random

import pytest

from quorumbook.cluster.runtime.chain.payload import (
    MarketMoved,
    Payload,
    Payout,
    PoolBegun,
    PoolMoved,
    read,
)
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger, Totals
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.old_vaults import restore_order, undoing
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import growth
from quorumbook.cluster.services.settlement.old_vaults.restoring import Restoration

USDC = 1_000_000
FEES, ALICE, BOB, THIEF = ACCOUNTS = (1, 2, 3, 4)
DEPOSITS = {ALICE: 100 * USDC, BOB: 100 * USDC, THIEF: 1}
THEFT = Payload(cash=((ALICE, -100 * USDC), (THIEF, 100 * USDC)))


def vault_after(payloads: Sequence[Payload]) -> Ledger:
    """Return the ledger of a vault with the deposits, after some batches."""
    ledger = Ledger(1, bytes(20), bytes(20), version=2)
    for account, amount in DEPOSITS.items():
        ledger.balances.change(CASH, ledger.open(account.to_bytes(20)), amount)
    ledger.totals = Totals(cash=sum(DEPOSITS.values()))
    for payload in payloads:
        ledger.settle_part(payload)
    return ledger


def undo(
    correct: list[Payload], later: list[Payload], prices: dict[int, int] | None = None
) -> list[Payload]:
    """Return the batches that take `later` back, while the thief waits for an exit."""
    restoration = Restoration(vault_after([]), correct, later, prices or {})
    lost, payloads = restoration.changes(Counter(), [THIEF])
    assert lost == 0
    return [read(content) for _, content in undoing._batches(restoration.now, payloads)]


def locked(market: int, lots: int, payer: int) -> Payload:
    """Return a batch that locks an account's cash in a new market."""
    pair = MarketMoved(market, ((FEES, -lots), (THIEF, lots)))
    return Payload(
        begun=(PoolBegun(0, (market,)),),
        moved=(PoolMoved(market, 0, (pair,)),),
        cash=((payer, -lots * 10_000),),
    )


def test_empty_markets_created_by_the_thief_add_nothing_to_the_undo() -> None:
    empty = [
        Payload(begun=(PoolBegun(0, tuple(range(first, first + 1_000))),))
        for first in range(1_000, 6_000, 1_000)
    ]
    restored = ((ALICE, 100 * USDC), (THIEF, -100 * USDC))
    assert undo([], [THEFT, *empty]) == [Payload(cash=restored, withdrawals=((THIEF, 1),))]


@pytest.mark.parametrize("theft", [THEFT, locked(5_000, 10_000, ALICE)], ids=["cash", "market"])
def test_first_undo_batch_restores_the_largest_stolen_amounts_and_ends_the_thiefs_exit(
    theft: Payload,
) -> None:
    # This holds however many markets contain small amounts.
    later = [*(locked(market, 1, BOB) for market in range(1_000, 1_500)), theft]
    first, *others = undo([], later)
    vault = vault_after([*later, first])

    assert len(others) > 2
    assert vault.balances.get(CASH, ALICE) == 100 * USDC
    assert vault.balances.get(CASH, THIEF) == 0
    assert THIEF in dict(first.withdrawals)


def test_undo_recovers_stolen_money_hidden_in_another_outcome() -> None:
    # The thief closes all positions in one outcome, and locks all money in the next one.
    paid = ((ALICE, -50 * USDC), (BOB, -50 * USDC))
    traded = Payload(
        begun=(PoolBegun(0, (7, 8)),),
        moved=(PoolMoved(7, 0, (MarketMoved(7, ((ALICE, 10_000), (BOB, -10_000))),)),),
        cash=paid,
    )
    closed = MarketMoved(7, ((ALICE, -10_000), (BOB, 10_000)))
    hidden = MarketMoved(8, ((FEES, -20_000), (THIEF, 20_000)))
    theft = Payload(moved=(PoolMoved(7, 0, (closed, hidden)),), cash=paid)

    vault = vault_after([traded, theft, *undo([traded], [theft])])

    assert vault.contents().lanes == {
        CASH: {ALICE: 50 * USDC, BOB: 50 * USDC},
        7: {ALICE: 10_000, BOB: -10_000},
    }


def random_batch(vault: Ledger, random: Random) -> Payload:
    """Return a new pool, a price, a payout, a payment or a trade. The vault may refuse it."""
    one, other = sorted(random.sample(ACCOUNTS, 2))
    kind = random.choice(["pool", "price", "payout", "payment", *4 * ["trade", "sets"]])
    if kind == "pool" or not vault.pools.pools:
        first = max(vault.pools.markets, default=0) + 1
        return Payload(begun=(PoolBegun(0, tuple(range(first, first + random.randint(1, 3)))),))
    number, pool = random.choice(list(vault.pools.pools.items()))
    market, lots = random.choice(pool.markets), random.randint(-5_000, 5_000)
    if kind == "price":
        return Payload(prices=((market, random.choice([0, 3_000, 10_000 - pool.price_sum])),))
    if kind == "payout":
        return Payload(payouts=(Payout(market, (one, other)),))
    if kind == "payment":
        everything = vault.balances.get(CASH, one)
        return Payload(cash=((one, -everything), (other, everything)))
    moved = PoolMoved(number, 0, (MarketMoved(market, ((one, lots), (other, -lots))),))
    if kind == "sets":
        markets = (MarketMoved(each, ((random.choice(ACCOUNTS), lots),)) for each in pool.markets)
        moved = PoolMoved(number, lots, tuple(markets))
    cost = growth(vault, moved)
    return Payload(moved=(moved,), cash=((random.choice(ACCOUNTS), -cost),) if cost else ())


def redeem_some(vault: Ledger, random: Random, chance: float) -> None:
    """Redeem settled positions, as anybody can between two batches."""
    for market, record in vault.pools.markets.items():
        for account in ACCOUNTS:
            if record.price is not None and random.random() < chance:
                vault.settle_part(Payload(payouts=(Payout(market, (account,)),)))


def random_history(vault: Ledger, random: Random) -> list[Payload]:
    """Settle random batches, and return them."""
    payloads = []
    for _ in range(30):
        redeem_some(vault, random, 0.05)
        with suppress(RefusedError):
            vault.settle_part(payload := random_batch(vault, random))
            payloads.append(payload)
    return payloads


def settle_robbed_pools(right: Ledger, robbed: Ledger) -> dict[int, int]:
    """Settle the pools in which the thief has set a price, pay all out, and return the prices."""
    prices: dict[int, int] = {}
    for number, pool in list(right.pools.pools.items()):
        if robbed.pools.pools[number].settled > pool.settled:
            *losers, winner = (m for m in pool.markets if right.pools.markets[m].price is None)
            prices |= dict.fromkeys(losers, 0) | {winner: 10_000 - pool.price_sum}
    right.settle_part(Payload(prices=tuple(sorted(prices.items()))))
    redeem_some(right, Random(), 1)
    return prices


@pytest.mark.parametrize("gas", [1, 200_000, undoing.GAS_MAX])
def test_any_theft_is_undone_despite_concurrent_redemptions(
    gas: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The vault accepts every batch, all balances are right, and the thief's exit has ended."""
    monkeypatch.setattr(undoing, "GAS_MAX", gas)
    monkeypatch.setattr(restore_order, "_FIRST_ROUND_GAS", gas)
    for seed in range(60):
        random, vault = Random(seed), vault_after([])
        correct = random_history(vault, random)
        right = deepcopy(vault)
        later = random_history(vault, random)
        has_left, withdrawn = False, 0
        for batch in undo(correct, later, settle_robbed_pools(right, vault)):
            redeem_some(vault, random, random.choice([0, 0.2]))
            vault.settle_part(batch)
            for _, amount in batch.withdrawals:
                withdrawn += amount
                has_left |= vault.balances.get(CASH, THIEF) == 0

        assert has_left, seed
        right.settle_part(Payload(withdrawals=((THIEF, withdrawn),)))
        assert right.balances.get(CASH, THIEF) == 0, seed
        assert vault.contents().lanes == right.contents().lanes, seed
