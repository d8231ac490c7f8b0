"""Events that happened before anybody here listened, as far back as the nodes have them."""

import asyncio
from typing import Final

from quorumbook.client import ClientError
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.public_events import Fill
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.node.domain.events import FILL

TRADES_EVENTS: Final = 1_000
"""Events of a market in which its newest trades are looked for."""
_SECONDS: Final = 5.0
"""Without a further event."""
_TRADES_SECONDS: Final = 1.0


async def recorded_fills(past: Past, ticker: Ticker, most: int) -> list[Fill] | None:
    """Return the newest trades up to a ticker, the oldest first; None if the history lacks any.

    The history keeps no sequences, so their headers have 0 there.
    """
    if not ticker.last_fill_id:
        return []
    page = await past.try_ask(lambda history: history.trades(ticker.market, limit=most))
    trades = [one for one in page.items if one.fill_id <= ticker.last_fill_id] if page else []
    if not trades or trades[0].fill_id != ticker.last_fill_id:
        return None
    return [
        Fill(
            Header(FILL, one.log_index, one.ordinal, one.market, 0, one.stamp_ns),
            *(one.fill_id, one.price, one.kind, one.lots, one.taker_side),
            *(one.maker_order_id, one.taker_order_id),
        )
        for one in reversed(trades)
    ]


async def past_fills(exchange: Exchange, market: int, sequence: int) -> list[Fill]:
    """Return the newest trades of a market up to a sequence of its stream, the oldest first."""
    if not sequence:
        return []
    after = max(0, sequence - TRADES_EVENTS)
    try:
        async with exchange.another_client() as client:
            async with asyncio.timeout(_SECONDS):
                stream = await client.market_data.market(market, after=after, partial=True)
            events = await _read(stream, sequence, _TRADES_SECONDS)
    except ClientError, TimeoutError:
        return []  # The next trades come by themselves.
    return [one for one in events if isinstance(one, Fill)]


async def past_executions(exchange: Exchange, account: int, after: int, upto: int) -> list[Event]:
    """Return an account's events between two sequences. Raises ClientError, TimeoutError."""
    if upto <= after:
        return []
    async with exchange.another_client() as client:
        async with asyncio.timeout(_SECONDS):
            stream = await client.market_data.executions(account, after=after, partial=True)
        return await _read(stream, upto, _SECONDS)


async def _read(stream: Subscription, upto: int, seconds: float) -> list[Event]:
    found: list[Event] = []
    while not found or found[-1].header.stream_sequence < upto:
        try:
            async with asyncio.timeout(seconds):
                frames = await stream.batch()
        except TimeoutError:
            if stream.last_sequence >= upto and not found:
                break  # No node stores any of them.
            raise
        if not frames:
            break
        found += iterate_events(frames)
    return [one for one in found if one.header.stream_sequence <= upto]
