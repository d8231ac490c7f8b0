"""The demonstration's proof: send a load, kill the leader, settle, and check everything."""

import asyncio
import os
import signal
import socket
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from random import SystemRandom
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any, Final

import uvloop

from quorumbook.client import Client
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.flow_rejections import (
    Rejection,
    explain_rejections,
    orders_in_question,
)
from quorumbook.cluster.demo.load.replaying import (
    LoadOptions,
    ReplayResult,
    operator_session,
    replay_flow,
)
from quorumbook.cluster.operations.deploy.programs import PROGRAMS
from quorumbook.cluster.operations.deploy.settlement import METRICS_PORT
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, PORTS_PER_NODE, Deployment
from quorumbook.cluster.runtime.local.processes import (
    POLL_SECONDS,
    await_leader,
    await_stopped,
    is_free,
    signal_node,
    start_node,
)
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.bound_vault import await_vault
from quorumbook.config import Endpoint

if TYPE_CHECKING:
    from quorumbook.cluster.services.settlement.account_check import Settlement
    from quorumbook.node.audit.report import AuditReport

ROWS: Final = {"compiled": 1_000_000, "pure": 200_000}
"""Default number of commands, by the form of the core.

Both take less than a minute, with the checks.
"""
AGREEMENT_SECONDS: Final = 60.0
_KILL_AFTER_SHARE: Final = 0.4
_WINDOW_MOST: Final = 8_192
_WINDOWS_PER_FLOW: Final = 20
_LOOK_SECONDS: Final = 0.001
_DRAWS_MAX: Final = 100
_CLAIMS_MAX: Final = 16
_claims: deque[int] = deque()
"""Descriptors of sockets."""


@dataclass(frozen=True, slots=True)
class Claim:
    """A statement in the report, and whether it was true."""

    text: str
    held: bool


@dataclass(frozen=True, slots=True)
class DemoReport:
    """The results of a demonstration and its checks."""

    flow: Flow
    result: ReplayResult
    rejections: tuple[Rejection, ...]
    killed: int
    killed_after: int
    leader_after: NodeStatus
    statuses: list[NodeStatus]
    volume_lots: int
    settlement: Settlement
    audit: AuditReport

    def claims(self) -> list[Claim]:
        """Return every claim of the report."""
        seen = self.audit.acknowledgements
        agreement = self.audit.agreement
        kept = [node.conservation for node in self.audit.nodes]
        return [
            Claim(
                f"all {self.result.commands} commands were acknowledged", self._all_acknowledged()
            ),
            Claim(
                "every rejection is explained by the flow and by what the log did to its orders",
                all(one.why for one in self.rejections),
            ),
            Claim(
                f"leader {self.killed} was killed, and node {self.leader_after.node} took over",
                self.leader_after.node != self.killed and self.result.gap_ns > 0,
            ),
            Claim(
                "every acknowledged command is in the log, once and unaltered",
                seen is not None and seen.found == seen.total > 0 and not seen.repeated,
            ),
            Claim(
                "all nodes have applied the same log to the same digest",
                len({(status.applied_index, status.chain_digest) for status in self.statuses}) == 1,
            ),
            Claim(
                "an offline replay of each node's log ends with equal digests",
                self.audit.ok and agreement is not None and agreement.equal,
            ),
            Claim(
                "money is conserved to the last micro-USDC on every node",
                all(one is not None and not one.findings for one in kept),
            ),
            Claim(
                f"chain ledger = engine ledger, for {self.settlement.accounts} accounts in "
                f"{self.settlement.markets} markets, behind {self.settlement.batches} batches",
                not self.settlement.differences
                and (self.settlement.batches > 0 or self.volume_lots == 0),
            ),
        ]

    def _all_acknowledged(self) -> bool:
        return sum(self.result.codes.values()) == self.result.commands == len(self.flow.rows)

    def as_dict(self) -> dict[str, Any]:
        """Return the report as JSON types."""
        latency = self.result.latency
        replayed = [node.to_dict()["replay"] for node in self.audit.nodes if node.ok]
        return {
            "held": all(claim.held for claim in self.claims()),
            "claims": [{"claim": claim.text, "held": claim.held} for claim in self.claims()],
            "flow": self.flow.name,
            "commands": self.result.commands,
            "per_second": self.result.per_second,
            "seconds": round(self.result.seconds, 3),
            "fills": replayed[0]["fills"] if replayed else None,
            "volume_lots": self.volume_lots,
            "rejections": [one._asdict() for one in self.rejections],
            "latency_ns": latency._asdict(),
            "failover_gap_ns": self.result.gap_ns,
            "killed": {"node": self.killed, "after_commands": self.killed_after},
            "leader_after": self.leader_after.node,
            "nodes": [
                {
                    "node": one.node,
                    "applied_index": one.applied_index,
                    "chain_digest": one.chain_digest,
                }
                for one in self.statuses
            ],
            "settlement": self.settlement.as_dict(),
            "core": self.leader_after.build.form,
            "audit": self.audit.to_dict(),
        }


def free_base_port() -> int:
    """Return a base port whose ports are all free now, and which no other process is given.

    So clusters that start at the same time never collide, even while their nodes are stopped. A
    claim is a name that the kernel releases with its process, which keeps the latest `_CLAIMS_MAX`.
    """
    draw = SystemRandom()
    for _ in range(_DRAWS_MAX):
        # Below the ports that outgoing connections get. The web API is 100 above a base port, so
        # that is never another base port.
        base = draw.randrange(10_000, 30_000, 200) + draw.choice((0, 50))
        claim = socket.socket(socket.AF_UNIX)
        with suppress(OSError):
            claim.bind(f"\0quorumbook-base-port-{base}")
            if all(is_free(Endpoint(LOCAL_HOST, port)) for port in cluster_ports(base)):
                _claims.append(claim.detach())
                if len(_claims) > _CLAIMS_MAX:
                    os.close(_claims.popleft())
                return base
        claim.close()
    raise DeploymentError(
        f"{_DRAWS_MAX} times the ports drawn for a cluster were in use on {LOCAL_HOST}"
    )


def cluster_ports(base: int) -> Iterator[int]:
    """Yield the ports that a cluster of up to five nodes has at a base port."""
    yield from {one.port_of(base) for one in PROGRAMS if one.folder}
    for number in range(1, 6):
        yield from (base + PORTS_PER_NODE * number + offset for offset in range(METRICS_PORT + 1))


def run_demo(
    deployment: Deployment,
    flow: Flow,
    print_line: Callable[[str], None],
    on_event: Callable[[int], None] | None = None,
) -> DemoReport:
    """Play `flow` on a running cluster, kill its leader in the middle, and look at everything."""
    from quorumbook.cluster.services.settlement.account_check import compare_accounts
    from quorumbook.node.audit.executions import Executions
    from quorumbook.node.audit.verify import verify

    print_line(
        f"node {await_leader(deployment).node} leads; funding accounts for a load of "
        f"{len(flow.rows):,} commands"
    )
    window = max(16, min(_WINDOW_MOST, len(flow.rows) // _WINDOWS_PER_FLOW))
    killer = _Killer(deployment, len(flow.rows), print_line)
    result, volume = uvloop.run(_trade(deployment, flow, window, killer, on_event))
    after = await_leader(deployment)
    print_line(
        f"node {after.node} leads in term {after.term}; "
        f"{result.gap_ns / 1e6:.0f} ms without an acknowledgement"
    )
    await_stopped(deployment, [killer.killed])
    start_node(deployment, killer.killed)
    print_line(
        f"node {killer.killed} runs again; waiting until these trades are final on the chain"
    )
    await_final(deployment.root)
    statuses = await_agreement(deployment)
    settlement = compare_accounts(deployment)
    print_line(f"all nodes agree, with {settlement.batches} batches; replaying their logs offline")
    with TemporaryDirectory(prefix="quorumbook-") as scratch:
        replies = Path(scratch) / "replies.bin"
        replies.write_bytes(b"".join(result.replies))
        folders = [deployment.folder(member.number) for member in deployment.members]
        accounts = result.stage.accounts
        executions = Executions(orders_in_question(result.sent, accounts))
        audit = verify(folders, acknowledgements=replies, observe=executions.observe)
        rejections = tuple(explain_rejections(result.sent, accounts, executions))
    killed = killer.killed, killer.killed_after
    return DemoReport(flow, result, rejections, *killed, after, statuses, volume, settlement, audit)


def await_final(root: Path) -> None:
    """Wait until all changes so far are final on the chain. Others may go on trading."""
    wanted: int | None = None

    async def is_final(client: Client) -> bool:
        nonlocal wanted
        state = await client.vault.state(linearizable=True)
        assert state is not None
        if wanted is None:
            wanted = state.sequence + bool(state.lanes or state.gas)
        # Changes that cancel each other out leave nothing for the next batch.
        wanted = wanted if state.lanes or state.gas else min(wanted, state.sequence)
        return all(one.final >= wanted for one in await client.vault.replicas())

    await_vault(root, is_final)


def await_agreement(deployment: Deployment, seconds: float = AGREEMENT_SECONDS) -> list[NodeStatus]:
    """Wait until all nodes are at one index and digest; DeploymentError after `seconds`."""
    deadline = time.monotonic() + seconds
    while True:
        polled = poll_status(deployment)
        statuses = [status for status in polled.values() if status is not None]
        reached = {(status.applied_index, status.chain_digest) for status in statuses}
        if len(statuses) == len(deployment.members) and len(reached) == 1:
            return statuses
        if time.monotonic() > deadline:
            said = {n: s and (s.applied_index, s.chain_digest[:12]) for n, s in polled.items()}
            raise DeploymentError(f"the nodes did not agree within {seconds:.0f} s: {said}")
        time.sleep(POLL_SECONDS)


class _Killer:
    """Kills the current leader with SIGKILL once enough commands are acknowledged."""

    def __init__(
        self, deployment: Deployment, commands: int, print_line: Callable[[str], None]
    ) -> None:
        self._deployment = deployment
        self._wanted = int(commands * _KILL_AFTER_SHARE)
        self._say = print_line
        self._task: asyncio.Task[None] | None = None
        self.killed = 0
        self.killed_after = 0

    def watch(self, sessions: list[BulkSession]) -> None:
        """Begin to look at how far the flow is, which has one session."""
        (session,) = sessions
        self._task = asyncio.create_task(self._watch(session))

    async def _watch(self, session: BulkSession) -> None:
        while self.killed == 0:
            delivery, leader = session.delivery, session.leader
            if delivery and leader and delivery.acknowledged >= self._wanted:
                self._kill(leader, delivery.acknowledged)
            await asyncio.sleep(_LOOK_SECONDS)

    def _kill(self, leader: Endpoint, acknowledged: int) -> None:
        by_endpoint = {member.client: member.number for member in self._deployment.members}
        self.killed, self.killed_after = by_endpoint[leader], acknowledged
        process = signal_node(self._deployment, self.killed, signal.SIGKILL)
        self._say(
            f"kill -9 {process}: node {self.killed}, the leader, after {acknowledged:,} replies"
        )


async def _trade(
    deployment: Deployment,
    flow: Flow,
    window: int,
    killer: _Killer,
    on_event: Callable[[int], None] | None,
) -> tuple[ReplayResult, int]:
    result = await replay_flow(deployment, flow, LoadOptions(window=window), killer.watch, on_event)
    async with operator_session(deployment) as operator:
        markets = await operator.queries.markets(result.stage.event)
    return result, sum(market.volume for market in markets)
