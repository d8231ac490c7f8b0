"""The chances of an event's answers, by the same rules as on the page."""

from collections.abc import Iterable, Sequence
from decimal import ROUND_HALF_UP, Decimal
from typing import Final

from quorumbook.cluster.services.web.views.market_views import CLOSED_NAMES, MarketView

_ANSWERS_NAMED: Final = 3


def likeliest_first(markets: Iterable[MarketView]) -> list[MarketView]:
    """Return those that trade by their chance, and then the others by their result."""
    return sorted(markets, key=lambda one: (_is_over(one), -_chance(one)))


def most_open_first(markets: Iterable[MarketView]) -> list[MarketView]:
    """Return those that trade by their distance from an even chance, and then the others."""
    return sorted(markets, key=lambda one: (_is_over(one), abs(2 * _chance(one) - 1)))


def odds_text(markets: Sequence[MarketView]) -> str:
    """Return an event's chances or its result in one sentence; "" while it has no price."""
    ranked = likeliest_first(market for market in markets if market.log_name)
    if not ranked:
        return ""
    first = ranked[0]
    if _is_over(first):
        return _result_text(ranked) + _ending_text(first)
    if len(ranked) == 1:
        return f"{_percent(first)} chance of {_sides(first)[0]}." if _chance(first) else ""
    priced = [one for one in ranked if not _is_over(one) and _chance(one)]
    named = ", ".join(f"{one.name} {_percent(one)}" for one in priced[:_ANSWERS_NAMED])
    return named and f"{named}."


def _result_text(ranked: Sequence[MarketView]) -> str:
    if all(one.state == "voided" for one in ranked):
        return "Cancelled."
    if any(one.proposal and one.proposal.cancels for one in ranked):
        return "Being cancelled, with a refund."
    decided = [one for one in ranked if one.result is not None or one.proposal]
    winners = [one for one in decided if _chance(one) == 1]
    if not winners and len(decided) < len(ranked):
        return "Closed. The result is to come."
    if len(ranked) > 1:
        answer = _paid_answers(decided)
    else:
        (yes, no), only = _sides(ranked[0]), ranked[0]
        answer = yes if winners else f"{_percent(only)} for {yes}" if _chance(only) else no
    pending = [one.proposal for one in winners or decided if one.result is None and one.proposal]
    if not pending:
        return f"Result: {answer}."
    return f"{'Disputed' if any(one.disputed for one in pending) else 'Proposed'} result: {answer}."


def _ending_text(market: MarketView) -> str:
    if score := market.final_score:
        return f" {score.home} {score.home_score}\N{EN DASH}{score.away_score} {score.away}."
    return f" Final value: {Decimal(market.final_value):,f}." if market.final_value else ""


def _paid_answers(decided: Sequence[MarketView]) -> str:
    """Name every answer whose YES pays, and its part unless that is all."""
    paid = [market for market in decided if _chance(market)]
    names = ", ".join(
        market.name if _chance(market) == 1 else f"{market.name} {_percent(market)}"
        for market in paid
    )
    is_shared = len(paid) > 1 and paid[0].event_kind != "independent"
    return f"shared by {names}" if is_shared else names or "no winner"


def _is_over(market: MarketView) -> bool:
    """Return whether its last price is no longer a chance."""
    return market.proposal is not None or market.state in CLOSED_NAMES


def _chance(market: MarketView) -> Decimal:
    """Return the result, or else the last price as far as present offers agree with it."""
    bid, ask = Decimal(market.bid or 0), Decimal(market.ask or 0)
    if market.result is not None:
        return Decimal(market.result)
    if market.proposal is not None:
        return Decimal(market.proposal.price)
    if market.last_price is None:
        return (bid + ask) / 2 if bid and ask else Decimal(0)
    return max(bid, min(Decimal(market.last_price), ask or Decimal(1)))


def _percent(market: MarketView) -> str:
    whole = int((100 * _chance(market)).to_integral_value(ROUND_HALF_UP))
    return {0: "<1%", 100: ">99%"}.get(whole, f"{whole}%")


def _sides(market: MarketView) -> tuple[str, ...]:
    return market.sides or (("Up", "Down") if market.up_or_down else ("YES", "NO"))
