"""The client of a Quorumbook cluster: `Client` for asyncio, `SyncClient` for everyone else."""

from quorumbook.client.client import Client
from quorumbook.client.commands.batch import NewOrder, QuoteLeg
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
from quorumbook.client.keys import load_key
from quorumbook.client.replies import Reply
from quorumbook.client.sync import SyncClient
from quorumbook.client.timing import ClientTiming
from quorumbook.client.tracing import trace_context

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
