"""Carries out an operator's wish. Every step can be taken again after an interruption."""

import time
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.operations.deploy.settler_nodes import follow_nodes
from quorumbook.cluster.operations.members import node_files
from quorumbook.cluster.operations.members.access import MemberAccess
from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.operations.members.wishes import Plan, Wish, plan_of
from quorumbook.cluster.runtime.local.addresses import in_use
from quorumbook.cluster.runtime.local.deployment import (
    CLUSTER_KEY_SIZE,
    Deployment,
    open_deployment,
)
from quorumbook.cluster.runtime.local.processes import last_error_line, start_node, stop_nodes
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.replica_keys import save_replica_keys
from quorumbook.cluster.services.web.settings.settings_file import write_node_addresses
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.member_frames import MAX_NUMBERS, MembersChange
from quorumbook.node.membership.member_list import Wanted
from quorumbook.node.membership.requests import (
    Change,
    ChangeRefusedError,
    MemberRequest,
    Refusal,
    requested_list,
)
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.messages import MemberState

PATIENCE_SECONDS: Final = 15.0
"""How long a request is repeated while the leader is busy or changes."""
_ANY_ADDRESS: Final = frozenset({"0.0.0.0", "::"})  # noqa: S104 - nothing listens here
"""A leader that knows only this of itself gets its real address, and stays where it is."""
_PAUSE_SECONDS: Final = 0.2
_PASSING: Final = frozenset({Refusal.STALE, Refusal.BUSY, Refusal.NO_MAJORITY})
"""A new leader has not heard from a majority for a moment."""


class MemberChanges:
    """Changes the members of one cluster. All methods raise DeploymentError with the reason."""

    def __init__(self, deployment: Deployment, tell: Callable[[str], None]) -> None:
        """Change nothing yet; `tell` gets one line for each step."""
        self._root = deployment.root
        self._tell = tell
        self._access = MemberAccess(deployment)
        self.is_local = not deployment.is_spread
        """Whether this machine runs all nodes, so that new ones are started here."""

    @property
    def _deployment(self) -> Deployment:
        return open_deployment(self._root)

    def request(self, wish: Wish) -> tuple[Report, int]:
        """Have the list say what `wish` says; return it, and the number of a new node or 0."""
        key = node_files.cluster_keys(self._deployment)[:CLUSTER_KEY_SIZE]
        if wish.place is not None:
            node_files.require_authority(self._deployment)
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            report = self._access.read()
            plan = plan_of(wish, report, self._deployment)
            if plan.request is None:
                return report, plan.node
            try:
                return self._send(plan, plan.request, report, key), plan.node
            except ChangeRefusedError as error:
                if error.refusal not in _PASSING or time.monotonic() > deadline:
                    raise DeploymentError(str(error)) from error
            time.sleep(_PAUSE_SECONDS)

    def _send(self, plan: Plan, request: MemberRequest, report: Report, key: bytes) -> Report:
        # The leader decides in the same way, but can answer only with a number.
        after = requested_list(report.listed, request)
        if len(request.numbers) > MAX_NUMBERS:
            raise DeploymentError(f"one command changes at most {MAX_NUMBERS} nodes")
        if request.address is not None:
            if plan.node and not (self._root / replica_keys.FILE).exists():
                read(self._root, lambda client: save_replica_keys(client, self._root))
            if plan.node:  # Settings that cannot be copied are refused before anything changes.
                node_files.new_node(self._deployment, after, plan.node)
            if self.is_local:
                self._require_free(request, report)
        moves_leader = request.change is Change.MOVE and request.numbers[0] == report.leader
        if moves_leader and report.records[report.leader].host not in _ANY_ADDRESS:
            self.transfer()  # Otherwise clients would be sent to where nobody listens yet.
        return self._access.send(MembersChange(*request[:4]), key)

    def _require_free(self, request: MemberRequest, report: Report) -> None:
        assert request.address is not None
        moved = report.listed.member(request.numbers[0]) if request.change is Change.MOVE else None
        own = (moved.address.client, moved.address.peer, moved.address.http) if moved else ()
        for end in (request.address.client, request.address.peer, request.address.http):
            if end not in own and (taken := in_use(end)):
                raise DeploymentError(f"the new address, {taken}")

    def prepare(self, report: Report, number: int) -> None:
        """Make a new node's folder if it is missing, and start the node if it belongs here."""
        deployment = self._deployment
        if not deployment.folder(number).exists():
            if self.is_local:
                require_new(report, number)
            else:
                node_files.keep_cluster_key(deployment)
            node = node_files.new_node(deployment, report.listed, number)
            node_files.write_node(self._root, node, public_only=not self.is_local)
        if self.is_local and deployment.running(number) is None:
            process = start_node(self._deployment, number)
            self._tell(f"node {number} runs as process {process}")

    def restart_moved(self, number: int) -> None:
        """Start a node of this machine at the address that the list has for it."""
        deployment = self._deployment
        member = deployment.member(number)
        if deployment.config(number).own != member:
            stop_nodes(deployment, [number])
            node_files.write_address(deployment, member)
        if deployment.running(number) is None:
            start_node(deployment, number)
            self._tell(f"node {number} runs at {member.client}")
        follow_nodes(deployment, moved=number)

    def wait(self, show: Callable[[str], None], also: int = 0) -> Report:
        """Return when nothing is wanted any more and node `also` is in step.

        Then the programs on this machine are told where the nodes are now.
        """

        def is_done(report: Report) -> bool:
            waiting = [
                one.number
                for one in report.listed.members
                if one.wanted is not Wanted.STAY
                or (one.number == also and report.records[also].state != MemberState.IN_STEP)
            ]
            self._require_running(report, waiting)
            show(". ".join(_progress(report, number) for number in waiting))
            return not waiting

        report = self._access.watch(is_done, _PAUSE_SECONDS)
        deployment = self._deployment
        # A removed node stops by itself, but only if it is told.
        stop_nodes(deployment, filter(report.listed.has_removed, deployment.numbers_here()))
        for line in follow_nodes(deployment):
            self._tell(line)
        write_node_addresses(deployment)
        return report

    def _require_running(self, report: Report, numbers: list[int]) -> None:
        """Raise DeploymentError if the change waits for a node of this machine that has ended."""
        deployment = self._deployment
        for number in numbers if self.is_local else ():
            is_needed = report.records[number].wanted != Wanted.LEAVE
            if is_needed and deployment.running(number) is None:
                raise DeploymentError(
                    f"node {number} does not run: {last_error_line(deployment, number)}. Start it "
                    f"with `quorumbook node start {number}`, or give up with `quorumbook members "
                    "cancel`"
                )

    def transfer(self, to: int = 0) -> tuple[int, int]:
        """Let node `to` lead, or any other voter; return the old and the new leader."""
        report = self._access.read()
        first = report.leader
        deadline = time.monotonic() + PATIENCE_SECONDS
        while report.leader != to if to else report.leader == first:
            if to:
                _require_successor(report, to)
            if time.monotonic() > deadline:
                raise DeploymentError(f"node {report.leader} still leads: no other has caught up")
            numbers = (report.leader, to) if to else (report.leader,)
            try:
                self._access.send(MembersChange(messages.TRANSFER_LEADER, numbers=numbers))
            except ChangeRefusedError:
                time.sleep(_PAUSE_SECONDS)
            report = self._access.read()
        return first, report.leader


def require_new(report: Report, number: int) -> None:
    """Raise DeploymentError unless a node may get an empty folder: one that has run has voted."""
    if number not in report.records:
        raise DeploymentError(f"node {number} is not a member; see `quorumbook members list`")
    if not report.is_new(number):
        raise DeploymentError(
            f"node {number} has run already, so it gets no second folder. If its folder is lost, "
            f"run `quorumbook members replace {number}`"
        )


def _require_successor(report: Report, number: int) -> None:
    if number not in report.listed.voters:
        voters = ", ".join(map(str, report.listed.voters))
        raise DeploymentError(f"node {number} cannot lead: the voters are {voters}")
    if report.records[number].state not in {MemberState.IN_STEP, MemberState.NOT_KNOWN}:
        raise DeploymentError(f"node {number} cannot lead: {report.state(number)}")


def _progress(report: Report, number: int) -> str:
    behind = report.records[number].behind
    return f"node {number}: {report.state(number)}" + (f" ({behind:,} behind)" * (behind > 0))
