"""Runs the requests of moderators.

An action starts again after a crash. So it reads from the exchange what is left to do, and saves
beforehand whatever it could not read again.

The requests are also the public record of what moderators do, so no second table can disagree with
what was done.
"""

from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

import structlog

from quorumbook.client import ArgumentError, Client, ClientError, RejectedError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    REFUND_FROM,
    RESTORED,
    Request,
    State,
    update_request,
)
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output.failure import DeploymentError

DATABASE_FAILS: Final = "the database fails; the granter's log says why"
_log = structlog.get_logger()


class RequestError(Exception):
    """A request can never succeed. The moderator reads the message."""


class NotYetError(Exception):
    """A request must wait, and runs again soon. The message says what it waits for."""


class OtherGranterError(Exception):
    """Another granter has gone on with a request."""


@dataclass(slots=True)
class Job:
    """A request, a client with an operator's key, and the database."""

    client: Client
    store: Store
    request: Request

    async def save(self, **progress: Any) -> None:  # noqa: ANN401 - any JSON
        """Add to the request's progress durably. Of two granters, only one returns from this."""
        await self.update(self.request._replace(progress=self.request.progress | progress))

    async def update(self, after: Request) -> None:
        """Store a changed request. Raises OtherGranterError."""
        if not await self.store.write(partial(update_request, before=self.request, after=after)):
            raise OtherGranterError
        self.request = after


Action = Callable[[Job], Awaitable[None]]


async def run_requests(
    client: Client, store: Store, requests: list[Request], actions: Mapping[str, Action]
) -> None:
    """Run each request, unless an earlier one of its subject waits.

    Raises ClientError and DatabaseError; the request then still waits.
    """
    waiting: set[str] = set()
    for request in requests:
        if request.subject in waiting:
            continue
        job = Job(client, store, request)
        with suppress(OtherGranterError):
            state, reason = await _run(job, actions)
            if (state, reason) != (request.state, request.reason):
                await job.update(job.request._replace(state=state, reason=reason))
                _log.info("request_ran", id=request.id, action=request.action, state=state)
        if job.request.state == "waiting" and request.subject:
            waiting.add(request.subject)


async def _run(job: Job, actions: Mapping[str, Action]) -> tuple[State, str]:
    if job.request.action not in actions:
        return "failed", "the granter does not know this action: upgrade it"
    progress = job.request.progress
    planned_at = REFUND_FROM not in progress and progress.get("after_index")  # Of a payment.
    if planned_at and planned_at > (await job.client.queries.status(linearizable=True)).log_index:
        return "failed", RESTORED
    try:
        await actions[job.request.action](job)
    except NotYetError as error:
        return "waiting", str(error)
    except RejectedError as error:
        return "waiting" if error.wait_ns else "failed", error.explanation
    except (RequestError, DeploymentError, ArgumentError) as error:
        return "failed", str(error)
    except DatabaseError as error:  # It may concern only this request, such as a slow query.
        if job.request.reason != DATABASE_FAILS:
            _log.warning("request_waits", id=job.request.id, reason=str(error))
        return "waiting", DATABASE_FAILS
    except ClientError, OtherGranterError:
        raise
    except Exception:  # noqa: BLE001 - one bad row must not keep everybody from their grants
        _log.exception("request_failed", id=job.request.id, action=job.request.action)
        return "failed", "the granter made a mistake; it is in its log"
    return "done", ""
