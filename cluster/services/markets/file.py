"""Reads a markets file: CSV with a row for each market, or TOML with rows and series."""

import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import astuple, dataclass, field, replace
from datetime import UTC, tzinfo
from decimal import Decimal
from pathlib import Path
from typing import Final
from zoneinfo import ZoneInfo

from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX
from quorumbook.cluster.runtime.parsing.titles import check_title, log_name, name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.runtime.parsing.written_times import offset_text, region_of
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.columns import EXTERNAL_IDS, NOT_FROM_A_PAGE, Row
from quorumbook.cluster.services.markets.ladders import read_ladder
from quorumbook.cluster.services.markets.maker_settings import MakerSettings, maker_settings
from quorumbook.cluster.services.markets.model import (
    HOUR_NS,
    SHORT_NS,
    EventPlan,
    MarketPlan,
    MarketsFileError,
    Rule,
    Texts,
)
from quorumbook.cluster.services.markets.programs import record_of
from quorumbook.cluster.services.markets.series import Series
from quorumbook.cluster.services.markets.short_periods import short_periods
from quorumbook.cluster.services.markets.sports.parlay_settings import NO_ODDS, ParlaySettings
from quorumbook.cluster.services.markets.sports.table import Matches, read_matches
from quorumbook.cluster.services.markets.tables import (
    Tables,
    read_tables,
    tables_in,
    tables_of_form,
)
from quorumbook.cluster.services.markets.tournaments import as_tournament
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_SERIES_NAME: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,23}")
_UNKNOWN_PLACEHOLDER: Final = re.compile(r"\{(?!(?:start|end|above)[:}])\w+(?::[^{}]*)?\}")
_PERIODS_AHEAD_MAX: Final = 1_000
_PERIOD_DAYS_MAX: Final = 366
_ERRORS_MAX: Final = 10
_FORM: Final = "the form"
_SAMPLE_PRICE: Final = Decimal(100_000)
_SAMPLE_NS: Final = 1_790_121_600 * NANOSECONDS_PER_SECOND
"""A Wednesday in September, so a title has the longest names of a day and a month."""


@dataclass(frozen=True, slots=True)
class MarketsFile:
    """All that a file says."""

    path: Path
    """Absolute."""
    events: tuple[EventPlan, ...] = ()
    series: tuple[Series, ...] = ()
    resolvers: Mapping[str, object] = field(default_factory=dict)
    maker: Mapping[str, object] = field(default_factory=dict)
    notes: tuple[str, ...] = ()
    """What was assumed about the file, or not used."""
    record: bytes = field(default=b"", compare=False)
    """Its path and hash, from just before it was read."""
    matches: tuple[Matches, ...] = ()
    parlays: ParlaySettings | None = None

    @property
    def has_legs(self) -> bool:
        """Whether the maker quotes any match by outside odds, as parlays need."""
        return any(one.odds and one.terms.liquidity for one in self.matches)

    @property
    def follows_prices(self) -> bool:
        """Whether the maker reads the source of any row or series."""
        settings = maker_settings(self.maker)
        events = (*self.events, *(series.event(_SAMPLE_NS) for series in self.series))
        return any(settings.follows(event, plan) for event in events for plan in event.markets)

    @property
    def templates(self) -> list[Series | Matches]:
        """What the scheduler creates markets from."""
        return [*self.series, *self.matches]


def read_markets_file(
    path: Path, *, is_in_use: bool = False, folder: Path | None = None
) -> MarketsFile:
    """Return the content of a file. Raises MarketsFileError, which names the first bad rows.

    Programs that serve sold markets give `is_in_use`. An ambiguous value then has the meaning that
    earlier releases gave it, with a note, so that an upgrade leaves no market without resolvers.
    Pictures are in `folder`, by default beside the file.
    """
    record = record_of(path.absolute())
    return _content(read_tables(path, is_in_use=is_in_use, folder=folder), path, record)


def read_form(rows: Sequence[Mapping[str, str]], name: str = _FORM) -> MarketsFile:
    """Return what a file with these rows says. Raises MarketsFileError, like that file would."""
    return _content(tables_of_form(rows, name), Path(name), b"")


def read_upload(name: str, content: bytes) -> MarketsFile:
    """Return what a file from a browser says. It may name nothing that this computer would read.

    Raises MarketsFileError.
    """
    tables = tables_in(content, name, None)
    if templates := [*tables.series, *tables.matches]:
        raise templates[0].place.error("name", NOT_FROM_A_PAGE)
    return _content(tables, Path(name), b"")


def _content(tables: Tables, path: Path, record: bytes) -> MarketsFile:
    if not tables.rows and not tables.series and not tables.matches:
        raise MarketsFileError(f"{path} has no markets")
    errors: list[str] = []
    grouped: dict[tuple[str, str], list[tuple[Row, MarketPlan]]] = {}
    for row in tables.rows:
        try:
            key = name_key(row.title("event")), row.external_id("event_external_id")
            grouped.setdefault(key, []).append((row, _market(row)))
        except MarketsFileError as error:
            errors.append(str(error))
    if errors:
        distinct = list(dict.fromkeys(errors))
        more = len(distinct) - _ERRORS_MAX
        raise MarketsFileError(
            "; ".join(distinct[:_ERRORS_MAX]) + (f"; and {more} more rows" if more > 0 else "")
        )
    _join_partly_identified(grouped)
    _require_distinct_ids(grouped)
    events = tuple(
        as_tournament(_with_ids(_event(rows), [row for row, _ in rows]), [row for row, _ in rows])
        for rows in grouped.values()
    )
    _require_distinct(events)
    series: dict[str, Series] = {}
    for row in tables.series:
        one = _series(row)
        if series.setdefault(one.name, one) is not one:
            raise row.place.error("name", f"line {series[one.name].place.line} has this name too")
    markets = [market for event in events for market in event.markets]
    samples = [one.event(_SAMPLE_NS).markets[0] for one in series.values()]
    _check_following(list(series.values()), maker_settings(tables.maker))
    _check_quotas(tables, events, list(series.values()))
    of_maker = maker_settings(tables.maker).notes(markets, samples, time.time_ns())
    coming = [one for one in markets if one.closes_ns > time.time_ns()]
    notes = tuple(dict.fromkeys([*tables.notes, *of_maker, *short_periods([*coming, *samples])]))
    file = MarketsFile(
        path.absolute(),
        events,
        tuple(series.values()),
        tables.resolvers,
        tables.maker,
        notes,
        record,
        _matches(tables.matches, series),
        tables.parlays,
    )
    if file.parlays and not file.has_legs:
        raise MarketsFileError(f"{path}: {NO_ODDS}")
    return file


def _matches(rows: Sequence[Row], series: Mapping[str, Series]) -> tuple[Matches, ...]:
    found: dict[str, Matches] = {}
    for one in map(read_matches, rows):
        if (other := series.get(one.name) or found.setdefault(one.name, one)) is not one:
            raise one.place.error("name", f"line {other.place.line} has this name too")
    return tuple(found.values())


def _market(row: Row) -> MarketPlan:
    title = row.title("market")
    opens, closes, starts = row.time("opens"), row.time("closes"), row.time("starts")
    if closes and closes <= opens:
        raise row.place.error("closes", "it is not after `opens`")
    if closes and starts > closes:
        raise row.place.error("starts", "it is after `closes`")
    above, rule = row.thresholds(), None
    source = row.source(needs_start=not above)
    if len(above) > 1:
        raise row.place.error("above", "a market has one threshold; write a row for each")
    if above and source is None:
        raise row.place.error("above", "it needs a `source` that resolvers can read")
    if source is not None:
        if not closes:
            raise row.place.error("closes", "resolvers read the source at this time; give one")
        if not above and not (starts or opens):
            raise row.place.error("above", "give a threshold, or `starts` to compare two times")
        tie = row.read("ties", cells.read_tie, 0 if above else cells.read_tie("yes"))
        threshold, is_tie_given = above[0] if above else None, bool(row.text("ties"))
        rule = Rule(source, threshold, tie, starts or opens, closes, is_tie_given)
    elif row.text("ties"):
        row.customs.notes.append("`ties` is not used without a `source` that resolvers can read")
    name = log_name(plain_name(row.first_title("market")))
    plan = MarketPlan(name, title, row.terms(), opens, closes, starts, row.texts(), rule, row.place)
    omitted = frozenset(filter(row.omits, ("closes", "taker_delay")))
    return replace(plan, spans=row.spans(), omitted=omitted)


def _event(rows: Sequence[tuple[Row, MarketPlan]]) -> EventPlan:
    first = rows[0][0]
    exclusive: bool | None = None
    seen: dict[str, Row] = {}
    for row, market in rows:
        for key in (name_key(market.title), name_key(market.name)):
            if (other := seen.setdefault(key, row)) is not row:
                advice = "; to list it twice, give each row an `event_external_id`"
                advice *= bool(row.external_id("external_id"))
                raise row.place.error(
                    "market", f"line {other.place.line} has this market too{advice}"
                )
        own = row.read("exclusive", cells.read_flag, exclusive)
        if exclusive is not None and own != exclusive:
            raise row.place.error("exclusive", "an earlier row of this event says otherwise")
        exclusive = own
    if exclusive and len(rows) == 1:
        raise first.place.error(
            "exclusive", "the only market of an exclusive event could only resolve to YES"
        )
    # What the first row says is about the whole event, unless another row says something else.
    columns = zip(*(astuple(market.texts) for _, market in rows), strict=True)
    shared = Texts(*(texts[0] if set(texts) <= {texts[0], ""} else "" for texts in columns))
    category = next((one.texts.category for _, one in rows if one.texts.category), "")
    markets = tuple(replace(market, texts=_completed(market.texts, shared)) for _, market in rows)
    title = first.title("event")
    texts = replace(shared, category=category)
    return EventPlan(_event_name([row for row, _ in rows]), title, bool(exclusive), markets, texts)


def _with_ids(event: EventPlan, rows: Sequence[Row]) -> EventPlan:
    """Return an event with its external IDs. One that has a single market shares that ID."""
    given = [(row, name) for row in rows for name in EXTERNAL_IDS if row.external_id(name)]
    if not given:
        return event
    if event.name.endswith(LINES_SUFFIX) or any(market.rule for market in event.markets):
        row, column = given[0]
        row.customs.notes.append(
            f"{row.place.of(column)}: it is not used, because an event that a feed decides, and "
            "the lines of a match, are known by their titles"
        )
        return event
    markets = tuple(
        replace(market, external_id=row.external_id("external_id"))
        for market, row in zip(event.markets, rows, strict=True)
    )
    shared = markets[0].external_id if len(markets) == 1 else ""
    own = rows[0].external_id("event_external_id")
    return replace(event, markets=markets, external_id=own or shared)


def _join_partly_identified(grouped: dict[tuple[str, str], list[tuple[Row, MarketPlan]]]) -> None:
    """Refuse a title that has an event's ID in only some rows. In use, they stay one event."""
    for title, event_id in list(grouped):
        if event_id and (without := grouped.get((title, ""))):
            rows, row = grouped.pop((title, event_id)), without[0][0]
            reason = f"line {rows[0][0].place.line} gives this title an ID, so this row needs it"
            row.customs.doubt(row.place, "event_external_id", reason)
            grouped[title, ""] = sorted([*without, *rows], key=lambda one: one[0].place.line)


def _require_distinct_ids(grouped: Mapping[tuple[str, str], list[tuple[Row, MarketPlan]]]) -> None:
    seen: dict[tuple[str, str], Row] = {}

    def claim(row: Row, subject: str, column: str) -> None:
        text = row.external_id(column)
        if text and (other := seen.setdefault((subject, text), row)) is not row:
            reason = f"line {other.place.line} gives this ID to another {subject}"
            row.customs.doubt(row.place, column, reason)

    for (_, event_id), rows in grouped.items():
        first = rows[0][0]
        if event_id or len(rows) == 1:
            claim(first, "event", "event_external_id" if event_id else "external_id")
        for row, _ in rows:
            claim(row, "market", "external_id")


def _event_name(rows: Sequence[Row]) -> str:
    """Return the name in the log. One row is enough to give the event's first title."""
    named = [row for row in rows if row.text("event_was")] or rows
    first = named[0].first_title("event")
    for row in named:
        if name_key(row.first_title("event")) != name_key(first):
            raise row.place.error("event_was", "an earlier row of this event says otherwise")
    return log_name(plain_name(first))


def _require_distinct(events: Sequence[EventPlan]) -> None:
    seen: dict[tuple[str, str], EventPlan] = {}
    for event in events:
        if (other := seen.setdefault(event.identity, event)) is not event:
            line = other.markets[0].place.line
            raise event.markets[0].place.error("event", f"line {line} gives it another title")


def _completed(own: Texts, shared: Texts) -> Texts:
    pairs = zip(astuple(own), astuple(shared), strict=True)
    return Texts(*(text or usual for text, usual in pairs))


def _series(row: Row) -> Series:
    name, period_ns = row.title("name"), row.read("period", _read_span, 0)
    if not _SERIES_NAME.fullmatch(name):
        raise row.place.error("name", "write up to 24 small letters, digits and hyphens")
    if not 0 < period_ns <= _PERIOD_DAYS_MAX * 24 * HOUR_NS:
        raise row.place.error("period", "give one from 1s to 366d, such as 5m or 1h")
    usual_ahead = max(3 * period_ns, min(HOUR_NS // 4, 30 * period_ns))
    ladder = read_ladder(row)
    series = Series(
        name,
        row.title("title"),
        period_ns,
        up_or_down=row.read("rule", _is_up_or_down, default=False),
        above=row.thresholds(),
        tie_price=row.read("ties", cells.read_tie, None),
        source=row.source(needs_start=not row.thresholds()),
        terms=row.terms(is_short=period_ns <= SHORT_NS),
        texts=row.texts(),
        lead_ns=row.read("lead", _read_span, 0),
        ahead_ns=row.read("ahead", _read_span, usual_ahead),
        first_ns=row.time("first"),
        last_ns=row.time("last"),
        zone=_zone_of_series(row, period_ns),
        place=row.place,
        ladder=ladder,
    )
    if ladder:
        _check_ladder(series)
        # The example has as many digits as the price of a bitcoin, or of a coin with such a step.
        series = series.around(_SAMPLE_PRICE if ladder.is_percent else 200 * ladder.step)
    _check_series(series)
    _check_texts(series)
    if next(series.starts(row.customs.now_ns, 1 << 63), None) is None:
        row.customs.notes.append(f"{row.place.of('last')}: the series {name} has ended")
    return series


def _read_span(text: str) -> int:
    return cells.read_span(text, most_days=_PERIOD_DAYS_MAX)


def _zone_of_series(row: Row, period_ns: int) -> tzinfo:
    """Return a zone that is right in every season, because a series runs through all of them."""
    zone, is_whole_days = row.zone(), period_ns % (24 * HOUR_NS) == 0
    if zone is None:
        first = row.moment("first")
        named = first and first.tzinfo and (region_of(first.tzinfo) or first.tzinfo)
        if is_whole_days and isinstance(named, ZoneInfo):
            row.customs.notes.append(
                f"{row.place.of('first')}: periods keep their hour in UTC; with timezone = "
                f'"{named}", they follow the clocks there'
            )
        return UTC
    region = region_of(zone)
    if region and is_whole_days:
        row.customs.doubt(
            row.place,
            "timezone",
            f"{zone} holds for only a part of the year; write {region} to follow the clocks "
            f"there, or {offset_text(zone)} to keep the same hour in UTC, as periods have that "
            "are sold already",
        )
        return zone
    return region or zone  # For shorter periods, it only decides how texts show a time.


def _is_up_or_down(text: str) -> bool:
    words = re.findall(r"[a-z]+", text.casefold())
    if words not in (["up", "or", "down"], ["up", "down"], ["above"]):
        raise ValueError(f'{text!r} is not "up or down"; for a threshold, give `above`')
    return words != ["above"]


def _check_ladder(series: Series) -> None:
    assert series.ladder is not None
    error, key = series.place.error, "ranges" if series.ladder.has_ranges else "strikes"
    if series.above or series.up_or_down:
        raise error(key, "it takes the place of `above` and `rule`; remove one")
    if series.source is None:
        raise error(key, "it needs a `source` that the scheduler can read the price from")
    if series.ladder.has_ranges and series.tie_price is not None:
        raise error("ties", "a price on a boundary belongs to the range above it; remove this key")
    if series.terms.price is not None:
        raise error("price", "the maker follows the source here; remove this key")


def _check_following(series: Sequence[Series], maker: MakerSettings) -> None:
    """From even prices, whoever sees the source would take a ladder's whole subsidy."""
    for template in series:
        event = template.event(_SAMPLE_NS)
        is_quoted = template.ladder and template.terms.liquidity
        if is_quoted and not maker.follows(event, event.markets[0]):
            raise template.place.error(
                "liquidity",
                "the maker must follow the price: write follow = true under [maker], and use a "
                "source that has a value for each time of day",
            )


def _check_quotas(tables: Tables, events: Sequence[EventPlan], series: Sequence[Series]) -> None:
    """Following may use up a key's quota and delay results, and not following gives cash away."""
    settings, now_ns = maker_settings(tables.maker), time.time_ns()
    coming = [
        (event, plan) for event in events for plan in event.markets if plan.closes_ns > now_ns
    ]
    samples = [template.event(_SAMPLE_NS) for template in series]
    for event, plan in (*coming, *((sample, sample.markets[0]) for sample in samples)):
        if settings.is_undecided(event, plan):
            [*tables.rows, *tables.series][0].customs.doubt(
                plan.place,
                "source",
                "it has a key, whose quota the maker could use up. Under [maker], write follow = "
                "true and a `poll` that the quota allows. With follow = false, whoever sees the "
                "price takes the liquidity",
            )


def _check_series(series: Series) -> None:
    error = series.place.error
    if series.up_or_down and series.above:
        raise error("above", '"up or down" compares with the start of the period; remove one')
    if series.source is not None and not (series.up_or_down or series.above or series.ranges):
        raise error("rule", 'resolvers need rule = "up or down", or a threshold in `above`')
    if series.first_ns % NANOSECONDS_PER_SECOND:
        raise error("first", "it is not a whole second")
    if series.last_ns and series.last_ns < series.first_ns:
        raise error("last", "it is before `first`")
    if not series.ahead_ns:
        raise error("ahead", "markets must be created before they open")
    if series.ahead_ns + series.lead_ns > _PERIODS_AHEAD_MAX * series.period_ns:
        column = "ahead" if series.ahead_ns > series.lead_ns else "lead"
        raise error(column, f"it is more than {_PERIODS_AHEAD_MAX:,} periods")


def _check_texts(series: Series) -> None:
    error, texts = series.place.error, series.texts
    templates = {"title": series.title, "description": texts.description, "rules": texts.rules}
    for column, text in templates.items():
        if found := _UNKNOWN_PLACEHOLDER.search(text):
            raise error(column, f"{found[0]} is not {{start}}, {{end}} or {{above}}")
        if "{above" in text and not series.above:
            raise error(column, "it has {above}, but the series has no `above`")
    try:
        sample = series.event(_SAMPLE_NS)
        for title in (sample.title, *(one.title for one in sample.markets)):
            check_title(title)
    except ValueError as reason:
        raise error("title", str(reason)) from reason
    if any(len(market.name) > NAME_SIZE for market in sample.markets):
        raise error("name", "it is too long for these thresholds; shorten it")
