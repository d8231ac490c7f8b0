"""Finds what the lines of a match are paid by. A fault here never holds up the match's winner."""

import re
from contextlib import suppress
from typing import Final

from quorumbook.cluster.services.markets.resolvers.json_fields import text_if_any
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.fixture import AWAY, HOME, Fixture, LineFacts
from quorumbook.cluster.services.markets.sports.provider import Provider
from quorumbook.cluster.services.markets.sports.result_fields import (
    is_pandascore,
    read_score,
    side_named,
)

_MAPS_MAX: Final = 9
_TRUE: Final = frozenset({"true", "1", "yes"})


def read_best_of(entry: object, provider: Provider) -> int:
    """Return the most maps that a match can have; 0 if that is not known."""
    with suppress(SourceFailedError):
        text = text_if_any(entry, provider.pointers["best_of"])
        count = int(text) if re.fullmatch(r"[1-9]", text) else 0
        if not is_pandascore(provider):
            return count
        if text_if_any(entry, "/game_advantage"):  # A team starts with a map that nobody plays.
            return 0
        lengths = {"best_of": count, "first_to": max(0, 2 * count - 1)}
        return lengths.get(text_if_any(entry, "/match_type"), 0)
    return 0


def read_line_facts(entry: object, provider: Provider, fixture: Fixture) -> LineFacts:
    """Return the facts of a match whose teams are known."""
    try:
        is_forfeit = _is_set(entry, provider.pointers.get("forfeit", ""))
        winners = _map_winners(entry, provider, fixture)
        forfeits = provider.pointers.get("map_forfeit", "")
        completed = tuple(
            "" if _is_set(entry, forfeits.replace("{map}", str(number))) else winner
            for number, winner in enumerate(winners, 1)
        )
        if not fixture.result or is_forfeit:
            return LineFacts(maps=completed, is_forfeit=is_forfeit)
        score = read_score(entry, provider, fixture.teams)
    except SourceFailedError as error:
        return LineFacts(doubt=f"match {fixture.id} of {provider.name} {error}")
    if fixture.best_of % 2 and max(score) <= fixture.best_of // 2:  # Perhaps a walkover.
        return LineFacts(
            doubt=f"match {fixture.id} of {provider.name} has ended at {score.home}:{score.away}, "
            f"which is too early for a best of {fixture.best_of}"
        )
    if winners and (winners.count(HOME), winners.count(AWAY)) != score:
        return LineFacts(
            doubt=f"match {fixture.id} of {provider.name} has winners of maps that do not add up "
            f"to its score {score.home}:{score.away}"
        )
    return LineFacts(score, completed)


def _is_set(entry: object, pointer: str) -> bool:
    return bool(pointer) and text_if_any(entry, pointer).casefold() in _TRUE


def _map_winners(entry: object, provider: Provider, fixture: Fixture) -> tuple[str, ...]:
    """Return HOME, AWAY or "" for each map; nothing if the provider has no maps."""
    if "map_winner" not in provider.pointers:
        return ()
    pointer = provider.pointers["map_winner"]
    pointers = (pointer.replace("{map}", str(number)) for number in range(1, _MAPS_MAX + 1))
    return tuple(side_named(text_if_any(entry, at), fixture.teams) for at in pointers)
