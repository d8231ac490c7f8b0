"""One reference exchange with a house. A test that changes a match takes one of its own."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final

import pytest

from tests.cluster.services.web.test_crowd import Site
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.league import LocalLeague, local_league
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

MATCHES: Final = 11


class Bookmaker(Site):
    """In each match, both teams have the same chance. Matches 1 and 2 never change."""

    def __init__(self, exchange: ReferenceExchange, league: LocalLeague) -> None:
        super().__init__(exchange)
        self.league, self.url = league, exchange.url
        visitor = Browser(self.url)
        wait_until(lambda: len(visitor("GET", "/v1/parlay-legs").json["data"]) == MATCHES, 180)
        markets = visitor("GET", "/v1/markets").json["data"]
        self.market_of = {int(one["sides"][0].split()[1]): one["id"] for one in markets}
        self.unused = list(range(3, MATCHES + 1))

    def bet(self, *matches: int, stake: str = "10") -> dict[str, Any]:
        """Return a bet on home teams, at any price up to 0.60."""
        legs = [
            {"market": self.market_of[one], "outcome": "yes", "price": "0.6"} for one in matches
        ]
        return {"legs": legs, "stake": stake}

    def price(self, match: int) -> float:
        """Return the price of a home team; 0 if it is not on offer."""
        legs = Browser(self.url)("GET", "/v1/parlay-legs").json["data"]
        return sum(
            float(one["yes_price"]) for one in legs if one["market"] == self.market_of[match]
        )


@pytest.fixture(scope="package", autouse=True)
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bookmaker]:
    """Start it before the browser's event loop."""
    with running_bookmaker(tmp_path_factory) as running:
        yield running


@contextmanager
def running_bookmaker(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bookmaker]:
    """Start the exchange with its league."""
    waits = {"challenge_seconds": 2, "batch_seconds": 2, "withdrawal_delay": 1, "resume_seconds": 0}
    with local_league(tmp_path_factory.mktemp("league"), [0.5] * MATCHES) as league:
        differences = Differences(markets=league.file, parlays={"cash": 20_000}, waits=waits)
        with reference_exchange(tmp_path_factory.mktemp("reference"), differences) as exchange:
            yield Bookmaker(exchange, league)
