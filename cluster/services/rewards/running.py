"""The payer's process: it goes on through every failure of database, chain and nodes."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Final, Protocol

import structlog

from quorumbook.client import ClientError
from quorumbook.client.history.database import Transaction, open_database
from quorumbook.client.history.source import require_loaded
from quorumbook.cluster.runtime.catalogue.migrations import has_group
from quorumbook.cluster.runtime.catalogue.reward_earnings import total_due
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.runtime.service.steps import CHAIN_STUCK_SECONDS, watched_step
from quorumbook.cluster.services.rewards.calculator import Calculator
from quorumbook.cluster.services.rewards.status import PayerStatus

EVERY_SECONDS: Final = 5.0
_log = structlog.get_logger()


class Payer(Protocol):
    """Pays in a vault, or with play money."""

    async def pay_due(self) -> bool:
        """Pay some owners; return whether to go on at once."""

    async def close(self) -> None:
        """Close its connections."""


async def run_payer(
    database: str,
    make_payer: Callable[[Store, PayerStatus], Payer],
    maker_file: Path,
    metrics: tuple[str, int] | None,
) -> None:
    """Calculate and pay until SIGTERM or SIGINT. Raises DeploymentError, DatabaseError."""
    status = PayerStatus()
    with closing(Store(open_database(database))) as store:
        calculator, payer = Calculator(store.database, maker_file), make_payer(store, status)

        async def calculate() -> bool:
            await asyncio.to_thread(calculator.catch_up)
            status.calculated_ns, status.due = calculator.until_ns, await store.read(_due)
            return False

        async def pay() -> bool:
            await store.read(require_loaded)
            return await payer.pay_due()

        async def work() -> None:
            await asyncio.gather(
                _repeat("calculating", calculate, status), _repeat("paying", pay, status)
            )

        try:
            await until_stopped(work, status, metrics)
        finally:
            calculator.stopped.set()
            with suppress(ClientError):
                await payer.close()


def _due(transaction: Transaction) -> int:
    return total_due(transaction)[1] if has_group(transaction, "web_rewards") else 0


async def _repeat(name: str, step: Callable[[], Awaitable[bool]], status: PayerStatus) -> None:
    while True:
        has_more, failure = False, ""
        try:
            with watched_step(f"the task {name}", CHAIN_STUCK_SECONDS):
                has_more = await step()
        except (ClientError, ChainError) as error:
            failure = visible(str(error))
        if failure and failure != status.failures[name]:
            _log.warning("payer_waits", reason=failure)
        status.failures[name] = failure
        await asyncio.sleep(0 if has_more else 1 if failure else EVERY_SECONDS)
