"""Keeps the commands of an ordered connection in their order, also if their client repeats some.

Three things could let a later command run before the repeat of an earlier one:

- This process refuses the earlier one. So it refuses all later ones of that round too.
- The exchange's rate limit rejects the earlier one, while later ones are on their way. So commands
  stay a little below that limit here. If other senders use it up, they leave one at a time.
- The connection is lost, and its commands are still somewhere. So each has a time after which it is
  sent to no node, not even again after a failover. Its client waits for that time to pass.
"""

import asyncio
from collections import deque
from enum import Enum, auto
from typing import Final

from quorumbook.client import Reply
from quorumbook.client.commands.command_sender import CommandSender, SlotSender, Write
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.client.transport.session import TradeSession
from quorumbook.cluster.services.web.exchange.venue.turns import WAIT_SECONDS, Turn, Turns
from quorumbook.cluster.services.web.transport.http.problems import (
    REFUSED,
    REJECTED,
    UNKNOWN,
    Problem,
)
from quorumbook.cluster.services.web.views.meaning import Order
from quorumbook.config import chance, clocks

CANCEL_SECONDS: Final = 0.02
"""The longest wait of a cancel for earlier commands of its connection."""
CAREFUL_SECONDS: Final = 10.0
"""After the exchange has refused a command, the next ones leave one at a time for so long."""
TOO_FAST: Final = frozenset({"rate_exceeded", "agent_rate_exceeded"})
STEP_ASIDE: Final = frozenset({"market_not_open", "paused_post_only", "order_waiting"})
"""These refusals concern one market or order, and can last for an hour. They hold nothing up."""


class Effect(Enum):
    """What a command can do to the other commands of its connection."""

    TRADES = auto()
    """It places or changes orders or a group, so it keeps its place."""
    CANCELS_KNOWN = auto()
    """It cancels an order by the ID that an answer has told, which is right at any time."""
    CANCELS_ANY = auto()
    """It cancels whatever is there, so it must follow earlier orders and precede later ones."""


class Line:
    """What the commands of one connection share."""

    def __init__(self, lifetimes: Lifetimes) -> None:
        """Start without commands."""
        self.lifetimes: Final = lifetimes
        self.turns: Final[Turns] = Turns()
        self.position = 0
        """Of the next command."""
        self._barred = (-1, 0)
        """The last round with a refusal, and the position of its first refused command."""
        self._careful_until = 0.0

    @property
    def is_careful(self) -> bool:
        """Whether each command waits for the reply to the one before it."""
        return clocks.monotonic() < self._careful_until

    def become_careful(self) -> None:
        """Note that the exchange has refused a command that this process had let through."""
        self._careful_until = clocks.monotonic() + CAREFUL_SECONDS

    def bar(self, round_number: int, position: int) -> None:
        """Refuse the commands of a round that follow a position, unless they are sent."""
        if not self.is_barred(round_number, position):
            self._barred = round_number, position

    def is_barred(self, round_number: int, position: int) -> bool:
        """Return whether a command follows a refused one."""
        barred_round, refused_at = self._barred
        return round_number < barred_round or (
            round_number == barred_round and position > refused_at
        )


class OrderedTurn(Turn):
    """The place of one command, or of a batch. `at` counts the commands of a batch from 0."""

    was_dropped = False
    """Whether no-ops have replaced its commands, as far as they had no reply."""

    def __init__(
        self,
        line: Line,
        effect: Effect,
        count: int,
        round_number: int,
        not_after: int,
        *,
        looks_up: bool,
    ) -> None:
        """Take the last place. With `looks_up`, it only asks what an earlier attempt has done."""
        super().__init__(line.turns)
        self.line: Final = line
        self.effect: Final = effect
        self.looks_up: Final = looks_up
        self._round, self._not_after, self._position = round_number, not_after, line.position
        line.position += count

    @property
    def is_too_late(self) -> bool:
        """Whether the client may have stopped counting on its commands."""
        return clocks.time_ns() // 1_000_000 > self._not_after

    def refusal(self, at: int = 0) -> Problem | None:
        """Return why a command may not be sent now, if so."""
        if self.effect is Effect.TRADES and self.line.is_barred(self._round, self._position + at):
            message = "this waits for an earlier command: send both again, in the next round"
            return Problem(503, "earlier_refused", message, status=REFUSED)
        if self.effect is not Effect.CANCELS_KNOWN and self.is_too_late:
            return _too_late()
        return None

    def note_problem(self, problem: Problem, at: int = 0) -> None:
        """Keep later commands back if the client may repeat this one."""
        holds_up = problem.status != REJECTED and problem.code not in STEP_ASIDE
        if holds_up and self.effect is Effect.TRADES and not self.looks_up:
            self.line.bar(self._round, self._position + at)

    async def wait(self, seconds: float = WAIT_SECONDS) -> None:
        """Return when this is the first, or when a cancel goes ahead. Raises Problem."""
        if self.effect is Effect.TRADES:
            await super().wait(seconds)
            return
        try:
            await super().wait(CANCEL_SECONDS)
        except Problem:
            if self.effect is Effect.CANCELS_ANY:
                self.line.bar(self._round, -1)

    def begin_sending(self, action: Order | str, orders: OrderEntry) -> OrderEntry:
        """Return what writes the commands. Raises Problem.

        A batch names no action. It checks each command itself, and leaves after the last one.
        """
        if action and self.looks_up:
            message = "this process has no answer to this command: look at the account"
            raise Problem(504, "outcome_unknown", message, status=UNKNOWN)
        if action and (refusal := self.refusal()):
            raise refusal
        self.sent = action
        if action and not (self.effect is Effect.TRADES and self.line.is_careful):
            self.leave()
        if self.effect is Effect.CANCELS_KNOWN:
            return orders
        return OrderEntry(_TurnSender(orders.sender, self), chance.source())

    def check_rejection(self) -> None:
        """Raise Problem if a rejection may be that of a no-op in the command's place."""
        if self.was_dropped:
            raise _too_late()

    def drop(self) -> None:
        """Note that its unanswered commands are not sent again."""
        self.was_dropped = True
        self.line.bar(self._round, self._position - 1)


def _too_late() -> Problem:
    message = "the command has not reached the exchange by its `not_after`; nothing happened"
    return Problem(408, "request_too_late", message, status=REFUSED)


class _TurnSender(SlotSender):
    """Notes which commands of the session belong to a turn."""

    def __init__(self, sender: CommandSender, turn: OrderedTurn) -> None:
        super().__init__(sender, sender.slot)
        self._turn = turn

    def submit(self, write: Write) -> asyncio.Future[Reply]:
        sequence = self.session.frames.next_sequence
        reply = super().submit(write)
        self._turn.line.lifetimes.add(sequence, self._turn)
        return reply


class Lifetimes:
    """The ordered commands in a process's session, which must not reach a new leader too late."""

    def __init__(self, session: TradeSession) -> None:
        """Have the session ask before it sends commands again."""
        self._session = session
        self._queue = session.queue
        self._sent: deque[tuple[int, OrderedTurn]] = deque()
        session.outdated = self._outdated

    def add(self, sequence: int, turn: OrderedTurn) -> None:
        """Note a command that was written."""
        self._forget_answered()
        self._sent.append((sequence, turn))

    def _forget_answered(self) -> None:
        sent, queue = self._sent, self._session.queue
        if queue is not self._queue:  # A new session counts from 1 again.
            self._queue = queue
            sent.clear()
        while sent and sent[0][0] < queue.base:
            sent.popleft()

    def _outdated(self) -> set[int]:
        """Return the commands that are too late, and those that would overtake their repeats."""
        self._forget_answered()
        lines: set[Line] = set()
        outdated = set()
        for sequence, turn in self._sent:
            if turn.line in lines or turn.is_too_late:
                lines.add(turn.line)
                turn.drop()
                outdated.add(sequence)
        return outdated
