"""Takes what runs beside a cluster's nodes to another installation of Quorumbook.

The programs are restarted one by one. A development chain forgets its empty
blocks when it restarts, so its settlers stop before it and start after it.
"""

import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import CHAIN, MARKETS_FOLDERS, OTHER_FOLDERS, WEB
from quorumbook.cluster.operations.deploy.starter import START_SECONDS_MAX, state_of
from quorumbook.cluster.operations.deploy.upgrade_record import Earlier, UpgradeRecord
from quorumbook.cluster.runtime.local.changed_code import started_before
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.process_table import UnseenProcessError, tcp_ports
from quorumbook.cluster.runtime.local.processes import POLL_SECONDS
from quorumbook.cluster.runtime.local.programs import Program, running_program
from quorumbook.cluster.runtime.local.side_processes import (
    SETTLEMENT,
    SideProcess,
    found,
    lock_file,
    require,
    running,
    start_again,
    stop_side_processes,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.service.probe import OK

_OTHER_WEB_SECONDS: Final = 60.0


class NotMovedError(DeploymentError):
    """Processes cannot take the chosen program, and run the one from before."""

    def __init__(self, names: str, reason: str) -> None:
        """Keep why they failed."""
        super().__init__(
            f"the upgrade has stopped at {names}: {reason}. The version from before this command "
            "runs there, and the cluster works"
        )
        self.reason = reason


class SideUpgrade:
    """Moves the side processes of a cluster on this machine to another program."""

    def __init__(
        self,
        deployment: Deployment,
        record: UpgradeRecord,
        tell: Callable[[str], None],
        check_markets: Callable[[Path], None],
    ) -> None:
        """Change nothing yet; `tell` gets one line for each step.

        `check_markets` raises DeploymentError if the programs of the markets file must not restart.
        """
        self._check_markets = check_markets
        self._deployment = deployment
        self._record = record
        self._tell = tell
        self.kept: Final[list[str]] = []
        """The processes that could not go back."""

    def run(
        self,
        choose: Callable[[str], Program | None],
        *,
        every: bool = False,
        back: bool = False,
        changed_at: float = 0,
    ) -> list[str]:
        """Restart all whose program is not the chosen one, or every one; return their names.

        Raises DeploymentError if one does not work; it runs its old program again then. On the way
        `back`, only settlement does: the others must not keep the nodes from going back.
        """
        moved = []
        for group in self._groups():
            processes = {name: self._earlier(name) for name in group}
            programs = {
                name: choose(name) or one.running.program for name, one in processes.items()
            }
            if every or any(
                name in self._record.moving
                or not one.running.program.is_same(programs[name])
                or started_before(lock_file(self._deployment.root, name), changed_at)
                for name, one in processes.items()
            ):
                try:
                    self._move(processes, programs)
                    moved += group
                except NotMovedError as error:
                    if not back or group[0] in found(self._deployment.root, SETTLEMENT):
                        raise
                    self.kept.extend(group)
                    self._tell(f"warning: {group[0]} keeps the new version: {error.reason}")
        return moved

    def _groups(self) -> list[list[str]]:
        """Return the names of the processes that run or ran; those in one group stop together."""
        root = self._deployment.root
        settlement, others = (
            [
                one
                for one, process in found(root, kind).items()
                if process or one in self._record.moving
            ]
            for kind in (SETTLEMENT, OTHER_FOLDERS)
        )
        together = [settlement] if CHAIN.folder in settlement else [[name] for name in settlement]
        return [*together, *([name] for name in others)]

    def _earlier(self, name: str) -> Earlier:
        if name in self._record.moving:
            return self._record.moving[name]
        file = lock_file(self._deployment.root, name)
        try:
            started = running_program(file)
        except UnseenProcessError as error:
            raise DeploymentError(str(error)) from error
        if started is None:
            raise DeploymentError(f"{name} has just ended: see {file.parent}")
        listening, connected = tcp_ports(running(file.parent) or 0)
        is_ready = state_of(self._deployment.root, name).health == OK
        return Earlier(started, 0, listening, bool(connected & self._node_ports()), is_ready)

    def _node_ports(self) -> set[int]:
        return {member.client_port for member in self._deployment.members}

    def _move(self, processes: Mapping[str, Earlier], programs: Mapping[str, Program]) -> None:
        """Restart processes, with their old programs if the new ones fail."""
        names = ", ".join(processes)
        if names in found(self._deployment.root, MARKETS_FOLDERS):
            try:  # The file may have been saved while the nodes restarted.
                self._check_markets(self._deployment.root)
            except DeploymentError as error:
                raise NotMovedError(names, str(error)) from error
        self._await_other_web(names)
        self._record.stopping(processes)
        self._tell(f"{names}: restarting")
        try:
            self._restart(processes, programs)
        except (DeploymentError, OSError) as error:
            old = {name: one.running.program for name, one in processes.items()}
            try:
                self._restart(processes, old)
            except (DeploymentError, OSError) as second:
                raise DeploymentError(
                    f"the upgrade has stopped at {names}: {reason_of(error)}. The old version "
                    f"failed, too: {reason_of(second)}. The nodes go on"
                ) from second
            self._record.started()
            raise NotMovedError(names, reason_of(error)) from error
        self._record.started()
        self._tell(f"{names}: working")

    def _await_other_web(self, name: str) -> None:
        """Before one of several web processes stops, wait until another one accepts orders."""
        root = self._deployment.root
        web = {one for one, process in found(root, [WEB.pattern]).items() if process}

        def accepts_orders(one: str) -> bool:
            return state_of(root, one).health.startswith((OK, "degraded"))

        if name not in web or len(web) == 1 or not accepts_orders(name):
            return
        deadline = time.monotonic() + _OTHER_WEB_SECONDS
        while not any(map(accepts_orders, web - {name})):
            if time.monotonic() > deadline:
                self._tell(f"warning: only {name} accepts orders, so the web API will pause")
                return
            time.sleep(POLL_SECONDS)

    def _restart(self, processes: Mapping[str, Earlier], programs: Mapping[str, Program]) -> None:
        root = self._deployment.root
        stop_side_processes(root, processes)
        for name, earlier in processes.items():
            start_again(root / name, earlier.running, programs[name])
            self._await(SideProcess(root / name, ()), earlier)

    def _await(self, process: SideProcess, earlier: Earlier) -> None:
        """Wait until a process serves where it did before, and is ready if it was.

        Older versions may say nothing, or `ok` too early. So it must also have found a node again.
        """
        deadline = time.monotonic() + START_SECONDS_MAX
        while True:
            require(process)
            state = state_of(self._deployment.root, process.folder.name)
            listening, connected = tcp_ports(state.process or 0)
            is_connected = not earlier.connected or connected & self._node_ports()
            is_ready = state.is_well or not earlier.ready
            if earlier.listening <= listening and is_connected and is_ready:
                return
            if time.monotonic() > deadline:
                raise DeploymentError(
                    f"{state.name} does not serve ({state.health}): see {process.log}"
                )
            time.sleep(POLL_SECONDS)
