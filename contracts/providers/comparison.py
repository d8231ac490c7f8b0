"""Answers calls with what two providers agree on. A third is asked only if they do not.

Every call is compared, and not only the vault's inbox, because a provider could also hide a theft
or have rewards paid twice. A slow provider is asked last, but never counts as down: one liar could
then stop deposits although two honest providers answer.
"""

import time
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Final

from quorumbook.contracts.json_rpc import Answer, Call, NodeError, lacks_block
from quorumbook.contracts.providers.answers import (
    BLOCK,
    DEPTHS,
    TIP,
    block_of,
    depth_of,
    is_estimate,
    no_tip,
    quantity,
)
from quorumbook.contracts.providers.differences import report_differences
from quorumbook.contracts.providers.lag import SPREAD_BLOCKS, LagCheck, excuse_lag
from quorumbook.contracts.providers.member import Ask, Asking, Member, quick_ones_first
from quorumbook.contracts.providers.tally import Tally

BEHIND_MAX: Final[Mapping[str, int]] = MappingProxyType(
    {"latest": 240, "safe": 6_000, "finalized": 6_000}
)
"""Blocks by which a provider may be behind the newest one known, by depth.

On Arbitrum, 240 are a minute. Safe and finalized blocks arrive about 1,500 at a time, and on some
nodes minutes later than on others.
"""
OLD_SECONDS: Final[Mapping[str, int]] = MappingProxyType(
    {"latest": 60, "safe": 3_600, "finalized": 3_600}
)
"""Chains in use have newer blocks than that, by depth."""
_LOWEST_SECONDS: Final = 300
_HASHES_KEPT: Final = 16
_NEAR_BLOCKS: Final = 8
_NEAR_SECONDS: Final = 2
_NOT_WORTH_WAITING: Final = {**BEHIND_MAX, "latest": 40}
"""Nobody waits for a slow provider to gain so few blocks. On Arbitrum, 40 take ten seconds."""


class NoAgreementError(NodeError):
    """No two providers give the same answer."""


class DifferenceError(NoAgreementError):
    """Several providers answer, each differently."""


class LaggingError(DifferenceError):
    """The providers may agree once a lagging one has the block."""


class PostponedError(NoAgreementError):
    """One provider has answered and one lags. A slow one was not asked."""


@dataclass
class Haste:
    """Lets an attempt leave out a slow provider, where repeating the call is probably quicker.

    That never makes an answer count that would not count if the provider were down.
    """

    ask_briefly: Ask
    postponed: set[Tally] = field(default_factory=set)
    """The calls for which a slow provider was left out."""

    def undecided(self) -> set[Member]:
        """Return the providers whose answers to those calls were not used."""
        calls = (one for one in self.postponed if not is_head(one.call) and not one.agreed())
        return {member for one in calls for member in one.answers}


@dataclass
class Heads:
    """What a list remembers about the newest blocks."""

    newest: dict[str, int] = field(default_factory=dict)
    """The last agreed block of each depth."""
    lowest_until: float = float("-inf")
    """Until then, the block counts that all providers have.

    A liar could otherwise confirm each new block, and then refuse to answer about it while the
    third provider lags.
    """
    hashes: deque[str] = field(default_factory=lambda: deque(maxlen=_HASHES_KEPT))
    """Of the last agreed `latest` blocks."""

    def is_new(self, block: object) -> bool:
        """Return whether an honest provider may still lack the block with this number or hash."""
        number, newest = quantity(block), self.newest.get("latest")
        if number is None or newest is None:
            return False
        return abs(newest - number) <= SPREAD_BLOCKS or block in tuple(self.hashes)


class Comparison:
    """One attempt to answer some calls."""

    def __init__(
        self,
        members: Sequence[Member],
        ask: Ask,
        heads: Heads,
        *,
        needs_two: bool,
        first_blocks: dict[str, int] | None = None,
        haste: Haste | None = None,
        answered_before: frozenset[Member] = frozenset(),
    ) -> None:
        """Ask `members` in their order.

        Without `needs_two`, one provider is believed if no other answers, and no other has
        `answered_before`, in an attempt that was postponed.

        All attempts of one request share `first_blocks`: by depth, the lowest block that the first
        attempt could take as the newest. Later attempts fall back to it, because a lagging provider
        has that block after a pause, while it may never have the very newest.
        """
        self._members = list(members)
        self._ask: Final = ask
        self._haste: Final = haste
        self._answered_before: Final = answered_before
        self.has_open_difference = False
        """Whether providers have answered a call differently, and none had a second."""
        self._known: Final = heads
        self._takes_lowest: Final = time.monotonic() < heads.lowest_until
        self._needs_two = needs_two
        self._first_blocks: Final = {} if first_blocks is None else first_blocks
        self._heads: Final[dict[str, Answer]] = {}

    def answers(self, calls: Sequence[Call]) -> Asking[list[Answer]]:
        """Return an answer for each call. Raises NoAgreementError."""
        tallies = {place: Tally(one) for place, one in enumerate(calls) if not is_head(one)}
        yield from self._collect(list(tallies.values()))
        agreed = {place: tally.agreed() for place, tally in tallies.items()}
        differing = [one for one in tallies.values() if _differs(one)]
        # Neither of two that differ may win because the other fails in the calls that follow.
        self.has_open_difference = any(not one.agreed() for one in differing)
        self._needs_two |= self.has_open_difference
        for place, tally in tallies.items():
            tallies[place] = yield from self._at_one_block(tally)
        yield from self._collect(list(tallies.values()))
        yield from self._blame(list(tallies.values()))
        if differing:  # Only one, so that a provider cannot multiply the calls.
            yield from self._check_lag(differing[0])
        found = []
        for place, call in enumerate(calls):
            if place in tallies:
                # The fixed block shows who lies, but may be older than what two have agreed on.
                found.append(agreed[place] or self._decide(tallies[place]))
                continue
            head = yield from self._head(str(depth_of(call)))
            is_whole = call[0] == BLOCK or "error" in head
            found.append(head if is_whole else {**head, "result": head["result"]["number"]})
        return found

    def _collect(self, tallies: Sequence[Tally]) -> Asking[None]:
        for member, is_brief in self._turns():
            needing = [one for one in tallies if one.needs(member)]
            yield from self._add(member, needing, is_brief=is_brief)

    def _turns(self) -> Iterator[tuple[Member, bool]]:
        if self._haste:
            return quick_ones_first(self._members, needed=2)
        return ((member, False) for member in self._members)

    def _add(self, member: Member, tallies: Sequence[Tally], *, is_brief: bool) -> Asking[None]:
        if member.is_slow_to_fail and member.is_resting and not self._needs_two:
            # Waiting for it in every request would stop the work, too.
            tallies = [one for one in tallies if len(one.answers) != 1 or one.errors]
        if self._haste and member.is_slow and not is_brief:
            postponed = {one for one in tallies if self._can_do_without(member, one)}
            self._haste.postponed |= postponed
            tallies = [one for one in tallies if one not in postponed]
        ask = self._haste.ask_briefly if self._haste and is_brief else self._ask
        if tallies and (answers := (yield from ask(member, [one.call for one in tallies]))):
            for tally, answer in zip(tallies, answers, strict=True):
                tally.add(member, answer)

    def _can_do_without(self, slow: Member, tally: Tally) -> bool:
        """Return whether two others have replied, and lag explains what is still open."""
        heard, call = len(tally.answers) + len(tally.errors), tally.call
        if heard <= 1:  # Another has failed. It is more likely to answer next time.
            has_failed = any(not one.is_quick and not one.is_slow for one in self._members)
            return has_failed and slow.is_silent and self._needs_two and bool(tally.answers)
        if is_head(call):
            return _are_near(tally, slow) and (slow.is_silent or not self._takes_lowest)
        if not tally.answers:
            return heard == len(self._members) - 1  # One answer would not count against errors.
        if is_estimate(call):
            return call[0] == TIP and not tally.errors  # The lower tip is paid.
        if depth_of(call) in DEPTHS and not tally.errors:
            return True  # The call is repeated for a fixed block.
        may_lag = self._known.is_new(block_of(call)) or all(map(lacks_block, tally.errors.values()))
        return may_lag and not tally.contradicted()

    def _at_one_block(self, tally: Tally) -> Asking[Tally]:
        """Return the call for a fixed block if providers differ: one may only be a block ahead."""
        depth, (method, parameters) = depth_of(tally.call), tally.call
        if not _differs(tally) or depth not in DEPTHS:
            return tally
        head = yield from self._head(depth)
        if "error" in head:
            return tally
        return Tally((method, [*parameters[:-1], head["result"]["number"]]))

    def _blame(self, tallies: Sequence[Tally]) -> Asking[None]:
        fixed = [one for one in tallies if not is_estimate(one.call) and not depth_of(one.call)]
        if retracted := (yield from report_differences(fixed, self._ask)):
            # Lag can look like this: a slower server behind the same URL answers the repeated call
            # with null or an older state. After a pause, it has the block too.
            raise LaggingError(str(_no_agreement(retracted[0])))
        for tally in tallies:
            for member, answer in tally.errors.items() if tally.agreed() else ():
                if lacks_block(answer) or self._known.is_new(block_of(tally.call)):
                    yield from excuse_lag(member, tally.call, self._ask)
                else:
                    member.rest(f"answers: {answer['error']['message']}")

    def _check_lag(self, tally: Tally) -> Asking[None]:
        safe_block = max(self._known.newest.get(one, -1) for one in ("safe", "finalized"))
        for member in (yield from LagCheck(tally, self._ask, safe_block).contradicted()):
            member.note_difference(tally.call[0])

    def _decide(self, tally: Tally) -> Answer:
        method, answers = tally.call[0], list(tally.answers.values())
        if agreed := tally.agreed():
            return agreed
        if method == TIP and not tally.estimates()[1:]:
            return no_tip()
        if self._is_postponed(tally):
            self._repeat_if_answered(tally)
        if estimates := tally.estimates():  # Too little gas fails, and too high a price is lost.
            return estimates[-1 if method == "eth_estimateGas" else 0]
        if answers and (tally.errors or answers[1:]):
            self._known.lowest_until = time.monotonic() + _LOWEST_SECONDS
        is_alone = len(answers) == 1 and self._answered_before <= tally.answers.keys()
        if is_alone and len(tally.errors) <= 1 and not self._needs_two:
            return answers[0]
        if tally.errors and not tally.contradicted():
            return self._error_for_caller(tally)
        for answer in answers if len(answers) > 1 else ():
            if answer.get("result", "") is None:
                return answer  # Not yet known to both.
        raise _no_agreement(tally)

    def _is_postponed(self, tally: Tally) -> bool:
        return self._haste is not None and tally in self._haste.postponed

    def _repeat_if_answered(self, tally: Tally) -> None:
        """Raise the error that repeats a call, if the slow provider could have decided it."""
        if not tally.answers:
            if self._known.is_new(block_of(tally.call)):  # Perhaps only the slow one has it.
                self._known.lowest_until = time.monotonic() + _LOWEST_SECONDS
        elif tally.call[0] != TIP:
            kind = LaggingError if len(tally.answers) > 1 else PostponedError
            raise kind(str(_no_agreement(tally)))

    def _error_for_caller(self, tally: Tally) -> Answer:
        """Prefer the error of a provider that lacks a new block, so that the call is repeated.

        A search for events is the exception: its caller must learn when to ask for fewer blocks.
        """
        errors, call = list(tally.errors.values()), tally.call
        may_wait = tally.answers and call[0] != "eth_getLogs" and self._known.is_new(block_of(call))
        return next((one for one in errors if may_wait and lacks_block(one)), errors[0])

    def _head(self, depth: str) -> Asking[Answer]:
        """Return the newest block of a depth that two providers have."""
        if depth not in self._heads:
            tally = Tally((BLOCK, [depth, False]))
            for member, is_brief in self._turns():
                if not tally.has_heard(member) and not self._are_current(_blocks(tally), depth):
                    yield from self._add(member, [tally], is_brief=is_brief)
            if tally.errors and not tally.answers:
                return next(iter(tally.errors.values()))
            self._drop_stale(tally, depth)
            self._heads[depth] = head = yield from self._common_block(tally, depth)
            self._known.newest[depth] = _number(head)
            if depth == "latest":
                self._known.hashes.append(head["result"]["hash"])
        return self._heads[depth]

    def _are_current(self, blocks: Sequence[Answer], depth: str) -> bool:
        """Return whether a further provider would hardly lead to a newer block."""
        return (
            len(blocks) > 1
            and not self._takes_lowest
            and _number(blocks[1]) >= self._known.newest.get(depth, 0)
            and _number(blocks[0]) - _number(blocks[1]) <= _NEAR_BLOCKS
            and _seconds(blocks[0]) - _seconds(blocks[1]) <= _NEAR_SECONDS
        )

    def _drop_stale(self, tally: Tally, depth: str) -> None:
        """Leave out providers that no longer follow the chain. They would agree to an old state."""
        blocks = _blocks(tally)
        for member, answer in list(tally.answers.items()):
            if answer not in blocks:
                del tally.answers[member]
                continue
            behind, is_old = _behind(answer, blocks), _is_old(answer, depth)
            # On a chain with slow blocks, a stopped one would hold the other back for long.
            is_other_enough = not (blocks[2:] or self._needs_two or self._is_postponed(tally))
            has_stopped = (
                is_old and is_other_enough and behind > 1 and not _is_old(blocks[0], depth)
            )
            if has_stopped or _is_stale(answer, blocks, depth):
                member.rest(f"is {behind} blocks behind")
                self._members.remove(member)
                del tally.answers[member]

    def _common_block(self, heads: Tally, depth: str) -> Asking[Answer]:
        blocks, tally = _blocks(heads), heads
        is_alone = len(blocks) == 1 and self._answered_before <= heads.answers.keys()
        if is_alone and not self._needs_two:
            return blocks[0]
        numbers, retraction = set(map(_number, blocks[1:])), None
        if numbers:
            numbers.add(min(self._first_blocks.setdefault(depth, min(numbers)), *numbers))
        for number in sorted(numbers, reverse=not self._takes_lowest):
            tally = Tally((BLOCK, [hex(number), False]))
            for member, answer in heads.answers.items():
                if _number(answer) == number:
                    tally.add(member, answer)
            yield from self._collect([tally])
            agreed = tally.agreed()
            if agreed and agreed.get("result") and _may_be_newest(agreed, blocks, depth):
                try:
                    yield from self._blame([tally])
                except LaggingError as error:
                    retraction = error
                else:
                    return agreed
        if retraction:
            raise retraction
        yield from report_differences([tally], self._ask)
        raise _no_agreement(tally)


def is_head(call: Call) -> bool:
    """Return whether a call asks for the newest block of a depth."""
    return call[0] in {BLOCK, "eth_blockNumber"} and depth_of(call) in DEPTHS


def _differs(tally: Tally) -> bool:
    return len(tally.answers) > 1 and bool(tally.dissenters()) and not is_estimate(tally.call)


def _blocks(tally: Tally) -> list[Answer]:
    found = [one for one in tally.answers.values() if one.get("result")]
    return sorted(found, key=_number, reverse=True)


def _number(block: Answer) -> int:
    return int(block["result"]["number"], 16)


def _seconds(block: Answer) -> int:
    return int(block["result"]["timestamp"], 16)


def _is_old(block: Answer, depth: str) -> bool:
    return time.time() - _seconds(block) > OLD_SECONDS[depth]


def _are_near(heads: Tally, slow: Member) -> bool:
    """Return whether two newest blocks are so alike that waiting for a third gains too little."""
    blocks, depth = _blocks(heads), str(depth_of(heads.call))
    most = (BEHIND_MAX if slow.has_just_timed_out else _NOT_WORTH_WAITING)[depth]
    return (
        len(blocks) > 1
        and _number(blocks[0]) - _number(blocks[1]) <= most
        and _is_old(blocks[0], depth) == _is_old(blocks[1], depth)
    )


def _behind(block: Answer, heads: Sequence[Answer]) -> int:
    # Of three, the highest may be a lie.
    return _number(heads[1 if heads[2:] else 0]) - _number(block)


def _is_stale(block: Answer, heads: Sequence[Answer], depth: str) -> bool:
    """Return whether a block is too far behind the providers' newest ones to count as new."""
    is_far = _behind(block, heads) > BEHIND_MAX[depth]
    return is_far and (_is_old(block, depth) or bool(heads[2:]))


def _may_be_newest(block: Answer, heads: Sequence[Answer], depth: str) -> bool:
    """Refuse an old block that a liar has named as its newest, and honest providers confirm."""
    is_a_head = any(one["result"] == block["result"] for one in heads)
    return is_a_head or not _is_stale(block, heads, depth)


def _is_lag(tally: Tally) -> bool:
    """Return whether the providers may agree once all of them have the block."""
    if any(map(lacks_block, tally.errors.values())):
        return True
    return tally.call[0] == BLOCK and (
        len(_blocks(tally)) < len(tally.answers) or not tally.contradicted()
    )


def _no_agreement(tally: Tally) -> NoAgreementError:
    names = " and ".join(member.health.name for member in tally.answers)
    if len(tally.answers) > 1:
        return (LaggingError if _is_lag(tally) else DifferenceError)(
            f"{names} differ about {tally.call[0]}"
        )
    return NoAgreementError(names and f"two providers must agree, and only {names} answers")
