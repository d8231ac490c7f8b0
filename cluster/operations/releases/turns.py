"""When a machine may stop its programs: while the others are well, and in its own turn.

Machines share no lock. Each has a fixed part of every cycle of the clock instead. It checks and
stops only at the start of that part, so the next machine sees that it is gone.
"""

from collections.abc import Collection
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from quorumbook.cluster.operations.deploy.programs import NODE, SETTLER, WEB
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.services import numbers_of, settler_address, why_unready
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.config import Endpoint

TURN_SECONDS: Final = 12
OPEN_SECONDS: Final = 4
"""The rest of a turn is for stopping, and for differences between clocks."""


class Turns:
    """The other machines that do the same work as this one."""

    def __init__(
        self, deployment: Deployment, file: ExchangeFile | None, units: Collection[str]
    ) -> None:
        """Take the units that will be stopped here. Without a file, no web process counts."""
        self._deployment = deployment
        self._commit_index = 0
        nodes = {one.number: one.host for one in deployment.members}
        web = dict(enumerate(file.hosts.web if file else (), 1))
        self._nodes = {*numbers_of(NODE, units), *numbers_of(SETTLER, units)}
        own_web = numbers_of(WEB, units)
        has_settlers = file is not None or bool(numbers_of(SETTLER, units))
        self._checks = {
            f"web process {number}": Endpoint(host, WEB.port_of(file.base_port, number))
            for number, host in web.items()
            if file and own_web and number not in own_web
        } | {
            f"settler {number}": settler_address(deployment, number)
            for number in deployment.voters
            if self._nodes and has_settlers and number not in self._nodes
        }
        self._hosts = list(dict.fromkeys([*nodes.values(), *web.values()]))
        own = [*map(nodes.get, sorted(self._nodes)), *map(web.get, own_web)]
        self._host = next(filter(None, own), "") if self._checks or self._nodes else ""

    def open_turn(self, now: float) -> int | None:
        """Return the number of the turn, if this machine may begin to stop now."""
        if not self._host:
            return 0
        turn, into = divmod(int(now), TURN_SECONDS)
        is_own = self._hosts[turn % len(self._hosts)] == self._host
        return turn if is_own and into < OPEN_SECONDS else None

    def troubles(self) -> list[str]:
        """Return why the others could not do without this machine now."""
        with ThreadPoolExecutor() as pool:
            reasons = zip(self._checks, pool.map(why_unready, self._checks.values()), strict=True)
            found = self._of_nodes() if self._nodes else []
            return found + [f"{name} {reason}" for name, reason in reasons if reason]

    def _of_nodes(self) -> list[str]:
        statuses = poll_status(self._deployment)
        latest = max((one.commit_index for one in statuses.values() if one), default=0)
        # Under load, a follower is always a little behind. It must have what we saw last time.
        needed, self._commit_index = self._commit_index or latest, latest
        return [
            f"node {number} {reason}"
            for number in self._deployment.voters
            if number not in self._nodes and (reason := self._of(number, statuses[number], needed))
        ]

    def _of(self, number: int, status: NodeStatus | None, needed: int) -> str:
        if status is None:
            return f"does not answer at {self._deployment.member(number).http}"
        if not status.leader:
            return "knows no leader"
        if status.recovering or status.applied_index < needed:
            return "is catching up"
        if status.progress.trouble:
            return f"is not ready ({status.progress.trouble})"
        if status.members.changing:
            return "is changing the members"
        return "does not confirm the log" if status.confirmation.waits_for else ""
