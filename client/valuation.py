"""What shares and parlays are worth, and the most that they can win.

Every interface shows these figures, and none calculates its own. Money is in micro-USDC, prices are
those of YES, and fees of a later sale are not counted.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from math import prod
from typing import Final, NamedTuple

from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.client.record_types.records import PositionRecord
from quorumbook.node.domain.terms import Intent, LegResult, ParlayState
from quorumbook.node.domain.units import PRICE_SCALE

COMBINATIONS_MOST: Final = 1_024
"""Of results that parlays link: enough for six matches with a draw, or ten without."""


class Result(NamedTuple):
    """What YES pays by a final result, or by a proposed one that nobody has disputed."""

    price: int


class Estimate(NamedTuple):
    """What YES counts as while there is no result."""

    price: int


class Bids(NamedTuple):
    """What other owners bid, as lots by price. Only this counts for an agent's shares.

    An agent could move the last price, or the best bid, with a hundredth of a share, and so show
    its owner a profit that is not there.
    """

    yes: Counter[int]
    no: Counter[int]

    def add(self, intent: Intent, price: int, lots: int) -> None:
        """Count an order, whose price is that of its own outcome. Negative lots leave it out."""
        bids = self.yes if intent in {Intent.BUY_YES, Intent.SELL_NO} else self.no
        is_purchase = intent in {Intent.BUY_YES, Intent.BUY_NO}
        bids[price if is_purchase else PRICE_SCALE - price] += lots


Prices = Result | Estimate | Bids


class Value(NamedTuple):
    """What the two sides of a position are worth."""

    yes: int
    no: int
    lots_without_bid: int | None = None
    """Of an agent, the lots that count as 0."""

    @property
    def total(self) -> int:
        """Both sides together."""
        return self.yes + self.no


class Question(NamedTuple):
    """The undecided markets of which at most one wins: an exclusive event, or one market."""

    markets: tuple[int, ...]
    price: int = PRICE_SCALE
    """What the winner pays. Decided markets of an exclusive event take their prices from it."""
    has_other_answer: bool = True
    """Whether all these markets can lose."""


class BestResult(NamedTuple):
    """The most that an account can be paid."""

    amount: int
    is_bound: bool
    """Whether too many results are linked to try them all, so that the best may pay less."""


def lots_of(position: PositionRecord) -> tuple[int, int]:
    """Return the YES and the NO of a position, including those set aside for sales."""
    return position.yes_free + position.yes_locked, position.no_free + position.no_locked


def has_winner(answers: Iterable[Prices | None]) -> bool:
    """Return whether an answer of an exclusive event wins, so that all the others pay nothing."""
    return any(isinstance(found, Result) and found.price == PRICE_SCALE for found in answers)


def estimate(bid: int, ask: int, last_price: int) -> Estimate:
    """Return the last price, but no less than the best bid and no more than the best offer.

    A missing price is 0. Before the first trade the middle counts, or the cost of a split.
    """
    middle = (bid + ask) // 2 if bid and ask else PRICE_SCALE // 2  # Rounds down.
    return Estimate(min(max(last_price or middle, bid), ask or PRICE_SCALE))


def value_of(yes: int, no: int, prices: Prices) -> Value:
    """Return what some lots of YES and NO in one market are worth."""
    if not isinstance(prices, Bids):
        return Value(yes * prices.price, no * (PRICE_SCALE - prices.price))
    pairs = min(yes, no)  # A pair always pays 1 USDC.
    yes_sale, yes_left = _sale(yes - pairs, prices.yes)
    no_sale, no_left = _sale(no - pairs, prices.no)
    half = pairs * PRICE_SCALE // 2
    return Value(half + yes_sale, half + no_sale, yes_left + no_left)


def _sale(lots: int, bids: Mapping[int, int]) -> tuple[int, int]:
    """Return what a sale would bring, and how many lots would be left."""
    value = 0
    for price in sorted(bids, reverse=True):
        sold = min(lots, max(bids[price], 0))
        value, lots = value + sold * price, lots - sold
    return value, lots


def parlay_prices(parlay: ParlayRecord, markets: Mapping[int, Prices]) -> Result | Estimate:
    """Return what a lot of a parlay counts as."""
    if parlay.state != ParlayState.OPEN:
        return Result(parlay.final_price)
    return price_of_legs(parlay.legs, markets)


def price_of_legs(legs: Iterable[ParlayLeg], markets: Mapping[int, Prices]) -> Estimate:
    """Return what a lot of an open parlay counts as: the product of what its legs count as."""
    return Estimate(_product([_leg_price(leg, markets) for leg in legs]))


def _leg_price(leg: ParlayLeg, markets: Mapping[int, Prices]) -> int:
    if (decided := _decided_price(leg, markets)) is not None:
        return decided
    prices = markets[leg.market]
    if isinstance(prices, Bids):  # Nobody bids for a leg, so an agent's keeps the house's price.
        return leg.price
    return prices.price if leg.is_yes else PRICE_SCALE - prices.price


def _decided_price(leg: ParlayLeg, markets: Mapping[int, Prices]) -> int | None:
    if leg.result != LegResult.OPEN:
        return {LegResult.WON: PRICE_SCALE, LegResult.LOST: 0}.get(leg.result, leg.price)
    prices = markets[leg.market]
    if not isinstance(prices, Result):
        return None
    if 0 < prices.price < PRICE_SCALE:
        return leg.price  # The leg drops out.
    return PRICE_SCALE if bool(prices.price) == leg.is_yes else 0


def _product(prices: Sequence[int]) -> int:
    return PRICE_SCALE * prod(prices) // prod(PRICE_SCALE for _ in prices)  # Rounds down.


def best_payout(yes: int, no: int, prices: Prices) -> Value:
    """Return what each side of a position pays if it wins, as far as it still can."""
    if isinstance(prices, Result):
        return value_of(yes, no, prices)
    return Value(yes * PRICE_SCALE, no * PRICE_SCALE)


def best_result(
    positions: Mapping[int, tuple[int, int]],
    parlays: Iterable[ParlayRecord],
    markets: Mapping[int, Prices],
    questions: Iterable[Question],
) -> BestResult:
    """Return the most that positions, as YES and NO by market, and open parlays pay together.

    `questions` has each market without a result once. Cancellations to come are not considered.
    """
    amount = sum(
        value_of(*lots, markets[market]).total
        for market, lots in positions.items()
        if isinstance(markets[market], Result)
    )
    payouts: list[int] = []
    # Sets of parlays are bits. These are the parlays that need YES, and NO, in each market.
    needs: dict[bool, dict[int, int]] = {True: {}, False: {}}
    for parlay in parlays:
        decided = [_decided_price(leg, markets) for leg in parlay.legs]
        payout = parlay.lots * _product([price for price in decided if price is not None])
        if None not in decided:
            amount += payout
        elif payout:
            for leg, price in zip(parlay.legs, decided, strict=True):
                if price is None:
                    side = needs[leg.is_yes]
                    side[leg.market] = side.get(leg.market, 0) | 1 << len(payouts)
            payouts.append(payout)
    groups: dict[int, list[dict[int, int]]] = {}
    """The questions that parlays link, by those parlays."""
    for question in questions:
        answers = _answers(question, positions, needs[True], needs[False])
        linked = _union(
            side.get(market, 0) for side in needs.values() for market in question.markets
        )
        if not linked:
            amount += max(answers.values())
            continue
        joined = [key for key in groups if key & linked]
        members = [member for key in joined for member in groups.pop(key)]
        groups[linked | _union(joined)] = [*members, answers]
    best = [_best_of_linked(linked, members, payouts) for linked, members in groups.items()]
    return BestResult(
        amount + sum(found.amount for found in best), any(found.is_bound for found in best)
    )


def _answers(
    question: Question,
    positions: Mapping[int, tuple[int, int]],
    need_yes: Mapping[int, int],
    need_no: Mapping[int, int],
) -> dict[int, int]:
    """Return the most that the shares pay, by the parlays that an answer makes lose."""
    lots = {market: positions.get(market, (0, 0)) for market in question.markets}
    if_none = sum(no for _, no in lots.values()) * PRICE_SCALE
    backed = {market: need_yes[market] for market in lots if market in need_yes}
    answers = (
        {_union(backed.values()): if_none}
        if question.has_other_answer or not question.price
        else {}
    )
    for market, (yes, no) in lots.items() if question.price else ():
        others = _union(bits for other, bits in backed.items() if other != market)
        # At a price between 0 and 1, the legs in this market drop out. They count as won here.
        losing = others | (need_no.get(market, 0) if question.price == PRICE_SCALE else 0)
        answers[losing] = max(answers.get(losing, 0), if_none + (yes - no) * question.price)
    return {
        losing: paid
        for losing, paid in answers.items()
        if not any(
            other != losing and other | losing == losing and more >= paid
            for other, more in answers.items()
        )
    }


def _best_of_linked(
    parlays: int, questions: Sequence[Mapping[int, int]], payouts: Sequence[int]
) -> BestResult:
    """Try the answers of linked questions. Beyond the limit, the rest loses no parlay."""
    paid_by_alive, untried, is_bound = {parlays: 0}, 0, False
    for answers in questions:
        if len(paid_by_alive) * len(answers) > COMBINATIONS_MOST:
            untried, is_bound = untried + max(answers.values()), True
            continue
        before, paid_by_alive = paid_by_alive, {}
        for alive, paid in before.items():
            for losing, more in answers.items():
                left = alive & ~losing
                paid_by_alive[left] = max(paid_by_alive.get(left, 0), paid + more)
    own = [(1 << place, payout) for place, payout in enumerate(payouts) if parlays >> place & 1]
    best = max(
        paid + sum(payout for bit, payout in own if alive & bit)
        for alive, paid in paid_by_alive.items()
    )
    return BestResult(best + untried, is_bound)


def _union(sets: Iterable[int]) -> int:
    union = 0
    for bits in sets:
        union |= bits
    return union
