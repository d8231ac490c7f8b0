"""How long a replica waits, in seconds, and how much it lets wait, in bytes."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Timing:
    """Times and sizes of one replica; all nodes of a cluster should use the same times."""

    heartbeat: float = 0.03
    """Between two messages of a leader to each peer."""
    election_least: float = 0.15
    election_most: float = 0.30
    """Time without a leader before a follower asks for votes: a random value between the two."""
    longest_election: float = 20.0
    """The limit to which the timeout doubles while elections have no winner."""
    slow_link_grace: float = 1.5
    """More silence that leader and follower allow on a slow link: TCP must repeat lost packets."""
    slow_link_memory: float = 5.0
    """For which a link counts as slow after a message took longer than two heartbeats."""
    wrong_clock_delay: float = 3.0
    """Time that others have to take the leadership if this node's clock is off.

    The same holds while it has a long `ApplyBacklog`. It then leads if nobody else does.
    """
    commit_delay: float = 0.001
    """Delay before the commit index is sent alone, if no entries carry it."""
    gossip: float = 0.1
    """Between two exchanges of clock and digest."""
    statement: float = 0.25
    """Between two statements, once signatures are required."""
    retry: float = 1.0
    """Between two attempts to send a snapshot to a peer."""
    handshake: float = 10.0
    """For a connection to authenticate, which takes several round trips."""
    silence_timeout: float = 3.0
    """Time without data from a connected peer before the connection is closed.

    Peers send claims all the time.
    """
    dial: float = 0.1
    """Between two attempts to connect to a peer."""
    dial_back: float = 5.0
    """The same for a peer with a higher number, which usually dials this node."""
    catch_up: float = 10.0
    """For which a learner must keep up with the leader before it votes."""
    answered_within: float = 1.0
    """A member list is appended only if a majority of its voters has answered this recently."""
    silent_voter: float = 10.0
    """Silence of a voter that shall leave, after which it leaves before its successor votes."""
    apply_slice: float = 0.005
    """Of applying entries before the loop gets to breathe."""
    frame_bytes: int = 1 << 20
    """Of entries in one message, unless a single entry is larger."""
    probe_bytes: int = 4 << 10
    """Of entries in a message that the peer may refuse, because its log is unknown."""
    window_bytes: int = 16 << 20
    """Of entries sent to a peer and not acknowledged. `SendWindow` allows less on a slow link."""
    chunk_bytes: int = 256 << 10
    """Of a snapshot in one message."""
    chunk_window: int = 8
    """Chunks sent and not acknowledged."""
    margin_bytes: int = 64 << 20
    """Bytes of entries kept before a snapshot, for slow followers."""
    hold_bytes: int = 1 << 30
    """Most bytes of entries kept for a peer that is catching up.

    Above it, the peer starts over with a snapshot.
    """
    hold_seconds: float = 600.0
    """Time for such a peer to return while it loads a snapshot."""
    entry_bytes: int = 256 << 10
    """Largest entry to propose."""
    entries_in_flight: int = 4
    """Entries proposed and not applied."""
    spare_delay: float = 0.0
    """How long short entries may wait for followers that a majority does not need."""
