"""Leaves a silent leader as soon as the other nodes have elected a new one.

`SilenceWatch` must wait until a leader is surely gone. This watch can be quicker, because it asks:
when the client waits and the leader does not even answer a ping, another node says who leads. The
client keeps its connection unless that node names another leader.

Shorter timeouts would make all clients log in again at every stall of the leader, just when it is
weakest.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from quorumbook.client.errors import ClientError
from quorumbook.client.record_types.member_records import parse_members
from quorumbook.client.transport.connection import (
    Connection,
    LoginFailedError,
    RedirectedError,
)
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_query
from quorumbook.node.protocol.fields import field_i64

if TYPE_CHECKING:
    from nacl.signing import SigningKey

    from quorumbook.client.transport.leader_finder import LeaderFinder
    from quorumbook.client.transport.tls import Tls

LOOK_SECONDS: Final = 0.1
"""Looks are counted instead of time, so that a program that was blocked first reads its socket."""
_LOOKS_TO_PING: Final = 2
_LOOKS_TO_ASK: Final = 3
"""As long as the shortest election timeout of a launch. A shorter pause costs no connection."""
_BUSY_LOOKS: Final = 5
"""A stream that had events in so many looks in a row is expected to go on."""
_ASK_SECONDS: Final = 0.04
_KEEP_SECONDS: Final = 30.0
"""The second connection stays so long, so that a leader which often stalls costs only one login."""
_USELESS_SECONDS: Final = 1.0
"""A node that names no other leader for so long may be cut off together with the silent one.

Each further node gets twice the time, so that a long election costs few logins.
"""
_WHO_LEADS: Final = encode_query(1, messages.MEMBERS, 0, 0, 0, 0, 0)


class LeaderWatch:
    """Watches one connection after the other. It runs no timer while the client is idle."""

    def __init__(
        self, finder: LeaderFinder, key: SigningKey, tls: Tls, is_waiting: Callable[[], bool]
    ) -> None:
        """Ask the other nodes of `finder`. `is_waiting` tells whether an answer is outstanding."""
        self._is_waiting = is_waiting
        self._finder = finder
        self._log_in = partial(Connection.connect, key=key, purpose=messages.READ, tls=tls)
        self._connection: Connection | None = None
        self.node_leads = False
        """Whether the watched node is known to have led. Otherwise it is kept until its heartbeat
        is overdue, so that a short stall of a follower does not move its subscribers."""
        self._is_overdue = False
        self._timer: asyncio.TimerHandle | None = None
        self._heard_at = 0.0
        self._silent_looks = self._busy_looks = 0
        self._has_events = False
        self._asking: asyncio.Task[None] | None = None
        self._may_ask_at = 0.0
        self._patience = _USELESS_SECONDS

    def watch(self, connection: Connection, *, node_leads: bool) -> None:
        """Watch a new connection in place of the last one."""
        self._stop_looking()
        self._connection, self.node_leads = connection, node_leads
        self._may_ask_at = 0.0  # The client's own network may have been the trouble.
        connection.on_next_write = self._start_looking
        connection.on_overdue = self._note_overdue

    def note_events(self) -> None:
        """Note that events have arrived."""
        self._has_events = True
        if self._timer is None and self.node_leads:
            self._start_looking()

    async def close(self) -> None:
        """Watch nothing any more, and log out at the other node."""
        self._stop_looking()
        self._connection = None
        if self._asking is not None:
            asking, self._asking = self._asking, None
            asking.cancel()
            await asyncio.gather(asking, return_exceptions=True)

    # Noticing silence.

    def _note_overdue(self) -> None:
        self._is_overdue = True
        self._start_looking()

    def _start_looking(self) -> None:
        if self._connection is not None and self._timer is None:
            self._heard_at = self._connection.heard_at
            self._timer = asyncio.get_running_loop().call_later(LOOK_SECONDS, self._look)

    def _stop_looking(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = None
        self._silent_looks = self._busy_looks = 0
        self._is_overdue = False
        self._patience = _USELESS_SECONDS

    def _look(self) -> None:
        connection = self._connection
        assert connection is not None
        had_events, self._has_events = self._has_events, False
        if connection.heard_at != self._heard_at:
            was_pinged = self._silent_looks >= _LOOKS_TO_PING
            self._busy_looks = 0 if was_pinged else self._busy_looks + had_events
            self._heard_at, self._silent_looks = connection.heard_at, 0
            self._is_overdue, self._patience = False, _USELESS_SECONDS
        else:
            self._silent_looks += 1
        expects_events = self.node_leads and (had_events or self._busy_looks >= _BUSY_LOOKS)
        if not connection.is_reading or not (
            expects_events or self._is_overdue or self._is_waiting()
        ):
            self._stop_looking()
            connection.on_next_write = self._start_looking
            return
        loop = asyncio.get_running_loop()
        self._timer = loop.call_later(LOOK_SECONDS * max(1.0, connection.slowness), self._look)
        if self._silent_looks == _LOOKS_TO_PING:
            connection.ping()
        elif self._is_in_doubt and self._may_ask(loop.time()):
            self._asking = loop.create_task(self._ask_others())

    @property
    def _is_in_doubt(self) -> bool:
        connection = self._connection
        return (
            connection is not None
            and connection.is_reading
            and connection.heard_at == self._heard_at
            and self._silent_looks >= _LOOKS_TO_ASK
            and (self.node_leads or self._is_overdue)
        )

    # Asking another node.

    def _may_ask(self, now: float) -> bool:
        return now >= self._may_ask_at and (self._asking is None or self._asking.done())

    async def _ask_others(self) -> None:
        watched, has_any_answered = self._connection, False
        for address in self._finder.others():
            with suppress(ClientError, LoginFailedError, RedirectedError):
                witness = _Witness(self._take_leader)
                connection, _accepted = await self._log_in(
                    address, taker=witness, timing=self._finder.timing
                )
                try:
                    has_any_answered |= await self._keep_asking(connection, witness)
                finally:
                    connection.abort()
                if not self._is_in_doubt:
                    return
        if not has_any_answered and self._connection is watched:
            # Nodes that refuse are not tried again at once.
            self._may_ask_at = asyncio.get_running_loop().time() + _KEEP_SECONDS

    async def _keep_asking(self, connection: Connection, witness: _Witness) -> bool:
        """Ask while there is doubt, until the connection is of no use or unused for long.

        Return whether it is left only because the doubt has lasted.
        """
        loop = asyncio.get_running_loop()
        used_at = calm_at = loop.time()
        while connection.is_open and loop.time() - used_at < _KEEP_SECONDS:
            if self._connection is not None and self._connection.node == connection.node:
                return False  # The client has moved to this very node.
            if not self._is_in_doubt:
                calm_at = loop.time()
            elif loop.time() - calm_at > self._patience * max(1.0, connection.slowness):
                self._patience *= 2
                return True
            else:
                used_at = loop.time()
                witness.ask(connection)
            await asyncio.sleep(_ASK_SECONDS if self._is_in_doubt else LOOK_SECONDS)
        return False

    def _take_leader(self, leader: int) -> None:
        connection = self._connection
        if connection is not None and self._is_in_doubt and leader not in {0, connection.node}:
            connection.give_up()
            if self._asking is not None:
                self._asking.cancel()


class _Witness:
    """Takes the answers of the node that is asked who leads."""

    def __init__(self, on_leader: Callable[[int], None]) -> None:
        self._on_leader = on_leader
        self._is_asked = False

    def ask(self, connection: Connection) -> None:
        """Ask, unless the last question still has no answer."""
        if not self._is_asked:
            self._is_asked = True
            connection.write(_WHO_LEADS)

    def take_message(self, kind: int, frame: bytes) -> None:
        """Report the number of the leader in an answer, or 0 if the node knows none."""
        if kind in {messages.ANSWER, messages.REFUSED}:
            self._is_asked = False
        if kind == messages.ANSWER and field_i64(frame, messages.ANSWER_REQUEST) == 1:
            members = parse_members(frame[messages.ANSWER_RECORDS :])
            self._on_leader(next((one.number for one in members if one.leads), 0))

    def take_replies(self, frames: bytes) -> None:
        """Ignore replies: nothing is traded here."""

    def take_events(self, frames: bytes) -> None:
        """Ignore events: nothing is subscribed here."""

    def take_loss(self, connection: Connection) -> None:
        """Do nothing: `LeaderWatch` sees that the connection is closed."""
