"""The ledger: the only module that moves cash, shares and complete sets.

Callers check first and mark pages through `State`. Here a movement always succeeds.
"""

from mypy_extensions import i64

from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.treasury import Treasury
from quorumbook.node.engine.state.fees import charge, largest_cost, sale_cost


def collateral_of(order: Order) -> i64:
    """Return the cash that a buy order needs for its unfilled lots.

    It is the limit price and the largest fee, but at most its budget, in micro-USDC.
    """
    if not order.is_buy or order.leaves == 0:
        return 0
    most = largest_cost(order.schedule, order.price, order.leaves, order.fee_whole, order.fee_rest)
    return min(order.budget, most)


def lock(order: Order) -> None:
    """Move the order's possible cost from free to locked: cash for a buy, shares for a sale."""
    change_open(order, order.leaves)
    if order.is_buy:
        order.cash_locked = collateral_of(order)
        order.account.cash_free -= order.cash_locked
        order.account.cash_locked += order.cash_locked
        change_exposure(order, order.cash_locked)
    elif order.is_yes:
        order.position.yes_free -= order.leaves
        order.position.yes_locked += order.leaves
    else:
        order.position.no_free -= order.leaves
        order.position.no_locked += order.leaves
    count_held(order.position)


def count_held(position: Position) -> None:
    """Count a position among its account's for as long as there is anything in it."""
    shares = position.yes_free + position.yes_locked + position.no_free + position.no_locked
    is_held = shares + position.open_bids + position.open_asks > 0
    if is_held != position.is_held:
        position.is_held = is_held
        position.account.held_count += 1 if is_held else -1


def change_open(order: Order, lots: i64) -> None:
    """Add lots to the position's open orders, or (below 0) remove them.

    Lots of a sale also count towards its agent's exposure.
    """
    if order.is_bid:
        order.position.open_bids += lots
    else:
        order.position.open_asks += lots
    entered_by = order.entered_by
    if entered_by is not None and not order.is_buy:
        agent = entered_by.agent
        if agent is not None:
            agent.offered += sale_cost(entered_by, order.schedule, order.price, lots)


def change_exposure(order: Order, amount: i64) -> None:
    """Add cash to what the orders of this order's key have locked, or remove it."""
    entered_by = order.entered_by
    if entered_by is not None:
        entered_by.exposure += amount


def release_excess(order: Order) -> i64:
    """Keep locked only what a buy's unfilled lots need.

    Return the excess, which the caller credits.
    """
    needed = collateral_of(order)
    freed = order.cash_locked - needed
    order.cash_locked = needed
    order.account.cash_locked -= freed
    change_exposure(order, -freed)
    return freed


def release(order: Order, lots: i64) -> None:
    """Remove `lots` from the order's unfilled lots and release what they had locked."""
    order.leaves -= lots
    change_open(order, -lots)
    if order.is_buy:
        order.account.cash_free += release_excess(order)
    elif order.is_yes:
        order.position.yes_locked -= lots
        order.position.yes_free += lots
    else:
        order.position.no_locked -= lots
        order.position.no_free += lots
    count_held(order.position)


def settle(order: Order, price: i64, lots: i64, bps: i64) -> i64:
    """Give the order its side of a fill at YES `price`; return the fee that it has paid.

    A buyer pays the fill's price, not its limit: the difference, and fees that can no longer arise,
    are released. The caller still has to credit the fee, in micro-USDC, to its receiver.
    """
    own_price = order.own_price(price)
    fee = charge(order, bps, own_price, lots)
    order.leaves -= lots
    change_open(order, -lots)
    account = order.account
    position = order.position
    if order.is_buy:
        order.budget -= own_price * lots + fee
        account.cash_free += release_excess(order) - own_price * lots - fee
        if order.is_yes:
            position.yes_free += lots
        else:
            position.no_free += lots
    else:
        if order.is_yes:
            position.yes_locked -= lots
        else:
            position.no_locked -= lots
        account.cash_free += own_price * lots - fee
    count_held(position)
    return fee


def take_fee(account: Account, amount: i64) -> None:
    """Take a fee from an account's free cash. The caller credits it."""
    account.cash_free -= amount


def keep_fees(amount: i64, treasury: Treasury) -> None:
    """Credit paid fees to the fee account, whose page is touched, or to the treasury."""
    account = treasury.fee_account
    if account is None:
        treasury.fees += amount
    else:
        account.cash_free += amount


def name_fee_account(account: Account, treasury: Treasury) -> i64:
    """Set the account that receives fees from now on.

    Pay it what the treasury has collected, and return that.
    """
    kept = treasury.fees
    treasury.fees = 0
    treasury.fee_account = account
    account.cash_free += kept
    return kept


def give_rebate(account: Account, amount: i64) -> None:
    """Pay a maker its share of the taker's fee."""
    account.cash_free += amount


def change_collateral(market: Market, amount: i64, treasury: Treasury) -> None:
    """Add micro-USDC to the collateral of a market's shares, or (below 0) remove it.

    It is 10,000 a complete set. An exclusive event holds it for all its markets.
    """
    if market.event.is_exclusive:
        market.event.collateral += amount
    else:
        market.collateral += amount
    treasury.collateral += amount


def merge_pairs(position: Position, treasury: Treasury) -> None:
    """In a NET account, merge free YES/NO pairs into free cash."""
    pairs = min(position.yes_free, position.no_free)
    if pairs > 0 and position.account.is_net:
        merge(position, pairs, treasury)


def split(position: Position, lots: i64, treasury: Treasury) -> None:
    """Turn free cash into `lots` complete sets."""
    position.account.cash_free -= PRICE_SCALE * lots
    position.yes_free += lots
    position.no_free += lots
    position.market.open_interest += lots
    count_held(position)
    change_collateral(position.market, PRICE_SCALE * lots, treasury)


def merge(position: Position, lots: i64, treasury: Treasury) -> None:
    """Turn `lots` free complete sets into free cash."""
    position.yes_free -= lots
    position.no_free -= lots
    position.market.open_interest -= lots
    count_held(position)
    position.account.cash_free += PRICE_SCALE * lots
    change_collateral(position.market, -PRICE_SCALE * lots, treasury)


def convert(position: Position, lots: i64, named: bool, treasury: Treasury) -> None:
    """Do one market's part of a conversion: remove NO if the market is named, else add YES."""
    if named:
        position.no_free -= lots
    else:
        position.yes_free += lots
        position.market.open_interest += lots
        merge_pairs(position, treasury)
    count_held(position)


def give_up_outcome(position: Position, lots: i64) -> None:
    """Do one market's part of a merge of outcomes: remove free YES."""
    position.yes_free -= lots
    position.market.open_interest -= lots
    count_held(position)


def pay_from_event(account: Account, event: Event, amount: i64, treasury: Treasury) -> None:
    """Move micro-USDC from the collateral of an exclusive event to an account's free cash."""
    event.collateral -= amount
    treasury.collateral -= amount
    account.cash_free += amount


def transfer_shares(source: Position, destination: Position) -> None:
    """Move all free shares of one position to another in the same market."""
    destination.yes_free += source.yes_free
    destination.no_free += source.no_free
    source.yes_free = 0
    source.no_free = 0
    count_held(source)
    count_held(destination)


def redeem(position: Position, treasury: Treasury) -> i64:
    """Pay out a position of a resolved market: YES at the market's price, NO at 1 minus the price.

    Return the micro-USDC paid.
    """
    price = position.market.price
    paid = price * position.yes_free + (PRICE_SCALE - price) * position.no_free
    position.account.cash_free += paid
    position.market.open_interest -= position.yes_free
    position.yes_free = 0
    position.no_free = 0
    count_held(position)
    change_collateral(position.market, -paid, treasury)
    return paid


def credit(account: Account, amount: i64, treasury: Treasury) -> None:
    """Add a deposit to an account's free cash."""
    account.cash_free += amount
    treasury.deposits += amount


def credit_returned(account: Account, amount: i64, treasury: Treasury) -> None:
    """Credit an account with a withdrawal that had left the venue and was returned."""
    treasury.withdrawn -= amount
    account.cash_free += amount


def transfer(source: Account, destination: Account, amount: i64) -> None:
    """Move free cash from one account to another."""
    source.cash_free -= amount
    destination.cash_free += amount


def lock_withdrawal(account: Account, amount: i64, treasury: Treasury) -> None:
    """Lock free cash for a withdrawal."""
    account.cash_free -= amount
    treasury.pending += amount


def unlock_withdrawal(account: Account, amount: i64, treasury: Treasury) -> None:
    """Free cash that was to be withdrawn."""
    treasury.pending -= amount
    account.cash_free += amount


def pay_withdrawal(amount: i64, treasury: Treasury) -> None:
    """Remove the cash of a paid withdrawal from the venue."""
    treasury.pending -= amount
    treasury.withdrawn += amount


def pay_withdrawal_fee(amount: i64, treasury: Treasury) -> None:
    """Move the locked fee of a withdrawal to the fee account, or to the treasury."""
    treasury.pending -= amount
    keep_fees(amount, treasury)
