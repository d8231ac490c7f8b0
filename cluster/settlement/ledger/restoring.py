"""Calculates the changes that give every account back what later batches have taken."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from copy import deepcopy

from quorumbook.cluster.settlement.ledger.ledger import FEE_ACCOUNT, Ledger
from quorumbook.cluster.settlement.ledger.payload import (
    Amounts,
    MarketMoved,
    Payload,
    Payout,
    PoolMoved,
)
from quorumbook.cluster.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.settlement.ledger.vault_balances import CASH


class PricesNeededError(Exception):
    """Balances can be restored only with more prices of markets, or with other ones."""


class Restoration:
    """The vault's ledger after the last correct batch, and after the later ones.

    Anybody can redeem a position of a settled market, and no batch shows it. So these ledgers pay
    each position out as soon as its market has a price, and the first change does so in the vault.
    """

    def __init__(
        self,
        ledger: Ledger,
        correct: Sequence[Payload],
        later: Sequence[Payload],
        prices: Mapping[int, int],
    ) -> None:
        """Apply payloads to a `ledger` that has the inbox entries. Raises RefusedError.

        Positions in the markets of `prices` become cash at these prices.
        """
        self._prices = prices
        self._unpaid: dict[int, set[int]] = defaultdict(set)
        """By market, the accounts whose positions no batch has paid out."""
        self._withdrawn: Counter[int] = Counter()
        self._right = ledger
        for payload in correct:
            self._apply(self._right, payload)
        self.now = deepcopy(self._right)
        for payload in later:
            self._apply(self.now, payload)
            self._withdrawn.update(dict(payload.withdrawals))
        self._last_prices = self._closing_prices()
        self._closed = deepcopy(self.now)
        self._apply(self._closed, Payload(prices=self._last_prices))

    def _apply(self, ledger: Ledger, payload: Payload) -> None:
        ledger.settle_part(payload)
        for payout in payload.payouts:
            self._unpaid[payout.market] -= set(payout.accounts)
        for market, _ in payload.prices:
            if holders := tuple(account for account, _ in ledger.balances.items(market)):
                ledger.settle_part(Payload(payouts=(Payout(market, holders),)))
                self._unpaid[market] = set(holders)

    def _closing_prices(self) -> Amounts:
        """Return prices for the open markets of the events whose positions do not come back.

        Later batches have created these events or settled one of their markets, or operators have
        named a price. The prices of an event add up to 1 USDC, so one wrong price makes the others
        wrong, too. Any valid prices free the collateral, and cash makes up for them.
        """
        prices = []
        for number, pool in self.now.pools.pools.items():
            before = self._right.pools.pools.get(number)
            is_named = any(market in self._prices for market in pool.markets)
            if before is None or pool.settled > before.settled or is_named:
                markets = [one for one in pool.markets if self.now.pools.markets[one].price is None]
                prices += [(market, 0) for market in markets[1:]]
                prices += [(market, PRICE_SCALE - pool.price_sum) for market in markets[:1]]
        return tuple(sorted(prices))

    def _held(self, *, closed: bool) -> list[int]:
        """Return the markets with right positions that become cash, or that come back."""
        held = [market for market in self._right.balances.numbers() if market != CASH]
        return [
            one for one in held if (self._closed.pools.markets[one].price is not None) == closed
        ]

    def _check_prices(self) -> None:
        """Raise PricesNeededError unless the prices fit the positions that become cash."""
        markets = self._right.pools.markets
        for market in self._prices:
            if market not in markets or markets[market].price is not None:
                raise PricesNeededError(f"market {market} was not open in the vault: name no price")
        if missing := [one for one in self._held(closed=True) if one not in self._prices]:
            raise PricesNeededError(
                "positions in these markets cannot come back. They become cash at the right "
                f"prices, which you have to name with --price: {listed(missing)}"
            )
        for pool in self._right.pools.pools.values():
            named = [self._prices[market] for market in pool.markets if market in self._prices]
            is_complete = len(pool.markets) > 1 and pool.settled + len(named) == len(pool.markets)
            if is_complete and pool.price_sum + sum(named) != PRICE_SCALE:
                raise PricesNeededError(
                    f"the prices of the markets {listed(pool.markets)} must add up to 1, because "
                    "exactly one of them wins"
                )

    def changes(self, returned: Counter[int], leaving: Iterable[int]) -> tuple[int, list[Payload]]:
        """Return how much is missing, and the payloads that restore the balances, in order.

        `returned` is what has gone back from withdrawals into cash since the last correct batch.
        Accounts that are `leaving` withdraw all their cash. Raises PricesNeededError.
        """
        self._check_prices()
        closed = self._closed
        moved = tuple(one for pool in sorted(closed.pools.pools) if (one := self._moved(pool)))
        has = dict(closed.balances.items(CASH))
        available = sum(has.values()) - deepcopy(closed).pools.move(moved, len(closed.owners))
        if available < 0:
            raise PricesNeededError(
                "more is missing than all owners have in cash. Positions become cash if you name "
                f"the prices of their markets with --price: {listed(self._held(closed=False))}"
            )
        received = self._withdrawn - returned
        # The ledger has all returns as cash, but those of later batches were never owed.
        owed = self._owed() - (self._withdrawn & returned)
        cash = share(available, owed, received)
        differences = ((one, cash[one] - has.get(one, 0)) for one in sorted(cash.keys() | has))
        payouts = [
            Payout(market, tuple(sorted(one))) for market, one in self._unpaid.items() if one
        ]
        payouts.sort(key=lambda payout: payout.market)
        return (owed - received).total() - available, [
            Payload(prices=self._last_prices, payouts=tuple(payouts)),
            Payload(
                moved=moved,
                cash=tuple((account, change) for account, change in differences if change),
                withdrawals=tuple((account, cash[account]) for account in sorted(leaving)),
            ),
        ]

    def _owed(self) -> Counter[int]:
        """Return the cash after the last correct batch, with the positions that become cash."""
        cash = Counter(dict(self._right.balances.items(CASH)))
        for market in self._held(closed=True):
            price = self._prices[market]
            for account, lots in self._right.balances.items(market):
                cash[account] += lots * (price if lots > 0 else price - PRICE_SCALE)
        return cash

    def _moved(self, pool: int) -> PoolMoved | None:
        """Return the changes from the positions in a pool's open markets to the right ones."""
        markets = []
        for market in self._closed.pools.pools[pool].markets:
            if self._closed.pools.markets[market].price is None:
                lots = Counter(dict(self._right.balances.items(market)))
                lots.subtract(dict(self._closed.balances.items(market)))
                if changes := tuple(sorted(one for one in lots.items() if one[1])):
                    markets.append(MarketMoved(market, changes))
        if not markets:
            return None
        return PoolMoved(pool, sum(change for _, change in markets[0].lots), tuple(markets))


def listed(markets: Iterable[int]) -> str:
    """Return the numbers of markets for a message."""
    return ", ".join(map(str, markets))


def share(available: int, owed: Counter[int], received: Counter[int]) -> Counter[int]:
    """Divide cash so that each account ends with the same fraction of what it is owed.

    What an account has `received` already counts, and one that has received more gets nothing.
    If there is more than is owed, the fee account gets the rest.
    """
    cash = owed - received
    if available < cash.total():
        accounts = set(cash)
        while True:
            total = sum(owed[account] for account in accounts)
            pot = available + sum(received[account] for account in accounts)
            overpaid = {one for one in accounts if received[one] * total > owed[one] * pot}
            if not overpaid:
                break
            accounts -= overpaid
        # Rounds down.
        cash = Counter({one: owed[one] * pot // total - received[one] for one in accounts})
    cash[FEE_ACCOUNT] += available - cash.total()
    return cash
