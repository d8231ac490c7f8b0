"""Takes a running cluster to another installation of Quorumbook, one node after the other.

A node is restarted only while all others have the same state, and the leader last, so the cluster
changes its leader once: a leader that is stopped hands its leadership over first. If a node
does not work with the new program, it gets its old one back.
"""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from msgspec import structs

from quorumbook.cluster.operations.deploy.side_upgrade import SideUpgrade
from quorumbook.cluster.operations.deploy.upgrade_record import Earlier, UpgradeRecord
from quorumbook.cluster.runtime.local.changed_code import started_before
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.process_table import UnseenProcessError
from quorumbook.cluster.runtime.local.processes import last_error_line, start_node, stop_nodes
from quorumbook.cluster.runtime.local.programs import Program, Running, running_program
from quorumbook.cluster.runtime.local.same_state import NodeFailedError, await_same_state
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue.trading_rules import rules_in_force, too_old_to_upgrade
from quorumbook.node.python_version import why_python_leaks

_FIRST_RULES: Final = 1


class Upgrade:
    """Moves the processes of a cluster to another program: only those on this machine."""

    def __init__(
        self,
        deployment: Deployment,
        tell: Callable[[str], None],
        check_markets: Callable[[Path], None] = lambda _: None,
    ) -> None:
        """Change nothing yet; `tell` gets one line for each step. See `SideUpgrade`."""
        self._deployment = deployment
        self._tell = tell
        self._work = "upgrade"
        self._record = UpgradeRecord(deployment.root)
        self._beside = SideUpgrade(deployment, self._record, tell, check_markets)

    def forward(
        self, target: Program, newest_rules: int, *, every: bool = False, changed_at: float = 0
    ) -> list[str]:
        """Take all processes to `target`, which supports the rules up to `newest_rules`.

        With `every`, also restart those that run it already; without it, those that were started
        before its code `changed_at`. Return the names of all that were restarted.
        Raises DeploymentError if a step fails; the cluster still works then.
        """
        self._require_readable()
        self._require_rules({target.place: newest_rules})
        self._require_known_rules(target, newest_rules)
        self._record.begin(target)
        nodes = self._move_nodes(lambda _: target, every=every, changed_at=changed_at)
        return nodes + self._beside.run(lambda _: target, every=every, changed_at=changed_at)

    def restart(self) -> list[str]:
        """Restart all processes with the programs that they run, and return their names.

        The way back from the last upgrade is kept. Raises DeploymentError if a step fails.
        """
        self._require_readable()
        self._work = "restart"

        def same(name: str) -> Program | None:
            stopped = self._record.moving.get(name)
            running = stopped.running if stopped else self._running(int(name.removeprefix("node-")))
            return running.program if running else None

        return self._move_nodes(same, every=True) + self._beside.run(lambda _: None, every=True)

    def back(self) -> list[str]:
        """Take all processes back to what they ran before the last upgrade, and return their names.

        Raises DeploymentError if there was none, if newer rules apply, or if a step fails.
        """
        before = dict(self._record.before)
        if not before:
            raise DeploymentError(f"no upgrade of {self._deployment.root} is on record")
        for earlier in before.values():
            program = earlier.running.program
            if not Path(program.python).exists():
                raise DeploymentError(f"{program.place} is gone: install that version there again")
        nodes = [one for one in before.values() if one.rules]
        self._require_rules({one.running.program.place: one.rules for one in nodes})

        def choose(name: str) -> Program | None:
            return before[name].running.program if name in before else None

        moved = self._beside.run(choose, back=True) + self._move_nodes(choose)
        if not self.kept:
            self._record.remove()
        return moved

    @property
    def kept(self) -> list[str]:
        """The processes that `back` has left with the new version."""
        return self._beside.kept

    def _move_nodes(
        self, choose: Callable[[str], Program | None], *, every: bool = False, changed_at: float = 0
    ) -> list[str]:
        """Restart nodes whose program is not the chosen one, or every one; return their names."""
        moved = list[str]()
        numbers = self._numbers_here()
        while True:
            wanted = {}
            for number in numbers:
                running, program = self._running(number), choose(_name(number))
                if running is None and _name(number) not in self._record.moving:
                    raise DeploymentError(
                        f"the {self._work} has stopped, because node {number} ended: "
                        f"{last_error_line(self._deployment, number)}. Start it, and repeat the "
                        "command"
                    )
                is_due = every or started_before(self._deployment.lock_file(number), changed_at)
                is_done = running is not None and (_name(number) in moved or not is_due)
                if program and not (is_done and running and running.program.is_same(program)):
                    wanted[number] = running, program
            number = next((one for one, (running, _) in wanted.items() if running is None), 0)
            if not number:
                leader = self._await_same_state()
                if not wanted:
                    return moved
                number = next((one for one in wanted if one != leader.node), leader.node)
                self._require_majority(number)
            self._move_node(number, *wanted[number])
            moved.append(_name(number))

    def _numbers_here(self) -> list[int]:
        """Return the nodes that run here, or that an interrupted upgrade has stopped."""
        numbers = []
        for number in self._deployment.numbers_here():
            running = self._running(number)
            if running is not None and running.is_service:
                raise DeploymentError(
                    f"node {number} is a service of systemd: change the program in its unit, and "
                    "restart it there"
                )
            if running is not None or _name(number) in self._record.moving:
                numbers.append(number)
            elif any(member.number == number for member in self._deployment.members):
                self._tell(f"node {number} does not run here, and is left out")
        if not numbers:
            raise DeploymentError(f"no node of {self._deployment.root} runs on this machine")
        return numbers

    def _move_node(self, number: int, running: Running | None, program: Program) -> None:
        """Restart a node with another program, or with its old one if that fails."""
        name = _name(number)
        if running is None:  # An interrupted upgrade has stopped it.
            running = self._record.moving[name].running
        else:
            running = structs.replace(running, variables={})  # A node reads none of them.
            self._record.stopping({name: Earlier(running, self._newest_rules(number))})
        old = running.program
        change = f"stopping {old.place}, starting {program.place}"
        self._tell(f"node {number}: {'restarting' if old.is_same(program) else change}")
        try:
            leader = self._restart(number, program)
        except (DeploymentError, OSError) as error:
            if isinstance(error, NodeFailedError) and error.number != number:
                self._record.started()  # Another restart would only take the majority away.
                raise DeploymentError(
                    f"the {self._work} has stopped after node {number}: {error}. Start that "
                    "node, and repeat the command"
                ) from error
            self._restore(number, old, reason_of(error))
            raise DeploymentError(
                f"the {self._work} has stopped at node {number}: {reason_of(error)}. The node runs "
                f"{old.place} again, and the cluster works"
            ) from error
        self._record.started()
        self._tell(
            f"node {number}: same state as the others at log index {leader.applied_index}; node "
            f"{leader.node} leads"
        )

    def _restart(self, number: int, program: Program) -> NodeStatus:
        stop_nodes(self._deployment, [number])
        start_node(self._deployment, number, program=program)
        return self._await_same_state()

    def _restore(self, number: int, old: Program, reason: str) -> None:
        """Start a node with its old program. Raises DeploymentError if that fails, too."""
        self._tell(f"node {number}: {reason}. Starting {old.place} again")
        try:
            self._restart(number, old)
        except (DeploymentError, OSError) as error:
            raise DeploymentError(
                f"the {self._work} has stopped at node {number}: {reason}. With {old.place} it "
                f"fails, too: {reason_of(error)}. The other nodes go on"
            ) from error
        self._record.started()

    def _await_same_state(self) -> NodeStatus:
        """Wait until all nodes that run have the leader's state, and return the leader's status."""
        deployment = self._deployment
        answering = {number for number, status in poll_status(deployment).items() if status}
        here = {one for one in deployment.numbers_here() if deployment.running(one) is not None}
        return await_same_state(deployment, answering | here)

    def _require_majority(self, number: int) -> None:
        """Raise DeploymentError if the cluster would stop while this node restarts."""
        statuses = poll_status(self._deployment)
        voters = self._deployment.voters
        silent = [str(one) for one in voters if statuses[one] is None]
        if number in voters and len(voters) - len(silent) - 1 <= len(voters) // 2:
            raise DeploymentError(
                f"no majority would be left without node {number}, because these do not answer: "
                f"node {', '.join(silent)}. Start them first"
            )

    def _require_rules(self, newest: Mapping[str, int]) -> None:
        """Raise DeploymentError if a program does not support the rules that apply."""
        current = rules_in_force(poll_status(self._deployment).values())
        for place, supported in newest.items():
            if supported < current:
                raise DeploymentError(
                    f"rules {current} apply, and {place} supports rules up to {supported}: it "
                    "cannot run this cluster any more"
                )

    def _require_known_rules(self, target: Program, newest_rules: int) -> None:
        """Raise DeploymentError if a node would get a release whose services lack its rules."""
        statuses = list(filter(None, poll_status(self._deployment).values()))
        nodes = filter(None, map(self._running, self._deployment.numbers_here()))
        has_other_release = any(not node.program.is_same(target) for node in nodes) or any(
            status.rules.newest < newest_rules for status in statuses
        )
        reason = statuses and too_old_to_upgrade(rules_in_force(statuses))
        if has_other_release and reason:
            raise DeploymentError(reason)

    def _require_readable(self) -> None:
        """Raise DeploymentError if the program that runs here cannot run the nodes."""
        if reason := why_python_leaks():
            raise DeploymentError(reason)
        here = self._deployment.numbers_here()
        reasons = [why for number, why in self._deployment.unreadable().items() if number in here]
        if reasons:
            raise DeploymentError("; ".join(reasons))

    def _newest_rules(self, number: int) -> int:
        status = poll_status(self._deployment)[number]
        return status.rules.newest if status else _FIRST_RULES

    def _running(self, number: int) -> Running | None:
        try:
            return running_program(self._deployment.lock_file(number))
        except UnseenProcessError as error:
            raise DeploymentError(str(error)) from error


def _name(number: int) -> str:
    return f"node-{number}"
