"""The headings of a markets file in CSV: which column each is, and in which unit or zone."""

import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from datetime import tzinfo
from difflib import get_close_matches
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.parsing.written_durations import UNIT_SECONDS
from quorumbook.cluster.runtime.parsing.written_times import written_zone
from quorumbook.cluster.services.markets.cells import DELAY_UNITS, UNITS
from quorumbook.cluster.services.markets.columns import EXTERNAL_IDS, FIRST_TITLES, TIMES, Customs
from quorumbook.cluster.services.markets.keys import OF_ROWS
from quorumbook.cluster.services.markets.model import Place

_REMARK: Final = re.compile(r"(.*?)_?[(\[]_?(.*?)_?[)\]]")
_SUFFIX: Final = re.compile(
    r"(time_zone|taker_delay|min_value|[a-z]+)[,:]?(?:_|(?=[%$\u00a2]))(.+)"
)
_OTHER_NAMES: Final = {"image": "picture", "time_zone": "timezone", "fee": "fees"}
_UNITS: Final[dict[str, Collection[str]]] = {
    **{
        column: [word for word, unit in UNITS.items() if unit in units]
        for column, units in {
            "price": ("%", "cents", "bps", "USDC"),
            "tick": ("%", "cents", "bps", "USDC"),
            "fees": ("%", "bps"),
            "liquidity": ("cents", "USDC"),
            "min_value": ("cents", "USDC"),
            "above": ("USDC",),
        }.items()
    },
    "challenge": UNIT_SECONDS,
    "taker_delay": DELAY_UNITS,
    "quorum": (),
    "min_shares": ("shares",),
}
"""For each column of numbers, the units that its heading may name."""
_WITHOUT_EFFECT: Final = {
    "price": re.compile(r"yes|start(?:ing)?|initial|probability|0(?:-|_to_|\.\.|\u2013)1"),
    "fees": re.compile(r"taker(?:_?/_?maker)?"),
    "quorum": re.compile(r"resolvers|count|number"),
}
"""Remarks that only repeat what the column means."""
_OPTIONAL: Final = {"", "optional", "required"}
_SCALE: Final = re.compile(
    r"(?:^|[^a-z])(?:k|m|mn|mio|b|bn|thousands?|millions?|billions?|cents?|\u00a2|000s?|1000s?)"
    r"(?:$|[^a-z])"
)
_ORDINARY_WORDS: Final = {
    *("status", "statuses", "states", "stats", "stars", "tiers", "times", "titles", "roles"),
    *("prize", "prizes", "challenger", "exclusion", "exclusions", "feeds", "sourced", "priced"),
    *("closed", "opened", "started", "closer", "opener", "starter", "starters"),
    *("max_value", "max_shares", "mid_value"),
}
"""They are spelled almost like a column, and mean something else."""
_DATE: Final = re.compile(r"\d[-./:]\d+[-./:]\d|\d:\d\d")


class Headings(NamedTuple):
    """The known columns by position, and the units and zones that their headings name."""

    columns: dict[int, str]
    units: dict[str, str]
    zones: dict[str, tzinfo]


def read_headings(
    names: Sequence[str], rows: Sequence[Sequence[str]], place: Place, customs: Customs
) -> Headings:
    """Return what the headings mean, with a note for each column that is not used.

    Raises MarketsFileError for a misspelled column, and for a unit that cannot be obeyed.
    """
    found, notes = Headings({}, {}, {}), customs.notes
    parts = [_name_and_remark(one) for one in names]
    named = {name for name, _ in parts}
    for index, (name, remark) in enumerate(parts):
        column, said = (name, remark) if name in OF_ROWS else _with_suffix(name, remark, named)
        if not column:
            continue
        if column in found.columns.values():
            raise place.error(column, "it is there twice")
        found.columns[index] = column
        try:
            _take_remark(found, column, said.removeprefix("in_"), notes)
        except ValueError as error:
            if column in TIMES:  # No release has read times in an unknown zone.
                raise place.error(column, str(error)) from error
            customs.doubt(place, column, str(error))
    missing = set(OF_ROWS) - {*found.columns.values(), *FIRST_TITLES, *EXTERNAL_IDS}
    for index, written in enumerate(names):
        if index not in found.columns:
            values = [row[index] for row in rows if row[index]]
            if similar := _misspelled(parts[index][0], missing, values):
                customs.doubt(place, written, f"there is no such column; is it {similar}?")
            elif values:
                notes.append(f"the column {written or index + 1} is not used")
    return found


def _name_and_remark(written: str) -> tuple[str, str]:
    remarked = _REMARK.fullmatch(written)
    name, remark = remarked.groups() if remarked else (written, "")
    return _OTHER_NAMES.get(name, name), remark


def _with_suffix(name: str, remark: str, named: Collection[str]) -> tuple[str, str]:
    """Return the column and its unit for `fee_bps` or `closes ET`; else empty texts."""
    parts = _SUFFIX.fullmatch(name)
    if parts and not remark and (column := _OTHER_NAMES.get(parts[1], parts[1])) not in named:
        unit = parts[2].removeprefix("in_")
        if unit in _UNITS.get(column, ()):
            return column, unit
        if column in TIMES:
            with suppress(ValueError):
                written_zone(unit)
                return column, unit
    return "", ""


def _take_remark(found: Headings, column: str, remark: str, notes: list[str]) -> None:
    """Record the unit or the zone that a remark names. Raises ValueError if it is unknown."""
    if remark in _OPTIONAL:
        return
    if column in TIMES:
        found.zones[column] = written_zone(remark)
    elif remark in _UNITS.get(column, ()):
        found.units[column] = remark
    elif column == "above" and not _SCALE.search(remark):
        notes.append(f"`above` is compared with the source's number, which must be in {remark} too")
    elif column in _UNITS and not (
        column in _WITHOUT_EFFECT and _WITHOUT_EFFECT[column].fullmatch(remark)
    ):
        raise ValueError(
            f"the heading says {remark!r}, which is no unit of this column; remove it, and write "
            "the values in full"
        )


def _misspelled(name: str, missing: Collection[str], values: Sequence[str]) -> str | None:
    """Return the missing column that a name was probably meant to be."""
    for column in get_close_matches(name, missing, 1, 0.78):
        if column in TIMES and any(map(_DATE.search, values)):
            return column
        # `ticker` and `source_url` are other words. In `liquidity_eur`, a unit would be lost.
        is_longer_word = column in name and len(name) > len(column) + 1
        may_have_unit = name.startswith(f"{column}_") and (column in _UNITS or column in TIMES)
        if may_have_unit and not name.endswith("_id"):
            return column
        if not is_longer_word and name not in _ORDINARY_WORDS:
            return column
    return None
