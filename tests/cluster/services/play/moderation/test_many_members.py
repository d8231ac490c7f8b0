"""The work for one page of members does not grow with the others."""

import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing
from itertools import count

import pytest

from quorumbook.client.history import sqlite
from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.catalogue.member_tables import set_state
from quorumbook.cluster.services.play.moderation.top_up import read_holdings
from quorumbook.cluster.services.web.users.members import listing
from quorumbook.cluster.services.web.users.members.partners import Partner, find_partners
from tests.support.history.many_members import WORK, fill

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def databases(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[Database]]:
    with ExitStack() as stack, pytest.MonkeyPatch.context() as patch:
        patch.setattr(listing, "NAMES_SEARCHED", 10)
        made = []
        for members in (1_500, 9_000):
            file = tmp_path_factory.mktemp("members") / "history.db"
            made.append(stack.enter_context(closing(open_database(file))))
            fill(made[-1], members)
        yield made


@pytest.mark.parametrize("name", WORK)
def test_six_times_the_members_take_no_more_steps(
    databases: list[Database], name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def steps_in(database: Database) -> int:
        steps = count()

        def counted(connection: sqlite3.Connection) -> sqlite3.Connection:
            connection.set_progress_handler(lambda: next(steps) < 0, 1)
            return connection

        monkeypatch.setattr(f"{sqlite.__name__}._Connection.timed", counted)
        with database.transaction() as transaction:
            WORK[name](transaction)
        return next(steps)

    small, large = map(steps_in, databases)
    assert 0 < large <= 1.1 * small


def test_member_among_many_is_found_by_number_and_by_name(databases: list[Database]) -> None:
    with databases[1].transaction() as transaction:
        for search in ("8765", "NAME 8765"):
            assert [one.account for one in listing.list_members(transaction, search)] == [8_765]
        older = listing.list_members(transaction, "name 876", before=8_762, limit=2)
    assert [one.account for one in older] == [8_761, 8_760]


def test_partner_is_found_in_another_row_of_the_log(databases: list[Database]) -> None:
    with databases[0].transaction() as transaction:
        found = find_partners(transaction, [601, 602], 0)
    assert found == {601: Partner(602, "Name 602", 100), 602: Partner(601, "Name 601", 100)}


def test_top_up_counts_an_agent_of_another_page_and_no_banned_member(
    databases: list[Database],
) -> None:
    with databases[0].transaction() as transaction:
        transaction.execute("UPDATE history_accounts SET owner = 999 WHERE account = 1300")
        set_state(transaction, b"%020d" % 1_200, "banned")
        first = read_holdings(transaction, 1)
        second = read_holdings(transaction, first.following)

    assert (first.missing[998], first.missing[999], second.following) == (10**8, -8 * 10**8, 0)
    assert sorted([*first.missing, *second.missing, 1_200, 1_300]) == [*range(1, 1_501)]
