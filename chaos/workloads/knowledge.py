"""A client's view of the venue, so that its next commands refer to things that exist."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from random import Random
from time import time_ns
from typing import NamedTuple

from quorumbook.node.domain.replies import REPLY_RESULT, REPLY_SEQUENCE
from quorumbook.node.protocol.command_frames import CommandFrames

_REMEMBERED = 24


class Placed(NamedTuple):
    """An order that the venue has accepted."""

    market: int
    client_order_id: int
    order_id: int


@dataclass(slots=True)
class Knowledge:
    """One client's view: its account, the markets there are, and orders it may still have."""

    account: int
    accounts: int
    markets: int
    key: int = 0
    """The number of its trading key; 0 if unknown."""
    orders: list[Placed] = field(default_factory=list)
    """The accepted orders, newest last. Some are open, others have long ended."""
    client_order_ids: int = 0
    """How many it has chosen: they are account << 40 | number."""
    deposits: int = 0
    """The deposit cursor as this client believes it to be."""
    sequels: deque[Callable[[CommandFrames], None]] = field(default_factory=deque)
    """Commands to write soon as a consequence of earlier ones.

    A pause ends, a closed market is settled.
    """
    subaccounts: list[int] = field(default_factory=list)
    """Its own, newest last."""
    transfers: int = 0
    keys: int = 0
    inbox_cursor: int = 0
    """The last entry of the vault's inbox that the venue has taken, as a replica knows it."""
    batches: int = 0
    """The last batch that a replica has signed."""
    now_ns: Callable[[], int] = time_ns
    """The client's wall clock: what it takes the log's time to be."""
    cluster_id: bytes = bytes(16)
    """For which attestations are signed."""
    house: int = 0
    legs: list[int] = field(default_factory=list)
    """The open markets that it has created for parlays."""
    parlays: dict[int, tuple[int, int]] = field(default_factory=dict)
    """For each parlay that has not ended, its bettor and the order that waits for the house."""
    _learning: dict[int, Callable[[int], None]] = field(default_factory=dict)

    def new_client_order_id(self) -> int:
        """Choose one that was never used."""
        self.client_order_ids += 1
        return self.account << 40 | self.client_order_ids

    def old_client_order_id(self, random: Random) -> int:
        """Name one of the last ones, in use or not."""
        newest = self.client_order_ids
        number = random.randint(max(1, newest - _REMEMBERED), newest) if newest else 1
        return self.account << 40 | number

    def learn(self, sequence: int, take: Callable[[int], None]) -> None:
        """Call `take` with the result of the command at `sequence`, if it has one."""
        self._learning[sequence] = take

    def note_place(self, sequence: int, market: int, client_order_id: int) -> None:
        """Note that the command at `sequence` places this order."""

        def take(order_id: int) -> None:
            self.orders.append(Placed(market, client_order_id, order_id))
            del self.orders[:-_REMEMBERED]

        self.learn(sequence, take)

    def note_cursor(self, entry: int) -> None:
        """Store how far the venue has processed the vault's inbox."""
        self.inbox_cursor = max(self.inbox_cursor, entry)

    def note_batch(self, number: int) -> None:
        """Store the number of an existing batch."""
        self.batches = max(self.batches, number)

    def note_reply(self, reply: bytes) -> None:
        """Learn from the reply to a command."""
        sequence = int.from_bytes(reply[REPLY_SEQUENCE : REPLY_SEQUENCE + 8], "little")
        result = int.from_bytes(reply[REPLY_RESULT : REPLY_RESULT + 8], "little")
        take = self._learning.pop(sequence, None)
        if take is not None and result:
            take(result)
