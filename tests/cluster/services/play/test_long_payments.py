"""Refunds and top-ups go in pages, and a refund goes on after a restore."""

from collections.abc import Mapping
from pathlib import Path

import pytest

from quorumbook.client import Client
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER, REFUND_FROM, Request
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.play.moderation import payments, refunding
from quorumbook.cluster.services.play.moderation.jobs import run_requests
from tests.cluster.services.play.test_exchange import cash
from tests.cluster.services.play.test_members import (
    bet,
    exchange,
    new_market,
    pay_yes,
    run_with_kills,
    without_granter,
)
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.play_exchange import PlayExchange

__all__ = ["exchange"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
LOST_LOG = {
    REFUND_FROM: 0,
    "due": [[1, 5]],
    "kept": 0,
    "after_index": 1 << 50,
    "after_withdrawal": 99,
}


def paid_market(exchange: PlayExchange, losers: int) -> tuple[int, list[Browser]]:
    """Return a market in which the first member has won 10 from each of the others."""
    market, members = new_market(exchange), [exchange.user() for _ in range(1 + losers)]
    for one in members[1:]:
        bet(market, members[0], one, 20)
    pay_yes(exchange, market)
    wait_until(lambda: cash(members[0]) == str(1_000 + 10 * losers))
    return market, members


def ask(store: Store, action: str, progress: Mapping[str, object]) -> None:
    with store.database.transaction() as transaction:
        new = tables.add_request(transaction, FOUNDER, action, "", {})
        tables.update_request(transaction, new, new._replace(progress=dict(progress)))


def step(exchange: PlayExchange, store: Store, market: int) -> Request:
    async def work(client: Client) -> Request:
        waiting = await store.read(tables.waiting_requests)
        await run_requests(
            client, store, waiting, {"cancel": lambda job: refunding.refund(job, [market])}
        )
        return (await store.read(lambda one: tables.last_requests(one, 1)))[0]

    return trade(exchange.terminal.data, work)


def finish(exchange: PlayExchange, store: Store, market: int) -> int:
    return trade(exchange.terminal.data, lambda client: run_with_kills(client, store, market))


def test_refund_that_a_backup_has_half_paid_pays_only_the_rest(
    exchange: PlayExchange, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    market, members = paid_market(exchange, 4)
    monkeypatch.setattr(payments, "AT_ONCE", 1)
    with without_granter(exchange) as store:
        ask(store, "cancel", {})
        wait_until(lambda: len(step(exchange, store, market).progress.get("due", ())) == 4)
        copy_tables(store.database, tmp_path / "backup")
        wait_until(lambda: len(step(exchange, store, market).progress["due"]) == 3)
        with store.database.transaction() as transaction:
            transaction.execute("DELETE FROM web_moderation_requests")
            transaction.execute("DELETE FROM web_member_refunds")

        load_tables(tmp_path / "backup", store.database)

        assert finish(exchange, store, market) == 4  # Two deposits, and a withdrawal in two steps.
    wait_until(lambda: {cash(one) for one in members} == {"1000"})
    (own,) = members[1]("GET", "/v1/play/refunds/me").json["data"]
    assert (own["market"], own["amount"]) == (market, "10")
    assert members[1]("GET", f"/v1/play/refunds/me?from={own['time'] + 1}").json["data"] == []


def test_refund_whose_payments_the_log_has_lost_pays_them_again(exchange: PlayExchange) -> None:
    market, members = paid_market(exchange, 1)
    with without_granter(exchange) as store:
        ask(store, "give", {"due": [[1, 5]], "after_index": 1 << 50})
        ask(store, "cancel", LOST_LOG)
        ask(store, "cancel", {})

        assert finish(exchange, store, market) == 3  # A deposit, and a withdrawal's two commands.
        with store.database.transaction() as transaction:
            assert tables.last_requests(transaction, 3)[-1].reason == tables.RESTORED
    wait_until(lambda: {cash(one) for one in members} == {"1000"})


def test_refund_whose_result_the_log_has_lost_holds_up_no_payment(exchange: PlayExchange) -> None:
    market = new_market(exchange)
    with without_granter(exchange) as store:
        ask(store, "cancel", LOST_LOG)
        found = step(exchange, store, market)
        assert (found.state, found.progress) == ("waiting", {})
        pay_yes(exchange, market)
        assert finish(exchange, store, market) == 0


def test_top_up_pays_each_page_once_through_kills(exchange: PlayExchange) -> None:
    market, members = paid_market(exchange, 8)
    with without_granter(exchange) as store:
        ask(store, "top_up", {})
        assert finish(exchange, store, market) == 8
    wait_until(lambda: [cash(one) for one in members] == ["1080", *["1000"] * 8])
