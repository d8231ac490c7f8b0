"""Nets the engine's payloads into one difference, with every check of the ledger."""

from collections import Counter, defaultdict
from collections.abc import Mapping

from quorumbook.cluster.runtime.chain.payload import NO_FALLBACK, Payload
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, RETURNED, Entry
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.state_tree.difference import Difference
from quorumbook.cluster.services.settlement.state_tree.state import PoolState, State


class Netting:
    """Passes entries and payloads to a ledger, and notes which balances and pools they touch.

    Nothing else may change the ledger. Apply the inbox exactly up to a batch's cursor before you
    close the batch: later entries may open accounts, and those are part of the root.
    """

    def __init__(self, ledger: Ledger, credited: Mapping[int, int] | None = None) -> None:
        """Start with a new ledger, or with one after a batch and the credits up to that batch."""
        self._ledger = ledger
        self.credited: Counter[int] = Counter(credited)
        """Deposits and returned withdrawals in micro-USDC, by account."""
        self._accounts: defaultdict[int, set[int]] = defaultdict(set)  # by market
        self._pools: set[int] = set()
        self._fallbacks: dict[int, int] = {}  # by market

    def apply_entry(self, entry: Entry) -> None:
        """Consume the next entry of the inbox. Raises EntryError if it is not that."""
        self._ledger.apply_entry(entry)
        if entry.kind in {DEPOSITED, RETURNED}:
            self.credited[entry.account] += int.from_bytes(entry.value, "big")

    def apply_payload(self, payload: Payload) -> None:
        """Add a payload to the open batch, or raise RefusedError and change nothing."""
        self._ledger.settle_part(payload)
        cash, markets = self._accounts[CASH], self._ledger.pools.markets
        cash.update(account for account, _ in payload.cash + payload.withdrawals)
        for pool in payload.moved:
            self._pools.add(pool.pool)
            for moved in pool.markets:
                self._accounts[moved.market].update(account for account, _ in moved.lots)
        for payout in payload.payouts:
            self._pools.add(markets[payout.market].pool)
            self._accounts[payout.market].update(payout.accounts)
            cash.update(payout.accounts)
        self._pools.update(begun.markets[0] for begun in payload.begun)
        self._pools.update(markets[market].pool for market, _ in payload.prices)
        self._pools.update(number for number, _ in payload.dates)
        self._fallbacks.update(payload.fallbacks)

    def close(self, before: State) -> Difference:
        """End the batch, and return its difference from the state after the batch before."""
        known = len(before.accounts)
        new_accounts = range(known + 1, len(self._ledger.owners) + 1)
        self._accounts[CASH].difference_update(new_accounts)
        paid_out = {number for number in self._pools if self._is_paid_out(number)}
        difference = Difference(
            sequence=before.sequence + 1,
            accounts_before=known,
            new_accounts=tuple(self._amount(account, CASH) for account in new_accounts),
            removed_pools=frozenset(number for number in paid_out if number in before.pools),
            fallbacks=self._new_fallbacks(before),
            amounts=self._amounts(before),
        )
        for number in self._pools - paid_out:
            self._add_pool(difference, number, before)
        for number in paid_out:
            self._ledger.pools.forget(number)  # A ledger that is rebuilt from the tree lacks it.
        self._accounts.clear()
        self._pools.clear()
        self._fallbacks.clear()
        return difference

    def _amount(self, account: int, market: int) -> int:
        value = self._ledger.balances.get(market, account)
        return value - self.credited[account] if market == CASH else value

    def _amounts(self, before: State) -> dict[int, dict[int, int]]:
        amounts: dict[int, dict[int, int]] = {}
        for market, accounts in self._accounts.items():
            for account in accounts:
                if change := self._amount(account, market) - before.amount(account, market):
                    amounts.setdefault(market, {})[account] = change
        return amounts

    def _new_fallbacks(self, before: State) -> dict[int, int]:
        markets = self._ledger.pools.markets
        return {
            market: price
            for market, price in self._fallbacks.items()
            if markets[market].price is None and price != before.fallbacks.get(market, NO_FALLBACK)
        }

    def _is_paid_out(self, number: int) -> bool:
        """Return whether all of a pool's prices are final, and nobody has a position in it."""
        pool = self._ledger.pools.pools[number]
        if pool.settled < len(pool.markets) or pool.locked:
            return False
        return not any(self._ledger.balances.items(market) for market in pool.markets)

    def _add_pool(self, difference: Difference, number: int, before: State) -> None:
        pool = self._ledger.pools.pools[number]
        old = before.pools.get(number)
        if old is None:
            old = PoolState(pool.markets)
            difference.new_pools[number] = pool.markets
        if pool.resolve_by != old.resolve_by:
            difference.dates[number] = pool.resolve_by - old.resolve_by
        implied = before.locked_by_shorts(pool.markets, difference.amounts)
        if rest := pool.locked - old.locked - implied:
            difference.collateral[number] = rest
        for market in pool.markets:
            price = self._ledger.pools.markets[market].price
            if price is not None and market not in before.prices:
                difference.prices[market] = price
