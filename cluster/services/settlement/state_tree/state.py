"""All that the tree covers: accounts' cash and positions, and pools."""

from collections import Counter, defaultdict
from itertools import chain
from typing import Final, NamedTuple, Self

import msgspec

from quorumbook.cluster.runtime.chain.payload import NO_FALLBACK
from quorumbook.cluster.services.settlement.ledger.pools import HELD_MAX, PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH, LANE_MAX, LANE_MIN
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference

_DATE_MAX: Final = 2**40 - 1


class PoolState(NamedTuple):
    """One market, or all markets of an exclusive event."""

    markets: tuple[int, ...]
    resolve_by: int = 0  # seconds
    locked: int = 0  # micro-USDC


class _Dumped(msgspec.Struct, array_like=True):
    sequence: int
    accounts: dict[int, dict[int, int]]
    pools: dict[int, PoolState]
    prices: dict[int, int]
    fallbacks: dict[int, int] = {}
    """Left out if there are none, so that released programs read the files of older vaults."""


class State:
    """The state after a batch. Only `apply` may change it.

    It refuses what no leaf could hold, but not what is unfunded: owners must be able to prove
    their leaves in any case. `check_solvency` checks the money.
    """

    def __init__(self) -> None:
        self.sequence = 0
        self.accounts: dict[int, dict[int, int]] = {}
        """By account, from 1 without gaps, and by market. Cash is always there; no other 0 is."""
        self.pools: dict[int, PoolState] = {}
        self.pool_of: dict[int, int] = {}
        self.prices: dict[int, int] = {}
        """Of the markets that are settled."""
        self.fallbacks: dict[int, int] = {}
        """The fallback prices of the open markets that have one."""
        self.holders: Counter[int] = Counter()
        """How many accounts have a position, by market."""

    def dump(self) -> bytes:
        """Return bytes for a local file, which are much faster to write and read than chunks."""
        fields = (self.sequence, self.accounts, self.pools, self.prices)
        return msgspec.msgpack.encode((*fields, self.fallbacks) if self.fallbacks else fields)

    @classmethod
    def load(cls, dumped: bytes) -> Self:
        """Return what `dump` has written, or raise DataError. Only its root proves it right."""
        state = cls()
        try:
            fields = msgspec.msgpack.decode(dumped, type=_Dumped)
        except msgspec.DecodeError as error:
            raise DataError(f"the saved state cannot be read: {error}") from None
        state.sequence, state.accounts, state.pools = fields.sequence, fields.accounts, fields.pools
        state.prices, state.fallbacks = fields.prices, fields.fallbacks
        for number, pool in state.pools.items():
            state.pool_of.update(dict.fromkeys(pool.markets, number))
        state.holders.update(chain.from_iterable(state.accounts.values()))
        del state.holders[CASH]
        if unknown := state.holders.keys() - state.pool_of.keys():
            raise DataError(f"market {min(unknown)} of the saved state has positions, but no pool")
        return state

    def whole(self) -> Difference:
        """Return this state as a difference from the empty state."""
        amounts: defaultdict[int, dict[int, int]] = defaultdict(dict)
        for account, holdings in self.accounts.items():
            for market, amount in holdings.items():
                amounts[market][account] = amount
        cash, pools = amounts.pop(CASH, {}), self.pools.items()
        collateral = {number: pool.locked for number, pool in pools}
        for market, positions in amounts.items():  # As `locked_by_shorts` of the empty state.
            shorts = -sum(lots for lots in positions.values() if lots < 0)
            collateral[self.pool_of[market]] -= shorts * PRICE_SCALE
        return Difference(
            sequence=self.sequence,
            is_whole=True,
            new_accounts=tuple(cash.values()),
            new_pools={number: pool.markets for number, pool in pools},
            dates={number: pool.resolve_by for number, pool in pools if pool.resolve_by},
            collateral={number: rest for number, rest in collateral.items() if rest},
            prices=dict(self.prices),
            fallbacks=dict(self.fallbacks),
            amounts=dict(amounts),
        )

    def apply(self, difference: Difference) -> None:
        """Apply a decoded difference, or raise DataError and change nothing.

        Only an empty state takes a whole state.
        """
        try:
            self._check_order(difference)
            new_markets = self._new_markets(difference)
            self._check_prices(difference, new_markets)
            self._check_fallbacks(difference, new_markets)
            holders = self._holders_after(difference, new_markets)
            self._check_removed(difference, holders)
            pools = self._pools_after(difference, new_markets)
        except DataError as error:
            raise DataError(f"batch {difference.sequence}: {error}") from None
        self.sequence = difference.sequence
        self.pools.update(pools)
        self.pool_of.update(new_markets)
        self.prices.update(difference.prices)
        self._change_fallbacks(difference)
        self._change_accounts(difference)
        for market, count in holders.items():
            self.holders[market] = count
        for number in difference.removed_pools:
            for market in self.pools.pop(number).markets:
                del self.pool_of[market], self.holders[market]
                self.prices.pop(market, None)
                self.fallbacks.pop(market, None)

    def changed_pools(self, difference: Difference) -> set[int]:
        """Return the pools whose leaves a difference has changed, after it was applied."""
        markets = (*difference.prices, *difference.fallbacks, *difference.amounts)
        return {self.pool_of[market] for market in markets if market in self.pool_of}.union(
            difference.removed_pools, difference.new_pools, difference.dates, difference.collateral
        )

    def _check_order(self, difference: Difference) -> None:
        if difference.is_whole:
            assert self.sequence == 0
            if difference.sequence == 0:
                raise DataError("batches are numbered from 1")
        elif difference.sequence != self.sequence + 1:
            raise DataError(f"it does not follow batch {self.sequence}")
        if difference.accounts_before != len(self.accounts):
            expected = difference.accounts_before
            raise DataError(f"it expects {expected} accounts, but there are {len(self.accounts)}")

    def _new_markets(self, difference: Difference) -> dict[int, int]:
        """Return the pool of each new market."""
        pool_of = {}
        for number, markets in difference.new_pools.items():
            for market in markets:
                if market in self.pool_of or market in pool_of:
                    raise DataError(f"market {market} is in two pools")
                pool_of[market] = number
        return pool_of

    def _pools_after(
        self, difference: Difference, new_markets: dict[int, int]
    ) -> dict[int, PoolState]:
        pools = {number: PoolState(markets) for number, markets in difference.new_pools.items()}
        moved = {new_markets.get(m) or self.pool_of[m] for m in difference.amounts if m != CASH}
        moved -= difference.removed_pools
        for number in sorted(moved.union(difference.dates, difference.collateral)):
            pool = pools.get(number) or self.pools.get(number)
            if pool is None or number in difference.removed_pools:
                raise DataError(f"pool {number} changes, but is unknown or removed")
            resolve_by = pool.resolve_by + difference.dates.get(number, 0)
            locked = pool.locked + difference.collateral.get(number, 0)
            locked += self.locked_by_shorts(pool.markets, difference.amounts)
            if not 0 <= resolve_by <= _DATE_MAX:
                raise DataError(f"the date of pool {number} is out of range")
            if not 0 <= locked <= HELD_MAX:
                raise DataError(f"the collateral of pool {number} is out of range")
            pools[number] = PoolState(pool.markets, resolve_by, locked)
        return pools

    def _check_prices(self, difference: Difference, new_markets: dict[int, int]) -> None:
        for market in difference.prices:
            pool = new_markets.get(market) or self.pool_of.get(market)
            if pool is None or pool in difference.removed_pools:
                raise DataError(f"market {market} gets a price, but is unknown or removed")
            if market in self.prices:
                raise DataError(f"market {market} has a final price already")

    def _check_fallbacks(self, difference: Difference, new_markets: dict[int, int]) -> None:
        for market, price in difference.fallbacks.items():
            pool = new_markets.get(market) or self.pool_of.get(market)
            is_settled = market in self.prices or market in difference.prices
            if pool is None or pool in difference.removed_pools or is_settled:
                raise DataError(f"market {market} gets a fallback price, but is not open")
            if price == self.fallbacks.get(market, NO_FALLBACK):
                raise DataError(f"the fallback price of market {market} does not change")

    def _change_fallbacks(self, difference: Difference) -> None:
        for market, price in difference.fallbacks.items():
            if price == NO_FALLBACK:
                del self.fallbacks[market]
            else:
                self.fallbacks[market] = price
        for market in difference.prices:
            self.fallbacks.pop(market, None)

    def _holders_after(self, difference: Difference, new_markets: dict[int, int]) -> dict[int, int]:
        """Check all amounts, and return the new number of holders of each market that changes."""
        for account, cash in enumerate(difference.new_accounts, len(self.accounts) + 1):
            if not LANE_MIN <= cash <= LANE_MAX:
                raise DataError(f"the cash of account {account} is out of range")
        holders = {}
        for market, changes in difference.amounts.items():
            if market != CASH and market not in self.pool_of and market not in new_markets:
                raise DataError(f"market {market} has positions, but no pool")
            count = self.holders[market]
            for account, change in changes.items():
                before = self.amount(account, market)
                if not LANE_MIN <= before + change <= LANE_MAX:
                    raise DataError(f"account {account} is out of range in market {market}")
                count += (before == 0) - (before + change == 0)
            if market != CASH:
                holders[market] = count
        return holders

    def _check_removed(self, difference: Difference, holders: dict[int, int]) -> None:
        for number in sorted(difference.removed_pools):
            if number not in self.pools:
                raise DataError(f"pool {number} is removed, but unknown")
            for market in self.pools[number].markets:
                if holders.get(market, self.holders[market]):
                    raise DataError(f"pool {number} is removed, but market {market} has positions")

    def _change_accounts(self, difference: Difference) -> None:
        for account, cash in enumerate(difference.new_accounts, len(self.accounts) + 1):
            self.accounts[account] = {CASH: cash}
        for market, changes in difference.amounts.items():
            for account, change in changes.items():
                holdings = self.accounts[account]
                value = holdings.get(market, 0) + change
                if value or market == CASH:
                    holdings[market] = value
                else:
                    del holdings[market]

    def locked_by_shorts(self, markets: tuple[int, ...], amounts: dict[int, dict[int, int]]) -> int:
        """Return how many more micro-USDC the short positions in markets lock after changes.

        Trades change a pool's collateral by exactly this, so only the rest is published.
        """
        lots = 0
        for market in markets:
            for account, change in amounts.get(market, {}).items():
                before = self.amount(account, market)
                lots += min(before, 0) - min(before + change, 0)
        return lots * PRICE_SCALE

    def amount(self, account: int, market: int) -> int:
        """Return an account's lots in a market, or for market 0 its cash less its credits."""
        holdings = self.accounts.get(account)
        return 0 if holdings is None else holdings.get(market, 0)
