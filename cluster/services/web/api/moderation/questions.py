"""Operations with which moderators run questions."""

import asyncio
import re
from functools import partial
from typing import Final

import msgspec

from quorumbook.cluster.runtime.catalogue.moderation_tables import requests_about
from quorumbook.cluster.runtime.catalogue.questions import (
    NewQuestion,
    QuestionEdit,
    QuestionPart,
    QuestionResult,
    has_parts,
    subject_of,
    texts_subject,
)
from quorumbook.cluster.runtime.catalogue.tables import write_picture
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.web.api.moderation.requests import (
    ModerationRequest,
    find_event,
    require_moderator,
    submit,
)
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.settings.site.pictures import small_picture
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.node.domain.limits import Limit

operations: Final = Operations("Moderators")
_ONE: Final = "/v1/moderation/questions/{event:int}"
_CONTROL: Final = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")


class NewPicture(msgspec.Struct, forbid_unknown_fields=True):
    """A PNG, JPEG, GIF or WebP file of up to 190 KiB, in base64."""

    content: bytes


class StoredPicture(msgspec.Struct, frozen=True):
    """The name with which a question takes the picture."""

    picture: str


@operations.post("/v1/moderation/questions", for_play_money=True)
async def ask_question(call: Call, body: NewQuestion) -> ModerationRequest:
    """Ask a question. Once it is done, its `subject` names the new event."""
    await require_moderator(call)
    await _check(call, body, body.answers)
    if len(body.answers) == 1:
        raise invalid("answers", "give at least two answers, or none for yes or no")
    if body.answers and body.chance != NewQuestion("").chance:
        raise invalid("chance", "only a question for yes or no has a starting chance")
    if body.challenge_seconds is not msgspec.UNSET:
        status = await call.services.exchange.client.queries.status()
        if body.challenge_seconds < (least := status.limits[Limit.CHALLENGE_SECONDS]):
            raise invalid(
                "challenge_seconds",
                f"the time to correct a result must be at least {least} seconds on this exchange",
            )
    return await submit(call, "ask", "", {"body": msgspec.to_builtins(body)})


@operations.post(f"{_ONE}/edit", for_play_money=True)
async def edit_question(call: Call, body: QuestionEdit) -> ModerationRequest:
    """Change a question's texts, picture or closing time. Its history shows the change."""
    await require_moderator(call)
    await _check(call, body, [one.title for one in body.answers])
    return await _submit(call, "edit", body)


@operations.post(f"{_ONE}/close", for_play_money=True)
async def close_question(call: Call, body: QuestionPart) -> ModerationRequest:
    """End betting permanently."""
    return await _submit(call, "close", body)


@operations.post(f"{_ONE}/resolve", for_play_money=True)
async def resolve_question(call: Call, body: QuestionResult) -> ModerationRequest:
    """End betting, and propose the result. It is paid after the challenge window."""
    return await _submit(call, "resolve", body)


@operations.post(f"{_ONE}/correct", for_play_money=True)
async def correct_question(call: Call, body: QuestionResult) -> ModerationRequest:
    """Replace a result that is not paid yet. The challenge window starts again."""
    return await _submit(call, "correct", body)


@operations.post(f"{_ONE}/cancel", for_play_money=True)
async def cancel_question(call: Call, body: QuestionPart) -> ModerationRequest:
    """Cancel a question, also a paid one. The request waits until all bets are refunded."""
    return await _submit(call, "cancel", body)


@operations.post("/v1/moderation/pictures", for_play_money=True)
async def store_picture(call: Call, body: NewPicture) -> StoredPicture:
    """Store a small copy of a picture, without its metadata."""
    await require_moderator(call)
    try:
        small = await asyncio.to_thread(small_picture, body.content)
    except ValueError as error:
        raise invalid("content", str(error)) from error
    return StoredPicture(await call.services.store.write(partial(write_picture, content=small)))


async def _submit(
    call: Call, action: str, body: QuestionEdit | QuestionPart | QuestionResult
) -> ModerationRequest:
    await require_moderator(call)
    services = call.services
    event = await find_event(services, str(call.path["event"]))
    subject = texts_subject(event.number)
    if not isinstance(body, QuestionEdit):
        if has_parts(event) and not body.market:
            raise invalid("market", "each market of this event has its own result: name one")
        subject = subject_of(event, body.market)
    cancels = await services.store.read(partial(requests_about, subject=subject, action="cancel"))
    if action != "cancel" and any(one.state == "waiting" for one in cancels):
        raise Problem(409, "question_cancelled", "this question is cancelled")
    fields = msgspec.to_builtins(body)
    seen_at = fields.pop("seen_at", None)
    arguments = {"event": event.number, "name": event.name, "body": fields}
    return await submit(call, action, subject, arguments, seen_at)


async def _check(call: Call, body: NewQuestion | QuestionEdit, answers: list[str]) -> None:
    texts = {"title": body.title, "description": body.description, "category": body.category}
    for field, text in (texts | {"answers": "".join(answers)}).items():
        if _CONTROL.search(text or ""):
            raise invalid(field, f"remove the control character from the {field}")
    if body.title is not None and not name_key(body.title):
        raise invalid("title", "write a question")
    if not all(map(name_key, answers)):
        raise invalid("answers", "an answer is empty")
    if len(set(map(name_key, answers))) < len(answers):
        raise invalid("answers", "two answers are the same")
    if body.picture and not await call.services.catalogue.picture(body.picture):
        raise invalid("picture", "there is no such picture: choose it again")
