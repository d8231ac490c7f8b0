"""Sends one receiver's events, each until the receiver accepts it."""

import asyncio
import math
import time
from collections.abc import Callable, Sequence
from contextlib import aclosing
from decimal import Decimal
from functools import partial
from http import HTTPStatus
from typing import Final, NamedTuple

import msgspec
import structlog

from quorumbook.client.history.database import Database, Transaction
from quorumbook.cluster.services.webhooks import queues
from quorumbook.cluster.services.webhooks.metrics import WebhookStatus
from quorumbook.cluster.services.webhooks.settings import Topic, WebhookSettings, address_of
from quorumbook.cluster.services.webhooks.signing import signed_headers
from quorumbook.config.outgoing.asynchronous import Connections
from quorumbook.config.outgoing.messages import Request, RequestError, Retry, shown
from quorumbook.config.outgoing.retries import retry_after_s

LOOK_SECONDS: Final = 0.25
ANSWER_SECONDS: Final = 20.0
FIRST_PAUSE_SECONDS: Final = 1.0
LONGEST_PAUSE_SECONDS: Final = 60.0
_log = structlog.get_logger()


class _Failure(NamedTuple):
    reason: str
    pause_seconds: float = 0
    """For so long, the receiver wants no request."""


class Sender:
    """Each receiver has its own, so that a dead one delays no other."""

    def __init__(
        self,
        name: str,
        settings: WebhookSettings,
        secrets: Sequence[str],
        store: Database,
        status: WebhookStatus,
    ) -> None:
        """Send from the queue in `store`. Raises DeploymentError if the address is missing."""
        self._name, self._settings, self._secrets = name, settings, secrets
        self._url = address_of(settings, name)
        self._store = store
        self._status = status
        self._connections = Connections()

    async def run(self) -> None:
        """Send until cancelled. Raises DatabaseError if the file of the queues fails."""
        async with aclosing(self._connections):
            while True:
                if event := await self._first():
                    await (self._deliver if self._is_wanted(event) else self._drop)(event)
                else:
                    await asyncio.sleep(LOOK_SECONDS)

    def _is_wanted(self, event: queues.Waiting) -> bool:
        """Return whether today's settings choose an event, which older ones may have queued."""
        if event.type == queues.RESTORED:
            return True
        if event.type not in self._settings.receivers[self._name].events:
            return False
        if event.type != Topic.LARGE_FILL:
            return True
        return (
            Decimal(msgspec.json.decode(event.body)["data"]["shares"]) >= self._settings.large_fill
        )

    async def _drop(self, event: queues.Waiting) -> None:
        _log.info("webhook_deselected", receiver=self._name, id=event.id, type=event.type)
        skip = partial(queues.finish, receiver=self._name, event=event, state="skipped")
        await self._in_store(skip, read_only=False)

    async def _deliver(self, event: queues.Waiting) -> None:
        """Return once the event is accepted, or a skip, a restore or `resume` ends a pause."""
        pause = FIRST_PAUSE_SECONDS
        while failure := await self._attempt(event):
            reason = failure.reason
            self._status.failures[self._name] += 1
            _log.warning("webhook_failed", receiver=self._name, id=event.id, reason=reason)
            note = partial(queues.note_failure, receiver=self._name, event=event, failure=reason)
            await self._in_store(note, read_only=False)
            again_at = time.monotonic() + max(pause, failure.pause_seconds)
            while time.monotonic() < again_at:
                await asyncio.sleep(LOOK_SECONDS)
                first = await self._first()
                if first is None or first.id != event.id or not first.failure:
                    return
            pause = min(2 * pause, LONGEST_PAUSE_SECONDS)
        finish = partial(queues.finish, receiver=self._name, event=event)
        await self._in_store(finish, read_only=False)
        self._status.delivered[self._name] += 1

    async def _attempt(self, event: queues.Waiting) -> _Failure | None:
        """Send an event once. Return the failure if the receiver has not accepted it."""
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
            answer = await self._connections.fetch(request)
        except RequestError as error:
            return _Failure(f"{shown(self._url)} {error}")
        if answer.status // 100 == 2:
            return None
        reason = f"{shown(self._url)} answers with status {answer.status}"
        if answer.status == HTTPStatus.GONE:
            resume = f"`quorumbook webhooks resume {self._name}`"
            return _Failure(f"{reason}, so its queue is held until {resume}", math.inf)
        if seconds := retry_after_s(answer.headers):
            return _Failure(f"{reason}, and asks for a pause of {seconds:,.0f} s", seconds)
        return _Failure(reason)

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
