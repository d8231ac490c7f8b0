"""The vault's collateral for positions: docs/auditors/vault-accounting.md has the proof."""

from typing import Final

import msgspec

from quorumbook.cluster.runtime.chain.payload import (
    NO_FALLBACK,
    Amounts,
    MarketMoved,
    Payout,
    PoolBegun,
    PoolMoved,
)
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.ledger.vault_balances import (
    CASH,
    LANE_MAX,
    LANE_MIN,
    Undo,
    VaultBalances,
)

PRICE_SCALE: Final = 10_000
HELD_MAX: Final = 2**63 - 1


class Pool(msgspec.Struct, frozen=True):
    """One market, or all markets of an exclusive event."""

    resolve_by: int  # seconds
    markets: tuple[int, ...]
    locked: int = 0  # micro-USDC
    sets: int = 0  # lots
    settled: int = 0  # markets
    price_sum: int = 0  # of these


class Market(msgspec.Struct, frozen=True):
    """A market's pool, and its price once that is final."""

    pool: int
    price: int | None = None


class Pools:
    """All pools. Each method is a section of a batch, with the contract's checks in its order."""

    def __init__(self, books: VaultBalances, undo: Undo) -> None:
        self._books = books
        self._undo = undo
        self.pools: dict[int, Pool] = {}
        self.markets: dict[int, Market] = {}

    def begin(self, section: tuple[PoolBegun, ...]) -> None:
        """Create pools. The vault shortens dates beyond five years; no batch depends on that."""
        last_pool = 0
        for begun in section:
            if not begun.markets or begun.markets[0] <= last_pool:
                raise RefusedError("BadMarket")
            last_pool = begun.markets[0]
            last = 0
            for market in begun.markets:
                if market <= last or market in self.markets:
                    raise RefusedError("BadMarket")
                last = market
                self._undo.put(self.markets, market, Market(last_pool))
            self._undo.put(self.pools, last_pool, Pool(begun.resolve_by, begun.markets))

    def move(self, section: tuple[PoolMoved, ...], accounts: int, prices: Amounts | None) -> int:
        """Change positions; return by how much the locked collateral grew, in micro-USDC.

        `prices` are those that the same piece makes final. They are None for a vault that executes
        batches itself, and so demands a set in every market.
        """
        losing = None if prices is None else {market for market, price in prices if price == 0}
        last = growth = 0
        for moved in section:
            if moved.pool <= last:
                raise RefusedError("BadMarket")
            last = moved.pool
            growth += self._move_pool(moved, accounts, losing)
        return growth

    def _lost(self, pool: Pool, losing: set[int] | None) -> set[int]:
        """Return the outcomes of an event whose price is 0, or becomes 0 in this piece.

        Their longs get nothing, and their shorts are locked in full. So they need no sets.
        """
        if losing is None or len(pool.markets) == 1:
            return set()
        return {
            market for market in pool.markets if market in losing or self.markets[market].price == 0
        }

    def _move_pool(self, moved: PoolMoved, accounts: int, losing: set[int] | None) -> int:
        pool = self.pools.get(moved.pool, Pool(0, ()))
        lost = self._lost(pool, losing) if moved.sets or losing else set()
        remaining = len(pool.markets) - len(lost)
        named = sum(market.market not in lost for market in moved.markets)
        if not moved.markets:
            raise RefusedError("BadSets")
        has_price = pool.settled != 0 if losing is None else pool.price_sum != 0
        if moved.sets != 0 and (
            named != remaining or named == 0 or len(pool.markets) == 1 or has_price
        ):
            raise RefusedError("BadSets")
        shorter = last = 0
        for market in moved.markets:
            known = self.markets.get(market.market)
            if market.market <= last or known is None or known.pool != moved.pool:
                raise RefusedError("BadMarket")
            last = market.market
            balance = None if market.market in lost else moved.sets
            shorter += self._move_market(market, balance, accounts)
        growth = (moved.sets + shorter) * PRICE_SCALE
        sets = pool.sets + moved.sets
        if not LANE_MIN <= sets <= LANE_MAX:
            raise RefusedError("HeldTooMuch")
        locked = held(pool.locked + growth)
        pool = msgspec.structs.replace(pool, sets=sets, locked=locked)
        self._undo.put(self.pools, moved.pool, pool)
        return growth

    def _move_market(self, moved: MarketMoved, sets: int | None, accounts: int) -> int:
        if self.markets[moved.market].price is not None:
            raise RefusedError("MarketSettled")
        if not moved.lots:
            raise RefusedError("BadMarket")
        total, shorter = self._books.apply(moved.market, moved.lots, accounts)
        if sets is not None and total != sets:
            raise RefusedError("PositionsUnbalanced")
        return shorter

    def settle(self, section: Amounts) -> None:
        """Make prices final. In a pool of several markets, they add up to 1 USDC with the last."""
        last = 0
        for market, price in section:
            known = self.markets.get(market)
            if market <= last or known is None:
                raise RefusedError("BadMarket")
            last = market
            if known.price is not None:
                raise RefusedError("MarketSettled")
            pool = self.pools[known.pool]
            price_sum = pool.price_sum + price
            settled = pool.settled + 1
            several = len(pool.markets) > 1
            complete = several and settled == len(pool.markets)
            if price_sum > PRICE_SCALE or (complete and price_sum != PRICE_SCALE):
                raise RefusedError("BadPrice")
            pool = msgspec.structs.replace(pool, settled=settled, price_sum=price_sum)
            self._undo.put(self.pools, known.pool, pool)
            self._undo.put(self.markets, market, Market(known.pool, price))

    def postpone(self, section: Amounts) -> None:
        """Take later dates of pools. The vault may have shortened the first one, as in `begin`."""
        last = 0
        for number, resolve_by in section:
            pool = self.pools.get(number)
            if number <= last or pool is None:
                raise RefusedError("BadMarket")
            last = number
            if resolve_by > pool.resolve_by:
                later = msgspec.structs.replace(pool, resolve_by=resolve_by)
                self._undo.put(self.pools, number, later)

    def check_fallbacks(self, section: Amounts) -> None:
        """Refuse fallback prices that no leaf could have. They move no money, so none is kept."""
        last = 0
        for market, price in section:
            known = self.markets.get(market)
            if market <= last or known is None:
                raise RefusedError("BadMarket")
            last = market
            if known.price is not None:
                raise RefusedError("MarketSettled")
            if price > PRICE_SCALE and price != NO_FALLBACK:
                raise RefusedError("BadPrice")

    def pay_out(self, section: tuple[Payout, ...]) -> int:
        """Turn positions into cash; return the amount in micro-USDC."""
        last = paid = 0
        for payout in section:
            if payout.market <= last or not payout.accounts:
                raise RefusedError("BadMarket")
            last = payout.market
            last_account = 0
            for account in payout.accounts:
                if account <= last_account:
                    raise RefusedError("NotCanonical")
                last_account = account
                paid += self.redeem(account, payout.market)
        return paid

    def redeem(self, account: int, market: int) -> int:
        """Pay a position of a settled market. One that was paid already pays nothing."""
        known = self.markets.get(market)
        if known is None or known.price is None:
            raise RefusedError("MarketNotSettled")
        amount = self.settled_value(account, market)
        if amount or self._books.get(market, account):
            self._books.change(market, account, -self._books.get(market, account))
            self._books.change(CASH, account, amount)
            pool = self.pools[known.pool]
            pool = msgspec.structs.replace(pool, locked=pool.locked - amount)
            self._undo.put(self.pools, known.pool, pool)
        return amount

    def forget(self, number: int) -> None:
        """Delete a pool with its markets and their positions. This cannot be undone."""
        for market in self.pools.pop(number).markets:
            del self.markets[market]
            self._books.forget(market)

    def settled_value(self, account: int, market: int) -> int:
        """Return what an account's position in a settled market pays, in micro-USDC."""
        price = self.markets[market].price
        assert price is not None
        lots = self._books.get(market, account)
        return lots * price if lots > 0 else -lots * (PRICE_SCALE - price)


def held(amount: int) -> int:
    """Return an amount if the vault can hold it; otherwise refuse it."""
    if not 0 <= amount <= HELD_MAX:
        raise RefusedError("HeldTooMuch")
    return amount
