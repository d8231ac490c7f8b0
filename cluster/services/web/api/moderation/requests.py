"""Who may moderate, and how an operation passes a request to the granter."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import Annotated, Any, Final, Literal

import msgspec
from blake3 import blake3
from msgspec import Meta

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue.member_tables import state_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER, Request, Role, State
from quorumbook.cluster.runtime.catalogue.questions import (
    NewQuestion,
    Number,
    all_subjects,
    texts_subject,
)
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.services.web.api.routes.play import require_play_money
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.api.trading.acting import is_stopped
from quorumbook.cluster.services.web.transport.http.problems import (
    UNKNOWN,
    Problem,
    invalid,
    not_found,
)
from quorumbook.cluster.services.web.users.members.allowances import (
    require_liquidity_allowed,
    require_refund_allowed,
)
from quorumbook.cluster.services.web.users.members.changes import left_of_gift
from quorumbook.cluster.services.web.users.members.dismissal import require_rights

operations: Final = Operations("Moderators")
ANSWER_SECONDS: Final = 5.0
_LOOK_SECONDS: Final = 0.1
_SHOWN: Final = 100


class OwnRole(msgspec.Struct, frozen=True):
    """A `founder` may also appoint moderators. An API key is always a `member`."""

    role: Role


class EditedField(msgspec.Struct, frozen=True):
    """What an edit has changed. `closes_at` is in milliseconds. A hidden text is null."""

    field: Literal["title", "answer", "description", "category", "picture", "closes_at"]
    before: str | None
    after: str | None
    market: int | None = None


class ModerationRequest(msgspec.Struct, frozen=True):
    """An action of a moderator. `reason` says why it has failed, or what it waits for.

    `member` names the member whom it is about, if any, and `title` the question or the season.
    `is_own` says whether the caller did it.
    """

    id: str
    asked_at: int
    asked_by: str
    action: str
    subject: str
    state: State
    reason: str
    summary: str
    member: str | None = None
    changes: tuple[EditedField, ...] = ()
    can_take_back: bool = False
    is_own: bool = False
    title: str | None = None


class ModerationRequests(msgspec.Struct, frozen=True):
    """A page of actions, the newest first. `next_cursor` is null on the last page."""

    data: list[ModerationRequest]
    next_cursor: str | None = None


class SubjectQuery(msgspec.Struct):
    """Which page. A `subject` such as `account 8`, an `event` or an `action` narrows the list.

    `action` may name several, with commas between them.
    """

    subject: Annotated[str, Meta(pattern="^[a-z0-9 ]{0,60}$")] = ""
    event: Number = 0
    action: Annotated[str, Meta(pattern="^[a-z_,]{0,100}$")] = ""
    cursor: Annotated[int, Meta(ge=0)] | None = None
    limit: Annotated[int, Meta(ge=1, le=_SHOWN)] = _SHOWN


@operations.get("/v1/moderation", Access.READ, for_play_money=True)
async def get_own_role(call: Call) -> OwnRole:
    """Get whether this login may moderate. Needs play money."""
    await require_play_money(call.services)
    caller = call.caller
    if caller.access is Access.OPERATOR:
        return OwnRole("founder")
    role_of = partial(tables.role_of, address=caller.address)
    role = await call.services.store.read(role_of) if caller.session else "member"
    return OwnRole("member" if role == "member" or await is_stopped(call) else role)


@operations.get("/v1/moderation/requests", Access.TRADE, for_play_money=True)
async def list_moderation_requests(call: Call, query: SubjectQuery) -> ModerationRequests:
    """List who did what, the newest first."""
    await require_moderator(call)
    services, subjects = call.services, [query.subject] if query.subject else []
    if query.event:
        if subjects:
            raise invalid("event", "give an event or a subject, not both")
        event = await find_event(services, str(query.event))
        subjects = all_subjects(event, services.markets.of_event[event.number])

    def read(transaction: Transaction) -> ModerationRequests:
        actions = query.action.split(",") if query.action else []
        found = tables.page_of_requests(
            transaction, query.limit + 1, query.cursor, subjects=subjects, actions=actions
        )
        page = found[: query.limit]
        shown = [one for one in page if not (subjects and _is_of_lost_event(call, one))]
        cursor = str(page[-1].asked_ns) if len(found) > len(page) else None
        return ModerationRequests([_view(call, transaction, one) for one in shown], cursor)

    return await services.store.read(read)


@operations.get("/v1/moderation/requests/{id}", Access.TRADE, for_play_money=True)
async def get_moderation_request(call: Call) -> ModerationRequest:
    """Get an action, to learn whether it still waits."""
    await require_moderator(call)
    return await _read(call, call.path["id"])


async def find_event(services: Services, name: str) -> EventRecord:
    """Return the event with a number or a slug. Raises Problem."""
    event = services.markets.events.get(await services.find(Kind.EVENT, name))
    if event is None:
        raise not_found("question")
    return event


def person_name(
    services: Services,
    transaction: Transaction,
    address: bytes,
    *,
    is_short: bool = False,
    names_banned: bool = False,
) -> str:
    """Return "Mona (account 8)", or in short "Mona". The number stays when the name changes.

    A ban hides the name from members. `names_banned` shows it, for moderators.
    """
    if address == FOUNDER:
        return "the founder"
    account = f"account {services.owners.last_account_of(address)}"
    row = transaction.row("SELECT name FROM web_leaderboard WHERE address = ?", (address,))
    if row is None or not (names_banned or state_of(transaction, address) == "active"):
        return account
    return str(row[0]) if is_short else f"{row[0]} ({account})"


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
    call: Call, action: str, subject: str, arguments: Mapping[str, Any], seen_at: int | None = None
) -> ModerationRequest:
    """Store a moderator's request once for each idempotency key, and wait a little for its end.

    Raises Problem if the caller is no moderator, if a colleague has acted on the question after
    `seen_at`, or if the request fails in that time.
    """
    who = await require_moderator(call)
    request_id = request_id_of(call, who)

    def add(transaction: Transaction) -> str:
        require_rights(transaction, who)
        if not tables.find_request(transaction, request_id):
            if action == "ask":
                question = msgspec.convert(arguments["body"], NewQuestion)
                require_liquidity_allowed(transaction, who, question)
            if action == "cancel":
                require_refund_allowed(transaction, who)
            if seen_at is not None:
                subjects = [subject, texts_subject(arguments["event"])]
                _require_nothing_newer(call, transaction, subjects, seen_at)
        one = tables.add_request(
            transaction, who, action, subject, arguments, request_id=request_id
        )
        same = (action, subject or one.subject, msgspec.json.decode(msgspec.json.encode(arguments)))
        if (one.action, one.subject, one.arguments) != same:
            raise Problem(422, "idempotency_key_reused", "this key was used for another request")
        return one.id

    return await outcome_of(call, await call.services.play.write(add))


def _require_nothing_newer(
    call: Call, transaction: Transaction, subjects: list[str], seen_at: int
) -> None:
    for one in tables.page_of_requests(transaction, _SHOWN, subjects=subjects):
        is_news = one.asked_ns // 10**6 > seen_at and not _is_of_lost_event(call, one)
        if is_news and one.state != "failed" and one.asked_by != (call.caller.address or FOUNDER):
            news = _view(call, transaction, one)
            what = news.summary or f"asked to {one.action} this question"
            raise Problem(409, "changed_meanwhile", f"meanwhile, {news.asked_by} {what}")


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
        call.services.catalogue.expire()
        # No ticker reports a changed proposal or closing time.
        for market in markets.of_event.get(int(found.subject.split()[1]), ()):
            markets.invalidate(market)
    return found


def _is_of_lost_event(call: Call, one: Request) -> bool:
    """Return whether a restore has given the number of a request's event to another."""
    event = call.services.markets.events.get(one.arguments.get("event", 0))
    return event is not None and event.name != one.arguments["name"]


def _view(call: Call, transaction: Transaction, one: Request) -> ModerationRequest:
    name = partial(person_name, call.services, transaction, names_banned=True)
    summary, member = (one.arguments | one.progress).get("summary", ""), None
    if one.subject.startswith("account "):
        address = bytes.fromhex(one.arguments.get("address", ""))
        address = address or call.services.owners.last_address_of(int(one.subject.split()[1]))
        member = name(address) if address else one.subject
        summary = summary.replace(one.subject, member)
    return ModerationRequest(
        one.id,
        one.asked_ns // 10**6,
        name(one.asked_by),
        one.action,
        one.subject,
        one.state,
        one.reason,
        summary,
        member,
        changes=tuple(EditedField(**change) for change in one.progress.get("changes", ())),
        can_take_back=left_of_gift(transaction, one) > 0,
        is_own=one.asked_by == (call.caller.address or FOUNDER),
        title=_title(call, one),
    )


def _title(call: Call, request: Request) -> str | None:
    """Return the title of the question or the season that a request is about, if it is known."""
    if request.subject.startswith("season "):
        return str(request.arguments["name"])
    if request.action == "ask":
        return str(request.arguments["body"]["title"])
    event = call.services.markets.events.get(request.arguments.get("event", 0))
    if event is None or _is_of_lost_event(call, request):
        return None
    return call.services.catalogue.title(event)
