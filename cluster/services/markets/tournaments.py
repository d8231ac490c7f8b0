"""The column `spare` makes an event a tournament: teams drop out, and late ones can be added."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from quorumbook.cluster.services.markets.columns import Row
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan

SPARES_MAX: Final = 100
_ELIMINATION: Final = (
    "A team that is eliminated or withdraws resolves to No, without waiting for the final. If it "
    "is reinstated before that result is final, the result is withdrawn and its market trades "
    "again. A final No stays No, even if the team is reinstated."
)
_LATE_TEAMS: Final = (
    "While places are left, a late or reinstated team may be added as a new answer. Whoever holds "
    "No of another team then wins if the new one does."
)
_UNLISTED: Final = (
    "If the winner has no open answer, the remaining answers share the payout equally."
)


def as_tournament(event: EventPlan, rows: Sequence[Row]) -> EventPlan:
    """Return an event with its spare places, and with rules that say what happens to a team.

    Without `spare` in its rows, it stays as it is. Raises MarketsFileError.
    """
    given = [(row, row.read("spare", _read_count, 0)) for row in rows if row.text("spare")]
    if not given:
        return event
    place, count = given[0][0].place, given[0][1]
    for row, other in given:
        if other != count:
            raise row.place.error("spare", "an earlier row of this event says otherwise")
    if not event.exclusive:
        raise place.error("spare", "a tournament has one winner: write yes under `exclusive`")
    for market in event.markets:
        if market.rule is not None:
            raise market.place.error("source", "people decide a tournament: write a plain text")
        if market.texts.rules != event.texts.rules:
            raise market.place.error("rules", "all teams of a tournament have the same rules")
    added = " ".join([_ELIMINATION, *([_LATE_TEAMS] if count else []), _UNLISTED])
    rules = f"{event.texts.rules}\n\n{added}".strip()
    markets = tuple(
        replace(market, texts=replace(market.texts, rules=rules)) for market in event.markets
    )
    texts = replace(event.texts, rules=rules)
    first, closings = markets[0], [market.closes_ns for market in markets]
    spares = tuple(
        MarketPlan(
            f"\0spare {number}",  # No row can have this name.
            "",
            replace(first.terms, price=None),
            closes_ns=max(closings) if all(closings) else 0,
            texts=replace(texts, picture=""),
            place=place,
        )
        for number in range(1, count + 1)
    )
    return replace(event, markets=markets, texts=texts, spares=spares)


def _read_count(text: str) -> int:
    if not (text.isascii() and text.isdecimal() and int(text) <= SPARES_MAX):
        raise ValueError(f"{text!r} is not a number of places from 0 to {SPARES_MAX}")
    return int(text)
