"""Finds the matches in a provider's answer. One that cannot be understood delays no other."""

import re
from datetime import datetime
from typing import Final

from quorumbook.cluster.markets.matches.fixture import (
    AWAY,
    HOME,
    ID_PATTERN,
    Fixture,
    Status,
    Team,
)
from quorumbook.cluster.markets.matches.provider import ODDS, Provider
from quorumbook.cluster.markets.resolvers.json_fields import (
    field_at,
    require_status,
    text_at,
    text_if_any,
    time_in,
)
from quorumbook.cluster.markets.resolvers.reading import (
    BrokenSourceError,
    ContradictionError,
    SourceFailedError,
)
from quorumbook.cluster.markets.resolvers.result_fields import may_go_on, read_result
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_NOT_KNOWN: Final = re.compile(r"|tb[acd]|to be \w+|(?:winner|loser) (?:of |match |\w{0,2}\d).*")
_DECIMAL_ODDS: Final = re.compile(r"[1-9]\d{0,5}(\.\d+)?", re.ASCII)
_PERCENT_MIN: Final = 2
"""Below this, the maker could quote only one side."""


def read_fixtures(document: object, provider: Provider) -> list[Fixture]:
    """Return the matches of an answer. Raises SourceFailedError."""
    pointer = provider.pointers.get("list", "")
    entries = field_at(document, pointer)
    if not isinstance(entries, list):
        raise BrokenSourceError(f"has no list at {pointer or 'its top'}: say where it is in `list`")
    found = []
    for entry in entries:
        name = field_at(entry, provider.pointers["id"])
        if not isinstance(name, str) or not re.fullmatch(ID_PATTERN, name):
            raise BrokenSourceError(
                f"has no ID of up to 40 letters, digits and signs at {provider.pointers['id']}"
            )
        try:
            found.append(_fixture(name, entry, provider))
        except SourceFailedError as error:
            found.append(Fixture(name, fault=f"match {name} of {provider.name} {error}"))
    return found


def _fixture(name: str, entry: object, provider: Provider) -> Fixture:
    pointers = provider.pointers
    word = text_at(entry, pointers["status"])
    status = provider.statuses.get(word.casefold())
    if status is None:
        require_status(word, pointers["status"])
        keys = ", ".join(f"`{one.value}`" for one in Status)
        raise SourceFailedError(f"has the status {word!r}: add it to one of {keys}")
    starts_ns, teams = _start(entry, pointers["starts"]), _teams(entry, provider)
    result = doubt = category = ""
    if status is Status.UPCOMING and not starts_ns:
        status = Status.POSTPONED
    if status is Status.FINISHED and teams:
        try:
            result = read_result(entry, provider, teams)
        except ContradictionError as error:
            doubt = f"match {name} of {provider.name} {error}"
    if "category" in pointers:
        category = text_if_any(entry, pointers["category"])
    chances = _chances(entry, provider) if status is Status.UPCOMING else ()
    found = Fixture(name, status, starts_ns, teams, result, category, doubt=doubt, chances=chances)
    return found._replace(may_go_on=status is Status.FINISHED and may_go_on(entry))


def _start(entry: object, pointer: str) -> int:
    text = text_at(entry, pointer)
    time = time_in(text)
    if text and time is None:
        raise SourceFailedError(f"has {text!r} at {pointer}, which is not a time")
    # A day without a time is no start.
    return int(time.timestamp()) * NANOSECONDS_PER_SECOND if isinstance(time, datetime) else 0


def _teams(entry: object, provider: Provider) -> tuple[Team, ...]:
    teams = []
    for side in (HOME, AWAY):
        name = text_if_any(entry, provider.pointers[side])
        pointer = provider.pointers.get(f"{side}_id")
        if _NOT_KNOWN.fullmatch(name.casefold()):
            return ()
        teams.append(Team(name, text_at(entry, pointer) if pointer else name.casefold()))
    return tuple(teams) if teams[0].id != teams[1].id and all(one.id for one in teams) else ()


def _chances(entry: object, provider: Provider) -> tuple[int, ...]:
    """Return the teams' chances in percent, without the bookmaker's margin."""
    odds = [text_if_any(entry, provider.pointers[key]) for key in ODDS if key in provider.pointers]
    if not odds or not all(map(_DECIMAL_ODDS.fullmatch, odds)):
        return ()
    shares = [1 / float(one) for one in odds]
    percents = [max(_PERCENT_MIN, round(100 * one / sum(shares))) for one in shares]
    percents[percents.index(max(percents))] += 100 - sum(percents)
    return tuple(percents[:2])
