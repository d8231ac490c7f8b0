"""Who may moderate, and how an operation passes a request to the granter."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import Annotated, Any, Final

import msgspec
from blake3 import blake3
from msgspec import Meta

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.catalogue import moderation_tables as tables
from quorumbook.cluster.catalogue.moderation_tables import FOUNDER, Request, Role, State
from quorumbook.cluster.web.http.problems import UNKNOWN, Problem, not_found
from quorumbook.cluster.web.routes.play import require_play_money
from quorumbook.cluster.web.serving.operations import Access, Call, Operations
from quorumbook.cluster.web.trading.acting import is_stopped

operations: Final = Operations("Moderators")
ANSWER_SECONDS: Final = 5.0
_LOOK_SECONDS: Final = 0.1
_SHOWN: Final = 100


class OwnRole(msgspec.Struct, frozen=True):
    """A `founder` may also appoint moderators. An API key is always a `member`."""

    role: Role


class ModerationRequest(msgspec.Struct, frozen=True):
    """An action of a moderator. `reason` says why it has failed, or what it waits for."""

    id: str
    asked_at: int
    asked_by: str
    action: str
    subject: str
    state: State
    reason: str
    summary: str


class ModerationRequests(msgspec.Struct, frozen=True):
    """The newest actions, the newest first."""

    data: list[ModerationRequest]


class SubjectQuery(msgspec.Struct):
    """Only the actions about this, such as `event 7`."""

    subject: Annotated[str, Meta(pattern="^[a-z0-9 ]{0,60}$")] = ""


@operations.get("/v1/moderation", Access.READ)
async def get_own_role(call: Call) -> OwnRole:
    """Get whether this login may moderate. Only on an exchange with play money."""
    await require_play_money(call.services)
    caller = call.caller
    if caller.access is Access.OPERATOR:
        return OwnRole("founder")
    role_of = partial(tables.role_of, address=caller.address)
    role = await call.services.store.read(role_of) if caller.session else "member"
    return OwnRole("member" if role == "member" or await is_stopped(call) else role)


@operations.get("/v1/moderation/requests", Access.TRADE)
async def list_moderation_requests(call: Call, query: SubjectQuery) -> ModerationRequests:
    """List who did what: the last 100 actions."""
    await require_moderator(call)

    def read(transaction: Transaction) -> list[ModerationRequest]:
        found = tables.last_requests(transaction, _SHOWN, query.subject)
        if query.subject:
            found = [one for one in found if not _is_of_lost_event(call, one)]
        return [_view(call, transaction, one) for one in found]

    return ModerationRequests(await call.services.store.read(read))


@operations.get("/v1/moderation/requests/{id}", Access.TRADE)
async def get_moderation_request(call: Call) -> ModerationRequest:
    """Get an action, to learn whether it still waits."""
    await require_moderator(call)
    return await _read(call, call.path["id"])


async def require_moderator(call: Call) -> bytes:
    """Return the wallet of a moderator, or FOUNDER. Raises Problem for others and real money."""
    if (await get_own_role(call)).role == "member":
        raise Problem(403, "moderator_required", "only a moderator's login may do this")
    return call.caller.address or FOUNDER


async def require_founder(call: Call) -> bytes:
    """Do the same for a founder."""
    if (await get_own_role(call)).role != "founder":
        raise Problem(403, "founder_required", "only the founder may do this")
    return call.caller.address or FOUNDER


async def submit(
    call: Call, action: str, subject: str, arguments: Mapping[str, Any]
) -> ModerationRequest:
    """Store a moderator's request once for each idempotency key, and wait a little for its end.

    Raises Problem if the caller is no moderator, or if the request fails in that time.
    """
    who = await require_moderator(call)
    request_id = request_id_of(call, who)

    def add(transaction: Transaction) -> str:
        one = tables.add_request(
            transaction, who, action, subject, arguments, request_id=request_id
        )
        same = (action, subject or one.subject, msgspec.json.decode(msgspec.json.encode(arguments)))
        if (one.action, one.subject, one.arguments) != same:
            raise Problem(422, "idempotency_key_reused", "this key was used for another request")
        return one.id

    return await outcome_of(call, await call.services.store.write(add))


def request_id_of(call: Call, who: bytes) -> str:
    """Return the same id for each retry of a call; "" if it has no idempotency key."""
    key = call.idempotency_key
    return key and blake3(f"{who.hex()} {key}".encode()).hexdigest(length=16)


async def outcome_of(call: Call, request_id: str) -> ModerationRequest:
    """Wait a little for the end of a stored request. Raises Problem if it has failed."""
    try:
        found = await _read(call, request_id)
    except DatabaseError as error:
        message = "the database does not answer: repeat the request with the same idempotency key"
        raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from error
    with suppress(TimeoutError, DatabaseError):  # It is stored, so it will run.
        async with asyncio.timeout(ANSWER_SECONDS):
            while found.state == "waiting" and not found.reason:
                await asyncio.sleep(_LOOK_SECONDS)
                found = await _read(call, found.id)
    if found.state == "failed":
        raise Problem(422, "request_failed", found.reason)
    return found


async def _read(call: Call, request_id: str) -> ModerationRequest:
    def read(transaction: Transaction) -> ModerationRequest:
        found = tables.find_request(transaction, transaction.storable(request_id))
        if found is None:
            raise not_found("request")
        return _view(call, transaction, found)

    found, markets = await call.services.store.read(read), call.services.markets
    if found.summary and found.subject.startswith("event "):
        # No ticker reports a changed proposal or closing time.
        for market in markets.of_event.get(int(found.subject.split()[1]), ()):
            markets.invalidate(market)
    return found


def _is_of_lost_event(call: Call, one: Request) -> bool:
    """Return whether a restore has given the number of a request's event to another."""
    event = call.services.markets.events.get(one.arguments.get("event", 0))
    return event is not None and event.name != one.arguments["name"]


def _view(call: Call, transaction: Transaction, one: Request) -> ModerationRequest:
    who = "the founder"
    if one.asked_by != FOUNDER:
        who = f"account {call.services.owners.last_account_of(one.asked_by)}"
        query = "SELECT name FROM web_leaderboard WHERE address = ?"
        if row := transaction.row(query, (one.asked_by,)):
            who = f"{row[0]} ({who})"
    asked_at = one.asked_ns // 10**6
    summary = (one.arguments | one.progress).get("summary", "")
    return ModerationRequest(
        one.id, asked_at, who, one.action, one.subject, one.state, one.reason, summary
    )
