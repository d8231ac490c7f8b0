"""Keeps reading a channel while a program is busy, so that the program never works on the past.

A channel of states merges what has come meanwhile, by market.
A channel of events keeps all of it.
"""

import asyncio
from collections import OrderedDict
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing
from itertools import count
from typing import Final

from quorumbook.client.web.requests import Json

MESSAGES_MAX: Final = 100_000
"""With more unread events, the client stops reading, and the server disconnects it in the end."""
_KEYS: Final = {"tickers": "market", "live_prices": "series", "scores": "event"}
"""The field by which an update of these channels replaces an earlier item."""


async def read_ahead(source: AsyncGenerator[Json], channel: str) -> AsyncGenerator[Json]:
    """Yield the messages of a channel, and raise its error after them."""
    merge = _merger_of(channel)
    unread: OrderedDict[int, Json] = OrderedDict()
    numbers = count()
    has_news, has_room = asyncio.Event(), asyncio.Event()

    async def read() -> None:
        async with aclosing(source):
            async for message in source:
                place = book_of(message, channel) if merge else next(numbers)
                unread[place] = (
                    merge(unread[place], message) if merge and place in unread else message
                )
                has_news.set()
                if len(unread) >= MESSAGES_MAX:
                    has_room.clear()
                    await has_room.wait()

    reading = asyncio.create_task(read())
    reading.add_done_callback(lambda _: has_news.set())
    try:
        while unread or not reading.done():
            if unread:
                has_room.set()
                yield unread.popitem(last=False)[1]
            else:
                has_news.clear()
                await has_news.wait()
        reading.result()
    finally:
        reading.cancel()
        await asyncio.gather(reading, return_exceptions=True)


def book_of(message: Json, channel: str) -> int:
    """Return the market of a book's message, and else 0. Only books share a connection."""
    return int(message.get("market", 0)) if channel == "book" else 0


def _merger_of(channel: str) -> Callable[[Json, Json], Json] | None:
    if channel == "book":
        return _merged_book
    if channel in _KEYS:
        return lambda first, second: _merged_items(_KEYS[channel], first, second)
    return None


def _merged_items(key: str, first: Json, second: Json) -> Json:
    if second["type"] == "snapshot":
        return second
    items = {item[key]: item for item in (*first["data"], *second["data"])}
    return second | {
        "type": first["type"],
        "previous": first["previous"],
        "data": [*items.values()],
    }


def _merged_book(first: Json, second: Json) -> Json:
    if second["type"] == "snapshot":
        return second
    if first["type"] == "snapshot":
        return changed_book(first, second)
    levels = {tuple(change[:2]): change for change in (*first["changes"], *second["changes"])}
    return second | {"previous": first["previous"], "changes": [*levels.values()]}


def changed_book(snapshot: Json, update: Json) -> Json:
    """Return the snapshot of a book after an update."""
    sides = {"bid": dict(snapshot["bids"]), "ask": dict(snapshot["asks"])}
    for side, price, shares in update["changes"]:
        sides[side][price] = shares
    bids, asks = (
        sorted(([*level] for level in side.items() if float(level[1])), key=_price)
        for side in sides.values()
    )
    now = {"sequence": update["sequence"], "previous": update["sequence"], "time": update["time"]}
    return snapshot | now | {"bids": bids[::-1], "asks": asks}


def _price(level: list[str]) -> float:
    return float(level[0])
