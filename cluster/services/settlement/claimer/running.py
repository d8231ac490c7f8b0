"""The claimer's process: it goes on through every failure of the chain's node."""

import asyncio
import threading
import time
from typing import Final

import structlog

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader, open_vault
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.cluster.runtime.service.steps import CHAIN_STUCK_SECONDS, watched_step
from quorumbook.cluster.services.settlement.claimer.claimer import Claimer
from quorumbook.cluster.services.settlement.claimer.relayer import Relayer
from quorumbook.contracts import deploy

EVERY_SECONDS: Final = 5.0
IDLE_SECONDS: Final = 45.0
"""While nothing is due. A new withdrawal is payable only after ten minutes."""
_DEVELOPMENT_EVERY_SECONDS: Final = 1.0
_RELAY_EVERY_SECONDS: Final = 0.2
_log = structlog.get_logger()


async def keep_claiming(
    claimer: Claimer, url: str, vault: str, relayer: Relayer | None = None
) -> None:
    """Claim and relay until cancelled. Raises DeploymentError if the key has power over money."""
    stopped = threading.Event()
    try:
        await asyncio.to_thread(claim_until, stopped, claimer, url, vault, relayer)
    finally:
        stopped.set()


def claim_until(
    stopped: threading.Event, claimer: Claimer, url: str, vault: str, relayer: Relayer | None = None
) -> None:
    """Do the same in this thread, until `stopped` is set."""
    while not stopped.is_set():
        try:
            with open_vault(url, vault) as reader:
                _require_powerless(reader, claimer.sender.address)
                _follow(stopped, claimer, reader, relayer)
        except deploy.FAILURES as error:
            _report(claimer, str(error))
            if relayer is not None:
                relayer.status.trouble = claimer.status.trouble
            stopped.wait(EVERY_SECONDS)


def _follow(
    stopped: threading.Event, claimer: Claimer, vault: VaultReader, relayer: Relayer | None
) -> None:
    is_development = vault.chain_id in deploy.DEVELOPMENT_CHAINS
    every = _DEVELOPMENT_EVERY_SECONDS if is_development else EVERY_SECONDS
    while not stopped.is_set():
        has_more = False
        try:
            with watched_step("a round of claims", CHAIN_STUCK_SECONDS):
                has_more = claimer.claim_due(vault, stopped.is_set)
        except ChainError as error:
            _report(claimer, str(error))
        else:
            empty = f"{claimer.sender.address} has no ETH for gas: send it some"
            _report(claimer, "" if claimer.status.balance else empty)
        pause = 0 if has_more else every
        if not (has_more or is_development or claimer.status.trouble):
            pause = max(every, min(IDLE_SECONDS, claimer.idle_seconds()))
        if relayer is None:
            stopped.wait(pause)
        else:
            _relay_for(pause, stopped, relayer, vault)


def _relay_for(
    seconds: float, stopped: threading.Event, relayer: Relayer, vault: VaultReader
) -> None:
    """Relay between two rounds of claims. Both use one account, so they share one thread."""
    end, status = time.monotonic() + seconds, relayer.status
    while True:
        try:
            if relayer.relay_due(vault):
                status.trouble = ""
        except (ChainError, *deploy.FAILURES) as error:
            if status.trouble != visible(str(error)):
                status.trouble = visible(str(error))
                _log.warning("relayer_waits", reason=status.trouble)
        if time.monotonic() >= end or stopped.wait(_RELAY_EVERY_SECONDS):
            return


def _report(claimer: Claimer, trouble: str) -> None:
    trouble = visible(trouble)
    if not trouble and claimer.status.trouble:
        _log.info("claimer_ready", address=claimer.sender.address)
    elif trouble != claimer.status.trouble:
        _log.warning("claimer_waits", reason=trouble)
    claimer.status.trouble = trouble


def _require_powerless(vault: VaultReader, address: str) -> None:
    """Refuse a key whose theft would cost more than its ETH."""
    if vault.call("guardian").lower() == address.lower():
        role = "is the vault's guardian"
    elif vault.call("keySetOf", address) == vault.call("keySet"):
        role = "signs the vault's batches"
    elif address.lower() == vault.call("accounts", 1)[0].lower():
        role = "receives the exchange's fees"
    else:
        return
    raise DeploymentError(f"{address} {role}: give the claimer a key that holds only ETH for gas")
