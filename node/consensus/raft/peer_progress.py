"""What this node knows of one peer, and where it stands in sending to it."""

from collections import deque

from quorumbook.node.consensus.raft.outgoing_transfer import OutgoingTransfer
from quorumbook.node.consensus.raft.send_window import SendWindow

NEVER = -1e9


class Progress:
    """The state of one peer, across all its connections.

    `connect` and `start_term` reset parts of it. The invariants beside the fields hold while this
    node leads, and `last` is the last index of its log. They hold whatever a peer sends, so a
    failed assertion here is a bug of this node.
    """

    def __init__(self, peer: int) -> None:
        """Start without any knowledge of the peer."""
        self.peer = peer
        self.is_listed = False
        """It is a member of the newest list in this node's log."""
        self.is_removed = False
        """A committed list has removed it: nothing that it says is heard."""
        self.connected = False
        self.recovering = False
        """The peer has lost its disk: its messages do not count towards a quorum."""
        self.last_answer_at = NEVER
        """When it last answered in the current term."""
        self.slow_until = NEVER
        """Until when its link counts as slow."""
        self.next_index = 1
        """The first entry that is not sent yet: 1 <= next_index <= last + 1."""
        self.match_index = 0
        """The peer has stored our entries durably up to this index: 0 <= match_index <= last.

        Within a term it only grows, unless the peer reports lost data. It may reach `next_index`,
        because an answer from before a rewind still counts here.
        """
        self.applied_index = 0
        """The last entry that it has applied, as it has told on this connection."""
        self.stalled_thousandths = 0
        """The share of the time in which it had no processor, as told at `stalled_reported_at`."""
        self.stalled_reported_at = NEVER
        self.rounds_kept_up = 0
        """Rounds in a row after which it had all that the leader had before the round."""
        self.probe = 0
        """Numbers the messages since the last rewind, and is never `NO_PROBE` after the first one.

        Only an answer with this number moves `next_index`.
        """
        self.probing = True
        """It is unknown whether its log agrees with ours, so only one message is sent at a time.

        While it is true, len(in_flight) <= 1.
        """
        self.in_flight: deque[tuple[int, int, int]] = deque()
        """(first index, last index, bytes) of each message of entries not yet acknowledged.

        The ranges ascend without a gap, and the last one ends at next_index - 1.
        """
        self.in_flight_bytes = 0
        """The sum of the bytes in `in_flight`."""
        self.window = SendWindow()
        self.sent_at = NEVER
        self.commit_sent = 0
        """The highest commit index sent since the last rewind: commit_sent <= the commit index."""
        self.read_number = 0
        """The newest round of reads that the peer has confirmed in this term."""
        self.transfer: OutgoingTransfer | None = None
        self.transfer_at = NEVER
        self.hold_index: int | None = None
        """Entries from this index on must stay in the journal, so that the peer can catch up."""
        self.disconnected_at = NEVER
        """When it was connected last."""

    def connect(self, last_index: int) -> None:
        """Start again on a new connection: messages in flight are lost.

        If it is unknown how far the peer's log agrees with ours, which ends at `last_index`, the
        peer is asked first: it may have loaded a snapshot meanwhile.
        """
        self.connected = True
        self.applied_index = 0  # It may have restarted, and then replays its log.
        self.stalled_reported_at = NEVER
        self.window = SendWindow()
        self.rewind((self.match_index or last_index) + 1)

    def disconnect(self, now: float) -> None:
        """Reset what belonged to the connection.

        The entries that the peer needs are kept: it is silent while it loads a snapshot, and then
        returns.
        """
        self.connected = False
        self.disconnected_at = now
        self.slow_until = NEVER

    def start_term(self, next_index: int, now: float) -> None:
        """Start over as the leader of a new term."""
        self.match_index = 0
        self.rounds_kept_up = 0
        self.read_number = 0
        self.last_answer_at = now
        self.hold_index = None
        self.window = SendWindow()
        self.rewind(next_index)

    def rewind(self, next_index: int) -> None:
        """Send from `next_index` on, one message at a time at first.

        Answers to earlier messages are ignored.
        """
        self.next_index = max(1, next_index)
        self.probe = self.probe % 0xFFFFFFFF + 1  # Never `NO_PROBE`.
        self.probing = True
        self.in_flight.clear()
        self.in_flight_bytes = 0
        self.sent_at = NEVER
        self.commit_sent = 0

    def record_sent(self, last_index: int, size: int) -> None:
        """Record a message of `size` bytes, with the entries from `next_index` to `last_index`."""
        first = self.next_index
        assert 1 <= first <= last_index, "a message of entries is not empty"
        if self.in_flight:
            assert not self.probing, "a probe is sent alone"
            assert self.in_flight[-1][1] == first - 1, "entries are sent without a gap"
        else:
            assert self.in_flight_bytes == 0, "bytes in flight belong to a message"
        self.in_flight.append((first, last_index, size))
        self.in_flight_bytes += size
        self.next_index = last_index + 1

    def acknowledge(self, next_index: int, now: float) -> None:
        """Record that everything before `next_index` has arrived."""
        self.probing = False
        self.next_index = max(self.next_index, next_index)
        while self.in_flight and self.in_flight[0][1] < next_index:
            size = self.in_flight.popleft()[2]
            self.in_flight_bytes -= size
            self.window.acknowledge(size, now)
        assert self.in_flight or self.in_flight_bytes == 0, "bytes in flight belong to a message"
