"""A client pays for all the time that its questions take in the history, but not for an outage."""

import time
from contextlib import suppress
from itertools import count
from pathlib import Path

import pytest
from psycopg.errors import QueryCanceled

from quorumbook import Client, SyncClient
from quorumbook.client.history.database import DatabaseUnavailableError
from quorumbook.cluster.services.web.exchange.venue.history_threads import HistoryThreads
from quorumbook.cluster.services.web.exchange.venue.past import WAIT_SECONDS
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness import metering
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.fairness.shares import Shares
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.event_loop import in_event_loop
from tests.support.web.web_process import OtherWeb, at, new_program


@pytest.mark.parametrize(
    ("failure", "is_charged"), [(None, True), (QueryCanceled(), True), (OSError(), False)]
)
def test_long_question_is_repaid_in_full_unless_the_database_was_down(
    failure: Exception | None, monkeypatch: pytest.MonkeyPatch, *, is_charged: bool
) -> None:
    monkeypatch.setattr(metering, "monotonic", count(step=100).__next__)  # Each takes 100 s.
    shares = Shares(RateSettings(processor=0.3), lambda _: b"")
    eve, alice = shares.of_address("eve"), shares.of_address("alice")
    threads = HistoryThreads(float, lambda: refused("overloaded", ""))

    def question() -> None:
        if failure:
            raise DatabaseUnavailableError from failure

    @in_event_loop
    async def ask() -> None:
        with suppress(DatabaseUnavailableError):
            await Meter(eve).run(threads.run(question))
        assert await Meter(alice).run(threads.run(int, 8)) == 0
        assert (eve.history.debt_seconds > 8) == is_charged
        if is_charged:
            with pytest.raises(Problem, match="share of the history") as refusal:
                await Meter(eve).run(threads.run(int, 8))
            assert refusal.value.http_status == 429
            assert refusal.value.retry_after_ms > 200_000
            assert await Meter(eve).run(threads.run(int, 1, is_small=True)) == 0

    ask()
    threads.pool.shutdown()


def test_stalled_database_does_not_lock_an_owner_out() -> None:
    maker = Shares(RateSettings(processor=0.3), lambda _: b"").of_account(7)
    maker.history.charge_background(100)
    assert 0 < maker.history.debt_seconds < WAIT_SECONDS / 2


@pytest.mark.integration
def test_past_book_counts_towards_the_share_of_its_reader(venue: Venue, tmp_path: Path) -> None:
    market = venue.open_market("Sleet in July")
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        operator.admin.close_market(market)
    path = f"/v1/markets/{market}/past-book?at={time.time_ns() // 10**6}"
    wait_until(lambda: venue.reader("GET", path).status == 200)
    # With this share, the cheapest question takes a minute to repay.
    web = OtherWeb(venue.terminal.data, tmp_path, **{"rates.processor": 0.000_001})
    alice, bob = (at(web.url, new_program(venue.trader())) for _ in range(2))
    with web.running():
        alice("GET", "/v1/fills")  # The first question also pays for opening the history.
        visitor = Browser(web.url)
        assert visitor("GET", path).status == 200
        refusal = visitor("GET", path)
        assert (refusal.status, refusal.json["code"]) == (429, "too_many_requests")
        assert int(refusal.headers["retry-after"]) > 8
        assert bob("GET", "/v1/fills").status == 200
