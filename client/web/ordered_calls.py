"""One call of a client that keeps its place among the others, and what can end it early."""

import asyncio
from enum import Enum, auto
from itertools import count
from typing import Final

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
    """The time of the next attempt, of a cancel or of a call that waits for its market."""

    def __init__(self, kind: Kind, made: int, rank: int, deadline: float) -> None:
        """`made` numbers it among all calls, and `rank` is its place in the line."""
        self.kind, self.made, self.rank, self.deadline = kind, made, rank, deadline
        self.is_cancel: Final = kind is Kind.CANCEL_ONE or kind is Kind.CANCEL_MANY
        self.result: asyncio.Future[Json] = asyncio.get_running_loop().create_future()
