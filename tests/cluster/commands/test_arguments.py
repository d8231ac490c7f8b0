"""Amounts, times and choices in the forms in which people type them."""

from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from quorumbook.cluster.app import app
from quorumbook.cluster.commands.options.amounts import Amount
from quorumbook.cluster.commands.options.timestamps import TIME, TIME_OR_NEVER
from quorumbook.cluster.output.times import at_text
from quorumbook.node.domain.units import MAX_SUPPLY, MICRO_USDC_PER_USDC, PRICE_SCALE

PRICE = Amount("price", PRICE_SCALE, PRICE_SCALE)
USDC = Amount("usdc", MICRO_USDC_PER_USDC, MAX_SUPPLY)
NOON = "2027-01-01T12:00:00Z"


@pytest.mark.parametrize("text", ["0.4", ".4", "0,40", "40%", "40 %", "0,400"])
def test_a_price_may_be_a_part_or_a_percentage(text: str) -> None:
    """All of them are 0.4 USDC a share."""
    assert PRICE.convert(text, None, None) == 4_000


def test_a_comma_separates_thousands_as_in_what_is_printed() -> None:
    """An amount can be copied from a table; one that is no number is named."""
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
    ],
)
def test_a_time_may_be_copied_from_other_programs(text: str) -> None:
    """From `date`, from a log, an e-mail or this program's own JSON."""
    assert at_text(TIME.convert(text, None, None)) == NOON


def test_a_time_that_could_be_two_is_refused() -> None:
    """Without its zone, or with day and month in an order that nobody knows."""
    with pytest.raises(click.BadParameter, match=f"no time zone; for UTC write {NOON}"):
        TIME.convert("2027-01-01 12:00", None, None)
    with pytest.raises(click.BadParameter, match="is not a time like"):
        TIME.convert("03/04/2027 12:00Z", None, None)
    assert TIME_OR_NEVER.convert("Never", None, None) == 0


def test_letter_case_does_not_matter(tmp_path: Path) -> None:
    """Commands, options and choices are found however they are written."""
    words = ["Order", "PLACE", "a", "--Market", "1", "--buy", "YES", "--price", "0.4", "--type"]
    result = CliRunner().invoke(app, [*words, "Ioc", "--shares", "1", "--data", str(tmp_path)])

    assert result.exit_code == 1
    assert "there is no cluster" in result.output
