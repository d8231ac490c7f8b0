"""The chain, owners and settlers of a simulated venue with a vault."""

from random import Random
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.chain.blocks import SimulatedChain
from quorumbook.chaos.simulation.chain.chain_node import ChainNodeFaults, SimulatedChainNode
from quorumbook.chaos.simulation.chain.root_vault import SimulatedRootVault, new_vault
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.chaos.simulation.settler_host import SettlerHost
from quorumbook.chaos.simulation.world import ViolationError, World
from quorumbook.chaos.workloads.vaults import CHAIN, FEE_OWNER, VAULT, address_of
from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION, VaultSettings
from quorumbook.cluster.runtime.chain.vault_versions import FALLBACK_REVISION
from quorumbook.config.settler import Deposits
from quorumbook.node.domain import since

FAULTS: Final = {
    "settler-kill": "End a settler and start it again with nothing but its saved batches.",
    "settler-wipe": "Also delete those batches, on one machine of a cluster.",
    "chain-reorg": "Forget blocks that are not final, and mine their transactions anew, or not.",
    "chain-silent": "Let a settler's chain node not answer.",
    "chain-behind": "Let it tell of the chain as it was a while ago.",
    "chain-drop": "Let it take a transaction that nobody ever hears of again.",
    "chunk-lost": "Let it lose the transaction that publishes a chunk.",
    "chain-stuck": "Let a transaction wait until it is replaced.",
    "chain-lie": "Let it tell of deposits that are larger than they are.",
    "chain-receipt": "Let it drop a batch and say that the vault has settled it.",
    "settler-rivals": "Let several settlers send the same batch, each as if it were its turn.",
    "backups-behind": "Let the backups of a settler's machine copy nothing for a while.",
    "vault-frozen": "Freeze the vault at the end of a run.",
    "deposit-lost": "Instead remove a fast deposit from the chain, after it was credited.",
}
"""What befalls settlers and their chain in every fourth seed, beside what is planned."""
_SAFE_S = 0.06
_FINAL_S = 0.2
_EVERY_S = 0.12
_RESTLESS_S = 1.6


class Settlement:
    """One chain with the venue's vault, and a settler beside each node.

    It has its own random generator: a run without a vault is the same as if there were none.
    """

    def __init__(
        self, world: World, owners: int, random: Random, *, loses_batches: bool, is_fast: bool
    ) -> None:
        """Deploy the vault for owners 1 to `owners`; nothing else happens before `open`.

        With `loses_batches`, chain nodes still lose transactions when other faults have ended.
        With `is_fast`, deposits are credited before they are final, if settlers could halt.
        """
        self.can_halt = world.setting.genesis.rules_version >= since.PROTECTION
        """Whether the rules have the role of the stopper."""
        self.deposits: Deposits = "fast" if is_fast and self.can_halt else "final"
        self.needs_halt = False
        """Whether the vault is frozen, or the chain has lost a credited deposit."""
        self._loses_batches = loses_batches
        self._world = world
        self._random = random
        self._owners = [address_of(number) for number in range(1, owners + 1)]
        self.is_open = False
        self.faults: dict[str, int] = {}
        """How often each kind took effect."""
        self._restless_until_ns = 0
        self.chain = SimulatedChain(
            VaultSettings(CHAIN, VAULT, FEE_OWNER, 0, (), 1),
            Random(random.random()),
            lambda: world.scheduler.now_ns / 1e9,
            _SAFE_S,
            _FINAL_S,
        )
        self.settlers = [
            SettlerHost(
                world,
                number,
                SimulatedChainNode(self.chain, Random(random.random()), self.count),
                Random(random.random()),
                self.deposits,
                self._require_reason_to_halt,
            )
            for number in world.setting.numbers
        ]
        signers = tuple(sorted(one.signer.address for one in self.settlers))
        threshold = len(signers) // 2 + 1
        version = world.setting.vault_version
        self.has_root = version >= ROOT_VERSION
        """Whether the vault is of version 3."""
        revision = FALLBACK_REVISION if self.has_root else 0
        self.chain.terms = VaultSettings(
            CHAIN, VAULT, FEE_OWNER, threshold, signers, 1, version, revision
        )
        self.chain.vault = new_vault(self.chain.terms)

    @property
    def keys(self) -> list[SigningKey]:
        """Return the keys with which settlers log in."""
        return [settler.key for settler in self.settlers]

    def open(self, *, in_order: bool = False) -> None:
        """Start all settlers, and let owners deposit money now and then.

        With `in_order`, the first deposits open accounts with the numbers of their owners.
        """
        self.is_open = True
        for settler in self.settlers:
            settler.start()
        if in_order:
            self.clear_up()
            self.chain.send(self._deposit_for_all)
            return
        for owner in self._owners:
            self._deposit(owner, self._random.choice((2_000_000, 60_000_000)))
        self.begin_faults()

    def _deposit_for_all(self, vault: SimulatedVault) -> None:
        for owner in self._owners:
            vault.deposit(owner, 60_000_000)

    def begin_faults(self) -> None:
        """Let owners act, and the chain and the settlers fail, until the clients stop."""
        self._go_on()

    def lose_settler(self, number: int) -> None:
        """End the settler beside a node permanently."""
        (lost,) = (settler for settler in self.settlers if settler.number == number)
        lost.stop()
        self.settlers.remove(lost)

    def move_settlers(self, addresses: list[str]) -> None:
        """Start each settler whose node is at none of `addresses` beside the last of them."""
        for settler in self.settlers:
            if settler.node_address not in addresses:
                settler.node_address = addresses[-1]
                if self.is_open:
                    settler.start()

    def _require_reason_to_halt(self) -> None:
        if not self.needs_halt:
            what = "the vault is not frozen, and the chain has every credited deposit"
            self._world.violate(ViolationError("no settler halts without a reason", what))

    def count(self, kind: str) -> None:
        """Note that a fault has taken effect."""
        self.faults[kind] = self.faults.get(kind, 0) + 1

    def _deposit(self, owner: bytes, amount: int) -> None:
        self.chain.send(lambda vault: vault.deposit(owner, amount), 0.05 * self._random.random())

    def _go_on(self) -> None:
        """Run the actions of owners and the faults of chains, now and then."""
        if self._world.closing:
            return
        self._world.scheduler.after(round(_EVERY_S * 1e9), self._go_on)
        random = self._random
        owner = random.choice(self._owners)
        action = random.randrange(30)
        if action < 10:
            self._deposit(owner, random.randint(1, 50) * 10_000)
        elif action == 10:
            self.chain.send(lambda vault: vault.request_exit(owner))
        elif action < 13:
            self._forget(lost=0.3)
        elif action < 18:
            self._kill(random.choice(self.settlers))
        elif action < 26:
            random.choice(self.settlers).chain.weather = self._draw_faults()
        elif action < 29:
            self.count("backups-behind")
            for settler in random.sample(self.settlers, random.randint(1, len(self.settlers))):
                settler.backups.stall(random.choice((0.2, 0.6)))

    def disturb_settler(self) -> None:
        """Restart a settler, or let its chain node fail."""
        settler = self._random.choice(self.settlers)
        if self._random.random() < 0.4:
            self._kill(settler)
        else:
            settler.chain.weather = self._draw_faults()

    def _kill(self, settler: SettlerHost) -> None:
        """Restart a settler. The second one loses its files: a majority has each posted batch."""
        self._world.note("chain", "kill", f"settler {settler.number} starts again")
        self.count("settler-kill")
        if settler in self.settlers[1:2] and settler.files.saved:
            self.count("settler-wipe")
            settler.files.saved.clear()
        settler.start(hasty=self._random.random() < 0.5)

    def _forget(self, lost: float) -> None:
        # Only a disaster is deep enough to remove a fast deposit.
        orphans = self.chain.reorganise(lost, "safe" if self.deposits == "fast" else "finalized")
        if orphans:
            self.count("chain-reorg")
        self._world.note("chain", "reorg", f"forgets {orphans} blocks")

    def _forget_batches(self) -> None:
        """Forget blocks with batches, as long as others rest: most are cut when trade is over."""
        if self._world.scheduler.now_ns < self._restless_until_ns:
            self._world.scheduler.after(round(_EVERY_S * 1e9), self._forget_batches)
            posted, final = self.chain.progress("latest"), self.chain.progress("finalized")
            if posted.sequence > final.sequence and self._random.random() < 0.5:
                self._forget(lost=0.6)
                # The nodes may have deleted the batch's pieces. Then only files have it.
                if self.has_root and self._random.random() < 0.5:
                    for settler in self.settlers:
                        self._kill(settler)
        else:
            self.clear_up()

    def clear_up(self, dropped: float = 0.0, stuck_s: float = 0.0) -> None:
        """Let every chain node answer correctly and at once."""
        for settler in self.settlers:
            settler.chain.weather = ChainNodeFaults(delay_s=0.002, dropped=dropped, stuck_s=stuck_s)

    def _draw_faults(self) -> ChainNodeFaults:
        random = self._random
        others_lie = any(
            one.chain.weather.lies or one.chain.weather.drops_and_lies for one in self.settlers
        )
        lie = "" if others_lie else random.choice(("deposits", "receipt", *8 * ("",)))
        return ChainNodeFaults(
            delay_s=random.choice((0.002, 0.05)),
            silent=random.choice((0.0, 0.4)),
            behind_s=random.choice((0.0, 0.1)),
            lies=lie == "deposits",
            drops_and_lies=lie == "receipt",
            dropped=random.choice((0.0, 0.5)),
            stuck_s=random.choice((0.0, 1.0)),
        )

    def heal(self) -> None:
        """Let every chain node answer correctly and at once.

        The chain still drops blocks for a while.
        """
        if self._loses_batches:
            self.clear_up(dropped=0.4, stuck_s=self._random.choice((0.0, 1.0)))
            liar = self._random.choice(self.settlers)
            liar.chain.weather.drops_and_lies = self._random.random() < 0.5
        else:
            self.clear_up()
        self._restless_until_ns = self._world.scheduler.now_ns + round(_RESTLESS_S * 1e9)
        self._forget_batches()

    @property
    def published_chunks(self) -> int:
        """The number of different chunks on the chain."""
        vault = self.chain.vault
        return len(vault.published) if isinstance(vault, SimulatedRootVault) else 0

    def _exit_awaits_taker_delay(self) -> bool:
        """Return whether an exit cannot end yet, because a delayed order still locks cash."""
        accounts = self._world.replay.venue.state.accounts
        return bool(self.chain.vault.leaving) and any(
            one.is_exiting and one.waiting_count for one in filter(None, accounts)
        )

    @property
    def is_idle(self) -> bool:
        """Whether chain and venue have all that the other had for them."""
        if not self.is_open:
            return True
        venue = self._world.replay.venue.state.vault
        if venue is None or self._world.scheduler.now_ns < self._restless_until_ns:
            return False
        seen = self.chain.progress("finalized")
        waits = (
            venue.changed
            or venue.revalued
            or self._world.replay.venue.state.registers.withdrawals.open
        )
        return (
            not waits
            and venue.sequence + 1 not in venue.pieces  # The open batch has a sealed piece.
            and not self.chain.has_pending
            and not self._exit_awaits_taker_delay()
            and venue.final == venue.sequence == seen.sequence
            and venue.inbox_cursor == seen.inbox_count == len(self.chain.vault.entries)
        )

    def describe(self) -> str:
        """Return the progress of venue and chain."""
        venue, chain = self._world.replay.venue.state.vault, self.chain.progress("finalized")
        if venue is None:
            return "no vault is bound"
        return (
            f"{venue.sequence} batches are cut, {chain.sequence} settled, {venue.final} known for "
            f"final; {chain.inbox_count} entries are in the inbox, {venue.inbox_cursor} taken"
        )
