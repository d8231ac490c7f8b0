"""The API's routes. Requests are served from this table, and the OpenAPI document describes it."""

from collections.abc import Awaitable, Callable
from http import HTTPStatus
from typing import Any, Final, NamedTuple

import msgspec

from quorumbook.cluster.cli.desk.api import bodies
from quorumbook.cluster.cli.desk.api.errors import ApiError
from quorumbook.cluster.cli.desk.api.events import event_state, find_event, list_tasks
from quorumbook.cluster.cli.desk.api.listing import plan_listing, planned_markets
from quorumbook.cluster.cli.desk.api.stepping import take_step
from quorumbook.cluster.services.markets.life.listings import publish_listing
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.waiting import end_signature, waiting

FLAGS: Final = {
    "preview": "Check the request and show what it would do, and change nothing.",
    "replace": "Correct a result that is signed, proposed or disputed.",
}


class Call(NamedTuple):
    """A request that was admitted and decoded."""

    office: Office
    currency: str
    warnings: list[str]
    """The office adds to them."""
    external_id: str
    """Of the event in the path or in the body."""
    action_id: str
    flags: frozenset[str]
    body: Any


Answer = tuple[HTTPStatus, msgspec.Struct]


async def list_event(call: Call) -> Answer:
    """List an event with its markets, fund the maker, and open them.

    The answer is 201 if this request has created or finished something, and 200 for a repeat.
    """
    planned = await plan_listing(call.office, call.body, call.currency)
    (listing,) = planned.listings
    call.warnings.extend(planned.notes)
    if "preview" in call.flags:
        markets = await planned_markets(call.office, listing)
        return HTTPStatus.OK, bodies.ListingPreview(markets, call.warnings)
    status = HTTPStatus.CREATED if listing.missing or listing.unfinished else HTTPStatus.OK
    await publish_listing(call.office, planned)
    return status, await event_state(call.office, call.external_id, call.warnings)


async def get_event(call: Call) -> Answer:
    """Get an event with the stage and the result of each market, and the steps that wait."""
    return HTTPStatus.OK, await event_state(call.office, call.external_id, call.warnings)


async def sign_step(call: Call) -> Answer:
    """Give a step its first signature, or take it if one person may.

    Name a market by its external ID, its title, or `#` and its number.
    """
    office, flags = call.office, call.flags
    event = await find_event(office, call.external_id)
    taken = await take_step(
        office, event.number, call.body, previews="preview" in flags, replaces="replace" in flags
    )
    state = await event_state(office, call.external_id, call.warnings)
    return HTTPStatus.OK, bodies.StepState(*taken, state)


async def withdraw_signature(call: Call) -> Answer:
    """Withdraw this API's signature of a step that waits. The markets stay halted."""
    office = call.office
    wanted = (await find_event(office, call.external_id)).number, call.action_id
    if not any(
        one.is_own and (one.event, one.action.id) == wanted for one in await waiting(office)
    ):
        raise ApiError(
            "not_found", "no such signature of this API waits: it was confirmed, or has ended"
        )
    await end_signature(office, call.action_id, is_own=True)
    return HTTPStatus.OK, await event_state(office, call.external_id, call.warnings)


async def get_tasks(call: Call) -> Answer:
    """List what needs a person now, as `quorumbook todo` does."""
    return HTTPStatus.OK, bodies.Tasks(await list_tasks(call.office), call.warnings)


class Route(NamedTuple):
    """One operation. Its handler's docstring describes it."""

    method: str
    path: str
    handler: Callable[[Call], Awaitable[Answer]]
    answers: dict[HTTPStatus, tuple[type, ...]]
    body: Any = None
    flags: tuple[str, ...] = ()


_EVENT: Final = "/v1/events/{external_id}"
_STATE: Final[dict[HTTPStatus, tuple[type, ...]]] = {HTTPStatus.OK: (bodies.EventState,)}
ROUTES: Final = (
    Route(
        "POST",
        "/v1/events",
        list_event,
        {
            HTTPStatus.CREATED: (bodies.EventState,),
            HTTPStatus.OK: (bodies.EventState, bodies.ListingPreview),
        },
        bodies.NewEvent,
        ("preview",),
    ),
    Route("GET", _EVENT, get_event, _STATE),
    Route(
        "POST",
        f"{_EVENT}/steps",
        sign_step,
        {HTTPStatus.OK: (bodies.StepState,)},
        bodies.StepBody,
        ("preview", "replace"),
    ),
    Route("DELETE", f"{_EVENT}/waiting/{{id}}", withdraw_signature, _STATE),
    Route("GET", "/v1/todo", get_tasks, {HTTPStatus.OK: (bodies.Tasks,)}),
)
