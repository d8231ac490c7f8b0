"""Amounts, times and choices in the forms in which people type them."""

from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.durations import DURATION, Duration
from quorumbook.cluster.cli.commands.options.timestamps import TIME, TIME_OR_NEVER
from quorumbook.cluster.cli.commands.options.values import SECONDS
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain.units import MAX_SUPPLY, MICRO_USDC_PER_USDC, PRICE_SCALE

PRICE = Amount("price", PRICE_SCALE, PRICE_SCALE)
USDC = Amount("usdc", MICRO_USDC_PER_USDC, MAX_SUPPLY)
NOON = "2027-01-01T12:00:00Z"


@pytest.mark.parametrize("text", ["0.4", ".4", "0,40", "40%", "40 %", "0,400"])
def test_price_is_accepted_as_a_decimal_or_a_percentage(text: str) -> None:
    assert PRICE.convert(text, None, None) == 4_000


def test_amount_accepts_thousands_separators_and_refuses_malformed_text() -> None:
    """Amounts can be copied from printed tables."""
    for text in ("1,000", "1000", "1.000,00", "1 000", "1e3", "1,000.000000"):
        assert USDC.convert(text, None, None) == 1_000_000_000
    assert USDC.convert("1.000", None, None) == 1_000_000
    for text in ("5%", "1,00,0", "10 USDC", "", "-1"):
        with pytest.raises(click.BadParameter):
            USDC.convert(text, None, None)
    with pytest.raises(click.BadParameter, match=r"like 0.4 or 40%"):
        PRICE.convert("40", None, None)


@pytest.mark.parametrize(
    "text",
    [
        "2027-01-01 12:00 UTC",
        "2027/01/01 13:00+01:00",
        "2027-01-01t12:00z",
        "1798804800",
        "1798804800000000000",
        "Fri, 01 Jan 2027 12:00:00 GMT",
        "Fri Jan  1 12:00:00 UTC 2027",
        "Fri Jan  1 07:00:00 EST 2027",
        "Fri, 01 Jan 2027 07:00:00 -0500 (EST)",
        "Fri Jan 1 07:00 EST 2027",
        "1 Jan 2027 14:00 +2",
        "2027-01-01 13:00 Europe/Berlin",
    ],
)
def test_time_is_accepted_in_common_formats(text: str) -> None:
    assert at_text(TIME.convert(text, None, None)) == NOON


def test_ambiguous_time_is_refused() -> None:
    with pytest.raises(click.BadParameter, match=f"no time zone; for UTC write {NOON}"):
        TIME.convert("2027-01-01 12:00", None, None)
    with pytest.raises(click.BadParameter, match="which is the day"):
        TIME.convert("03/04/2027 12:00Z", None, None)
    with pytest.raises(click.BadParameter, match="do not show EST"):
        TIME.convert("Thu, 01 Jul 2027 12:00:00 EST", None, None)
    assert TIME_OR_NEVER.convert("Never", None, None) == 0


@pytest.mark.parametrize(
    ("seconds", "texts"),
    [
        (30, ("30s", "30 S", "30secs", "0.5m")),
        (5_400, ("90m", "90mn", "90 MIN", "1H 30M", "1:30")),
        (1_209_600, ("14d", "14 Days", "14dys", "2W", "2wks", "336hrs")),
    ],
)
def test_duration_is_accepted_in_many_spellings(seconds: int, texts: tuple[str, ...]) -> None:
    for text in texts:
        assert DURATION.convert(text, None, None) == seconds * 10**9
        assert SECONDS.convert(text, None, None) == SECONDS.convert(str(seconds), None, None)


@pytest.mark.parametrize("text", ["6months", "6mo", "6M", "1y", "500ms", "5 sheep", "0s", "30"])
def test_duration_with_an_unknown_or_doubtful_unit_is_refused(text: str) -> None:
    result = CliRunner().invoke(app, ["history", "publish", "--max-age", text])
    assert result.exit_code == 2
    assert f"Invalid value for '--max-age': {text!r}" in result.output


def test_capital_m_is_minutes_where_that_many_months_make_no_sense() -> None:
    assert Duration(366).convert("15M", None, None) == 900 * 10**9


def test_commands_options_and_choices_are_case_insensitive(tmp_path: Path) -> None:
    words = ["Order", "PLACE", "a", "--Market", "1", "--buy", "YES", "--price", "0.4", "--type"]
    result = CliRunner().invoke(app, [*words, "Ioc", "--shares", "1", "--data", str(tmp_path)])

    assert result.exit_code == 1
    assert "there is no cluster" in result.output
