"""Chooses among the entries of a match that a provider lists more than once.

For example, MLB shows a game as postponed on its first date, and with its result on the second.
"""

from collections import defaultdict
from collections.abc import Iterable

from quorumbook.cluster.services.markets.sports.fixture import (
    AWAY,
    HOME,
    Fixture,
    LineFacts,
    Status,
)


def by_id(entries: Iterable[Fixture], provider: str) -> dict[str, Fixture]:
    """Return one fixture for each match, whatever the order of the entries."""
    grouped: dict[str, list[Fixture]] = defaultdict(list)
    for one in entries:
        grouped[one.id].append(one)
    return {name: _current(own, provider) for name, own in grouped.items()}


def _current(entries: list[Fixture], provider: str) -> Fixture:
    """Return the latest entry that is not postponed. Any entry with a result must agree with it."""
    if faulty := next((one for one in entries if one.fault), None):
        return _with_agreed(faulty, entries)
    dated = [one for one in entries if one.status is not Status.POSTPONED] or entries
    latest_ns = max(one.starts_ns for one in dated)
    counting = [one for one in dated if one.result or one.starts_ns == latest_ns]
    if any(one.status is Status.CANCELLED for one in counting):
        counting = dated  # The match may have been brought forward, and its old date cancelled.
    if len(set(map(_meaning, counting))) > 1:
        name = entries[0].id
        fault = f"{provider} lists match {name} twice, and the entries differ"
        return _with_agreed(Fixture(name, fault=fault), entries)
    # A game that was suspended and resumed has its result on both dates. It began on the first.
    first = min(counting, key=lambda one: one.starts_ns)
    aligned = (
        entry if entry.teams[:1] == first.teams[:1] else entry.swapped() for entry in counting
    )
    if any(entry.for_lines != first.for_lines for entry in aligned):
        doubt = f"{provider} lists match {first.id} twice, and the scores differ"
        return first._replace(for_lines=LineFacts(doubt=doubt))
    return first


def _with_agreed(faulty: Fixture, entries: list[Fixture]) -> Fixture:
    """Return a fault with the teams and the start of a match, where all its entries agree."""
    teams = {tuple(sorted(one.teams or one.seen_teams)) for one in entries}
    starts = {one.starts_ns or one.seen_start_ns for one in entries}
    return faulty._replace(
        seen_teams=teams.pop() if len(teams) == 1 else (),
        seen_start_ns=starts.pop() if len(starts) == 1 else 0,
    )


def _meaning(one: Fixture) -> tuple[Status, frozenset[str], str]:
    winner = one.teams[one.result == AWAY].id if one.result in {HOME, AWAY} else one.result
    return one.status, frozenset(team.id for team in one.teams), winner
