"""Markets that an earlier release has sold keep their terms, also if their file is refused now."""

from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets.edited_rules import refuse_edited_rules, sold_rule
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import HOUR_NS, MarketsFileError
from tests.cluster.services.markets.resolvers.world import CHAINLINK, World, with_world

ROW = "event,market,{}\nE,M,{}\n"
SERIES = '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "{}"\n{}\n'


@pytest.mark.parametrize(
    ("ambiguous", "clear"),
    [
        (ROW.format("closes", "2027-07-01 12:00 CET"), ROW.format("closes", "2027-07-01 11:00Z")),
        (ROW.format("closes (EST)", "2027-07-01 12:00"), ROW.format("closes", "2027-07-01 17:00Z")),
        (
            ROW.format("closes (ET),timezone", "2027-07-01 12:00,UTC"),
            ROW.format("closes", "2027-07-01 12:00Z"),
        ),
        (ROW.format("challenge", "1M"), ROW.format("challenge", "1m")),
        (ROW.format("fees", "2%/5"), ROW.format("fees", "200/5")),
        (ROW.format("liquidity (EUR)", "10"), ROW.format("liquidity", "10")),
        (ROW.format("liquidity_eur", "10"), ROW.format("liquidity", "")),
        (SERIES.format("5M", ""), SERIES.format("5m", "")),
        (SERIES.format("1d", 'timezone = "CET"'), SERIES.format("1d", 'timezone = "+01:00"')),
    ],
)
def test_file_in_use_is_read_as_before_with_a_note(
    tmp_path: Path, ambiguous: str, clear: str
) -> None:
    path = tmp_path / "markets"
    path.write_text(clear)
    expected = read_markets_file(path)
    path.write_text(ambiguous)
    with pytest.raises(MarketsFileError):
        read_markets_file(path)
    found = read_markets_file(path, is_in_use=True)
    assert (found.events, found.series) == (expected.events, expected.series)
    assert any("is read as before" in note for note in found.notes)


def test_refusal_names_the_time_that_keeps_the_sold_terms(tmp_path: Path) -> None:
    path = tmp_path / "markets.csv"
    path.write_text(ROW.format("closes", "2027-07-01 12:00 CET"))
    with pytest.raises(MarketsFileError, match=r"must keep 2027-07-01 12:00:00\+01:00"):
        read_markets_file(path)


@pytest.mark.integration
@with_world
async def test_sold_period_whose_hour_is_skipped_keeps_its_late_end(world: World) -> None:
    lines = (
        'timezone = "America/New_York"\nfirst = 2027-03-12T02:30:00\nrule = "up or down"\n'
        f"source = {{ {CHAINLINK} }}"
    )
    file = world.file(SERIES.format("1d", lines))
    start_ns = nanoseconds_of(datetime.fromisoformat("2027-03-14T03:30-04:00"))
    event, sold_end_ns = file.series[0].event(start_ns), start_ns + 24 * HOUR_NS
    (market,) = event.markets
    assert market.rule is not None
    assert market.rule.end_ns == sold_end_ns - HOUR_NS
    sold = replace(market, closes_ns=sold_end_ns, rule=replace(market.rule, end_ns=sold_end_ns))
    await world.sell_without_safeguards(replace(file, events=(replace(event, markets=(sold,)),)))

    client = world.exchange.operator
    (listed,) = await refuse_edited_rules(client, file, world.catalogue)
    assert (await sold_rule(client, listed)).end_ns == sold_end_ns
