"""One call of a client that keeps its place among the others, and what can end it early."""

import asyncio
from collections.abc import Callable, Coroutine
from enum import Enum, auto
from functools import wraps
from inspect import markcoroutinefunction, signature
from itertools import count
from typing import Any, Concatenate, Final

from quorumbook.client.web.api_errors import ApiError, Json

Scope = tuple[str, int]
"""The orders that a cancel covers, such as ("market", 7) or ("group", 1)."""
EVERYTHING: Final[Scope] = ("all", 0)
next_number: Final = count(1).__next__
"""Numbers the calls of all clients and threads."""


class Kind(Enum):
    """What a call does, which decides how it is repeated."""

    ORDER = auto()
    """It places orders. The exchange can tell later whether it has."""
    CHANGE = auto()
    """It changes an order or a group. Nothing shows later whether it has, so it is not repeated."""
    CANCEL_ONE = auto()
    """It cancels an order by its ID, which is right at any time."""
    CANCEL_MANY = auto()
    """It cancels whatever is in a scope, so no later call may leave before it has ended."""


class Call:
    """A call from its start to its result."""

    message = b""
    """The command. It is empty while the call looks something up, such as a market's title."""
    key = ""
    """Its idempotency key."""
    scopes: tuple[Scope, ...] = ()
    """A later cancel of any of these ends it."""
    refusal: ApiError | None = None
    """Why its last attempt did nothing."""
    doubt: ApiError | None = None
    """Set while an attempt may have run."""
    has_run = False
    """Whether the exchange is known to have it, although its result is not."""
    is_looking_up = False
    has_left = False
    """Whether its caller has returned."""
    written_at = 0.0
    """The time of its last attempt, on the event loop's clock like the other times."""
    expires_at = 0.0
    """The server passes that attempt on only until then."""
    not_before = 0.0
    """The time of a cancel's next attempt."""

    def __init__(self, kind: Kind, made: int, rank: int, deadline: float) -> None:
        """`made` numbers it among all calls, and `rank` is its place in the line."""
        self.kind, self.made, self.rank, self.deadline = kind, made, rank, deadline
        self.is_cancel: Final = kind is Kind.CANCEL_ONE or kind is Kind.CANCEL_MANY
        self.result: asyncio.Future[Json] = asyncio.get_running_loop().create_future()


def numbered[Client, **Arguments, Result](
    method: Callable[Concatenate[Client, int, Arguments], Coroutine[Any, Any, Result]],
) -> Callable[Concatenate[Client, Arguments], Coroutine[Any, Any, Result]]:
    """Give a method the number of its call as the first argument.

    A coroutine begins only when its task does, which can be after a later call has begun.
    """

    @wraps(method)
    def call(
        client: Client, /, *values: Arguments.args, **named: Arguments.kwargs
    ) -> Coroutine[Any, Any, Result]:
        return method(client, next_number(), *values, **named)

    whole = signature(method)
    client, _, *others = whole.parameters.values()
    call.__dict__["__signature__"] = whole.replace(parameters=[client, *others])
    return markcoroutinefunction(call)
