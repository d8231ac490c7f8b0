"""Errors of the client.

"Rejected" is an answer and final. "Unknown" means that there was no answer: the command may have
been executed.
"""

import reprlib
from typing import Any

from quorumbook.client.display import member_of, money_in_usdc
from quorumbook.client.explanations import WHY_REFUSED, explanation_of
from quorumbook.client.gap import StreamGap
from quorumbook.client.names import visible
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import QUOTE_LEGS
from quorumbook.node.protocol.refusals import Refusal

_TOO_FAST = frozenset({Code.RATE_EXCEEDED, Code.AGENT_RATE_EXCEEDED, Code.WITHDRAWAL_RATE_EXCEEDED})
_TOO_EARLY = frozenset({Code.PAUSED_POST_ONLY, Code.MARKET_NOT_OPEN})


class ClientError(Exception):
    """The base of all errors that the client raises."""

    def __str__(self) -> str:
        """Return what happened, in one line that a terminal shows as it is."""
        return visible(super().__str__())

    def __reduce__(self) -> tuple[Any, ...]:
        """Let it pass from a worker process to its parent, which would hang or break otherwise."""
        return _restored, (type(self), self.args, self.__dict__)


def _restored(kind: type[ClientError], said: tuple[Any, ...], facts: dict[str, Any]) -> ClientError:
    error = kind.__new__(kind, *said)  # Without __init__, which takes the facts and not the text.
    error.__dict__.update(facts)
    return error


class ArgumentError(ClientError, ValueError):
    """An argument has an invalid value. Nothing was sent."""

    def __init__(self, name: str, value: object, allowed: str) -> None:
        """Name the argument, its value and the allowed values."""
        said = f"{len(value)} bytes" if isinstance(value, bytes) else reprlib.repr(value)
        super().__init__(f"{name} is {said}, but must be {allowed}")
        self.name = name


class WrongContextError(ClientError, RuntimeError):
    """The client was used outside the event loop, thread or process that opened it."""


class KeyFileError(ClientError):
    """A key file cannot be used."""


class NotConnectedError(ClientError):
    """No node, or no leader, could be reached in time."""


class NotConfirmedError(NotConnectedError):
    """Too few of the configured nodes gave the same answer: others are down, or one lies."""


class LoginRefusedError(ClientError):
    """A node refused the login, for a reason that a retry will not change."""

    def __init__(self, reason: Refusal, detail: int) -> None:
        """Store the reason. For SESSION_NOT_OPENED, `detail` is the exchange's code."""
        why = _explained(reason, detail)
        if reason is Refusal.SESSION_NOT_OPENED:
            code = member_of(Code, detail)
            why = f"{reason.name} ({code.name}): {explanation_of(code)}"
        super().__init__(f"login refused: {why}")
        self.reason = reason
        self.detail = detail


def _explained(reason: Refusal, detail: int) -> str:
    why = WHY_REFUSED.get(reason)
    return f"{reason.name} (detail {detail})" if why is None else f"{reason.name}: {why}"


class NotRegisteredError(ClientError):
    """The exchange did not accept a wallet's registration of a key.

    After RATE_EXCEEDED, wait and sign a new one.
    """

    def __init__(self, code: Code) -> None:
        """Store the code."""
        super().__init__(f"the key was not registered: {code.name}")
        self.code = code


class RejectedError(ClientError):
    """The exchange rejected the command. Nothing has changed, and that is final."""

    def __init__(
        self, code: Code, sequence: int, log_index: int, result: int = 0, delay_ns: int = 0
    ) -> None:
        """Store the code and the log index.

        `result` is the reply's: the ns to wait, the position of a quote's invalid leg, from 1, or
        the smallest withdrawal in micro-USDC. `delay_ns` is above 0 if a taker delay is the cause.
        """
        self.code = code
        self.sequence = sequence
        self.log_index = log_index
        self.result = result
        self.delay_ns = delay_ns
        why = f"{code.name}: {self.explanation}"
        if self.wait_ns:
            why += f"; wait {-(-self.wait_ns // 10**6) / 1_000:.3f} s"  # Rounds up.
        super().__init__(f"rejected: {why} (sequence {sequence}, log index {log_index})")

    @property
    def explanation(self) -> str:
        """What the code means; for a withdrawal that is too small, also which amount would do."""
        if self.code == Code.WITHDRAWAL_TOO_SMALL:
            return f"{explanation_of(self.code)}: {money_in_usdc(self.result)} USDC or more"
        if self.code == Code.WOULD_CROSS and self.delay_ns:
            return "the market has a taker delay, so only a new order may take from its book"
        return explanation_of(self.code)

    @property
    def wait_ns(self) -> int:
        """How long to wait before a retry, if you sent too fast or a pause will end."""
        if self.code in _TOO_EARLY and self.result > QUOTE_LEGS:
            return self.result
        return self.result if self.code in _TOO_FAST else 0


class LegRejectedError(RejectedError):
    """The exchange rejected a parlay's command because of one of its legs."""

    @property
    def leg(self) -> int:
        """The position of that leg, from 1."""
        return self.result

    @property
    def explanation(self) -> str:
        """The leg, and what the code means."""
        return f"leg {self.leg}: {super().explanation}"


class CommandRefusedError(ClientError):
    """No node accepts the bytes of this command. It was not executed and never will be."""

    def __init__(self, sequence: int, reason: Refusal) -> None:
        """Store the reason for which nodes closed the connection."""
        super().__init__(f"refused: {reason.name} (sequence {sequence}); it was not executed")
        self.sequence = sequence
        self.reason = reason


class OutcomeUnknownError(ClientError):
    """No reply came in time. The command may have been executed, or may still be.

    The client sends a cancel again until it has a reply, but soon stops sending an order. To find
    out what happened, query the order by its client order ID, or follow your executions.
    `sequence` is the command's number in the session.
    """

    def __init__(self, sequence: int, reason: str) -> None:
        """Store the sequence number and the reason."""
        super().__init__(f"outcome of sequence {sequence} unknown: {reason}")
        self.sequence = sequence
        self.reason = reason


class SessionLostError(OutcomeUnknownError):
    """The session has ended, and with it the replies to commands that were sent.

    Later commands raise SessionOverError until `Client.open` has started a new session.
    """


class SessionOverError(ClientError):
    """The command was not sent, because the session had ended before."""

    def __init__(self, reason: str) -> None:
        """Say why the session ended, and how to go on."""
        super().__init__(f"not sent, the session is over: {reason}; `Client.open` begins a new one")


class QueryRefusedError(ClientError):
    """A node refused a query."""

    def __init__(self, reason: Refusal, detail: int) -> None:
        """Store the reason."""
        super().__init__(f"query refused: {_explained(reason, detail)}")
        self.reason = reason
        self.detail = detail


class StreamGapError(ClientError):
    """Events of a stream are missing and cannot be requested again. Start a new subscription."""

    def __init__(self, gap: StreamGap) -> None:
        """Store the gap."""
        missing = gap.newest_sequence - gap.last_sequence
        super().__init__(
            f"{missing} events of feed {gap.feed}, stream {gap.stream} were lost; subscribe again, "
            "and query what they may have changed"
        )
        self.gap = gap


class SubscriptionRefusedError(ClientError):
    """A node refused a subscription, or it could not be resumed without a gap."""

    def __init__(self, reason: Refusal, detail: int) -> None:
        """Store the reason. For TOO_OLD, `detail` is the oldest log index that is still stored."""
        super().__init__(f"subscription refused: {_explained(reason, detail)}")
        self.reason = reason
        self.detail = detail
