"""The in-memory idempotency cache of a web process: a repeated request gets the first answer."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Iterable, Mapping
from typing import Any, Final

import msgspec

from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor
from quorumbook.cluster.services.web.transport.http.problems import REJECTED, UNKNOWN, Problem
from quorumbook.config import clocks

WINDOW_SECONDS: Final = 130.0
"""How long a request is remembered at least. The longest-lived signature is valid for 120 s."""
KEPT: Final = 100_000
"""Older requests with an idempotency key are remembered too, up to this total."""
KEPT_BYTES: Final = 32 << 20
"""The limit on the total size of those answers. The answer to a batch has up to 20 kB."""
Name = tuple[int, str]
"""An account, and an idempotency key that it has chosen."""
_UNKNOWN: Final = b'"status":"unknown"'
_REFUSED: Final = b'"status":"refused"'
"""In the answer to a batch. Quotes within JSON strings are escaped, so no text contains these."""
_encode: Final = msgspec.json.Encoder().encode


class _Recent[Key, Value]:
    """Values that stay for at least WINDOW_SECONDS.

    Keys and values are strings, numbers and plain tuples where possible. The garbage collector
    skips those, and a busy process holds a million.
    """

    def __init__(self, kept: int, clock: Callable[[], float]) -> None:
        self._kept = kept
        self._clock = clock
        self._values: dict[Key, Value] = {}
        self._keys: deque[Key] = deque()
        self._times: deque[float] = deque()
        self._sizes: deque[int] = deque()
        self._bytes = 0
        self.get: Final = self._values.get

    def add(self, key: Key, value: Value, size: int = 0) -> None:
        """Keep a value under a new key."""
        now, times = self._clock(), self._times
        self._values[key] = value
        self._keys.append(key)
        times.append(now)
        self._sizes.append(size)
        self._bytes += size
        while now - times[0] > WINDOW_SECONDS and (
            len(times) > self._kept or self._bytes > KEPT_BYTES
        ):
            times.popleft()
            self._bytes -= self._sizes.popleft()
            self._values.pop(self._keys.popleft(), None)


_Outcome = tuple[int, bytes | Problem]
"""The fingerprint of a request, and its final answer."""
_Repeats = list["asyncio.Future[bytes | BaseException]"]
_Running = tuple[int, _Repeats]
"""The fingerprint of a request, and the repeats that wait for its answer."""


class StillRunningError(Exception):
    """An earlier request with this idempotency key has no answer yet."""


def request_of(
    method: str, path: str, arguments: Mapping[str, Any], parameters: Iterable[object] = ()
) -> tuple[object, ...]:
    """Return what makes two requests the same.

    That is what was read, and not its bytes: a retry may come over REST after a WebSocket broke.
    """
    return (method, path, _encode(arguments), *parameters)


def key_reused() -> Problem:
    """Return the answer to a request whose idempotency key another one has had."""
    return Problem(422, "idempotency_key_reused", "this Idempotency-Key belongs to another request")


def signature_reused() -> Problem:
    """Return the answer to a request whose signature has come with another idempotency key.

    It may be a copy, which must not run, or an equal request of the same millisecond, which must
    not be lost. Only its sender can tell, by signing it again.
    """
    message = (
        "a request with this signature came with another Idempotency-Key: sign this one again, "
        "and let the signature cover its key"
    )
    return Problem(504, "signature_reused", message, status=UNKNOWN)


def as_repeated(answer: bytes) -> bytes:
    """Return an earlier answer with `repeated` set to true."""
    return answer.replace(b'"repeated":false', b'"repeated":true')


class Idempotency:
    """The answers of recent writes, by idempotency key.

    Orders also run once when the next request reaches another process: see `earlier_orders`.
    """

    def __init__(self, kept: int = KEPT, clock: Callable[[], float] = clocks.monotonic) -> None:
        """Remember all requests of the window, and older ones up to a total of `kept`."""
        self._running: dict[Name, _Running] = {}
        self._outcomes: _Recent[Name, _Outcome] = _Recent(kept, clock)
        self._keyless_outcomes: _Recent[Name, _Outcome] = _Recent(0, clock)
        self._first_keys: _Recent[str, str] = _Recent(0, clock)
        self._rejections: _Recent[str, Problem] = _Recent(0, clock)

    def first_key(self, signature: str, key: str) -> str:
        """Return the idempotency key with which a signature came first; it may not cover it.

        Raises the Problem of `note_rejection`.
        """
        first = self._first_keys.get(signature)
        if first is None:
            first = key or signature
            self._first_keys.add(signature, first)
        else:
            self.check_not_rejected(signature)
        return first

    def check_not_rejected(self, signature: str) -> None:
        """Raise the Problem of `note_rejection`."""
        if (rejection := self._rejections.get(signature)) is not None:
            raise rejection.with_traceback(None)

    def note_rejection(self, signature: str, problem: Problem) -> None:
        """Give copies of a signed request a final rejection, even if it would not come again."""
        if problem.status == REJECTED and self._rejections.get(signature) is None:
            self._rejections.add(signature, problem)

    async def run(
        self, name: Name, request: tuple[object, ...], work: Callable[[], Awaitable[bytes]]
    ) -> bytes:
        """Return the JSON that `work` answers, or its earlier answer."""
        earlier = self.begin(name, request)
        if earlier is not None:
            with WaitingFor(Stage.FIRST_ATTEMPT):
                return await earlier
        try:
            content = await work()
        except BaseException as error:
            self.end(name, error)
            raise
        self.end(name, content)
        return content

    def begin(self, name: Name, request: tuple[object, ...]) -> Awaitable[bytes] | None:
        """Return the answer to an earlier request with this name, with `repeated` set to true.

        Await it at once. Without one, return None: run the request and call `end`. Raises Problem.
        """
        known = self._begin(name, request)
        return None if known is None else _repeat(known)

    def begin_without_waiting(self, name: Name, request: tuple[object, ...]) -> bytes | None:
        """Do the same at once. Raises StillRunningError while the earlier request runs."""
        known = self._begin(name, request)
        if isinstance(known, list):
            raise StillRunningError
        return None if known is None else _repeated(known)

    def _begin(self, name: Name, request: tuple[object, ...]) -> bytes | Problem | _Repeats | None:
        fingerprint = hash(request)
        known = (
            self._outcomes.get(name) or self._keyless_outcomes.get(name) or self._running.get(name)
        )
        if known is None:
            self._running[name] = fingerprint, []
            return None
        if known[0] != fingerprint:
            raise key_reused()
        return known[1]

    def end(self, name: Name, outcome: bytes | BaseException) -> None:
        """Give repeats the outcome. It is kept if it is final; else the next request runs."""
        fingerprint, repeats = self._running.pop(name)
        # A request without a key is named by its signature, so it cannot be repeated after that
        # has expired. Keeping its answer longer would only evict answers that clients can ask for.
        is_keyless = self._first_keys.get(name[1]) == name[1]
        outcomes = self._keyless_outcomes if is_keyless else self._outcomes
        if isinstance(outcome, bytes):
            if _UNKNOWN not in outcome and _REFUSED not in outcome:
                outcomes.add(name, (fingerprint, outcome), len(outcome))
        elif isinstance(outcome, Problem) and outcome.status == REJECTED:
            # The misuse of a key must not hide the answer that its first request has got.
            if outcome.code != key_reused().code:
                # The traceback of the original holds the whole request.
                outcomes.add(name, (fingerprint, outcome.copy()), len(outcome.message))
        elif not isinstance(outcome, Exception):
            outcome = ConnectionAbortedError()
        for one in repeats:
            if not one.done():
                one.set_result(outcome)


async def _repeat(outcome: bytes | BaseException | _Repeats) -> bytes:
    if isinstance(outcome, list):
        outcome.append(asyncio.get_running_loop().create_future())
        outcome = await outcome[-1]
    return _repeated(outcome)


def _repeated(outcome: bytes | BaseException) -> bytes:
    if isinstance(outcome, BaseException):
        raise outcome.with_traceback(None)
    return as_repeated(outcome)
