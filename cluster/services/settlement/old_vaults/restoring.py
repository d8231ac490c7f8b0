"""Calculates the changes that give every account back what later batches have taken."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import deepcopy

from quorumbook.cluster.runtime.chain.payload import (
    Amounts,
    MarketMoved,
    Payload,
    Payout,
    PoolMoved,
)
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.loss_sharing import divide_cash
from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import divided, growth
from quorumbook.cluster.services.settlement.old_vaults.restore_order import Step, in_rounds


class PricesNeededError(Exception):
    """Balances can be restored only with more prices of markets, or with other ones."""


class Restoration:
    """The vault's ledger after the last correct batch, and after the later ones.

    Anybody can redeem a position of a settled market, and no batch shows it. So these ledgers pay
    each position out as soon as its market has a price, and the changes do so in the vault.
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
        self._unpaid: dict[tuple[int, int], int] = {}
        """By market and account, the value of the settled positions that no batch has paid out."""
        self._withdrawn: Counter[int] = Counter()
        self._right = ledger
        for payload in correct:
            self._apply(self._right, payload)
        self.now = deepcopy(self._right)
        for payload in later:
            self._apply(self.now, payload)
            self._withdrawn.update(dict(payload.withdrawals))
        self._closing = self._closing_pools()
        self._last_prices = dict(self._closing_prices())
        self._closed = deepcopy(self.now)
        self._apply(self._closed, Payload(prices=tuple(self._last_prices.items())))

    def _apply(self, ledger: Ledger, payload: Payload) -> None:
        for payout in payload.payouts:
            for account in payout.accounts:
                self._unpaid.pop((payout.market, account), None)
        self._unpaid |= settle_and_redeem(ledger, payload)

    def _closing_pools(self) -> set[int]:
        """Return the pools whose positions do not come back.

        Later batches have created these pools or settled one of their markets, or operators have
        named a price. The prices of an event add up to 1 USDC, so one wrong price makes the others
        wrong, too.
        """
        right = self._right.pools.pools
        return {
            number
            for number, pool in self.now.pools.pools.items()
            if number not in right
            or pool.settled > right[number].settled
            or any(market in self._prices for market in pool.markets)
        }

    def _closing_prices(self) -> Amounts:
        """Return prices that free the collateral of these pools. Cash makes up for any valid ones.

        A market without positions needs none, so a thief gains no time by creating such markets.
        """
        held, prices = set(self.now.balances.numbers()), []
        for number in self._closing:
            pool = self.now.pools.pools[number]
            markets = [market for market in pool.markets if market in held]
            prices += [(market, PRICE_SCALE - pool.price_sum) for market in markets[:1]]
            prices += [(market, 0) for market in markets[1:]]
        return tuple(sorted(prices))

    def _held(self, *, closed: bool) -> list[int]:
        """Return the markets with right positions that become cash, or that come back."""
        markets = self._right.pools.markets
        held = [market for market in self._right.balances.numbers() if market != CASH]
        return [one for one in held if (markets[one].pool in self._closing) == closed]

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

    def changes(
        self, returned: Counter[int], leaving: Iterable[int], excluded: Counter[int] | None = None
    ) -> tuple[int, list[Payload]]:
        """Return how much is missing, and the payloads that restore the balances, in order.

        `returned` is what has gone back from withdrawals into cash since the last correct batch.
        Accounts that are `leaving` withdraw all their cash. `excluded` deposits, by account, get
        only what is left when all else is paid. Raises PricesNeededError.
        """
        self._check_prices()
        steps = [*self._payouts(), *self._position_changes()]
        has = Counter(dict(self._closed.balances.items(CASH)))
        available = has.total() + sum(step.freed for step in steps if not step.payee)
        if available < 0:
            raise PricesNeededError(
                "more is missing than all owners have in cash. Positions become cash if you name "
                f"the prices of their markets with --price: {listed(self._held(closed=False))}"
            )
        received = self._withdrawn - returned
        # The ledger has all returns as cash, but those of later batches were never owed.
        owed = self._owed() - (self._withdrawn & returned)
        missing, cash = divide_cash(available, owed, received, excluded or Counter())
        return missing, in_rounds(steps, has, cash, leaving)

    def _payouts(self) -> Iterator[Step]:
        """Yield the payouts of settled positions, each with its price if the vault lacks that."""
        for (market, account), value in sorted(self._unpaid.items()):
            price = self._last_prices.get(market)
            prices = () if price is None else ((market, price),)
            payout = Payout(market, (account,))
            yield Step(Payload(prices=prices, payouts=(payout,)), value, account)

    def _position_changes(self) -> Iterator[Step]:
        """Yield the smallest changes that bring the right positions back."""
        for pool in sorted(self._closed.pools.pools.keys() - self._closing):
            if moved := self._moved(pool):
                for one in divided(moved):
                    yield Step(Payload(moved=(one,)), -growth(self._closed, one))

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


def settle_and_redeem(ledger: Ledger, payload: Payload) -> dict[tuple[int, int], int]:
    """Apply a payload, and redeem all positions that it settles and does not pay out.

    Returns their values by market and account. Raises RefusedError.
    """
    ledger.settle_part(payload)
    values = {}
    for market, _ in payload.prices:
        holders = tuple(account for account, _ in ledger.balances.items(market))
        for account in holders:
            values[market, account] = ledger.pools.settled_value(account, market)
        if holders:
            ledger.settle_part(Payload(payouts=(Payout(market, holders),)))
    return values


def listed(markets: Iterable[int]) -> str:
    """Return the numbers of markets for a message."""
    return ", ".join(map(str, markets))
