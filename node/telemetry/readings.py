"""What one node knows about itself at one moment: the single source of `/status` and `/metrics`."""

from dataclasses import dataclass, field
from typing import Final

from quorumbook.node.telemetry.histogram import Histogram

KILL_SWITCH: Final = "kill_switch"
SETTLERS_SILENT: Final = "settlers_silent"
RESTRICTIONS: Final = (KILL_SWITCH, SETTLERS_SILENT, "halted", "cancel_only", "post_only")
"""The kill switch, two days without a settler's report, and the levels of a pause."""


@dataclass(frozen=True, slots=True)
class Build:
    """Which program this is: its version, and whether the core is `compiled` or `pure`."""

    version: str
    form: str


@dataclass(frozen=True, slots=True)
class RaftStatus:
    """The node's Raft state. `leader` is 0 while it is unknown."""

    cluster_id: str
    node: int
    role: str
    ready: bool
    term: int
    leader: int
    commit_index: int
    applied_index: int
    last_index: int
    chain_digest: str
    recovering: bool = False


@dataclass(frozen=True, slots=True)
class SnapshotReading:
    """The last durable snapshot; index 0 and empty digests before the first."""

    index: int = 0
    state_digest: str = ""
    ledger_digest: str = ""
    interval_bytes: int = 0
    """The bytes of log between two snapshots."""


@dataclass(frozen=True, slots=True)
class SetupReading:
    """The choices that an exchange cannot undo. They determine its kind."""

    chain_id: int = 0
    vault_version: int = 0
    is_protected: bool = False
    requires_signatures: bool = False
    first_address: str = ""
    """Of account 1, in hexadecimal. It marks play money."""


@dataclass(frozen=True, slots=True)
class VenueReading:
    """Sizes of the venue's state."""

    sessions: int
    accounts: int
    events: int
    markets: int
    open_orders: int
    commands_applied: int
    rejections: dict[str, int]
    limits: dict[str, tuple[int, int]] = field(default_factory=dict)
    """The use and the value of the limits that fill up, by name."""
    setup: SetupReading = field(default_factory=SetupReading)
    restrictions: tuple[str, ...] = ()
    """Those of `RESTRICTIONS` that hold for the whole exchange."""
    results_delayed_seconds: float = 0.0
    late_limit: int = 0
    """In micro-USDC. `quorumbook apply` compares it with the public file."""


@dataclass(frozen=True, slots=True)
class GatewayReading:
    """Counters of the gateway since the start."""

    connections: int
    connections_total: int
    received_bytes: int
    sent_bytes: int
    pending_bytes: int
    refusals: dict[str, int]
    handshakes_failed: int = 0
    """Of TLS."""
    connections_max: int = 0
    """How many clients may be connected."""


@dataclass(frozen=True, slots=True)
class ConsensusReading:
    """Counters of the replicated log since the start. `lag` is entries behind the leader, by peer.

    Only the leader knows it.
    """

    elections: int
    groups_proposed: int
    journal_bytes: int
    journal_first_index: int
    lag: dict[int, int]
    refusals: dict[str, int] = field(default_factory=dict)
    """Refused connections between nodes, by reason."""
    clock_offset_ns: int = 0
    """How far this node's wall clock is ahead of the quorum's."""
    log_time_offset_ns: int = 0
    """How far log time is ahead of this node's wall clock."""
    early_messages: int = 0
    """Messages of a leader that were ignored, because their time was too far ahead."""
    backpressure_seconds: float = 0.0
    """For how long this node, as the leader, has waited for a majority to apply the log."""


@dataclass(frozen=True, slots=True)
class ProgressReading:
    """Whether the node does its work."""

    trouble: str = ""
    """Why it does not; "" if it does."""
    standstill_seconds: float = 0.0
    """For how long it has not kept up with the log, once that is longer than a failover."""


@dataclass(frozen=True, slots=True)
class RulesReading:
    """Which trading rules apply, and the newest that this node and its peers support."""

    current: int
    newest: int
    peers: dict[int, int]
    """By node; 0 for one that has not said."""


@dataclass(frozen=True, slots=True)
class MembersReading:
    """The newest committed member list that this node knows."""

    version: int = 0
    voters: tuple[int, ...] = ()
    learners: tuple[int, ...] = ()
    changing: bool = False
    """Whether a node is still to become a voter, or to leave."""


@dataclass(frozen=True, slots=True)
class ConfirmationReading:
    """How far the replicas have confirmed this node's history."""

    is_required: bool = False
    has_key: bool = False
    """Whether the node can read its machine's key, and that is a replica's."""
    replicas: int = 0
    """Replica keys that are neither stopped nor revoked."""
    needed: int = 0
    stated_index: int = 0
    confirmed_index: int = 0
    waits_for: str = ""
    """Why it cannot vouch for its last entry: `late_entry`, `other_history` or `snapshot`."""
    waiting_index: int = 0
    waiting_digest: str = ""
    """What `quorumbook node accept` would need."""
    waiting_stamp_ns: int = 0
    snapshot_index: int = 0
    snapshot_hash: str = ""
    others: dict[int, int] = field(default_factory=dict)
    """How far each other replica has stated the same history, by the number of its key."""


@dataclass(frozen=True, slots=True)
class Readings:
    """All readings. Histograms are the live ones, read without a lock."""

    build: Build
    standing: RaftStatus
    snapshot: SnapshotReading
    venue: VenueReading
    gateway: GatewayReading
    consensus: ConsensusReading
    histograms: dict[str, Histogram] = field(default_factory=dict)
    event_journal_bytes: int = 0
    event_journal_first_index: int = 0
    pause_ns_max: int = 0
    certificates: dict[str, int] = field(default_factory=dict)
    """When the first certificate in each file expires, in seconds since 1970."""
    disk_free_bytes: int = 0
    """Free bytes on the disk with the node's data."""
    diverged_peers: int = 0
    """Number of nodes that have reached another state from the same log since this one started."""
    rules: RulesReading | None = None
    traces_dropped: int = 0
    """Traces that were not recorded, or that no receiver has taken."""
    members: MembersReading = MembersReading()
    confirmation: ConfirmationReading = field(default_factory=ConfirmationReading)
    progress: ProgressReading = ProgressReading()
