"""The columns `min_shares` and `min_value`, and what `doctor` says of markets without them."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.monitoring.market_checks import check_minimum_sizes
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import MarketsFileError
from tests.cluster.services.markets.maker.test_following import row
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, with_world
from tests.support.sports import EXAMPLES

MINIMUMS = 'min_shares = 5\nmin_value = "$1"\n'


def test_minimums_are_read_from_a_spreadsheet(tmp_path: Path) -> None:
    text = "event,market,Min shares,Min value (USDC),max_value\nA,A,2.5 shares,1,9\n"
    (tmp_path / "m.csv").write_text(text)
    terms = read_markets_file(tmp_path / "m.csv").events[0].markets[0].terms
    assert (terms.min_lots, terms.min_value) == (250, 1_000_000)


@pytest.mark.parametrize("cell", ["-1", "0.001", "$5", "5%", "many", "1e30"])
def test_size_that_is_no_number_of_shares_is_refused(tmp_path: Path, cell: str) -> None:
    (tmp_path / "m.csv").write_text(f"event,market,min_shares\nA,A,{cell}\n")
    with pytest.raises(MarketsFileError, match="line 2, column min_shares"):
        read_markets_file(tmp_path / "m.csv")


def test_matches_take_minimums(tmp_path: Path) -> None:
    text = (EXAMPLES / "esports.toml").read_text()
    (tmp_path / "m.toml").write_text(text.replace("[[matches]]\n", f"[[matches]]\n{MINIMUMS}"))
    assert read_markets_file(tmp_path / "m.toml").matches[0].terms.min_lots == 500


@pytest.mark.integration
@with_world
async def test_import_sets_minimums_and_doctor_names_the_markets_without(world: World) -> None:
    text = row(MINIMUMS, "Rain", closes=10**6) + row("", "Fog", closes=10**6)
    await world.sell(world.file(text))
    rules = await world.queries.rules(1)
    assert rules is not None
    assert (rules.min_lots, rules.min_value) == (500, 1_000_000)
    finding = await check_minimum_sizes(world.exchange.operator)
    assert (finding.status, finding.found.partition(":")[0]) == ("warning", "none in market 2")

    (note,) = await world.sell(world.file(text.replace("min_shares = 5", "min_shares = 6")))
    assert "market 1 keeps the minimum sizes" in note
    await world.exchange.operator.admin.set_grid(2, "0.01", min_shares="1")
    assert (await check_minimum_sizes(world.exchange.operator)).status == "ok"


@pytest.mark.integration
@with_world
async def test_periods_of_a_series_get_its_minimums(world: World) -> None:
    text = '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1m"\nahead = "90s"\n'
    world.scheduler(world.file(f"{text}first = {BEGINS + 60}\n{MINIMUMS}"))
    await world.until(65)
    rules = await world.queries.rules(1)
    assert rules is not None
    assert rules.min_lots == 500


@pytest.mark.integration
@with_world
async def test_real_money_gets_a_minimum_and_needs_a_closing_time(world: World) -> None:
    await world.exchange.operator.vault.bind(42_161, b"v" * 20, b"f" * 20)
    undated = '[[markets]]\nevent = "Moon"\nmarket = "Moon"\n'
    text = row("", "Rain", closes=10**6) + row("min_shares = 0", "Fog", closes=10**6) + undated
    with pytest.raises(MarketsFileError, match="column closes: a market with real money needs"):
        await world.sell(world.file(text))
    assert await world.queries.markets() == []

    for _ in range(2):
        assert await world.sell(world.file(f'{text}closes = "never"\n')) == []
    found = [await world.queries.rules(market) for market in (1, 2, 3)]
    assert [rules.min_lots if rules else 0 for rules in found] == [500, 0, 500]
