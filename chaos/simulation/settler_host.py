"""The settler beside one node: the shipped one, on a machine of its own that may be killed."""

import asyncio
from collections.abc import Callable
from random import Random

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.chain.chain_node import SimulatedChainNode
from quorumbook.chaos.simulation.chain.settler_files import SimulatedBatchFiles
from quorumbook.chaos.simulation.setting import CLIENT_PORT, replica_key, stopper_key
from quorumbook.chaos.simulation.world import ViolationError, World
from quorumbook.client import Client
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.runtime.service.backup_progress import BackupProgress
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupWait
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.settler import (
    PollIntervals,
    Settler,
    SettlerMachine,
    SettlerSettings,
)
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from quorumbook.cluster.services.settlement.settler.venue_client import SdkVenueClient
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.cluster.services.settlement.signers.signers import Vault
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop
from quorumbook.config.settler import Deposits

_PACE = PollIntervals(every_s=0.05, every_s_max=0.2, turn_s=0.5, check_s=0.1)
_HASTY = PollIntervals(every_s=0.05, every_s_max=0.2, turn_s=0.001, check_s=0.1)
"""The length of time slots for a settler that sends in all of them."""
_BACKUP_WAIT_S = 3_600.0
_ALL_ENTRIES = 1 << 62


class SimulatedBackups:
    """Implements `Backups`. They have every entry at once, except while they are stalled."""

    def __init__(self, world: World) -> None:
        """Begin without a fault."""
        self._world = world
        self._stalled_until_ns = 0
        self._reached = BackupProgress(0, 0)

    def stall(self, seconds: float) -> None:
        """Copy nothing for a while."""
        world = self._world
        if self.progress().log_index == _ALL_ENTRIES:
            self._reached = BackupProgress(world.log.last_index, world.wall_ns(), "it is stalled")
        # By the wall clock, so that it ends if the world sleeps for a day. After so long an outage
        # of the backups, a settler rightly signs without them.
        self._stalled_until_ns = world.wall_ns() + round(seconds * 1e9)

    def progress(self) -> BackupProgress:
        """Return how far they reach."""
        is_stalled = self._world.wall_ns() < self._stalled_until_ns
        return self._reached if is_stalled else BackupProgress(_ALL_ENTRIES, self._world.wall_ns())

    def skipped_until_ns(self) -> int:
        """Return that no operator has skipped the wait."""
        return 0


class WatchedSigner(KeySigner):
    """A signer that reports each batch that it signs."""

    def __init__(self, key: bytes, watcher: Callable[[Header], None]) -> None:
        """Report to `watcher`, and to those that are added."""
        super().__init__(key)
        self.watchers = [watcher]

    async def sign(self, vault: Vault, header: Header, payload: bytes) -> bytes:
        """Return the 65 bytes of a signature."""
        for watcher in self.watchers:
            watcher(header)
        return await super().sign(vault, header, payload)


class WatchedStopper(Stopper):
    """A stopper that reports each attempt to halt the exchange."""

    def __init__(self, connect: Callable[[], Client], on_halt: Callable[[], None]) -> None:
        """Call `on_halt` before each."""
        super().__init__(connect)
        self._on_halt = on_halt

    async def halt(self) -> None:
        """Halt the exchange, unless it is halted."""
        self._on_halt()
        await super().halt()


class SettlerHost:
    """A machine that outlives its processes, with a chain node of its own."""

    def __init__(
        self,
        world: World,
        number: int,
        chain: SimulatedChainNode,
        random: Random,
        deposits: Deposits,
        on_halt: Callable[[], None],
    ) -> None:
        """Serve node `number`; nothing runs before `start`. See `WatchedStopper` for `on_halt`."""
        self.number = number
        self.address = f"10.0.2.{number}"
        self.node_address = world.setting.address(number)
        """Where its own node is; a change counts from the next start."""
        self.chain = chain
        self.key = replica_key(number)
        self.stopper_key = stopper_key(number)
        self.signer = WatchedSigner(bytes([number]) * 32, self._require_backup)
        self.backups = SimulatedBackups(world)
        self._deposits: Deposits = deposits
        self._on_halt = on_halt
        self.files = SimulatedBatchFiles()
        self.settler: Settler | None = None
        self._name = f"settler {number}"
        self._world = world
        self._random = random
        self._loop: VirtualLoop | None = None
        self._pace = _PACE

    def start(self, *, hasty: bool = False) -> None:
        """Start a settler with nothing but its saved batches; a running one is killed.

        A `hasty` one does not wait for its time slot.
        """
        self._pace = _HASTY if hasty else _PACE
        self.stop()
        self._loop = self._world.begin_process(self.address, self._name)
        self._loop.run_inside(self._make)

    def stop(self) -> None:
        """Kill the settler, if one runs."""
        if self._loop is not None:
            self._loop.kill()
            self._world.network.end_process(self._loop, silent=False)

    def _make(self) -> None:
        setting = self._world.setting
        own = [(self.node_address, CLIENT_PORT)]
        world = self._world
        exchange = SdkVenueClient(
            lambda: self._client(setting.client_addresses, self.key), self._client(own, self.key)
        )
        machine = SettlerMachine(
            Resources(self.files),
            BackupWait(self.backups, _BACKUP_WAIT_S, self._seconds, world.wall_ns),
            WatchedStopper(
                lambda: self._client(setting.client_addresses, self.stopper_key), self._on_halt
            ),
            # The simulated chain's clock counts from the start of the run.
            lambda: world.scheduler.now_ns,
        )
        settings = SettlerSettings(deposits=self._deposits, pace=self._pace)
        self.chain.inbox.forget()
        self.settler = Settler(self.chain, exchange, [self.signer], machine, settings)
        assert self._loop is not None
        self._loop.create_task(self.settler.run()).add_done_callback(self._ended)

    def _seconds(self) -> float:
        return self._world.scheduler.now_ns / 1e9

    def _require_backup(self, header: Header) -> None:
        if header.log_index > self.backups.progress().log_index:
            what = (
                f"settler {self.number} signs batch {header.sequence}, which a restore would lose"
            )
            self._world.violate(ViolationError("batches wait for the backups", what))

    def _ended(self, run: asyncio.Task[None]) -> None:
        """Report a settler that has ended itself: it never should."""
        report = {"message": "it ended", "exception": run.exception()}
        self._world.uncaught(self._name, report)

    def _client(self, addresses: list[tuple[str, int]], key: SigningKey) -> Client:
        source = Random(self._random.random())
        window = self._world.setting.window_most
        return Client(
            addresses, key, window=window, timing=self._world.client_timing, random=source
        )
