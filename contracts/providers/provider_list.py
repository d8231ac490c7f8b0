"""A list of providers that answers as one node.

This opens no connection, so that blocking and asynchronous programs share it. Threads may, too.
"""

import time
from collections.abc import Sequence
from functools import partial
from typing import Final

from quorumbook.config.chain_providers import independent, must_agree, provider_urls
from quorumbook.contracts.json_rpc import (
    Answer,
    BusyError,
    Call,
    DeniedError,
    NodeError,
    lacks_block,
)
from quorumbook.contracts.providers.answers import (
    BLOCK,
    SEND,
    TIP,
    depth_of,
    is_failure,
    no_tip,
    quantity,
)
from quorumbook.contracts.providers.comparison import (
    OLD_SECONDS,
    Comparison,
    DifferenceError,
    Haste,
    Heads,
    LaggingError,
    PostponedError,
    is_head,
)
from quorumbook.contracts.providers.health import Health
from quorumbook.contracts.providers.member import (
    RETRY_SECONDS,
    Asking,
    Member,
    TooSlowError,
    is_passing,
    quick_ones_first,
)

_PAUSE_SECONDS: Final = 0.25
_LAG_TRIES: Final = 5
"""For a block that the answering nodes lack. The pauses in between add up to 2.5 seconds."""
_SENT_BEFORE: Final = ("already", "nonce too low", "nonce is too low", "oldnonce")


class ProviderList:
    """Asks the next provider when one fails. Compares two if `must_agree` says so."""

    def __init__(
        self, urls: str, chain_id: int = 0, *, agree: bool = False, tries: int = 1
    ) -> None:
        """Use the providers that are on the chain. Ask up to `tries` times after passing errors."""
        given = provider_urls(urls) or (urls,)
        self.compares: Final = must_agree(len(independent(given)), is_wanted=agree)
        self._members: Final = [
            Member(url) for url in (independent(given) if self.compares else given)
        ]
        self._is_single: Final = len(self._members) == 1
        self._chain_id = chain_id
        # The first try waits for no busy provider, so a list needs a second.
        self._tries: Final = tries if self._is_single else max(2, tries)
        self._turn = 0
        self._heads: Final = Heads()

    @property
    def health(self) -> list[Health]:
        """The state of each provider."""
        return [member.health for member in self._members]

    def ask(self, calls: Sequence[Call], *, needs_two: bool = False) -> Asking[list[Answer]]:
        """Return the answers to all calls, in their order. Raises NodeError.

        With `needs_two`, a list that compares never believes one provider, also if all others fail.
        """
        end, tried, hurries = time.monotonic() + RETRY_SECONDS, 0, True
        first_blocks: dict[str, int] = {}
        answered: frozenset[Member] = frozenset()
        while True:
            attempt = _Attempt(self._chain_id, tried, is_single=self._is_single)
            haste = Haste(partial(attempt.ask, is_brief=True)) if hurries else None
            tried += 1
            try:
                answers = yield from self._answers(
                    attempt, calls, first_blocks, haste, answered, needs_two=needs_two
                )
            except NodeError as error:
                if all(one.is_resting for one in self._members):
                    for one in self._members:  # The first to return must not be believed alone.
                        one.is_slow_to_fail = False
                # A contradicted provider must not win because the other fails in the next attempt.
                needs_two |= attempt.has_open_difference or isinstance(error, DifferenceError)
                answered |= haste.undecided() if haste else set()
                failure = attempt.failure(error)
                is_lasting = isinstance(failure, BusyError | DeniedError)
                is_lag = isinstance(error, LaggingError | PostponedError)
                tries = _LAG_TRIES if is_lag else self._tries
                if is_lasting or tried >= tries or time.monotonic() > end:
                    if not haste or not haste.postponed:
                        raise failure from None
                    # A liar can pretend to lag for ever, so the slow provider must decide.
                    end, tried, hurries = time.monotonic() + RETRY_SECONDS, 0, False
                continue
            needs_two |= attempt.has_open_difference
            if tried >= self._tries_for(answers) or time.monotonic() > end:
                break
        if calls and calls[0][0] == "eth_chainId" and not self._chain_id:
            self._chain_id = quantity(answers[0].get("result")) or 0
        return answers

    def _tries_for(self, answers: Sequence[Answer]) -> int:
        """Return how often a request with these answers is made."""
        if self._tries > 1 and any(map(lacks_block, answers)):
            return _LAG_TRIES
        return self._tries if any(map(is_passing, answers)) else 1

    def _answers(
        self,
        attempt: _Attempt,
        calls: Sequence[Call],
        first_blocks: dict[str, int],
        haste: Haste | None,
        answered_before: frozenset[Member],
        *,
        needs_two: bool,
    ) -> Asking[list[Answer]]:
        methods = [method for method, _ in calls]
        # Traces are checked by their callers, and few providers have them.
        is_compared = self.compares and all(one.startswith("eth_") for one in methods)
        if methods == [SEND]:
            return [(yield from _broadcast(self._in_order(), attempt, calls[0]))]
        if not is_compared:
            answers = yield from _first_usable(self._in_order(), attempt, calls)
            return [no_tip() if methods[at] == TIP else one for at, one in enumerate(answers)]
        if self._heads.newest and any(is_head(one) and depth_of(one) == "latest" for one in calls):
            self._turn += 1  # This spreads the calls, and shows a failed provider early.
        comparison = Comparison(
            self._in_order(),
            attempt.ask,
            self._heads,
            needs_two=needs_two,
            first_blocks=first_blocks,
            haste=haste,
            answered_before=answered_before,
        )
        try:
            return (yield from comparison.answers(calls))
        finally:
            attempt.has_open_difference = comparison.has_open_difference

    def _in_order(self) -> list[Member]:
        first, now = self._turn % len(self._members), time.monotonic()
        members = self._members[first:] + self._members[:first]
        return sorted(members, key=lambda member: max(now, member.rests_until))


class _Attempt:
    """One try of a request. A provider that fails is not asked again in it."""

    def __init__(self, chain_id: int, tried: int, *, is_single: bool) -> None:
        self._chain_id: Final = 0 if is_single else chain_id
        self._is_single: Final = is_single
        self._waits: Final = is_single or tried > 0
        self.has_open_difference = False
        self._pause = _PAUSE_SECONDS * tried
        self._failures: Final[dict[Member, NodeError]] = {}

    def ask(
        self, member: Member, calls: Sequence[Call], *, is_brief: bool = False
    ) -> Asking[list[Answer] | None]:
        if member in self._failures:
            return None
        pause, self._pause = self._pause, 0
        try:
            return (
                yield from member.ask(
                    calls, self._chain_id, pause, waits=self._waits, is_brief=is_brief
                )
            )
        except TooSlowError:
            return None
        except NodeError as error:
            self._failures[member] = error
            return None

    def failure(self, error: NodeError) -> NodeError:
        """Return the error with the reason of each provider."""
        if self._is_single:
            return next(iter(self._failures.values()), error)
        reasons = [f"{member.health.name} {why}" for member, why in self._failures.items()]
        return NodeError(f"gives no answer: {'; '.join(filter(None, [str(error), *reasons]))}")


def _first_usable(
    members: Sequence[Member], attempt: _Attempt, calls: Sequence[Call]
) -> Asking[list[Answer]]:
    """Return the first answers without a provider's error, or else the first answers."""
    refused: dict[Member, list[Answer]] = {}
    # Traces take long, and a transaction must not reach one provider twice.
    are_reads = all(method.startswith("eth_") and method != SEND for method, _ in calls)
    for member, is_brief in quick_ones_first(members, needed=1):
        if member in refused:
            continue
        answers = yield from attempt.ask(member, calls, is_brief=is_brief and are_reads)
        if answers is None:
            continue
        if any(map(is_failure, answers)):
            refused[member] = answers
            continue
        for other in refused:
            other.rest()
        if any(map(_is_old_head, calls, answers, strict=True)):
            member.rest()  # It may no longer follow the chain.
        return answers
    for answers in refused.values():
        return answers
    raise NodeError


def _is_old_head(call: Call, answer: Answer) -> bool:
    block = answer.get("result")
    if call[0] != BLOCK or depth_of(call) != "latest" or not isinstance(block, dict):
        return False
    return time.time() - (quantity(block.get("timestamp")) or 0) > OLD_SECONDS["latest"]


def _broadcast(members: Sequence[Member], attempt: _Attempt, call: Call) -> Asking[Answer]:
    """Give a transaction to two providers, because one may drop it. It can run only once."""
    taken: list[Answer] = []
    refused: list[Answer] = []
    for member in sorted(members, key=lambda one: one.is_silent):
        if len(taken) > 1 or (taken and member.is_slow_to_fail and member.is_resting):
            break
        is_brief = bool(taken) and member.is_silent
        for answer in (yield from attempt.ask(member, [call], is_brief=is_brief)) or ():
            message = answer.get("error", {}).get("message", "").lower()
            is_taken = not message or any(one in message for one in _SENT_BEFORE)
            (taken if is_taken else refused).append(answer)
    if not taken and not refused:
        raise NodeError
    lasting = [one for one in refused if not is_passing(one)]
    if len(lasting) > 1:  # One provider must not hide why the chain refuses it.
        return lasting[0]
    return min([*taken, *refused], key=lambda answer: "error" in answer)
