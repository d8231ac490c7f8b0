"""The nodes of a cluster as processes of this machine: start, signal, watch."""

import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.local.addresses import addresses_in_use, is_free
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY, Deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.ownership import program_owner
from quorumbook.cluster.runtime.local.process_table import UnseenProcessError, signal_lock_holder
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.local.signals import end_on_sigterm, postponed, undisturbed, unwind
from quorumbook.cluster.runtime.local.status import (
    NodeStatus,
    fetch_status,
    find_other_processes,
    other_process_at,
    poll_status,
)
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.node.folder_owner import acting_as
from quorumbook.node.huge_pages import huge_page_variables
from quorumbook.node.tls.files import FOLDER
from quorumbook.node.watchdog import ALIVE_FILE, ALIVE_VARIABLE

__all__ = [
    "LEADER_SECONDS_MAX",
    "POLL_SECONDS",
    "PROGRESS_SECONDS",
    "STOP_SECONDS_MAX",
    "Watch",
    "await_leader",
    "await_stopped",
    "end_on_sigterm",
    "is_free",
    "last_error_line",
    "signal_node",
    "spawn_node",
    "start_node",
    "start_nodes",
    "stop_all",
    "stop_nodes",
    "undisturbed",
    "unwind",
]
POLL_SECONDS: Final = 0.05
PROGRESS_SECONDS: Final = 5.0
LEADER_SECONDS_MAX: Final = 60.0
STOP_SECONDS_MAX: Final = 15.0
_LOADING_POLL_SECONDS: Final = 0.5
_SILENCED_BYTES: Final = 1 << 20
_children: Final[list[tuple[Path, int, subprocess.Popen[bytes]]]] = []
"""Nodes started by this process, by cluster and number. They keep running when it ends."""


def start_node(
    deployment: Deployment,
    number: int,
    *,
    recover: bool = False,
    program: Program | None = None,
) -> int:
    """Start one node, detached from this terminal, and return its process id once it serves.

    It runs this program unless another one is given. Its standard error goes to `log/stderr.log`.
    Raises DeploymentError if it is already running, if one of its addresses is in use, or if it
    ends before it serves.
    """
    _require_files(deployment, number)
    with locked(deployment.folder(number)):  # A second start waits, and finds that it runs.
        _require_startable(deployment, number)
        start = _begin(deployment, number, recover=recover, program=program)
        try:
            _await_serving(deployment, [start], _Losses(0))
        except KeyboardInterrupt:
            ending = f"`quorumbook node stop {number}` ends it"
            print_lines(
                f"node {number} goes on starting, as process {start.process.pid}; {ending}",
                err=True,
            )
            raise
    return start.process.pid


def start_nodes(deployment: Deployment, numbers: Iterable[int], spare: int = 0) -> list[int]:
    """Start several nodes at the same time, as `start_node` does, and return those that serve.

    Up to `spare` of them may fail: a warning gives the reason, and the others continue. One more
    failure raises a DeploymentError or an OSError; nodes that have started continue then, too.
    """
    losses = _Losses(spare)
    startable, starts = list[int](), list[_Start]()
    with ExitStack() as locks:
        for number in numbers:
            with losses.borne():
                _require_files(deployment, number)
                locks.enter_context(locked(deployment.folder(number)))
                _require_startable(deployment, number)
                startable.append(number)
        for number in startable:
            with losses.borne():
                starts.append(_begin(deployment, number))
        return _await_serving(deployment, starts, losses)


class _Losses:
    """How many nodes may still fail to start."""

    def __init__(self, spare: int) -> None:
        self._spare = spare

    @contextmanager
    def borne(self) -> Iterator[None]:
        """Report a failed node and continue, if the cluster can spare one."""
        try:
            yield
        except (DeploymentError, OSError) as error:
            if not self._spare:
                raise
            self._spare -= 1
            print_lines(f"warning: {reason_of(error)}. The other nodes serve without it", err=True)


class _Start(NamedTuple):
    """A node's process that may not serve yet."""

    number: int
    process: subprocess.Popen[bytes]
    said_before: int
    """Size of its `stderr.log` before the start."""


def _begin(
    deployment: Deployment,
    number: int,
    *,
    recover: bool = False,
    program: Program | None = None,
) -> _Start:
    said_before = _stderr_size(deployment, number)
    process = spawn_node(deployment, number, recover=recover, program=program)
    return _Start(number, process, said_before)


def _await_serving(deployment: Deployment, starts: list[_Start], losses: _Losses) -> list[int]:
    """Wait until all nodes serve, for as long as their processes live, and report their progress.

    Return those that serve: `losses` limits how many may have ended instead.
    """
    said = began = time.monotonic()
    left, serving = starts, list[int]()
    while True:
        is_slow = time.monotonic() > said + PROGRESS_SECONDS
        starting = list[_Start]()
        for start in left:
            with losses.borne():
                if _serves(deployment, start):
                    serving.append(start.number)
                    continue
                if is_slow:
                    _require_own(deployment, start)
                starting.append(start)
        left = starting
        if not left:
            return sorted(serving)
        if is_slow:
            said = time.monotonic()
            progress = ", ".join(
                f"node {start.number} {deployment.starting(start.number)}".strip() for start in left
            )
            print_lines(f"starting for {said - began:.0f} s: {progress}", err=True)
        # The processor is wanted for loading.
        time.sleep(POLL_SECONDS if said == began else _LOADING_POLL_SECONDS)


def _serves(deployment: Deployment, start: _Start) -> bool:
    """Return whether a node answers. Raises DeploymentError with its last error if it has ended."""
    code = start.process.poll()
    if code in {0, -signal.SIGTERM}:
        raise DeploymentError(f"node {start.number} was stopped by somebody else while it started")
    if code is not None:
        reason = last_error_line(deployment, start.number, start.said_before)
        raise DeploymentError(f"node {start.number} ended with code {code}: {reason}")
    return (
        deployment.running(start.number) == start.process.pid
        and fetch_status(deployment, deployment.member(start.number)) is not None
    )


def _require_own(deployment: Deployment, start: _Start) -> None:
    """Raise DeploymentError if a node of another cluster answers: ours would never do so."""
    stranger = other_process_at(deployment, deployment.member(start.number))
    if stranger:
        start.process.kill()
        raise DeploymentError(f"node {start.number} cannot start: {stranger}")


def _require_startable(deployment: Deployment, number: int) -> None:
    holder = deployment.running(number)
    if holder is not None:
        raise DeploymentError(f"node {number} runs already, as process {holder}")
    taken = addresses_in_use(deployment, number)
    if taken:
        raise DeploymentError(f"node {number} cannot start: {'; '.join(taken)}")


def _require_files(deployment: Deployment, number: int) -> None:
    """Raise DeploymentError, naming the files to put there, for a folder without settings."""
    deployment.require_here(number)
    folder = deployment.folder(number)
    if deployment.config_file(number).exists():
        make_folder(folder / "log")
        return
    names = ("genesis.bin", CLUSTER_KEY, "node.toml")
    missing = [name for name in names if not (folder / name).exists()]
    steps = [
        f"copy {', '.join(missing)} from another node's folder",
        f"set number = {number} in the first lines of node.toml",
    ]
    if not (folder / FOLDER).exists() and (deployment.root / "authority").exists():
        steps.append(f"`quorumbook keys issue-certificates` creates its {FOLDER}")
    has_data = (folder / "state.lmdb").exists() or any(folder.glob("journal/*"))
    # Restored data must not be set aside.
    again = f"quorumbook node start {number}" + ("" if has_data else " --recover")
    raise DeploymentError(
        f"{folder} {'has no node.toml' if folder.exists() else 'is gone'}: "
        f"{'; '.join(steps)}; then `{again}`"
    )


def spawn_node(
    deployment: Deployment,
    number: int,
    *,
    recover: bool = False,
    program: Program | None = None,
) -> subprocess.Popen[bytes]:
    """Start one node's process and return it at once."""
    program = program or Program.own()
    command = [
        program.python,
        "-m",
        "quorumbook.node",
        "--config",
        str(deployment.config_file(number)),
    ]
    if recover:
        command.append("--recover")
    report = deployment.folder(number).absolute() / ALIVE_FILE
    with program_owner(deployment.lock_file(number)) as owner, acting_as(owner):
        errors = _stderr_file(deployment, number).open("ab")
    # Signals are delayed between the start and its record; otherwise an unknown process could
    # remain.
    with errors, postponed():
        process = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=errors,
            stderr=errors,
            env={**huge_page_variables(), **program.variables(), ALIVE_VARIABLE: str(report)},
            start_new_session=True,
        )
        _children.append((deployment.root, number, process))
    return process


def last_error_line(deployment: Deployment, number: int, since: int = 0) -> str:
    """Return the last line that a node wrote to standard error after its first `since` bytes."""
    file = _stderr_file(deployment, number)
    content = file.read_bytes()[since:] if file.exists() else b""
    lines = content.decode(errors="replace").strip().splitlines()
    folder = deployment.folder(number)
    if lines:  # A node's messages are the same for all nodes.
        return lines[-1].replace("`quorumbook node start N ", f"`quorumbook node start {number} ")
    if not folder.exists():
        return f"{folder} is gone"
    free = shutil.disk_usage(folder).free
    if free < _SILENCED_BYTES:  # There was no disk space for its error message either.
        return f"the disk of {folder} is full ({free:,} bytes free): make room, then start it again"
    return f"it said nothing; see {file.parent}"


def _stderr_file(deployment: Deployment, number: int) -> Path:
    return deployment.folder(number) / "log" / "stderr.log"


def _stderr_size(deployment: Deployment, number: int) -> int:
    file = _stderr_file(deployment, number)
    return file.stat().st_size if file.exists() else 0


def signal_node(deployment: Deployment, number: int, number_of_signal: signal.Signals) -> int:
    """Send a signal to a running node and return its process id.

    DeploymentError when it does not run, or cannot be reached from here.
    """
    deployment.require_here(number)
    try:
        holder = signal_lock_holder(deployment.lock_file(number), number_of_signal)
    except UnseenProcessError as error:
        raise DeploymentError(str(error)) from error
    if holder is None:
        raise DeploymentError(f"node {number} does not run")
    return holder


def await_stopped(
    deployment: Deployment, numbers: Iterable[int], seconds: float = STOP_SECONDS_MAX
) -> list[int]:
    """Wait until the nodes have released their folders.

    Return those that have not after `seconds`.
    """
    deadline = time.monotonic() + seconds
    left = list(numbers)
    while left and time.monotonic() < deadline:
        left = [number for number in left if deployment.running(number) is not None]
        if left:
            time.sleep(POLL_SECONDS)
    _children[:] = [one for one in _children if one[2].poll() is None]
    return left


def stop_all(deployment: Deployment) -> list[int]:
    """Stop all processes of the cluster, gracefully and then by force.

    Return the numbers of the nodes that were running.
    """
    with undisturbed():
        try:
            stop_side_processes(deployment.root)
        finally:
            stopped = stop_nodes(deployment, deployment.numbers_here())
    return stopped


def stop_nodes(deployment: Deployment, wanted: Iterable[int]) -> list[int]:
    """Stop the running ones of these nodes, gracefully and then by force; return their numbers.

    Ctrl-C does not interrupt this. A node that this process has just started, and that has not
    locked its folder yet, is stopped too. Raises DeploymentError, after the others have ended, for
    one that continues.
    """
    chosen = list(wanted)
    with undisturbed():
        young = [
            child
            for root, number, child in _children
            if root == deployment.root and number in chosen and child.poll() is None
        ]
        numbers = [number for number in chosen if deployment.running(number) is not None]
        for child in young:
            child.terminate()
        failures = _signal_all(deployment, numbers, signal.SIGTERM)
        left = await_stopped(deployment, [one for one in numbers if one not in failures])
        failures |= _signal_all(deployment, left, signal.SIGKILL)
        for number in await_stopped(deployment, left):
            failures.setdefault(number, "it has not ended after SIGKILL")
        for child in young:
            _reap(child)
    if failures:
        raise DeploymentError(
            "; ".join(f"node {number} still runs: {why}" for number, why in failures.items())
        )
    return numbers


def _signal_all(
    deployment: Deployment, numbers: Iterable[int], kind: signal.Signals
) -> dict[int, str]:
    """Send a signal to those of the nodes that run; return why some cannot be reached."""
    failures = {}
    for number in numbers:
        try:
            signal_lock_holder(deployment.lock_file(number), kind)
        except UnseenProcessError as error:
            failures[number] = str(error)
    return failures


def _reap(child: subprocess.Popen[bytes]) -> None:
    try:
        child.wait(STOP_SECONDS_MAX)
    except subprocess.TimeoutExpired:
        child.kill()
        child.wait()


def await_leader(
    deployment: Deployment, seconds: float = LEADER_SECONDS_MAX, needed: Iterable[int] = ()
) -> NodeStatus:
    """Wait until a node leads and accepts commands, and return its status.

    Raises DeploymentError if no node makes progress in its log for `seconds`, or as soon as a node
    in `needed` has ended.
    """
    reached = -1
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        for number in needed:
            if deployment.running(number) is None:
                raise DeploymentError(f"node {number} ended: {last_error_line(deployment, number)}")
        answers = [one for one in poll_status(deployment).values() if one is not None]
        leaders = [one for one in answers if one.role == "leader" and one.ready]
        if leaders:
            return max(leaders, key=lambda status: status.term)
        applied = max((one.applied_index for one in answers), default=-1)
        if applied > reached:  # A long log is executed again after a start.
            reached, deadline = applied, time.monotonic() + seconds
        time.sleep(POLL_SECONDS)
    strangers = find_other_processes(deployment)
    if strangers:
        raise DeploymentError("; ".join(strangers))
    raise DeploymentError(
        f"no node led within {seconds:.0f} s; `quorumbook status` shows which run, and "
        f"{deployment.root}/node-*/log/ says why"
    )


@dataclass(slots=True)
class Watch:
    """Detects nodes that end or return, whoever started them, and reports each change once."""

    deployment: Deployment
    say: Callable[[str], None]
    known: dict[int, int | None] = field(default_factory=dict)

    def check(self) -> int:
        """Report the changes since the last call; return how many nodes are running."""
        self.deployment = self.deployment.reopened()
        numbers = {member.number for member in self.deployment.members}
        for number in sorted(self.known.keys() - numbers):
            self.say(f"node {number} has been removed")
            del self.known[number]
        for member in self.deployment.members:
            holder = self.deployment.running(member.number)
            before = self.known.get(member.number)
            if before is not None and holder is None:
                self.say(
                    f"node {member.number} (process {before}) has ended; "
                    f"`quorumbook node start {member.number}` starts it again"
                )
            elif holder is not None and before is None and member.number in self.known:
                self.say(f"node {member.number} runs again, as process {holder}")
            self.known[member.number] = holder
        return sum(holder is not None for holder in self.known.values())
