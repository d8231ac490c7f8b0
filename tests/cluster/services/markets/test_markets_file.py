"""Markets files as people write and save them."""

import re
from datetime import datetime
from decimal import Decimal
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.maker.funding import Cash, shortage
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.model import HOUR_NS, MarketPlan, MarketsFileError, Terms
from quorumbook.cluster.services.markets.series import Series

FED = "Will the Fed cut rates by 25 basis points or more in January 2027?"
SERIES = '[[series]]\nname = "btc"\ntitle = "BTC at {end:%H:%M}"\nperiod = "1h"\n'


def read(folder: Path, text: str, name: str = "m.csv", encoding: str = "utf-8") -> MarketsFile:
    (folder / name).write_bytes(text.encode(encoding))
    return read_markets_file(folder / name)


def market_with(folder: Path, column: str, cell: str) -> MarketPlan:
    return read(folder, f'event,market,{column}\nE,M,"{cell}"\n').events[0].markets[0]


def series_with(folder: Path, lines: str, period: str = "1h") -> Series:
    return read(folder, SERIES.replace("1h", period) + lines, "m.toml").series[0]


def at(text: str) -> int:
    return nanoseconds_of(datetime.fromisoformat(text))


def test_event_and_market_are_enough(tmp_path: Path) -> None:
    (event,) = read(tmp_path, "event,market\nRain,Monday\nrain,Tuesday\n").events
    assert (event.title, event.exclusive) == ("Rain", False)
    assert [(one.name, one.opens_ns) for one in event.markets] == [("Monday", 0), ("Tuesday", 0)]
    assert event.markets[0].terms == Terms(tick=100, challenge_ns=HOUR_NS)


def test_long_titles_with_one_beginning_have_different_names(tmp_path: Path) -> None:
    (event,) = read(tmp_path, f"event,market\nFed,{FED}\nFed,{FED[:-2]}8?\n").events
    first, second = event.markets
    assert first.title == FED
    assert first.name != second.name
    assert len(first.name.encode()) <= 64


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_german_spreadsheet_means_the_same_as_toml(tmp_path: Path, encoding: str) -> None:
    sheet = (
        "Märkte 2027;;;;;;\r\n\r\n"
        " Event ;MARKET;Exclusive;Closes (Europe/Berlin);Price (%);Liquidity;Rules\r\n"
        'Finale;Köln;WAHR;03.04.2027 20:30;42,5;1.000;"Zwei\r\nZeilen"\r\n'
        ";Mainz;;;;;\r\n;;;;;;\r\n"
    )
    toml = (
        'timezone = "Europe/Berlin"\n[defaults]\nevent = "Finale"\nexclusive = true\n'
        'closes = 2027-04-03T20:30:00\nliquidity = 1000\nrules = "Zwei\\nZeilen"\n'
        '[[markets]]\nmarket = "Köln"\nprice = 0.425\n[[markets]]\nmarket = "Mainz"\n'
    )
    (event,) = read(tmp_path, sheet, encoding=encoding).events
    assert (event,) == read(tmp_path, toml, "m.toml").events
    assert [at_text(one.closes_ns) for one in event.markets] == ["2027-04-03T18:30:00Z"] * 2
    assert [one.terms.price for one in event.markets] == [4_250, None]
    assert event.markets[1].terms.liquidity == 1_000_000_000


@pytest.mark.parametrize(("title", "encoding"), [("Выборы", "cp1251"), ("Café", "mac_roman")])
def test_other_code_pages_are_refused(tmp_path: Path, title: str, encoding: str) -> None:
    with pytest.raises(MarketsFileError, match="line 2 is not UTF-8"):
        read(tmp_path, f"event,market\n{title},M\n", encoding=encoding)


@pytest.mark.parametrize(
    "cell",
    [
        "2027-01-31T14:00:00Z",
        "2027-01-31 14:00",
        "2027-01-31T15:00:00.000+01:00",
        "2027/01/31 16:00 UTC+2",
        "1/31/2027 2:00 PM",
        "1/31/27 9:00 AM ET",
        "31/01/2027 15:00 CET",
        "31.01.2027 15:00 (Europe/Berlin)",
        "31-Jan-2027 14:00",
        "January 31, 2027 at 6am PST",
        "Sun, 31 Jan 2027 14:00:00 +0000",
        "46418.58333333",
        "1801404000",
    ],
)
def test_times_are_read_in_many_forms(tmp_path: Path, cell: str) -> None:
    assert at_text(market_with(tmp_path, "closes", cell).closes_ns) == "2027-01-31T14:00:00Z"


def test_one_clear_date_shows_the_order_of_day_and_month(tmp_path: Path) -> None:
    file = read(tmp_path, "event,market,closes\nE,A,03/04/2027\nE,B,04/30/2027\n")
    assert at_text(file.events[0].markets[0].closes_ns) == "2027-03-04T00:00:00Z"
    assert "read as UTC" in file.notes[0]


@pytest.mark.parametrize(
    ("column", "cell", "terms"),
    [
        ("price", "40%", Terms(price=4_000)),
        ("price", "$0.40", Terms(price=4_000)),
        ("price", "0,4", Terms(price=4_000)),
        ("tick", "1,00E-03", Terms(tick=10)),
        ("tick", "0.1¢", Terms(tick=10)),
        ("fees", "1.5%", Terms(taker_fee_bps=150)),
        ("fees", "0.015", Terms(taker_fee_bps=150)),
        ("fees", "150 bps / 25", Terms(taker_fee_bps=150, maker_fee_bps=25)),
        ("challenge", "0", Terms(challenge_ns=0)),
        ("challenge", "1h 30m", Terms(challenge_ns=HOUR_NS * 3 // 2)),
        ("challenge", "48:00:00", Terms(challenge_ns=48 * HOUR_NS)),
        ("challenge (hours)", "2", Terms(challenge_ns=2 * HOUR_NS)),
        ("liquidity", "$1,250.50", Terms(liquidity=1_250_500_000)),
        ("Fees (%)", "2 / 0.5", Terms(taker_fee_bps=200, maker_fee_bps=50)),
        ("Fees [in percent]", "2 / 25 bps", Terms(taker_fee_bps=200, maker_fee_bps=25)),
        ("Fees %", "2", Terms(taker_fee_bps=200)),
        ("fee_bps", "2", Terms(taker_fee_bps=2)),
        ("Fees (taker / maker)", "2% / 0", Terms(taker_fee_bps=200)),
        ("Liquidity (cents)", "5000", Terms(liquidity=50_000_000)),
        ("Liquidity in cents", "$50", Terms(liquidity=50_000_000)),
        ("Liquidity (optional)", "50 USDC", Terms(liquidity=50_000_000)),
        ('"Liquidity\n(cents)"', "5000", Terms(liquidity=50_000_000)),
        ("Price (%)", "$0.40", Terms(price=4_000)),
        ("Price (YES)", "40c", Terms(price=4_000)),
        ("Tick (cent)", "1", Terms(tick=100)),
        ("challenge_days", "2", Terms(challenge_ns=48 * HOUR_NS)),
        ("challenge", "30M", Terms(challenge_ns=HOUR_NS // 2)),
    ],
)
def test_terms_are_read_with_units(tmp_path: Path, column: str, cell: str, terms: Terms) -> None:
    assert market_with(tmp_path, column, cell).terms == terms


@pytest.mark.parametrize(
    ("column", "cell", "reason"),
    [
        ("closes", "03/04/2027", "which is the day"),
        ("closes", "January 2027", "is not a time"),
        ("closes", "2027-03-28 02:30 Europe/Berlin", "the clocks"),
        ("closes", "2027-01-31 14:00 CST", "not a time zone"),
        ("closes", "2027-07-21 20:00 CET", "write Europe/Berlin for .* or [+]01:00"),
        ("closes", "2027-01-21 20:00 EDT", "do not show EDT"),
        ("closes", "2027-01-21 20:00 AEST", "do not show AEST"),
        ("closes", "2027-01-21 20:00 +01:75", "not a time zone"),
        ("fees", "2 / 0.5%", "give each fee its unit"),
        ("fees", "2c", "in % or bps"),
        ("fees", "$0.02", "in % or bps"),
        ("tick", "$1", "does not divide"),
        ("challenge", "1M", "minutes or months"),
        ("liquidity", "50 EUR", "in USDC or cents"),
        ("liquidity", "5k", "in USDC or cents"),
        ("price", "40", "like 0.4 or 40%"),
        ("tick", "0.03", "does not divide"),
        ("fees", "0.5", "two ways"),
        ("challenge", "60", "not a duration"),
        ("liquidity", "1.000", "two ways"),
        ("liquidity", "#REF!", "error of the spreadsheet"),
        ("exclusive", "yes", "only market"),
    ],
)
def test_bad_cell_names_line_and_column(
    tmp_path: Path, column: str, cell: str, reason: str
) -> None:
    with pytest.raises(MarketsFileError, match=f"m.csv, line 2, column {column}: .*{reason}"):
        market_with(tmp_path, column, cell)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("event,market\nE,M\nE,m\n", "line 3, column market: line 2 has this market too"),
        ("event,market\nE,M\nExported today\n", "line 3, column market: it is empty"),
        (f"event,market\nE,{'x' * 301}\n", "line 2, column market: the title has 301"),
        ("event,market,liqudity\nE,M,5\n", "line 1, column liqudity: .* is it liquidity"),
        ('event,market,rules,price\nE,M,"a\nb",7\nE,N,,8\n', "line 2, column price.*line 4, "),
        ('[[markets]]\nevent = "E"\nmarket = "M"\n\nprice = 7\n', "line 5, column price"),
        ('[[markets]]\nevent = "E"\nclose = 1\n', "line 3, column close: .* is it closes"),
        (SERIES + 'rules = "{strike}"\n', "line 5, column rules: {strike} is not"),
        ("event,market,closed\nE,M,2030-01-01\n", "column closed: .* is it closes"),
        ("event,market,close\nE,M,\n", "column close: .* is it closes"),
        ("event,market,liquidity_eur\nE,M,5\n", "is it liquidity"),
        ("event,market,Liquidity (EUR)\nE,M,5\n", "line 1, column liquidity: .*'eur'"),
        ("event,market,Price (NO)\nE,M,0.4\n", "line 1, column price: .*'no'"),
        ("event,market,Fees (maker)\nE,M,1%\n", "line 1, column fees: .*'maker'"),
        ("event,market,Above ($k)\nE,M,100\n", "line 1, column above: .*no unit"),
        ("event,market,closes (EST)\nE,M,2030-07-01 12:00\n", "line 2, .*do not show EST"),
        ("event,market,closes (UTC),timezone\nE,M,2030-07-01,ET\n", "heading says UTC, and"),
        ("event;market;price;liquidity\nE;M;0.4;1.500\n", "column liquidity: .*two ways"),
        ("event,market\nE,M\nmarket,event\nN,E\n", "line 3: these headings differ"),
        (SERIES.replace("1h", "1M"), "line 4, column period: .*minutes or months"),
        (SERIES.replace("1h", "1d") + 'timezone = "EST"', "write America/New_York .* or -05:00"),
        (SERIES + '[maker]\nwithdraw = "soon"', "withdraw: 'soon' is not a duration"),
        (SERIES + SERIES, "line 6, column name: line 1 has this name too"),
    ],
)
def test_bad_file_names_its_place(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(MarketsFileError, match=message):
        read(tmp_path, text)


@pytest.mark.parametrize(
    "column", ["owner", "status", "ticker", "event_id", "closed", "source_url", "subcategory"]
)
def test_unused_column_is_reported(tmp_path: Path, column: str) -> None:
    file = read(tmp_path, f"event,market,{column}\nE,M,me\n")
    assert file.notes == (f"the column {column} is not used",)


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("Rain,Monday\nevent,market\nE,M\n", "line 1 stands above the headings"),
        ("event,market\nE,M\nEvent,Market\n", "line 3 repeats the headings"),
        ('event,market,rules\nE,M,"\nE,N,"\n', "lines 2 to 3 are read as one row"),
        ("event,market,price,price_cents\nE,M,0.4,4\n", "the column price_cents is not used"),
        ("event,market,ties\nE,M,half\n", "`ties` is not used"),
        ("event,market,closes\nE,M,2030-07-01 12:00 GMT\n", "GMT is read as UTC"),
        (SERIES + 'timezone = "Etc/GMT+2"', "Etc/GMT+2 is -02:00"),
        (SERIES + "[defaults]\nexclusive = true", "line 6, column exclusive: it is not used"),
        (SERIES + "last = 2020-01-01T00:00:00Z", "the series btc has ended"),
        (SERIES.replace("1h", "1d") + 'first = "2030-01-01 12:00 ET"', "keep their hour in UTC"),
    ],
)
def test_what_is_skipped_or_assumed_gets_a_note(tmp_path: Path, text: str, note: str) -> None:
    (found,) = read(tmp_path, text).notes
    assert note in found


@pytest.mark.parametrize(
    "text",
    [
        '[[markets]]\nevent = "E"\nmarket = "A"\n[["markets"]]\n',
        '[[markets]]\nevent = "E"\nmarket = "A" # not \'\'\'\n[[markets]]\n',
        '[[markets]]\nevent = "E \'\'\'"\nmarket = "A"\n[[markets]] # the second\n',
    ],
)
def test_every_toml_table_is_a_row_with_its_line(tmp_path: Path, text: str) -> None:
    events = read(tmp_path, text + 'event = "F"\nmarket = "B"\n', "m.toml").events
    assert [market.place.line for one in events for market in one.markets] == [1, 4]


def test_zone_of_a_heading_needs_no_brackets(tmp_path: Path) -> None:
    market = market_with(tmp_path, "Closes ET", "2027-07-01 12:00")
    assert at_text(market.closes_ns) == "2027-07-01T16:00:00Z"


def test_titles_of_short_periods_show_the_time_of_the_season(tmp_path: Path) -> None:
    series = series_with(tmp_path, 'timezone = "CET"\n')
    titles = [series.event(at(f"2027-{month}-01T12:00Z")).title for month in ("01", "07")]
    assert titles == ["BTC at 14:00", "BTC at 15:00"]


@pytest.mark.parametrize(
    ("zone", "first"),
    [
        ("America/New_York", "2027-03-12T02:30:00"),
        ("America/Santiago", "2027-09-03T00:00:00"),
        ("America/New_York", "2027-11-07T01:30:00-05:00"),
    ],
)
def test_period_ends_when_the_next_begins_where_its_hour_is_skipped_or_repeated(
    tmp_path: Path, zone: str, first: str
) -> None:
    series = series_with(tmp_path, f'timezone = "{zone}"\nfirst = {first}\n', "1d")
    starts = list(series.starts(0, series.first_ns + 400 * 24 * HOUR_NS))
    assert starts[0] == series.first_ns
    assert [series.end(one) for one in starts[:-1]] == starts[1:]


def test_withdraw_that_leaves_no_time_gives_way_with_a_note(tmp_path: Path) -> None:
    short = SERIES.replace("btc", "eth").replace("1h", "5m")
    text = f'{SERIES}{short}[defaults]\nliquidity = 20\n[maker]\nwithdraw = "5m"\n'
    file = read(tmp_path, text, "m.toml")
    plans = [one.event(at("2027-01-01T12:00Z")).markets[0] for one in file.series]
    leaves = [maker_settings(file.maker).leaves_at(one, one.closes_ns) for one in plans]
    assert [at_text(one)[11:19] for one in leaves] == ["12:55:00", "12:04:30"]
    (note,) = file.notes
    assert "line 5: `withdraw` of [maker] is 5m" in note


def test_liquidity_beyond_the_makers_cash_gets_a_note(tmp_path: Path) -> None:
    file = read(tmp_path, "event,market,liquidity\nE,M,100\n")
    new = [(file.events[0], file.events[0].markets[0])]
    assert shortage(file, new, Cash(free=200_000_000)) == []
    assert shortage(file, [], None) == []
    (note,) = shortage(file, new, Cash(free=150_000_000, locked=900_000_000))
    assert re.search(r"needs 200\S* USDC .* it has 150", note)
    assert "cannot be read here" in shortage(file, new, None)[0]


def test_series_has_the_running_period_and_those_that_follow(tmp_path: Path) -> None:
    series = series_with(tmp_path, 'above = [95000, 1e5]\nlead = "5m"\n')
    starts = list(series.starts(at("2027-01-01T13:59Z"), at("2027-01-01T15:00Z")))
    assert [at_text(one)[11:16] for one in starts] == ["13:00", "14:00", "15:00"]
    event = series.event(starts[0])
    assert (event.name, event.title) == ("btc 2027-01-01T13:00:00Z/1h", "BTC at 14:00")
    assert [one.title for one in event.markets] == ["Above 95,000", "Above 100,000"]
    assert event.markets[0].opens_ns == at("2027-01-01T12:55Z")
    assert event.markets[0].closes_ns == starts[1]


def test_daily_periods_keep_their_hour_when_the_clocks_change(tmp_path: Path) -> None:
    series = series_with(tmp_path, 'timezone = "ET"\nfirst = 2027-01-01T12:00:00\n', "1d")
    first, second = series.starts(at("2027-03-13T18:00Z"), at("2027-03-15T00:00Z"))
    assert (at_text(first), at_text(second)) == ("2027-03-13T17:00:00Z", "2027-03-14T16:00:00Z")
    assert series.event(first).markets[0].closes_ns == second


def test_market_keeps_its_period_and_threshold_when_the_template_changes(tmp_path: Path) -> None:
    source = 'source = { simulated = "BTC", around = 100 }\n'
    before = series_with(tmp_path, source + "above = 99.5\n").event(at("2027-01-01T13:00Z"))
    changed = series_with(tmp_path, source + 'rule = "up or down"\n', "5m")
    found = changed.event_named(before.name, before.markets[0].name)
    assert found == before
    assert before.markets[0].rule is not None
    assert before.markets[0].rule.above == Decimal("99.5")
