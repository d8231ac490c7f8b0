"""The settler: what one replica sees, signs and sends, over and over."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

import msgspec
import structlog

from quorumbook.client.errors import ClientError
from quorumbook.cluster.runtime.chain.recent_chain import RecentChain
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, Depth, GasTooExpensiveError
from quorumbook.cluster.runtime.chain.watched_chain import WatchedChain
from quorumbook.cluster.runtime.service.steps import CHAIN_STUCK_SECONDS, watched_step
from quorumbook.cluster.services.settlement.alarms import Alarm, NoSignerAlarm, RemovedEntryAlarm
from quorumbook.cluster.services.settlement.settler.any_verifier import AnyVerifier
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupWait
from quorumbook.cluster.services.settlement.settler.batch_signer import BatchSigner
from quorumbook.cluster.services.settlement.settler.batch_submitter import BatchSubmitter
from quorumbook.cluster.services.settlement.settler.chain_checks import ChainChecks
from quorumbook.cluster.services.settlement.settler.chain_watcher import ChainWatcher
from quorumbook.cluster.services.settlement.settler.credit_check import CreditCheck
from quorumbook.cluster.services.settlement.settler.fast_deposits import LOOK_S, FastDeposits
from quorumbook.cluster.services.settlement.settler.freeze_check import FreezeCheck
from quorumbook.cluster.services.settlement.settler.idling import Idling
from quorumbook.cluster.services.settlement.settler.proof_check import ProofCheck
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.rotation_watcher import RotationWatcher
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from quorumbook.cluster.services.settlement.settler.transaction_log import TransactionLog
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.signers.remote_signer import RemoteSigner
from quorumbook.cluster.services.settlement.signers.signers import Signer, SignerError
from quorumbook.config.settler import Deposits
from quorumbook.node.telemetry.trace_exporter import TraceExporter

_log = structlog.get_logger()


_NODE_S: Final = 1.0
"""Time between two requests to the settler's own node, where requests are free."""
_SIGNER_S: Final = 5.0
"""Time between two health checks of a signer that has a process of its own."""
_ASKING_DUTIES: Final = (
    *("watch", "sign", "send", "prove", "keys", "signer", "payments"),
    *("credits", "halt", "stopper", "deposits", "freeze"),
)
_URGENT_DUTIES: Final = frozenset({"credits", "freeze", "halt"})
"""Failures do not slow these, because all trades until a halt will be undone."""
_PAYMENT_LOOKS: Final = 30
"""Factor by which looks at gas and USDC are rarer than those at the vault."""
_FREEZE_CHECKS: Final = 5
"""Factor by which checks for a freeze are rarer than those of credits."""


class PollIntervals(msgspec.Struct, frozen=True):
    """How often to look, how rarely while something is wrong, and when to help others."""

    every_s: float = 1.0
    """Between two looks at the chain."""
    every_s_max: float = 30.0
    """The longest pause after failures, and the time between two checks for proposed signers."""
    turn_s: float = 15.0
    """How long a settler has for sending a batch before the next one sends it too."""
    quiet_looks: int = 3
    """Factor by which requests to the chain are rarer while no batch is waiting to be sent."""
    check_s: float = _NODE_S
    """The least time between two checks of credits, and between two attempts to halt."""
    idles: bool = False
    """Whether tasks sleep while all is final. It costs a call to the chain each second."""


class SettlerSettings(msgspec.Struct, frozen=True):
    """What differs between settlers. None of it turns a check off."""

    depth: Depth = "finalized"
    """Entries are reported once they have it."""
    deposits: Deposits = "final"
    pace: PollIntervals = PollIntervals()
    ledger: Path | None = None
    """For vaults before version 3: a file that may be lost, and makes the next start faster."""
    announcements: Path | None = None
    """The file with the proposals of signers that are expected."""


class SettlerMachine(NamedTuple):
    """What a settler uses of the machine that it runs on."""

    resources: Resources
    """For the batches of version 3 of the vault."""
    backups: BackupWait
    """A batch is signed once the backups have it."""
    stopper: Stopper
    """Halts the exchange if the vault is frozen, or the chain removes a credited deposit."""
    time_ns: Callable[[], int] = time.time_ns
    exporter: TraceExporter | None = None


class Settler:
    """Runs its tasks beside one node, each at its own interval.

    So a dead chain node delays no signature. Each task checks the current state and does what is
    missing. It saves a batch before it signs it, so it may be killed at any time.
    """

    def __init__(
        self,
        watched: WatchedChain,
        exchange: VenueClient,
        keys: Sequence[Signer],
        machine: SettlerMachine,
        settings: SettlerSettings,
    ) -> None:
        """Sign with the one of `keys` that the vault accepts now."""
        self._pace: Final = settings.pace
        inbox, is_fast = watched.inbox, settings.deposits == "fast"
        chain = self._chain = RecentChain(watched)
        self._backups: Final = machine.backups
        self._stopper: Final = machine.stopper
        self._freeze: Final = FreezeCheck(chain, exchange, inbox.place, watched.confirms_freeze)
        self.verifier: Final = AnyVerifier(chain, exchange, settings.ledger, machine.resources)
        self.signer: Final = BatchSigner(chain, exchange, self.verifier, keys, machine.backups)
        self.checks: Final = ChainChecks(watched)
        self.watcher: Final = ChainWatcher(chain, exchange, self.verifier, settings.depth)
        self._credits: Final = CreditCheck(
            inbox, exchange, is_fast=is_fast, time_ns=machine.time_ns
        )
        self.fast: Final = (
            FastDeposits(inbox, exchange, self.watcher, machine.stopper) if is_fast else None
        )
        self._idling: Final = Idling(inbox, exchange, self._is_done) if self._pace.idles else None
        self._transactions: Final = TransactionLog(watched, machine.exporter)
        addresses = [key.address for key in keys]
        self.submitter: Final = BatchSubmitter(
            chain,
            exchange,
            self.verifier,
            addresses,
            self._pace.turn_s,
            self._transactions.note_sent,
        )
        self.proofs: Final = ProofCheck(chain, self.verifier)
        self._rotations: Final = RotationWatcher(chain, settings.announcements)
        self._remote_signers: Final = [key for key in keys if isinstance(key, RemoteSigner)]
        self.alarms: Final[dict[str, Alarm]] = {}
        """The active alarms, by task."""
        self.has_read_vault = False
        """Whether a check for proposed signers has passed. Other tasks may need no chain."""
        self.unanswered: Final[set[str]] = set()
        """The tasks whose last attempt got no answer from node, chain or signer."""
        self.troubles: Final[dict[str, int]] = dict.fromkeys(_ASKING_DUTIES, 0)
        """How often a duty got no answer."""
        self.too_expensive: Final[dict[str, str]] = {}
        """The tasks whose last attempt sent nothing because of `fee_max`, with the prices."""
        self._doubted: Final = set[str]()
        """Duties whose last answered look raised an alarm."""

    async def run(self) -> None:
        """Work until cancelled."""
        node_s = min(self._pace.every_s, _NODE_S)
        async with asyncio.TaskGroup() as group:
            group.create_task(self._repeat("watch", self._watch, self._pace.every_s))
            group.create_task(self._repeat("sign", self._sign, node_s))
            group.create_task(self._repeat("send", self.submitter.step, node_s))
            group.create_task(self._repeat("prove", self._prove, self._pace.every_s))
            # A task of its own: neither another alarm nor a node that is down may hide this one.
            group.create_task(self._repeat("keys", self._check_keys, self._pace.every_s_max))
            # These two as well: an alarm of "sign" would slow the signatures.
            group.create_task(self._repeat("confirm", self.signer.confirmations.step, _NODE_S))
            group.create_task(self._repeat("backups", self._backups.step, node_s))
            rarely = _PAYMENT_LOOKS * self._pace.every_s
            group.create_task(self._repeat("providers", self.checks.check_providers, node_s))
            group.create_task(self._repeat("payments", self.checks.check_payments, rarely))
            if self._remote_signers:
                group.create_task(self._repeat("signer", self._check_signers, _SIGNER_S))
            for duty in self._deposit_duties():
                group.create_task(self._repeat(*duty))
            freeze_s = _FREEZE_CHECKS * self._pace.check_s
            group.create_task(self._repeat("freeze", self._freeze.step, freeze_s))
            if self._idling:
                group.create_task(self._idling.run())

    def _is_done(self, sequence: int) -> bool:
        is_final = self.watcher.has_checked_vault and self.watcher.progress[2] == sequence
        return is_final and not self.alarms and not self.unanswered

    def _deposit_duties(self) -> Iterator[tuple[str, Callable[[], Awaitable[None]], float]]:
        """Yield the tasks for deposits that are not final, with their intervals."""
        look_s = min(self._pace.every_s, LOOK_S) if self.fast else self._pace.every_s
        yield "credits", self._credits.step, max(look_s, self._pace.check_s)
        yield "halt", self._halt, self._pace.check_s
        if self.fast:
            yield "stopper", self._stopper.check, self._pace.every_s_max
            yield "deposits", self.fast.step, look_s

    async def _halt(self) -> None:
        """Keep the exchange halted while two providers agree that no trade can settle."""
        alarm = self.alarms.get("credits")
        has_lost_deposit = isinstance(alarm, RemovedEntryAlarm) and alarm.is_confirmed
        if has_lost_deposit or self._freeze.is_confirmed:
            await self._stopper.halt()

    async def _check_signers(self) -> None:
        """Notice a failed signer before a batch needs it. It has no network, and so no port."""
        for signer in self._remote_signers:
            await signer.check()

    async def _check_keys(self) -> None:
        await self._rotations.step()
        self.has_read_vault = True

    async def _watch(self) -> None:
        self._chain.clear()  # The other tasks use what is read now.
        await self.watcher.step()

    async def _prove(self) -> None:
        await self.proofs.step(self.watcher.progress[0])
        await self._transactions.step(self.watcher.progress[0])

    async def _sign(self) -> None:
        others = [alarm for duty, alarm in self.alarms.items() if duty != "sign"]
        await self.signer.step(withheld=any(alarm.withholds for alarm in others))

    async def _repeat(self, duty: str, step: Callable[[], Awaitable[None]], usual: float) -> None:
        pause = usual
        while True:
            done = await self._try(duty, step)
            # A settler that waits for its key's turn must still verify each batch in time.
            keeps_pace = done or isinstance(self.alarms.get(duty), NoSignerAlarm)
            if keeps_pace or duty in _URGENT_DUTIES:
                pause = usual
            else:
                pause = min(2 * pause, self._pace.every_s_max)
            if duty == "deposits" and self.fast and self.fast.is_waiting:
                pause = usual / 2
            # An alarm about one replica's signature must not slow batches that have a quorum.
            await asyncio.sleep(0 if duty == "send" and self.submitter.has_more else pause)
            if duty == "watch" and done:
                await self._stay_quiet()
            if self._idling and usual <= _NODE_S:
                await self._idling.sleep()

    async def _stay_quiet(self) -> None:
        """Wait longer as long as the vault has every batch: plans limit requests by the month."""
        for _ in range(self._pace.quiet_looks - 1):
            if self.verifier.sequence > self.watcher.progress[0] or (
                self._idling and self.watcher.has_waiting_entries
            ):
                return
            await asyncio.sleep(self._pace.every_s)

    async def _try(self, duty: str, step: Callable[[], Awaitable[None]]) -> bool:
        try:
            with watched_step(f"the task {duty}", CHAIN_STUCK_SECONDS):
                await self._look_twice(duty, step)
        except GasTooExpensiveError as error:
            self.unanswered.discard(duty)
            self.too_expensive[duty] = str(error)
            _log.warning("settlement_delayed", duty=duty, reason=str(error))
            return False
        except Alarm as alarm:
            known = self.alarms.get(duty)
            if known is None or str(known) != str(alarm):
                _log.error("settlement_alarm_raised", duty=duty, alarm=alarm.name, what=str(alarm))
            self.alarms[duty] = alarm
            self.unanswered.discard(duty)
            return False
        except (ChainError, ClientError, SignerError) as error:
            # There was no answer, so an active alarm stays.
            self.troubles[duty] += 1
            self.unanswered.add(duty)
            _log.warning("settlement_delayed", duty=duty, reason=str(error))
            return False
        self.unanswered.discard(duty)
        self.too_expensive.pop(duty, None)
        self._doubted.discard(duty)
        ended = self.alarms.pop(duty, None)
        if ended is not None:
            _log.info("settlement_alarm_ended", duty=duty, alarm=ended.name)
        return True

    async def _look_twice(self, duty: str, step: Callable[[], Awaitable[None]]) -> None:
        """Run a step, and raise an alarm only if two checks find it.

        The previous check counts, or another one at once. A chain node that is just writing a block
        may answer with parts of the next one: anvil does, even for a request by block hash. A check
        without an answer does not count.
        """
        try:
            await step()
        except Alarm as alarm:
            if alarm.is_certain or duty in self._doubted:
                raise
            self._doubted.add(duty)
            self._chain.clear()
            await step()
