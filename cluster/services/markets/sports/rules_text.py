"""The rules that traders read for a match. The log has their hash, so a listed text never changes.

They name no team, because providers change how they write a name.
"""

from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.safeguards import span_words
from quorumbook.cluster.services.markets.sports.provider import Provider

_SIDES: Final = "YES is the home team, which is named first. NO is the away team."
_UNCLEAR: Final = (
    "If it is unclear whether another match of the same teams is that game, trading "
    "stops and the operator decides by these rules."
)
HALF_IN_DRAW: Final = "In a draw, both sides pay 0.50."


class TableTerms(NamedTuple):
    """What the rules take from a `[[matches]]` table."""

    provider: Provider
    added: str
    """The table's own `rules`."""
    last_reading_ns: int
    agree_within_ns: int


def rules_text(table: TableTerms, match: Match, *, has_two_sides: bool) -> str:
    """Return the rules of a match's markets."""
    provider = table.provider
    winner = "with the higher score" if provider.scores else "that is named as the winner"
    draw, void = HALF_IN_DRAW, "both sides pay 0.50"
    if not has_two_sides:
        draw, void = "In a draw, Draw wins.", "each of the three answers pays a third"
    elif not provider.has_draws:
        draw = "A level score is no result: the market then waits for a winner or the operator."
    result = (
        f"The team {winner} wins, once {provider.name} shows its match {match.id} as finished. "
        f"{draw} {table.added}"
    ).strip()
    if has_two_sides and not match.has_old_wording:
        result = f"{_SIDES} {result}"
    not_played = _not_played(table, void)
    if line := match.line:
        result = _line_result(table, match, line)
        not_played += _line_not_played(provider, line)
    corrections = (
        "If the source corrects the result before the payout, the new result counts. A "
        f"correction in the last {span_words(table.last_reading_ns)} before the payout "
        "may be too late, and so may one while the source cannot be read. A payout is final."
    )
    return "\n\n".join((result, _times(table, match), not_played, corrections))


def _line_result(table: TableTerms, match: Match, line: Line) -> str:
    least, provider = int(abs(line.number)) + 1, table.provider
    end = f"once {provider.name} shows its match {match.id} as finished."
    if line.kind is LineKind.MAP:
        return f"{_SIDES} The team that has won map {line.number} wins, {end}"
    if line.kind is LineKind.TOTAL:
        wins = (
            f"YES is Over, and NO is Under. Over wins if both scores add up to {least} or more, "
            "and Under wins otherwise."
        )
    elif line.number < 0:
        wins = (
            f"{_SIDES} YES wins if the home team leads by {least} or more, and NO wins otherwise."
        )
    else:
        wins = (
            f"{_SIDES} NO wins if the away team leads by {least} or more, and YES wins otherwise."
        )
    unit = " A team's score is the number of maps that it has won." * (
        "best_of" in provider.pointers
    )
    return f"{wins} The score that decides the match counts, {end}{unit} {table.added}".strip()


def _line_not_played(provider: Provider, line: Line) -> str:
    if line.kind is LineKind.MAP:
        return (
            " If this map is not completed, both sides pay 0.50. A completed map counts even if "
            "the match is abandoned later."
        )
    forfeit = " If the source shows the match as forfeited, both sides pay 0.50."
    return forfeit if "forfeit" in provider.pointers else ""


def _times(table: TableTerms, match: Match) -> str:
    time = at_text(match.deadline_ns)
    text = (
        "Open orders are cancelled when the match starts. Trading goes on until it has ended, "
        f"and at most until the deadline, {time[:10]} {time[11:19].removesuffix(':00')} UTC. "
        "A postponed match counts if it starts by then."
    )
    if match.has_old_wording:
        return text
    text += " That also holds if its make-up game has another ID."
    if "makes_up" in table.provider.pointers:
        text += " A game that the source marks as the make-up game takes the place of the match."
    return f"{text} {_UNCLEAR}"


def _not_played(table: TableTerms, void: str) -> str:
    missing = "still not started, suspended or no longer listed at the deadline."
    if not table.provider.by_id_url:
        missing = (
            "still not started or suspended at the deadline. If the source no longer lists it, "
            "the operator decides by these rules."
        )
    text = (
        f"If the match is cancelled, or another team plays it, {void}. The same holds if it is "
        f"{missing}"
    )
    if second := table.provider.second:
        text += (
            f" A result counts only if {second.name} has it too. If the two still differ "
            f"{span_words(table.agree_within_ns)} after the deadline, {void}."
        )
    return text
