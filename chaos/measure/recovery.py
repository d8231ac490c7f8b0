"""Measures the recovery of a killed node with a million commands after its snapshot."""

import signal
import time
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook.chaos.machine import core_seconds, load
from quorumbook.chaos.measure.cluster import UnusableError, set_limit, temporary_cluster
from quorumbook.chaos.measure.options import Measurement
from quorumbook.chaos.report.distribution import percentile, spread
from quorumbook.cluster.demo.load.demonstration import await_agreement
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.demo.load.replaying import LoadOptions, operator_session, replay_flow
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    await_stopped,
    last_error_line,
    signal_node,
    spawn_node,
    stop_nodes,
)
from quorumbook.cluster.runtime.local.status import NodeStatus, fetch_status, poll_status
from quorumbook.node._pure import build_form
from quorumbook.node.domain.limits import Limit

COMMANDS: Final = 1_000_000
QUICK_COMMANDS: Final = 100_000
LIMIT_SECONDS: Final = 5.0
_NEVER_BYTES: Final = 1 << 40
BUSY: Final = LoadOptions(connections=4, window=4_096)
"""Groups of some thousand commands, as a leader creates under full load."""
QUIET: Final = LoadOptions(connections=4, window=16)
"""The smallest windows there are, never more than 64 commands under way: many small groups."""
_LOOK_SECONDS: Final = 0.05
"""A look costs a node a millisecond of its core: a hundred a second would slow the replay down."""
_PATIENCE_SECONDS: Final = 120.0


@dataclass(frozen=True, slots=True)
class Recovery:
    """One start of a killed node, in ms from the start of its process."""

    answered_ms: float
    """Time until the first answer: the data directory is open, and clients may connect."""
    applied_ms: float
    """Until it had applied all that the cluster had committed."""
    core_seconds: float
    """For how long it had a core until then: on a machine that others use, less than it took."""


def measure(measurement: Measurement) -> None:
    """Kill a node that has a million commands to replay, start it, and measure; several times.

    Then repeat it with as many commands in small groups, where the work per group matters more.
    """
    _measure(measurement, BUSY, "")
    _measure(measurement, QUIET, " from small groups")


def _measure(measurement: Measurement, pace: LoadOptions, which: str) -> None:
    commands = QUICK_COMMANDS if measurement.quick else COMMANDS
    times = measurement.times(5, 2)
    with temporary_cluster() as deployment:
        groups = uvloop.run(_fill(measurement, deployment, commands, pace))
        before = load()
        recoveries = [_recover(measurement, deployment, number, times) for number in range(times)]
        machine = f"load {before} before, {load()} after"
        follower = _a_follower(deployment)
        stop_nodes(deployment, [follower])
        alone = _replay_alone(deployment.folder(follower))
    what = f"{commands:,} commands in {groups:,} groups; {build_form()} form; {machine}"
    _report(measurement, recoveries, alone, which, what)


async def _fill(
    measurement: Measurement, deployment: Deployment, commands: int, pace: LoadOptions
) -> int:
    """Have every node save a snapshot, then send `commands`; return in how many groups they are."""
    await set_limit(deployment, Limit.CHECKPOINT_BYTES, _NEVER_BYTES)
    async with operator_session(deployment) as operator:
        index = (await execute(operator, lambda out: out.checkpoint()))[0]
    deadline = time.monotonic() + _PATIENCE_SECONDS
    while any(_saved(status) < index for status in poll_status(deployment).values()):
        if time.monotonic() > deadline:
            raise UnusableError(f"no snapshot at index {index} on every node")
        time.sleep(_LOOK_SECONDS)  # noqa: ASYNC251 - nothing else is to be done meanwhile
    measurement.say(f"sending {commands:,} commands after the snapshot at index {index}")
    flow = generate_flow(commands, seed=measurement.seed)
    result = await replay_flow(deployment, flow, pace)
    measurement.report.operations.acknowledged += result.commands
    measurement.say(f"sent at {result.per_second:,} a second")
    return await_agreement(deployment)[0].applied_index - index


def _saved(status: NodeStatus | None) -> int:
    return status.checkpoint.index if status is not None else 0


def _a_follower(deployment: Deployment) -> int:
    leader = await_leader(deployment).node
    return max(member.number for member in deployment.members if member.number != leader)


def _recover(measurement: Measurement, deployment: Deployment, number: int, times: int) -> Recovery:
    """Kill a follower and start it again."""
    agreed = await_agreement(deployment)
    node = _a_follower(deployment)
    index = max(status.applied_index for status in agreed)
    signal_node(deployment, node, signal.SIGKILL)
    measurement.count("kill -9 of a follower")
    await_stopped(deployment, [node])
    started_ns = time.perf_counter_ns()
    process = spawn_node(deployment, node)
    answered_ms = 0.0
    while True:
        status = fetch_status(deployment, deployment.member(node))
        now_ms = (time.perf_counter_ns() - started_ns) / 1e6
        if status is not None:
            answered_ms = answered_ms or now_ms
            if status.applied_index >= index:
                break
        if process.poll() is not None:
            last_error = last_error_line(deployment, node)
            raise UnusableError(f"node {node} ended with code {process.returncode}: {last_error}")
        if now_ms > _PATIENCE_SECONDS * 1_000:
            raise UnusableError(
                f"node {node} had not applied everything {_PATIENCE_SECONDS:.0f} s after its start"
            )
        time.sleep(_LOOK_SECONDS)
    ended_ns, had_seconds = time.perf_counter_ns(), core_seconds(process.pid)
    measurement.moment(
        f"node {node}", "recovery", "killed, started, caught up", started_ns, ended_ns
    )
    measurement.report.recoveries_ms.append(now_ms)
    measurement.say(
        f"start {number + 1} of {times}: node {node} answered after {answered_ms:.0f} ms and had "
        f"applied everything after {now_ms:.0f} ms, with a core for {had_seconds:.1f} s of them"
    )
    return Recovery(answered_ms, now_ms, had_seconds)


def _replay_alone(folder: Path) -> tuple[float, float, float]:
    """Return the seconds for reading a stopped node's journal, and for applying it.

    The last value is the processor time.
    """
    from quorumbook.node.audit.directory import open_node, read_journal
    from quorumbook.node.audit.replay import Replay

    with TemporaryDirectory(dir=folder.parent) as scratch:
        genesis = open_node(folder, Path(scratch)).genesis
    began, had = time.perf_counter(), time.process_time()
    _, entries = read_journal(folder / "journal")
    read = time.perf_counter()
    Replay(genesis).feed(entries)
    return read - began, time.perf_counter() - read, time.process_time() - had


def _report(
    measurement: Measurement,
    recoveries: list[Recovery],
    alone: tuple[float, float, float],
    which: str,
    what: str,
) -> None:
    applied = [recovery.applied_ms for recovery in recoveries]
    answered = percentile([recovery.answered_ms for recovery in recoveries], 50)
    median_s = percentile(applied, 50) / 1_000
    had = percentile([recovery.core_seconds for recovery in recoveries], 50)
    measurement.figure(
        f"recovery{which}, from the start of the process to serving with everything applied",
        f"{median_s:.2f} s ({spread(applied)}; first answer after {answered:.0f} ms; with a core "
        f"for {had:.1f} s; {what})",
        f"up to {LIMIT_SECONDS:.0f} s",
        met=median_s <= LIMIT_SECONDS,
    )
    read_s, apply_s, alone_had = alone
    measurement.figure(
        f"replay{which} alone",
        f"{apply_s:.2f} s to apply, {read_s:.2f} s to read and check the journal; with a core for "
        f"{alone_had:.2f} s",
        f"up to {LIMIT_SECONDS:.0f} s together",
        met=read_s + apply_s <= LIMIT_SECONDS,
    )
