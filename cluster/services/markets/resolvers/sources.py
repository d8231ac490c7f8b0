"""Reads any kind of source, once for all markets that need the same value at the same moment."""

import asyncio
import os
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from decimal import Decimal
from functools import cached_property, partial
from importlib.util import find_spec
from typing import TYPE_CHECKING, Final
from urllib.parse import urlsplit

from quorumbook.cluster.runtime.parsing.written_durations import written_duration
from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.reading import Reading
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.second_source import second_table
from quorumbook.cluster.services.markets.source import (
    Chainlink,
    JsonAddress,
    Simulated,
    Source,
    is_simulated,
)
from quorumbook.config.chain_providers import ADVISED, company
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

if TYPE_CHECKING:
    from quorumbook.cluster.services.markets.resolvers.chainlink import ChainlinkReader
    from quorumbook.cluster.services.markets.resolvers.json_address import JsonReader

CHAINS_VARIABLE: Final = "QUORUMBOOK_CHAINS"
_AT_ONCE: Final = 4
"""Readings of one source. After an outage, its server is not asked for all periods together."""
_SHARED_SECONDS: Final = 1.0
"""How long a reading serves other markets. After that, the source may have corrected it."""


def source_tables(file: MarketsFile) -> list[Mapping[str, object]]:
    """Return the sources of all rows and series that resolvers read."""
    rows = [one.rule.source for event in file.events for one in event.markets if one.rule]
    first = rows + [one.source for one in file.series if one.source]
    return [*first, *filter(None, map(second_table, first))]


def check_readable(file: MarketsFile) -> None:
    """Raise MarketsFileError if this machine lacks something for one of a file's sources."""
    live_price_ns(file.resolvers)
    tables = source_tables(file)
    if not chain_urls(file.resolvers) and any("chainlink" in table for table in tables):
        raise MarketsFileError(
            f"a Chainlink feed needs a node of its chain: put its address into {CHAINS_VARIABLE}, "
            "or into `chains` under [resolvers]"
        )
    if (file.matches or not all(map(is_simulated, tables))) and find_spec("web3") is None:
        raise MarketsFileError("resolvers need more packages: pip install 'quorumbook[settlement]'")


def require_three_providers(file: MarketsFile) -> None:
    """Raise MarketsFileError if one company could decide the result of a Chainlink market."""
    companies = {company(url) for url in chain_urls(file.resolvers)}
    if len(companies) < ADVISED and any("chainlink" in one for one in source_tables(file)):
        raise MarketsFileError(
            "one provider could decide the results of Chainlink markets. Name providers of three "
            f"companies in {CHAINS_VARIABLE}, or in `chains` under [resolvers]"
        )


def chain_urls(table: Mapping[str, object]) -> list[str]:
    """Return the chain nodes in the environment, else those in the table `[resolvers]`.

    Raises MarketsFileError.
    """
    for key in table.keys() - {"chains", "live_price"}:
        raise MarketsFileError(f"[resolvers] has no key {key!r}, only chains and live_price")
    urls = re.findall(r"[^\s,]+", os.environ.get(CHAINS_VARIABLE, "")) or table.get("chains", [])
    urls = [urls] if isinstance(urls, str) else urls
    if not isinstance(urls, list) or not all(_is_url(one) for one in urls):
        raise MarketsFileError(
            f"[resolvers], chains, or {CHAINS_VARIABLE}: each address begins with https:// or http://"
        )
    return urls


def live_price_ns(table: Mapping[str, object]) -> int | None:
    """Return how often `[resolvers]` wants live prices read: 0 for never, None if it does not say.

    Raises MarketsFileError.
    """
    value = table.get("live_price")
    if value is None:
        return None
    if value is False or value == "off":
        return 0
    with suppress(ValueError):
        if (every_ns := written_duration(str(value))) >= NANOSECONDS_PER_SECOND:
            return every_ns
    raise MarketsFileError(
        f'[resolvers], live_price: {value!r} is neither "off" nor a time from "1s" on'
    )


def _is_url(text: object) -> bool:
    try:
        parts = urlsplit(str(text))
    except ValueError:
        return False
    return parts.scheme in {"http", "https"} and bool(parts.hostname)


class Sources:
    """The readers of all kinds. Those for the network are imported when they are needed."""

    def __init__(self, chains: Sequence[str] = ()) -> None:
        """Read Chainlink feeds through the nodes at `chains`."""
        self._chains = chains
        self._turns: dict[Source, asyncio.Semaphore] = defaultdict(
            lambda: asyncio.Semaphore(_AT_ONCE)
        )
        self._readings: dict[tuple[Source, int], asyncio.Task[Reading]] = {}

    async def read(self, source: Source, at_ns: int) -> Reading:
        """Return the value at a past time. Raises NotYetError or SourceFailedError."""
        if isinstance(source, Simulated):
            return Reading(simulated_price(source, at_ns), {})
        task = self._readings.get((source, at_ns))
        if task is None:
            task = self._readings[source, at_ns] = asyncio.create_task(self._ask(source, at_ns))
            task.add_done_callback(partial(self._expire, (source, at_ns)))
        return await asyncio.shield(task)

    async def current(self, source: Source, now_ns: int) -> tuple[Decimal, int]:
        """Return the newest value without confirming it, and the time that the source gives it.

        Raises NotYetError or SourceFailedError.
        """
        if isinstance(source, Simulated):
            return simulated_price(source, now_ns), now_ns
        if isinstance(source, Chainlink):
            return await self._chainlink.latest(source, now_ns)
        reading = await self._json.sample(source, now_ns)
        updated = datetime.fromisoformat(reading.update) if reading.update else None
        # A day without a time has no zone, and does not say how old the value is.
        return reading.value, nanoseconds_of(updated) if updated and updated.tzinfo else now_ns

    async def past(self, source: Source, at_ns: int) -> Decimal:
        """Return a past value without confirming it. Raises NotYetError or SourceFailedError."""
        if isinstance(source, JsonAddress):
            return (await self._json.sample(source, at_ns)).value
        return (await self.read(source, at_ns)).value

    async def outage(self, feed: Chainlink) -> tuple[str, int]:
        """Return why a feed has no valid price now, if so, and the second of the earliest end.

        Raises SourceFailedError.
        """
        return await self._chainlink.outage(feed)

    async def sample(self, source: JsonAddress, at_ns: int) -> None:
        """Ask an address once. Raises NotYetError or SourceFailedError unless it gives a value."""
        await self._json.sample(source, at_ns)

    async def document(
        self, source: JsonAddress, notes: AnswerNotes | None = None, body: bytes = b""
    ) -> object:
        """Return the whole answer of an address. Raises SourceFailedError."""
        return await self._json.document(source, notes, body)

    def _expire(self, key: tuple[Source, int], task: asyncio.Task[Reading]) -> None:
        if task.cancelled() or task.exception():
            del self._readings[key]
        else:
            asyncio.get_running_loop().call_later(_SHARED_SECONDS, self._readings.pop, key)

    async def close(self) -> None:
        """End all readings and close the connections."""
        for task in self._readings.values():
            task.cancel()
        await asyncio.gather(*self._readings.values(), return_exceptions=True)
        if "_chainlink" in vars(self):
            await self._chainlink.close()

    async def _ask(self, source: Source, at_ns: int) -> Reading:
        assert not isinstance(source, Simulated)
        async with self._turns[source]:
            if isinstance(source, Chainlink):
                return await self._chainlink.read(source, at_ns)
            return await self._json.read(source, at_ns)

    @cached_property
    def _chainlink(self) -> ChainlinkReader:
        from quorumbook.cluster.services.markets.resolvers.chainlink import ChainlinkReader

        return ChainlinkReader(self._chains)

    @cached_property
    def _json(self) -> JsonReader:
        from quorumbook.cluster.services.markets.resolvers.json_address import JsonReader

        return JsonReader()
