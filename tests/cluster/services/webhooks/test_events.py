"""What the real engine does becomes the right events, also after a restore."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.runtime.catalogue.external_ids import keep_external_id
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects, write_entry
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.cluster.services.web.exchange.leader_names import write_name
from quorumbook.cluster.services.webhooks import queues, recorded_log
from quorumbook.cluster.services.webhooks.collecting import collect
from quorumbook.cluster.services.webhooks.settings import Receiver, Topic, WebhookSettings
from quorumbook.config.json_text import decode_json
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.conftest import empty_address, postgresql
from tests.support.commands import accounts
from tests.support.commands import basic as c
from tests.support.commands.vault import VaultSeen
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of
from tests.support.history.exchange import MAKER, ME, SHARE, USDC, Exchange

pytestmark = pytest.mark.integration

__all__ = ["empty_address", "postgresql"]
ALL = Receiver("http://localhost")
RESULTS = Receiver("http://localhost", frozenset({Topic.MARKET_RESOLVED}))


class Queued:
    """An exchange's history, and the queues that are filled from it."""

    def __init__(self, exchange: Exchange, address: str, folder: Path, **settings: Any) -> None:
        self.exchange, self.address = exchange, address
        self.store = queues.open_queues(folder, settings.pop("since_ns", 0))
        self.settings = WebhookSettings({"all": ALL, "results": RESULTS}, **settings)

    def collect(self) -> None:
        self.exchange.history(self.address).close()
        with closing(open_database(self.address)) as history:
            while collect(history, self.store, self.settings):
                pass

    def take(self, receiver: str = "all") -> list[dict[str, Any]]:
        """Record and queue what is new, and empty a queue."""
        self.collect()
        with self.store.transaction() as transaction:
            events = []
            while event := queues.first_waiting(transaction, receiver):
                events.append({"id": event.id, **decode_json(event.body)})
                queues.finish(transaction, receiver, event)
        return events

    def restore(self, hours: int) -> None:
        """Go back to a new exchange, let hours pass, and rewind the history as the manual says."""
        self.exchange.driver = driver = Exchange(Path(), taker_fee_bps=100).driver
        driver.step_ns = hours * 3_600 * SECOND_NS
        with closing(open_database(self.address)) as history:
            rewind(history, lambda: driver.venue.log_index, lambda _: None)


@pytest.fixture
def queued(empty_address: str, tmp_path: Path) -> Iterator[Queued]:
    found = Queued(Exchange(tmp_path, taker_fee_bps=100), empty_address, tmp_path)
    with closing(found.store):
        yield found


def types(events: list[dict[str, Any]]) -> list[str]:
    return [event["type"] for event in events]


def user(account: int, name: str | None = None) -> dict[str, object]:
    return {"account": account, "wallet": checksummed(address_of(account)), "name": name}


def test_events_have_titles_and_wallets_and_the_order_of_the_log(queued: Queued) -> None:
    exchange = queued.exchange
    first = queued.take()
    assert types(first) == [*["user.created", "deposit.credited"] * 2, "market.opened"]
    assert first[1]["data"] == {"user": user(ME), "amount": "10000", "deposit": 1, "is_final": True}

    with closing(Store(open_database(queued.address))) as store:
        store.migrate()
        with store.database.transaction() as transaction:
            write_name(transaction, address_of(ME), "Owl")
            names = first[-1]["data"]["market"]
            event = SimpleNamespace(name=names["event_title"])
            market = SimpleNamespace(name=names["title"], event=1)
            subjects, title = Subjects(b"", {1: event}, {1: market}), {"title": "Will it snow?"}
            write_entry(transaction, Kind.MARKET, 1, title, subjects, is_original=True)
            keep_external_id(transaction, Kind.MARKET, 1, subjects, "snow-1")
    exchange.execute(accounts.SubaccountOpen(ME))
    exchange.trade(Intent.BUY_YES, 999, 0.5)
    for price in (4_000, 3_000):
        exchange.execute(
            c.Place(MAKER, 1, Intent.BUY_YES, price, 500 * SHARE, exchange.next_name())
        )
    exchange.execute(c.Place(ME, 1, Intent.BUY_NO, 7_000, 1_000 * SHARE, exchange.next_name()))
    for ending in (accounts.WithdrawConfirm, accounts.WithdrawReject):
        exchange.execute(ending(exchange.driver.execute(accounts.WithdrawRequest(ME, USDC)).result))
    for command in (c.MarketHalt(1), c.MarketOpen(1), c.MarketClose(1), c.MarketResolve(1, 0)):
        exchange.execute(command)

    fill, *withdrawals, result = queued.take()
    market = {**names, "title": "Will it snow?", "external_id": "snow-1"}
    assert float(fill["data"].pop("fee")) > 0
    assert fill["data"].pop("order")
    assert fill["data"] == {
        "user": user(ME, "Owl"),
        "market": market,
        "action": "buy",
        "outcome": "no",
        "shares": "1000",
        "average_price": "0.65",
        "amount": "650",
    }
    assert [event["type"].removeprefix("withdrawal.") for event in withdrawals] == [
        *("requested", "confirmed", "requested", "rejected")
    ]
    assert result["data"] == {"market": market, "result": "no", "yes_pays": "0"}
    assert queued.take("results") == [result]


@pytest.mark.parametrize("deposits", ["fast", "final"])
def test_deposit_is_final_at_once_or_with_its_finalized_batch(
    deposits: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path)
    exchange.driver = venue = BoundVenue()
    venue.bind()
    queued = Queued(exchange, str(tmp_path / "history.db"), tmp_path, deposits=deposits)
    queued.take()
    venue.deposit(address_of(7), 5 * USDC)
    created, credited = queued.take()
    assert (created["type"], credited["data"]["is_final"]) == ("user.created", deposits == "final")

    venue.execute(accounts.WithdrawRequest(created["data"]["user"]["account"], USDC))
    venue.run_until(venue.venue.stamp_ns + 3_600 * SECOND_NS)  # A batch is cut.
    for session in venue.replicas:
        venue.execute(VaultSeen(1, 1, 0), session)
    assert types(queued.take()) == ["withdrawal.requested", "withdrawal.confirmed"]
    venue.flush()
    final = [(event["type"], event["data"]) for event in queued.take()]
    expected = ("deposit.final", {**credited["data"], "is_final": True})
    assert final == [expected] * (deposits == "fast")
    queued.store.close()


def test_small_steps_and_a_later_start_give_the_same_events(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange, address = Exchange(tmp_path), str(tmp_path / "history.db")
    for cursor in range(3, 63):
        exchange.execute(c.Deposit(ME, cursor, cursor))
        exchange.trade(Intent.BUY_YES, 1, 0.5)
        if cursor % 10 == 0:
            exchange.history(address).close()

    def events_of(name: str, **settings: int) -> list[dict[str, Any]]:
        (tmp_path / name).mkdir()
        queued = Queued(exchange, address, tmp_path / name, large_fill=1, **settings)
        with closing(queued.store):
            return queued.take()

    whole = events_of("whole")
    assert len({event["id"] for event in whole}) == 5 + 2 * 60
    monkeypatch.setattr(recorded_log, "STEP_BYTES", 1)
    assert events_of("steps") == whole
    assert events_of("later", since_ns=int(whole[101]["id"].split("_")[1])) == whole[101:]


def test_restore_names_the_last_valid_event_and_no_id_comes_twice(queued: Queued) -> None:
    exchange = queued.exchange
    valid = queued.take()
    for cursor in (3, 4):
        exchange.execute(c.Deposit(ME, USDC, cursor))
    lost = queued.take()
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 0))
    queued.collect()  # The result still waits in both queues.

    for hours in (1, 2):
        queued.restore(hours)
        exchange.execute(c.Deposit(MAKER, USDC, 3))  # At the log index of a lost one.
        restored, deposit = queued.take()
        assert restored["type"] == "exchange.restored"
        named = restored["data"]["last_valid_event"]
        assert named == {"id": valid[-1]["id"], "timestamp": valid[-1]["timestamp"]}
        assert deposit["data"]["user"] == user(MAKER)
        assert not {restored["id"], deposit["id"]} & {event["id"] for event in (*valid, *lost)}
        lost += [restored, deposit]
        assert [event["data"] for event in queued.take("results")] == [{"last_valid_event": None}]


def test_restore_does_not_go_back_into_removed_months(tmp_path: Path) -> None:
    exchange = Exchange(tmp_path)
    queued = Queued(exchange, str(tmp_path / "history.db"), tmp_path)
    queued.settings = WebhookSettings({"results": RESULTS})
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 0))
    exchange.execute(c.Deposit(ME, USDC, 3))
    exchange.driver.step_ns = 70 * 86_400 * SECOND_NS
    exchange.execute(c.Deposit(ME, USDC, 4))
    (result,) = queued.take("results")
    with closing(open_database(queued.address)) as history:
        remove_before(history, 31 * 86_400 * SECOND_NS)
    with queued.store.transaction() as transaction:  # As if a restore had replaced the last entry.
        transaction.execute("UPDATE webhook_position SET stamp_ns = stamp_ns - 1")

    (restored,) = queued.take("results")
    assert restored["data"]["last_valid_event"]["id"] == result["id"]
    queued.store.close()


def test_history_from_an_older_dump_catches_up_without_a_restore(tmp_path: Path) -> None:
    exchange = Exchange(tmp_path)
    exchange.history(tmp_path / "older.db").close()
    exchange.execute(c.Deposit(ME, USDC, 3))
    queued = Queued(exchange, str(tmp_path / "history.db"), tmp_path)
    queued.take()

    queued.address = str(tmp_path / "older.db")
    with closing(open_database(queued.address)) as older:
        assert not collect(older, queued.store, queued.settings)
    exchange.execute(c.Deposit(ME, USDC, 4))
    assert [event["data"]["deposit"] for event in queued.take()] == [4]

    exchange.execute(c.Deposit(ME, USDC, 5))
    with exchange.history(queued.address), closing(open_database(queued.address)) as older:
        with older.transaction() as transaction:
            transaction.execute(
                "INSERT INTO history_removed_feeds SELECT feed, log_index FROM history_streams"
            )
        with pytest.raises(DatabaseError, match="removed from the history before they were queued"):
            collect(older, queued.store, queued.settings)
    queued.store.close()
