"""What the catalogue says about an event or a market."""

from collections.abc import Mapping
from typing import Annotated, Final

import msgspec

from quorumbook.cluster.services.web.views.choices import one_of
from quorumbook.cluster.services.web.views.endings import Ending
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

MS: Final = NANOSECONDS_PER_SECOND // 1_000


class SeriesPeriod(msgspec.Struct, frozen=True):
    """The series that an event belongs to, and the period that it is about."""

    name: str
    starts_at: int
    ends_at: int


class MatchLine(msgspec.Struct, frozen=True):
    """A line of a match. YES is the home team, or Over.

    `number` is what a spread adds to the home team's score, the total to exceed, or the map.
    """

    kind: Annotated[str, one_of(("spread", "total", "map"))]
    number: str
    home: str
    away: str


class ValueRange(msgspec.Struct, frozen=True):
    """YES wins if a source's value is at least `low`, and below `high`. Null means no limit."""

    low: str | None
    high: str | None


class TextChange(msgspec.Struct, frozen=True):
    """A text that was edited after trading began. `before` is what it said at first.

    After several edits, `previous` is what it said before the last one. `restored` means that it
    was changed back to the first text.
    """

    field: Annotated[str, one_of(("title", "description", "rules", "source", "source_url"))]
    before: str
    changed_at: int
    previous: str | None = None
    restored: bool = False


class Evidence(msgspec.Struct, frozen=True):
    """Why a market has its result. `hash` is the BLAKE3 hash of `text`, as it is in the log."""

    hash: str
    text: str


class Note(msgspec.Struct, frozen=True):
    """A dated clarification of the rules. `hash` is the SHA-256 of `text`, as it is in the log.

    `market` is null for a note about the whole event, and `text` while the catalogue lacks it.
    """

    market: int | None
    added_at: int
    hash: str
    text: str | None


class About(msgspec.Struct, frozen=True):
    """What people write about an event or a market: plain text, never markup."""

    slug: str
    title: str
    category: str = ""
    description: str = ""
    rules: str = ""
    source: str = ""
    source_url: str = ""
    picture: str | None = None
    series: SeriesPeriod | None = None
    price_to_beat: str | None = None
    game_start_ns: int = 0
    """As in the markets file. The engine deletes its own time once the game has started."""
    evidence: tuple[tuple[int, Evidence], ...] = ()
    """With the price that each speaks for, the oldest first."""
    endings: Mapping[int, Ending] = {}
    """The newest one that speaks for each price of YES."""
    changes: tuple[TextChange, ...] = ()
    up_or_down: bool = False
    """Whether YES wins if a source's value ends above its value at the start."""
    sides: tuple[str, ...] = ()
    """The teams that YES and NO stand for."""
    postponed: bool = False
    line: MatchLine | None = None
    note_texts: Mapping[bytes, str] = {}
    """By their hash. One that the log lacks is not a note."""
    external_id: str = ""


def with_correction(about: About, other: About) -> About:
    """Return the texts of an event or its market, with a correction of the title that both had."""
    if any(one.field == "title" and not one.restored for one in about.changes):
        return about
    if any(one.field == "title" and one.before == about.title for one in other.changes):
        return msgspec.structs.replace(about, title=other.title)
    return about
