"""The sections of a batch, as bytes and as numbers: see docs/auditors/vault-accounting.md."""

import struct
from collections.abc import Callable
from typing import Final

import msgspec

from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION, RefusedError
from quorumbook.cluster.runtime.chain.vault_versions import contract_of

Amounts = tuple[tuple[int, int], ...]
"""Accounts or markets, each with a number."""
NO_FALLBACK: Final = 2**16 - 1
"""In place of a fallback price: the market has none."""


class PoolBegun(msgspec.Struct, frozen=True):
    """Markets whose collateral is held together from now on."""

    resolve_by: int  # seconds
    markets: tuple[int, ...]


class MarketMoved(msgspec.Struct, frozen=True):
    """Changes of positions in a market, by account, in lots."""

    market: int
    lots: Amounts


class PoolMoved(msgspec.Struct, frozen=True):
    """Changes of positions in a pool, which gains `sets` lots in each of its markets."""

    pool: int
    sets: int
    markets: tuple[MarketMoved, ...]


class Payout(msgspec.Struct, frozen=True):
    """Accounts whose positions in a settled market become cash."""

    market: int
    accounts: tuple[int, ...]


class Payload(msgspec.Struct, frozen=True):
    """The sections of a batch, in their order.

    Version 1 of the vault does not know dates. Only pieces for version 3 have fallback prices.
    """

    begun: tuple[PoolBegun, ...] = ()
    moved: tuple[PoolMoved, ...] = ()
    prices: Amounts = ()
    payouts: tuple[Payout, ...] = ()
    cash: Amounts = ()  # micro-USDC
    withdrawals: Amounts = ()  # micro-USDC
    dates: Amounts = ()  # new dates of pools, in seconds
    fallbacks: Amounts = ()  # new fallback prices of open markets


class _Reader:
    def __init__(self, content: bytes) -> None:
        self._content = content
        self.offset = 0

    @property
    def has_more(self) -> bool:
        return self.offset < len(self._content)

    def number(self, size: int, *, signed: bool = False) -> int:
        end = self.offset + size
        if end > len(self._content):
            raise RefusedError("Trailing")
        value = int.from_bytes(self._content[self.offset : end], "big", signed=signed)
        self.offset = end
        return value

    def several[Item](self, item: Callable[[], Item]) -> tuple[Item, ...]:
        return tuple(item() for _ in range(self.number(2)))

    def rows(self, layout: struct.Struct) -> tuple[tuple[int, int], ...]:
        """Read a count and that many pairs.

        These are the long sections, so they are read in one call.
        """
        size = self.number(2) * layout.size
        end = self.offset + size
        if end > len(self._content):
            raise RefusedError("Trailing")
        rows = tuple(layout.iter_unpack(self._content[self.offset : end]))
        self.offset = end
        return rows

    def begun(self) -> PoolBegun:
        return PoolBegun(self.number(5), self.several(lambda: self.number(4)))

    def market_moved(self) -> MarketMoved:
        return MarketMoved(self.number(4), self.rows(_CHANGE))

    def pool_moved(self) -> PoolMoved:
        return PoolMoved(
            self.number(4), self.number(8, signed=True), self.several(self.market_moved)
        )

    def date(self) -> tuple[int, int]:
        return self.number(4), self.number(5)

    def payout(self) -> Payout:
        return Payout(self.number(4), self.several(lambda: self.number(4)))


_CHANGE = struct.Struct(">Iq")
_PRICE = struct.Struct(">IH")
_AMOUNT = struct.Struct(">IQ")


def read(content: bytes, version: int = ROOT_VERSION) -> Payload:
    """Read a payload for a version of the vault to its last byte.

    Raises RefusedError if it has too few or too many.
    """
    reader, contract = _Reader(content), contract_of(version)
    payload = Payload(
        reader.several(reader.begun),
        reader.several(reader.pool_moved),
        reader.rows(_PRICE),
        reader.several(reader.payout),
        reader.rows(_CHANGE),
        reader.rows(_AMOUNT),
        reader.several(reader.date) if contract.changes_dates and reader.has_more else (),
        reader.rows(_PRICE) if contract.has_root and reader.has_more else (),
    )
    if reader.has_more:
        raise RefusedError("Trailing")
    return payload


def write(payload: Payload) -> bytes:
    """Return the one form that these changes have as bytes."""
    parts = [_count(payload.begun)]
    for begun in payload.begun:
        parts += [begun.resolve_by.to_bytes(5, "big"), _numbers(begun.markets)]
    parts.append(_count(payload.moved))
    for pool in payload.moved:
        parts += [struct.pack(">Iq", pool.pool, pool.sets), _count(pool.markets)]
        for market in pool.markets:
            parts += [market.market.to_bytes(4, "big"), _rows(_CHANGE, market.lots)]
    parts += [write_prices(payload.prices), _count(payload.payouts)]
    for payout in payload.payouts:
        parts += [payout.market.to_bytes(4, "big"), _numbers(payout.accounts)]
    parts += [_rows(_CHANGE, payload.cash), _rows(_AMOUNT, payload.withdrawals)]
    if payload.dates or payload.fallbacks:
        parts.append(_count(payload.dates))
        parts += [(pool << 40 | date).to_bytes(9, "big") for pool, date in payload.dates]
    if payload.fallbacks:
        parts.append(_rows(_PRICE, payload.fallbacks))
    return b"".join(parts)


def read_prices(content: bytes) -> Amounts:
    """Read what `write_prices` returns. Raises RefusedError if it has too few bytes."""
    return _Reader(content).rows(_PRICE)


def write_prices(prices: Amounts) -> bytes:
    """Return only the section of prices, which a frozen vault accepts without a batch."""
    return _rows(_PRICE, prices)


def _count(items: tuple[object, ...]) -> bytes:
    return len(items).to_bytes(2, "big")


def _numbers(numbers: tuple[int, ...]) -> bytes:
    return _count(numbers) + struct.pack(f">{len(numbers)}I", *numbers)


def _rows(layout: struct.Struct, rows: Amounts) -> bytes:
    return _count(rows) + b"".join(layout.pack(*row) for row in rows)
