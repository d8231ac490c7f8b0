"""What programs send and get. The OpenAPI document is made from these types."""

import operator
from datetime import datetime
from functools import reduce
from typing import Annotated, Any, Final, Literal, get_args

import msgspec
from msgspec import Meta

from quorumbook.cluster.cli.desk.steps import Step
from quorumbook.cluster.runtime.catalogue.external_ids import PATTERN, checked_id
from quorumbook.cluster.runtime.venue.stages import Stage
from quorumbook.cluster.services.markets.life.needs import NeedKind

ExternalId = Annotated[str, Meta(pattern=f"^{PATTERN}$")]


class Columns(msgspec.Struct, kw_only=True, omit_defaults=True, forbid_unknown_fields=True):
    """Columns of a markets file, written as there."""

    category: str = ""
    description: str = ""
    rules: str = ""
    source: str = ""
    opens: str = ""
    starts: str = ""
    closes: str = ""
    timezone: str = ""
    price: str = ""
    liquidity: str = ""
    tick: str = ""
    fees: str = ""
    min_shares: str = ""
    min_value: str = ""
    taker_delay: str = ""
    challenge: str = ""


class NewMarket(Columns):
    """A market to list. Where it leaves a column out, that of its event counts."""

    title: str
    external_id: ExternalId | None = None

    def __post_init__(self) -> None:
        """Refuse a line break at the end, which the pattern lets pass."""
        if self.external_id is not None:
            checked_id(self.external_id)


class NewEvent(Columns):
    """An event to list. Without `markets`, it has one yes/no market with its ID and its title.

    The other texts are columns of a markets file. In an `exclusive` event, exactly one market wins.
    `spare` makes it a tournament, with so many places for late teams.
    """

    external_id: ExternalId
    title: str
    markets: Annotated[list[NewMarket], Meta(min_length=1)] | None = None
    exclusive: bool = False
    spare: int | None = None

    def __post_init__(self) -> None:
        """Refuse a line break at the end, which the pattern lets pass."""
        checked_id(self.external_id)


def _without_event(step: Any) -> type[msgspec.Struct]:  # noqa: ANN401 - a member of a union
    """Return a step's type without the event's number, which the route's ID stands for."""
    fields = [
        (
            field.name,
            field.type,
            msgspec.field(default=field.default)
            if field.default_factory is msgspec.NODEFAULT
            else msgspec.field(default_factory=field.default_factory),
        )
        for field in msgspec.structs.fields(step)
        if field.name != "event"
    ]
    return msgspec.defstruct(
        step.__name__,
        fields,
        namespace={"__doc__": step.__doc__},
        tag_field="step",
        tag=str.lower,
        forbid_unknown_fields=True,
    )


STEP_OF: Final[dict[type, Any]] = {_without_event(step): step for step in get_args(Step)}
"""The desk's step for each body, so the API has every step that the page has."""
StepBody: Final[Any] = reduce(operator.or_, STEP_OF)


class MarketState(msgspec.Struct, frozen=True):
    """A market, by the log.

    `result` is what YES pays, from 0 to 10000. It is final only when `stage` is `final`, which is
    planned for `final_at`. `external_id` is null unless the log confirms the catalogue's.
    """

    market: int
    external_id: str | None
    title: str
    state: str
    stage: Stage
    result: int | None
    final_at: datetime | None
    closes_at: datetime | None


class Signature(msgspec.Struct, frozen=True):
    """A step that waits for a second person. `is_own` means that this API has signed it."""

    id: str
    purpose: str
    people: tuple[str, ...]
    is_own: bool
    expires_at: datetime | None


class EventState(msgspec.Struct, frozen=True):
    """An event with its named markets, and the steps that wait there."""

    event: int
    external_id: str
    title: str
    exclusive: bool
    markets: list[MarketState]
    waiting: list[Signature]
    warnings: list[str]


class PlannedMarket(msgspec.Struct, frozen=True):
    """A market as it was understood. `price` is where the maker starts, from 1 to 9999."""

    external_id: str | None
    title: str
    is_new: bool
    rules: str
    opens_at: datetime | None
    starts_at: datetime | None
    closes_at: datetime | None
    price: int | None
    liquidity_micro_usdc: int
    taker_fee_bps: int
    maker_fee_bps: int
    challenge_seconds: int


class ListingPreview(msgspec.Struct, frozen=True):
    """What a listing would do."""

    markets: list[PlannedMarket]
    warnings: list[str]


class Payout(msgspec.Struct, frozen=True):
    """What a result pays to the holders of each side of a market."""

    market: int
    title: str
    price: int
    to_yes_micro_usdc: int
    to_no_micro_usdc: int


class StepReview(msgspec.Struct, frozen=True):
    """What the second person reads. `differences` are texts that the log does not confirm."""

    effects: list[str]
    payouts: list[Payout]
    window_seconds: int
    differences: list[str]


class StepState(msgspec.Struct, frozen=True):
    """What has become of a step.

    While it is `waiting`, a person runs `quorumbook confirm` with `id`, or uses their desk. A
    result that is `done` is paid after its challenge window. `review` is null if nothing was left
    to do.
    """

    status: Literal["preview", "waiting", "done"]
    id: str | None
    review: StepReview | None
    event: EventState


class Task(msgspec.Struct, frozen=True):
    """Something that needs a person. `id` is that of a step that waits."""

    kind: NeedKind
    event: int | None
    external_id: str | None
    title: str
    text: str
    for_operators: bool
    id: str | None


class Tasks(msgspec.Struct, frozen=True):
    """What needs a person now, the most urgent first."""

    tasks: list[Task]
    warnings: list[str]
