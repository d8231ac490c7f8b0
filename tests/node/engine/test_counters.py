"""Numbers of 31 bits that clients can use up."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.identifiers import MAX_NUMBER
from quorumbook.node.engine.risk.work_quotas import LAST_REPLACED_KEY, MANY_KEY_NUMBERS
from quorumbook.node.engine.risk.work_quotas import charge_key_replacement as charge
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import (
    OPERATOR_KEY,
    SECOND_NS,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)


def test_session_numbers_begin_again_and_skip_those_in_use() -> None:
    driver = VenueDriver(genesis(0, NEWEST_RULES, sessions_per_key=3))
    second = driver.open_session(OPERATOR_KEY)
    driver.execute(c.EventCreate(), second)
    driver.checkpoint()
    driver.venue.state.session_count = MAX_NUMBER - 1
    last = driver.open_session(OPERATOR_KEY)
    driver.execute(c.EventCreate(), last)
    driver.execute(c.EventCreate())

    # The idle second session is evicted, and its number is used again before the next snapshot.
    again = driver.open_session(OPERATOR_KEY)

    assert (driver.operator, second, last, again) == (1, 2, MAX_NUMBER, 2)
    (reply,) = driver.apply_records([c.record(again, c.EventCreate().frame(1))]).replies
    assert (reply.code, reply.result) == (Code.OK, 4)
    restored = driver.restored()
    assert restored.checkpoint() == driver.checkpoint()
    for one in (driver, restored):  # Deleting the key would end its sessions in this order.
        of_key = one.venue.state.sessions[again].key.sessions
        assert [session.number for session in of_key] == [1, 2, MAX_NUMBER]
    assert restored.apply_records([c.record(again, c.EventCreate().frame(1))]).replies == [reply]
    assert restored.open_session(OPERATOR_KEY) == 3


@pytest.mark.parametrize(
    ("rules", "used", "waits"),
    [
        (5, LAST_REPLACED_KEY, [0, 0]),
        (6, MANY_KEY_NUMBERS - 1, [0, 0]),
        (6, MANY_KEY_NUMBERS, [0, 16]),
        (6, LAST_REPLACED_KEY, [86_400, 86_400]),
    ],
)
def test_keys_are_replaced_more_slowly_when_many_numbers_are_used(
    rules: int, used: int, waits: list[int]
) -> None:
    driver = VenueDriver(genesis(0, rules))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.venue.state.key_count = used
    assert [charge(driver.venue.state, 1) // SECOND_NS for _ in waits] == waits
