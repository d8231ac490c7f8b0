"""`quorumbook database watch`: keeps an old primary from taking writes, and measures the lag.

A primary may run only while it has recent evidence that the standby was not promoted. The standby
itself gives it. If that is silent, a majority of the nodes' machines do: they note each promotion.
So a primary that is cut off stops itself, and one that boots waits. Nothing here promotes.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.cluster.operations.launch.databases.replication import Pair, State
from quorumbook.cluster.operations.launch.upkeep import delivery
from quorumbook.cluster.operations.launch.upkeep.reporter import DATABASE, DatabaseStatus, Role
from quorumbook.cluster.operations.machines.local_server import Timeline
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.config.durable_files import write_whole

UNCONFIRMED_SECONDS_MAX: Final = 15
_REPLACED: Final = "replaced-primary"
_AFTER_ALL_TIMELINES: Final = 1 << 32
_SAMPLES_MAX: Final = 3_600
_log = structlog.get_logger()


def timelines_at_nodes(file: ExchangeFile, system: str) -> list[int]:
    """Return the newest timeline that each node's machine has noted, if that machine answers."""
    statuses = delivery.statuses_of(file, file.hosts.nodes)
    return [one.timelines.get(system, 0) for one in statuses.values()]


def with_primary(known: dict[str, int], primary: DatabaseStatus) -> dict[str, int]:
    """Return what a node's machine notes. A new database ends all earlier ones for good."""
    if primary.system not in known:
        known = dict.fromkeys(known, _AFTER_ALL_TIMELINES)
    return known | {primary.system: max(primary.timeline, known.get(primary.system, 0))}


def majority_of(file: ExchangeFile) -> int:
    """Return how many nodes' machines must agree."""
    return len(file.hosts.nodes) // 2 + 1


def _last_lag(reported: Path) -> float:
    """Return the lag before a restart, which must not end the alert about a dead standby."""
    with suppress(OSError, msgspec.DecodeError):
        last = msgspec.json.decode((reported / DATABASE).read_bytes(), type=DatabaseStatus)
        return last.lag_seconds or 0.0
    return 0.0


class Watch:
    """Decides for one server. `step` raises DeploymentError or OSError."""

    def __init__(
        self,
        pair: Pair,
        file: ExchangeFile,
        reported: Path,
        now: Callable[[], float] = lambda: time.clock_gettime(time.CLOCK_BOOTTIME),
    ) -> None:
        """Leave the results in the folder `reported`."""
        self._pair, self._server, self._file = pair, pair.server, file
        self._reported, self._now = reported, now
        self._role = ""
        self._unreplayed: deque[tuple[float, int]] = deque()
        """Times, each with the primary's position then, which the standby has not reached."""
        self._earlier_lag = _last_lag(reported)

    async def run(self) -> None:
        """Take a step every second. It blocks the event loop, so systemd notices if one hangs."""
        while True:
            try:
                self.step()
            except (DeploymentError, OSError) as error:
                _log.warning("database_watch_failed", reason=reason_of(error))
            await asyncio.sleep(1)

    def step(self) -> DatabaseStatus:
        """Let the server run or stop it, and report."""
        pair, server = self._pair, self._server
        other = pair.state_of(pair.other)
        try:
            timeline = server.timeline()
        except FileNotFoundError:  # `follow` has deleted the data.
            timeline = Timeline("", 0)
        role = self._decide(timeline, other)
        if role in {"waiting", "replaced"}:
            server.permit.unlink(missing_ok=True)
            if pair.runs(server.sockets):  # Its next start waits for the permit.
                server.control("try-restart", "--no-block")
        if role != self._role:
            _log.info("database_role", role=role, timeline=timeline.number)
            self._role = role
        own = pair.state_of(pair.host)
        lag = self._lag(own, other) if own and role == "primary" else None
        status = DatabaseStatus(time.time(), role, own is not None, *timeline, lag)
        write_whole(self._reported / DATABASE, msgspec.json.encode(status), 0o644)
        return status

    def _decide(self, own: Timeline, other: State | None) -> Role:
        if not own.number:
            return "empty"
        if self._server.is_standby:
            self._permit()
            return "standby"
        mark, text = self._reported / _REPLACED, f"{own.system} {own.number}".encode()
        if mark.exists() and mark.read_bytes() == text:
            return "replaced"
        if other and other.timeline.system == own.system and other.timeline.number > own.number:
            with suppress(OSError):  # A full disk must not keep the server running.
                write_whole(mark, text, 0o644)
            return "replaced"
        return "primary" if self._may_run(own, other) else "waiting"

    def _may_run(self, own: Timeline, other: State | None) -> bool:
        if other and other.is_standby:
            is_confirmed = True
        elif other and other.timeline.system == own.system:
            is_confirmed = other.timeline.number < own.number
        else:  # It is silent, or `join --new-database` has replaced one of the two databases.
            numbers = timelines_at_nodes(self._file, own.system)
            if sum(one > own.number for one in numbers) >= majority_of(self._file):
                return False
            is_confirmed = sum(one <= own.number for one in numbers) >= majority_of(self._file)
        if is_confirmed:
            self._permit()
            return True
        try:
            confirmed_at = float(self._server.permit.read_text())
        except FileNotFoundError:
            return False
        return self._now() - confirmed_at < UNCONFIRMED_SECONDS_MAX

    def _permit(self) -> None:
        """Write the time into the permit, so that a restart of this program does not extend it."""
        write_whole(self._server.permit, str(self._now()).encode(), 0o644)

    def _lag(self, own: State, other: State | None) -> float:
        """Return the age of the oldest write that the standby is not known to have."""
        samples = self._unreplayed
        if len(samples) < _SAMPLES_MAX:
            samples.append((self._now() - self._earlier_lag, own.position))
            self._earlier_lag = 0.0
        if other and other.is_standby and other.timeline.system == own.timeline.system:
            while samples and samples[0][1] <= other.position:
                samples.popleft()
        return self._now() - samples[0][0] if samples else 0.0
