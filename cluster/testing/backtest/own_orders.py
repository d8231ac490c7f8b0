"""Takes an account's own orders out of recorded days, so that its bot does not meet itself.

The files name no orders. So each is found by its price, its size and its millisecond.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import takewhile
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client.history.day_files import DEPTH, OPENING_DEPTH, TRADE
from quorumbook.client.units import price_units, shares
from quorumbook.client.web.values import Moment, milliseconds
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.testing.backtest.selection import Row
from quorumbook.node.domain.units import PRICE_SCALE

_MS: Final = 1_000_000
_TAKEN_STAYS_NS: Final = 10**9
_Level = tuple[int, str, int]
"""A market, a side and a price of YES."""


class _Order(msgspec.Struct, frozen=True):
    id: str
    market: int
    side: str
    price: int
    lots: int
    """What has filled, and what was left."""
    placed_ms: int
    ended_ms: int | None


class _Fill(msgspec.Struct, frozen=True):
    id: int
    order: str
    lots: int
    is_maker: bool
    time_ms: int


class _Export(msgspec.Struct, frozen=True):
    orders: list[_Order]
    fills: list[_Fill]


async def export_account(client: WebClient, file: Path | str, since: Moment | None = None) -> None:
    """Save an account's orders and fills since a time, for `quorumbook backtest --without`."""

    def ms(time: datetime) -> int:
        return milliseconds("time", time)

    orders = []
    for order in await client.past_orders(since=since):
        if order.price is not None:
            is_yes, price = order.outcome == "yes", price_units(order.price)
            side = "bid" if is_yes == (order.side == "buy") else "ask"
            place = order.order_id, order.market, side, price if is_yes else PRICE_SCALE - price
            ended_ms = None if order.state == "open" else ms(order.changed_at)
            lots = shares(order.filled + order.remaining)
            orders.append(_Order(*place, lots, ms(order.placed_at), ended_ms))
    fills = [
        _Fill(
            int(fill.id),
            fill.order_id,
            shares(fill.shares),
            fill.liquidity == "maker",
            ms(fill.time),
        )
        for fill in await client.fills(since=since)
    ]
    Path(file).write_bytes(msgspec.json.encode(_Export(orders, fills)))  # noqa: ASYNC240 - once


@dataclass(slots=True)
class _Resting:
    order: _Order
    lots: int
    since_ms: int


class OwnOrders:
    """The orders of one export."""

    def __init__(self, file: Path) -> None:
        """Read a file of `export_account`. Raises OSError, DeploymentError."""
        try:
            export = msgspec.json.decode(file.read_bytes(), type=_Export)
        except msgspec.DecodeError as error:
            raise DeploymentError(f"{file} is not from export_account: {error}") from None
        self.count: Final = len(export.orders)
        self.found = 0
        """Of those, how many were found in a book."""
        self._fills = {fill.id: fill for fill in export.fills}
        self._fills_of = defaultdict[str, list[_Fill]](list)
        for fill in export.fills:
            self._fills_of[fill.order].append(fill)
        self._coming = defaultdict[_Level, list[_Resting]](list)
        """The latest first."""
        for order in export.orders:
            taken = [fill for fill in self._fills_of[order.id] if not fill.is_maker]
            since_ms = max([order.placed_ms, *(fill.time_ms for fill in taken)])
            if (lots := order.lots - sum(fill.lots for fill in taken)) > 0:
                self._coming[order.market, order.side, order.price].append(
                    _Resting(order, lots, since_ms)
                )
        for waiting in self._coming.values():
            waiting.sort(key=lambda resting: resting.since_ms, reverse=True)
        self._resting = defaultdict[_Level, dict[str, _Resting]](dict)

    def left_out_of(self, rows: Iterable[Row], *, has_bot: bool) -> Iterator[Row]:
        """Yield the rows with only the others' sizes, and without the account's trades as taker.

        What the account has taken stays for a second longer, so that its bot can take it again.
        """
        others: dict[_Level, int] = {}
        own_trades, kept = Counter[_Level](), Counter[_Level]()
        leaving = deque[tuple[int, _Level, int]]()

        def leave(at_ns: int, level: _Level, gone: int) -> Row:
            kept.subtract({level: gone})
            if not kept[level]:
                del kept[level]
            if size := others.pop(level, gone) - gone:
                others[level] = size
            # As if it were traded: then it does not go twice if the bot has taken it.
            return at_ns, 0, 0, level[0], DEPTH, *level[1:], size, -gone, gone * has_bot, 0, ""

        for row in rows:
            stamp_ns, _, _, market, kind, side, price, lots, change, traded, fill_id, _ = row
            while leaving and leaving[0][0] <= stamp_ns:
                yield leave(*leaving.popleft())
            if kind == DEPTH and change > 0:  # The others must not trade with each other.
                for one in [one for one in leaving if _crosses(one[1], market, side, price)]:
                    leaving.remove(one)
                    yield leave(stamp_ns, *one[1:])
            if kind == TRADE and (fill := self._fills.get(fill_id)) is not None:
                level = market, "ask" if side == "bid" else "bid", price
                own_trades[level] += lots
                if not fill.is_maker:
                    kept[level] += lots
                    leaving.append((stamp_ns + _TAKEN_STAYS_NS, level, lots))
                    continue
                if (resting := self._resting[level].get(fill.order)) is not None:
                    resting.lots -= lots
            elif kind in {DEPTH, OPENING_DEPTH}:
                level = market, side, price
                if kind == DEPTH:
                    self._follow(level, stamp_ns // _MS, change + traded)
                else:
                    self._open(level, stamp_ns // _MS)
                own = sum(resting.lots for resting in self._resting.get(level, {}).values())
                size = max(0, lots - own) + kept[level]
                change = size - others.pop(level, 0)
                if size:
                    others[level] = size
                traded = max(0, traded - own_trades.pop(level, 0))
                yield (*row[:7], size, change, traded, *row[10:])
                continue
            yield row

    def _open(self, level: _Level, day_ms: int) -> None:
        """Find the orders that have rested since before the first day."""
        coming = self._coming.get(level, [])
        while coming and coming[-1].since_ms < day_ms:
            resting = coming.pop()
            if (resting.order.ended_ms or day_ms) >= day_ms:
                fills = self._fills_of[resting.order.id]
                resting.lots -= sum(f.lots for f in fills if f.is_maker and f.time_ms < day_ms)
                self._rest(level, resting)

    def _follow(self, level: _Level, now_ms: int, added: int) -> None:
        """Decide which of the account's orders come or go with a change of a level."""
        coming, resting = self._coming.get(level), self._resting.get(level, {})
        if coming is None:
            return
        while coming and coming[-1].since_ms < now_ms:
            coming.pop()  # It has never rested with this price and size.
        due = [*takewhile(lambda new: new.since_ms == now_ms, reversed(coming))]
        ended = [old for old in resting.values() if (old.order.ended_ms or now_ms + 1) <= now_ms]
        # One row can have a replacement at the same price. Or it is another trader's.
        is_all = added == sum(new.lots for new in due) - sum(old.lots for old in ended)
        for old in ended:
            if old.order.ended_ms != now_ms:
                del resting[old.order.id]
            elif is_all or added <= -old.lots:
                added += resting.pop(old.order.id).lots
        for new in due:
            if added >= new.lots:
                added -= new.lots
                coming.remove(new)
                self._rest(level, new)

    def _rest(self, level: _Level, resting: _Resting) -> None:
        self._resting[level][resting.order.id] = resting
        self.found += 1


def _crosses(level: _Level, market: int, side: str, price: int) -> bool:
    is_reached = price >= level[2] if side == "bid" else price <= level[2]
    return level[0] == market and level[1] != side and is_reached
