"""What an account's own events leave out: the other side of a fill, and an order's earlier fills.

Both come from the feeds of this process, and from the history if they are older.
"""

import asyncio
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final, NamedTuple

from quorumbook.client import ClientError
from quorumbook.client.event_types.private_events import OrderAmended, OrderFilled, OrderRested
from quorumbook.client.event_types.public_events import Fill
from quorumbook.client.history import History
from quorumbook.client.history.paging import all_items
from quorumbook.client.history.records import FillRecord, OrderState, TradeRecord
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.transport.http.problems import Problem

RECORDER_SECONDS: Final = 1.0
"""How long a request waits for the recorder."""
FEED_SECONDS: Final = 2.0
"""How long a fill waits for the same fill in the market's stream."""
SEARCHED_MAX: Final = 5_000
"""Rows of the history that one search reads."""
_AGAIN_SECONDS: Final = 0.02
_UNAVAILABLE: Final = (ClientError, Problem, TimeoutError)
OwnFill = FillRecord | OrderFilled
Match = Fill | TradeRecord
"""A fill as everybody sees it, with both orders."""


class Origin(NamedTuple):
    """When an order was placed, and the IDs of its trades, the oldest first."""

    opened_ns: int
    trades: list[str]


def stamp_of(fill: OwnFill) -> int:
    """Return the time of a fill in ns."""
    return fill.stamp_ns if isinstance(fill, FillRecord) else fill.header.stamp_ns


async def wait_for_recorder(services: Services, log_index: int) -> None:
    """Return when the history has a log entry, or after a second. Raises DatabaseError."""
    with suppress(TimeoutError):
        async with asyncio.timeout(RECORDER_SECONDS):
            while True:
                recorded = await services.past.try_ask(History.recorded_index)
                if recorded is None or recorded >= log_index:
                    return
                await asyncio.sleep(_AGAIN_SECONDS)


async def wait_for_account(services: Services, account: int) -> None:
    """Return when the history has the account's newest event, or after a second."""
    feed = await services.feed_of(account)
    if feed is not None and feed.events:
        await wait_for_recorder(services, feed.last_event_index)


def recorded_matches(history: History, fills: Sequence[OwnFill]) -> dict[int, Match]:
    """Return the recorded trades of fills, by fill ID."""
    found: dict[int, Match] = {}
    for fill in fills:
        if fill.fill_id not in found:
            at = stamp_of(fill)
            trades = all_items(history.trades, fill.market, since_ns=at, until_ns=at + 1)
            found |= {one.fill_id: one for one in trades}
    return found


async def live_matches(services: Services, fills: Sequence[OrderFilled]) -> dict[int, Match]:
    """Return the trades of fills that have just happened, by fill ID.

    One is missing if neither the market's stream nor the history has it in time: a bot needs its
    fill more than it needs the other side.
    """
    found: dict[int, Match] = {}
    newest = {one.market: one.fill_id for one in fills}
    for kept in await asyncio.gather(*(_kept_fills(services, *one) for one in newest.items())):
        found |= {one.fill_id: one for one in kept}
    missing = [one for one in fills if one.fill_id not in found]
    if missing:
        with suppress(*_UNAVAILABLE):
            async with asyncio.timeout(RECORDER_SECONDS + FEED_SECONDS):
                await wait_for_recorder(services, missing[-1].header.log_index)
                found |= await services.past.ask(lambda past: recorded_matches(past, missing))
    return found


async def origins_of(
    services: Services, account: int, filled: Mapping[int, int]
) -> dict[int, Origin]:
    """Return the origins of orders; `filled` has the lots that each has traded, by order ID.

    Without a history, an old order has the time 0 and lacks its old trades.
    """
    feed = await services.feed_of(account)
    opened: dict[int, int] = {}
    trades: dict[int, dict[int, int]] = defaultdict(dict)
    amended: set[int] = set()
    for event in feed.events if feed else ():
        if isinstance(event, OrderAmended):
            amended.add(event.order_id)  # It may rest again, which is not its beginning.
        elif isinstance(event, OrderRested) and event.order_id not in amended:
            opened.setdefault(event.order_id, event.header.stamp_ns)
        elif isinstance(event, OrderFilled):
            trades[event.order_id][event.fill_id] = event.lots
    undated = [one for one in filled if one not in opened]
    partial = {one: lots for one, lots in filled.items() if sum(trades[one].values()) < lots}
    with suppress(*_UNAVAILABLE):
        async with asyncio.timeout(FEED_SECONDS):
            if undated:
                opened |= await services.past.ask(lambda past: _opened(past, account, undated))
            if partial:
                for one in await services.past.ask(lambda past: _fills(past, account, partial)):
                    trades[one.order_id][one.fill_id] = one.lots
    return {one: Origin(opened.get(one, 0), list(map(str, sorted(trades[one])))) for one in filled}


async def _kept_fills(services: Services, market: int, fill_id: int) -> list[Fill]:
    """Return the newest trades of a market once they include this one."""
    with suppress(*_UNAVAILABLE):
        async with asyncio.timeout(FEED_SECONDS):
            feed, changed = await services.market_feeds.of(market), asyncio.Event()
            feed.listeners[changed] = lambda _: changed.set()
            try:
                await feed.load_trades()  # The feed may have begun after this fill.
                while not feed.ended and (not feed.fills or feed.fills[-1].fill_id < fill_id):
                    changed.clear()
                    await changed.wait()
            finally:
                del feed.listeners[changed]
            return list(feed.fills)
    return []


def _opened(history: History, account: int, orders: Collection[int]) -> dict[int, int]:
    page = history.orders(
        account, state=OrderState.OPEN, cursor=str(max(orders) + 1), limit=SEARCHED_MAX
    )
    return {one.order_id: one.opened_ns for one in page.items}


def _fills(history: History, account: int, filled: Mapping[int, int]) -> list[FillRecord]:
    found, missing = [], sum(filled.values())
    for one in islice(all_items(history.fills, account), SEARCHED_MAX):
        if one.order_id in filled:
            found.append(one)
            missing -= one.lots
            if missing <= 0:
                break
    return found
