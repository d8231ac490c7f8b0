"""What is left of a batch after some parts of it. This needs no ledger."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from quorumbook.cluster.runtime.chain.payload import (
    Amounts,
    MarketMoved,
    Payload,
    Payout,
    PoolMoved,
)


class NotInBatchError(Exception):
    """A part does something final that its batch does not do."""


def remainder(batch: Payload, parts: Sequence[Payload]) -> Payload:
    """Return what further parts must change so that all of them together equal the batch.

    That is `Payload()` if `parts` add up to it. Cash and positions may differ from the batch until
    the last part. Everything else is final, and raises NotInBatchError if it differs. The order of
    parts matters only for withdrawals: the vault itself changes no position after a market's
    price, and pays none before.
    """
    payouts: dict[int, list[int]] = defaultdict(list)
    for market, account in _without("a payout", _paid(batch), map(_paid, parts)):
        payouts[market].append(account)
    cash = Counter(dict(batch.cash))
    for part in parts:
        cash.subtract(dict(part.cash))
    left = Payload(
        begun=_without("a new market", batch.begun, (part.begun for part in parts)),
        moved=_moved(batch, parts),
        prices=_without("a price", batch.prices, (part.prices for part in parts)),
        payouts=tuple(Payout(market, tuple(accounts)) for market, accounts in payouts.items()),
        cash=_not_zero(cash),
        withdrawals=_without("a withdrawal", batch.withdrawals, (one.withdrawals for one in parts)),
        dates=_without("a closing date", batch.dates, (part.dates for part in parts)),
    )
    _check_withdrawals_come_last((*parts, left))
    return left


def _check_withdrawals_come_last(parts: Iterable[Payload]) -> None:
    """Check that cash is final at each withdrawal: it decides whether an exit is served."""
    withdrawn: set[int] = set()
    for part in parts:
        changed = {account for account, _ in part.cash} | {account for _, account in _paid(part)}
        if early := withdrawn & changed:
            raise NotInBatchError(f"a withdrawal before the cash of account {min(early)} is final")
        withdrawn |= {account for account, _ in part.withdrawals}


def _without[Row](what: str, rows: Iterable[Row], done: Iterable[Iterable[Row]]) -> tuple[Row, ...]:
    """Return the rows of a section that no part has, in their order."""
    left = dict.fromkeys(rows)
    for section in done:
        for row in section:
            if row not in left:
                raise NotInBatchError(f"{what} that the batch does not have: {row}")
            del left[row]
    return tuple(left)


def _paid(payload: Payload) -> list[tuple[int, int]]:
    return [(one.market, account) for one in payload.payouts for account in one.accounts]


def _moved(batch: Payload, parts: Sequence[Payload]) -> tuple[PoolMoved, ...]:
    """Return the changes of positions that are left. Complete sets follow from them."""
    lots: dict[int, dict[int, Counter[int]]] = defaultdict(lambda: defaultdict(Counter))
    for sign, payload in ((1, batch), *((-1, part) for part in parts)):
        for pool in payload.moved:
            for market in pool.markets:
                lots[pool.pool][market.market].update({a: sign * n for a, n in market.lots})
    pools = []
    for number, markets in sorted(lots.items()):
        changes = [MarketMoved(market, _not_zero(one)) for market, one in sorted(markets.items())]
        if left := tuple(one for one in changes if one.lots):
            pools.append(PoolMoved(number, sum(change for _, change in left[0].lots), left))
    return tuple(pools)


def _not_zero(changes: Counter[int]) -> Amounts:
    return tuple(sorted((account, change) for account, change in changes.items() if change))
