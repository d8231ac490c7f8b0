"""Gives parlays the results of their legs, and ends them."""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import terms
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.markets.lifecycle import settle_now
from quorumbook.node.engine.records.market import NO_BOOK, Market
from quorumbook.node.engine.records.parlay import Parlay
from quorumbook.node.engine.records.timer import PARLAY_OFFER_END
from quorumbook.node.engine.settlement.batch_builder import seal_batch
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import close
from quorumbook.node.engine.state.state import State

ITEMS_OF_A_PARLAY: Final[i64] = 4
"""How much of a log entry's budget it takes to give one parlay a result."""


def pass_result_on(state: State, market: Market, budget: i64) -> i64:
    """Give parlays a market's final price, the newest first; return the rest of the budget."""
    waiting = state.parlays.by_leg.get(market.number)
    if waiting is None:
        return budget
    while budget > 0 and len(waiting) > 0:
        take_result(state, waiting.popitem()[1], market)
        if state.batch_due:
            seal_batch(state)
        budget -= ITEMS_OF_A_PARLAY
    if len(waiting) == 0:
        del state.parlays.by_leg[market.number]
    return max(budget, 0)


def take_result(state: State, parlay: Parlay, market: Market) -> None:
    """Record the result of one leg, and end the parlay if that decides it."""
    leg = parlay.find_leg(market.number)
    result: i64 = terms.LEG_DROPPED
    if market.price == 0 or market.price == PRICE_SCALE:
        has_won = (market.price == PRICE_SCALE) == (parlay.outcome(leg) > 0)
        result = terms.LEG_WON if has_won else terms.LEG_LOST
    end_offer(state, parlay, terms.CLOSE_BY_MARKET)  # It was priced without this result.
    parlay.count_in_legs(-1)
    parlay.set_result(leg, result)
    parlay.count_in_legs(1)
    if parlay.state == terms.PARLAY_BID:
        end_parlay(state, parlay, terms.PARLAY_UNSOLD, 0)
    elif result == terms.LEG_LOST:
        end_parlay(state, parlay, terms.PARLAY_LOST, 0)
    elif len(parlay.open_legs()) == 0:
        end_parlay(state, parlay, terms.PARLAY_WON, parlay.product())
    else:
        publish(state, parlay)


def expire_offer(state: State, number: i64) -> None:
    """End a bid or a sale that the house has not filled. A parlay ends with its bid."""
    parlay = state.parlays.get(number)
    assert parlay is not None
    end_offer(state, parlay, terms.CLOSE_BY_EXPIRY)
    if parlay.state == terms.PARLAY_BID:
        end_parlay(state, parlay, terms.PARLAY_UNSOLD, 0)
    else:
        publish(state, parlay)


def end_offer(state: State, parlay: Parlay, reason: i64) -> None:
    """Touch a parlay's page, close its order if one rests, and free its book."""
    state.touch(parlay.page)
    order = state.orders.get(parlay.order_id)
    if order is not None:
        close(state, order, reason)
    require(parlay.market.order_count == 0, "a parlay has a second order")
    parlay.order_id = 0
    parlay.order_price = 0
    parlay.market.book = NO_BOOK
    state.timers.set(PARLAY_OFFER_END, parlay.market.number, 0)


def end_parlay(state: State, parlay: Parlay, final_state: i64, price: i64) -> None:
    """Settle a parlay's market after `end_offer`. It is then paid out like any other."""
    state.parlays.stop_waiting(parlay)
    parlay.state = final_state
    parlay.final_price = price
    house = state.parlays.house
    state.touch(house.page)
    house.open -= 1
    publish(state, parlay)
    if final_state == terms.PARLAY_WON or final_state == terms.PARLAY_LOST:
        settle_now(state, parlay.market, price, terms.RESOLVED)
    else:
        require(parlay.market.collateral == 0, "a parlay with shares ends without a result")
        settle_now(state, parlay.market, 0, terms.VOIDED)


def publish(state: State, parlay: Parlay) -> None:
    """Report a parlay to its bettor and to its house."""
    for account in (parlay.account, parlay.house):
        state.touch_record(account.page, account.number)
        state.writer.parlay_changed(account, parlay)
