"""Model of the vault contract. The engine must never seal a batch that this model refuses.

It was written from `contracts/src` alone, independently of the engine, and has every check.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from hashlib import sha256
from typing import NamedTuple

SCALE = 10_000
DEPOSITED, KEY_BOUND, EXIT_REQUESTED, RETURNED = 1, 2, 3, 4


class RefusedError(Exception):
    """The vault would revert."""


class Entry(NamedTuple):
    """One entry of the inbox; the model's hash stands for the contract's."""

    number: int
    kind: int
    account: int
    owner: bytes
    value: bytes
    hash: bytes


@dataclass
class Pool:
    """The collateral and prices of one market, or of all of an exclusive event."""

    markets: list[int]
    resolve_by: int
    locked: int = 0
    sets: int = 0


class Reader:
    """Reads a payload from its beginning to its end."""

    def __init__(self, payload: bytes) -> None:
        """Start at the first byte."""
        self.payload = payload
        self.offset = 0

    def take(self, size: int, *, signed: bool = False) -> int:
        """Return the next integer."""
        if self.offset + size > len(self.payload):
            raise RefusedError("the payload ends too early")
        self.offset += size
        return int.from_bytes(self.payload[self.offset - size : self.offset], "big", signed=signed)


def require_ascending(last: int, number: int) -> int:
    """Return `number`. Raises RefusedError unless it is above `last`."""
    if number <= last:
        raise RefusedError(f"{number} is not above {last}")
    return number


@dataclass
class VaultModel:
    """The vault's ledger, pools, inbox and withdrawals."""

    owners: list[bytes] = field(default_factory=list)
    balances: dict[int, dict[int, int]] = field(
        default_factory=lambda: defaultdict(lambda: defaultdict(int))
    )
    """By book, then by account; book 0 is cash."""
    pools: dict[int, Pool] = field(default_factory=dict)
    pool_of: dict[int, int] = field(default_factory=dict)
    prices: dict[int, int] = field(default_factory=dict)
    fallbacks: dict[int, int] = field(default_factory=dict)
    exits: list[int] = field(default_factory=list)
    queued: list[tuple[int, int]] = field(default_factory=list)
    inbox: list[Entry] = field(default_factory=list)
    sequence: int = 0
    log_index: int = 0
    cursor: int = 0
    pending: int = 0
    early: dict[tuple[int, int], tuple[int, int]] = field(default_factory=dict)
    """Lots and micro-USDC of (account, market) that the vault has paid, but no batch yet."""
    version: int = 1

    # What owners and the guardian do.

    def open(self, owner: bytes) -> int:
        """Return an owner's account, opened if this is the first time."""
        if owner not in self.owners:
            self.owners.append(owner)
        return self.owners.index(owner) + 1

    def append_entry(self, kind: int, account: int, value: bytes) -> Entry:
        """Append an entry to the inbox."""
        index = len(self.inbox) + 1
        last = self.inbox[-1].hash if self.inbox else bytes(32)
        owner = self.owners[account - 1]
        content = last + bytes([index % 256, kind, account % 256]) + owner + value
        entry = Entry(index, kind, account, owner, value, sha256(content).digest())
        self.inbox.append(entry)
        return entry

    def deposit(self, owner: bytes, amount: int) -> Entry:
        """Take USDC in, as cash at once."""
        account = self.open(owner)
        assert account not in self.exits, "nobody deposits to an account that waits to leave"
        self.balances[0][account] += amount
        return self.append_entry(DEPOSITED, account, amount.to_bytes(32, "big"))

    def bind_key(self, owner: bytes, key: bytes) -> Entry:
        """Bind an owner's trading key."""
        return self.append_entry(KEY_BOUND, self.owners.index(owner) + 1, key)

    def request_exit(self, owner: bytes) -> Entry:
        """Request an owner's exit."""
        account = self.owners.index(owner) + 1
        assert account not in self.exits, "an exit is pending"
        self.exits.append(account)
        return self.append_entry(EXIT_REQUESTED, account, bytes(32))

    def return_withdrawal(self, place: int) -> Entry:
        """Return a queued withdrawal to its owner's cash."""
        account, amount = self.queued.pop(place)
        self.pending -= amount
        self.balances[0][account] += amount
        return self.append_entry(RETURNED, account, amount.to_bytes(32, "big"))

    # What a batch does.

    def settle(self, sequence: int, log_index: int, cursor: int, payload: bytes) -> None:
        """Settle a batch, or refuse it."""
        if sequence != self.sequence + 1 or log_index < self.log_index:
            raise RefusedError("BadSequence")
        if not self.cursor <= cursor <= len(self.inbox):
            raise RefusedError("BadInbox")
        self.sequence, self.log_index, self.cursor = sequence, log_index, cursor
        self.apply(payload)

    def apply(self, payload: bytes) -> None:
        """Apply a batch's payload or a piece, or refuse it."""
        reader = Reader(payload)
        self._begin_pools(reader)
        earlier = dict(self.prices)
        locked, moves = self._move_positions(reader)
        self._settle_prices(reader)
        for number, sets, sums in moves:
            self._check_sets(number, sets, sums, earlier)
        self._pay_out(reader)
        gained, _ = self._apply_deltas(reader, 0)
        if gained + locked != 0:
            raise RefusedError(f"NotConserved: cash gains {gained}, collateral {locked}")
        self._withdraw(reader)
        if self.version > 1 and reader.offset < len(payload):
            self._postpone(reader)
        if self.version > 2 and reader.offset < len(payload):
            self._revalue(reader)
        if reader.offset != len(payload):
            raise RefusedError("Trailing")

    def _begin_pools(self, reader: Reader) -> None:
        last = 0
        for _ in range(reader.take(2)):
            resolve_by, count = reader.take(5), reader.take(2)
            markets: list[int] = []
            for _ in range(count):
                market = require_ascending(markets[-1] if markets else 0, reader.take(4))
                if market in self.pool_of:
                    raise RefusedError(f"BadMarket {market}")
                markets.append(market)
            last = require_ascending(last, markets[0])
            self.pools[last] = Pool(markets, resolve_by)
            self.pool_of.update(dict.fromkeys(markets, last))

    def _move_positions(self, reader: Reader) -> tuple[int, list[tuple[int, int, dict[int, int]]]]:
        """Return the new collateral, and for each pool its sets and the sum in each market."""
        total = last = 0
        moves = []
        for _ in range(reader.take(2)):
            last = require_ascending(last, reader.take(4))
            pool = self.pools[last]
            sets, count = reader.take(8, signed=True), reader.take(2)
            locked, market, sums = sets, 0, {}
            for _ in range(count):
                market = require_ascending(market, reader.take(4))
                if self.pool_of.get(market) != last or market in self.prices:
                    raise RefusedError(f"BadMarket {market}")
                sums[market], shorter = self._apply_deltas(reader, market)
                locked += shorter
            moves.append((last, sets, sums))
            pool.sets += sets
            pool.locked += SCALE * locked
            if pool.locked < 0:
                raise RefusedError(f"pool {last} holds {pool.locked}")
            total += SCALE * locked
        return total, moves

    def _check_sets(
        self, pool: int, sets: int, sums: dict[int, int], earlier: dict[int, int]
    ) -> None:
        """Refuse sets that miss a market. Version 3 spares the outcomes that have lost."""
        markets = self.pools[pool].markets
        spares = self.version > 2 and len(markets) > 1
        needed = [market for market in markets if not (spares and self.prices.get(market) == 0)]
        has_price = any(market in earlier for market in needed)
        if not sums or (sets and (len(markets) == 1 or has_price)):
            raise RefusedError(f"BadSets {pool}")
        for market in needed:
            if sums.get(market, 0) != sets:
                raise RefusedError(f"PositionsUnbalanced {market}")

    def _apply_deltas(self, reader: Reader, book: int) -> tuple[int, int]:
        """Return the sum of the changes, and by how much all shorts grew."""
        total = shorter = account = 0
        count = reader.take(2)
        if count == 0 and book:
            raise RefusedError(f"market {book} is named for nothing")
        for _ in range(count):
            account = require_ascending(account, reader.take(4))
            change = reader.take(8, signed=True)
            before = self.balances[book][account]
            after = before + change
            if change == 0 or account > len(self.owners) or (book == 0 and after < 0):
                raise RefusedError(f"account {account} has {after} in book {book}")
            self.balances[book][account] = after
            total += change
            shorter += max(0, -after) - max(0, -before)
        return total, shorter

    def _settle_prices(self, reader: Reader) -> None:
        last = 0
        for _ in range(reader.take(2)):
            last = require_ascending(last, reader.take(4))
            if last in self.prices or last not in self.pool_of:
                raise RefusedError(f"MarketSettled {last}")
            self.prices[last] = reader.take(2)
            pool = self.pools[self.pool_of[last]]
            known = [self.prices[market] for market in pool.markets if market in self.prices]
            is_last = len(known) == len(pool.markets) > 1
            if sum(known) > SCALE or (is_last and sum(known) != SCALE):
                raise RefusedError(f"BadPrice {last}")

    def _pay_out(self, reader: Reader) -> None:
        market = 0
        for _ in range(reader.take(2)):
            market = require_ascending(market, reader.take(4))
            account, count = 0, reader.take(2)
            if count == 0:
                raise RefusedError(f"BadMarket {market}")
            for _ in range(count):
                account = require_ascending(account, reader.take(4))
                self._redeem(account, market)
                self.early.pop((account, market), None)

    def redeem(self, account: int, market: int) -> None:
        """Let anybody redeem a position before a batch pays it."""
        self.early[account, market] = self._redeem(account, market)

    def _redeem(self, account: int, market: int) -> tuple[int, int]:
        """Pay a position of a market that has a price; return its lots and what was paid."""
        if market not in self.prices:
            raise RefusedError(f"MarketNotSettled {market}")
        lots, price = self.balances[market][account], self.prices[market]
        paid = lots * price if lots > 0 else -lots * (SCALE - price)
        self.balances[market][account] = 0
        self.balances[0][account] += paid
        self.pools[self.pool_of[market]].locked -= paid
        return lots, paid

    def _withdraw(self, reader: Reader) -> None:
        account = 0
        for _ in range(reader.take(2)):
            account = require_ascending(account, reader.take(4))
            amount = reader.take(8)
            self.balances[0][account] -= amount
            if self.balances[0][account] < 0:
                raise RefusedError(f"CashBelowZero {account}")
            if amount:
                self.queued.append((account, amount))
                self.pending += amount
            if account in self.exits and self.balances[0][account] == 0:
                self.exits.remove(account)

    def _postpone(self, reader: Reader) -> None:
        last = 0
        for _ in range(reader.take(2)):
            last = require_ascending(last, reader.take(4))
            pool = self.pools[last]
            pool.resolve_by = max(pool.resolve_by, reader.take(5))

    def _revalue(self, reader: Reader) -> None:
        last = 0
        for _ in range(reader.take(2)):
            last, price = require_ascending(last, reader.take(4)), reader.take(2)
            if last in self.prices or last not in self.pool_of:
                raise RefusedError(f"BadMarket {last}")
            if price == 0xFFFF:
                del self.fallbacks[last]
            elif price > SCALE or price == self.fallbacks.get(last):
                raise RefusedError(f"BadPrice {price}")
            else:
                self.fallbacks[last] = price

    def check_pools(self) -> None:
        """Check that every pool holds what it owes, whoever wins."""
        for pool in self.pools.values():
            open_markets = [market for market in pool.markets if market not in self.prices]
            owed = 0
            for market in pool.markets:
                lots = self.balances[market].values()
                longs, shorts = sum(x for x in lots if x > 0), -sum(x for x in lots if x < 0)
                if market in self.prices:
                    price = self.prices[market]
                    owed += longs * price + shorts * (SCALE - price)
                else:
                    assert longs - shorts == pool.sets
                    owed += shorts * SCALE
            left = SCALE - sum(self.prices.get(market, 0) for market in pool.markets)
            if open_markets and len(pool.markets) > 1:
                owed += pool.sets * left
            assert pool.locked == owed, (pool, owed)
