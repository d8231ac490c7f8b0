"""A web process serves many accounts and books, and refuses clearly beyond its limits."""

import asyncio
from dataclasses import dataclass, field
from typing import Any

import pytest

from quorumbook.cluster.services.web.api.stream.connection import CHANNELS_MAX
from quorumbook.cluster.services.web.exchange.venue.kept_feeds import IN_USE_SECONDS, KeptFeeds
from quorumbook.cluster.services.web.transport.http.problems import Problem
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.many_subscribers import ACCOUNTS, BOOKS, serve_all
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_idempotency import through
from tests.cluster.services.web.test_streams import order, stream

pytestmark = pytest.mark.slow


@dataclass
class Feed:
    """What KeptFeeds needs of a feed."""

    ended: bool = False
    listeners: dict[object, Any] = field(default_factory=dict)

    def close(self) -> None:
        """Close the feed."""
        self.ended = True


def test_only_an_unused_feed_is_evicted_for_a_new_one() -> None:
    """A feed that was just returned counts as used."""
    now = [0.0]

    async def start(_: int) -> Feed:
        return Feed()

    async def scenario() -> None:
        feeds = KeptFeeds(start, 2, "books", lambda: now[0])
        heard, unused = await feeds.of(1), await feeds.of(2)
        heard.listeners["somebody"] = print
        with pytest.raises(Problem, match="follows 2 books"):
            await feeds.of(3)
        now[0] += IN_USE_SECONDS + 1
        new = await feeds.of(3)
        assert (heard.ended, unused.ended, new.ended, len(feeds)) == (False, True, False, 2)

    asyncio.run(scenario())


@pytest.mark.integration
def test_accounts_and_books_beyond_the_limits_are_refused(venue: Venue) -> None:
    """Subscriptions within the limits keep working, and every account can still cancel."""
    market = venue.open_market("Followed first")
    with another_process(venue, "accounts = 1", "books = 1") as (url, _):
        alice, bob = through(url, venue.trader()), through(url, venue.trader())
        with stream(alice) as first, stream(bob) as second:
            for request in ({"channel": "account"}, {"channel": "book", "market": market}):
                first.send(op="subscribe", **request)
                assert first.next()["type"] == "snapshot"
            second.send(op="subscribe", channel="account")
            assert second.next()["code"] == "too_many_accounts"
            second.send(op="subscribe", channel="book", market=venue.market)
            assert second.next()["code"] == "too_many_books"
            assert bob("GET", f"/v1/markets/{venue.market}/book").status == 503
            assert bob("DELETE", "/v1/orders").status == 200
            alice("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "1"))
            assert {first.next()["channel"], first.next()["channel"]} == {"account", "book"}


@pytest.mark.integration
def test_connection_may_send_all_its_subscriptions_at_once(venue: Venue) -> None:
    """The rate limit allows the burst, and the last request for a channel wins."""
    market = venue.open_market("Left at once")
    with stream(venue.reader) as public:
        for _ in range(CHANNELS_MAX // 2):
            public.send(op="subscribe", channel="book", market=market)
            public.send(op="unsubscribe", channel="book", market=market)
        public.send(op="ping")
        while (message := public.next())["type"] != "pong":
            assert message["type"] == "snapshot"
        venue.trader()("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "1"))
        public.send(op="ping")
        assert public.next() == {"type": "pong"}


@pytest.mark.integration
def test_resume_from_an_unknown_sequence_gets_a_snapshot(venue: Venue) -> None:
    """A restored cluster has lower sequence numbers: the client would otherwise miss events."""
    with stream(venue.reader) as own:
        own.send(op="subscribe", channel="account", after=10**9)
        assert own.next()["type"] == "snapshot"


@pytest.mark.parametrize(
    ("accounts", "books"),
    [
        pytest.param(1_100, 600, marks=pytest.mark.slow),
        pytest.param(ACCOUNTS, BOOKS, marks=[pytest.mark.soak, pytest.mark.endurance]),
    ],
)
@pytest.mark.integration
def test_every_subscriber_gets_updates_before_and_after_a_failover(
    accounts: int, books: int
) -> None:
    """There are more subscriptions than one connection to a node can hold."""
    assert serve_all(accounts, books) == accounts
