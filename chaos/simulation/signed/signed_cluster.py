"""A protected exchange: three operators, traders with wallets, and a settler beside each node."""

import asyncio
from collections.abc import Callable
from functools import partial
from random import Random
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.client_host import ClientHost
from quorumbook.chaos.simulation.cluster import MARKETS, TRADERS, Checker, Cluster
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.setting import DRAWN, Versions, trader_key
from quorumbook.chaos.simulation.settler_host import SettlerHost
from quorumbook.chaos.simulation.signed.bookmaker import Bookmaker
from quorumbook.chaos.simulation.signed.histories import Histories
from quorumbook.chaos.simulation.signed.sent_commands import SentCommands
from quorumbook.chaos.simulation.venue_setup import (
    write_markets,
    write_protection,
    write_stoppers,
    write_taker_delay,
)
from quorumbook.chaos.simulation.world import ViolationError
from quorumbook.chaos.workloads.registry import BROKER, HOUSE, PROTECTED_OPERATOR, PROTECTED_TRADER
from quorumbook.chaos.workloads.vaults import CHAIN, VAULT, address_of, wallet_of
from quorumbook.chaos.workloads.workload import Workload
from quorumbook.client.wallet import KeyRegistry
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.node.domain.rights import Rights
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.wallet.registration import Registration, SigningDomain

VOTERS: Final = (31, 32)
"""The numbers of the clients that are the second and the third operator. They only vote."""
_BROKER_CLIENT: Final = 33
_HOUSE_CLIENT: Final = 34
YEAR_NS: Final = 365 * 86_400 * 10**9
_LOOK_SECONDS: Final = 0.01
_SETUP_SECONDS: Final = 5.0


class SignedCluster(Cluster):
    """Nothing breaks before `prepare` has returned: the switch is for a healthy exchange."""

    liar_number = 0
    """The number of the node that is not honest; 0 for none."""
    most_down_at_once = 0
    """The largest number of nodes that one long outage has hit."""

    def __init__(
        self,
        seed: int,
        nodes: int,
        invariants: tuple[Callable[[Cluster], Checker], ...],
        *,
        record: bool,
        has_switch: bool = True,
        has_parlays: bool = False,
        changes_members: bool = False,
        versions: Versions = DRAWN,
    ) -> None:
        """Start the nodes. Without the switch, the exchange is only protected."""
        self._has_switch = has_switch
        self._has_parlays = has_parlays
        self._bookmaker: Bookmaker | None = None
        self._is_trading = False
        self.voters: list[ClientHost] = []
        self.signatures = 0
        """How many signatures honest settlers have made."""
        self.last_signed = 0
        """The newest batch that one of them has signed."""
        super().__init__(
            seed,
            nodes,
            invariants,
            record=record,
            is_protected=True,
            changes_members=changes_members,
            versions=versions,
        )

    def _start_nodes(self) -> None:
        assert self.settlement is not None
        self.sent = SentCommands(self.network, self.wall_ns)
        self.histories = Histories(self, self.sent)
        for settler in self.settlement.settlers:
            for key in (settler.key, settler.stopper_key):
                self.sent.listen_to(settler.address, bytes(key.verify_key))
            if settler.number != self.liar_number:
                settler.signer.watchers.append(partial(self._batch_signed, settler))
                self.histories.watch_store(self.hosts[settler.number])
        super()._start_nodes()

    def started(self, host: Host) -> None:
        """Observe a new node."""
        assert host.node is not None
        is_honest = host.number != self.liar_number
        self.histories.watch_node(host, host.node, is_honest=is_honest)
        if is_honest:
            self.histories.watch_statements(host, host.node)
        super().started(host)

    def host_of(self, settler: SettlerHost) -> Host:
        """Return the machine of the node that a settler belongs to, also a retired one."""
        return next(host for host in self.all_hosts if host.settler_number == settler.number)

    def _batch_signed(self, settler: SettlerHost, header: Header) -> None:
        number = self.host_of(settler).number
        self.signatures += 1
        self.last_signed = max(self.last_signed, header.sequence)
        self.note(f"node {number}", "sign", f"its settler signs batch {header.sequence}")
        self.watch("batch_signed", self.histories.signed_batch(header, number))

    def _client(self, number: int, key: SigningKey, workloads: tuple[Workload, ...]) -> ClientHost:
        client = super()._client(number, key, workloads)
        self.sent.listen_to(client.address, bytes(key.verify_key))
        return client

    def _add_clients(self) -> None:
        operator = self._client(0, self.setting.operator, PROTECTED_OPERATOR)
        operator.open(lambda: operator.start(self._open_exchange(operator)))

    async def _open_exchange(self, operator: ClientHost) -> None:
        assert self.settlement is not None
        operators = [trader_key(number) for number in VOTERS]
        await operator.execute(lambda frames: write_markets(frames, self.random, MARKETS))
        rules = self.setting.genesis.rules_version
        await operator.execute(lambda frames: write_taker_delay(frames, rules))
        replicas, code = self.settlement.keys, self.setting.named_code
        await operator.execute(lambda frames: write_protection(frames, operators, replicas, code))
        await operator.execute(lambda frames: write_stoppers(frames, self.setting.numbers))
        for number in VOTERS:
            self.voters.append(self._client(number, trader_key(number), ()))
            self.voters[-1].open(lambda: None)
        await wait_until(lambda: all(voter.opened for voter in self.voters))
        await self.vote(lambda frames: frames.protect(len(VOTERS)))
        if self.setting.late_limit:
            await self.vote(lambda frames: frames.late_limit_set(self.setting.late_limit))
        self.settlement.open(in_order=True)
        if self._has_switch:  # The settlers' sessions are older than the switch.
            await self.vote(lambda frames: frames.signatures_require())
        if self._has_parlays:
            await self._set_parlays_up(operator)
        for number in range(1, TRADERS + 1):
            trader = self._client(number, trader_key(number), PROTECTED_TRADER)
            trader.start(self._register_and_trade(trader, number))
        if self._bookmaker is not None:
            self._bookmaker.broker.open(self._bookmaker.broker.trade)
            operator.start(self._bookmaker.end_matches())
        await wait_until(lambda: all(client.opened for client in self.clients))
        operator.trade()
        if not self.liar_number:
            self._add_reader()
        self._is_trading = True

    async def _set_parlays_up(self, operator: ClientHost) -> None:
        broker = self._client(_BROKER_CLIENT, trader_key(_BROKER_CLIENT), BROKER)
        house = self._client(_HOUSE_CLIENT, trader_key(_HOUSE_CLIENT), HOUSE)
        self._bookmaker = Bookmaker(self, broker, house, self.vote)
        house.start(self._register_and_trade(house, TRADERS))
        await wait_until(lambda: house.opened)
        await self._bookmaker.set_up(operator)

    async def _register_and_trade(self, trader: ClientHost, owner: int) -> None:
        """Let the owner's wallet register the key, once the first deposit has opened an account."""
        wallet, state = wallet_of(owner), self.replay.venue.state
        await wait_until(lambda: address_of(owner) in state.accounts_by_address)
        domain = SigningDomain(self.setting.genesis.cluster_id, CHAIN, VAULT)
        key, now_ns = bytes(trader_key(trader.number).verify_key), self.wall_ns()
        registration = Registration(
            domain, wallet.address, key, Rights.WITHDRAW, now_ns + YEAR_NS, now_ns
        )
        addresses, random = self.setting.client_addresses, Random(self.random.random())
        registry = KeyRegistry(addresses, timing=self.client_timing, random=random)
        trader.knowledge.key = (
            await registry.register(registration, wallet.sign(registration))
        ).key
        trader.open(partial(self._begin_trading, trader))

    def _begin_trading(self, trader: ClientHost) -> None:
        if self._bookmaker is not None:
            trader.write(partial(self._bookmaker.prepare, trader))
        trader.trade()

    async def vote(self, write: Callable[[CommandFrames], None]) -> None:
        """Let two operators send the same command, and wait for their replies."""
        for voter in self.voters:
            voter.start(voter.execute(write))
        await asyncio.sleep(_LOOK_SECONDS)
        await wait_until(lambda: all(voter.is_idle for voter in self.voters))

    def prepare(self) -> None:
        """Run until everybody trades."""
        self.run_until(lambda: self._is_trading, _SETUP_SECONDS)
        venue = self.replay.venue
        is_set = venue.state.is_protected and venue.requires_signatures == self._has_switch
        if not (self._is_trading and is_set):
            self.violate(ViolationError("the exchange opens", self.describe()))

    @property
    def is_quiet(self) -> bool:
        """Whether all nodes that run have applied the same log, and all of it."""
        replicas = [host.node.replica for host in self.hosts.values() if host.node is not None]
        return len({at for one in replicas for at in (one.applied_index, one.last_index)}) == 1

    def skip_time(self, span_ns: int) -> None:
        """Let time pass in which nothing happens. Only wall clocks show it, so it costs nothing."""
        self.note("cluster", "wait", f"{span_ns / 1e9:g} s pass")
        self.setting.epoch_ns += span_ns
        for host in self.hosts.values():
            if host.node is not None:
                clock = host.node.replica.clock
                for peer in self.hosts.keys() - {host.number}:
                    clock.update_from_peer(peer, self.wall_ns())  # As gossip would have done.
                clock.next_stamp_ns()

    def run_until(self, holds: Callable[[], bool], most_seconds: float) -> None:
        """Let time pass until `holds()`, a violation, or the end of `most_seconds`."""
        end_ns = self.scheduler.now_ns + round(most_seconds * 1e9)
        while self.violation is None and self.scheduler.now_ns < end_ns and not holds():
            self.run(_LOOK_SECONDS)

    @property
    def work(self) -> dict[str, int]:
        """How much was simulated, by name."""
        return super().work | {"batch signatures": self.signatures}


async def wait_until(holds: Callable[[], bool]) -> None:
    """Return once `holds()`."""
    while not holds():  # noqa: ASYNC110 - it looks into other processes
        await asyncio.sleep(_LOOK_SECONDS)
