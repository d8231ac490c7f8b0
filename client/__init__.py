"""The client of a Quorumbook cluster: `Client` for asyncio, `SyncClient` for everyone else.

The large parts are imported when they are first used, because many commands need none of them.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Final

from quorumbook.client.errors import (
    ArgumentError,
    ClientError,
    CommandRefusedError,
    LoginRefusedError,
    NotConfirmedError,
    NotConnectedError,
    NotRegisteredError,
    OutcomeUnknownError,
    QueryRefusedError,
    RejectedError,
    SessionLostError,
    SessionOverError,
    StreamGapError,
    SubscriptionRefusedError,
    WrongContextError,
)
from quorumbook.client.gap import StreamGap
from quorumbook.client.timing import ClientTiming

_LARGE_PARTS: Final = {
    "Client": "client",
    "NewOrder": "commands.batch",
    "QuoteLeg": "commands.batch",
    "Reply": "replies",
    "SyncClient": "sync",
    "load_key": "keys",
    "trace_context": "tracing",
}
if TYPE_CHECKING:
    from quorumbook.client.client import Client
    from quorumbook.client.commands.batch import NewOrder, QuoteLeg
    from quorumbook.client.keys import load_key
    from quorumbook.client.replies import Reply
    from quorumbook.client.sync import SyncClient
    from quorumbook.client.tracing import trace_context
else:

    def __getattr__(name: str) -> object:
        if name not in _LARGE_PARTS:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        globals()[name] = getattr(import_module(f"quorumbook.client.{_LARGE_PARTS[name]}"), name)
        return globals()[name]

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})


__all__ = [
    "ArgumentError",
    "Client",
    "ClientError",
    "ClientTiming",
    "CommandRefusedError",
    "LoginRefusedError",
    "NewOrder",
    "NotConfirmedError",
    "NotConnectedError",
    "NotRegisteredError",
    "OutcomeUnknownError",
    "QueryRefusedError",
    "QuoteLeg",
    "RejectedError",
    "Reply",
    "SessionLostError",
    "SessionOverError",
    "StreamGap",
    "StreamGapError",
    "SubscriptionRefusedError",
    "SyncClient",
    "WrongContextError",
    "load_key",
    "trace_context",
]
