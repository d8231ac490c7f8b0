"""A moderator's limits, and what ends with their rights. These tests need no cluster."""

import time
from collections.abc import Iterator

import pytest

from quorumbook.client.history.database import Database, Transaction
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER, Request
from quorumbook.cluster.runtime.catalogue.questions import NewQuestion
from quorumbook.cluster.runtime.catalogue.webhook import read_webhook, set_webhook
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.members import allowances
from quorumbook.cluster.services.web.users.members.changes import (
    Change,
    Target,
    change_member,
    take_gift_back,
)
from tests.cluster.services.play.test_names_and_codes import database, wallet

__all__ = ["database"]
GRANT = 7
MONA, OTTO = wallet(1), wallet(2)


@pytest.fixture
def members(database: Database) -> Iterator[Transaction]:
    """Yield a transaction with ten members, of whom the first two moderate."""
    with database.transaction() as transaction:
        for number in range(1, 11):
            play_tables.add_user(transaction, wallet(number), "")
        for address in (MONA, OTTO):
            tables.set_role(transaction, address, "moderator")
        yield transaction


def give(members: Transaction, by: bytes, to: int, amount: int) -> Request:
    return change_member(members, by, "give", Target(to, wallet(to)), set(), amount=amount)


def finish(members: Transaction, request: Request, **progress: object) -> Request:
    tables.update_request(members, request, request._replace(state="done", progress=progress))
    return request


def test_gifts_are_capped_for_each_member_and_each_moderator(
    members: Transaction, monkeypatch: pytest.MonkeyPatch
) -> None:
    give(members, FOUNDER, 3, 1_000 * GRANT)
    for member in range(3, 8):
        give(members, MONA, member, GRANT)
    with pytest.raises(Problem, match="moderators may give one member"):
        give(members, OTTO, 3, 1)
    with pytest.raises(Problem, match="a moderator may give"):
        give(members, MONA, 8, 1)

    later_ns = time.time_ns() + 31 * 86_400 * 10**9
    monkeypatch.setattr(time, "time_ns", lambda: later_ns)
    assert give(members, MONA, 3, GRANT).state == "waiting"


def test_invitations_and_liquidity_are_no_way_around_the_cap(members: Transaction) -> None:
    for _ in range(allowances.INVITATIONS):
        tables.add_request(members, MONA, "invite", "", {}, state="done")
    allowances.require_invitation_allowed(members, OTTO)
    allowances.require_liquidity_allowed(members, FOUNDER, NewQuestion("", liquidity=10**7))
    with pytest.raises(Problem, match="200 invitations"):
        allowances.require_invitation_allowed(members, MONA)
    with pytest.raises(Problem, match="only the founder"):
        allowances.require_liquidity_allowed(members, MONA, NewQuestion("", liquidity=2_001))
    for _ in range(3):
        tables.add_request(members, MONA, "ask", "", {"body": {"title": "", "answers": ["a"] * 20}})
    with pytest.raises(Problem, match="120,000 in 30 days"):
        allowances.require_liquidity_allowed(members, MONA, NewQuestion(""))


def test_refunds_that_leave_gains_with_winners_are_capped(members: Transaction) -> None:
    finish(members, tables.add_request(members, MONA, "cancel", "event 1", {}), kept=5 * GRANT)
    allowances.require_refund_allowed(members, OTTO)
    with pytest.raises(Problem, match="ask the founder"):
        allowances.require_refund_allowed(members, MONA)


def test_no_more_than_a_gift_is_ever_taken_back(members: Transaction) -> None:
    gift, of_founder = (finish(members, give(members, by, 3, 5)).id for by in (MONA, FOUNDER))
    first = take_gift_back(members, OTTO, gift, "key")
    assert take_gift_back(members, OTTO, gift, "key") == first
    with pytest.raises(Problem, match="was taken back"):
        take_gift_back(members, MONA, gift)
    with pytest.raises(Problem, match="only the founder"):
        take_gift_back(members, MONA, of_founder)

    finish(members, first, kept=2)
    assert take_gift_back(members, MONA, gift).arguments["amount"] == 2


@pytest.mark.parametrize("change", ["dismiss", "ban"])
def test_waiting_actions_end_with_the_rights_unless_they_are_half_done(
    members: Transaction, change: Change
) -> None:
    gift, paying, of_colleague = (give(members, by, 3, 1) for by in (MONA, MONA, OTTO))
    tables.update_request(members, paying, paying._replace(progress={"due": [[3, 1]]}))
    ban = change_member(members, MONA, "ban", Target(4, wallet(4)), set())
    result = tables.add_request(members, MONA, "resolve", "event 1", {"event": 1})
    set_webhook(members, "http://127.0.0.1/chat", "")
    tables.add_request(members, MONA, "webhook", "", {}, state="done")

    change_member(members, FOUNDER, change, Target(1, MONA), set())

    waiting = {one.id for one in tables.waiting_requests(members)}
    assert waiting >= {paying.id, of_colleague.id, ban.id}
    assert waiting.isdisjoint({gift.id, result.id})
    assert read_webhook(members) is None
    with pytest.raises(Problem, match="only a moderator"):
        give(members, MONA, 5, 1)
