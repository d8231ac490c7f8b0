"""The generated references say what the code says."""

import importlib
from collections.abc import Callable, Mapping

import pytest

from quorumbook.cluster.services.markets import keys
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.sources import chain_urls
from quorumbook.cluster.services.markets.source import parse_source
from quorumbook.cluster.services.markets.sports.odds_source import parse_odds_source
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from quorumbook.cluster.services.markets.sports.provider import parse_provider
from tests.support.paths import ROOT

Reader = Callable[[Mapping[str, object]], object]


def test_references_are_up_to_date(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(ROOT / "docs" / "hooks")  # MkDocs loads its hooks by path too.
    pages = importlib.import_module("references").pages()

    stale = [page.name for page, text in pages.items() if page.read_text("utf-8") != text]

    assert ROOT / "docs" / "reference" / "markets-file.md" in pages
    assert stale == [], "run python docs/hooks/references.py"


def accepted_keys(read: Reader, **kind: str) -> set[str]:
    """Return the keys that a reader lists when it refuses an unknown one."""
    with pytest.raises((ValueError, MarketsFileError), match="no key 'unknown', only ") as refusal:
        read({"unknown": 1, **kind})
    return {*kind, *str(refusal.value).partition(" only ")[2].replace(" and ", ", ").split(", ")}


def test_reference_has_exactly_the_keys_of_the_programs_tables() -> None:
    assert accepted_keys(chain_urls) == {*keys.OF_RESOLVERS}
    assert accepted_keys(maker_settings) == {*keys.OF_MAKER}
    assert accepted_keys(parlay_settings) == {*keys.OF_PARLAYS}


def test_reference_has_exactly_the_keys_of_sources() -> None:
    assert accepted_keys(parse_source, json="") == {*keys.OF_JSON, *keys.OF_REAL_SOURCES}
    assert accepted_keys(parse_source, chainlink="") == {*keys.OF_CHAINLINK, *keys.OF_REAL_SOURCES}
    assert accepted_keys(parse_source, simulated="") == {*keys.OF_SIMULATED}


def test_reference_has_exactly_the_keys_of_feeds_and_odds() -> None:
    of_odds = accepted_keys(parse_odds_source) | accepted_keys(parse_odds_source, books="")

    assert accepted_keys(parse_provider) == {*keys.OF_EVERY_LIST, *keys.OF_FEED}
    assert of_odds == {*keys.OF_EVERY_LIST, *keys.OF_ODDS}
