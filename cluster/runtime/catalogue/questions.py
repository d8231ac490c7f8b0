"""What moderators ask for about questions. The web process writes it, and the granter reads it."""

import re
from collections.abc import Iterable
from typing import Annotated, Final

import msgspec
from msgspec import UNSET, Meta, UnsetType

from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue.moderation_tables import Request
from quorumbook.cluster.runtime.parsing.titles import TITLE_CHARACTERS_MAX
from quorumbook.node.domain.identifiers import NAME_SIZE

ANSWERS_MAX: Final = 20
CHALLENGE_SECONDS_MAX: Final = 30 * 86_400
USUAL_CHALLENGE_SECONDS: Final = 300
_NAME: Final = re.compile(r"question #\S*-[0-9a-f]{12}")
Title = Annotated[str, Meta(max_length=TITLE_CHARACTERS_MAX)]
Text = Annotated[str, Meta(max_length=20_000)]
Category = Annotated[str, Meta(max_length=100)]
Picture = Annotated[str, Meta(pattern="^([0-9a-f]{32})?$")]
Time = Annotated[int, Meta(ge=0, le=1 << 42)]
Number = Annotated[int, Meta(ge=0, le=(1 << 31) - 1)]


class NewQuestion(msgspec.Struct, forbid_unknown_fields=True):
    """A question for yes or no, or with `answers` of which exactly one wins.

    `chance` is where YES starts, in percent; answers start equal. The market maker may lose
    `liquidity` for each answer. With `closes_at` 0, betting ends when a moderator says so.
    `challenge_seconds` must not be below the exchange's limit of that name. Its default is 300, or
    that limit if it is longer.
    """

    title: Title
    answers: Annotated[list[Title], Meta(max_length=ANSWERS_MAX)] = msgspec.field(
        default_factory=list
    )
    description: Text = ""
    category: Category = ""
    picture: Picture = ""
    closes_at: Time = 0
    chance: Annotated[int, Meta(ge=2, le=98)] = 50
    liquidity: Annotated[int, Meta(ge=10, le=10_000_000)] = 2_000
    challenge_seconds: Annotated[int, Meta(ge=1, le=CHALLENGE_SECONDS_MAX)] | UnsetType = UNSET


class AnswerTitle(msgspec.Struct, forbid_unknown_fields=True):
    """The new title of one market of an event."""

    market: Number
    title: Title


class QuestionEdit(msgspec.Struct, forbid_unknown_fields=True):
    """Fields that are null stay. An empty `picture` removes it, and `closes_at` 0 the time.

    With `hide_earlier`, members see that texts were changed, but not what they said.
    """

    title: Title | None = None
    answers: Annotated[list[AnswerTitle], Meta(max_length=256)] = msgspec.field(
        default_factory=list
    )
    description: Text | None = None
    category: Category | None = None
    picture: Picture | None = None
    closes_at: Time | None = None
    hide_earlier: bool = False


class QuestionPart(msgspec.Struct, forbid_unknown_fields=True):
    """`market` is needed if an event has several markets and is not exclusive.

    `seen_at` is the `asked_at` of the question's newest action that you have seen. If you give it,
    a later action of another moderator rejects this one (`changed_meanwhile`).
    """

    market: Number = 0
    seen_at: Time | None = None


class QuestionResult(msgspec.Struct, forbid_unknown_fields=True):
    """The market whose YES wins, or 0 for NO. Members see the `evidence`.

    `market` is needed if an event has several markets and is not exclusive. With `seen_at`, a
    later action of another moderator rejects this one (`changed_meanwhile`).
    """

    winner: Number
    evidence: Text = ""
    market: Number = 0
    seen_at: Time | None = None


def event_name(title: str, request_id: str) -> str:
    """Return a question's name in the log. It is unique, so no row of a markets file matches it."""
    words = "-".join(re.findall(r"\w+", title))
    start = f"question #{words}".encode()[: NAME_SIZE - 13].decode(errors="ignore")
    return f"{start}-{request_id[:12]}"


def is_question(name: str) -> bool:
    """Return whether a moderator has asked the event with this name in the log."""
    return _NAME.fullmatch(name) is not None


def has_parts(event: EventRecord) -> bool:
    """Return whether each market of an event gets its result by itself."""
    return not event.exclusive and event.markets > 1


def subject_of(event: EventRecord, market: int = 0) -> str:
    """Return the subject of requests about an event, or about one of its parts."""
    part = f" market {market}" if market and has_parts(event) else ""
    return f"event {event.number}{part}"


def texts_subject(event: int) -> str:
    """Return the subject of edits. It is separate, so that they do not wait for a cancellation."""
    return f"event {event} texts"


def all_subjects(event: EventRecord, markets: Iterable[int]) -> list[str]:
    """Return every subject that a request about an event can have."""
    return [texts_subject(event.number), *{subject_of(event, one) for one in (0, *markets)}]


def is_about(request: Request, event: EventRecord) -> bool:
    """Return False if the request is about an earlier event whose number a restore has freed."""
    if request.action == "ask":
        return event.name.endswith(request.id[:12])
    return request.arguments.get("name") == event.name
