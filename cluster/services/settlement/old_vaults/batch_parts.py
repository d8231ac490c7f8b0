"""Divides a batch that needs more gas than a transaction may have."""

from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from itertools import chain
from typing import Final

from quorumbook.cluster.runtime.chain.payload import (
    Amounts,
    MarketMoved,
    Payload,
    Payout,
    PoolMoved,
)
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH

_FIXED_GAS: Final = 330_000
"""Of a transaction that changes nothing. This and what follows is rounded up."""
_WORD_GAS: Final = 22_100
"""For the first of four accounts that share a word of storage."""
_BALANCE_GAS: Final = 700
_MARKET_GAS: Final = 3_500
_POOL_GAS: Final = 6_500
_NEW_MARKET_GAS: Final = 25_000
_PRICE_GAS: Final = 14_000
_PAYOUT_GAS: Final = 4_500
_WITHDRAWAL_GAS: Final = 40_000
_DATE_GAS: Final = 8_000


def divide(ledger: Ledger, payload: Payload, gas_max: int) -> list[Payload]:
    """Return parts that together change what a batch changes, in the order in which they settle.

    `ledger` is the vault's before the batch, and has all parts afterwards. Between two of them, an
    account may have more or less cash than the batch gives it, because a batch does not say for
    which trade cash is paid. A part needs more than `gas_max` only if it cannot be divided.
    Raises RefusedError if the vault would refuse a part.
    """
    trial = deepcopy(ledger)
    parts: list[list[Payload]] = []
    words: set[tuple[int, int]] = set()
    gas = gas_max
    for step in _steps(trial, payload):
        trial.settle_part(step)
        more = _gas(step, words)
        if gas + more > gas_max:
            words = set()
            gas, more = _FIXED_GAS, _gas(step, words)
            parts.append([])
        gas += more
        words |= _words(step)
        parts[-1].append(step)
    made = [joined(steps) for steps in parts]
    for part in made:
        ledger.settle_part(part)
    return made


def estimated_gas(payload: Payload) -> int:
    """Return the gas of a transaction with this payload, rounded up."""
    return _FIXED_GAS + added_gas(payload)


def added_gas(payload: Payload) -> int:
    """Return the most gas that this payload adds to a transaction."""
    return _gas(payload, set())


def _steps(ledger: Ledger, payload: Payload) -> Iterator[Payload]:
    """Yield the smallest changes that the vault accepts by themselves.

    Each one must be applied to the ledger before the next one is requested.
    """
    yield from (Payload(begun=(begun,)) for begun in payload.begun)
    finals = _finals(ledger, payload)
    for pool in sorted(finals.keys() - {one.pool for one in payload.moved}):
        yield from finals[pool]
    # Whatever frees collateral comes first, market by market: the others may need that money,
    # also those of the same event. Pools that pay out come next, for the same reason.
    changes = [(growth(ledger, one), one) for pool in payload.moved for one in divided(pool)]
    changes.sort(key=lambda one: (one[0] > 0, one[1].pool not in finals, one[0]))
    last = {change.pool: change for _, change in changes}
    cash = dict(payload.cash)
    for _, change in changes:
        yield Payload(moved=(change,), cash=_paid(ledger, cash, change))
        if change is last[change.pool]:
            yield from finals.get(change.pool, ())
    yield from _transfers(cash)
    yield from (Payload(withdrawals=(one,)) for one in payload.withdrawals)
    yield from (Payload(dates=(one,)) for one in payload.dates)


def _finals(ledger: Ledger, payload: Payload) -> dict[int, list[Payload]]:
    """Return the prices and then the payouts, one by one, for each pool."""
    steps = [(market, Payload(prices=((market, price),))) for market, price in payload.prices]
    steps += [
        (payout.market, Payload(payouts=(Payout(payout.market, (account,)),)))
        for payout in payload.payouts
        for account in payout.accounts
    ]
    finals: dict[int, list[Payload]] = {}
    for market, step in steps:
        if market in ledger.pools.markets:
            finals.setdefault(ledger.pools.markets[market].pool, []).append(step)
    return finals


def divided(pool: PoolMoved) -> Iterator[PoolMoved]:
    """Yield a pool's markets one by one, unless a complete set has come to all of them."""
    if pool.sets:
        yield pool
    else:
        yield from (PoolMoved(pool.pool, 0, (market,)) for market in pool.markets)


def growth(ledger: Ledger, pool: PoolMoved) -> int:
    """Return by how much the changes in a pool raise its collateral, in micro-USDC."""
    lots = pool.sets
    for market in pool.markets:
        for account, change in market.lots:
            before = ledger.balances.get(market.market, account)
            lots += min(before, 0) - min(before + change, 0)
    return lots * PRICE_SCALE


def _paid(ledger: Ledger, cash: dict[int, int], pool: PoolMoved) -> Amounts:
    """Return who pays and gets the cash for changes in a pool, and take it off `cash`.

    `cash` is what the batch has yet to change. Whoever has traded in the pool comes first.
    """
    traders = {account for market in pool.markets for account, _ in market.lots}
    left = -growth(ledger, pool)
    changes: dict[int, int] = {}
    for is_owed in (True, False):  # If all that is owed is not enough, others lend the rest.
        for account in chain(sorted(traders), (one for one in cash if one not in traders)):
            if not left:
                break
            owed = cash.get(account, 0) - changes.setdefault(account, 0)
            if left > 0:
                change = min(left, max(owed, 0)) if is_owed else left
            else:
                most = ledger.balances.get(CASH, account) + changes[account]
                change = -min(-left, max(-owed, 0) if is_owed else most, most)
            changes[account] += change
            left -= change
    if left:
        raise RefusedError("CashBelowZero")
    for account, change in changes.items():
        cash[account] = cash.get(account, 0) - change
    return _amounts(changes)


def _transfers(cash: dict[int, int]) -> Iterator[Payload]:
    """Yield what is left to change as payments from one account to another."""
    takers = [[account, amount] for account, amount in sorted(cash.items()) if amount > 0]
    for payer, change in sorted(cash.items()):
        left = -change
        while left > 0:
            if not takers:
                raise RefusedError("NotConserved")
            taker, amount = takers[-1]
            paid = min(left, amount)
            yield Payload(cash=_amounts({payer: -paid, taker: paid}))
            left -= paid
            takers[-1][1] -= paid
            if not takers[-1][1]:
                takers.pop()
    if takers:
        raise RefusedError("NotConserved")


def _words(step: Payload) -> set[tuple[int, int]]:
    """Return the words of storage with the balances that a step changes."""
    found = {(CASH, account >> 2) for account, _ in (*step.cash, *step.withdrawals)}
    for payout in step.payouts:
        found |= {(book, one >> 2) for one in payout.accounts for book in (CASH, payout.market)}
    for pool in step.moved:
        for market in pool.markets:
            found |= {(market.market, account >> 2) for account, _ in market.lots}
    return found


def _gas(step: Payload, words: set[tuple[int, int]]) -> int:
    """Return the gas that a step needs besides others that have changed some words of storage."""
    markets = [market for pool in step.moved for market in pool.markets]
    balances = len(step.cash) + sum(len(market.lots) for market in markets)
    return (
        _WORD_GAS * len(_words(step) - words)
        + _BALANCE_GAS * balances
        + _MARKET_GAS * len(markets)
        + _POOL_GAS * len(step.moved)
        + _NEW_MARKET_GAS * sum(len(begun.markets) + 1 for begun in step.begun)
        + _PRICE_GAS * len(step.prices)
        + _PAYOUT_GAS * sum(len(payout.accounts) for payout in step.payouts)
        + _WITHDRAWAL_GAS * len(step.withdrawals)
        + _DATE_GAS * len(step.dates)
    )


def joined(steps: Sequence[Payload]) -> Payload:
    """Return as one payload what some parts of a batch change that follow each other."""
    sets: dict[int, int] = {}
    markets: dict[int, list[MarketMoved]] = {}
    payouts: dict[int, list[int]] = {}
    cash: dict[int, int] = {}
    for step in steps:
        for pool in step.moved:
            sets[pool.pool] = pool.sets
            markets.setdefault(pool.pool, []).extend(pool.markets)
        for payout in step.payouts:
            payouts.setdefault(payout.market, []).extend(payout.accounts)
        for account, change in step.cash:
            cash[account] = cash.get(account, 0) + change
    return Payload(
        begun=tuple(begun for step in steps for begun in step.begun),
        moved=tuple(
            PoolMoved(pool, sets[pool], tuple(sorted(markets[pool], key=lambda one: one.market)))
            for pool in sorted(markets)
        ),
        prices=_ascending(row for step in steps for row in step.prices),
        payouts=tuple(Payout(market, tuple(sorted(payouts[market]))) for market in sorted(payouts)),
        cash=_amounts(cash),
        withdrawals=_ascending(row for step in steps for row in step.withdrawals),
        dates=_ascending(row for step in steps for row in step.dates),
    )


def _amounts(changes: dict[int, int]) -> Amounts:
    return _ascending((account, change) for account, change in changes.items() if change)


def _ascending(rows: Iterable[tuple[int, int]]) -> Amounts:
    return tuple(sorted(rows))
