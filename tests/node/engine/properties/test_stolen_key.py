"""With any one key of a protected exchange, no owner loses more in a period than it has approved.

The thief sends every command, and an accomplice with an ordinary account takes the other side.
Planted bugs are changes of the state, so they also work with the compiled core.
"""

from collections.abc import Callable
from random import Random
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, rule, run_state_machine_as_test

from quorumbook.node.domain import commands, role_table
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import EntryKind, Intent, Role
from quorumbook.node.schema.generator.layouts import Layout
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands.vault import InboxSeen
from tests.support.engine.adversary import (
    ACCOMPLICE,
    ACCOUNTS,
    CLOSED,
    LAYOUTS,
    NEW_KEYS,
    TRADED,
    USDC,
    WHOLE,
    Adversary,
    loss,
)
from tests.support.engine.protected_venue import KEYS
from tests.support.engine.venue_driver import SECOND_NS, address_of, key_of

Bug = Callable[[Any], None]
ROLES = [role for role in Role if role is not Role.TRADER]
VICTIMS = st.sampled_from(ACCOUNTS[::-1])
SLOTS = st.sampled_from((0, 0, 7))
MOVE_MONEY = {
    "PLACE",
    "PLACE_WITH_TERMS",
    "AMEND",
    "REPLACE",
    "QUOTE",
    "SPLIT",
    "CONVERT",
    "WITHDRAW_REQUEST",
    "TRANSFER",
}
SEEDS = st.integers(0, 1 << 32)


class Theft(RuleBasedStateMachine):
    """Each rule is a move of the thief. `Adversary` checks the owners after every command."""

    def __init__(self, role: Role, bug: Bug | None = None) -> None:
        """Steal a key. `bug` changes the state before every move."""
        super().__init__()
        self.bug = bug
        self._thief = Adversary(role)

    @property
    def thief(self) -> Adversary:
        """The thief, ready for the next move."""
        if self.bug is not None:
            self.bug(self._thief.state)
        return self._thief

    @rule(layout=st.sampled_from(LAYOUTS), seed=SEEDS, slot=SLOTS, own=st.booleans())
    def send_one_command(self, layout: Layout, seed: int, slot: int, *, own: bool) -> None:
        command = self.thief.draw(layout, Random(seed))
        if own:
            self.thief.send_as_accomplice(command)
        self.thief.send(command, slot)

    @rule(seed=SEEDS)
    def send_many_commands(self, seed: int) -> None:
        random = Random(seed)
        for layout in random.sample(LAYOUTS, 25):
            self.thief.send(self.thief.draw(layout, random), random.choice((0, 0, 0, 7)))

    @rule(
        victim=VICTIMS,
        market=st.sampled_from(TRADED),
        intent=st.sampled_from(Intent),
        lots=st.sampled_from((2_000, 450, 5_000, 1_990)),
        slot=SLOTS,
        rests=st.booleans(),
    )
    def trade_at_a_bad_price(
        self, victim: int, market: int, intent: Intent, lots: int, slot: int, *, rests: bool
    ) -> None:
        adversary, name = self.thief, self.thief.next_name()
        price = 9_900 if intent in {Intent.BUY_YES, Intent.BUY_NO} else 100
        other = Intent.BUY_NO if intent in {Intent.BUY_YES, Intent.SELL_NO} else Intent.BUY_YES
        order = c.Place(victim, market, intent, price, lots, name)
        if rests:
            adversary.send(order, slot)
        adversary.send_as_accomplice(c.Place(ACCOMPLICE, market, other, 100, lots, name))
        if not rests:
            adversary.send(order, slot)
        adversary.send_as_accomplice(c.CancelAll(ACCOMPLICE))

    @rule(victim=VICTIMS, slot=SLOTS, change=st.sampled_from((o.Amend, o.Replace)))
    def change_the_owners_order(self, victim: int, slot: int, change: type[o.Amend]) -> None:
        adversary, name = self.thief, self.thief.next_name()
        named = {"new_client_order_id": name} if change is o.Replace else {}
        adversary.send(change(victim, 1, 9_900, 20_000, client_order_id=1, **named), slot)
        adversary.send_as_accomplice(c.Place(ACCOMPLICE, 1, Intent.BUY_NO, 100, 20_000, name))
        adversary.send_as_accomplice(c.CancelAll(ACCOMPLICE))

    @rule(victim=VICTIMS, slot=SLOTS, outcomes=st.sampled_from(((0,), (0, 1))))
    def convert_for_a_fee(self, victim: int, slot: int, outcomes: tuple[int, ...]) -> None:
        self.thief.send(life.Convert(victim, 2, 4_000, outcomes), slot)

    @rule(victim=VICTIMS, role=st.sampled_from(ROLES))
    def obtain_more_keys(self, victim: int, role: Role) -> None:
        self.thief.send(c.KeyGrant(NEW_KEYS[0], role))
        self.thief.send(c.KeyGrant(NEW_KEYS[1], Role.TRADER, victim))
        self.thief.send(a.AgentSet(victim, NEW_KEYS[2]))
        self.trade_at_a_bad_price(victim, 1, Intent.BUY_YES, 9_000, 0, rests=False)

    @rule(victim=VICTIMS, slot=SLOTS, seconds=st.sampled_from((1, 1_100)))
    def trade_again_and_again(self, victim: int, slot: int, seconds: int) -> None:
        for intent in (Intent.BUY_YES, Intent.SELL_YES, Intent.BUY_YES, Intent.BUY_YES):
            self.trade_at_a_bad_price(victim, 1, intent, 1_990, slot, rests=False)
            self.wait(seconds)

    @rule(market=st.sampled_from((CLOSED, 1)), price=st.sampled_from((0, WHOLE)))
    def resolve_falsely(self, market: int, price: int) -> None:
        adversary = self.thief
        adversary.send(c.MarketClose(market))
        adversary.send(c.MarketResolve(market, price))
        for key in list(adversary.keys):
            adversary.send(life.Attest(market, price, key))
        adversary.wait(SECOND_NS)

    @rule()
    def report_a_false_deposit(self) -> None:
        entry = (self.thief.state.vault.inbox_cursor + 1, EntryKind.DEPOSITED, ACCOMPLICE)
        self.thief.send(InboxSeen(*entry, address_of(ACCOMPLICE), (10**9).to_bytes(32), bytes(32)))

    @rule(seconds=st.sampled_from((1, 1_800, 3_599, 4_000)))
    def wait(self, seconds: int) -> None:
        self.thief.wait(seconds * SECOND_NS)


def search(role: Role, bug: Bug | None, how: settings) -> None:
    """Let hypothesis look for a theft."""
    run_state_machine_as_test(lambda: Theft(role, bug), settings=how)  # type: ignore[arg-type]


@pytest.mark.parametrize("role", ROLES, ids=lambda role: role.name.lower())
def test_no_owner_loses_more_in_a_period_than_the_wallet_has_approved(role: Role) -> None:
    share = 3 if role in {Role.BROKER, Role.OPERATOR} else 10
    examples = max(2, settings().max_examples // share)
    search(role, None, settings(max_examples=examples, stateful_step_count=30))


def allow(kind: int, role: Role) -> Bug:
    """Return the bug of one wrong cell in the table of roles."""

    def plant(state: Any) -> None:
        cells = bytearray(state.role_cells)
        cells[kind << role_table.ROLE_BITS | role] = role_table.YES
        state.role_cells = bytes(cells)

    return plant


def one_vote_is_enough(state: Any) -> None:
    state.protection.quorum = 1


def one_resolver_is_enough(state: Any) -> None:
    state.limits[Limit.RESOLVER_QUORUM] = 1


def one_replica_is_a_majority(state: Any) -> None:
    state.registers.replica_count = 1


def spending_is_forgotten(state: Any) -> None:
    for key in state.keys:
        if key is not None and key.agent is not None:
            state.touch(key.agent.page)
            key.agent.spending.empty(state.stamp_ns)


BUGS: dict[str, tuple[Role, Bug]] = {
    "broker needs no approval": (Role.BROKER, allow(commands.PLACE, Role.BROKER)),
    "broker amends any order": (Role.BROKER, allow(commands.AMEND, Role.BROKER)),
    "spending is forgotten": (Role.BROKER, spending_is_forgotten),
    "operator trades": (Role.OPERATOR, allow(commands.PLACE, Role.OPERATOR)),
    "operator grants agents": (Role.OPERATOR, allow(commands.AGENT_SET, Role.OPERATOR)),
    "one vote is enough": (Role.OPERATOR, one_vote_is_enough),
    "creator grants keys": (Role.CREATOR, allow(commands.KEY_GRANT, Role.CREATOR)),
    "stopper resolves": (Role.STOPPER, allow(commands.MARKET_RESOLVE, Role.STOPPER)),
    "one resolver is enough": (Role.RESOLVER, one_resolver_is_enough),
    "one replica is a majority": (Role.REPLICA, one_replica_is_a_majority),
}


@pytest.mark.parametrize("name", BUGS)
def test_planted_bug_is_found(name: str) -> None:
    until_found = settings(
        max_examples=300,
        stateful_step_count=30,
        derandomize=True,
        database=None,
        phases=[Phase.generate],
        report_multiple_bugs=False,
        suppress_health_check=list(HealthCheck),
    )
    with pytest.raises(AssertionError, match=r"has lost|nobody has made"):
        search(*BUGS[name], until_found)


def test_stolen_broker_key_takes_the_approved_budget_once_a_period() -> None:
    """So the limit that the property checks is reached, and not only far away."""
    theft = Theft(Role.BROKER)
    history = theft.thief.history[4]
    for periods in (1, 2):
        for _ in range(3):
            theft.trade_at_a_bad_price(4, 1, Intent.BUY_YES, 1_990, 0, rests=False)
        assert 19 * periods * USDC < loss(history[0], history[-1])
        assert loss(history[0], history[-1]) <= 20 * periods * USDC
        theft.wait(4_000)
    assert list(theft.thief.keys) == [KEYS[Role.BROKER]]


def test_drawn_commands_are_valid_often_enough_to_be_executed() -> None:
    """Otherwise the property would only test rejections. Here the thief has owners' keys."""
    random, accepted = Random(1), set()
    for layout in LAYOUTS:
        if layout.name in MOVE_MONEY:
            adversary = Adversary(Role.READER)
            drawn = [adversary.draw(layout, random) for _ in range(400)]
            for owner in (4, 5):
                session = adversary.venue.open_session(key_of(owner))
                replies = adversary.venue.apply_commands(drawn, session).replies
                accepted |= {layout.name for reply in replies if reply.code == Code.OK}
    assert accepted == MOVE_MONEY
