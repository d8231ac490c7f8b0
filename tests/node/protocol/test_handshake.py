"""The handshake table, the versions and the login statement."""

import struct

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.protocol import handshake
from quorumbook.node.protocol.handshake import TRANSITIONS, Handshake, State, Step
from quorumbook.node.protocol.login import LOGIN_DOMAIN, LOGIN_STATEMENT_SIZE, login_statement
from quorumbook.node.protocol.versions import PROTOCOL_VERSION, choose_version, is_spoken

ALL_STEPS = [(state, step) for state in State for step in Step]


def at(state: int) -> Handshake:
    """Return a handshake in `state`."""
    made = Handshake()
    made.state = state
    return made


@pytest.mark.parametrize(("state", "step"), ALL_STEPS)
def test_handshake_follows_its_transition_table_and_refuses_other_steps(
    state: State, step: Step
) -> None:
    one = at(state)
    target = TRANSITIONS.get((state, step))
    assert one.allows(step) == (target is not None)
    assert one.take(step) == (target is not None)
    assert one.state == (state if target is None else target)


def test_closed_handshake_stays_closed() -> None:
    assert {to for (state, _), to in TRANSITIONS.items() if state == State.CLOSED} == {State.CLOSED}


def test_every_handshake_state_is_reachable_and_can_close() -> None:
    reached = {int(State.CONNECTED)}
    for _ in State:
        reached |= {to for (state, _), to in TRANSITIONS.items() if state in reached}
    assert reached == set(State)
    for state in State:
        assert TRANSITIONS[state, Step.CONNECTION_LOST] == State.CLOSED


@given(st.lists(st.sampled_from(list(Step)), max_size=30))
def test_commands_are_allowed_only_while_a_session_is_open(steps: list[Step]) -> None:
    one = Handshake()
    trading = False
    for step in steps:
        taken = one.take(step)
        if taken and step in {Step.SESSION_OPENED, Step.SESSION_RESUMED}:
            trading = True
        if one.state == State.CLOSED:
            trading = False
        assert one.allows(handshake.COMMAND_RECEIVED) == trading


def test_second_login_on_a_connection_is_refused() -> None:
    for state in (State.AUTHENTICATING, State.OPENING, State.TRADING, State.READING):
        assert not at(state).allows(Step.LOGIN_RECEIVED)


def test_newest_common_protocol_version_is_chosen() -> None:
    assert choose_version(1, 9) == PROTOCOL_VERSION
    assert choose_version(PROTOCOL_VERSION + 1, PROTOCOL_VERSION + 3) == 0
    assert choose_version(0, 0) == 0
    assert is_spoken(PROTOCOL_VERSION)
    assert not is_spoken(PROTOCOL_VERSION + 1)


def test_login_statement_covers_every_field_in_the_documented_layout() -> None:
    arguments = (b"c" * 16, 3, b"n" * 32, 1, 2, 5, 64, b"p" * 32)
    whole = login_statement(*arguments)
    assert len(whole) == LOGIN_STATEMENT_SIZE
    assert struct.unpack("<24s16sihhii32s32s", whole) == (
        LOGIN_DOMAIN,
        *arguments[:2],
        *arguments[3:7],
        *[arguments[2], arguments[7]],
    )
    others = (b"d" * 16, 4, b"m" * 32, 2, 1, 6, 65, b"q" * 32)
    for place, other in enumerate(others):
        changed = [*arguments]
        changed[place] = other
        assert login_statement(*changed) != whole  # type: ignore[arg-type]
