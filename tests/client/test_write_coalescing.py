"""A busy session delays its signed writes briefly, and never until a reply."""

from typing import Any, cast

import pytest

from quorumbook.client.transport.write_coalescing import WriteCoalescing
from tests.node.gateway.test_owner_shares import Loop


class Session:
    """Has sent two commands, the first `age` seconds ago and the second just now."""

    def __init__(self, age: float) -> None:
        self.loop, self.sent = Loop(), 0
        self.coalescing = WriteCoalescing(cast("Any", self.loop), self._send)
        self.coalescing.note_write(2)
        self.wait(age)
        self.coalescing.note_write(3)

    def _send(self) -> None:
        self.sent += 1

    def wait(self, seconds: float) -> int:
        """Let time pass, and return the number of new writes so far."""
        self.loop.now += seconds
        self.loop.step()
        return self.sent


@pytest.mark.parametrize(("age", "delay"), [(0.027, 0.003), (5, 0.008)])
def test_commands_share_a_write_that_leaves_without_any_reply(age: float, delay: float) -> None:
    session = Session(age)
    for commands in (1, 2, 3):
        session.coalescing.send_soon(1, commands)

    assert [session.wait(0.9 * delay), session.wait(0.2 * delay), session.wait(1)] == [0, 1, 1]


@pytest.mark.parametrize(("base", "commands"), [(2, 1), (1, 128)], ids=["reply", "many commands"])
def test_delay_ends_early(base: int, commands: int) -> None:
    session = Session(1)
    session.coalescing.send_soon(1, 1)

    session.coalescing.send_soon(base, commands)

    assert [session.sent, session.wait(1)] == [1, 1]


def test_nothing_is_delayed_while_the_exchange_answers_quickly() -> None:
    session = Session(0.015)
    session.coalescing.send_soon(1, 1)
    assert session.sent == 1
