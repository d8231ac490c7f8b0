"""The real gateway and venue without sockets, log or disk, as a fuzz target.

The seams that a node's composition root fills are filled here: leadership, history, transports.
"""

import asyncio
from collections.abc import Callable, Iterator
from os import urandom
from struct import Struct
from typing import Any, Final

from nacl.signing import SigningKey

from quorumbook.node.domain.commands import MARKET_OPEN
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, RULES_VERSION
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.gateway import Gateway
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.interfaces import GatewayIdentity, LeaderAddress
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from quorumbook.node.protocol.framing import FrameScanner
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE

CLUSTER_ID: Final = bytes(range(16))
OPERATOR: Final = SigningKey(b"operator".ljust(32, b"."))
TRADER: Final = SigningKey(b"trader".ljust(32, b"."))
_ENTRY_HEADER = Struct("<ihhqii")


class SilentTransport(asyncio.Transport):
    """A transport that receives nothing and counts the bytes written to it."""

    def __init__(self) -> None:
        """Be open."""
        super().__init__()
        self.written = 0
        self.closing = False

    def get_extra_info(self, name: str, default: Any = None) -> Any:  # noqa: ANN401 - asyncio's own
        """Return where the stranger is."""
        return ("127.0.0.1", 1) if name == "peername" else default

    def write(self, data: bytes | bytearray | memoryview) -> None:
        """Count."""
        self.written += len(data)

    def is_closing(self) -> bool:
        """Tell whether it was closed."""
        return self.closing

    def close(self) -> None:
        """Close."""
        self.closing = True

    def abort(self) -> None:
        """Close."""
        self.closing = True

    def set_write_buffer_limits(self, high: int | None = None, low: int | None = None) -> None:
        """Buffer nothing."""

    def get_write_buffer_size(self) -> int:
        """Return that nothing waits."""
        return 0

    def pause_reading(self) -> None:
        """Say nothing anyway."""

    def resume_reading(self) -> None:
        """Say nothing anyway."""


class NoHistory:
    """An empty event history."""

    oldest_index = 1
    archive = None

    def since(self, index: int) -> Iterator[tuple[int, bytes]]:
        """Yield nothing."""
        del index
        return iter(())


class SmallNode:
    """One node that leads itself and commits nothing that its clients ask for."""

    def __init__(self) -> None:
        """Open an account, a market and two sessions. Call inside a running loop."""
        genesis = Genesis(CLUSTER_ID, 0, bytes(OPERATOR.verify_key), default_limits())
        self.venue = Venue(genesis)
        self.uncaught: list[str] = []
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(lambda _, report: self.uncaught.append(repr(report)))
        self.gateway = Gateway(
            identity=GatewayIdentity(CLUSTER_ID, 1),
            limits=GatewayLimits(client_percent=10**6),  # All inputs come from one address.
            view=VenueReads(self.venue, lambda: 0, lambda: bytes(CONFIRMATION_SIZE)),
            leadership=self,
            history=NoHistory(),
            random_bytes=urandom,
        )
        self._populate()

    # What the gateway asks.

    is_leader = True
    ready = True

    def without_rules(self, version: int) -> int:
        """Return 0: every node supports all rules."""
        del version
        return 0

    def is_state_newer_than(self, seconds: float) -> bool:
        """Return True: it applies every command at once."""
        del seconds
        return True

    def leader_address(self) -> LeaderAddress | None:
        """Return itself."""
        return LeaderAddress(1, "127.0.0.1", 1)

    async def read_barrier(self) -> int:
        """Return at once."""
        return self.venue.log_index

    def request_proposal(self) -> None:
        """Commit nothing."""

    # What the attack asks.

    def connect(self) -> Connection:
        """Return a new client's connection, which has sent its challenge."""
        connection = Connection(self.gateway._services)  # noqa: SLF001 - the seam of sockets
        connection.connection_made(SilentTransport())
        return connection

    def name(self, connection: Connection, key: SigningKey) -> None:
        """Let the connection be `key`'s, as if its login had been checked."""
        known = self.venue.key_by_public(bytes(key.verify_key))
        assert known is not None
        register = self.gateway._services.register  # noqa: SLF001 - as above
        refusal = register.assign_key(connection, known, -known.number, 0)
        assert not refusal

    def drop_commands(self) -> int:
        """Forget what waits for an entry; return how many commands that were."""
        count = self.gateway.command_queue.count
        self.gateway.command_queue.clear()
        return count

    def _populate(self) -> None:
        nonce, signature = bytes(32), bytes(64)
        for number, key in enumerate((OPERATOR, TRADER), 1):
            opening = encode_session_open(bytes(key.verify_key), 64, nonce, signature)
            self._apply(opening, 1)
            if number == 1:
                self._apply(*_records(1, 1, _write_setup))
        self._apply(*_records(2, 1, _orders))

    def _apply(self, records: bytes, count: int) -> None:
        size = ENTRY_HEADER_SIZE + len(records)
        header = _ENTRY_HEADER.pack(size, RULES_VERSION, 0, self.venue.stamp_ns + 1_000, count, 0)
        self.venue.apply(self.venue.log_index + 1, header + records)


def _records(session: int, first: int, write: Callable[[CommandFrames], None]) -> tuple[bytes, int]:
    frames = CommandFrames(first)
    write(frames)
    scanner = FrameScanner(4_096)
    scanner.open(session, first, 64)
    scanner.feed(frames.take())
    assert scanner.refusal == 0
    return scanner.records, scanner.count


def _write_setup(frames: CommandFrames) -> None:
    frames.account_open(1, b"a" * 20, bytes(TRADER.verify_key))
    frames.deposit(1, 10_000_000_000, 1)
    frames.event_create(exclusive=True, name="an event")
    frames.market_create(1, 1, 0, 0, "a market")
    frames.lifecycle(MARKET_OPEN, 1, 0)


def _orders(frames: CommandFrames) -> None:
    for place in range(5):
        frames.place(1, 1, place + 1, 5_000 - place, 1, 1, 100)
