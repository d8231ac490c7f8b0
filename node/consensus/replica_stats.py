"""Plain counters of one replica, read by telemetry whenever it likes."""

from dataclasses import dataclass, field

from quorumbook.node.consensus.errors import (
    CertificateRefusedError,
    GenesisMismatchError,
    MemberListError,
    PeerRefusedError,
)

BUCKETS = 48
_REFUSED = (PeerRefusedError, CertificateRefusedError, GenesisMismatchError, MemberListError)
_UNREADABLE = "wire"
"""The kind of refusal for bytes that no correct peer sends."""


def _buckets() -> list[int]:
    return [0] * BUCKETS


def _no_refusals() -> dict[str, int]:
    return dict.fromkeys((*(error.kind for error in _REFUSED), _UNREADABLE), 0)


@dataclass(slots=True)
class ReplicaStats:
    """Counters since the start of the process.

    Bucket n counts values of n bits (below 2**n).
    """

    flushes: int = 0
    flush_bytes: int = 0
    flush_ns: int = 0
    flush_ns_buckets: list[int] = field(default_factory=_buckets)
    entries_proposed: int = 0
    entry_bytes: int = 0
    entry_bytes_buckets: list[int] = field(default_factory=_buckets)
    entries_applied: int = 0
    campaigns: int = 0
    terms_led: int = 0
    passes: int = 0
    connections: int = 0
    refusals: dict[str, int] = field(default_factory=_no_refusals)
    """Refused connections between peers, by kind.

    All kinds exist from the start, because Prometheus sees no increase in a series that begins with
    1.
    """

    def count_refusal(self, error: Exception) -> None:
        """Count a connection that was refused, here or by the peer."""
        self.refusals[error.kind if isinstance(error, PeerRefusedError) else _UNREADABLE] += 1

    def count_flush(self, size: int, elapsed_ns: int) -> None:
        """Count one write and sync of `size` bytes."""
        self.flushes += 1
        self.flush_bytes += size
        self.flush_ns += elapsed_ns
        self.flush_ns_buckets[min(elapsed_ns.bit_length(), BUCKETS - 1)] += 1

    def count_entry(self, size: int) -> None:
        """Count a proposed entry of `size` bytes."""
        self.entries_proposed += 1
        self.entry_bytes += size
        self.entry_bytes_buckets[min(size.bit_length(), BUCKETS - 1)] += 1
