"""Source tables, the simulated price, and the evidence of a result."""

import json
from decimal import Decimal
from itertools import pairwise
from pathlib import Path

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import MarketsFileError, Rule
from quorumbook.cluster.services.markets.resolvers.findings import find_result
from quorumbook.cluster.services.markets.resolvers.reading import Reading
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.resolvers.sources import (
    CHAINS_VARIABLE,
    chain_urls,
    require_three_providers,
)
from quorumbook.cluster.services.markets.source import (
    Chainlink,
    Simulated,
    check_source,
    parse_source,
    require_test_money,
)

FEED = {"chainlink": "0x" + "Ab" * 20, "chain": 42_161, "heartbeat": "24h"}
PRICE = {"json": "https://example.com/{time}", "value": "/price"}
BTC = Simulated("BTC", Decimal(100_000))
MINUTE_NS = 60 * 10**9


@pytest.mark.parametrize(
    ("table", "reason"),
    [
        ({}, "exactly one of"),
        (FEED | PRICE, "exactly one of"),
        (FEED | {"hartbeat": "1h"}, "no key 'hartbeat'"),
        (FEED | {"heartbeat": "soon"}, "not a duration"),
        (FEED | {"chainlink": 0xAB}, "an address in quotes"),
        (FEED | {"chain": "Arbitrum"}, "42161"),
        (FEED | {"depth": "pending"}, "one of latest"),
        (PRICE | {"value": "price"}, "JSON pointer"),
        (PRICE | {"json": "https://example.com/now"}, "asks later would get another value"),
        (PRICE | {"json": "https://example.com/{when}"}, "{when} is not known"),
        (PRICE | {"json": "https://{date}.example.com/"}, "fixed host"),
        (PRICE | {"json": "http://example.com/{time}"}, "begins with https"),
        (PRICE | {"json": "https://me:secret@example.com/{time}"}, "is public"),
        (PRICE | {"headers": {"X-Key": "QUORUMBOOK_HISTORY"}}, "begin with QUORUMBOOK_FEED_"),
        ({"simulated": "BTC", "around": 0}, "above 0"),
    ],
)
def test_wrong_table_is_refused_with_its_cause(table: dict[str, object], reason: str) -> None:
    with pytest.raises(ValueError, match=reason):
        check_source(table)


def test_address_without_a_time_cannot_give_a_price_to_beat() -> None:
    table = {"json": "https://example.com/match", "value": "/goals", "final": "/over"}
    check_source(table)
    with pytest.raises(ValueError, match="to compare two times"):
        check_source(table, needs_start=True)


def test_sequencer_of_arbitrum_one_is_checked_without_being_named() -> None:
    source = parse_source(FEED)
    assert isinstance(source, Chainlink)
    assert source.sequencer


def test_chain_nodes_of_the_environment_replace_those_of_the_file(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert chain_urls({"chains": ["https://a.example"]}) == ["https://a.example"]
    monkeypatch.setenv(CHAINS_VARIABLE, "https://b.example, https://c.example")
    assert chain_urls({"chains": "https://a.example"}) == ["https://b.example", "https://c.example"]
    monkeypatch.setenv(CHAINS_VARIABLE, "wss://b.example/secret")
    with pytest.raises(MarketsFileError, match="begins with https") as refusal:
        chain_urls({})
    assert "secret" not in str(refusal.value)


def test_launch_demands_three_companies_for_a_chainlink_feed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    source = f'source = {{ chainlink = "0x{"12" * 20}", chain = 1, heartbeat = "1h" }}'
    series = '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1d"\nrule = "up or down"'
    (tmp_path / "m.toml").write_text(f"{series}\n{source}\n")
    file = read_markets_file(tmp_path / "m.toml")
    monkeypatch.setenv(
        CHAINS_VARIABLE, "https://a.one.example https://b.one.example https://two.example"
    )
    with pytest.raises(MarketsFileError, match="providers of three companies"):
        require_three_providers(file)
    monkeypatch.setenv(
        CHAINS_VARIABLE, "https://one.example https://two.example https://three.example"
    )
    require_three_providers(file)


def test_simulated_price_is_refused_with_real_money() -> None:
    for chain_id in (None, 31_337):
        require_test_money({"simulated": "BTC"}, chain_id)
    require_test_money(FEED, 42_161)
    with pytest.raises(ValueError, match="only for test money"):
        require_test_money({"simulated": "BTC"}, 42_161)


def test_simulated_price_goes_up_and_down_in_small_steps() -> None:
    prices = [simulated_price(BTC, (29_980_200 + minute) * MINUTE_NS) for minute in range(300)]
    steps = [after - before for before, after in pairwise(prices)]
    assert 100 < sum(step > 0 for step in steps) < 200
    assert 10 < max(map(abs, steps)) < 1_000
    assert all(70_000 < price < 130_000 for price in prices)


def test_evidence_is_the_same_text_in_every_version() -> None:
    """Resolvers are upgraded one by one, and agree only on equal hashes."""
    end_ns = 29_980_200 * MINUTE_NS
    rule = Rule({"simulated": "BTC", "around": 100_000}, Decimal("9e4"), 0, 0, end_ns)
    finding = find_result(rule, Reading(simulated_price(BTC, end_ns), {}), None)
    assert finding.text == (
        '{"price_to_beat":"90000","result":"1",'
        '"rule":"YES pays 1 above the price to beat, 0 below, 0 at it","simulated":"yes",'
        '"source":"the simulated price of BTC","time":"2027-01-01T14:00:00Z","value":"107877.6"}'
    )


@pytest.mark.parametrize(("value", "price"), [("100.01", 10_000), ("1e2", 5_000), ("99.99", 0)])
def test_result_compares_the_value_with_the_threshold(value: str, price: int) -> None:
    rule = Rule(PRICE, Decimal("100.0"), 5_000, 0, MINUTE_NS)
    finding = find_result(rule, Reading(Decimal(value), {}), None)
    assert finding.price == price
    assert Decimal(json.loads(finding.text)["value"]) == Decimal(value)
    assert finding == find_result(rule, Reading(Decimal(value) + Decimal("0.000"), {}), None)
