"""Requests run once, in their order, and a bad one harms no other."""

import asyncio
from collections.abc import Iterator, Mapping
from contextlib import closing
from pathlib import Path

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client, NotConnectedError
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER, Request
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.play.moderation.jobs import (
    Action,
    Job,
    NotYetError,
    RequestError,
    run_requests,
)


@pytest.fixture
def store(tmp_path: Path) -> Iterator[Store]:
    with closing(Store(open_database(tmp_path / "web.sqlite"))) as made:
        made.migrate()
        yield made


def ask(store: Store, action: str, subject: str = "", request_id: str = "") -> Request:
    with store.database.transaction() as one:
        return tables.add_request(one, FOUNDER, action, subject, {}, request_id=request_id)


def run(store: Store, actions: Mapping[str, Action], *read_before: Request) -> list[Request]:
    async def work() -> list[Request]:
        unused = Client([("127.0.0.1", 1)], SigningKey.generate())  # It never connects.
        waiting = list(read_before) or await store.read(tables.waiting_requests)
        await run_requests(unused, store, waiting, actions)
        return (await store.read(lambda one: tables.last_requests(one, 100)))[::-1]

    return asyncio.run(work())


async def count(job: Job) -> None:
    await job.save(runs=job.request.progress.get("runs", 0) + 1)


def raising(error: Exception) -> Action:
    async def action(job: Job) -> None:
        await count(job)
        raise error

    return action


def test_request_runs_once_although_it_is_sent_twice_and_two_granters_read_it(store: Store) -> None:
    first, runs = ask(store, "pay", request_id="a"), []

    async def pay(job: Job) -> None:
        await count(job)
        runs.append(job.request.id)

    assert ask(store, "pay", request_id="a") == first
    run(store, {"pay": pay}, first, first)

    assert ([one.state for one in run(store, {"pay": pay})], runs) == (["done"], ["a"])


def test_only_a_waiting_request_delays_others_and_only_those_of_its_subject(store: Store) -> None:
    errors = {"wait": NotYetError("soon"), "no": RequestError("never"), "bug": KeyError()}
    for action in ("wait", "count"):
        ask(store, action, "event 1")
    for action in ("no", "bug", "unknown", "count"):
        ask(store, action, "event 2")

    found = run(store, {"count": count} | {name: raising(one) for name, one in errors.items()})

    assert [one.state for one in found] == [*["waiting"] * 2, *["failed"] * 3, "done"]
    assert [one.reason for one in found[:3]] == ["soon", "", "never"]


def test_request_goes_on_from_its_progress_after_a_lost_connection(store: Store) -> None:
    ask(store, "count")
    with pytest.raises(NotConnectedError):
        run(store, {"count": raising(NotConnectedError("no node answers"))})

    (found,) = run(store, {"count": count})

    assert (found.state, found.progress) == ("done", {"runs": 2})


def test_failing_query_delays_only_its_own_request(store: Store) -> None:
    ask(store, "slow")
    ask(store, "count")

    found = run(store, {"slow": raising(DatabaseError("too slow")), "count": count})

    assert [one.state for one in found] == ["waiting", "done"]


def test_restore_into_an_older_database_ends_its_requests_and_roles(
    store: Store, tmp_path: Path
) -> None:
    with closing(Store(open_database(tmp_path / "older.sqlite"))) as older:
        older.migrate()
        ask(older, "count")
        with older.database.transaction() as one:
            tables.set_role(one, b"m" * 20, "moderator")
        with store.database.transaction() as one:
            tables.set_role(one, b"m" * 20, "member")
        copy_tables(store.database, tmp_path / "copy")

        load_tables(tmp_path / "copy", older.database)

        assert [one.reason for one in run(older, {"count": count})] == [tables.RESTORED]
        assert asyncio.run(older.read(tables.all_moderators)) == {}


def test_restore_keeps_moderators_and_repeats_no_request(store: Store, tmp_path: Path) -> None:
    ask(store, "count")
    with store.database.transaction() as one:
        tables.set_role(one, b"m" * 20, "moderator")
    copy_tables(store.database, tmp_path / "copy")

    with closing(Store(open_database(tmp_path / "new.sqlite"))) as new:
        load_tables(tmp_path / "copy", new.database)
        (found,) = run(new, {"count": count})
        assert asyncio.run(new.read(tables.all_moderators)) == {b"m" * 20: "moderator"}
    assert (found.state, found.progress) == ("failed", {})
