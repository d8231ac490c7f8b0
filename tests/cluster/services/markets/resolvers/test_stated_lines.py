"""The rules of new markets name their threshold and their tie. Listed markets keep theirs."""

from dataclasses import replace

import pytest

from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.safeguards import with_safeguards
from tests.cluster.services.markets.resolvers.world import CHAINLINK, World, at, with_world

pytestmark = pytest.mark.integration


async def listed_rules(world: World) -> str:
    """Return the rules that traders read, which must be those of the log."""
    rules, terms = (await world.entry())["rules"], await world.queries.market_terms(1)
    assert terms is not None
    assert terms.rules_hash == rules_hash(rules)
    return rules


@pytest.mark.parametrize(
    ("row", "sentence"),
    [
        ("above = 8", "above 8, and NO wins if it is below. If it is exactly 8, NO wins."),
        ('above = 8\nties = "half"\nrules = "Own"', "If it is exactly 8, both sides pay 0.50."),
        ('above = 100000.50\nties = "yes"', "If it is exactly 100,000.5, YES wins."),
        (f"starts = {at(10)}", "at the start, and NO wins if it is below. If they are equal, YES"),
    ],
)
@with_world
async def test_new_market_names_its_line_and_tie(world: World, row: str, sentence: str) -> None:
    await world.sell(world.file(world.row(CHAINLINK, row)))
    assert sentence in await listed_rules(world)


@pytest.mark.parametrize("steps", [("describe", "finish"), ("describe",), ("finish",)])
@with_world
async def test_market_of_an_earlier_release_keeps_its_rules_and_matches_its_file(
    world: World, steps: tuple[str, ...]
) -> None:
    file, client = (
        world.file(world.row(CHAINLINK, 'above = 8\nrules = "Own"')),
        world.exchange.operator,
    )
    (event,) = file.events
    earlier = listing.Listing(
        replace(event, markets=(replace(event.markets[0], lacks_line=False),))
    )
    await listing.create(client, earlier)
    if "describe" in steps:
        with world.catalogue.writing() as transaction:
            listing.describe(transaction, client.cluster_id, earlier, {})
    if "finish" in steps:
        await listing.finish(client, earlier)

    await world.sell(file)

    assert "exactly" not in await listed_rules(world)
    assert not [note for note in await world.sell(file) if "rules" in note]


@pytest.mark.parametrize("own_rules", ["", 'rules = "Own"'])
@with_world
async def test_series_names_its_tie_once(world: World, own_rules: str) -> None:
    (series,) = world.file(
        f'[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1h"\nrule = "up or down"\n'
        f"{own_rules}\nsource = {{ {CHAINLINK} }}\n"
    ).series
    (market,) = with_safeguards(series.event(0)).markets
    assert market.texts.rules.count("If they are equal, YES wins.") == 1
