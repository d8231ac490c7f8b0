"""Approvals where the scenarios cannot reach, and against a broker that sends anything."""

import random
from dataclasses import replace
from typing import Any

import pytest

from quorumbook.node.domain import records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, Role, Scope, TimeInForce
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import accounts as a
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.engine.protected_venue import CASH, KEYS, ProtectedVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, key_of

BROKER = KEYS[Role.BROKER]
VICTIM, THIEF = 2, 3
USDC = 10**6


class Approving(ProtectedVenue):
    """A venue with a session of the broker."""

    def __init__(self, **limits: int) -> None:
        """Open the sessions of broker, victim and thief."""
        super().__init__(**limits)
        self.broker, self.victim, self.thief = map(
            self.open_session, (BROKER, key_of(VICTIM), key_of(THIEF))
        )

    def signed(self, terms: p.Terms) -> bytes:
        """Return the record of the victim's approval."""
        vault: Any = self.venue.state.vault
        command = p.BrokerApprove(address_of(VICTIM), terms, 0, vault.chain_id, vault.address)
        return c.record(0, command.frame(0))

    def approve(self, terms: p.Terms) -> Code:
        """Log the victim's approval, and return its code."""
        return self.apply_records([self.signed(terms)]).replies[0].code


def bid(number: int, account: int = VICTIM) -> c.Place:
    return c.Place(account, 1, Intent.BUY_YES, 100, 1, number)


def test_approval_moves_money_once_however_often_it_is_logged() -> None:
    venue = Approving()
    record = venue.signed(p.Terms(BROKER, 1, slot=1, own_account=1, amount=10 * USDC))
    codes = [one.code for one in venue.apply_records([record, record]).replies]
    assert codes == [Code.OK, Code.NONCE_USED]
    assert venue.restored().apply_records([record]).replies[0].code == Code.NONCE_USED
    assert venue.cash(VICTIM) == (CASH - 10 * USDC, 0)


def test_broker_is_stopped_in_slices_also_across_a_restart() -> None:
    venue = Approving(sweep_items_per_group=16)
    for slot in range(1, 41):
        assert venue.approve(p.Terms(BROKER, slot, slot)) == Code.OK
        venue.execute(p.InSlot(slot, bid(slot)), venue.broker)
    venue.execute(a.Stop(0, Scope.KEY, venue.number_of(BROKER)))
    assert 0 < len(venue.queue(1)) < 40
    copy = venue.restored()
    while venue.venue.work_pending:
        venue.apply_records([])
        copy.apply_records([])
    assert venue.queue(1) == []
    assert copy.venue.digest == venue.venue.digest


def test_owner_replaces_ended_approvals_only_once_a_second() -> None:
    venue = Approving(agents_per_account=1)
    codes = []
    for slot in range(1, 20):
        codes.append(venue.approve(p.Terms(BROKER, slot, slot)))
        venue.code_of(p.ApprovalEnd(VICTIM, venue.venue.state.key_count), venue.broker)
    assert codes == [Code.OK] * 17 + [Code.RATE_EXCEEDED] * 2


def test_approval_whose_key_bytes_are_taken_works_with_another_nonce() -> None:
    venue = Approving()
    terms = p.Terms(BROKER, 1)
    trial = venue.restored()
    trial.apply_records([venue.signed(terms)])
    key: Any = trial.venue.state.keys[-1]
    venue.execute(a.AgentSet(THIEF, key.public_key), venue.thief)
    assert venue.approve(terms) == Code.KEY_EXISTS
    assert venue.approve(replace(terms, nonce=2)) == Code.OK


def test_approval_ends_with_its_granter_before_the_late_timer_runs() -> None:
    venue = Approving(sweep_items_per_group=16)
    vault: Any = venue.venue.state.vault
    end_ns = venue.venue.stamp_ns + 10 * SECOND_NS
    for slot in range(1, 21):
        assert venue.approve(p.Terms(BROKER, slot, slot, expiry_ns=end_ns - 1)) == Code.OK
    registration = (address_of(VICTIM), key_of(VICTIM), 99, 2, end_ns, 0, vault.chain_id)
    venue.apply_records([c.record(0, a.KeyRegister(*registration, vault.address).frame(0))])
    venue.execute(p.ApprovalSet(VICTIM, p.Terms(BROKER, 1, slot=30)), venue.victim)
    late = c.group([venue.record(p.InSlot(30, bid(1)), venue.broker)], end_ns)
    assert venue.apply_group(late).replies[0].code == Code.APPROVAL_ENDED


@pytest.mark.parametrize(
    ("command", "code"),
    [(c.Shaped(1, 24, VICTIM), Code.MALFORMED), (c.Shaped(30, 24, VICTIM), Code.UNKNOWN_COMMAND)],
)
def test_form_of_a_command_in_a_slot_is_checked(command: c.Command, code: Code) -> None:
    venue = Approving()
    assert venue.code_of(p.InSlot(1, command), venue.broker) == code


def test_snapshot_with_an_approval_without_budget_is_refused() -> None:
    venue = Approving()
    venue.approve(p.Terms(BROKER, 1))
    pages = venue.checkpoint().values
    kept = [(key, page) for key, page in pages.items() if key[1] != records.AGENT]
    with pytest.raises(SnapshotError, match="approval"):
        restore(venue.genesis, kept)


def any_order(choice: random.Random, account: int, number: int) -> c.Command:
    """Return an order, or a change of an earlier one, at a price that is often extreme."""
    price = choice.choice((100, 100, 9_900, 9_900, 4_900, 5_000, 100 * choice.randint(1, 99)))
    lots, intent = choice.randint(1, 1_500), choice.choice(list(Intent))
    old = max(1, number - choice.randint(1, 6))
    return choice.choice(
        [
            c.Place(account, 2, intent, price, lots, number),
            c.Place(account, 2, intent, price, lots, number),
            c.Place(account, 2, intent, price, lots, number, TimeInForce.IOC),
            o.Amend(account, 2, client_order_id=old, price=price, lots=lots),
            c.Cancel(account, 2, 0, old),
        ]
    )


def worth(venue: Approving, account: int) -> tuple[int, int]:
    """Return what an account has if market 2 resolves to YES, and to NO."""
    yes_free, yes_locked, no_free, no_locked = venue.shares(account, 2)
    cash = sum(venue.cash(account))
    return cash + 10_000 * (yes_free + yes_locked), cash + 10_000 * (no_free + no_locked)


@pytest.mark.parametrize("seed", range(6))
def test_stolen_broker_key_takes_at_most_the_budget(seed: int) -> None:
    choice, budget = random.Random(seed), 20 * USDC
    venue = Approving()
    venue.execute(c.MarketCreate(1, 100, 1_000, 1_000))
    venue.execute(c.MarketOpen(2))
    venue.protect()
    venue.execute(c.Place(THIEF, 2, Intent.BUY_NO, 5_000, 20_000, 10**6), venue.thief)
    venue.execute(c.Place(VICTIM, 2, Intent.BUY_YES, 5_000, 20_000, 10**6), venue.victim)
    assert venue.approve(p.Terms(BROKER, 1, spend=budget)) == Code.OK
    before, codes = worth(venue, VICTIM), set()
    for number in range(1, 120):
        codes.add(venue.code_of(any_order(choice, VICTIM, number), venue.broker))
        venue.code_of(any_order(choice, THIEF, number), venue.thief)
        assert all(
            old - new <= budget for old, new in zip(before, worth(venue, VICTIM), strict=True)
        )
    assert Code.AGENT_SPEND_EXCEEDED in codes
    assert worth(venue, VICTIM) != before
