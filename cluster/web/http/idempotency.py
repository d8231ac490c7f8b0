"""Requests that arrive more than once run once. This is the part in one process's memory."""

import asyncio
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Final, Generic, NamedTuple, TypeVar

from quorumbook.cluster.web.http.problems import REJECTED, Problem

WINDOW_SECONDS: Final = 130.0
"""How long a request is remembered at least. The longest-lived signature is valid for 120 s."""
KEPT: Final = 100_000
"""Older requests are remembered too, while there are no more than this."""
Name = tuple[int, str]
"""An account, and an idempotency key that it has chosen."""
_NOT_FINAL: Final = (b'"status":"unknown"', b'"status":"refused"')
"""In the answer to a batch. Quotes within JSON strings are escaped, so no text contains these."""
_Key = TypeVar("_Key")
_Value = TypeVar("_Value")


class _Recent(Generic[_Key, _Value]):
    """Values that stay for at least WINDOW_SECONDS."""

    def __init__(self, kept: int, clock: Callable[[], float]) -> None:
        self._kept = kept
        self._clock = clock
        self._values: OrderedDict[_Key, tuple[float, _Value]] = OrderedDict()

    def get(self, key: _Key) -> _Value | None:
        found = self._values.get(key)
        return None if found is None else found[1]

    def add(self, key: _Key, value: _Value) -> None:
        now, values = self._clock(), self._values
        values[key] = now, value
        while len(values) > self._kept and now - next(iter(values.values()))[0] > WINDOW_SECONDS:
            values.popitem(last=False)

    def remove(self, key: _Key) -> None:
        self._values.pop(key, None)


class _Request(NamedTuple):
    fingerprint: int
    answer: "asyncio.Future[bytes]"


@dataclass(slots=True)
class Signed:
    """A signed request. The signature does not cover the Idempotency-Key header."""

    key: str
    """The idempotency key with which it came first. Every copy has this one."""
    rejection: Problem | None = None
    """A copy gets it too, also if the order would be accepted by now."""


def key_reused() -> Problem:
    """Return the answer to a request whose idempotency key another one has had."""
    return Problem(422, "idempotency_key_reused", "this Idempotency-Key belongs to another request")


def as_repeated(answer: bytes) -> bytes:
    """Return an earlier answer with `repeated` set to true."""
    return answer.replace(b'"repeated":false', b'"repeated":true')


class Idempotency:
    """The answers of recent writes, by idempotency key.

    Orders also run once when the next request reaches another process: see `venue.placing`.
    """

    def __init__(self, kept: int = KEPT, clock: Callable[[], float] = time.monotonic) -> None:
        """Remember all requests of the window, and older ones up to a total of `kept`."""
        self._requests: _Recent[Name, _Request] = _Recent(kept, clock)
        self._signed: _Recent[str, Signed] = _Recent(0, clock)

    def signed(self, signature: str, key: str) -> Signed:
        """Return what is known of a signed request that has come with this idempotency key."""
        found = self._signed.get(signature)
        if found is None:
            found = Signed(key or signature)
            self._signed.add(signature, found)
        return found

    async def run(
        self, name: Name, request: tuple[object, ...], work: Callable[[], Awaitable[bytes]]
    ) -> bytes:
        """Return the JSON that `work` answers, or its earlier answer with `repeated` set to true.

        Final answers are kept. After any other, the next request runs `work` again.
        """
        fingerprint = hash(request)
        known = self._requests.get(name)
        if known is not None:
            if known.fingerprint != fingerprint:
                raise key_reused()
            return as_repeated(await asyncio.shield(known.answer))
        answer: asyncio.Future[bytes] = asyncio.get_running_loop().create_future()
        self._requests.add(name, _Request(fingerprint, answer))
        try:
            content = await work()
        except BaseException as error:
            if not (isinstance(error, Problem) and error.status == REJECTED):
                self._requests.remove(name)
            answer.set_exception(
                error if isinstance(error, Exception) else ConnectionAbortedError()
            )
            answer.exception()  # Seen, even if nobody else waits.
            raise
        if any(one in content for one in _NOT_FINAL):
            self._requests.remove(name)
        answer.set_result(content)
        return content
