"""Every metric of a node, in one table: its name, its meaning and how it is read."""

from collections.abc import Callable, Mapping
from typing import Final, NamedTuple

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily

from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.telemetry.readings import RESTRICTIONS, Readings

_SECONDS: Final = 1e-9
_NO_REJECTIONS: Final = {code.name: 0.0 for code in Code if code}
_NO_REFUSALS: Final = {refusal.name: 0.0 for refusal in Refusal}

Labelled = Mapping[str, float]


class Scalar(NamedTuple):
    """A counter or gauge. With a `label`, the reading is a mapping from the label's values."""

    name: str
    kind: type[CounterMetricFamily | GaugeMetricFamily]
    help: str
    label: str
    read: Callable[[Readings], float | Labelled]


class Distribution(NamedTuple):
    """A histogram, or one a value of `label`.

    `sources` maps these values to the node's histograms, of which the buckets `shown` are exposed:
    bucket `b` ends at 2^b - 1.
    """

    name: str
    help: str
    label: str
    scale: float
    shown: range
    sources: Mapping[str, str]


def _statement_blocked(now: Readings) -> Labelled:
    reading = now.confirmation
    reasons = {one: one == reading.waits_for for one in ("late_entry", "other_history", "snapshot")}
    return {**reasons, "no_key": reading.is_required and not reading.has_key}


_COUNTER: Final = CounterMetricFamily
_GAUGE: Final = GaugeMetricFamily

SCALARS: Final = (
    Scalar("quorumbook_term", _GAUGE, "Current Raft term", "", lambda now: now.standing.term),
    Scalar(
        "quorumbook_leader",
        _GAUGE,
        "Number of the leader, 0 while unknown",
        "",
        lambda now: now.standing.leader,
    ),
    Scalar(
        "quorumbook_is_leader",
        _GAUGE,
        "1 on the leader once it takes commands",
        "",
        lambda now: float(now.standing.role == "leader" and now.standing.ready),
    ),
    Scalar(
        "quorumbook_commit_index",
        _GAUGE,
        "Last log index that is known to be committed",
        "",
        lambda now: now.standing.commit_index,
    ),
    Scalar(
        "quorumbook_applied_index",
        _GAUGE,
        "Last index applied",
        "",
        lambda now: now.standing.applied_index,
    ),
    Scalar(
        "quorumbook_last_index",
        _GAUGE,
        "Last index in the journal",
        "",
        lambda now: now.standing.last_index,
    ),
    Scalar(
        "quorumbook_checkpoint_index",
        _GAUGE,
        "Log index of the last snapshot on disk",
        "",
        lambda now: now.snapshot.index,
    ),
    Scalar(
        "quorumbook_checkpoint_interval_bytes",
        _GAUGE,
        "Bytes of log between two snapshots, which grow with a large state",
        "",
        lambda now: now.snapshot.interval_bytes,
    ),
    Scalar(
        "quorumbook_peer_lag_entries",
        _GAUGE,
        "Entries that a peer is behind the leader; on the leader",
        "peer",
        lambda now: {str(peer): float(lag) for peer, lag in now.consensus.lag.items()},
    ),
    Scalar(
        "quorumbook_backpressure_seconds",
        _COUNTER,
        "Time in which the leader has slowed down, because a majority applied the log too slowly",
        "",
        lambda now: now.consensus.backpressure_seconds,
    ),
    Scalar(
        "quorumbook_making_progress",
        _GAUGE,
        "1 while the node keeps up with the log, and its disk answers",
        "",
        lambda now: float(not now.progress.trouble),
    ),
    Scalar(
        "quorumbook_standstill_seconds",
        _GAUGE,
        "Time since the node last kept up with the log; 0 unless that is longer than a failover",
        "",
        lambda now: now.progress.standstill_seconds,
    ),
    Scalar(
        "quorumbook_recovering",
        _GAUGE,
        "1 while the node has lost data, and must catch up before its vote counts",
        "",
        lambda now: now.standing.recovering,
    ),
    Scalar(
        "quorumbook_members",
        _GAUGE,
        "Nodes in the member list, as voters or learners",
        "role",
        lambda now: {"voter": len(now.members.voters), "learner": len(now.members.learners)},
    ),
    Scalar(
        "quorumbook_members_changing",
        _GAUGE,
        "1 while a node is still to become a voter, or to leave",
        "",
        lambda now: now.members.changing,
    ),
    Scalar(
        "quorumbook_peer_refusals",
        _COUNTER,
        "Connections between nodes that were refused, here or by the peer",
        "kind",
        lambda now: dict(now.consensus.refusals),
    ),
    Scalar(
        "quorumbook_certificate_end_seconds",
        _GAUGE,
        "When the first certificate in a file ends, in seconds since 1970",
        "file",
        lambda now: dict(now.certificates),
    ),
    Scalar(
        "quorumbook_clock_offset_seconds",
        _GAUGE,
        "How far the node's clock is ahead of the clocks of a majority",
        "",
        lambda now: now.consensus.clock_offset_ns / 1e9,
    ),
    Scalar(
        "quorumbook_log_time_offset_seconds",
        _GAUGE,
        "How far the exchange's time is ahead of the node's clock",
        "",
        lambda now: now.consensus.log_time_offset_ns / 1e9,
    ),
    Scalar(
        "quorumbook_elections",
        _COUNTER,
        "Elections this node has started",
        "",
        lambda now: now.consensus.elections,
    ),
    Scalar(
        "quorumbook_groups_proposed",
        _COUNTER,
        "Log entries that this node has proposed as the leader",
        "",
        lambda now: now.consensus.groups_proposed,
    ),
    Scalar(
        "quorumbook_journal_bytes",
        _GAUGE,
        "Bytes of entries that the journal holds",
        "",
        lambda now: now.consensus.journal_bytes,
    ),
    Scalar(
        "quorumbook_event_journal_bytes",
        _GAUGE,
        "Bytes of the newest events in memory, for clients that resume a stream",
        "",
        lambda now: now.event_journal_bytes,
    ),
    Scalar(
        "quorumbook_disk_free_bytes",
        _GAUGE,
        "Bytes that the disk with the node's data has left",
        "",
        lambda now: now.disk_free_bytes,
    ),
    Scalar(
        "quorumbook_diverged_peers",
        _GAUGE,
        "Nodes that reached another state from the same log, since the start",
        "",
        lambda now: now.diverged_peers,
    ),
    Scalar(
        "quorumbook_confirmations_required",
        _GAUGE,
        "1 once the node knows that signatures are required",
        "",
        lambda now: now.confirmation.is_required,
    ),
    Scalar(
        "quorumbook_stated_index",
        _GAUGE,
        "Last index that the node has stated",
        "",
        lambda now: now.confirmation.stated_index,
    ),
    Scalar(
        "quorumbook_confirmed_index",
        _GAUGE,
        "Last index that enough replicas have stated",
        "",
        lambda now: now.confirmation.confirmed_index,
    ),
    Scalar(
        "quorumbook_statement_blocked",
        _GAUGE,
        "1 while the node cannot state its last entry",
        "reason",
        _statement_blocked,
    ),
    Scalar(
        "quorumbook_early_messages",
        _COUNTER,
        "Messages of a leader that were ignored, because their time was over 5 s ahead",
        "",
        lambda now: now.consensus.early_messages,
    ),
    Scalar(
        "quorumbook_sessions",
        _GAUGE,
        "Sessions, also those without a connected client",
        "",
        lambda now: now.venue.sessions,
    ),
    Scalar("quorumbook_accounts", _GAUGE, "Accounts", "", lambda now: now.venue.accounts),
    Scalar(
        "quorumbook_events",
        _GAUGE,
        "Events (groups of markets) that are not archived",
        "",
        lambda now: now.venue.events,
    ),
    Scalar(
        "quorumbook_markets",
        _GAUGE,
        "Markets that are not archived",
        "",
        lambda now: now.venue.markets,
    ),
    Scalar(
        "quorumbook_open_orders", _GAUGE, "Resting orders", "", lambda now: now.venue.open_orders
    ),
    Scalar(
        "quorumbook_trading_restricted",
        _GAUGE,
        "1 while the kill switch, silent settlers or a pause of this level restrict all trading",
        "restriction",
        lambda now: {name: int(name in now.venue.restrictions) for name in RESTRICTIONS},
    ),
    Scalar(
        "quorumbook_results_delayed_seconds",
        _COUNTER,
        "Time by which outages have extended challenge windows",
        "",
        lambda now: now.venue.results_delayed_seconds,
    ),
    Scalar(
        "quorumbook_limit",
        _GAUGE,
        "Limits of the exchange that fill up",
        "limit",
        lambda now: {name: most for name, (_, most) in now.venue.limits.items()},
    ),
    Scalar(
        "quorumbook_limit_used",
        _GAUGE,
        "How much of each limit is in use",
        "limit",
        lambda now: {name: used for name, (used, _) in now.venue.limits.items()},
    ),
    Scalar(
        "quorumbook_commands_applied",
        _COUNTER,
        "Commands applied since genesis",
        "",
        lambda now: now.venue.commands_applied,
    ),
    Scalar(
        "quorumbook_rejections",
        _COUNTER,
        "Commands rejected by the rules since this process started",
        "code",
        lambda now: _NO_REJECTIONS | now.venue.rejections,
    ),
    Scalar(
        "quorumbook_refusals",
        _COUNTER,
        "Frames and logins that the gateway refused; they never reach the log",
        "code",
        lambda now: _NO_REFUSALS | now.gateway.refusals,
    ),
    Scalar(
        "quorumbook_connections",
        _GAUGE,
        "Open client connections",
        "",
        lambda now: now.gateway.connections,
    ),
    Scalar(
        "quorumbook_connections_max",
        _GAUGE,
        "Client connections that the node has room for",
        "",
        lambda now: now.gateway.connections_max,
    ),
    Scalar(
        "quorumbook_connections_accepted",
        _COUNTER,
        "Client connections accepted",
        "",
        lambda now: now.gateway.connections_total,
    ),
    Scalar(
        "quorumbook_handshakes_failed",
        _COUNTER,
        "TLS handshakes of clients that failed",
        "",
        lambda now: now.gateway.handshakes_failed,
    ),
    Scalar(
        "quorumbook_received_bytes",
        _COUNTER,
        "Bytes received from clients",
        "",
        lambda now: now.gateway.received_bytes,
    ),
    Scalar(
        "quorumbook_sent_bytes",
        _COUNTER,
        "Bytes sent to clients",
        "",
        lambda now: now.gateway.sent_bytes,
    ),
    Scalar(
        "quorumbook_pending_bytes",
        _GAUGE,
        "Bytes of commands that wait for a log entry",
        "",
        lambda now: now.gateway.pending_bytes,
    ),
    Scalar(
        "quorumbook_traces_dropped",
        _COUNTER,
        "Traces that were too many, or that no receiver took",
        "",
        lambda now: now.traces_dropped,
    ),
    Scalar(
        "quorumbook_checkpoint_pause_seconds_max",
        _GAUGE,
        "Longest pause for a part of a snapshot since the start",
        "",
        lambda now: now.pause_ns_max * _SECONDS,
    ),
)

DISTRIBUTIONS: Final = (
    Distribution(
        "quorumbook_stage_seconds",
        "Time that a log entry spends in each stage on the leader",
        "stage",
        _SECONDS,
        range(10, 34),
        {stage: stage for stage in ("waiting", "quorum", "apply", "reply", "total")},
    ),
    Distribution(
        "quorumbook_group_commands",
        "Commands in an applied log entry",
        "",
        1,
        range(18),
        {"": "group_commands"},
    ),
    Distribution(
        "quorumbook_group_bytes",
        "Bytes of an applied log entry",
        "",
        1,
        range(5, 24),
        {"": "group_bytes"},
    ),
    Distribution(
        "quorumbook_fsync_seconds",
        "One fdatasync of the journal",
        "",
        _SECONDS,
        range(13, 36),
        {"": "fsync"},
    ),
    Distribution(
        "quorumbook_checkpoint_seconds",
        "How long a snapshot takes until it is on disk",
        "",
        _SECONDS,
        range(20, 42),
        {"": "checkpoint"},
    ),
    Distribution(
        "quorumbook_checkpoint_pause_seconds",
        "Pauses in which the node writes a part of a snapshot and does nothing else",
        "",
        _SECONDS,
        range(13, 34),
        {"": "checkpoint_pause"},
    ),
)
