"""What the units of `quorumbook autostart` run. Its arguments are a folder, and start or stop."""

import json
import os
import signal
import time
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.deploy import upgrade_record
from quorumbook.cluster.operations.deploy.autostart import autostart_state, checking
from quorumbook.cluster.operations.deploy.programs import NODE, kind_of
from quorumbook.cluster.operations.deploy.starter import program_states
from quorumbook.cluster.runtime.local import side_processes
from quorumbook.cluster.runtime.local.changed_code import require_built
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    Plan,
    open_deployment,
    open_to_stop,
)
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.process_table import lock_holder, signal_lock_holder
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.node.watchdog import ALIVE_FILE, REPORT_SECONDS, silent_seconds

_LAST_BYTES: Final = 1 << 16
_END_SECONDS_MAX: Final = 15.0
_POLL_SECONDS: Final = 0.05


class _Watched(NamedTuple):
    name: str
    lock_file: Path
    hung_seconds: int

    def is_hung(self) -> bool:
        process = lock_holder(self.lock_file)
        report = self.lock_file.with_name(ALIVE_FILE)
        return process is not None and silent_seconds(report, process) > self.hung_seconds


def kill_hung(deployment: Deployment) -> list[str]:
    """Kill each program that has given no sign of life for its limit, and return their names.

    Programs of older versions give none at all, and are left alone. Raises DeploymentError for a
    process that cannot be reached from here.
    """
    suspects = [one for one in _watched(deployment) if one.is_hung()]
    if suspects:
        # After a pause of the whole machine, all programs look hung until their next report.
        time.sleep(2 * REPORT_SECONDS + 1)
    hung = [one for one in suspects if one.is_hung()]
    for one in hung:
        signal_lock_holder(one.lock_file, signal.SIGKILL)
    deadline = time.monotonic() + _END_SECONDS_MAX
    while any(lock_holder(one.lock_file) for one in hung) and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
    return [one.name for one in hung]


def _watched(deployment: Deployment) -> list[_Watched]:
    watched = [
        _Watched(f"node {one.number}", deployment.lock_file(one.number), NODE.hung_seconds)
        for one in deployment.members_here()
    ]
    for name in side_processes.found(deployment.root, ["*"]):
        if (kind := kind_of(name)) is not None:
            lock_file = side_processes.lock_file(deployment.root, name)
            watched.append(_Watched(name, lock_file, kind.hung_seconds))
    return watched


def has_stopped_itself(deployment: Deployment, number: int) -> bool:
    """Return whether a running node ended because its state or its disk may be wrong."""
    file = deployment.folder(number) / "log" / "node.jsonl"
    with suppress(OSError, ValueError, LookupError, TypeError), file.open("rb") as log:
        log.seek(max(0, log.seek(0, os.SEEK_END) - _LAST_BYTES))
        last = json.loads(log.read().splitlines()[-1])
        # A node that could not start has changed nothing, and checks its data again.
        return bool(last["level"] == "critical" and last["event"] != "node_cannot_run")
    return False


def start_stopped(root: Path) -> list[str]:
    """Start what should run and does not, or hangs; return why some still do not run."""
    # `upgrade`, `restart` and `up` stop programs for a moment.
    with locked(root / upgrade_record.FOLDER), locked(root), checking(root):
        if autostart_state(root) != "on":
            return []
        deployment = open_deployment(root)
        if hung := kill_hung(deployment):
            print_lines(f"hung, killed: {', '.join(hung)}")
        nodes = _stopped_nodes(deployment)
        left = [one for one in nodes if has_stopped_itself(deployment, one)]
        names = [f"node {one}" for one in nodes if one not in left] + _stopped_programs(root)
        if names:
            print_lines(f"not running, starting: {', '.join(names)}")
            require_built()
            _start(deployment, left)
        return [
            *(
                f"node {one} is stopped: see `quorumbook node logs {one}`"
                for one in _stopped_nodes(deployment)
            ),
            *(f"{one} is stopped: see {root / one}" for one in _stopped_programs(root)),
        ]


def _stopped_nodes(deployment: Deployment) -> list[int]:
    return [one.number for one in deployment.members_here() if not deployment.running(one.number)]


def _stopped_programs(root: Path) -> list[str]:
    return [one.name for one in program_states(root) if one.process is None]


def _start(deployment: Deployment, left: list[int]) -> None:
    # These take a second to import, and most checks start nothing.
    from quorumbook.cluster.operations.deploy.description import Description
    from quorumbook.cluster.operations.deploy.starting import start_exchange

    plan = Plan(len(deployment.members), deployment.base_port, "default")
    description = Description(plan, imports_edits=False)
    try:
        for failure in start_exchange(deployment.root, description, left).failures:
            print_lines(failure, err=True)
    except DeploymentError as error:
        print_lines(str(error), err=True)


def main(folder: str, action: str) -> int:
    """Return the exit code."""
    failures = []
    try:
        if action == "stop":
            stop_all(open_to_stop(Path(folder)))
        else:
            failures = start_stopped(Path(folder))
    except (DeploymentError, OSError) as error:
        failures = [reason_of(error)]
    for failure in failures:
        print_lines(failure, err=True)
    return int(bool(failures))
