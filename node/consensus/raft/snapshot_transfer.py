"""A snapshot on its way to a peer that the log no longer reaches.

Chunks, acknowledged as they are written.
"""

from collections.abc import Callable
from typing import Final, Protocol

from quorumbook.node.consensus.peers.outbound import Outbound
from quorumbook.node.consensus.peers.peer_messages import (
    INSTALLED,
    TAKING,
    UNWANTED,
    SnapshotAck,
    SnapshotChunk,
    SnapshotOffer,
)
from quorumbook.node.consensus.raft.outgoing_transfer import OutgoingTransfer, SnapshotCopy
from quorumbook.node.consensus.raft.peer_progress import Progress
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.telemetry.disk_reserve import NO_ROOM

_MOST_DOUBLINGS: Final = 4


class SnapshotInbox(Protocol):
    """A snapshot being received."""

    def write(self, data: bytes) -> None:
        """Add bytes."""

    def install(self, done: Callable[[tuple[int, int] | None], None]) -> None:
        """Verify it, replace ours by it, load it.

        Then call `done` with its (index, term), or None if it is bad.
        """

    def discard(self) -> None:
        """Cancel the transfer."""


class SnapshotPort(Protocol):
    """Provides and installs snapshots. Slow work runs elsewhere and calls back."""

    def copy(self, done: Callable[[SnapshotCopy | None], None]) -> None:
        """Create a copy to send, and call `done` with it, or with None if there is none."""

    def receive(self, size: int, blake3: bytes) -> SnapshotInbox | None:
        """Prepare to receive `size` bytes; return None if there is no room for them."""


class SnapshotSender:
    """The leader's side."""

    def __init__(
        self,
        core: RaftCore,
        outbound: Outbound,
        port: SnapshotPort,
        timing: Timing,
        now: Callable[[], float],
    ) -> None:
        """Send copies from `port`."""
        self._core = core
        self._outbound = outbound
        self._port = port
        self._timing = timing
        self._now = now
        self._number = 0
        self._refused: dict[int, int] = {}
        """How often a peer has refused a snapshot since it accepted the last one."""
        self.sent_bytes = 0
        self.completed = 0

    def start(self, progress: Progress) -> None:
        """Begin to send a snapshot to a peer, unless one is under way or just failed."""
        now = self._now()
        # A peer without disk space is asked less and less often, because each attempt needs a
        # complete copy.
        pause = self._timing.retry * 2 ** min(self._refused.get(progress.peer, 0), _MOST_DOUBLINGS)
        if progress.transfer is not None or now - progress.transfer_at < pause:
            return
        assert self._core.is_leader, "only the leader sends a snapshot"
        self._number += 1
        transfer = OutgoingTransfer(self._number, now)
        progress.transfer = transfer
        progress.transfer_at = now
        # The copy may be as old as the newest snapshot is now, and no older: the log must not move
        # on from it.
        progress.hold_index = base = self._core.journal.base_index
        self._port.copy(lambda copy: self._start_sending(progress, transfer, base, copy))

    def _start_sending(
        self, progress: Progress, transfer: OutgoingTransfer, base: int, copy: SnapshotCopy | None
    ) -> None:
        if transfer.cancelled or copy is None:
            if copy is not None:
                copy.close()
            if progress.transfer is transfer:
                progress.transfer = None
                progress.hold_index = None  # Until the next attempt, the log may use no more space.
            return
        assert progress.transfer is transfer, "a peer has one transfer at a time"
        assert self._core.is_leader, "a transfer ends with the leadership"
        assert copy.index >= base, "the snapshot has every entry that the log has dropped"
        transfer.copy = copy
        transfer.progress_at = self._now()
        offer = SnapshotOffer(self._core.term, transfer.number, copy.index, copy.size, copy.blake3)
        self._outbound.send_now(progress.peer, offer)
        self._send_chunks(progress, transfer)

    def _send_chunks(self, progress: Progress, transfer: OutgoingTransfer) -> None:
        copy = transfer.copy
        if copy is None:
            return
        window = min(self._timing.chunk_bytes * self._timing.chunk_window, progress.window.size)
        chunk_size = min(self._timing.chunk_bytes, progress.window.message_size)
        while transfer.sent < copy.size and transfer.sent - transfer.taken < window:
            data = copy.read(transfer.sent, min(chunk_size, copy.size - transfer.sent))
            if not data:  # The file was cut short. The next attempt makes a new copy.
                self.cancel(progress)
                return
            chunk = SnapshotChunk(self._core.term, transfer.number, transfer.sent, data)
            transfer.sent += len(data)
            self.sent_bytes += len(data)
            self._outbound.send_now(progress.peer, chunk)
        assert transfer.taken <= transfer.sent <= copy.size, "only bytes of the copy are counted"

    def receive(self, progress: Progress, message: SnapshotAck) -> None:
        """Process the receiver's answer."""
        transfer = progress.transfer
        if transfer is None or transfer.number != message.transfer:
            return
        transfer.progress_at = self._now()
        if message.state == TAKING:
            if message.offset > transfer.sent:
                return  # Nobody can have bytes that were not sent.
            taken = max(transfer.taken, message.offset)
            progress.window.acknowledge(taken - transfer.taken, transfer.progress_at)
            transfer.taken = taken
            self._send_chunks(progress, transfer)
            return
        self.cancel(progress)
        if message.state == INSTALLED:
            self.completed += 1
            self._refused.pop(progress.peer, None)
            progress.transfer_at = self._now() - self._timing.retry
        else:
            self._refused[progress.peer] = self._refused.get(progress.peer, 0) + 1
            progress.transfer_at = self._now()
            progress.hold_index = None  # See `_start_sending`.
        progress.rewind(min(message.offset, self._core.journal.last_index + 1))

    def heartbeat(self, progress: Progress) -> None:
        """Cancel a transfer that has stalled before it was complete."""
        transfer = progress.transfer
        if transfer is None or transfer.copy is None or transfer.taken >= transfer.copy.size:
            return
        if self._now() - transfer.progress_at > 5 * self._timing.retry:
            self.cancel(progress)

    def cancel(self, progress: Progress) -> None:
        """Stop sending to a peer."""
        transfer = progress.transfer
        if transfer is not None:
            transfer.cancelled = True
            if transfer.copy is not None:
                transfer.copy.close()
            progress.transfer = None


class SnapshotReceiver:
    """The follower's side of a snapshot transfer. It never advances the commit index.

    Only a loaded and verified snapshot does.
    """

    def __init__(
        self,
        core: RaftCore,
        outbound: Outbound,
        port: SnapshotPort,
        on_installed: Callable[[int], None],
    ) -> None:
        """Receive into `port`. `on_installed` gets the index of each snapshot that is loaded."""
        self._core = core
        self._outbound = outbound
        self._port = port
        self._inbox: SnapshotInbox | None = None
        self._from = 0
        self._transfer = 0
        self._written = 0
        self._size = 0
        self.installing = False
        self.installed = 0
        self._on_installed = on_installed

    def receive_offer(self, peer: int, message: SnapshotOffer) -> None:
        """Prepare for a snapshot that is ahead of us."""
        if self.installing:
            return
        self._discard()
        wanted = message.last_index > self._core.applied_index and message.size > 0
        inbox = self._port.receive(message.size, message.blake3) if wanted else None
        if inbox is None:
            self._answer(peer, message.transfer, self._core.applied_index + 1, UNWANTED)
            return
        assert self._inbox is None, "one snapshot is received at a time"
        self._from, self._transfer, self._written, self._size = (
            peer,
            message.transfer,
            0,
            message.size,
        )
        self._inbox = inbox

    def receive_chunk(self, peer: int, message: SnapshotChunk) -> None:
        """Write the next bytes; anything unexpected ends the transfer."""
        inbox = self._inbox
        if (
            inbox is None
            or self.installing
            or (peer, message.transfer) != (self._from, self._transfer)
        ):
            return
        assert self._written < self._size, "a complete snapshot is installed at once"
        end = self._written + len(message.data)
        if message.offset != self._written or end > self._size:
            self._discard()
            self._answer(peer, message.transfer, self._core.applied_index + 1, UNWANTED)
            return
        if not self._take(inbox, message.data):
            self._discard()
            self._answer(peer, message.transfer, self._core.applied_index + 1, UNWANTED)
            return
        self._written = end
        self._answer(peer, message.transfer, end, TAKING)
        if end == self._size:
            self.installing = True
            inbox.install(lambda installed: self._finish(peer, message.transfer, installed))

    @staticmethod
    def _take(inbox: SnapshotInbox, data: bytes) -> bool:
        """Write `data`; return False if the disk is full, which only loses the copy."""
        try:
            inbox.write(data)
        except OSError as error:
            if error.errno not in NO_ROOM:
                raise
            return False
        return True

    def _finish(self, peer: int, transfer: int, installed: tuple[int, int] | None) -> None:
        assert self.installing, "an installation ends once"
        assert self._written == self._size, "only a complete snapshot is installed"
        self.installing = False
        self._inbox = None
        if installed is None:
            self._answer(peer, transfer, self._core.applied_index + 1, UNWANTED)
            return
        index, term = installed
        self._core.install(index, term)
        assert self._core.applied_index == index, "the next entry to apply follows the snapshot"
        self.installed += 1
        self._on_installed(index)
        # This is a promise: it is sent when the journal's reset is durable.
        self._outbound.send_when_durable(
            peer, SnapshotAck(self._core.term, transfer, index + 1, INSTALLED)
        )

    def _answer(self, peer: int, transfer: int, offset: int, state: int) -> None:
        self._outbound.send_when_term_durable(
            peer, SnapshotAck(self._core.term, transfer, offset, state)
        )

    def disconnect(self, peer: int) -> None:
        """Drop an incomplete transfer whose sender has disconnected."""
        if peer == self._from and not self.installing:
            self._discard()

    def _discard(self) -> None:
        assert not self.installing, "a snapshot is not taken away from its installation"
        if self._inbox is not None:
            self._inbox.discard()
            self._inbox = None
