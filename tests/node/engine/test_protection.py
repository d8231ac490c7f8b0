"""Protection and votes across snapshots and log entries. The scenarios have the rules."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role, Scope
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.engine.protected_venue import ProtectedVenue, protected


def test_protection_and_waiting_votes_survive_a_snapshot() -> None:
    venue = protected()
    first, second, third = venue.operators
    venue.execute(a.Stop(0, Scope.VENUE, 0))
    lift, limit = a.StopLift(0, Scope.VENUE, 0), c.Configure(Limit.FEE_BPS, 5)
    for command in (lift, limit, a.StopLift(0, Scope.VENUE, 0, reference=1)):
        assert venue.code_of(command, first) == Code.VOTES_MISSING
    copy = venue.restored()

    for one in (venue, copy):
        assert one.try_execute(c.AccountOpen(bytes(20), bytes(32)))[0].code == Code.NOT_PERMITTED
        one.execute(limit, second)
        one.execute(lift, third)
        one.execute(a.Stop(0, Scope.VENUE, 0), third)
        assert not one.venue.state.protection.votes.by_number
    assert copy.checkpoint() == venue.checkpoint()


def test_votes_for_the_same_command_have_the_same_id() -> None:
    venue = protected()
    ids = [venue.try_execute(c.Configure(Limit.FEE_BPS, value))[0].result for value in (1, 2, 1)]
    assert ids[0] == ids[2] != ids[1]


def test_protection_is_complete_only_when_every_granted_key_is_revoked() -> None:
    venue = ProtectedVenue(sweep_items_per_group=16)
    granted = [bytes([number]) * 32 for number in range(40)]
    venue.apply_commands(c.KeyGrant(key, Role.TRADER, 2) for key in granted)
    venue.execute(c.KeyRevoke(granted[0]))
    assert venue.agree(r.Protect(2)) == Code.OK
    assert not venue.venue.state.protection.complete
    copy = venue.restored()

    for one in (venue, copy):
        announced = []
        while one.venue.work_pending:
            events = one.apply_records([]).events
            announced += [event.body for event in events if event.kind == EventType.PROTECTION_SET]
        assert announced == [bytes([2, 0, 0, 0, 1, 0, 0, 0])]
    assert copy.checkpoint() == venue.checkpoint()
    assert {venue.try_session(key)[0] for key in granted} == {Code.KEY_REVOKED}
