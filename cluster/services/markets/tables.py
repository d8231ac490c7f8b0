"""Finds the rows of a markets file, in CSV or in TOML."""

import re
import time
import tomllib
from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from difflib import get_close_matches
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.parsing.delimited_text import (
    DelimitedText,
    DelimitedTextError,
    saved_text,
)
from quorumbook.cluster.runtime.parsing.written_numbers import is_decimal_mark
from quorumbook.cluster.runtime.parsing.written_times import day_comes_first
from quorumbook.cluster.services.markets.columns import TIMES, Customs, Row
from quorumbook.cluster.services.markets.headings import read_headings
from quorumbook.cluster.services.markets.keys import OF_MATCHES, OF_ROWS, OF_SERIES, OF_THE_FILE
from quorumbook.cluster.services.markets.model import MarketsFileError, Place
from quorumbook.cluster.services.markets.sports.parlay_settings import (
    ParlaySettings,
    parlay_settings,
)
from quorumbook.config.text_files import TextFileError, parse_toml, toml_fault

_TOML_TABLE: Final = re.compile(r"^\s*\[\[\s*(?:markets|series|matches)\s*\]\]", re.MULTILINE)
_HEADER: Final = re.compile(
    r"""\s*\[\[?\s*["']?([\w-]+)["']?(?:\s*\.\s*["']?([\w-]+)[^\]]*)?\s*\]\]?\s*"""
)
_KEY: Final = re.compile(r"""\s*["']?([\w-]+)["']?(?:\.[\w.-]+)?\s*=""")
_TEXT_OR_COMMENT: Final = re.compile(
    r'("""(?:\\.|[^\\])*?"{3,5}|'
    r"'''.*?'{3,5}|#[^\n]*)|"
    r'"(?:\\.|[^"\\])*"|'
    r"'[^']*'",
    re.DOTALL,
)
"""The group has comments and long texts. Short texts are matched so that none begins in them."""
_NUMBERS: Final = ("price", "tick", "fees", "liquidity", "above")
_NOT_MERGED: Final = ("market", "market_was", "external_id", "price", "above")
"""These differ between the markets of an event, so an empty cell does not repeat the one above."""


class Tables(NamedTuple):
    """The content of a file, before its cells are read."""

    rows: list[Row]
    series: list[Row]
    notes: list[str]
    resolvers: Mapping[str, object] = {}
    maker: Mapping[str, object] = {}
    matches: Sequence[Row] = ()
    parlays: ParlaySettings | None = None


def read_tables(file: Path, *, is_in_use: bool = False, folder: Path | None = None) -> Tables:
    """Return the rows of a file. Raises MarketsFileError."""
    try:
        content = file.read_bytes()
    except OSError as error:
        raise MarketsFileError(f"{file} cannot be read: {error.strerror}") from error
    return tables_in(content, str(file), folder or file.absolute().parent, is_in_use=is_in_use)


def tables_in(content: bytes, file: str, folder: Path | None, *, is_in_use: bool = False) -> Tables:
    """Return the rows in the content of a file with that name. Raises MarketsFileError."""
    notes: list[str] = []
    text = _text(content, file, notes)
    customs = Customs(folder, notes, time.time_ns(), is_in_use=is_in_use)
    if file.lower().endswith(".toml") or _TOML_TABLE.search(text):
        return _toml_tables(text, file, customs)
    try:
        return Tables(_csv_rows(text, file, customs), [], notes)
    except DelimitedTextError as error:
        raise MarketsFileError(f"{file}, line {error.line}: {error}") from error


def tables_of_form(rows: Sequence[Mapping[str, str]], name: str) -> Tables:
    """Return rows whose cells a person has typed into a form. Raises MarketsFileError."""
    customs = Customs(None, [], time.time_ns())
    found = [Row(values, Place(name, line), customs) for line, values in enumerate(rows, start=1)]
    for row in found:
        _require_known(row.values, OF_ROWS, row.place)
    return Tables(found, [], customs.notes)


def _text(content: bytes, file: str, notes: list[str]) -> str:
    try:
        return saved_text(content, file, notes)
    except TextFileError as error:
        raise MarketsFileError(str(error)) from error


def _csv_rows(text: str, file: str, customs: Customs) -> list[Row]:
    table = DelimitedText(text, ("event", "market"))
    heading, names = table.heading
    lines = list(table.whole_rows())
    customs.notes.extend(table.notes)
    columns, units, zones = read_headings(
        names, [fields for _, fields in lines], Place(file, heading), customs
    )
    found = [
        (line, {name: fields[index] for index, name in columns.items() if fields[index]})
        for line, fields in lines
    ]
    order = day_comes_first(values.get(name, "") for _, values in found for name in TIMES)
    numbers = [values.get(name, "") for _, values in found for name in _NUMBERS]
    thousands = "" if is_decimal_mark(table.thousands, numbers) else table.thousands
    customs = customs._replace(thousands=thousands, day_first=order, zones=zones, units=units)
    rows = []
    merged: dict[str, str] = {}
    for line, values in found:
        # A spreadsheet saves merged cells as one value above empty cells.
        whole = values if "event" in values else merged | values
        merged = {name: value for name, value in whole.items() if name not in _NOT_MERGED}
        rows.append(Row(whole, Place(file, line), customs))
    return rows


def _toml_tables(text: str, file: str, customs: Customs) -> Tables:
    try:
        document = parse_toml(text, parse_float=Decimal)
    except tomllib.TOMLDecodeError as error:
        raise MarketsFileError(f"{file} is not valid TOML: {toml_fault(text, error)}") from error
    places = _places(text, file)
    top = places[""][0]
    _require_known(document, OF_THE_FILE, top)
    for name in ("defaults", "resolvers", "maker"):
        if not isinstance(document.setdefault(name, {}), dict):
            raise top.error(name, f"write it as a table: [{name}]")
    of_defaults = places.get("defaults", [top])[0]
    _require_known(document["defaults"], {*OF_ROWS, *OF_SERIES, *OF_MATCHES}, of_defaults)
    defaults = {"timezone": document.get("timezone", ""), **document["defaults"]}

    def rows(name: str, columns: Collection[str]) -> list[Row]:
        tables = document.get(name, [])
        if not isinstance(tables, list) or not all(isinstance(one, dict) for one in tables):
            raise top.error(name, f"begin each entry with [[{name}]]")
        own = places.get(name, [])
        if len(own) != len(tables):  # Such as inline tables, which have no headers.
            own = [Place(file, top.lines.get(name, 1))] * len(tables)
        found = []
        for values, place in zip(tables, own, strict=True):
            _require_known(values, columns, place)
            lines = {**top.lines, **of_defaults.lines, **place.lines}
            found.append(Row(defaults | values, Place(file, place.line, lines), customs))
        return found

    markets, series = rows("markets", OF_ROWS), rows("series", OF_SERIES)
    matches = rows("matches", OF_MATCHES)
    used = {*(OF_ROWS if markets else ()), *(OF_SERIES if series else ())}
    used.update(OF_MATCHES if matches else ())
    kind = "rows" if markets else "series" if series else "matches"
    customs.notes.extend(
        f"{of_defaults.of(name)}: it is not used, because {kind} have no such key"
        for name in document["defaults"]
        if name not in used
    )
    of_programs = document["resolvers"], document["maker"]
    return Tables(markets, series, customs.notes, *of_programs, matches, _parlays(document, top))


def _parlays(document: Mapping[str, object], top: Place) -> ParlaySettings | None:
    if (table := document.get("parlays")) is None:
        return None
    if not isinstance(table, dict):
        raise top.error("parlays", "write it as a table: [parlays]")
    try:
        return parlay_settings(table)
    except ValueError as error:
        raise top.error("parlays", str(error)) from error


def _require_known(table: Mapping[str, object], known: Collection[str], place: Place) -> None:
    for name in table:
        if name not in known:
            similar = get_close_matches(name.lower(), known, 1)
            hint = f"is it {similar[0]}?" if similar else f"there are {', '.join(sorted(known))}"
            raise place.error(name, f"there is no such key here; {hint}")


def _places(text: str, file: str) -> dict[str, list[Place]]:
    """Return the lines of the tables of a valid document and of their keys; tomllib has none."""
    top: dict[str, int] = {}
    places = {"": [Place(file, 1, top)]}
    lines = top
    bare = _TEXT_OR_COMMENT.sub(lambda one: "\n" * one[1].count("\n") if one[1] else one[0], text)
    for number, line in enumerate(bare.split("\n"), start=1):
        if header := _HEADER.fullmatch(line):
            top.setdefault(header[1], number)
            if header[2]:
                lines[header[2]], lines = number, {}
            else:
                lines = {}
                places.setdefault(header[1], []).append(Place(file, number, lines))
        elif key := _KEY.match(line):
            lines.setdefault(key[1], number)
    return places
