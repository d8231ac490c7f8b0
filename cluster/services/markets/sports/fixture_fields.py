"""Finds the matches in a provider's answer. One that cannot be understood delays no other."""

import re
from contextlib import suppress
from typing import Final

from quorumbook.cluster.runtime.catalogue.team_names import ID_PATTERN
from quorumbook.cluster.services.markets.resolvers.json_fields import (
    field_at,
    require_status,
    text_at,
    text_if_any,
)
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.sports.fixture import (
    AWAY,
    HOME,
    Fixture,
    Status,
    Team,
)
from quorumbook.cluster.services.markets.sports.line_results import read_best_of, read_line_facts
from quorumbook.cluster.services.markets.sports.list_entries import (
    time_at,
    wanted_entries,
    with_teams,
)
from quorumbook.cluster.services.markets.sports.provider import ODDS, Provider
from quorumbook.cluster.services.markets.sports.result_fields import may_go_on, read_result

NO_ID: Final = "?"
_NOT_KNOWN: Final = re.compile(r"|tb[acd]|to be \w+|(?:winner|loser) (?:of |match |\w{0,2}\d).*")
_DECIMAL_ODDS: Final = re.compile(r"[1-9]\d{0,5}(\.\d+)?", re.ASCII)
_PERCENT_MIN: Final = 2
"""Below this, the maker could quote only one side."""


def read_fixtures(
    document: object, provider: Provider, *, everywhere: bool = False
) -> list[Fixture]:
    """Return the entries of an answer; those without an ID get NO_ID. Raises SourceFailedError.

    If `list` names one group by its number, such as the first date, the other groups may have news
    about the same matches. So these entries count too, and with `everywhere` all of theirs.
    """
    pointer = provider.list_pointer
    found = _read_entries(document, pointer, provider)
    all_groups = re.sub(r"/\d+(?=/)", "/*", pointer)
    if all_groups == pointer:
        return found
    named, entries = {one.id for one in found}, _read_entries(document, all_groups, provider)
    return [one for one in entries if everywhere or one.id in named]


def _read_entries(document: object, pointer: str, provider: Provider) -> list[Fixture]:
    return [
        _with_seen(_read_entry(one, provider), one, provider)
        for one in wanted_entries(document, pointer, provider)
    ]


def _with_seen(fixture: Fixture, entry: object, provider: Provider) -> Fixture:
    """Add what can still be read of an entry with a fault, because it may be a make-up game."""
    if fixture.fault:
        with suppress(SourceFailedError):
            fixture = fixture._replace(seen_teams=_teams(entry, provider))
        with suppress(SourceFailedError):
            fixture = fixture._replace(seen_start_ns=time_at(entry, provider, "starts"))
    return fixture


def _read_entry(entry: object, provider: Provider) -> Fixture:
    name = None
    with suppress(SourceFailedError):
        name = field_at(entry, provider.pointers["id"])
    if not isinstance(name, str) or not re.fullmatch(ID_PATTERN, name):
        fault = (
            f"an entry of {provider.name} has no ID of up to 40 letters, digits and signs at "
            f"{provider.pointers['id']}; `only` can leave out entries that are no matches"
        )
        return Fixture(NO_ID, fault=fault)
    try:
        return _with_standing(_fixture(name, entry, provider), entry, provider)
    except SourceFailedError as error:
        return Fixture(name, fault=f"match {name} of {provider.name} {error}")


def _fixture(name: str, entry: object, provider: Provider) -> Fixture:
    pointers = provider.pointers
    word = text_at(entry, pointers["status"])
    status = provider.status_of(word)
    if status is None:
        require_status(word, pointers["status"])
        keys = ", ".join(f"`{one.value}`" for one in Status)
        raise SourceFailedError(f"has the status {word!r}: add it to one of {keys}")
    starts_ns, teams = time_at(entry, provider, "starts"), _teams(entry, provider)
    result = doubt = category = ""
    if status is Status.UPCOMING and not starts_ns:
        status = Status.POSTPONED
    if status is Status.FINISHED and teams:
        try:
            result = read_result(entry, provider, teams)
        except ContradictionError as error:
            doubt = f"match {name} of {provider.name} {error}"
        except SourceFailedError as error:
            fault = f"match {name} of {provider.name} {error}"
            return Fixture(name, status, starts_ns, fault=fault)
    if "category" in pointers:
        category = text_if_any(entry, pointers["category"])
    chances = _chances(entry, provider) if status is Status.UPCOMING else ()
    found = Fixture(name, status, starts_ns, teams, result, category, doubt=doubt, chances=chances)
    if "league" in pointers:
        with suppress(SourceFailedError):  # The maker reports it, and no payout needs it.
            found = found._replace(league=text_at(entry, pointers["league"]))
    if "makes_up" in pointers:
        with suppress(SourceFailedError):  # Without the mark, an operator decides.
            found = found._replace(makes_up=text_at(entry, pointers["makes_up"]))
    if "best_of" in pointers:
        found = found._replace(best_of=read_best_of(entry, provider))
    if teams and provider.has_final_score:
        found = found._replace(for_lines=read_line_facts(entry, provider, found))
    return found._replace(may_go_on=status is Status.FINISHED and may_go_on(entry))


def _with_standing(fixture: Fixture, entry: object, provider: Provider) -> Fixture:
    """Add the score and the clock. A fault in them must not hold up a payout, so it is no error."""
    if fixture.status is Status.UPCOMING or not fixture.teams:
        return fixture
    home, away = fixture.teams
    teams = {HOME: home.name, AWAY: away.name, "home_id": home.id, "away_id": away.id}

    def text(pointer: str | None) -> str:
        with suppress(SourceFailedError):
            return text_at(entry, with_teams(pointer, teams)) if pointer else ""
        return ""

    points = [text(one) for one in provider.live_scores]
    is_score = all(re.fullmatch(r"[0-9]{1,9}", one) for one in points)
    return fixture._replace(
        score=tuple(map(int, points)) if is_score else (),
        clock=text(provider.pointers.get("clock")),
        period=text(provider.pointers.get("period")),
    )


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
