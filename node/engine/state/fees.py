"""Fees: computed over the whole order, so that they do not depend on the number of its fills.

A fill of n lots at the owner's price P adds bps x P x (10,000 - P) x n (shaped) or bps x P x 10,000
x n (flat) to the order's sum S. The order has then paid ceil(S / 1e8) micro-USDC, and never more
than the cap of its schedule. What exceeds the cap is not added to S, so S says what was paid
whatever schedule comes next. S is kept as `fee_whole` (S // 1e8) and `fee_rest` (S mod 1e8). With
bps up to 1,000 the term of a lot is at most 1e11 and its remainder below 1e8, and 1e8 x MAX_LOTS =
1e18 fits into 64 bits.

Rebates work the same way. A maker's share s (in 1/10,000, at most 10,000) of all taker fees that it
has met, T, is floor(s x T / 10,000) in total, of which only s x T mod 10,000 is kept. A fill with
taker fee f raises s x T / 10,000 by no more than f, so the floor too, as f is an integer: no rebate
exceeds the fee that it comes from. f is at most 1e13 + 1, and s x f at most 1e17 + 1e4.

An order by notional has a budget, which includes its fees.

A rebate is a share of the taker's fee, and never a negative maker fee. With that, a fill could pay
out more than its taker brings.
"""

from mypy_extensions import i32, i64

from quorumbook.node.domain.terms import FLAT
from quorumbook.node.domain.units import BPS_SCALE, FEE_SCALE, PRICE_SCALE
from quorumbook.node.engine.records.agent import sale_exposure
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.session import Key


def charge(order: Order, bps: i64, price: i64, lots: i64) -> i64:
    """Add a fill at the owner's `price` to the order's fee; return what it must pay now."""
    if bps == 0:
        return 0
    schedule = order.schedule
    per_lot = rate(schedule.shape, bps, price)
    paid = due(schedule, order.fee_whole, order.fee_rest)
    before = round_up(order.fee_whole, order.fee_rest)
    order.fee_whole = whole_with(order.fee_whole, order.fee_rest, per_lot, lots)
    order.fee_rest = rest_with(order.fee_rest, per_lot, lots)
    total = due(schedule, order.fee_whole, order.fee_rest)
    if total < round_up(order.fee_whole, order.fee_rest):
        order.fee_whole = max(before, total)
        order.fee_rest = 0
    return total - paid


def rate(shape: i64, bps: i64, price: i64) -> i64:
    """Return the fee for a lot at the owner's `price`, in hundred-millionths."""
    if shape == FLAT:
        return bps * price * PRICE_SCALE
    return bps * price * (PRICE_SCALE - price)


def whole_with(whole: i64, rest: i64, per_lot: i64, lots: i64) -> i64:
    """Return the whole micro-USDC of a fee after `lots` are added to it."""
    return whole + per_lot // FEE_SCALE * lots + (rest + per_lot % FEE_SCALE * lots) // FEE_SCALE


def rest_with(rest: i64, per_lot: i64, lots: i64) -> i64:
    """Return the hundred-millionths of a fee beyond its whole micro-USDC."""
    return (rest + per_lot % FEE_SCALE * lots) % FEE_SCALE


def due(schedule: FeeSchedule, whole: i64, rest: i64) -> i64:
    """Return the total that an order with this fee must have paid: rounded up, at most the cap."""
    total = round_up(whole, rest)
    if 0 < schedule.cap < total:
        return schedule.cap
    return total


def round_up(whole: i64, rest: i64) -> i64:
    """Return a sum in micro-USDC."""
    return whole + (1 if rest > 0 else 0)


def carried(order: Order, lots: i64) -> i64:
    """Return the fees that an order passes on to one that replaces it with `lots` in total.

    Nothing if it grows: otherwise one order would pay a cap for the trades of many.
    """
    return 0 if lots > order.lots else round_up(order.fee_whole, order.fee_rest)


def fee_of(schedule: FeeSchedule, per_lot: i64, lots: i64, whole: i64, rest: i64) -> i64:
    """Return the additional fee for `lots` of an order with this sum, in micro-USDC."""
    after = due(schedule, whole_with(whole, rest, per_lot, lots), rest_with(rest, per_lot, lots))
    return after - due(schedule, whole, rest)


def largest_cost(schedule: FeeSchedule, limit: i64, lots: i64, whole: i64, rest: i64) -> i64:
    """Return the most that `lots` can cost a buyer with this fee so far, in micro-USDC.

    The order may fill at any price up to its limit. p(1 - p) is largest at one half, p itself at
    the limit.
    """
    cost = limit * lots
    if schedule.bps_max == 0:
        return cost
    worst = limit
    if schedule.shape != FLAT and limit > PRICE_SCALE // 2:
        worst = PRICE_SCALE // 2
    per_lot = rate(schedule.shape, schedule.bps_max, worst)
    return cost + fee_of(schedule, per_lot, lots, whole, rest)


def sale_cost(key: Key | None, schedule: FeeSchedule, limit: i64, lots: i64) -> i64:
    """Return what a sale counts towards the budget of a key, open or filled, in micro-USDC.

    An approval bounds what a thief takes, so it also counts the fee. The fee at the limit price is
    enough: a better price gains more than its fee costs. In its own subaccount, sales are free.
    """
    approval = None if key is None else key.approval
    if approval is None:
        return sale_exposure(limit, lots)
    if approval.own_account != 0:
        return 0
    per_lot = (rate(schedule.shape, schedule.bps_max, limit) + FEE_SCALE - 1) // FEE_SCALE
    return sale_exposure(limit, lots) + per_lot * lots


def rebate(maker: Order, taker_fee: i64) -> i64:
    """Return the maker's share of one more taker fee; never more than that fee."""
    share = maker.schedule.rebate_bps
    if share == 0:
        return 0
    met = i64(maker.rebate_rest) + share * taker_fee
    maker.rebate_rest = i32(met % BPS_SCALE)
    return met // BPS_SCALE  # Rounds down; the remainder is kept for the next fill.


class OrderBudget:
    """The budget left to an order, and its fee so far, on which the next fee depends."""

    def __init__(self, schedule: FeeSchedule, budget: i64, fee_whole: i64, fee_rest: i64) -> None:
        """Start with `budget` micro-USDC."""
        self.schedule: FeeSchedule = schedule
        self.budget: i64 = budget
        self.fee_whole: i64 = fee_whole
        self.fee_rest: i64 = fee_rest

    def cost(self, price: i64, lots: i64) -> i64:
        """Return the cost of `lots` at the owner's `price`, fee included."""
        per_lot = self.rate(price)
        return price * lots + fee_of(self.schedule, per_lot, lots, self.fee_whole, self.fee_rest)

    def pay(self, price: i64, lots: i64) -> None:
        """Spend the cost of `lots` at the owner's `price`."""
        self.budget -= self.cost(price, lots)
        per_lot = self.rate(price)
        self.fee_whole = whole_with(self.fee_whole, self.fee_rest, per_lot, lots)
        self.fee_rest = rest_with(self.fee_rest, per_lot, lots)

    def rate(self, price: i64) -> i64:
        """Return the fee for a lot at the owner's `price`.

        An order with a budget is always the taker.
        """
        return rate(self.schedule.shape, self.schedule.taker_bps, price)

    def affordable(self, price: i64, most: i64) -> i64:
        """Return how many of `most` lots the budget can pay at the owner's `price`.

        Found by halving: the cost never falls as the lots rise.
        """
        if self.cost(price, most) <= self.budget:
            return most
        enough: i64 = 0
        too_many = most
        while too_many - enough > 1:
            middle = (enough + too_many) >> 1
            if self.cost(price, middle) <= self.budget:
                enough = middle
            else:
                too_many = middle
        return enough


def affordable(order: Order, yes_price: i64, most: i64) -> i64:
    """Return how many of `most` lots the order can still pay when YES costs `yes_price`."""
    purse = OrderBudget(order.schedule, order.budget, order.fee_whole, order.fee_rest)
    return purse.affordable(order.own_price(yes_price), most)
