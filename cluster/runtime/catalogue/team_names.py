"""Ties the names of a match's teams to the log, so that no row of the database can swap them.

A market's name in the log ends with a digest of both names, and perhaps with starting odds.
"""

import hashlib
import re
from base64 import urlsafe_b64encode
from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import LINE_PATTERN, LINES_SUFFIX, line_of
from quorumbook.node.domain.identifiers import MOVABLE_PREFIX

ID_PATTERN: Final = r"[A-Za-z0-9][A-Za-z0-9:._-]{0,39}"
"""Such an ID of a match fits into a name in the log."""
MATCH_EVENT: Final = re.compile(rf"(\S+) #({ID_PATTERN})(?:/([2-9]))?({LINES_SUFFIX})?")
"""It has the table, the provider's ID, and which listing of the match it is."""
MATCH_MARKET: Final = re.compile(
    MOVABLE_PREFIX.decode() + rf"(?P<outcome>both|home|draw|away|{LINE_PATTERN})"
    r" (?P<deadline>2[01]\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ)"
    r" (?P<home>[0-9a-f]{8}) (?P<away>[0-9a-f]{8})(?: (?P<names>[\w-]{8})(?P<odds>\d{4})?)?",
    re.ASCII,
)
"""Markets of earlier releases have no `names`."""
_ROUNDS: Final = 1_000
"""A name has room for only 48 bits, so each guess must be expensive."""


def names_digest(home: str, away: str) -> str:
    """Return what stands in the log for the names of two teams, in this order."""
    digest = hashlib.pbkdf2_hmac("sha256", f"{home}\n{away}".encode(), b"teams", _ROUNDS, 6)
    return urlsafe_b64encode(digest).decode()


def confirmed_teams(name: str, rule: Mapping[str, object]) -> tuple[str, str] | None:
    """Return the home and away team in a catalogue's rule, if the market's name confirms them."""
    found, given = MATCH_MARKET.fullmatch(name), rule.get("teams")
    if found is None or not isinstance(given, list) or len(given) != 2:
        return None
    home, away = map(str, given)
    return (home, away) if names_digest(home, away) == found["names"] else None


def match_title(home: str, away: str, outcome: str = "both") -> str:
    """Return the title of a match, or of its market on an outcome or a line."""
    if line := line_of(outcome):
        return line.title(home)
    return {"both": f"{home} v {away}", "home": home, "draw": "Draw", "away": away}[outcome]


def match_sides(home: str, away: str, outcome: str) -> tuple[str, ...]:
    """Return the names of YES and NO in a match's market, if they have any."""
    if line := line_of(outcome):
        return line.sides(home, away)
    return (home, away) if outcome == "both" else ()
