"""What the API answers when a request did not succeed: rejected, refused, or unknown."""

from typing import Final

import msgspec

from quorumbook.client import (
    ArgumentError,
    ClientError,
    CommandRefusedError,
    LoginRefusedError,
    NotConnectedError,
    OutcomeUnknownError,
    QueryRefusedError,
    RejectedError,
    SessionLostError,
    SessionOverError,
)
from quorumbook.client.explanations import explanation_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol.refusals import Refusal

REJECTED: Final = "rejected"
"""Nothing happened, and the same request will not do better."""
REFUSED: Final = "refused"
"""Nothing happened; try again later."""
UNKNOWN: Final = "unknown"
"""It may have happened: repeat the request with the same idempotency key."""
_RETRY_MS: Final = 500
_MESSAGE_CHARACTERS_MAX: Final = 2_000
_UNKNOWN_THINGS: Final = frozenset(
    {
        *(Code.UNKNOWN_ORDER, Code.UNKNOWN_ORDER_GROUP),
        *(Code.UNKNOWN_MARKET, Code.UNKNOWN_EVENT, Code.UNKNOWN_ACCOUNT),
    }
)


class Problem(Exception):  # noqa: N818 - the word of the standard (RFC 9457)
    """An answer that is no success."""

    def __init__(
        self,
        http_status: int,
        code: str,
        message: str,
        *,
        status: str = REJECTED,
        field: str = "",
        log_index: int = 0,
        retry_after_ms: int = 0,
    ) -> None:
        if len(message) > _MESSAGE_CHARACTERS_MAX:  # It quotes the client's input.
            message = message[:_MESSAGE_CHARACTERS_MAX] + "..."
        super().__init__(message)
        self.http_status = http_status
        self.status = status
        self.code = code
        self.message = message
        self.field = field
        self.log_index = log_index
        self.retry_after_ms = retry_after_ms

    def copy(self) -> Problem:
        """Return the same answer without a traceback or a cause."""
        return Problem(self.http_status, **msgspec.structs.asdict(self.answer()))

    def answer(self) -> ProblemAnswer:
        """Return the body of the answer."""
        return ProblemAnswer(
            self.status, self.code, self.message, self.field, self.log_index, self.retry_after_ms
        )


class ProblemAnswer(msgspec.Struct, frozen=True, omit_defaults=True):
    """Why a request did not succeed.

    `rejected`: nothing happened, and the same request will not do better. `refused`: nothing
    happened, try again. `unknown`: it may have happened, so repeat the request with the same
    idempotency key.
    """

    status: str
    code: str
    message: str
    field: str = ""
    """Which field is wrong, if one is."""
    log_index: int = 0
    """Where the log has the rejection, if it got there."""
    retry_after_ms: int = 0


def refused(code: str, message: str, *, http_status: int = 503, wait_ms: int = 0) -> Problem:
    """Return the problem of a request that can succeed later."""
    return Problem(
        http_status, code, message, status=REFUSED, retry_after_ms=max(wait_ms, _RETRY_MS)
    )


class OverloadedError(NotConnectedError):
    """A command or a query was not sent, because too many others wait."""


def overloaded() -> Problem:
    """Return the problem of a request for which the process or the exchange has no room."""
    message = "the exchange is too busy, and has not executed this request"
    return refused("overloaded", message, wait_ms=2_000)


def invalid(field: str, message: str) -> Problem:
    """Return the problem of a request with a field that cannot be right."""
    return Problem(422, "field_invalid", message, field=field)


def not_found(what: str) -> Problem:
    """Return the problem of a request for something that is not there."""
    return Problem(404, "not_found", f"there is no such {what}")


def code_name(code: Code) -> str:
    """Return a code of the exchange as the API writes it."""
    return code.name.lower()


def explain(code: Code) -> str:
    """Return what a code means, "" for OK. It names no currency, because that may be play money."""
    text = "" if code is Code.OK else explanation_of(code)
    return text.replace("1 micro-USDC", "0.000001").replace(" USDC", "")


def problem_of(error: ClientError) -> Problem:
    """Return what an error of the client means for whoever sent the request."""
    if isinstance(error, RejectedError):
        return _of_rejection(error)
    if isinstance(error, ArgumentError):
        return invalid(error.name, str(error))
    if isinstance(error, OutcomeUnknownError):
        cause = "no answer came in time"
        if isinstance(error, SessionLostError):
            cause = "the exchange has ended this server's session, and GET /healthz may say why"
        message = f"{cause}: repeat the request with the same idempotency key"
        return Problem(504, "outcome_unknown", message, status=UNKNOWN)
    if isinstance(error, QueryRefusedError) and error.reason is Refusal.NOT_FOUND:
        return not_found("thing")
    if isinstance(error, CommandRefusedError):
        return Problem(422, "command_refused", "no node takes this command; nothing happened")
    if isinstance(error, OverloadedError):
        return overloaded()
    not_sent = (NotConnectedError, SessionOverError, LoginRefusedError, QueryRefusedError)
    if isinstance(error, not_sent):
        return refused("exchange_unavailable", "the exchange does not answer; nothing happened")
    return refused("unavailable", "this cannot be answered now; nothing happened")


def _of_rejection(error: RejectedError) -> Problem:
    name, why = code_name(error.code), error.explanation
    if why == explanation_of(error.code):  # Others have figures, such as the least withdrawal.
        why = explain(error.code)
    if error.code is Code.ORDER_WAITING:  # What is left after the delay can be cancelled.
        return refused(name, why, http_status=409, wait_ms=-(-error.delay_ns // 10**6))
    if error.wait_ns:
        wait_ms = -(-error.wait_ns // 10**6)  # Rounds up.
        status = 429 if "RATE" in error.code.name else 503
        return refused(name, why, http_status=status, wait_ms=wait_ms)
    status = 404 if error.code in _UNKNOWN_THINGS else 422
    return Problem(status, name, why, log_index=error.log_index)
