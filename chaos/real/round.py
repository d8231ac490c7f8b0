"""One round: a fresh cluster, faults for some minutes, convergence, and the checks."""

import asyncio
import shutil
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from pathlib import Path
from random import Random
from time import monotonic_ns
from typing import Final

from quorumbook.chaos.disks.ext4_disk import sync_tree
from quorumbook.chaos.real.capabilities import NETWORK, VOLUMES, Capabilities
from quorumbook.chaos.real.catalogue import Kind
from quorumbook.chaos.real.clients.trading import Trading
from quorumbook.chaos.real.cluster_nodes import ClusterNodes
from quorumbook.chaos.real.cluster_setup import make_deployment
from quorumbook.chaos.real.context import Context
from quorumbook.chaos.real.exit_watch import ExitWatch
from quorumbook.chaos.real.injection import inject, inject_one_by_one
from quorumbook.chaos.real.liveness import BOUND_SECONDS, LivenessWatch
from quorumbook.chaos.real.network.namespace_site import NamespaceSite
from quorumbook.chaos.real.network.site import LoopbackSite, Site
from quorumbook.chaos.real.node_process import NODE_MODULE, NodeFailedError, NodeProcess
from quorumbook.chaos.real.phases import Phase
from quorumbook.chaos.real.real_exchange import RealExchange
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.schedule import Schedule
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.real.volume import Volume
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.runtime.output.failure import DeploymentError

_LEADER_SECONDS: Final = 30.0
_AGREEMENT_SECONDS: Final = 30.0
_QUIET_SECONDS: Final = 1.0
"""Of trading before the first fault and after the last one."""


class RoundFailedError(Exception):
    """A round could not run because of the machine. No invariant was violated."""


class Round:
    """A cluster in a folder of its own, from its creation to its last check."""

    def __init__(
        self,
        folder: Path,
        seed: str,
        description: Description,
        rate: int,
        capabilities: Capabilities,
        resources: Resources,
        timeline: Timeline,
        module: str = NODE_MODULE,
    ) -> None:
        """Create the cluster's folders and hosts; nothing runs yet. Nodes run `module`."""
        folder.mkdir()
        self.folder: Final = folder
        self._seed = seed
        self._timeline = timeline
        self._site: Site = (
            LoopbackSite()
            if capabilities.missing_reason((NETWORK,))
            else NamespaceSite(description.plan.nodes, seed, resources)
        )
        self.deployment: Final = make_deployment(folder / "cluster", self._site, description.plan)
        volumes = (
            {} if capabilities.missing_reason((VOLUMES,)) else self._move_to_volumes(resources)
        )
        self.cluster: Final = ClusterNodes(
            NodeProcess(self.deployment, member.number, self._site, resources, module)
            for member in self.deployment.members
        )
        self.trading: Final = Trading(self.deployment, self._site, resources, folder, seed, rate)
        self.context: Final = Context(
            self.cluster, self.trading, self._site, capabilities, resources, volumes
        )
        self._exchange: RealExchange | None = None
        if description.protect:
            self._exchange = RealExchange(self.deployment, description, self._site, timeline)
            resources.add("chain and settlers", self._exchange.stop)
        self.list_checks = 0
        self.phases: list[Phase] = []
        """The phases to measure, if one fault was injected at a time."""

    def _move_to_volumes(self, resources: Resources) -> dict[int, Volume]:
        """Give each node a disk of its own, with a link from its original folder."""
        volumes = {}
        for member in self.deployment.members:
            folder = self.deployment.folder(member.number)
            place = self.folder / f"disk-{member.number}"
            chance = Random(f"{self._seed} disk {member.number}").getrandbits(32)
            volume = Volume(place, place.with_suffix(".img"), seed=chance)
            resources.add(f"disk of node {member.number}", volume.close)
            volume.make()
            shutil.copytree(folder, volume.path / folder.name)
            shutil.rmtree(folder)
            folder.symlink_to(volume.path / folder.name)
            settler = f"settler-{member.number}"  # A node looks for its replica key beside itself.
            (volume.path / settler).symlink_to(self.deployment.root / settler)
            sync_tree(volume.path)  # As an operator's machine has long done before its power fails.
            volumes[member.number] = volume
        return volumes

    def unpack(self) -> None:
        """Copy the data from the nodes' own disks to normal folders, to keep it."""
        for number, volume in self.context.volumes.items():
            folder = self.deployment.folder(number)
            if folder.is_symlink():
                folder.unlink()
                shutil.copytree(volume.path / folder.name, folder)

    async def play(
        self,
        kinds: Sequence[Kind],
        seconds: float,
        one_by_one: Callable[[], Collection[str]] | None = None,
    ) -> None:
        """Start everything, inject faults for `seconds`, heal them, and stop everything.

        With `one_by_one`, inject one fault at a time, of the kinds that it names. Raises
        RoundFailedError if the cluster does not start, or TradingFailedError if the clients do not.
        """
        began_ms = self._timeline.now_ms()
        await self._begin()
        self._timeline.note("cluster", "round", f"seed {self._seed}", began_ms)
        watch = LivenessWatch(self.cluster, self.trading, self._timeline)
        exit_watch = ExitWatch(self.cluster, self._timeline)
        watching = [asyncio.create_task(one.watch()) for one in (watch, exit_watch)]
        if self._exchange:
            watching.append(asyncio.create_task(self._exchange.accept_waits(self.cluster)))
        try:
            await asyncio.sleep(_QUIET_SECONDS)
            schedule = Schedule(self._seed, kinds)
            if one_by_one is None:
                await inject(self.context, schedule, self._timeline, seconds)
            else:
                self.phases = await inject_one_by_one(
                    self.context, schedule, self._timeline, seconds, one_by_one
                )
            await self._heal()
            watching[0].cancel()  # Clients that are stopped make no progress.
            for wrong in await self.trading.stop():
                self._timeline.violate("clients end well", wrong)
            if self._exchange and not self.cluster.failed:
                await self._exchange.settle()
        finally:
            for task in watching:
                task.cancel()
            for task in watching:
                with suppress(asyncio.CancelledError):
                    await task
        self.list_checks = watch.list_checks
        await self._end()

    async def _begin(self) -> None:
        try:
            await asyncio.gather(*(node.start() for node in self.cluster.nodes.values()))
        except NodeFailedError as error:
            raise RoundFailedError(f"the cluster did not start: {error}") from error
        if not await self.cluster.await_leader(_LEADER_SECONDS):
            raise RoundFailedError(f"no node led within {_LEADER_SECONDS:.0f} s of the start")
        trader, *brokers = self.trading.make_keys()
        try:
            accounts = await self._exchange.open(trader, brokers) if self._exchange else []
        except DeploymentError as error:
            raise RoundFailedError(f"the exchange did not open: {error}") from error
        await self.trading.found(accounts)

    async def _heal(self) -> None:
        """Start stopped nodes, and require progress within the time limit."""
        for number, node in self.cluster.nodes.items():
            if node.pid:
                continue
            try:
                await self.cluster.restart_node(number)
            except NodeFailedError as error:
                self._timeline.violate("a healed node runs", str(error))
        healed_ns = monotonic_ns()
        while self.trading.progress().last_ns < healed_ns:
            if monotonic_ns() - healed_ns > BOUND_SECONDS * 1e9:
                self._timeline.violate(
                    "progress within 10 s of the end of all faults",
                    f"no acknowledgement; leader: node {await self.cluster.leader_number()}",
                )
                break
            await asyncio.sleep(0.05)
        await asyncio.sleep(_QUIET_SECONDS)

    async def _end(self) -> None:
        differs = await self.cluster.await_agreement(_AGREEMENT_SECONDS)
        if differs:
            self._timeline.violate("all nodes converge", differs)
        codes = await asyncio.gather(*(node.stop() for node in self.cluster.nodes.values()))
        for node, code in zip(self.cluster.nodes.values(), codes, strict=True):
            if code != 0:
                outcome = "had to be killed" if code is None else f"ended with code {code}"
                self._timeline.violate(
                    "nodes stop when asked", f"node {node.number} {outcome}: {node.last_output()}"
                )

    @property
    def folders(self) -> list[Path]:
        """Return the nodes' folders, the witness's first."""
        return [self.deployment.folder(number) for number in sorted(self.cluster.nodes)]
