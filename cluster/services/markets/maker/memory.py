"""What the maker must still know after a restart, and cannot read from the exchange.

The maker's prices follow from its positions and the file. If the file's terms change while it holds
shares, its prices jump, and a holder sells back with a riskless profit.
"""

import asyncio
import math
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.maker.curves import Basis
from quorumbook.cluster.services.markets.maker.late_teams import Pool
from quorumbook.node.domain.terms import MarketState

FAIR_VALUE: Final = Basis(0, 0)
"""Stands for quotes around a fair value, whose losses no curve knows."""
LATE_TEAM: Final = Basis(0, 1)
"""Stands for a team whose terms are in the pool of its tournament."""
_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)


class _Market(msgspec.Struct):
    event: int
    name: str
    """After a restore, a number may belong to another market."""
    basis: Basis | None = None
    """Of the curve that the maker has quoted."""


class _Content(msgspec.Struct):
    markets: dict[int, _Market] = {}
    leads: dict[str, dict[str, float]] = {}
    pools: dict[int, Pool] = {}
    """By event, the curves of the tournaments that have a late team."""


class Memory:
    """A file's content. Without a file, it lasts as long as the process."""

    def __init__(self, file: Path | None = None) -> None:
        """Go on from what `file` has. Raises DeploymentError."""
        self._file = file
        self._content = _Content() if file is None else _read(file)
        self._saved = msgspec.json.encode(self._content)
        self._saving = asyncio.Lock()
        self._has_new_basis = False

    def leads_of(self, table: str) -> dict[str, float]:
        """Return how far from 0.50 the odds of a table's matches have been. Changes are kept."""
        return self._content.leads.setdefault(table, {})

    def accept(self, markets: Iterable[MarketRecord], bases: Mapping[int, Basis]) -> bool:
        """Note the terms of markets that share a bound, unless they have traded with others."""
        markets = list(markets)
        known = {market.number: self._of(market) for market in markets if market.number in bases}
        edited = [number for number in known if not _is_same(known[number].basis, bases[number])]
        had_other = any(known[number].basis is not None for number in edited)
        if had_other and any(market.volume for market in markets):
            return False
        for number in edited:
            known[number].basis, self._has_new_basis = bases[number], True
        return True

    def knows(self, market: MarketRecord) -> bool:
        """Return whether the maker has noted terms for a market."""
        return self._of(market).basis is not None

    def has_first_curve(self, market: MarketRecord) -> bool:
        """Return whether a market has been on its event's curve from the start."""
        return self._of(market).basis not in {None, LATE_TEAM}

    def pool_of(self, markets: Iterable[MarketRecord]) -> Pool | None:
        """Return the curve of a tournament since its last late team, if it has had one."""
        known = next((market for market in markets if self.knows(market)), None)
        return self._content.pools.get(known.event) if known else None

    def note_pool(self, event: int, pool: Pool | None) -> None:
        """Note the curve of a tournament, or that it has had no late team."""
        if pool is None:
            self._content.pools.pop(event, None)
        elif pool != self._content.pools.get(event):
            self._content.pools[event], self._has_new_basis = pool, True

    def note_fair_value(self, market: MarketRecord) -> None:
        """Note that the maker follows a price or outside odds in a market."""
        self._of(market).basis = FAIR_VALUE

    def has_traded_on_curve(self, market: MarketRecord) -> bool:
        """Return whether the maker has quoted a market by LMSR, and shares have been sold there."""
        return bool(market.volume) and self._of(market).basis not in {None, FAIR_VALUE}

    def forget(self, numbers: Iterable[int]) -> None:
        """Drop markets that will never trade again."""
        for number in numbers:
            self._content.markets.pop(number, None)
        if pools := self._content.pools:
            for event in pools.keys() - {known.event for known in self._content.markets.values()}:
                del pools[event]

    async def forget_ended(self, queries: Queries) -> None:
        """Drop the markets that have closed while no maker looked. Raises ClientError."""
        markets = await queries.markets(archived=False)
        trading = {market.number for market in markets if market.state not in _OVER}
        self.forget(self._content.markets.keys() - trading)

    async def save_new_bases(self) -> None:
        """Return once the terms of all curves are on the disk. Raises DeploymentError."""
        if self._has_new_basis or self._saving.locked():
            await self.save()

    async def save(self) -> None:
        """Write the file if anything has changed. Raises DeploymentError."""
        async with self._saving:
            content, self._has_new_basis = msgspec.json.encode(self._content), False
            if self._file is None or content == self._saved:
                return
            try:
                await asyncio.to_thread(replace, self._file, content)
            except OSError as error:
                raise DeploymentError(
                    f"the maker's file {self._file} cannot be written: {error.strerror}. "
                    "`--ledger` chooses another folder"
                ) from error
            self._saved = content

    def _of(self, market: MarketRecord) -> _Market:
        known = self._content.markets.get(market.number)
        if known is None or (known.event, known.name) != (market.event, market.name):
            known = self._content.markets[market.number] = _Market(market.event, market.name)
        return known


def _is_same(known: Basis | None, wanted: Basis) -> bool:
    # Another order of a file's rows can change the last digits.
    return known is not None and all(map(math.isclose, known, wanted, strict=True))


def _read(file: Path) -> _Content:
    try:
        return msgspec.json.decode(file.read_bytes(), type=_Content)
    except FileNotFoundError:
        return _Content()
    except (OSError, msgspec.DecodeError) as error:
        raise DeploymentError(
            f"the maker's file {file} cannot be read: {error}. Remove it only if `price` and "
            "`liquidity` are unchanged in all markets that have traded"
        ) from error
