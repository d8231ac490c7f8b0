"""Split, merge and convert through the web API."""

from contextlib import closing

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.services.web.api.administration import create_key
from quorumbook.cluster.services.web.api.serving.operations import Access
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_idempotency import through
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration


class Maker:
    """An account that keeps pairs, and an exclusive event with three open markets."""

    def __init__(self, venue: Venue) -> None:
        """Create both."""
        words = ("account", "create", "maker-of-sets", "--deposit", "1000", "--mode", "hold")
        self.account: int = venue.terminal(*words)["account"]
        with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
            self.event = operator.admin.create_event("Colours", exclusive=True).result
            names = ("red", "green", "blue")
            self.markets = [operator.admin.create_market(self.event, one).result for one in names]
            for market in self.markets:
                operator.admin.open_market(market)
        key, secret = create_key(venue.terminal.data, self.account, "", Access.TRADE, [], 0)
        self.client = Browser(venue.url)
        self.client.key = (key.id, secret)
        wait_until(lambda: self.client("GET", f"/v1/markets/{self.markets[-1]}").status == 200)

    def held(self) -> dict[int, tuple[str, str]]:
        """Return its YES and NO by market."""
        positions = self.client("GET", "/v1/positions").json["data"]
        return {one["market"]: (one["yes"], one["no"]) for one in positions}


@pytest.fixture(scope="module")
def maker(venue: Venue) -> Maker:
    """Return the maker. Each test leaves it without shares."""
    return Maker(venue)


def test_maker_gets_its_collateral_back_by_converting_and_merging(maker: Maker) -> None:
    red, green, blue = maker.markets

    def cash(path: str, **body: object) -> str:
        return str(maker.client("POST", path, body).json["cash"])

    assert cash(f"/v1/markets/{red}/split", shares="12.5") == "-12.5"
    assert cash(f"/v1/markets/{red}/merge", shares="2.5") == "2.5"
    assert cash(f"/v1/markets/{blue}/split", shares="10") == "-10"
    assert cash(f"/v1/events/{maker.event}/convert", markets=[blue, red], shares="10") == "10"
    assert maker.held() == {red: ("10", "0"), green: ("10", "0"), blue: ("10", "0")}
    assert cash(f"/v1/events/{maker.event}/merge", shares="10") == "10"
    assert maker.held() == {}


def test_wrong_conversion_is_rejected_with_its_cause(venue: Venue, maker: Maker) -> None:
    def problem(event: int, markets: list[int], shares: str = "1") -> tuple[int, str, str]:
        body = {"markets": markets, "shares": shares}
        answer = maker.client("POST", f"/v1/events/{event}/convert", body)
        return answer.status, answer.json["code"], answer.json.get("field", "")

    red = maker.markets[0]
    assert problem(maker.event, [red]) == (422, "insufficient_shares", "")
    assert problem(maker.event, [red, red]) == (422, "field_invalid", "markets")
    assert problem(maker.event, [venue.market]) == (422, "field_invalid", "markets")
    assert problem(maker.event, [red], "0.001") == (422, "field_invalid", "shares")
    assert problem(venue.event, [venue.market]) == (422, "event_not_exclusive", "")
    assert problem(10**12, [red]) == (404, "not_found", "")


def test_split_runs_once_in_any_process_even_if_its_answer_is_lost(
    venue: Venue, maker: Maker
) -> None:
    red = maker.markets[0]
    request = ("POST", f"/v1/markets/{red}/split", {"shares": "3"})
    database = open_database(history_address(venue.terminal.data))
    with closing(database), another_process(venue) as (url, _):
        other = through(url, maker.client)
        first = maker.client(*request, idempotency_key="once").json

        def forget_answer() -> bool:
            with database.transaction() as transaction:
                query = "DELETE FROM web_requests WHERE name = ? RETURNING 1"
                return bool(transaction.rows(query, [f"{maker.account} once"]))

        wait_until(forget_answer)
        lost = other(*request, idempotency_key="once")
        assert (lost.status, lost.json["status"]) == (504, "unknown")
        assert maker.client(*request, idempotency_key="once").json == {**first, "repeated": True}
    assert maker.held() == {red: ("3", "3")}
    assert maker.client("POST", f"/v1/markets/{red}/merge", {"shares": "3"}).status == 200
