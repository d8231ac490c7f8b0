"""One provider of a list: asks it, and remembers when it has failed."""

import re
import time
from collections.abc import Callable, Generator, Iterator, Sequence
from typing import Final

from quorumbook.config.chain_providers import provider_name
from quorumbook.config.outgoing.messages import Answer as Reply
from quorumbook.config.outgoing.messages import Request
from quorumbook.contracts.json_rpc import Answer, Call, JsonRpc, NodeError, Post
from quorumbook.contracts.providers.answers import is_revert, quantity
from quorumbook.contracts.providers.health import ALARM_SECONDS, BY_URL, CORRECTIONS_MAX, Health

type Asking[Result] = Generator[tuple[str, Post], Reply, Result]
"""Work that yields a URL and a request. It gets the reply, or a NodeError is thrown into it."""

REST_SECONDS: Final = 60.0
"""For so long after a failure, other providers are asked first."""
RETRY_SECONDS: Final = 8.0
"""A request that has taken so long is not repeated."""
_QUICK_SECONDS: Final = 0.4
_SLOW_SECONDS: Final = 2.0
"""Nobody waits longer for a provider while enough others can answer."""
_DOUBT_SECONDS: Final = 10.0
"""A provider that has missed that time once gets its second chance after so long."""
_TIMED_OUT_SECONDS: Final = 20.0
"""After a missed full timeout, no search for the newest block waits for a provider for so long."""
_PASSING: Final = re.compile(
    r"header not found|internal (server )?error|try again|temporar|unavailable|bad gateway",
    re.IGNORECASE,
)


class TooSlowError(NodeError):
    """A provider has not answered a brief request in time. It may answer if it gets longer."""


class _BriefPost(Post):
    __slots__ = ()

    def request(self, url: str, seconds: float, *, is_idempotent: bool) -> Request:
        return super().request(url, min(seconds, _SLOW_SECONDS), is_idempotent=is_idempotent)


class Member:
    """A provider's URL and state."""

    def __init__(self, url: str) -> None:
        """Prepare to ask the provider at `url`."""
        self.url: Final = url
        self.health: Final = BY_URL.setdefault(url, Health(provider_name(url)))
        self.rests_until = float("-inf")
        self._has_failed = False
        self.is_slow_to_fail = False
        """Whether its last request got no answer, and the caller had to wait for that."""
        self.is_slow = False
        """Whether the caller had to wait long for its last request, answered or not."""
        self._timed_out_until = float("-inf")
        self.missed: tuple[Call, float] | None = None
        """A call whose failure was put down to lag, and the time of that failure."""
        self._rpc: Final = JsonRpc(url)
        self._chain_id: int | None = None

    @property
    def is_resting(self) -> bool:
        """Whether it has failed recently."""
        return time.monotonic() < self.rests_until

    @property
    def is_silent(self) -> bool:
        """Whether the caller has waited in vain for its last request."""
        return self.is_slow and self._has_failed

    @property
    def has_just_timed_out(self) -> bool:
        """Whether it is silent, and has had the caller's full time a moment ago."""
        return self.is_silent and time.monotonic() < self._timed_out_until

    @property
    def is_quick(self) -> bool:
        """Whether it has answered its last request without a long wait."""
        return not self.is_slow and not self._has_failed

    def rest(self, failure: str = "") -> None:
        """Let the other providers go first for a while."""
        self.rests_until = time.monotonic() + REST_SECONDS
        self.health.failure = failure or self.health.failure

    def note_difference(self, method: str, *, is_corrected: bool = False) -> None:
        """Raise the alarm for a contradicted answer, unless it is one of a few corrected ones."""
        health, now = self.health, time.monotonic()
        # The attempts of one request count as one correction.
        if is_corrected and all(now >= one + RETRY_SECONDS for one in health.corrected_at):
            recent = (one for one in health.corrected_at if now < one + ALARM_SECONDS)
            health.corrected_at = (*recent, now)
        if not is_corrected or len(health.corrected_at) > CORRECTIONS_MAX:
            health.differed_at = now
        self.rest(f"answers {method} differently from another provider")

    def ask(
        self,
        calls: Sequence[Call],
        chain_id: int,
        pause: float,
        *,
        waits: bool,
        is_brief: bool = False,
    ) -> Asking[list[Answer]]:
        """Return its answers if it is on the chain; 0 accepts any. Raises NodeError.

        A request that `is_brief` raises TooSlowError long before the caller's timeout.
        """
        began, was_silent = time.monotonic() + pause, self.is_silent
        self._rpc.delay(pause)
        if is_brief and self.is_slow:  # Concurrent requests need not all find out.
            self.rests_until = max(self.rests_until, began + _SLOW_SECONDS)
        try:
            if chain_id and self._chain_id != chain_id:
                yield from self._check_chain(chain_id, waits=waits, is_brief=is_brief)
            answers = yield from self._ask(calls, waits=waits, is_brief=is_brief)
        except NodeError as error:
            self._has_failed, self._chain_id = True, None
            seconds = time.monotonic() - began
            self.is_slow = seconds > _QUICK_SECONDS
            is_cut_short = is_brief and seconds > _SLOW_SECONDS - _QUICK_SECONDS
            # Only a provider that had the full time may leave another to be believed alone.
            self.is_slow_to_fail = self.is_slow and not is_cut_short
            if is_cut_short and not was_silent:
                self.rests_until = max(self.rests_until, time.monotonic() + _DOUBT_SECONDS)
            else:
                self.rest(str(error))
            if is_cut_short:
                raise TooSlowError(str(error)) from error
            if seconds > _SLOW_SECONDS:
                self._timed_out_until = time.monotonic() + _TIMED_OUT_SECONDS
            raise
        self.is_slow_to_fail = False
        if self._has_failed or not self.is_resting:
            self._has_failed, self.health.failure = False, ""
        self.is_slow = time.monotonic() > began + _SLOW_SECONDS
        if self.is_slow:
            self.rest()
        return answers

    def _check_chain(self, chain_id: int, *, waits: bool, is_brief: bool) -> Asking[None]:
        (answer,) = yield from self._ask([("eth_chainId", [])], waits=waits, is_brief=is_brief)
        if "error" in answer:
            raise NodeError(f"answers: {answer['error']['message']}")
        self._chain_id = quantity(answer["result"])
        if self._chain_id != chain_id:
            raise NodeError(f"is on chain {self._chain_id}, not {chain_id}")

    def _ask(self, calls: Sequence[Call], *, waits: bool, is_brief: bool) -> Asking[list[Answer]]:
        self.health.calls += len(calls)
        asking = self._rpc.ask(calls, waits=waits)
        try:
            post = next(asking)
            while True:
                post = asking.send((yield self.url, _BriefPost(*post) if is_brief else post))
        except StopIteration as end:
            answers: list[Answer] = end.value
            return answers


Ask = Callable[[Member, Sequence[Call]], Asking[list[Answer] | None]]
"""Returns a provider's answers; None if it has failed."""


def quick_ones_first(members: Sequence[Member], needed: int) -> Iterator[tuple[Member, bool]]:
    """Yield each provider in its turn, and whether it should get only a brief request.

    It does if `needed` others are quick. Then it gets a second turn at the end, with the full time.
    """
    last = []
    for member in members:
        if member.is_slow and member.is_resting:
            last.append(member)
            continue
        is_brief = sum(one.is_quick for one in members if one is not member) >= needed
        yield member, is_brief
        if is_brief:
            last.append(member)
    for member in sorted(last, key=lambda one: one.is_silent):
        yield member, False


def is_passing(answer: Answer) -> bool:
    """Return whether an answer is an error that the same call may not get again."""
    is_error = "error" in answer and not is_revert(answer)
    return is_error and bool(_PASSING.search(answer["error"]["message"]))
