"""The process that sends webhooks."""

import asyncio
from collections.abc import Sequence
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Final

import structlog

from quorumbook.client.history.database import Database, DatabaseError
from quorumbook.client.history.schema import check_recorded
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.services.webhooks.collecting import collect, require_current
from quorumbook.cluster.services.webhooks.metrics import WebhookStatus
from quorumbook.cluster.services.webhooks.queues import open_queues
from quorumbook.cluster.services.webhooks.sending import LOOK_SECONDS, Sender
from quorumbook.cluster.services.webhooks.settings import FOLDER, WebhookSettings, load_webhooks
from quorumbook.cluster.services.webhooks.signing import read_secrets

RETRY_SECONDS: Final = 1.0
_log = structlog.get_logger()


async def run_webhooks(data: Path, history: Database, metrics: Address | None) -> None:
    """Send webhooks until SIGTERM or SIGINT.

    Raises ConfigError, KeyReadError, DatabaseError, DeploymentError and OSError.
    """
    folder, settings = data / FOLDER, load_webhooks(data)
    secrets = {
        name: read_secrets(data, name, receiver.secret_version)
        for name, receiver in settings.receivers.items()
    }
    since_ns = int(settings.since.timestamp() * 1e9) if settings.since else 0
    with closing(open_queues(folder, since_ns)) as store:
        if (give_up := store.claim("sender")) is None:
            raise DeploymentError(f"another process already sends the webhooks of {folder}")
        status = WebhookStatus(settings.receivers)
        senders = [
            Sender(name, settings, secrets[name], store, status) for name in settings.receivers
        ]
        try:
            await until_stopped(
                partial(_work, history, store, settings, senders, status), status, metrics
            )
        finally:
            give_up()


async def _work(
    history: Database,
    store: Database,
    settings: WebhookSettings,
    senders: Sequence[Sender],
    status: WebhookStatus,
) -> None:
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(_keep_collecting(history, store, settings, status))
            for sender in senders:
                tasks.create_task(sender.run())
    except* DatabaseError as errors:
        raise DeploymentError(f"the queues cannot be used: {errors.exceptions[0]}") from None


async def _keep_collecting(
    history: Database, store: Database, settings: WebhookSettings, status: WebhookStatus
) -> None:
    """Outlast a history that fails, while the senders go on with what is queued."""
    while True:
        try:
            if status.failure:
                await asyncio.to_thread(check_recorded, history)
            has_more = await asyncio.to_thread(collect, history, store, settings)
            if not has_more:
                await asyncio.to_thread(require_current, history)
        except DatabaseError as error:
            if str(error) != status.failure:
                _log.warning("webhooks_not_queued", reason=str(error))
            status.failure = str(error)
            await asyncio.sleep(RETRY_SECONDS)
        else:
            status.failure = ""
            await asyncio.sleep(0 if has_more else LOOK_SECONDS)
