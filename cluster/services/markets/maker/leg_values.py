"""What the maker knows about the markets that could be legs of a parlay."""

from collections import defaultdict
from collections.abc import Callable, Mapping
from typing import NamedTuple

from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.sports.odds_board import FairValue, OddsBoard
from quorumbook.cluster.services.markets.sports.pairing import APART_MAX_NS, plain_name
from quorumbook.node.domain.units import PRICE_SCALE


class LegValue(NamedTuple):
    """One market of a match with outside odds."""

    market: int
    market_name: str
    match: int
    starts_ns: int
    fair: FairValue | None
    """None unless the maker quotes there now, and the match has not begun."""
    usual_spread: int
    """The spread of `fair` while the odds are fresh."""
    half_width: int = 0
    """Half of the distance between the source's own bid and ask."""
    event: int = 0
    beside: tuple[tuple[int, ...], ...] = ()
    """The markets of each other bet on its match: those on the winner, and each line."""


class LegValues:
    """Answers from the newest odds, without a query."""

    def __init__(
        self,
        boards: Mapping[str, OddsBoard],
        followed: Mapping[int, Listed],
        allowed_until: Callable[[int], int],
    ) -> None:
        """`boards` are by their table. The maker keeps them and `followed` up to date.

        `allowed_until` says until when the engine takes a market as a leg; 0 if it has no quotes.
        """
        self._boards, self._followed, self._allowed_until = boards, followed, allowed_until
        self._matches: dict[int, int] = {}
        """The match of each event."""
        self._bets: dict[int, dict[int, list[int]]] = {}
        """By match and by what `event_of` returns, the markets."""

    def all(self, now_ns: int) -> list[LegValue]:
        """Return the values of all markets. Only this call finds new matches."""
        self._group()
        return [one for number in self._followed if (one := self.of(number, now_ns))]

    def of(self, market: int, now_ns: int) -> LegValue | None:
        """Return the value of one market; None if it cannot be a leg."""
        listed = self._followed.get(market)
        if listed is None or (match := listed.plan.match) is None:
            return None
        board, group = self._boards[match.table], self._matches.get(listed.event_number)
        until_ns = self._allowed_until(market)
        fair = board.fair_value(match, now_ns) if group and now_ns < until_ns else None
        fair = fair and fair._replace(until_ns=min(fair.until_ns, until_ns))
        prices = board.odds_of(match) if fair else None
        bets, own = self._bets.get(group or 0, {}), self.event_of(market)
        return LegValue(
            market,
            listed.record.name,
            group or listed.event_number,
            board.start_of(match),
            None if fair is None or fair.is_live else fair,
            board.usual_spread,
            round(prices.width * PRICE_SCALE / 2) if prices else 0,
            listed.event_number,
            tuple(tuple(markets) for bet, markets in bets.items() if bet != own),
        )

    def event_of(self, market: int) -> int:
        """Return the event in which only one market can win, or else the market's number negated.

        Any number of a match's lines can win, and nothing is known of a market that has ended.
        """
        listed = self._followed.get(market)
        is_line = listed and listed.plan.match and listed.plan.match.line
        return -market if listed is None or is_line else listed.event_number

    def _group(self) -> None:
        """Count events as one match if a team plays in both at once: two tables may list it."""
        events = {one.event_number: one.plan.match for one in self._followed.values()}
        by_team: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)
        by_id: dict[tuple[str, str], int] = {}
        self._matches = {}
        for event, match in events.items():
            pairing = self._boards[match.table].pairings.get(match.id) if match else None
            if match is None or pairing is None or pairing.odds is None:
                continue
            names = (*pairing.odds.names, *(one.name for one in pairing.fixture.teams))
            teams, starts_ns = {*map(plain_name, names)}, pairing.fixture.starts_ns
            others = (one for team in teams for one in by_team[team])
            near = (group for at_ns, group in others if abs(at_ns - starts_ns) <= APART_MAX_NS)
            self._matches[event] = by_id.setdefault(
                (match.table, match.id), min(near, default=event)
            )
            for team in teams:
                by_team[team].append((starts_ns, self._matches[event]))
        self._bets = {}
        for number, listed in self._followed.items():
            if group := self._matches.get(listed.event_number):
                bets = self._bets.setdefault(group, {})
                bets.setdefault(self.event_of(number), []).append(number)
