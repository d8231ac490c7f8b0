"""Sends one receiver's events, each until the receiver accepts it."""

import asyncio
import time
from collections.abc import Callable, Sequence
from contextlib import aclosing
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import Database, Transaction
from quorumbook.cluster.services.webhooks import queues
from quorumbook.cluster.services.webhooks.metrics import WebhookStatus
from quorumbook.cluster.services.webhooks.signing import signed_headers
from quorumbook.config.outgoing.asynchronous import Connections
from quorumbook.config.outgoing.messages import Request, RequestError, Retry, shown

LOOK_SECONDS: Final = 0.25
ANSWER_SECONDS: Final = 20.0
FIRST_PAUSE_SECONDS: Final = 1.0
LONGEST_PAUSE_SECONDS: Final = 60.0
_log = structlog.get_logger()


class Sender:
    """Each receiver has its own, so that a dead one delays no other."""

    def __init__(
        self, name: str, url: str, secrets: Sequence[str], store: Database, status: WebhookStatus
    ) -> None:
        """Send from the queue in `store`."""
        self._name, self._url, self._secrets = name, url, secrets
        self._store = store
        self._status = status
        self._connections = Connections()

    async def run(self) -> None:
        """Send until cancelled. Raises DatabaseError if the file of the queues fails."""
        async with aclosing(self._connections):
            while True:
                if event := await self._first():
                    await self._deliver(event)
                else:
                    await asyncio.sleep(LOOK_SECONDS)

    async def _deliver(self, event: queues.Waiting) -> None:
        """Return once the event is accepted, or a skip or a restore has taken it away."""
        pause = FIRST_PAUSE_SECONDS
        while failure := await self._attempt(event):
            self._status.failures[self._name] += 1
            _log.warning("webhook_failed", receiver=self._name, id=event.id, reason=failure)
            note = partial(queues.note_failure, receiver=self._name, event=event, failure=failure)
            await self._in_store(note, read_only=False)
            again_at = time.monotonic() + pause
            while time.monotonic() < again_at:
                await asyncio.sleep(LOOK_SECONDS)
                first = await self._first()
                if first is None or first.id != event.id:
                    return
            pause = min(2 * pause, LONGEST_PAUSE_SECONDS)
        finish = partial(queues.finish, receiver=self._name, event=event)
        await self._in_store(finish, read_only=False)
        self._status.delivered[self._name] += 1

    async def _attempt(self, event: queues.Waiting) -> str:
        """Send an event once. Return the reason if the receiver has not accepted it."""
        request = Request(
            self._url,
            "POST",
            event.body,
            signed_headers(self._secrets, event.id, event.body, int(time.time())),
            seconds=ANSWER_SECONDS,
            retry=Retry.DROPPED,
            is_idempotent=True,
        )
        try:
            status = (await self._connections.fetch(request)).status
        except RequestError as error:
            return f"{shown(self._url)} {error}"
        return "" if status // 100 == 2 else f"{shown(self._url)} answers with status {status}"

    async def _first(self) -> queues.Waiting | None:
        read = partial(queues.first_waiting, receiver=self._name)
        event = await self._in_store(read, read_only=True)
        self._status.waiting[self._name] = event.length if event else 0
        self._status.oldest_ns[self._name] = event.stamp_ns if event else 0
        return event

    async def _in_store[Found](
        self, work: Callable[[Transaction], Found], *, read_only: bool
    ) -> Found:
        def run() -> Found:
            with self._store.transaction(read_only=read_only) as transaction:
                return work(transaction)

        return await asyncio.to_thread(run)
