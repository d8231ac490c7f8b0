"""What honest clients have sent, read from their connections."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Final

from quorumbook.chaos.checkers.log_record import LogRecord, records_of, replies_of
from quorumbook.chaos.history import UNSTORED
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.protocol import messages
from quorumbook.node.wallet.registration import Registration, read_registration

OLDEST_WRITE_NS: Final = 31_000_000_000
"""The engine allows 30 seconds. A write may wait in its client for a moment after it is signed."""
_UNSIGNED: Final = 0
"""In place of a session: only a signed write names it."""


class SentCommands:
    """Knows who sent each command, and when it last did. It verifies no signature."""

    def __init__(self, network: Network, wall_ns: Callable[[], int]) -> None:
        """Listen to nobody yet."""
        self._network = network
        self._wall_ns = wall_ns
        self._machines: dict[bytes, str] = {}
        self._sent_ns: dict[tuple[str, int, bytes], int] = {}
        self._registrations: set[Registration] = set()
        self.stolen_key = b""
        """The public key with which the liar may send whatever it likes."""

    def listen_to(self, address: str, public_key: bytes) -> None:
        """Record what the machine at `address` sends. No other machine has the key."""
        self._machines[public_key] = address
        self._network.taps[address] = partial(self._take, address)

    def _take(self, address: str, data: bytes) -> None:
        session = _UNSIGNED
        for frame in _frames_of(data):
            kind = int.from_bytes(frame[4:6], "little")
            if kind == commands.SIGNED:
                at = commands.SIGNED_SESSION
                session = int.from_bytes(frame[at : at + 4], "little")
            elif kind == messages.REGISTER:
                self._registrations.add(read_registration(frame))
            else:
                self._sent_ns[address, session, frame] = self._wall_ns()

    def find_forgery(self, applied: Applied, keys: dict[int, bytes], stamp_ns: int) -> str:
        """Describe the first command that an entry executed other than it was sent; "" for none.

        `keys` has the public key of each session.
        """
        executed: set[tuple[int, int]] = set()
        pairs = zip(records_of(applied.entry), replies_of(applied.replies), strict=True)
        for record, reply in pairs:
            place = (record.session, record.sequence)
            if record.session == 0:
                is_taken = record.kind == commands.KEY_REGISTER and reply.code == Code.OK
                if is_taken and read_registration(record.frame) not in self._registrations:
                    return "a key is registered that no wallet has signed"
            elif reply.code not in UNSTORED and reply.log_index == applied.index:
                if place in executed:
                    continue
                executed.add(place)
                if what := self._judge(record, reply.code, keys.get(record.session), stamp_ns):
                    return f"{_name(record.kind)} {place[1]} of session {place[0]} {what}"
        return ""

    def _judge(self, record: LogRecord, code: int, key: bytes | None, stamp_ns: int) -> str:
        if key == self.stolen_key:
            return ""
        address = self._machines.get(key or b"", "")
        sent_ns = self._sent_ns.get((address, record.session, record.frame))
        sent_ns = sent_ns or self._sent_ns.get((address, _UNSIGNED, record.frame))
        if sent_ns is None:
            return "was not sent by its key"
        if code == Code.RULES_VERSION_MISMATCH:
            return "has lost its turn without being executed"
        if stamp_ns - sent_ns > OLDEST_WRITE_NS and self._wall_ns() - sent_ns > OLDEST_WRITE_NS:
            return f"was executed {(stamp_ns - sent_ns) / 1e9:.0f} s after it was sent"
        return ""


def _frames_of(data: bytes) -> Iterator[bytes]:
    """Yield the frames of one write to a connection. The SDK writes whole frames."""
    at = 0
    while at < len(data):
        length = int.from_bytes(data[at : at + 4], "little")
        yield data[at : at + length]
        at += length


def _name(kind: int) -> str:
    return next((one.name for one in CommandType if one == kind), f"type {kind}")
