"""The columns of rows and series, which mean the same in CSV and TOML."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta, tzinfo
from decimal import Decimal
from pathlib import Path
from typing import Final, NamedTuple, cast
from unicodedata import normalize
from zoneinfo import ZoneInfo

from quorumbook.cluster.runtime.catalogue.external_ids import checked_id
from quorumbook.cluster.runtime.parsing.ambiguity import AmbiguousError
from quorumbook.cluster.runtime.parsing.titles import check_title, name_key
from quorumbook.cluster.runtime.parsing.written_times import (
    in_zone,
    moment_of,
    nanoseconds_of,
    offset_text,
    written_time,
    written_zone,
)
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.model import HOUR_NS, SHORT_DELAY_NS, Place, Terms, Texts
from quorumbook.cluster.services.markets.second_source import check_second
from quorumbook.cluster.services.markets.secret_addresses import without_keys
from quorumbook.cluster.services.markets.source import check_source, parse_source
from quorumbook.config.text_files import parse_toml
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

TIMES: Final = ("opens", "closes", "starts")
FIRST_TITLES: Final = ("event_was", "market_was")
EXTERNAL_IDS: Final = ("event_external_id", "external_id")
ADDRESSES: Final = ("https://", "http://")
NOT_FROM_A_PAGE: Final = "the desk reads no picture and no feed: use `quorumbook market import`"
_FINE_TICK: Final = 10
_LINE_MAX: Final = 500
_TEXT_MAX: Final = 20_000
_SHEET_ERROR: Final = re.compile(r"#(?:N/A|REF!|VALUE!|NAME\?|DIV/0!|NUM!|ERROR!|#{3,})")
_LATER: Final = re.compile(r"in\s+(.+)", re.IGNORECASE)
_GMT: Final = re.compile(r"\bgmt\)?$", re.IGNORECASE)
_NOTHING: Final = {"-", "\u2013", "\u2014", "n/a", "na", "null", "nan", "never"}
_TEXTS: Final = {"event", "market", "name", "title", "category"}
"""Here, NA may be North America."""


class Customs(NamedTuple):
    """How one file writes its values."""

    folder: Path | None
    """Where its pictures are. None for what a page sends, which may name no file and no feed."""
    notes: list[str]
    """Collects what was assumed about the file."""
    now_ns: int
    """When the file was read."""
    thousands: str = ""
    day_first: bool | None = None
    zones: Mapping[str, tzinfo] = {}
    """By column, from headings such as `closes (ET)`."""
    units: Mapping[str, str] = {}
    """By column, from headings such as `fees (%)`."""
    is_in_use: bool = False
    """Whether markets of this file may have been sold already; see `read_markets_file`."""

    def doubt(self, place: Place, column: str, reason: str) -> None:
        """Refuse what earlier releases have accepted. In a file that is in use, only note it."""
        if not self.is_in_use:
            raise place.error(column, reason)
        self.notes.append(f"{place.of(column)} is read as before, and no import takes it: {reason}")


@dataclass(frozen=True, slots=True)
class Row:
    """The cells of a market or a series. Its methods raise MarketsFileError."""

    values: Mapping[str, object]
    place: Place
    customs: Customs

    def text(self, column: str, most: int = _TEXT_MAX) -> str:
        """Return a cell as text, "" if it is empty."""
        value = self.values.get(column, "")
        if isinstance(value, dict | list):
            raise self.place.error(column, "this takes one value, not a table or a list")
        text = value.isoformat() if isinstance(value, date) else str(value).strip()
        if _SHEET_ERROR.fullmatch(text):
            raise self.place.error(column, f"{text} is an error of the spreadsheet")
        if "\0" in text:
            raise self.place.error(column, "the text has a character with the number 0")
        if len(text) > most:
            raise self.place.error(column, f"it has {len(text):,} characters; it may have {most:,}")
        return "" if column not in _TEXTS and text.casefold() in _NOTHING else text

    def read[T](self, column: str, reader: Callable[[str], T], default: T) -> T:
        """Return what `reader` finds in a cell, or `default` if it is empty."""
        text = self.text(column)
        try:
            return reader(text) if text else default
        except AmbiguousError as error:
            self.customs.doubt(self.place, column, f"{error}{_sold_with(error.earlier)}")
            return cast("T", error.earlier)
        except ValueError as error:
            raise self.place.error(column, str(error)) from error

    def measure[T](self, column: str, reader: Callable[[str, str], T], default: T) -> T:
        """Like `read`, with the unit of the column's heading."""
        unit = self.customs.units.get(column, "")
        return self.read(column, lambda text: reader(text, unit), default)

    def title(self, column: str) -> str:
        """Return a title, which must be there, as one line."""
        title = " ".join(normalize("NFC", self.text(column)).split())
        if not name_key(title):
            raise self.place.error(column, "it is empty")
        self.read(column, lambda _: check_title(title), None)
        return title

    def first_title(self, column: str) -> str:
        """Return the title with which the event or the market was created."""
        if self.customs.folder is None and self.text(f"{column}_was"):
            raise self.place.error(
                f"{column}_was", "only `quorumbook market import` changes titles"
            )
        return self.title(f"{column}_was" if self.text(f"{column}_was") else column)

    def external_id(self, column: str) -> str:
        """Return an ID, or ""."""
        text = str(self.values.get(column, "")).strip()
        try:
            return checked_id(text) if text else ""
        except ValueError as error:
            if text.casefold() not in _NOTHING:
                self.customs.doubt(self.place, column, str(error))
            return ""

    def zone(self) -> tzinfo | None:
        """Return the time zone, if the row or the file names one."""
        zone = self.read("timezone", written_zone, None)
        if zone and str(zone).startswith(("Etc/GMT+", "Etc/GMT-")):
            self.customs.notes.append(
                f"{zone} is {offset_text(zone)}: these names have the opposite sign"
            )
        return zone

    def time(self, column: str) -> int:
        """Return a time in ns, 0 for none."""
        moment = self.moment(column)
        return nanoseconds_of(moment) if moment else 0

    def moment(self, column: str) -> datetime | None:
        """Return a time in the zone in which it is written."""
        return self.read(column, lambda text: self._moment(column, text), None)

    def spans(self) -> dict[str, str]:
        """Return the times that count from now, as they are written."""
        return {name: self.text(name) for name in TIMES if _LATER.fullmatch(self.text(name))}

    def omits(self, column: str) -> bool:
        """Return whether a cell is empty. Unlike a dash, `never` is a choice."""
        is_never = str(self.values.get(column, "")).strip().casefold() == "never"
        return not (is_never or self.text(column))

    def thresholds(self) -> tuple[Decimal, ...]:
        """Return the numbers of `above`."""
        given = self.values.get("above")
        if not isinstance(given, list):
            given = [given] if self.text("above") else []
        try:
            numbers = [self._number(one).normalize() for one in given]
        except ValueError as error:
            raise self.place.error("above", str(error)) from error
        return tuple(dict.fromkeys(Decimal(f"{one:f}") for one in numbers))

    def terms(self, *, is_short: bool = False) -> Terms:
        """Return how the market trades and resolves. A short one with a maker gets a delay."""
        usual, thousands = Terms(), self.customs.thousands
        price = self.measure("price", cells.read_price, None)
        liquidity = self.measure(
            "liquidity", lambda text, unit: cells.read_money(text, thousands, unit), 0
        )
        # At 0.01 the usual tick has no lower price, so the market maker could quote only one side.
        is_extreme = liquidity and price and min(price, PRICE_SCALE - price) < 2 * usual.tick
        delay_ns = SHORT_DELAY_NS if is_short and liquidity else 0
        return Terms(
            self.measure("tick", cells.read_tick, _FINE_TICK if is_extreme else usual.tick),
            *self.measure("fees", cells.read_fees, (0, 0)),
            challenge_ns=self.measure("challenge", cells.read_challenge, usual.challenge_ns),
            quorum=self.read("quorum", cells.read_quorum, usual.quorum),
            price=price,
            liquidity=liquidity,
            is_challenge_given=bool(self.text("challenge")),
            taker_delay_ns=self.measure("taker_delay", cells.read_taker_delay, delay_ns),
            min_lots=self.read("min_shares", lambda text: cells.read_shares(text, thousands), 0),
            min_value=self.measure(
                "min_value", lambda text, unit: cells.read_money(text, thousands, unit), 0
            ),
            is_minimum_given=bool(self.text("min_shares")),
        )

    def source(self, *, needs_start: bool = False) -> Mapping[str, object] | None:
        """Return the source that resolvers read; None if `source` is only a text for people."""
        table = self._source_table()
        if table is None:
            return None
        if self.customs.folder is None:
            raise self.place.error("source", NOT_FROM_A_PAGE)
        table = {key: value for key, value in table.items() if key not in {"name", "link"}}
        try:
            check_source(table, needs_start=needs_start)
            check_second(table, needs_start=needs_start)
        except ValueError as error:
            raise self.place.error("source", str(error)) from error
        return table

    def texts(self) -> Texts:
        """Return what the catalogue shows."""
        if (source := self.source()) is None:
            name = self.text("source", _LINE_MAX)
            link = name if name.startswith(ADDRESSES) and " " not in name else ""
        else:
            table, parsed = self._source_table() or {}, parse_source(source)
            name, link = str(table.get("name", parsed.label)), str(table.get("link", parsed.link))
            if link and not link.startswith(ADDRESSES):
                raise self.place.error("source", "its link begins with https:// or http://")
        picture = self.text("picture")
        if picture and self.customs.folder is None:
            raise self.place.error("picture", NOT_FROM_A_PAGE)
        if self.customs.folder and picture and not picture.startswith(ADDRESSES):
            path = Path(picture.removeprefix("file://").replace("\\", "/")).expanduser()
            picture = str(self.customs.folder / path)
        category = self.text("category", _LINE_MAX)
        name, link = without_keys(name), link if without_keys(link) == link else ""
        return Texts(category, self.text("description"), self.text("rules"), name, link, picture)

    def _moment(self, column: str, text: str) -> datetime:
        if later := _LATER.fullmatch(text):
            return moment_of(self._later(later[1]), UTC)
        written, notes = written_time(text, day_first=self.customs.day_first), self.customs.notes
        zones = [one for one in (self.zone(), self.customs.zones.get(column)) if one]
        if written.tzinfo is None and not zones:
            notes.append(
                "times without a zone are read as UTC; `timezone` in the file names another"
            )
        moment = in_zone(written, zones[0] if zones else UTC)
        if any(written.replace(tzinfo=written.tzinfo or one) != moment for one in zones[1:]):
            reason = f"its heading says {zones[1]}, and `timezone` says {zones[0]}"
            raise AmbiguousError(reason, moment)
        says_gmt = _GMT.search(text if written.tzinfo else self.text("timezone"))
        if says_gmt and moment.astimezone(ZoneInfo("Europe/London")).dst() != timedelta():
            notes.append("GMT is read as UTC, also in summer; British time is Europe/London")
        return moment

    def _later(self, span: str) -> int:
        """Return the time a span from now. Spans of an hour or more end at a full hour."""
        if "period" in self.values or self._source_table() is not None:
            raise ValueError("all programs must read the same time here; write a date")
        span_ns = cells.read_span(span.lower() if self.customs.is_in_use else span)
        step = HOUR_NS if span_ns >= HOUR_NS else NANOSECONDS_PER_SECOND
        return -(-(self.customs.now_ns + span_ns) // step) * step

    def _source_table(self) -> Mapping[str, object] | None:
        value = self.values.get("source")
        if isinstance(value, dict):
            return value
        return self.read("source", _inline_table, None)

    def _number(self, value: object) -> Decimal:
        if isinstance(value, Decimal) and value.is_finite():
            return value
        return cells.read_number(str(value), self.customs.thousands)


def _inline_table(text: str) -> Mapping[str, object] | None:
    """Return the table in a cell such as `{ chainlink = "0x..." }`; None for other text."""
    if not text.startswith("{"):
        return None
    table: Mapping[str, object] = parse_toml(f"source = {text}", parse_float=Decimal)["source"]
    return table


def _sold_with(earlier: object) -> str:
    """Return the end of a message, with the time that keeps the terms of a sold market."""
    if not isinstance(earlier, datetime):
        return ""
    return f". A market that is sold already must keep {earlier.isoformat(' ')}"
