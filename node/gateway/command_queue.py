"""Commands that wait to be proposed.

They are taken in round robin by owner, and within an owner by connection. So an owner gains nothing
by opening more sessions. The commands of one connection keep their order.
"""

from collections import deque
from collections.abc import Callable
from typing import Final

from quorumbook.node.domain import commands
from quorumbook.node.domain.signing import MAX_WRITE_BYTES, VERIFICATIONS_PER_ENTRY
from quorumbook.node.gateway import command_pacing
from quorumbook.node.gateway.budgets import Client
from quorumbook.node.gateway.command_pacing import CommandPacing
from quorumbook.node.gateway.signature_count import SignatureCount
from quorumbook.node.protocol.fields import field_i16
from quorumbook.node.protocol.framing import records_that_fit, writes_that_fit
from quorumbook.node.round_robin import RoundRobin

_ROOM_FOR_A_WRITE: Final = 2 * MAX_WRITE_BYTES
"""The records of any signed write fit into so many bytes."""
_FROM_WALLETS: Final = frozenset({commands.KEY_REGISTER, commands.BROKER_APPROVE})


class Backlog:
    """The commands of one connection that wait, in order."""

    __slots__ = ("chunks", "client", "count", "is_signed", "size", "trades")

    def __init__(self) -> None:
        """Start empty."""
        self.chunks: deque[tuple[bytes, int]] = deque()
        self.size = 0
        self.count = 0
        self.is_signed = False
        """Whether the chunks are signed writes, which must stay whole."""
        self.client: Client = 0
        self.trades = False
        """Whether the connection belongs to a trader or a broker."""


class CommandQueue:
    """The queue between the sockets and the log."""

    def __init__(
        self,
        turn_bytes: int,
        request_proposal: Callable[[], None],
        pacing: CommandPacing | None = None,
    ) -> None:
        """Take at most `turn_bytes` from a client before the next one.

        `request_proposal` is called when commands are ready to be taken.
        """
        self._turn_bytes = turn_bytes
        self._request_proposal = request_proposal
        self._pacing = pacing
        self._waiting: RoundRobin[Client, Backlog] = RoundRobin()
        self._sizes: dict[Client, int] = {}
        self._counts: dict[Client, int] = {}
        """Both have only the clients with waiting commands. A `Counter` would be slower."""
        self._overtaking: dict[Client, Backlog] = {}
        """The backlog that has gone before its owner's others, until one of those had a turn."""
        self._internal: deque[bytes] = deque()
        self._verifications = 0
        """How many more signatures the engine would verify in the entry that is being taken."""
        self.size = 0
        """The bytes of all waiting records."""
        self.count = 0
        """The records that can be taken now. Those of an owner that must pause do not count."""

    def size_of(self, client: Client) -> int:
        """Return the waiting bytes of a client, including those of its closed connections."""
        return self._sizes.get(client, 0)

    def add(self, backlog: Backlog, records: bytes, count: int) -> None:
        """Append `count` records of one connection; its earlier ones go first."""
        client = backlog.client
        is_paused = self._waiting.is_suspended(client)
        if not backlog.chunks:
            # A cancel from a quiet session does not wait for the flood of its owner's other ones.
            # Only every other turn is given away like this, or the overtaken would wait for ever.
            is_few = count <= command_pacing.FEW_COMMANDS
            is_urgent = is_paused and is_few and client not in self._overtaking
            if is_urgent:
                self._overtaking[client] = backlog
            self._waiting.add(client, backlog, first=is_urgent)
        backlog.chunks.append((records, count))
        self._count(backlog, len(records), count)
        if self._pacing is not None and backlog.trades:
            self._pacing.note_trading(client, self._counts.get(client, 0))
        if not is_paused:
            self.count += count
            self._request_proposal()

    def _count(self, backlog: Backlog, size: int, count: int) -> None:
        client = backlog.client
        backlog.size += size
        backlog.count += count
        self.size += size
        if waiting := self._counts.get(client, 0) + count:
            self._sizes[client], self._counts[client] = self.size_of(client) + size, waiting
        else:
            self._sizes.pop(client, None)
            self._counts.pop(client, None)
            self._overtaking.pop(client, None)

    def add_internal(self, record: bytes) -> None:
        """Add a record of the node itself, ahead of all clients' commands."""
        self._internal.append(record)
        self.size += len(record)
        self.count += 1
        self._request_proposal()

    def clear(self) -> None:
        """Drop everything, because this node is no longer the leader."""
        for backlog in self._waiting:
            backlog.chunks.clear()
            self._count(backlog, -backlog.size, -backlog.count)
        self._waiting.clear()
        self._internal.clear()
        self.size = 0
        self.count = 0

    def take(self, max_bytes: int) -> tuple[list[bytes], int] | None:
        """Return records of at most `max_bytes` together, and how many they are.

        None when nothing waits. The first signed write is taken even if it is larger.
        """
        parts: list[bytes] = []
        total = 0
        count = 0
        self._verifications = VERIFICATIONS_PER_ENTRY
        while (
            self._internal and self._verifications and total + len(self._internal[0]) <= max_bytes
        ):
            record = self._internal.popleft()
            if field_i16(record, commands.RECORD_FRAME + commands.FRAME_TYPE) in _FROM_WALLETS:
                self._verifications -= 1
            parts.append(record)
            total += len(record)
            count += 1
        self.size -= total
        self.count -= count
        internal = count
        while self._waiting.owners:
            room = max_bytes - total
            first_room = max(room, _ROOM_FOR_A_WRITE - total) if count == internal else room
            turn = self._next_turn(room, first_room, parts)
            if turn is None:
                break
            total += turn[0]
            count += turn[1]
        return (parts, count) if count else None

    def _next_turn(self, room: int, first_room: int, parts: list[bytes]) -> tuple[int, int] | None:
        """Move the next client's records to `parts`, and return their bytes and their number.

        The result is None if the entry has no room for them, and zeros if the client must pause.
        """
        client, backlog = self._waiting.peek()
        pacing = self._pacing if self._pacing and self._pacing.applies_to(client) else None
        most_bytes, most_signatures = min(self._turn_bytes, room), self._verifications
        if pacing is not None:
            if wait := pacing.wait(client, self._counts.get(client, 0)):
                self._pause(pacing, client, wait)
                return 0, 0
            most_bytes = min(most_bytes, command_pacing.TURN_BYTES)
            most_signatures = min(most_signatures, command_pacing.TURN_WRITES)
        if backlog.is_signed:
            counted = SignatureCount(most_signatures)
            size, count = self._signed_turn(backlog, most_bytes, first_room, counted, parts)
            signatures = counted.used
        else:
            size, count, signatures = *self._turn(backlog, most_bytes, parts), 0
        if not count:
            return None
        self._verifications -= signatures
        self._count(backlog, -size, -count)
        self.count -= count
        self._waiting.pop()
        if self._overtaking.get(client, backlog) is not backlog:
            del self._overtaking[client]
        if backlog.chunks:
            self._waiting.add(client, backlog)
        if pacing is not None:
            pacing.charge_turn(client, count, signatures)
            if self._counts.get(client, 0) > command_pacing.FEW_COMMANDS:
                self._pause(pacing, client, command_pacing.TURN_PAUSE)
        return size, count

    def _pause(self, pacing: CommandPacing, client: Client, seconds: float) -> None:
        self._waiting.suspend(client)
        self.count -= self._counts.get(client, 0)
        pacing.loop.call_later(seconds, self._resume, client)

    def _resume(self, client: Client) -> None:
        if self._waiting.is_suspended(client):  # The queue may have been cleared since.
            self._waiting.resume(client)
            self.count += self._counts.get(client, 0)
            self._request_proposal()

    @staticmethod
    def _signed_turn(
        backlog: Backlog,
        most_bytes: int,
        first_room: int,
        signatures: SignatureCount,
        parts: list[bytes],
    ) -> tuple[int, int]:
        """Move whole writes from `backlog` to `parts`, and return their bytes and records.

        The first may exceed a turn, up to `first_room`.
        """
        taken = 0
        number = 0
        chunks = backlog.chunks
        while chunks:
            records, count = chunks[0]
            size, fitting, _ = writes_that_fit(records, most_bytes - taken, count)
            if not size and not taken:
                size, fitting, _ = writes_that_fit(records, first_room, 1)
            if (admitted := signatures.admit(records, size)) < size:
                size, fitting, _ = writes_that_fit(records, admitted, count)
            if not size:
                break
            parts.append(records[:size])
            taken += size
            number += fitting
            if fitting < count:
                chunks[0] = (records[size:], count - fitting)
                break
            chunks.popleft()
        return taken, number

    @staticmethod
    def _turn(backlog: Backlog, most_bytes: int, parts: list[bytes]) -> tuple[int, int]:
        """Move records of at most `most_bytes` from `backlog` to `parts`.

        Return their bytes and number.
        """
        taken = 0
        number = 0
        chunks = backlog.chunks
        while chunks:
            records, count = chunks[0]
            room = most_bytes - taken
            if len(records) <= room:
                chunks.popleft()
                parts.append(records)
                taken += len(records)
                number += count
                continue
            fitting, fitting_count = records_that_fit(records, room)
            if fitting_count:
                parts.append(records[:fitting])
                chunks[0] = (records[fitting:], count - fitting_count)
                taken += fitting
                number += fitting_count
            break
        return taken, number
