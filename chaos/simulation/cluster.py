"""A whole cluster in one process: nodes, clients, settlers and invariants."""

from collections.abc import Callable, Iterator
from functools import partial
from random import Random
from typing import Final, Protocol

from nacl.signing import SigningKey

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.client_host import ClientHost
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.members.member_operator import MemberOperator
from quorumbook.chaos.simulation.probes import attach_probes
from quorumbook.chaos.simulation.reader_host import ReaderHost
from quorumbook.chaos.simulation.rolling_upgrade import RollingUpgrade
from quorumbook.chaos.simulation.setting import DRAWN, Versions, trader_key
from quorumbook.chaos.simulation.settlement import Settlement
from quorumbook.chaos.simulation.venue_setup import (
    write_accounts,
    write_markets,
    write_stoppers,
    write_taker_delay,
    write_withdrawal_terms,
)
from quorumbook.chaos.simulation.wallet_host import WalletHost
from quorumbook.chaos.simulation.world import World
from quorumbook.chaos.workloads import orders
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.registry import BOOKMAKER, OPERATOR, REPLICA, TRADER
from quorumbook.chaos.workloads.vaults import SETTLERS, cross
from quorumbook.chaos.workloads.workload import Workload
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.domain import events
from quorumbook.node.domain.command_senders import COMMAND_SINCE
from quorumbook.node.domain.commands import PARLAY_PLACE, PLACE
from quorumbook.node.domain.terms import PARLAY_OPEN
from quorumbook.node.membership.member_list import Membership

TRADERS = 3
MARKETS = 3
WALLET = 10
"""The number of the client that is an owner's wallet."""
UPGRADER = 11
"""The number of the client that switches the rules."""
CROWD = 12
"""The client that makes fills for a vault of version 3 to net."""
_CROWD_LONGER_NS = 600_000_000
"""It trades after the faults, too: deposits often arrive only then."""
MEMBER_OPERATOR = 13
"""The number of the client that changes the members."""
BOOKMAKER_CLIENT = 14
READER = 9
"""The number of the client that only reads."""
REST_SECONDS = 12.0
"""Time after the end of all faults within which progress is required."""

_CHUNK_SECONDS: Final = 1.0


class Checker(Protocol):
    """The part of an invariant that the cluster uses."""

    name: str
    checked: int

    def list_checks(self) -> Iterator[tuple[str | int, Callable[..., None]]]:
        """Yield each check with the occasion, or the kind of event, on which it runs."""


class Cluster(World):
    """One run. All random choices come from `seed`; the invariants receive all events."""

    healed_at_ns = 0
    """When all faults had ended."""
    announced_wait_seconds = 0.0
    """A wait that the runbook announces for a step that was needed. It prolongs `REST_SECONDS`."""

    def __init__(
        self,
        seed: int,
        nodes: int,
        invariants: tuple[Callable[[Cluster], Checker], ...],
        *,
        record: bool,
        timing: Timing | None = None,
        changes_members: bool = False,
        is_protected: bool = False,
        versions: Versions = DRAWN,
    ) -> None:
        """Start all nodes and the clients. With `record`, keep a timeline; `timing` is drawn."""
        super().__init__(
            seed,
            nodes,
            record=record,
            timing=timing,
            changes_members=changes_members,
            is_protected=is_protected,
            versions=versions,
        )
        self.converged = False
        self._started_at_ns: dict[int, int] = {}
        self.invariants = [invariant(self) for invariant in invariants]
        for one in self.invariants:
            for occasion, look in one.list_checks():
                self._checks.setdefault(occasion, []).append(look)
        self.hosts = {
            number: Host(
                number,
                self.setting,
                self.scheduler,
                self.network,
                Random(self.random.random()),
                self,
            )
            for number in self.setting.numbers
        }
        self.settlement: Settlement | None = None
        """The chain and its settlers; other seeds with a vault have clients that play them."""
        if seed % 4 == 1 or is_protected:
            chance = Random(~seed)
            self.settlement = Settlement(
                self, TRADERS, chance, loses_batches=seed % 8 == 5, is_fast=seed % 3 == 0
            )
        self.clients: list[ClientHost] = []
        self.readers: list[ReaderHost] = []
        # Others run as they did before there were wallets.
        signs = seed % 8 in {3, 6} and not is_protected
        self.wallet = WalletHost(self, WALLET, Random(~seed)) if signs else None
        self.upgrade: RollingUpgrade | None = None
        """Scripts have none, because they decide themselves which nodes run."""
        if self.setting.is_upgraded and timing is None:
            self.upgrade = RollingUpgrade(self, UPGRADER, Random(~seed))
        self.changes: MemberOperator | None = None
        if changes_members:
            self.changes = changes = MemberOperator(self, MEMBER_OPERATOR, Random(~seed))
            self._checks.setdefault("appends_list", []).append(
                lambda leader, _membership: changes.on_list(leader)
            )
        self._start_nodes()
        self._add_clients()

    def _start_nodes(self) -> None:
        for host in self.hosts.values():
            host.start()

    # Machines that come and go.

    def add_host(self, listed: Membership) -> Host:
        """Return a new machine for the node that `listed` has added; nothing runs on it yet."""
        number = listed.numbers[-1]
        config = self.setting.joining_config(number, [one.as_setting() for one in listed.members])
        random = Random(self.random.random())
        host = Host(number, self.setting, self.scheduler, self.network, random, self, config)
        self.hosts[number] = host
        return host

    def destroy(self, host: Host) -> None:
        """Cut a machine's power permanently."""
        if host.alive:
            host.lose_power()
        host.is_destroyed = True
        self.retire(host)

    def move_settlers(self) -> None:
        """Move each settler whose node leaves, or has moved, beside the newest voter that stays."""
        if self.settlement is not None:
            staying = [one for one in self.lists.current.final_voters if one in self.hosts]
            self.settlement.move_settlers([self.hosts[number].address for number in staying])

    # Clients.

    def _add_clients(self) -> None:
        operator = self._client(0, self.setting.operator, OPERATOR)
        operator.open(self._set_up)

    def _client(self, number: int, key: SigningKey, workloads: tuple[Workload, ...]) -> ClientHost:
        known = Knowledge(number, TRADERS, MARKETS, now_ns=self.wall_ns)
        known.cluster_id = self.setting.genesis.cluster_id
        client = ClientHost(self, number, key, workloads, known, Random(self.random.random()))
        self.clients.append(client)
        return client

    def _add_reader(self) -> None:
        chance = Random(self.random.random())
        reader = ReaderHost(self, READER, self.setting.operator, TRADERS, chance)
        self.readers.append(reader)
        reader.open()

    def _set_up(self) -> None:
        """Let the operator create accounts, money and markets; then let everybody trade."""
        operator = self.clients[0]
        players = [trader_key(number) for number in SETTLERS]
        vault_keys = players if self.settlement is None else self.settlement.keys
        if not self.setting.has_vault:
            vault_keys = []

        def write() -> int:
            frames = operator.session.frames
            write_accounts(frames, self.random, TRADERS, vault_keys, self.setting.named_code)
            if self.settlement is not None and self.settlement.can_halt:
                write_stoppers(frames, self.setting.numbers)
            write_markets(frames, self.random, MARKETS)
            write_withdrawal_terms(frames, self.setting.genesis.rules_version)
            write_taker_delay(frames, self.setting.genesis.rules_version)
            operator.knowledge.deposits = TRADERS
            return operator.session.frames.count

        async def set_up() -> None:
            operator.write(write)
            await operator.session.drained()
            operator.trade()
            if self.settlement is not None:
                self._open_settlement(self.settlement)
            elif self.setting.has_vault:
                for number in SETTLERS:
                    replica = self._client(number, trader_key(number), REPLICA)
                    replica.open(replica.trade)
            for number in range(1, TRADERS + 1):
                trader = self._client(number, trader_key(number), TRADER)
                public_key = bytes(trader_key(number).verify_key)
                known = self.replay.venue.state.keys_by_public.get(public_key)
                assert known is not None
                trader.knowledge.key = known.number
                trader.open(partial(_begin_trading, trader))
            self._add_reader()
            has_parlays = self.setting.genesis.rules_version >= COMMAND_SINCE[PARLAY_PLACE]
            if has_parlays and self.changes is None and not self.closing:
                self._add_bookmaker()
            if self.wallet is not None:
                self.wallet.open()
            if self.upgrade is not None:
                self.upgrade.open()

        operator.loop.create_task(set_up())

    def _add_bookmaker(self) -> None:
        client = self._client(BOOKMAKER_CLIENT, self.setting.operator, BOOKMAKER)
        self.follow_parlays(client)
        client.open(client.trade)

    def follow_parlays(self, client: ClientHost) -> None:
        """Tell a client of each parlay, and of the order that waits for the house."""
        client.pace_ms = 20  # A parlay takes several round trips.
        parlays = client.knowledge.parlays

        def follow(event: LogEvent) -> None:
            number, order = (
                event.i32(events.PARLAY_CHANGED_PARLAY),
                event.i64(events.PARLAY_CHANGED_ORDER_ID),
            )
            parlays[number] = event.i32(events.PARLAY_CHANGED_ACCOUNT), order
            if event.i32(events.PARLAY_CHANGED_STATE) > PARLAY_OPEN:
                del parlays[number]

        self._checks.setdefault(events.PARLAY_CHANGED, []).append(follow)

    def _open_settlement(self, settlement: Settlement) -> None:
        settlement.open()
        if settlement.has_root:
            crowd = self._client(CROWD, self.setting.operator, (Workload(PLACE, 1, cross),))
            crowd.open(crowd.trade)

    def stop_clients(self) -> None:
        """Stop all clients from writing."""
        self.closing = True
        for client in self.clients:
            if client.number == CROWD:
                self.scheduler.after(_CROWD_LONGER_NS, client.stop)
            else:
                client.stop()

    # Events of the hosts.

    def started(self, host: Host) -> None:
        """Observe a new node."""
        node = host.node
        assert node is not None
        self._started_at_ns[host.number] = self.scheduler.now_ns
        self.trace(4, host.number, host.lives)
        self.note(host.lane, "start", f"starts for the {host.lives}. time")
        attach_probes(self, host, node)
        self.watch("started", host)

    # The course of a run.

    def prepare(self) -> None:
        """Do what comes before the first fault: nothing, in an exchange without protection."""

    def finish(self) -> None:
        """End all faults, let the cluster come to rest, and run the final checks."""
        self.stop_clients()
        self.note("cluster", "heal", "all faults end")
        self.heal()
        self.run_until_idle(REST_SECONDS)
        self.judge()

    def run(self, seconds: float) -> None:
        """Let time pass, until the first violation."""
        end_ns = self.scheduler.now_ns + round(seconds * 1e9)
        if self.violation is None:
            self.scheduler.run_until(end_ns)

    def heal(self) -> None:
        """End all faults and start all stopped nodes."""
        self.healed_at_ns = self.scheduler.now_ns
        self.network.heal()
        for host in list(self.hosts.values()):  # A removed node retires when it refuses to start.
            host.heal()
        if self.settlement is not None:
            self.settlement.heal()

    def run_until_idle(self, most_seconds: float) -> None:
        """Run until every client has its replies and all nodes have applied the same.

        The time starts again with each settled batch that was sealed before: a backlog may be long.
        Each new chunk of those and of the open batch, which can have a hundred, adds a little time.
        It stands still while a node must wait for old elections to end.
        """
        waited, vault = 0.0, self.replay.venue.state.vault
        final, sealed = (vault.final, vault.sequence) if vault is not None else (0, 0)
        chunks = self.settlement.published_chunks if self.settlement else 0
        while self.violation is None and waited < most_seconds + self.announced_wait_seconds:
            self.run(0.05)
            waited += 0 if self._must_await_elections() else 0.05
            if vault is not None and final < min(vault.final, sealed):
                waited, final = 0.0, vault.final
            published = self.settlement.published_chunks if self.settlement else 0
            if vault is not None and vault.final <= sealed and published > chunks:
                waited, chunks = max(0.0, waited - _CHUNK_SECONDS * (published - chunks)), published
            is_idle = all(client.is_idle for client in self.clients)
            is_idle = is_idle and all(reader.is_idle for reader in self.readers)
            is_idle = is_idle and (self.wallet is None or self.wallet.is_idle)
            is_idle = is_idle and (self.upgrade is None or self.upgrade.is_idle)
            is_idle = is_idle and (self.changes is None or self.changes.is_idle)
            settled = self.settlement is None or self.settlement.is_idle
            if is_idle and settled and self.agree():
                self.converged = True
                return

    def _must_await_elections(self) -> bool:
        """Return whether a node that has lost its disk still may not ask for its recovery.

        A voter that is gone might be a candidate who counts a lost vote: see `RecoveryMode`.
        """
        running = {number: host.node for number, host in self.hosts.items() if host.node}
        if running.keys() >= set(self.lists.current.voters):
            return False
        timing = self.setting.timing
        wait_ns = round((2 * timing.election_most + timing.longest_election) * 1e9)
        return any(
            node.replica.recovering
            and self.scheduler.now_ns < self._started_at_ns[number] + wait_ns
            for number, node in running.items()
        )

    def agree(self) -> bool:
        """Return whether all nodes have applied the same, with nothing left to do.

        Nodes that have just started may agree on less than was applied before.
        """
        indexes = set()
        for host in self.hosts.values():
            node = host.node
            if node is None or node.replica.recovering or node.machine.venue.work_pending:
                return False
            if node.replica.applied_index < self.log.last_index:
                return False
            indexes.add((node.replica.applied_index, node.replica.commit_index))
        return len(indexes) == 1

    def judge(self) -> None:
        """Run the invariants' final checks."""
        self.watch("ended")

    @property
    def work(self) -> dict[str, int]:
        """How much was simulated, by name."""
        hosts = self.all_hosts
        return {
            "steps": self.scheduler.steps,
            "segments sent": self.network.segments,
            "groups": len(self.log.by_index),
            "syncs": sum(host.disk.syncs for host in hosts),
            "snapshots": sum(host.store.commits for host in hosts),
        }

    def describe(self) -> str:
        """Return the position of every node."""
        lines = []
        for number, host in self.hosts.items():
            if host.node is None:
                lines.append(f"{number}: down")
                continue
            replica = host.node.replica
            lines.append(
                f"{number}: {replica.role.name.lower()} term {replica.term} commit "
                f"{replica.commit_index} applied {replica.applied_index} of {replica.last_index}"
                f"{' recovering' if replica.recovering else ''}"
            )
        return "; ".join(lines)


def _begin_trading(trader: ClientHost) -> None:
    """Let a trader get shares of each market, if its account may, and trade."""

    def stock_up() -> int:
        orders.stock_up(trader.session.frames, trader.knowledge)
        return trader.session.frames.count

    trader.write(stock_up)
    trader.trade()
