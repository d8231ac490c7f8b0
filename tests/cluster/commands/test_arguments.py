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
    ],
)
def test_time_is_accepted_in_common_formats(text: str) -> None:
    assert at_text(TIME.convert(text, None, None)) == NOON


def test_ambiguous_time_is_refused() -> None:
    with pytest.raises(click.BadParameter, match=f"no time zone; for UTC write {NOON}"):
        TIME.convert("2027-01-01 12:00", None, None)
    with pytest.raises(click.BadParameter, match="is not a time like"):
        TIME.convert("03/04/2027 12:00Z", None, None)
    assert TIME_OR_NEVER.convert("Never", None, None) == 0


def test_commands_options_and_choices_are_case_insensitive(tmp_path: Path) -> None:
    words = ["Order", "PLACE", "a", "--Market", "1", "--buy", "YES", "--price", "0.4", "--type"]
    result = CliRunner().invoke(app, [*words, "Ioc", "--shares", "1", "--data", str(tmp_path)])

    assert result.exit_code == 1
    assert "there is no cluster" in result.output
