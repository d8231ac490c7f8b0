"""JSON-RPC with one node of a chain: what is sent, and what its answers mean.

This opens no connection. A provider sends each `Post` and hands back the `Reply`, so that blocking
and asynchronous code speak to nodes in the same way.
"""

import itertools
import re
import time
from collections.abc import Generator, Mapping, Sequence
from http import HTTPStatus
from http.client import responses
from typing import Any, Final, NamedTuple

from web3._utils.encoding import FriendlyJsonSerde, Web3JsonEncoder

from quorumbook.config.json_text import decode_json
from quorumbook.config.outgoing.messages import Answer as Reply
from quorumbook.config.outgoing.messages import Request, Retry
from quorumbook.config.outgoing.retries import retry_after_s
from quorumbook.contracts.node_text import NodeText
from quorumbook.contracts.reduced_limit import ReducedLimit

Call = tuple[str, Any]
"""A method and its parameters."""
Answer = dict[str, Any]
"""An object with a `result`, or with an `error` that has a `code` and a `message`."""

ANSWER_BYTES_MAX: Final = 64 << 20
"""A node that says more is cut short."""
CALLS_AT_ONCE: Final = 100
WAIT_S_MAX: Final = 5.0
"""A node that wants a longer pause is given up for now, so that another can be asked."""
_TRIES_MAX: Final = 6
_BUSY_S_MAX: Final = 60.0
_PAUSE_S_MAX: Final = 3_600.0
"""Also if a provider names the end of the month: somebody may pay for a larger plan."""
_UNPAID_S: Final = 60.0
_INTERNAL_ERROR: Final = -32603
_BUSY_CODES: Final = frozenset({429, -32029})
_ABOUT_RATE: Final = re.compile(
    r"\brate\b|rate.?limit|too many requests|too much load|compute units|capacity|throughput"
    r"|quota|credits|requests? (count|limit)|(requests|calls) per |per second",
    re.IGNORECASE,
)
_ABOUT_LOGS: Final = re.compile(r"\b(range|blocks?|results|logs?|response size)\b", re.IGNORECASE)
_ABOUT_LAG: Final = re.compile(
    r"\b(header|block)\b.{0,90}\bnot found|unknown block|(could not|cannot) find block"
    r"|beyond (the )?current head|(greater|higher|newer) than (the )?(latest|current)",
    re.IGNORECASE,
)
_MEANINGS: Final[dict[int, str]] = {
    HTTPStatus.UNAUTHORIZED: "it does not accept the key in its address",
    HTTPStatus.PAYMENT_REQUIRED: "the quota of its plan is used up, or a bill is unpaid",
    HTTPStatus.FORBIDDEN: "it does not accept the key in its address, or does not allow this",
    HTTPStatus.PROXY_AUTHENTICATION_REQUIRED: "the HTTP proxy asks for a password",
    HTTPStatus.TOO_MANY_REQUESTS: "more requests than its plan allows",
}
_PHRASES: Final[Mapping[int, str]] = responses


class NodeError(Exception):
    """A node gave no usable answer. The text continues a sentence that begins with its name."""


class DeniedError(NodeError):
    """A node does not serve this client."""


class BusyError(NodeError):
    """A node wants a pause."""

    def __init__(self, text: str, wait_s: float | None = None) -> None:
        """Say why, and for how many seconds if the node said so."""
        super().__init__(text)
        self.wait_s = wait_s


class Post(NamedTuple):
    """What to send next, and after which pause."""

    content: bytes
    wait_s: float

    def request(self, url: str, seconds: float, *, is_idempotent: bool) -> Request:
        """Return it as a request. `JsonRpc` itself makes the pauses that a busy node asks for."""
        return Request(
            url,
            "POST",
            self.content,
            {"Content-Type": "application/json"},
            seconds=seconds,
            bytes_max=ANSWER_BYTES_MAX,
            retry=Retry.DROPPED,
            is_idempotent=is_idempotent,
            follows_redirects=True,
        )


class JsonRpc:
    """Speaks to one node, and remembers how much it takes at once and when it wants a pause."""

    def __init__(self, url: str) -> None:
        """Speak to the node at `url`."""
        self._text: Final = NodeText(url)
        self._numbers: Final = itertools.count(1)
        self._at_once: Final = ReducedLimit(CALLS_AT_ONCE)
        self._busy = 0  # replies in a row that asked for a pause
        self._free_at = self._delay_s = 0.0
        self._reason = ""

    def delay(self, seconds: float) -> None:
        """Make a pause before the next request."""
        self._delay_s = seconds

    def ask(
        self, calls: Sequence[Call], *, waits: bool = True
    ) -> Generator[Post, Reply, list[Answer]]:
        """Return the answers to all calls, in their order. Raises NodeError.

        A pause that the node asks for is made if it is short, and the caller `waits`. Plans limit
        the calls in one request, and each refuses more in words of its own: then fewer are sent.
        """
        answers: list[Answer] = []
        tries, at_once = 0, self._at_once.value
        while len(answers) < len(calls):
            asked = calls[len(answers) : len(answers) + at_once]
            numbers = [next(self._numbers) for _ in asked]
            busy = self._busy  # Concurrent requests that are all refused count as one.
            reply = yield Post(self._request(asked, numbers), self._pause(waits=waits))
            try:
                found = self._answers(reply, numbers)
                if (refusal := _common_refusal(found)) and not lacks_block(found[0]):
                    # The first call alone shows whether the cause was their number.
                    number = next(self._numbers)
                    reply = yield Post(self._request(asked[:1], [number]), self._pause(waits=waits))
                    (alone,) = self._answers(reply, [number])
                    if alone.get("error", {}).get("message") != refusal:
                        self._at_once.value = at_once = len(asked) // 2
                        found = [alone]
                answers += found
                tries = self._busy = 0
                continue
            except BusyError as error:
                self._note_pause(error, busy)
                tries += 1
                if tries == _TRIES_MAX:
                    raise
                at_once = max(1, len(asked) // 2)
            except DeniedError:
                raise
            except NodeError:
                if len(asked) == 1:
                    self._at_once.value = CALLS_AT_ONCE  # Their number was not the cause.
                    raise
                self._at_once.value = at_once = len(asked) // 2
        return answers

    def _request(self, calls: Sequence[Call], numbers: Sequence[int]) -> bytes:
        requests = [
            {"jsonrpc": "2.0", "id": number, "method": method, "params": parameters}
            for number, (method, parameters) in zip(numbers, calls, strict=True)
        ]
        return _encode(requests if len(requests) > 1 else requests[0])

    def _pause(self, *, waits: bool) -> float:
        """Return how long to wait before the next request. Raises BusyError if that is long."""
        left = max(0.0, self._free_at - time.monotonic())
        if left > (WAIT_S_MAX if waits else 0):
            raise BusyError(f"{self._reason}; it is asked again in {left:.0f} s", left)
        delay_s, self._delay_s = self._delay_s, 0.0
        return max(left, delay_s)

    def _note_pause(self, error: BusyError, busy: int) -> None:
        wait_s = min(2.0**busy, _BUSY_S_MAX) if error.wait_s is None else error.wait_s
        self._busy = busy + 1
        self._free_at = max(self._free_at, time.monotonic() + min(wait_s, _PAUSE_S_MAX))
        self._reason = str(error)

    def _answers(self, reply: Reply, numbers: Sequence[int]) -> list[Answer]:
        """Return what a reply says to the requests with these numbers."""
        try:
            told = decode_json(reply.content)
        except ValueError as error:
            self._check_status(reply, "")
            if reply.content.lstrip()[:1] in {b"{", b"["}:
                raise NodeError("ends its answer in the middle") from error
            raise NodeError(self._text.unreadable(reply.content)) from error
        parts = told if isinstance(told, list) else [told]
        found = [one for one in parts if _is_answer(one)]
        errors = [self._error(one["error"]) for one in found if one.get("error") is not None]
        message = errors[0]["message"] if errors else ""
        self._check_status(reply, message)
        if any(map(_is_busy, errors)):
            raise BusyError(f"answers: {message}", retry_after_s(reply.headers))
        # Infura refuses the calls of a batch with bare errors, which have no `id` and no `error`.
        bare = (self._error(one) for one in parts if isinstance(one, dict) and not _is_answer(one))
        if busy := next(filter(_is_busy, bare), None):
            raise BusyError(f"answers: {busy['message']}", retry_after_s(reply.headers))
        if len(numbers) == len(found) == 1:
            return [self._answer(found[0])]
        if not found:
            raise NodeError(self._text.unreadable(reply.content))
        if errors and isinstance(told, dict):
            raise NodeError(f"answers: {message}")  # to all of them together
        by_number = {str(one.get("id")): one for one in found}
        if not all(str(number) in by_number for number in numbers):
            raise NodeError(f"answers {len(found)} of {len(numbers)} requests")
        return [self._answer(by_number[str(number)]) for number in numbers]

    def _answer(self, told: Answer) -> Answer:
        """Return an answer as the specification has it, whatever the node has made of that."""
        fields = {"jsonrpc": "2.0", "id": 1}
        if told.get("error") is not None:
            return {**fields, "error": self._error(told["error"])}
        return {**fields, "result": told["result"]}

    def _error(self, told: Any) -> Answer:  # noqa: ANN401 - whatever a node says
        fields = told if isinstance(told, dict) else {"message": told}
        code, message = fields.get("code"), fields.get("message") or "an error without a message"
        found = {
            "code": code if isinstance(code, int) else _INTERNAL_ERROR,
            "message": self._text.public(str(message)),
        }
        return found | ({"data": fields["data"]} if "data" in fields else {})

    def _check_status(self, reply: Reply, message: str) -> None:
        """Raise NodeError for a status that says more than the answer does."""
        status, wait_s = reply.status, retry_after_s(reply.headers)
        meaning = _MEANINGS.get(status) or _PHRASES.get(status, "")
        if status < HTTPStatus.MULTIPLE_CHOICES or (message and status not in _MEANINGS):
            return
        text = f"answers HTTP {status}" + "".join(f": {one}" for one in (meaning, message) if one)
        if status == HTTPStatus.PAYMENT_REQUIRED:
            raise BusyError(text, wait_s or _UNPAID_S)
        if status == HTTPStatus.TOO_MANY_REQUESTS or wait_s is not None:
            raise BusyError(text, wait_s)
        raise (DeniedError if status in _MEANINGS else NodeError)(text)


def lacks_block(answer: Answer) -> bool:
    """Return whether an answer says that the node does not have the requested block yet."""
    message = answer.get("error", {}).get("message", "")
    return bool(_ABOUT_LAG.search(message)) and "revert" not in message.lower()


def _is_answer(told: Any) -> bool:  # noqa: ANN401 - whatever a node says
    return isinstance(told, dict) and ("result" in told or told.get("error") is not None)


def _common_refusal(answers: Sequence[Answer]) -> str:
    """Return the message if several calls all have the same error, which is not a revert."""
    first, *others = (one.get("error", {}).get("message", "") for one in answers)
    return first if set(others) == {first} and "revert" not in first.lower() else ""


def _is_busy(error: Answer) -> bool:
    """Return whether an error speaks of how often the node is asked, not of what it was asked."""
    if error["code"] in _BUSY_CODES:
        return True
    text = error["message"]
    return bool(_ABOUT_RATE.search(text)) and not _ABOUT_LOGS.search(text)


def _encode(request: Any) -> bytes:  # noqa: ANN401 - one or many
    """Write a request as web3 does: bytes and large numbers have forms of their own."""
    return FriendlyJsonSerde().json_encode(request, Web3JsonEncoder).encode()
