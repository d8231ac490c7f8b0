"""The nodes of one round: the leader, the healthy nodes, and since when they are a majority."""

import asyncio
from collections.abc import Container, Iterable, Iterator
from contextlib import contextmanager
from time import monotonic_ns
from typing import Final

from quorumbook.chaos.real.node_process import NodeFailedError, NodeProcess
from quorumbook.cluster.runtime.local.status import NodeStatus

_POLL_SECONDS: Final = 0.1
_CATCH_UP_SECONDS: Final = 20.0
ARCHIVIST: Final = 1
"""The witness.

Its disk is never damaged, and it keeps its log from the first entry for the audit.
"""


class UnsuitableError(Exception):
    """A fault is not possible in the current state, for example because no node is left for it."""


class NoEffectError(Exception):
    """A fault was injected and healed without taking effect.

    For example, the system call that should fail never came.
    """


class ClusterNodes:
    """All nodes, and the effects of faults on them."""

    def __init__(self, nodes: Iterable[NodeProcess]) -> None:
        """Manage `nodes`."""
        self.nodes: Final = {node.number: node for node in nodes}
        self.recoveries_ms: list[float] = []
        self.failed = False
        """Whether a node behaved wrongly. Then no more faults are injected in this round."""
        self.unclaimed_ends: list[str] = []
        """Of processes: those that no fault at work on the node had declared."""
        self._claimed: set[int] = set()
        self._may_end: dict[int, Container[int]] = {}
        """With which exit codes, by node on which a fault works."""
        self._degraded: list[frozenset[int]] = []
        self._majority_since_ns = monotonic_ns()
        self._damaged: set[int] = set()
        self._connected = True

    # Possible targets.

    @property
    def numbers(self) -> frozenset[int]:
        """All node numbers."""
        return frozenset(self.nodes)

    @property
    def damageable(self) -> frozenset[int]:
        """Whose disks a round may damage: a minority, and always the same in one round."""
        return frozenset(sorted(self.nodes)[len(self.nodes) // 2 + 1 :])

    async def leader(self) -> NodeProcess:
        """Return the leader, if no other fault affects it. Raises UnsuitableError."""
        number = await self.leader_number()
        if number not in self.free:
            raise UnsuitableError("nobody leads, or the leader is broken already")
        return self.nodes[number]

    async def follower(self) -> list[NodeProcess]:
        """Return the followers that no fault affects, at least one. Raises UnsuitableError."""
        leader = await self.leader_number()
        found = [self.nodes[number] for number in sorted(self.free - {leader})]
        if not leader or not found:
            raise UnsuitableError("no follower is whole")
        return found

    @property
    def free(self) -> frozenset[int]:
        """Nodes that run and on which no fault works."""
        running = {number for number, node in self.nodes.items() if node.pid}
        return frozenset(running - self._claimed)

    async def statuses(self) -> dict[int, NodeStatus]:
        """Return the status of every node that answers."""
        answers = await asyncio.gather(*(node.status() for node in self.nodes.values() if node.pid))
        return {answer.node: answer for answer in answers if answer is not None}

    async def leader_number(self) -> int:
        """Return the number of the leader that accepts commands; 0 without one."""
        leaders = [
            status
            for status in (await self.statuses()).values()
            if status.role == "leader" and status.ready
        ]
        return max(leaders, key=lambda status: status.term).node if leaders else 0

    # Claims.

    @contextmanager
    def unavailable(self, *numbers: int, ends: Container[int] = ()) -> Iterator[None]:
        """Keep other faults off these nodes meanwhile, and expect nothing of them.

        With `ends` their processes may end, with one of these exit codes; with none otherwise.
        Raises UnsuitableError unless all of them run and are free.
        """
        self.poll_exits()  # Nodes that ended before do not count for this fault.
        unfit = set(numbers) - self.free
        if unfit:
            raise UnsuitableError(f"nodes {sorted(unfit)} are broken already, or do not run")
        self._claimed |= set(numbers)
        self._may_end.update(dict.fromkeys(numbers, ends))
        try:
            with self.degraded(*numbers):
                yield
        finally:
            self.poll_exits()
            self._claimed -= set(numbers)
            for number in numbers:
                del self._may_end[number]

    def poll_exits(self) -> None:
        """Note every process that has ended without a fault that declared it."""
        for number, node in self.nodes.items():
            for end in node.take_exits():
                if end.code in self._may_end.get(number, ()):
                    continue
                self.failed = True
                claimed = number in self._claimed
                cause = "which the fault on it does not cause" if claimed else "with no fault on it"
                self.unclaimed_ends.append(
                    f"node {number} ended with code {end.code}, {cause}: {end.words}"
                )

    @contextmanager
    def degraded(self, *numbers: int) -> Iterator[None]:
        """Expect nothing of these nodes meanwhile: they do not count for a connected majority."""
        entry = frozenset(numbers)
        self._degraded.append(entry)
        self._look()
        try:
            yield
        finally:
            self._degraded.remove(entry)
            self._look()

    @contextmanager
    def damaging(self, number: int) -> Iterator[None]:
        """Damage one disk: never a second one before the first has been rebuilt."""
        if self._damaged or number not in self.damageable:
            raise UnsuitableError(f"node {number} is not to be damaged now")
        self._damaged.add(number)
        try:
            yield
        except UnsuitableError, NoEffectError:
            self._damaged.discard(number)  # Nothing has to be rebuilt.
            raise
        self._damaged.discard(number)  # Not on the way out of an error: it is not rebuilt then.

    def _look(self) -> None:
        whole = len(self.numbers.difference(*self._degraded))
        connected = whole > len(self.nodes) // 2
        if connected and not self._connected:
            self._majority_since_ns = monotonic_ns()
        self._connected = connected

    @property
    def majority_since_ns(self) -> int:
        """Return since when a majority is healthy and connected; 0 while there is none."""
        return self._majority_since_ns if self._connected else 0

    # Coming back.

    async def restart_node(self, number: int, *, recover: bool = False) -> None:
        """Start a node again and wait until it has caught up, within a time limit.

        Raises NodeFailedError if it does not start.
        """
        began_ns = monotonic_ns()
        node = self.nodes[number]
        await node.start(recover=recover)
        await self.catch_up(number, began_ns)

    async def catch_up(self, number: int, began_ns: int) -> None:
        """Wait until a node has applied what was committed at its return, within a time limit."""
        wanted = max((one.commit_index for one in (await self.statuses()).values()), default=0)
        loop = asyncio.get_running_loop()
        deadline = loop.time() + _CATCH_UP_SECONDS
        while loop.time() < deadline:
            status = await self.nodes[number].status()
            if status is not None and status.applied_index >= wanted and not status.recovering:
                self.recoveries_ms.append((monotonic_ns() - began_ns) / 1e6)
                return
            if self.nodes[number].exit_code is not None:
                raise NodeFailedError(
                    f"node {number} ended with code {self.nodes[number].exit_code} while it caught "
                    f"up: {self.nodes[number].last_output()}"
                )
            await asyncio.sleep(_POLL_SECONDS)

    async def rebuilt(self, number: int) -> None:
        """Wait until a recovering node votes again and has applied that log, without a limit."""
        wanted = 0
        while True:
            status = await self.nodes[number].status()
            if status is not None and not status.recovering:
                wanted = wanted or status.commit_index
                if status.applied_index >= wanted:
                    return
            await asyncio.sleep(_POLL_SECONDS)

    async def await_leader(self, seconds: float) -> int:
        """Return the leader, 0 if there is none within `seconds`."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        while not (number := await self.leader_number()) and loop.time() < deadline:  # noqa: ASYNC110 - other processes
            await asyncio.sleep(_POLL_SECONDS)
        return number

    async def await_agreement(self, seconds: float) -> str:
        """Wait until all nodes have the same index and digest; return "" or the differences."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        while True:
            found = await self.statuses()
            reached = {(one.applied_index, one.chain_digest) for one in found.values()}
            settled = not any(one.recovering for one in found.values())
            if len(found) == len(self.nodes) and len(reached) == 1 and settled:
                return ""
            if loop.time() > deadline:
                return ", ".join(
                    f"node {number} "
                    + (
                        f"{found[number].words} at {found[number].applied_index} "
                        f"with {found[number].chain_digest[:12]}"
                        if number in found
                        else "does not answer"
                    )
                    for number in sorted(self.nodes)
                )
            await asyncio.sleep(_POLL_SECONDS)
