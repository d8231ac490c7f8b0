"""Checks whether lag explains missing events, or another answer about the newest block.

This raises alarms only, and changes no answer. In doubt it raises none.
"""

import time
from typing import Any, Final

from quorumbook.contracts.json_rpc import Call
from quorumbook.contracts.providers.answers import BLOCK, comparable, depth_of, is_failure
from quorumbook.contracts.providers.member import Ask, Asking, Member
from quorumbook.contracts.providers.tally import Tally

SPREAD_BLOCKS: Final = 120
"""The nodes behind one URL may be so far apart: 30 seconds on Arbitrum."""
CATCH_UP_SECONDS: Final = 60.0
"""A provider that only lags has a block after this time."""


def excuse_lag(member: Member, call: Call, ask: Ask) -> Asking[None]:
    """Do not count a failed call about a new block, unless an earlier one still fails."""
    earlier, failed_at = member.missed = member.missed or (call, time.monotonic())
    if time.monotonic() < failed_at + CATCH_UP_SECONDS:
        return
    member.missed = call, time.monotonic()
    for answer in (yield from ask(member, [earlier])) or ():
        if is_failure(answer := comparable(earlier[0], answer)):
            member.rest(f"answers: {answer['error']['message']}")


class LagCheck:
    """Asks providers again about a call on which they differ."""

    def __init__(self, tally: Tally, ask: Ask, safe_block: int) -> None:
        """Expect the events up to `safe_block` of every provider that has their block."""
        self._tally: Final = tally
        self._ask: Final = ask
        self._safe_block: Final = safe_block

    def contradicted(self) -> Asking[list[Member]]:
        """Return the providers whose answers lag does not explain."""
        call, dissenters = self._tally.call, self._tally.dissenters()
        if all(one.health.differs for one in dissenters):
            return []
        if call[0] == "eth_getLogs":
            return dissenters if (yield from self._events_differ()) else []
        if depth_of(call) == "latest" and self._tally.agreed():
            return dissenters[:1] if (yield from self._state_differs(dissenters[0])) else []
        return []

    def _events_differ(self) -> Asking[bool]:
        """Return whether all that lack an event have had its block for some time."""
        lists = {member: one.get("result", []) for member, one in self._tally.answers.items()}
        longest = max(lists.values(), key=len)
        lacking = [member for member, logs in lists.items() if len(logs) < len(longest)]
        for member in lacking:
            block = int(longest[len(lists[member])]["blockNumber"], 16)
            head = yield from self._head(member)
            needed = block if block <= self._safe_block else block + SPREAD_BLOCKS
            if head is None or head < needed or not (yield from self._repeats(member)):
                return False
        return bool(lacking)

    def _state_differs(self, member: Member) -> Asking[bool]:
        """Return whether a provider keeps an answer that its own recent blocks do not give."""
        tally, (method, parameters) = self._tally, self._tally.call
        others = [one for one in tally.answers if one not in tally.dissenters()]
        head = yield from self._head(member)
        if head is None:
            return False
        for block in (head, max(0, head - SPREAD_BLOCKS)):
            found = yield from self._content(member, (method, [*parameters[:-1], hex(block)]))
            if found != tally.content_of(others[0]):
                return False
        for one in (member, *others):  # The others come last, in case it was only ahead.
            if not (yield from self._repeats(one)):
                return False
        return True

    def _head(self, member: Member) -> Asking[int | None]:
        block = yield from self._content(member, (BLOCK, ["latest", False]))
        return int(block["number"], 16) if isinstance(block, dict) else None

    def _repeats(self, member: Member) -> Asking[bool]:
        again = yield from self._content(member, self._tally.call)
        return bool(again == self._tally.content_of(member))

    def _content(self, member: Member, call: Call) -> Asking[Any]:
        tally = Tally(call)
        if not member.is_resting:  # A slow one must not hold up the answer.
            for answer in (yield from self._ask(member, [call])) or ():
                tally.add(member, answer)
        return tally.content_of(member)
