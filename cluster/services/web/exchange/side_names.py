"""Checks the database's titles, and its names for YES and NO, against the names in the log.

Several programs may write the catalogue. None of them must be able to swap two buttons.
"""

import re
from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import line_of
from quorumbook.cluster.runtime.catalogue.price_ranges import range_in
from quorumbook.cluster.runtime.catalogue.team_names import (
    MATCH_MARKET,
    confirmed_teams,
    match_sides,
    match_title,
)
from quorumbook.cluster.runtime.parsing.titles import log_name, name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.services.web.views.about import MatchLine

_PERIOD: Final = re.compile(r"[a-z0-9-]+ \d\S*( up)?")
_SCHEDULED: Final = re.compile(r"[a-z0-9-]+ (#\S+|\d{4}-\d\d-\d\dT\S+( up| >\S+)?)")
"""The names that the scheduler gives to matches and periods. They are not titles."""
_ANSWERS: Final = frozenset({"yes", "no", "up", "down"})
_UNNAMED: Final = ("Home team", "Away team")


def is_up_or_down(name: str) -> bool:
    """Return whether a name has only a series and a time, and so no question of its own."""
    return bool(_PERIOD.fullmatch(name))


def contradicts(name: str, title: str) -> bool:
    """Return whether a name in the log was made from another title."""
    if not name or _SCHEDULED.fullmatch(name) or MATCH_MARKET.fullmatch(name) or range_in(name):
        return False
    return all(name_key(log_name(one)) != name_key(name) for one in (title, plain_name(title)))


def checked_names(name: str, title: str, rule: Mapping[str, object]) -> tuple[tuple[str, ...], str]:
    """Return the teams that YES and NO stand for, if any, and the title to show."""
    found = MATCH_MARKET.fullmatch(name)
    if found is None:
        return (), prices.title if (prices := range_in(name)) else title
    outcome = found["outcome"]
    if not found["names"]:  # An earlier release has listed it. Only the title can confirm them.
        given = rule.get("sides")
        sides = tuple(map(str, given)) if isinstance(given, list) and len(given) == 2 else ()
        are_teams = sides and not _ANSWERS & {side.strip().casefold() for side in sides}
        is_confirmed = are_teams and outcome == "both" and " v ".join(sides) == title
        return sides if is_confirmed else (), title
    if (teams := confirmed_teams(name, rule)) is None:
        return (), match_title(*_UNNAMED, outcome)
    return match_sides(*teams, outcome), match_title(*teams, outcome)


def checked_line(name: str, rule: Mapping[str, object]) -> MatchLine | None:
    """Return the line that a market is about, if the log confirms its teams."""
    found, teams = MATCH_MARKET.fullmatch(name), confirmed_teams(name, rule)
    if found is None or teams is None or (line := line_of(found["outcome"])) is None:
        return None
    return MatchLine(line.kind.value, str(line.number), *teams)
