"""Which node to try next.

Redirects first, then every address in turn, with a growing pause between rounds. The node that lets
us in reports the members, so the addresses follow when nodes are replaced.
"""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from random import Random
from typing import Final

from quorumbook.client.errors import NotConnectedError
from quorumbook.client.record_types.member_records import parse_members
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import (
    Address,
    Connection,
    LoginFailedError,
    RedirectedError,
)
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_query
from quorumbook.node.protocol.fields import field_i64

_REDIRECTS_IN_A_ROW = 4
_ROUNDS_BEFORE_RECALL = 6
"""An election is usually over sooner, and is not slowed by the addresses of removed nodes."""
_MEMBERS_REQUEST: Final = (1 << 63) - 1
"""The number of the query for the members. Readers count theirs from 1."""
_GROWN = 100
"""Rounds behind which no pause grows any more, whatever the growth is."""


class LeaderFinder:
    """Walks over the cluster's addresses until one of them lets us in."""

    def __init__(self, addresses: Sequence[Address], timing: ClientTiming, random: Random) -> None:
        """Try `addresses`, in this order at first; `random` is for the jitter of the pauses."""
        if not addresses:
            raise ValueError("a client needs the address of at least one node")
        self._known = KnownNodes.of(addresses)
        self._taken = list(self._known)
        """What was known when the order of `_addresses` was last brought up to date."""
        self._addresses = deque(self._taken)
        self._cluster_id = b""
        self._timing = self._given_timing = timing
        self._hasty_timing = replace(timing, connect=timing.connect / 2)
        self.timing = timing
        """The timing for the next login.

        In the first round over several nodes, a frozen one holds the client up only half as long.
        """
        self._failed: set[Address] = set()
        """Nodes at which the last login failed. Later searches give them the full time.

        A reader's search ends at any follower, so it never has a second round for a slow leader.
        """
        self._random = random
        self._let_in_at = 0.0
        self._short_stays = 0
        self.told_leader = 0
        """The number of the node that led in the last answer about the members; 0 for none."""
        self.trouble = ""
        """Why the last node did not let us in; nothing once one has."""

    @property
    def count(self) -> int:
        """How many addresses there are."""
        return len(self._addresses)

    @property
    def first(self) -> Address:
        """The address that is tried next; once a node has let us in, that node's."""
        return self._addresses[0]

    def others(self) -> list[Address]:
        """Return all addresses but the first, shuffled so that clients spread over the nodes."""
        others = list(self._addresses)[1:]
        self._random.shuffle(others)
        return others

    def follow_members(self, connection: Connection) -> None:
        """Ask the node that has let us in for the members, now and whenever they change."""
        self._timing = self._given_timing.for_slow_nodes(connection.slowness)
        self.told_leader = 0
        if self._known.follows:
            self._cluster_id = connection.cluster
            follow = messages.FOLLOW_MEMBERS
            connection.write(encode_query(_MEMBERS_REQUEST, messages.MEMBERS, 0, follow, 0, 0, 0))

    def take_answer(self, frame: bytes) -> None:
        """Learn the addresses from an ANSWER, if it is one to `follow_members`."""
        if field_i64(frame, messages.ANSWER_REQUEST) != _MEMBERS_REQUEST:
            return
        voters = [one for one in parse_members(frame[messages.ANSWER_RECORDS :]) if one.votes]
        self.told_leader = next((one.number for one in voters if one.leads), 0)
        if voters:
            places = [Address(one.host, one.client_port) for one in voters if one.host]
            self._known.learn(self._cluster_id, voters[0].version, places)
            self._take_known()

    def _take_known(self) -> None:
        """Add the nodes that have joined, and drop those that have left."""
        before, self._taken = self._taken, list(self._known)
        kept = [one for one in self._addresses if one in self._taken or one not in before]
        self._addresses = deque(kept + [one for one in self._taken if one not in kept])

    def prefer(self, address: Address) -> None:
        """Try `address` first, known or not."""
        if address in self._addresses:
            self._addresses.remove(address)
        self._addresses.appendleft(address)

    def avoid(self) -> None:
        """Try the address that was tried last only after all others."""
        self._addresses.rotate(-1)

    async def find[Found](
        self, log_in: Callable[[Address], Awaitable[Found]], seconds: float
    ) -> Found:
        """Return what `log_in` returns at the first node where it works.

        Raises NotConnectedError when none did within `seconds`; errors of `log_in` other than
        LoginFailedError and RedirectedError pass through.
        """
        last = self._known.last_entered
        if last and self._known.resumes and not self._let_in_at and last in self._addresses:
            self.prefer(last)
        try:
            async with asyncio.timeout(seconds):
                await self._rest()
                rounds, failed_before = 0, self._failed.copy()
                while True:
                    self._take_known()
                    is_first_round = rounds == 0 and self.count > 1
                    for _ in range(len(self._addresses)):
                        is_hasty = is_first_round and self.first not in failed_before
                        self.timing = self._hasty_timing if is_hasty else self._timing
                        try:
                            found = await self._follow(log_in)
                        except LoginFailedError as error:
                            self.trouble = str(error)
                            self._failed.add(self.first)
                            self.avoid()
                        else:
                            self.trouble = ""
                            self._failed.discard(self.first)
                            self._known.last_entered = self.first
                            self._let_in_at = asyncio.get_running_loop().time()
                            return found
                    rounds += 1
                    if rounds >= _ROUNDS_BEFORE_RECALL:
                        self._known.recall_configured()
                    await self.pause(rounds)
        except TimeoutError as error:
            self._known.recall_configured()
            reason = self.trouble or "none answered"
            raise NotConnectedError(
                f"no node accepted the login within {seconds} s: {reason}"
            ) from error

    async def _rest(self) -> None:
        """Wait if a node has let us in just now, and not for the first time in a row.

        Whoever is cut as soon as it is in would be back at once for ever.
        """
        stay = asyncio.get_running_loop().time() - self._let_in_at
        was_short = self._let_in_at and stay < self._timing.backoff_most
        self._short_stays = self._short_stays + 1 if was_short else 0
        if self._short_stays > 1:
            await self.pause(self._short_stays - 1)

    async def pause(self, rounds: int) -> None:
        """Wait between two rounds over all nodes, longer behind each that came to nothing."""
        timing = self._timing
        growth = timing.backoff_growth ** min(rounds - 1, _GROWN)
        seconds = min(timing.backoff_least * growth, timing.backoff_most)
        await asyncio.sleep(seconds * self._random.uniform(0.5, 1.0))

    async def _follow[Found](self, log_in: Callable[[Address], Awaitable[Found]]) -> Found:
        """Try the first address, and where it redirects to."""
        for _ in range(_REDIRECTS_IN_A_ROW):
            try:
                return await log_in(self._addresses[0])
            except RedirectedError as redirect:
                if redirect.slowness > 1:  # This node still keeps its leader, however slow that is.
                    self.timing = self._timing = self._given_timing.for_slow_nodes(
                        redirect.slowness
                    )
                if redirect.leader is None:
                    raise LoginFailedError("the node knows no leader") from redirect
                self.prefer(redirect.leader)
        raise LoginFailedError(f"{_REDIRECTS_IN_A_ROW} redirects in a row")
