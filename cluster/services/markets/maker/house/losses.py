"""What the house can lose by the results, and the limits on that. Money is in micro-USDC.

A parlay that wins costs the house its payout less its stake. Parlays on opposite results of a match
cannot both win, so only the worst result counts. That may also be a match that does not count: all
its legs then drop out, and each parlay can still win a smaller payout. No stake that the house
would win is subtracted, because that parlay can be cashed out, or end on another day.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from math import prod
from typing import Final

from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer, OfferedLeg
from quorumbook.cluster.runtime.catalogue.parlay_prices import Bet, Leg
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.sports.parlay_settings import ParlaySettings
from quorumbook.node.domain.units import PRICE_SCALE

_Side = tuple[int, bool]
"""A market, and whether it is YES."""
_NO_LEG: Final = (-2, True)
"""Stands for the leg of a parlay that only waits for its payout."""
_OTHER: Final = 0
"""The result in which none of the markets that parlays name wins."""
_VOID: Final = -1
_DAY_HOURS: Final = 24


@dataclass(slots=True)
class _Sums:
    """What the house loses on some parlays if their leg in one market wins or drops out."""

    parlays: int = 0
    if_won: int = 0
    if_dropped: int = 0


class OpenLosses:
    """Sums by leg, so that the work for a bid does not grow with the number of parlays."""

    def __init__(self) -> None:
        """Begin without parlays."""
        self._all: dict[_Side, _Sums] = {}
        self._first: dict[_Side, _Sums] = {}
        """Here each parlay counts once, with its first open leg."""

    def count(self, bet: Bet, sign: int) -> None:
        """Add a parlay with 1, or take it away with -1."""
        final = [one.price for one in bet.legs if one.is_final]
        payout = -(-bet.payout * prod(final) // PRICE_SCALE ** len(final))  # Rounds up.
        legs = [one for one in bet.legs if not one.is_final] or [Leg(*_NO_LEG)]
        for leg in legs:
            won, dropped = payout - bet.stake, -(-payout * leg.price // PRICE_SCALE) - bet.stake
            losses = max(0, won), max(0, dropped)
            _change(self._all, leg, sign, losses)
            if leg is legs[0]:
                _change(self._first, leg, sign, losses)

    def total(self, event_of: Callable[[int], int]) -> int:
        """Return an amount that no combination of results can exceed."""
        return sum(
            max(_by_result(one).values()) for one in _by_event(self._first, event_of).values()
        )

    def by_event(self, event_of: Callable[[int], int]) -> dict[int, dict[int, int]]:
        """Return for each result of each event the loss on its parlays, if all other legs win."""
        return {event: _by_result(one) for event, one in _by_event(self._all, event_of).items()}


def _change(sums: dict[_Side, _Sums], leg: Leg, sign: int, losses: tuple[int, int]) -> None:
    one = sums.setdefault((leg.market, leg.is_yes), _Sums())
    one.parlays += sign
    one.if_won += sign * losses[0]
    one.if_dropped += sign * losses[1]
    if not one.parlays:
        del sums[leg.market, leg.is_yes]


def _by_event(
    sums: dict[_Side, _Sums], event_of: Callable[[int], int]
) -> dict[int, dict[_Side, _Sums]]:
    events: dict[int, dict[_Side, _Sums]] = defaultdict(dict)
    for side, one in sums.items():
        # A line, or a market that is not known, counts by itself. That only overstates the total.
        events[event_of(side[0]) or -side[0]][side] = one
    return events


def _by_result(sides: dict[_Side, _Sums]) -> dict[int, int]:
    """Return the loss by the market that wins."""
    winners = {_OTHER, *(market for market, _ in sides)}
    losses = {
        winner: sum(
            one.if_won for (market, is_yes), one in sides.items() if (market == winner) == is_yes
        )
        for winner in winners
    }
    return losses | {_VOID: sum(one.if_dropped for one in sides.values())}


class RecentLosses:
    """What ended parlays have cost in the last day, by the hour."""

    def __init__(self) -> None:
        """Begin without a loss."""
        self._hours = Counter[int]()

    def add(self, loss: int, now_ns: int) -> None:
        """Count a loss, or a profit as a negative one."""
        self._hours[now_ns // HOUR_NS] += loss

    def largest(self, now_ns: int) -> int:
        """Return the largest loss from the beginning of any of those hours until now."""
        loss = largest = 0
        for hour in sorted(self._hours, reverse=True):
            if hour < now_ns // HOUR_NS - _DAY_HOURS:
                del self._hours[hour]
            else:
                loss += self._hours[hour]
                largest = max(largest, loss)
        return largest


def within_limits(
    offer: Offer,
    settings: ParlaySettings,
    losses: OpenLosses,
    lost: int,
    event_of: Callable[[int], int],
    beside: Mapping[int, Iterable[int]] | None = None,
) -> Offer:
    """Return an offer with no more room than `match_loss` and `total_loss` leave.

    `lost` is the loss of the last day. Parlays at long odds may use half of each limit. For each
    market, `beside` has a market of each other bet on its match.
    """
    terms, legs = offer
    if terms is not None and settings.total_loss:
        room = settings.total_loss - lost - losses.total(event_of)
        for_long_odds = min(terms.cash - terms.reserved_cash, room - settings.total_loss // 2)
        cash = max(0, min(terms.cash, room))
        terms = terms._replace(cash=cash, reserved_cash=cash - for_long_odds)
    if terms is not None and settings.match_loss:
        events = losses.by_event(event_of)
        worst = {event: max(results.values()) for event, results in events.items()}

        def limit(market: int) -> int:
            others = (beside or {}).get(market, ())
            return settings.match_loss - sum(worst.get(event_of(other), 0) for other in others)

        legs = {
            market: _within(row, limit(market), events.get(event_of(market), {}))
            for market, row in legs.items()
        }
        terms = terms._replace(reserved_room=min(terms.reserved_room, settings.match_loss // 2))
    return Offer(terms, legs)


def _within(row: OfferedLeg, limit: int, results: dict[int, int]) -> OfferedLeg:
    def room(losses: Iterable[int]) -> int:
        return max(0, limit - max(losses, default=0))

    if_yes = results.get(row.market, results.get(_OTHER, 0)), results.get(_VOID, 0)
    if_no = (loss for winner, loss in results.items() if winner != row.market)
    return row._replace(
        yes_room=min(row.yes_room, room(if_yes)), no_room=min(row.no_room, room(if_no))
    )
