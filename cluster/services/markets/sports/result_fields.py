"""Finds the result of a finished match, if the provider's entry agrees with itself.

The pointers are part of the terms that were sold. So the formats of football-data.org and
PandaScore are recognised by them, and get their further checks without an edit of the file.
"""

import re
from typing import Final

from quorumbook.cluster.services.markets.resolvers.json_fields import field_at, text_at, text_if_any
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.sports.fixture import AWAY, DRAW, HOME, Team
from quorumbook.cluster.services.markets.sports.football_scores import FootballScores, Score
from quorumbook.cluster.services.markets.sports.provider import (
    PANDASCORE_WINNER,
    WINNER_FLAGS,
    Provider,
)

_FOOTBALL: Final = re.compile(r"(.*/score)/(regularTime/home|fullTime/home|winner)")
_KNOCKOUT: Final = re.compile(r"FINAL|THIRD_PLACE|LAST_\d|ROUND|PLAY_?OFF|QUALIFICATION")
_RESULT_WORDS: Final = {
    **dict.fromkeys(("home", "home_team"), HOME),
    **dict.fromkeys(("away", "away_team"), AWAY),
    **dict.fromkeys(("draw", "tie"), DRAW),
}
_WON: Final = frozenset({"true", "1", "yes", "w", "win", "won", "winner"})
_NOT_WON: Final = frozenset({"false", "0", "no", "l", "loss", "lose", "lost", "loser"})
_DRAWN: Final = frozenset({"d", "draw", "t", "tie"})


def read_result(entry: object, provider: Provider, teams: tuple[Team, ...]) -> str:
    """Return HOME, DRAW or AWAY.

    Raises ContradictionError while there is no clear result, and SourceFailedError.
    """
    result = _agreed_result(entry, provider, teams)
    if result == DRAW and not provider.has_draws:
        raise ContradictionError('is shown as a draw, but its table has draws = "none"')
    return result


def read_score(entry: object, provider: Provider, teams: tuple[Team, ...]) -> Score:
    """Return the score that has decided a match with a result. Raises SourceFailedError."""
    if football := _football(entry, provider):
        _, scores, is_regular = football
        return scores.exact_after_regular_time() if is_regular else scores.without_shoot_out()
    score = _given_score(entry, provider)[1] if provider.scores else _maps_won(entry, teams)
    if score is None:
        raise ContradictionError("has a winner, but no score")
    return score


def is_pandascore(provider: Provider) -> bool:
    """Return whether a provider has PandaScore's format."""
    return not provider.scores and provider.pointers.get("winner") == PANDASCORE_WINNER


def side_named(winner: str, teams: tuple[Team, ...]) -> str:
    """Return the result that a team's name, its ID or a word means. Raises SourceFailedError."""
    result = _result_named(winner, teams)
    if winner and not result:
        raise SourceFailedError(f"has the winner {winner!r}, who is not one of its teams")
    return result


def _result_named(winner: str, teams: tuple[Team, ...]) -> str:
    named = [
        side
        for side, team in zip((HOME, AWAY), teams, strict=True)
        if winner.casefold() in {team.name.casefold(), team.id.casefold()}
    ]
    return named[0] if len(named) == 1 else _RESULT_WORDS.get(winner.casefold(), "")


def _football(entry: object, provider: Provider) -> tuple[str, FootballScores, bool] | None:
    """Return where football-data.org's scores are, the scores, and whether regular time counts."""
    pointer = provider.scores[0][0] if provider.scores else provider.pointers.get("winner", "")
    found = _FOOTBALL.fullmatch(pointer)
    fields = field_at(entry, found[1]) if found else None
    if found and isinstance(fields, dict) and fields.keys() & {"fullTime", "regularTime"}:
        return found[1], FootballScores(fields), found[2] == "regularTime/home"
    return None


def _agreed_result(entry: object, provider: Provider, teams: tuple[Team, ...]) -> str:
    found: dict[str, str] = {}
    """What each field says."""
    if football := _football(entry, provider):
        pointer, scores, is_regular = football
        if is_regular:
            return scores.after_regular_time().result
        found[f"{pointer}/fullTime"] = scores.at_the_end().result
    elif provider.scores:
        name, score = _given_score(entry, provider)
        found[name] = score.result if score else ""
    if "winner" in provider.pointers:
        found |= _by_winner(entry, provider, teams)
    if WINNER_FLAGS[0] in provider.pointers:
        found |= _by_flags(entry, provider, is_level=DRAW in found.values())
    if is_pandascore(provider) and (maps := _maps_won(entry, teams)):
        found["/results"] = maps.result
    result, *others = set(found.values())
    if others or not result:
        said = ", ".join(f"{name} says {one or 'nothing'}" for name, one in found.items())
        raise ContradictionError(f"has fields that give no clear result: {said}")
    return result


def may_go_on(entry: object) -> bool:
    """Return whether football-data.org shows a knockout match as level, without a shoot-out."""
    match entry:
        case {"score": {"duration": "PENALTY_SHOOTOUT"}}:
            return False
        case {"stage": str(stage), "score": {"fullTime": {"home": home, "away": away}}}:
            return bool(home == away and _KNOCKOUT.search(stage))
    return False


def _given_score(entry: object, provider: Provider) -> tuple[str, Score | None]:
    """Return the pointers that count, and their score."""
    scores: list[str] = []
    for pair in provider.scores:
        try:
            scores = [text_at(entry, pointer) for pointer in pair]
        except SourceFailedError:
            if pair is provider.scores[-1]:
                raise
        else:
            break  # Also if it is null: the next pair is another score, as after extra time.
    if all(scores) and not all(one.isdecimal() for one in scores):
        raise SourceFailedError(f"has no whole numbers at {' and '.join(pair)}")
    return " with ".join(pair), Score(*map(int, scores)) if all(scores) else None


def _by_winner(entry: object, provider: Provider, teams: tuple[Team, ...]) -> dict[str, str]:
    pointers = provider.pointers
    winner = text_if_any(entry, pointers["winner"])
    if "draw" in pointers and text_at(entry, pointers["draw"]).casefold() in {"true", "1"}:
        return {pointers["draw"]: DRAW, pointers["winner"]: _result_named(winner, teams) or DRAW}
    return {pointers["winner"]: side_named(winner, teams)}


def _by_flags(entry: object, provider: Provider, *, is_level: bool) -> dict[str, str]:
    """Return what the teams' flags say. Two losers are a draw only if another field says so."""
    pointers = [provider.pointers[key] for key in WINNER_FLAGS]
    home, away = (text_if_any(entry, one).casefold() for one in pointers)
    name, flags, found = " with ".join(pointers), {home, away}, {}
    if unknown := flags - _WON - _NOT_WON - _DRAWN - {""}:
        raise SourceFailedError(f"has {min(unknown)!r} at {name}, which is no win or loss")
    if "draw" in provider.pointers:
        is_level = text_if_any(entry, provider.pointers["draw"]).casefold() in {"true", "1"}
        found = {provider.pointers["draw"]: DRAW} if is_level else {}
    if (home in _WON) != (away in _WON) and not flags & _DRAWN:
        return found | {name: HOME if home in _WON else AWAY}
    is_draw = flags <= _DRAWN or (is_level and flags <= _NOT_WON) or (found and not flags & _WON)
    return found | {name: DRAW if is_draw else ""}


def _maps_won(entry: object, teams: tuple[Team, ...]) -> Score | None:
    """Return what PandaScore's `results` say. After a forfeit, or at 0:0, they say nothing."""
    rows = entry.get("results") if isinstance(entry, dict) and not entry.get("forfeit") else None
    won = {
        str(one.get("team_id") or one.get("player_id")): str(one.get("score"))
        for one in (rows if isinstance(rows, list) else ())
        if isinstance(one, dict)
    }
    maps = [won.get(one.id, "") for one in teams]
    if maps == ["0", "0"] or not all(re.fullmatch(r"\d{1,9}", one) for one in maps):
        return None
    return Score(*map(int, maps))
