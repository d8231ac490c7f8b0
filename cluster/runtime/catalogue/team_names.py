"""Ties the names of a match's teams to the log, so that no row of the database can swap them.

A market's name in the log ends with a digest of both names, and perhaps with starting odds.
"""

import hashlib
import re
from base64 import urlsafe_b64encode
from collections.abc import Mapping
from typing import Final

from quorumbook.node.domain.identifiers import MOVABLE_PREFIX

MATCH_MARKET: Final = re.compile(
    MOVABLE_PREFIX.decode()
    + r"(?P<outcome>both|home|draw|away) (?P<deadline>2[01]\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ)"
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


def match_titles(home: str, away: str) -> dict[str, str]:
    """Return the title of the market on each outcome."""
    return {"both": f"{home} v {away}", "home": home, "draw": "Draw", "away": away}
