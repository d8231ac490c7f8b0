"""Model of the ledger: the funds that orders lock, fills move and cancels release."""

from collections.abc import Sequence

from quorumbook.node.domain.terms import AccountMode, CloseReason, Liquidity
from tests.support.commands.accounts import WithdrawalTermsSet
from tests.support.reference_model.book import WHOLE, ModelOrder, ModelSchedule
from tests.support.reference_model.records import (
    Fact,
    Fill,
    ModelAccount,
    ModelEvent,
    ModelMarket,
    ModelPosition,
)


class ModelLedger:
    """All accounts, markets and orders of one venue, and every movement of money and shares."""

    def __init__(self, limits: Sequence[int], shard: int = 0) -> None:
        """Start with nothing but limits."""
        self.limits = list(limits)
        self.first_id = shard << 48
        self.accounts: dict[int, ModelAccount] = {}
        self.events: dict[int, ModelEvent] = {}
        self.markets: dict[int, ModelMarket] = {}
        self.orders: dict[int, ModelOrder] = {}
        self.orders_made = 0
        self.fills_made = 0
        self.deposits = 0
        self.deposit_cursor = 0
        self.withdrawn = 0
        self.withdrawals: dict[int, tuple[int, int, int]] = {}
        """Account, amount and fee of each request that waits."""
        self.withdrawal_terms = WithdrawalTermsSet(0, 0, 24)
        self.withdrawal_days: list[tuple[int, int]] = []
        """Owner and day of each request that was made under a daily limit."""
        self.withdrawals_made = 0
        self.last_transfers: dict[int, int] = {}
        self.fees = 0
        self.fee_account = 0
        self.is_bound = False
        """Whether a vault is bound."""
        self.schedules: list[ModelSchedule] = []
        self.now_ns = 0
        self.rules = 1
        self.next_rules = 1
        """From the next group on."""
        self.facts: list[Fact] = []
        self.fills: list[Fill] = []

    def _have_one_owner(self, one: ModelOrder, other: ModelOrder) -> bool:
        """Return whether two orders have the same owner, possibly in different accounts."""
        accounts = self.accounts[one.account], self.accounts[other.account]
        return len({account.owner or account.number for account in accounts}) == 1

    def _settle(
        self, order: ModelOrder, yes_price: int, lots: int, bps: int, fill_id: int, side: Liquidity
    ) -> int:
        """Move the money and the shares of one half of a fill; return the fee."""
        account, own_price = self.accounts[order.account], order.in_own_terms(yes_price)
        locked, charged = self._collateral(order), order.schedule.due(order.rate_sum)
        before = order.rate_sum
        after = before + order.schedule.rate(bps, own_price) * lots
        order.rate_sum = order.schedule.keep(before, after)
        order.leaves -= lots
        fee, value = order.schedule.due(order.rate_sum) - charged, own_price * lots
        if order.buys:
            order.budget -= value + fee
            released = locked - self._collateral(order)
            account.cash_locked -= released
            account.cash_free += released - value - fee
            account.positions[order.market].give(order, lots)
        else:
            account.positions[order.market].lock(order, -lots)
            account.positions[order.market].give(order, -lots)
            account.cash_free += value - fee
        self._net(account, self.markets[order.market])
        price = order.in_own_terms(yes_price)
        ids = (order.order_id, price, lots, order.leaves, fee, fill_id, side)
        self._fact(account.number, "filled", *ids)
        if not order.leaves:
            self._forget(order)
        return fee

    def _collateral(self, order: ModelOrder) -> int:
        """Return the cash that an order must lock: its cost and its largest remaining fee."""
        if not order.buys:
            return 0
        due, more = order.schedule.due, order.schedule.worst(order.price) * order.leaves
        fee = due(order.rate_sum + more) - due(order.rate_sum)
        return min(order.price * order.leaves + fee, order.budget if order.leaves else 0)

    def _lock(self, account: ModelAccount, order: ModelOrder, lots: int) -> None:
        position = account.positions.setdefault(order.market, ModelPosition())
        if order.buys:
            account.cash_free -= self._collateral(order)
            account.cash_locked += self._collateral(order)
        else:
            position.lock(order, lots)

    def _release(self, order: ModelOrder, lots: int) -> None:
        """Make an order smaller and give back what was locked for that part."""
        account = self.accounts[order.account]
        locked = self._collateral(order)
        order.leaves -= lots
        released = locked - self._collateral(order)
        account.cash_locked -= released
        account.cash_free += released
        if not order.buys:
            account.positions[order.market].lock(order, -lots)
        self._net(account, self.markets[order.market])

    def _close(self, order: ModelOrder, reason: CloseReason) -> None:
        leaves = order.leaves
        self._forget(order)
        self._release(order, leaves)
        self._fact(order.account, "closed", order.order_id, leaves=leaves, detail=reason)

    def _forget(self, order: ModelOrder) -> None:
        del self.orders[order.order_id]
        account = self.accounts[order.account]
        del account.orders[order.client_order_id]
        account.closed_ids.append(order.client_order_id)
        book = self.markets[order.market].book
        if order in book.levels[order.side].get(order.yes_price, []):
            book.remove(order)

    def _net(self, account: ModelAccount, market: ModelMarket) -> None:
        """Turn free pairs of a NET account into cash."""
        position = account.positions[market.number]
        if account.mode == AccountMode.NET:
            self._change_sets(account, market, -min(position.yes_free, position.no_free))

    def _change_sets(self, account: ModelAccount, market: ModelMarket, lots: int) -> None:
        position = account.positions.setdefault(market.number, ModelPosition())
        account.cash_free -= WHOLE * lots
        position.yes_free += lots
        position.no_free += lots
        market.sets += lots

    def _pay(self, account: ModelAccount, market: ModelMarket) -> int:
        """Pay for the shares of an account in a settled market; return the micro-USDC."""
        position = account.positions.get(market.number, ModelPosition())
        yes, no = position.yes, position.no
        if not yes + no:
            return 0
        amount = market.price * yes + (WHOLE - market.price) * no
        account.cash_free += amount
        account.positions[market.number] = ModelPosition()
        self._fact(account.number, "redeemed", price=market.price, lots=yes, leaves=no, fee=amount)
        return amount

    def _fact(
        self,
        account: int,
        what: str,
        order_id: int = 0,
        price: int = 0,
        lots: int = 0,
        leaves: int = 0,
        fee: int = 0,
        fill_id: int = 0,
        detail: int = 0,
    ) -> None:
        self.facts.append(Fact(account, what, order_id, price, lots, leaves, fee, fill_id, detail))
