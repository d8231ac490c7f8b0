"""`quorumbook database promote`: a person makes the standby the primary."""

import time
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.operations.launch.databases.replication import Pair, match_primary
from quorumbook.cluster.operations.launch.upkeep.delivery import database_statuses
from quorumbook.cluster.operations.launch.upkeep.watching import (
    UNCONFIRMED_SECONDS_MAX,
    majority_of,
    timelines_at_nodes,
)
from quorumbook.cluster.operations.launch.waiting import RefusedError, Waits
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.output.failure import DeploymentError

SILENT_SECONDS: Final = UNCONFIRMED_SECONDS_MAX + 15
"""A primary that is cut off from everybody has stopped itself by then, with all its timeouts."""
_AGE: Final = "SELECT round(extract(epoch FROM now() - pg_last_xact_replay_timestamp()))"
_REPLAY_WAITS_FOR: Final = "SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup'"
_MORE_LOG: Final = frozenset({"RecoveryWalStream", "RecoveryRetrieveRetryInterval"})
_END_OF_WAIT: Final = {
    "RecoveryPause": "SELECT pg_wal_replay_resume()",
    "RecoveryApplyDelay": "ALTER SYSTEM SET recovery_min_apply_delay = 0; SELECT pg_reload_conf()",
}
"""A person may have paused or delayed the replay. The promotion itself would end both."""
_REPLAYING: Final = "PostgreSQL to replay the rest of its log"


def promote(
    pair: Pair,
    file: ExchangeFile,
    confirm: Callable[[str], None],
    now: Callable[[], float] = time.monotonic,
) -> Waits[None]:
    """Promote this machine's server, if `confirm` returns. Raises DeploymentError, OSError.

    It ends when the nodes' machines know. Repeating it on the new primary only waits for that.
    """
    try:
        yield from _promote(pair, file, confirm, now)
    except DeploymentError as error:
        if pair.runs(pair.server.sockets) or not (reason := pair.server.last_fatal_error()):
            raise
        raise DeploymentError(f"{error}. The last fatal error in its log is: {reason}") from error


def _promote(
    pair: Pair, file: ExchangeFile, confirm: Callable[[str], None], now: Callable[[], float]
) -> Waits[None]:
    server = pair.server
    if server.is_standby:
        _require_silence(pair, file)  # A refusal must come before the first change.
    if match_primary(pair):
        yield from _replay_all(pair)  # Its last write is known only then.
    if not server.data.exists() or not pair.runs(server.sockets):
        raise RefusedError("PostgreSQL does not run here. `quorumbook database status` says more")
    if server.is_standby:
        _require_silence(pair, file)
        silent_since = now()
        if len(timelines_at_nodes(file, "")) < majority_of(file):
            raise RefusedError(
                "most nodes' machines do not answer, so this machine may be the one that is cut "
                "off. Repair its network, or quorumbook-reporter on the nodes"
            )
        age = server.sql(_AGE)
        found = f"is {int(age):,} seconds old" if age else "is OF UNKNOWN AGE"
        confirm(
            f"{pair.other} does not answer. The last write that arrived here {found}. Whatever "
            "this standby has not received is lost."
        )
        while now() - silent_since < SILENT_SECONDS:
            yield f"{pair.other} to stay silent for {SILENT_SECONDS} seconds"
            _require_silence(pair, file)
        yield from _replay_all(pair)
        _require_silence(pair, file)
        server.sql("SELECT pg_promote(false)")
    while server.sql("SELECT pg_is_in_recovery()") == "t":
        yield _REPLAYING
    own = server.timeline()
    while sum(one >= own.number for one in timelines_at_nodes(file, own.system)) < majority_of(
        file
    ):
        yield "the nodes' machines to note the promotion, within a minute. This server takes writes"


def _replay_all(pair: Pair) -> Waits[None]:
    """Replay all that has arrived. A promotion that meets a raised setting is a shutdown."""
    while True:
        # Asked first: PostgreSQL notes a raised setting before it pauses for it.
        waits_for = pair.server.sql(_REPLAY_WAITS_FOR)
        if not match_primary(pair):
            if waits_for in _MORE_LOG:
                return
            if waits_for in _END_OF_WAIT:
                pair.server.sql(_END_OF_WAIT[waits_for])
        yield _REPLAYING


def _require_silence(pair: Pair, file: ExchangeFile) -> None:
    other = pair.state_of(pair.other)
    if other and other.is_standby:
        return
    # Only port 5432 may be blocked between the two. The nodes then keep the primary running.
    status = None if other else database_statuses(file).get(pair.other)
    writes = other or (status and status.is_recent and status.role == "primary" and status.answers)
    if writes or pair.runs(pair.other):
        found = "still takes writes" if writes else "still runs, and may take writes"
        raise RefusedError(
            f"the primary on {pair.other} {found}; nothing was changed. Stop PostgreSQL there, or "
            "switch that machine off"
        )
