"""An agent leaves the orders of other keys alone, where the scenarios cannot show it."""

from collections.abc import Callable
from itertools import product
from random import Random
from typing import Any

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, Scope, SelfTrade, Side, TimeInForce
from quorumbook.node.engine.risk.work_quotas import MAX_WORK_PER_ENTRY
from tests.node.engine.test_approvals import BROKER, THIEF, USDC, VICTIM, Approving
from tests.support.commands import accounts as a
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.engine.comparison import check_keys

BOT, RIVAL = b"bot".ljust(32, b"."), b"rival".ljust(32, b".")
SUBACCOUNT = 4
Send = Callable[[c.Command], Code]


class Shared(Approving):
    """An owner with two agents, the page's approval, and approvals in slots 1 and 2.

    That in slot 2 has a subaccount. The venue is protected.
    """

    def __init__(self, **limits: int) -> None:
        """Grant all of them."""
        super().__init__(**limits)
        self.protect()
        for key in (BOT, RIVAL):
            self.execute(a.AgentSet(VICTIM, key), self.victim)
        self.bot, self.rival = self.open_session(BOT), self.open_session(RIVAL)
        for slot in range(3):
            own = int(slot == 2)
            terms = p.Terms(BROKER, slot + 1, slot, own_account=own, amount=own * 100 * USDC)
            assert self.approve(terms) == Code.OK

    def agent(self, kind: str) -> tuple[int, Send]:
        """Return the account of an agent, and how it sends a command."""
        if kind == "key":
            return VICTIM, lambda one: self.code_of(one, self.bot)
        account, slot = (SUBACCOUNT, 2) if kind == "subaccount" else (VICTIM, 1)
        return account, lambda one: self.code_of(p.InSlot(slot, one), self.broker)

    def exposures(self) -> list[tuple[int, int]]:
        """Return what each agent's open orders may cost. A snapshot does not contain it."""
        keys = [key for key in self.venue.state.keys if key is not None]
        return [(key.exposure, key.agent.offered) for key in keys if key.agent is not None]

    def terms_of(self, orders: list[int]) -> list[tuple[int, ...]]:
        """Return what an agent might change about these orders, which must be open."""
        found: list[Any] = [self.venue.state.orders.get(one) for one in orders]
        assert all(one and not one.is_inactive(self.venue.stamp_ns) for one in found)
        return [(one.price, one.lots, one.leaves, one.due_ns, one.priority) for one in found]


def bid(name: int, price: int = 100, account: int = VICTIM) -> c.Place:
    return c.Place(account, 1, Intent.BUY_YES, price, 1, name)


def anything(random: Random, account: int, name: int, key: int) -> c.Command:
    """Return a command that may be aimed at an order of another key."""
    target, group = random.randint(1, name), random.choice((0, 0, 1, 2))
    price, lots = random.choice((100, 3_000, 5_000, 9_900)), random.choice((1, 5, 50))
    intent = random.choice(list(Intent))
    order = (account, 1, intent, price, lots, name, random.randint(1, 4))
    mode = random.choice(list(SelfTrade))
    leg = o.Leg(1, intent, price, lots, name, 0, random.choice((0, target)), group)
    change = (account, 1, random.choice((0, price)), lots, 0, target)
    return random.choice(
        [
            *[c.PlaceWithTerms(*order, group=group, self_trade=mode)] * 8,
            c.Cancel(account, 1, 0, target),
            c.Reduce(account, 1, lots, 0, target),
            o.Amend(*change),
            o.AmendWithExpiry(*change, expiry_ns=1 << 61),
            o.Replace(*change, new_client_order_id=name),
            o.Quote(account, (leg,)),
            c.CancelAll(account, *random.choice(((0, 0), (1, 0), (0, 1))), random.randint(0, 2)),
            o.OrderGroupSet(account, group, lots),
            o.OrderGroupTrigger(account, group),
            a.Stop(account, *random.choice(((Scope.ACCOUNT, account), (Scope.KEY, key)))),
            a.DeadlineSet(account, 1 << 61),
        ]
    )


@pytest.mark.parametrize("is_called", [False, True])
@pytest.mark.parametrize("kind", ["key", "approval", "subaccount"])
def test_no_command_of_an_agent_changes_an_order_of_another_key(kind: str, is_called: bool) -> None:
    venue, random = Shared(cancels_per_command=2), Random(kind)
    account, send = venue.agent(kind)
    if is_called:
        venue.execute(c.MarketHalt(1))
        assert venue.agree(life.AuctionCall(1)) == Code.OK
    others: list[int] = []
    for owned, session in ((account, venue.victim), (VICTIM, venue.rival), (VICTIM, venue.broker)):
        venue.execute(o.OrderGroupSet(owned, 1, 20), venue.victim)
        for intent in (Intent.BUY_YES, Intent.BUY_NO):
            order = (owned, 1, intent, 3_000, 10, len(others) + 1, TimeInForce.POST_ONLY)
            placed = c.PlaceWithTerms(*order, group=int(not is_called and session != venue.rival))
            others.append(venue.execute(placed, session).result)
    before, accepted = venue.terms_of(others), 0
    for name in range(len(others) + 1, 200):
        if name % 10 == 0 and not is_called:  # The agent's own fills count in its groups.
            venue.execute(c.Place(THIEF, 1, Intent.BUY_NO, 5_000, 20, name, 1), venue.thief)
        command = anything(random, account, name, venue.number_of(RIVAL))
        accepted += send(command) == Code.OK
        assert venue.terms_of(others) == before, command
    assert accepted > 20


@pytest.mark.parametrize("kind", ["key", "approval", "subaccount"])
def test_preview_of_an_agents_order_changes_nothing(kind: str) -> None:
    """Only one node answers a preview, so any change would make the nodes differ."""
    venue = Shared()
    account, send = venue.agent(kind)
    key = venue.number_of(BOT if kind == "key" else BROKER)
    slot = ("key", "approval", "subaccount").index(kind)
    venue.execute(c.Place(THIEF, 1, Intent.BUY_NO, 5_000, 100, 1), venue.thief)
    venue.execute(bid(1, 3_000), venue.victim)
    codes = set()
    for name, (intent, price) in enumerate(product(Intent, (100, 3_000, 5_000, 9_900)), 2):
        command = c.PlaceWithTerms(account, 1, intent, price, 5, name)
        frame = (p.InSlot(slot, command) if slot else command).frame(1)
        before = venue.checkpoint(), venue.exposures()
        code = venue.venue.preview(frame, 0, key).code
        assert (venue.checkpoint(), venue.exposures()) == before
        assert send(command) == code
        codes.add(code)
    assert Code.OK in codes


def test_page_acts_as_the_owner_in_a_protected_exchange() -> None:
    venue = Shared()
    for name, session in enumerate((venue.victim, venue.bot, venue.victim, venue.bot), 1):
        venue.execute(bid(name, 500 - name), session)
    venue.execute(c.Place(VICTIM, 1, Intent.BUY_NO, 9_502, 1, 5, TimeInForce.IOC), venue.broker)
    assert len(venue.queue(1)) == 2
    venue.execute(o.Amend(VICTIM, 1, 0, 1, client_order_id=3), venue.broker)
    assert venue.execute(c.CancelAll(VICTIM), venue.broker).filled == 2


def test_agent_cancels_one_side_and_one_event() -> None:
    venue = Shared()
    venue.execute(c.EventCreate())
    venue.execute(bid(1), venue.victim)
    venue.execute(bid(2), venue.bot)
    scopes = ({"event": 2}, {"side": Side.ASK}, {"event": 1, "side": Side.BID})
    replies = [venue.execute(c.CancelAll(VICTIM, **one), venue.bot) for one in scopes]
    assert [one.filled for one in replies] == [0, 0, 1]


def test_agents_pending_cancels_survive_a_restart_and_queue_one_job() -> None:
    venue = Shared(cancels_per_command=1, sweep_items_per_group=16)
    owners = venue.execute(bid(1), venue.victim).result
    venue.apply_commands([bid(name) for name in range(2, 42)], venue.bot)
    venue.apply_commands([c.CancelAll(VICTIM)] * 3, venue.bot)
    jobs = venue.venue.state.jobs
    assert jobs.tail - jobs.head == 1
    copy = venue.restored()
    check_keys(copy)
    while copy.venue.work_pending:
        copy.apply_records([])
    assert copy.queue(1) == [(owners, 1)]


def test_agent_over_its_work_quota_can_still_cancel_everything() -> None:
    venue = Shared(fills_per_order=3_000)  # That allows 300 tiny orders.
    owners = venue.execute(bid(1), venue.victim).result
    venue.apply_commands([bid(name) for name in range(2, 202)], venue.bot)
    searches = [c.CancelAll(VICTIM, side=Side.ASK)] * (MAX_WORK_PER_ENTRY // 50 + 2)
    replies = venue.apply_commands([*searches, *[c.CancelAll(VICTIM)] * 2], venue.bot).replies
    assert [one.code for one in replies[-3:]] == [Code.RATE_EXCEEDED, Code.OK, Code.OK]
    assert venue.queue(1) == [(owners, 1)]
