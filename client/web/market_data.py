"""The public part of the web client: markets, books and past prices."""

import asyncio
import re
from collections.abc import AsyncGenerator, Iterable
from contextlib import aclosing, nullcontext
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from os import PathLike
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, Literal

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.day_files import read_table, require_pyarrow
from quorumbook.client.search_words import fold
from quorumbook.client.web import answers
from quorumbook.client.web.addresses import origin_of
from quorumbook.client.web.day_downloads import download_days
from quorumbook.client.web.requests import ApiKey, Json, WebApi, connect
from quorumbook.client.web.streams import Channel, WatchedBook, whole_books
from quorumbook.client.web.values import (
    Listing,
    Moment,
    Time,
    day_start,
    given,
    milliseconds,
    or_none,
    period,
    read,
    whole,
)

MarketName = int | str | answers.Market
"""A market, its number or its title."""
Interval = Literal["1s", "10s", "1m", "5m", "15m", "1h", "6h", "1d"]
RETRY_SECONDS_MAX: Final = 90
"""The web API recognises a repeated request for two minutes."""
_NUMBERS_AT_ONCE: Final = 500
_BOOKS_MAX: Final = 500
_CANDLES_AT_ONCE: Final = 4_000
_SECONDS: Final = {"s": 1, "m": 60, "h": 3_600, "d": 86_400}
_ENDED: Final = frozenset({"closed", "resolved", "voided"})


@dataclass(frozen=True, slots=True)
class Candle:
    """One interval, in YES prices. Before the first trade, only `bid` and `ask` can be known."""

    time: Time
    open: Decimal | None = None
    high: Decimal | None = None
    low: Decimal | None = None
    close: Decimal | None = None
    shares: Decimal = Decimal(0)
    bid: Decimal | None = None
    ask: Decimal | None = None


class MarketData:
    """What everybody can read. All methods raise ApiError, or ArgumentError before they send."""

    def __init__(self, url: str, key: str | None = None, *, retry_seconds: float = 30) -> None:
        """Use the site at `url`, with an API key as `ID:SECRET`. Public data needs no key.

        A request is sent again for up to `retry_seconds` while that is safe and may help.
        """
        if (origin := origin_of(url)) is None:
            raise ArgumentError("url", url, "a site's address, such as https://trade.example")
        if not 0 <= retry_seconds <= RETRY_SECONDS_MAX:
            raise ArgumentError("retry_seconds", retry_seconds, f"from 0 to {RETRY_SECONDS_MAX}")
        try:  # `quorumbook web key` prints a space between the two.
            parsed = None if key is None else ApiKey.parse(":".join(key.split()))
        except ValueError:
            raise ArgumentError("key", "...", "an API key as ID:SECRET") from None
        self._api = WebApi(connect(origin), parsed, retry_seconds)

    async def status(self) -> answers.Status:
        """Return whether the exchange accepts orders, and which money it has."""
        return read(await self._api.get("/v1/status"), answers.Status)

    async def events(
        self, search: str = "", *, state: str = "open", limit: int | None = None
    ) -> Listing[answers.Event]:
        """Return the events with all words of `search`. `state` is open, closed, over or all."""
        query = {"search": search, "state": state, "sort": "new"}
        return await self._list("/v1/events", answers.Event, limit, query)

    async def event(self, event: int) -> answers.Event:
        """Return an event by its number."""
        return read(await self._api.get(f"/v1/events/{whole('event', event)}"), answers.Event)

    async def markets_in(
        self, event: int, *, limit: int | None = None, cursor: str | None = None
    ) -> Listing[answers.Market]:
        """Return the markets of an event, the newest first."""
        query = {"event": str(whole("event", event))}
        return await self._list("/v1/markets", answers.Market, limit, query, cursor)

    async def markets_by_number(self, numbers: Iterable[int]) -> dict[int, answers.Market]:
        """Return those of some markets that exist, such as the markets of your orders."""
        wanted, found = sorted({whole("market", one) for one in numbers}), list[answers.Market]()
        for first in range(0, len(wanted), _NUMBERS_AT_ONCE):
            some = wanted[first : first + _NUMBERS_AT_ONCE]
            query = {"ids": ",".join(map(str, some))}
            found += await self._list("/v1/markets", answers.Market, len(some), query)
        return {one.id: one for one in found}

    async def markets(self, search: str = "", *, state: str = "open") -> Listing[answers.Market]:
        """Return the markets of those events, with the lines of matches."""
        events = await self.events(search, state=state)
        found = (market for event in events for market in (*event.markets, *(event.lines or ())))
        return Listing.of(answers.Market, found)

    async def market(self, market: MarketName) -> answers.Market:
        """Return a market by its number or its title.

        Write "EVENT / TITLE" if several have the title. A market that trades goes before others.
        """
        if not isinstance(market, str) or market.isdecimal():
            return read(await self._api.get(await self._path(market)), answers.Market)
        wanted = _plain(market)
        for state in ("open", "all"):
            found = [
                one
                for one in await self.markets(market.replace(" / ", " "), state=state)
                if wanted in {_plain(one.name), _plain(f"{one.event_name} / {one.name}")}
            ]
            found = [one for one in found if one.state not in _ENDED] or found
            if len(found) == 1:
                return found[0]
            if found:
                choices = ", ".join(f"{one.id} in {one.event_name!r}" for one in found[:10])
                raise ArgumentError("market", market, f"the number of one of these: {choices}")
        raise ArgumentError("market", market, "a number, or the whole title of a market")

    async def book(self, market: MarketName, depth: int = 50) -> answers.Book:
        """Return an order book, in YES prices and with the best first."""
        found = await self._api.get(f"{await self._path(market)}/book", depth=whole("depth", depth))
        return read(found, answers.Book)

    async def past_book(self, market: MarketName, at: Moment, depth: int = 50) -> answers.PastBook:
        """Return the order book of a closed market at a past time."""
        query = {"at": str(milliseconds("at", at)), "depth": str(whole("depth", depth))}
        found = await self._api.get(f"{await self._path(market)}/past-book", **query)
        return read(found, answers.PastBook)

    async def trades(
        self,
        market: MarketName,
        limit: int | None = None,
        *,
        since: Moment | None = None,
        until: Moment | None = None,
    ) -> Listing[answers.Trade]:
        """Return a market's trades from `since` on and before `until`, the newest first."""
        query = period(since, until)
        return await self._list(f"{await self._path(market)}/trades", answers.Trade, limit, query)

    async def days(
        self, since: Moment | date | None = None, until: Moment | date | None = None
    ) -> Listing[answers.MarketDay]:
        """Return the finished days from `since` on and before `until`, with their files."""
        query = period(day_start(since), day_start(until))
        return await self._list("/v1/days", answers.MarketDay, None, query)

    async def download_days(
        self,
        folder: str | PathLike[str],
        since: Moment | date | None = None,
        until: Moment | date | None = None,
    ) -> list[Path]:
        """Save those days' Parquet files in a folder, and return them in the order of the log.

        It fetches only what the folder lacks, and deletes those days' files that a restore has
        replaced. Also raises OSError, and DayFilesError if the exchange lacks a finished day of the
        period, or the folder has another exchange's days.
        """
        ends = period(day_start(since), day_start(until)).values()
        since_ms, until_ms = (None if end is None else int(end) for end in ends)
        days = await self.days(since, until)
        return await download_days(self._api, days, Path(folder), since_ms, until_ms)

    async def market_data(
        self,
        since: Moment | date,
        until: Moment | date | None = None,
        *,
        markets: MarketName | Iterable[MarketName] | None = None,
        folder: str | PathLike[str] | None = None,
    ) -> Any:  # noqa: ANN401 - pyarrow is optional
        """Return those days' trades and depth changes as one `pyarrow.Table`.

        It has whole days, because each begins with the books. A `folder` keeps the files for the
        next call. It raises the same as `download_days`, and needs the extra `parquet`.
        """
        require_pyarrow()
        if isinstance(markets, MarketName):
            markets = [markets]
        numbers = None if markets is None else [await self._number(one) for one in markets]
        with TemporaryDirectory() if folder is None else nullcontext(folder) as place:
            paths = await self.download_days(place, since, until)
            return await asyncio.to_thread(read_table, paths, numbers)

    async def candles(
        self,
        market: MarketName,
        interval: Interval = "1h",
        since: Moment | None = None,
        until: Moment | None = None,
        *,
        quotes: bool = True,
    ) -> Listing[Candle]:
        """Return the intervals with their trades and last quotes, by default the last 500.

        They end at the market's close.
        """
        if not (width := re.fullmatch(r"([1-9][0-9]?)([smhd])", interval)):
            raise ArgumentError("interval", interval, "such as 10s, 5m, 1h or 1d")
        step = int(width[1]) * _SECONDS[width[2]] * 1_000
        path, now = f"{await self._path(market)}/candles", (await self._api.get("/v1/time"))["time"]
        since, until = or_none(since), or_none(until)
        end = now if until is None else min(now, milliseconds("until", until))
        start = max(0, end - 500 * step) if since is None else milliseconds("since", since)
        candles = Listing.of(Candle, ())
        # Without `from`, the API leaves out the quotes that were removed, instead of refusing.
        first = None if since is None else str(start)
        with_quotes = "true" if quotes else None
        while start < end:
            stop = min(end, (start // step + _CANDLES_AT_ONCE) * step)
            query = {"interval": interval, "quotes": with_quotes, "from": first, "to": str(stop)}
            answer = await self._api.get(path, **query)
            candles += _merged(read(answer, answers.Candles))
            if since is None and "next_from" not in answer:
                break  # The server has chosen the period, which may have ended long ago.
            start = answer.get("next_from", stop)
            first = str(start)
        return candles

    async def scores(self) -> Listing[answers.Score]:
        """Return the scores of running matches. They lag, and decide no payout."""
        return Listing.of(answers.Score, (await self._api.get("/v1/scores"))["data"])

    async def parlay_legs(self) -> Listing[answers.LegOnOffer]:
        """Return the markets that a parlay can have now, with the house's prices."""
        return Listing.of(answers.LegOnOffer, (await self.parlay_offer()).data)

    async def parlay_offer(self) -> answers.LegsOnOffer:
        """Return the same with the limits of one parlay."""
        return read(await self._api.get("/v1/parlay-legs"), answers.LegsOnOffer)

    async def reward_terms(self) -> answers.RewardTerms:
        """Return the markets that pay for liquidity, with the orders that count there."""
        return read(await self._api.get("/v1/rewards"), answers.RewardTerms)

    async def watch_book(self, market: MarketName) -> AsyncGenerator[WatchedBook]:
        """Yield the newest book now and whenever it has changed, also across lost connections."""
        async with aclosing(self.watch_books([market])) as books:
            async for one in books:
                yield one

    async def watch_books(self, markets: Iterable[MarketName]) -> AsyncGenerator[WatchedBook]:
        """Do the same for up to 500 markets, on one connection. Each book names its `market`.

        A slow program gets only the newest book of each market.
        """
        numbers = dict.fromkeys([await self._number(one) for one in markets])
        if not 0 < len(numbers) <= _BOOKS_MAX:
            raise ArgumentError("the number of markets", len(numbers), f"1 to {_BOOKS_MAX}")
        topics = [{"channel": "book", "market": one} for one in numbers]
        async with aclosing(whole_books(self._channel(*topics))) as books:
            async for one in books:
                yield one

    async def watch(self, channel: str, market: MarketName | None = None) -> AsyncGenerator[Json]:
        """Yield the messages of any channel as JSON, such as `trades`, `tickers` or `scores`.

        A slow program gets every trade, and one message for all changes of a state.
        """
        topic = given({"channel": channel, "market": await self._optional_number(market)})
        async with aclosing(self._channel(topic).messages()) as messages:
            async for one in messages:
                yield one

    def _channel(self, *topics: Json) -> Channel:
        api = self._api
        return Channel(api.url, api.key, topics, api.retry_seconds)

    async def _number(self, market: MarketName) -> int:
        if isinstance(market, answers.Market):
            return market.id
        if isinstance(market, str) and not market.isdecimal():
            return (await self.market(market)).id
        if not (number := whole("market", market)):  # To the API, 0 can mean all markets.
            raise ArgumentError("market", market, "a number from 1, or a title")
        return number

    async def _optional_number(self, market: MarketName | None) -> int | None:
        return None if market is None else await self._number(market)

    async def _path(self, market: MarketName) -> str:
        return f"/v1/markets/{await self._number(market)}"

    async def _list[Item](
        self,
        path: str,
        form: type[Item],
        limit: int | None,
        query: Json,
        cursor: str | None = None,
    ) -> Listing[Item]:
        most = None if limit is None else whole("limit", limit)
        found, next_cursor = await self._api.items(path, query, most, cursor)
        items = Listing.of(form, found)
        items.next_cursor = next_cursor
        return items


def _plain(title: str) -> str:
    return " ".join("v" if one in {"vs", "vs."} else one for one in fold(title).split())


def _merged(found: answers.Candles) -> list[Candle]:
    traded = {one.time: one._asdict() for one in found.data}
    quoted = {one.time: {"bid": one.bid, "ask": one.ask} for one in found.quotes or ()}
    return [
        Candle(**{"time": time} | traded.get(time, {}) | quoted.get(time, {}))  # type: ignore[arg-type]
        for time in sorted({*traded, *quoted})
    ]
