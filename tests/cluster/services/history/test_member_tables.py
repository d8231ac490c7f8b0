"""The members' tables, in SQLite and PostgreSQL."""

import asyncio
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.member_tables import state_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER
from quorumbook.cluster.runtime.catalogue.play_tables import add_user, note_granted
from quorumbook.cluster.runtime.catalogue.refunds import note_refund, refunds_of, refunds_since
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.play.moderation.top_up import read_holdings
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.admission.breaks import Breaks
from quorumbook.cluster.services.web.users.members import links
from quorumbook.cluster.services.web.users.members.changes import Target, change_member
from quorumbook.cluster.services.web.users.members.listing import list_members
from quorumbook.cluster.services.web.users.members.partners import Partner, find_partners
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_seasons import Seasons, board
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of
from tests.support.history.exchange import USDC

__all__ = ["board"]
pytestmark = pytest.mark.integration

ALICE, BOB, PHONE = address_of(3), address_of(4), b"\xaa" * 20


@pytest.fixture(autouse=True)
def _members(board: Seasons) -> None:
    with board.store.database.transaction() as transaction:
        for address in (ALICE, BOB):
            add_user(transaction, address, "")


def test_list_finds_names_as_written_and_the_maker_is_nobodys_partner(board: Seasons) -> None:
    persian, joined = "علی\u200cرضا", "100% \U0001f469\u200d\U0001f4bb"  # noqa: RUF001
    board.name(3, persian)
    board.name(4, joined)
    board.exchange.execute(c.Place(3, 1, Intent.BUY_YES, 5_000, 500, 901))
    board.exchange.execute(c.Place(4, 1, Intent.BUY_NO, 5_000, 500, 902))
    board.trade(3, 0.5)

    with pytest.raises(Problem, match="somebody else has this name"):
        board.name(4, persian.replace("\u200c", ""))
    with board.store.database.transaction() as transaction:
        found = [[one.name for one in list_members(transaction, text)] for text in ("", "%", "3")]
        partners = find_partners(transaction, [3, 4], 0)
    assert found == [[joined, persian], [joined], [persian]]
    assert partners == {3: Partner(4, joined, 20), 4: Partner(3, persian, 100)}


def test_refund_counts_once_and_not_after_a_restore_to_before_the_result(board: Seasons) -> None:
    board.trade(3, 0.4)
    board.exchange.trade(Intent.BUY_YES, 10, 0.5, account=3)
    board.exchange.execute(c.MarketClose(1))
    board.exchange.execute(c.MarketResolve(1, 0))
    board.exchange.history(board.address).close()
    board.change("Spring")
    market = MarketRecord._make([0] * len(MarketRecord._fields))._replace(number=1)

    with board.store.database.transaction() as transaction:
        due = [note_refund(transaction, market, one) for one in ("first", "first", "second")]
        assert due == [{3: 6 * USDC}, {3: 6 * USDC}, {}]
        assert refunds_of(transaction, BOB, [1, 2]) == {1: 0}
        assert list_members(transaction, "3")[0].profit == 0
        ((*own, at),) = refunds_since(transaction, ALICE, 0, 9)
        assert (own, refunds_since(transaction, ALICE, at + 1, 9)) == ([1, 6 * USDC], [])
        transaction.execute("DELETE FROM history_market_states")
        assert refunds_since(transaction, ALICE, 0, 9) == []
        assert refunds_of(transaction, ALICE, [1]) == {}


def test_top_up_leaves_out_who_still_waits_for_the_grant(board: Seasons) -> None:
    board.trade(3, 0.4)
    with board.store.database.transaction() as transaction:
        note_granted(transaction, ALICE)
        assert read_holdings(transaction, 1).missing.keys() == {3}


def test_link_expires(board: Seasons, monkeypatch: pytest.MonkeyPatch) -> None:
    with board.store.database.transaction() as transaction:
        path, end = links.add_link(transaction, "device", ALICE)
        monkeypatch.setattr(links, "now_ms", lambda: end)
        with pytest.raises(Problem, match="expired"):
            links.use_link(transaction, path.partition("#")[2], PHONE, has_account=False)


def test_backups_keep_the_newest_wallets_and_no_links(board: Seasons, tmp_path: Path) -> None:
    database = board.store.database
    with database.transaction() as transaction:
        token = links.add_link(transaction, "recovery", ALICE)[0].partition("#")[2]
        change_member(transaction, FOUNDER, "ban", Target(4, BOB), set())
    copy_tables(database, tmp_path / "old")
    with database.transaction() as transaction:
        links.use_link(transaction, token, PHONE, has_account=False)
        change_member(transaction, FOUNDER, "forget", Target(4, BOB), set())
    copy_tables(database, tmp_path / "new")

    with closing(open_database(tmp_path / "restored")) as restored:
        for name in ("old", "new", "old"):
            load_tables(tmp_path / name, restored)
        with restored.transaction() as transaction:
            assert links.address_of(transaction, PHONE) == ALICE
            assert state_of(transaction, BOB) == "forgotten"
            with pytest.raises(Problem, match="has ended"):
                links.address_of(transaction, ALICE)
            with pytest.raises(Problem, match="incomplete"):
                links.find_link(transaction, token)


def test_break_reaches_other_processes_outlasts_the_database_and_ends(
    board: Seasons, tmp_path: Path
) -> None:
    clock = [1_000]

    async def check() -> None:
        first, second = (Breaks(board.store, tmp_path, lambda: clock[0]) for _ in range(2))
        assert await second.end_of(ALICE) == 0
        assert [await first.take(ALICE, end) for end in (5_000, 2_000)] == [5_000, 5_000]
        await second.read()
        board.store.failure = "it is down"
        restarted = Breaks(board.store, tmp_path, lambda: clock[0])
        assert [await one.end_of(ALICE) for one in (second, restarted)] == [5_000, 5_000]
        clock[0] = 5_000
        assert await restarted.end_of(ALICE) == 0

    asyncio.run(check())
