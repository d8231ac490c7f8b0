"""Operations with which members check what moderators have done."""

from collections.abc import Sequence
from functools import partial
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import Transaction
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import Request, Role
from quorumbook.cluster.runtime.catalogue.questions import (
    all_subjects,
    has_parts,
    is_about,
    subject_of,
    texts_subject,
)
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.web.api.moderation.requests import (
    EditedField,
    find_event,
    person_name,
)
from quorumbook.cluster.services.web.api.routes.play import require_play_money
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Cache, Call, Operations
from quorumbook.cluster.services.web.transport.fairness.long_work import parts_of
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.users.members.bettors import count_bettors
from quorumbook.cluster.services.web.users.members.changes import left_of_gift
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.order_views import Outcome

operations: Final = Operations("Play money")
PAGE: Final = 20
_EVENTS_AT_ONCE: Final = 6


class RecordQuery(msgspec.Struct, frozen=True):
    """Which page of 20 entries."""

    cursor: Annotated[int, Meta(ge=0, description="`next_cursor` of the page before")] | None = None


class HeldShares(msgspec.Struct, frozen=True):
    """Shares of a moderator and of their agents together."""

    market: int
    outcome: Outcome
    shares: str


class QuestionTerms(msgspec.Struct, frozen=True):
    """What a question was asked with. Bettors can win up to `liquidity` for each answer."""

    chance: int
    liquidity: int
    challenge_seconds: int


class QuestionAction(msgspec.Struct, frozen=True):
    """What a moderator did: `ask`, `edit`, `close`, `resolve`, `correct`, `cancel` or `suspend`.

    `suspend` stops the unpaid result of a dismissed moderator. `market` is set if the action was
    about one market of several. `winner` is the market whose YES wins, or 0 for NO. `held` is what
    the moderator held then; it is null for `ask`, and for actions of version 0.5.0. `returned` is
    the moderator's own loss that a cancellation has refunded, and `kept` the gains that it could
    not take back. `is_complete` is false for an action that has only begun, or has failed halfway.
    """

    time: int
    by: str
    action: str
    market: int | None
    winner: int | None
    changes: list[EditedField]
    hides_earlier: bool
    held: list[HeldShares] | None
    returned: str | None
    kept: str | None
    terms: QuestionTerms | None
    is_complete: bool


class QuestionsQuery(msgspec.Struct, frozen=True):
    """Up to 24 events, with commas between their numbers."""

    events: Annotated[str, Meta(pattern="^[0-9]{1,9}(,[0-9]{1,9}){0,23}$")]


class QuestionPeople(msgspec.Struct, frozen=True):
    """Who asked a question, and how many members have bet on it.

    `asked_by` is null for an event of a markets file. The count stops after 500 positions, and
    `has_more` is then true.
    """

    event: int
    asked_by: str | None
    bettors: int
    has_more: bool


class Gift(msgspec.Struct, frozen=True):
    """Play money that a moderator gave to a member."""

    time: int
    by: str
    to: str
    amount: str
    taken_back: str


class Moderator(msgspec.Struct, frozen=True):
    """A moderator or a founder. `name` is null until they choose one."""

    account: int
    name: str | None
    role: Role


class Ban(msgspec.Struct, frozen=True):
    """A ban, or its end. A ban hides the member's name, which may have been its cause."""

    time: int
    by: str
    member: str
    action: Literal["ban", "unban"]


@operations.get("/v1/play/questions", for_play_money=True, cache=Cache())
async def list_question_people(call: Call, query: QuestionsQuery) -> Page[QuestionPeople]:
    """List who asked some questions, and how many members have bet on each."""
    services, numbers = call.services, sorted({*map(int, query.events.split(","))})
    await require_play_money(services)
    await services.load(Kind.EVENT, numbers)
    known = services.markets
    events = [(known.events[one], [*known.of_event[one]]) for one in numbers if one in known.events]
    found = []
    async for some in parts_of(events, _EVENTS_AT_ONCE):
        found += await services.play.read(partial(_people, services, some))
    return Page(found)


@operations.get("/v1/play/questions/{event}/history", for_play_money=True, cache=Cache())
async def list_question_history(call: Call, query: RecordQuery) -> Page[QuestionAction]:
    """List what moderators did to a question, the newest first.

    A page can be short or empty although there are more: go on until `next_cursor` is null.
    """
    services = call.services
    await require_play_money(services)
    event = await find_event(services, call.path["event"])
    numbers = services.markets.of_event[event.number]
    subjects = all_subjects(event, numbers)
    titles = {name_key(services.catalogue.title(services.markets.markets[one])) for one in numbers}

    def read(transaction: Transaction) -> Page[QuestionAction]:
        found = tables.page_of_requests(transaction, PAGE + 1, query.cursor, subjects=subjects)
        hidden_ns = tables.last_hiding_ns(transaction, texts_subject(event.number))
        actions = [
            _action(
                one,
                person_name(services, transaction, one.asked_by),
                _changes(one, hidden_ns, titles),
                has_parts=has_parts(event),
            )
            for one in found[:PAGE]
            if is_about(one, event) and one.progress.keys() & {"summary", "held"}
        ]
        return Page(actions, _next_cursor(found))

    return await services.store.read(read)


@operations.get("/v1/play/moderators", Access.READ, for_play_money=True)
async def list_moderators(call: Call) -> Page[Moderator]:
    """List who moderates.

    The founders are first.
    """
    await _require_member(call)
    owners = call.services.owners
    await owners.current()

    def read(transaction: Transaction) -> list[Moderator]:
        query = "SELECT name FROM web_leaderboard WHERE address = ?"
        return [
            Moderator(account, (transaction.row(query, (address,)) or (None,))[0], role)
            for address, role in tables.all_moderators(transaction).items()
            if (account := owners.last_account_of(address))
        ]

    found = await call.services.store.read(read)
    return Page(sorted(found, key=lambda one: (one.role != "founder", one.account)))


@operations.get("/v1/play/bans", Access.READ, for_play_money=True)
async def list_bans(call: Call, query: RecordQuery) -> Page[Ban]:
    """List bans, and their ends.

    The newest is first.
    """
    await _require_member(call)

    def read(transaction: Transaction) -> Page[Ban]:
        name = partial(person_name, call.services, transaction)
        found = tables.page_of_requests(
            transaction, PAGE + 1, query.cursor, actions=["ban", "unban"]
        )
        bans = [
            Ban(
                time=one.asked_ns // MS,
                by=name(one.asked_by),
                member=name(bytes.fromhex(one.arguments["address"])),
                action="ban" if one.action == "ban" else "unban",
            )
            for one in found[:PAGE]
        ]
        return Page(bans, _next_cursor(found))

    return await call.services.store.read(read)


@operations.get("/v1/play/gifts", Access.READ, for_play_money=True)
async def list_gifts(call: Call, query: RecordQuery) -> Page[Gift]:
    """List the play money that moderators have given to members, the newest first."""
    await _require_member(call)

    def read(transaction: Transaction) -> Page[Gift]:
        name = partial(person_name, call.services, transaction)
        found = tables.page_of_requests(transaction, PAGE + 1, query.cursor, actions=["give"])
        gifts = [
            Gift(
                time=one.asked_ns // MS,
                by=name(one.asked_by),
                to=name(bytes.fromhex(one.arguments["address"])),
                amount=money_text(one.arguments["amount"]),
                taken_back=money_text(one.arguments["amount"] - left_of_gift(transaction, one)),
            )
            for one in found[:PAGE]
            if one.state == "done"
        ]
        return Page(gifts, _next_cursor(found))

    return await call.services.store.read(read)


async def _require_member(call: Call) -> None:
    await require_play_money(call.services)
    _ = call.account  # Raises Problem for a wallet that has not joined.
    privacy = call.services.privacy
    if await privacy.is_closed() and not privacy.is_member(call.caller):
        raise privacy.refusal()


def _next_cursor(found: list[Request]) -> str | None:
    return str(found[PAGE - 1].asked_ns) if len(found) > PAGE else None


def _people(
    services: Services, events: Sequence[tuple[EventRecord, list[int]]], transaction: Transaction
) -> list[QuestionPeople]:
    found = []
    for event, markets in events:
        askers = (
            person_name(services, transaction, one.asked_by, is_short=True)
            for one in tables.requests_about(transaction, subject_of(event), "ask")
            if is_about(one, event)
        )
        bettors = count_bettors(transaction, markets)
        found.append(QuestionPeople(event.number, next(askers, None), *bettors))
    return found


def _action(
    request: Request, by: str, changes: list[EditedField], *, has_parts: bool
) -> QuestionAction:
    body, progress = request.arguments["body"], request.progress
    held = [
        HeldShares(market, Outcome(outcome), shares_text(lots))
        for market, outcome, lots in progress.get("held", ())
    ]
    return QuestionAction(
        time=request.asked_ns // MS,
        by=by,
        action=request.action,
        market=body.get("market") if has_parts else None,
        winner=body.get("winner"),
        changes=changes,
        hides_earlier=body.get("hide_earlier", False),
        held=held if "held" in progress else None,
        returned=money_text(progress["returned"]) if "returned" in progress else None,
        kept=money_text(progress["kept"]) if progress.get("kept") else None,
        terms=msgspec.convert(body, QuestionTerms) if request.action == "ask" else None,
        is_complete="summary" in progress and request.state != "failed",
    )


def _changes(edit: Request, hidden_ns: int, titles: set[str]) -> list[EditedField]:
    """Return what an edit changed, without the texts that the edit at `hidden_ns` has hidden.

    A text that is one of today's `titles` is public anyway. So hiding cannot cover up a swap.
    """

    def shown(text: str, *, is_hidden: bool) -> str | None:
        return None if is_hidden and name_key(text) not in titles else text

    return [
        EditedField(**one)
        if one["field"] == "closes_at"
        else EditedField(
            one["field"],
            shown(one["before"], is_hidden=edit.asked_ns <= hidden_ns),
            shown(one["after"], is_hidden=edit.asked_ns < hidden_ns),
            one.get("market"),
        )
        for one in edit.progress.get("changes", ())
    ]
