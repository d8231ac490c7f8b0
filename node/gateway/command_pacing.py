"""Slows down an owner that floods the log while others trade.

Round robin alone is not enough. A flood would still fill every log entry and keep all nodes busy,
so each order of the others would wait for several full entries. An owner that is alone, or only
among other pipelining clients, is not slowed down.

A cancel of a missing order costs the nodes the same whatever the reply is, so only the gateway can
keep a flood of them out of the log.
"""

import math
from typing import TYPE_CHECKING, Final

from quorumbook.node.gateway.budgets import Budgets, Client, is_role

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from collections.abc import Callable

FEW_COMMANDS: Final = 64
"""A client with at most this many waiting commands is taken to wait for their replies."""
CONTENTION_SECONDS: Final = 3.0
"""Other owners are paced for this long after a command of such a client."""
TURN_BYTES: Final = 8_192
"""What a paced owner may put into one log entry."""
TURN_WRITES: Final = 16
"""The same in signatures that every node verifies. A run of linked writes has one."""
TURN_PAUSE: Final = 0.002
"""Seconds between two turns of a paced owner that has more commands waiting."""
DEBT_PAUSE: Final = 0.02
"""The least pause of an owner in debt, so that its commands share few log entries."""

# In tokens, of which a command costs one.
TURN_COST: Final = 10
"""A turn may cause a log entry of its own."""
WRITE_COST: Final = 4
MISSED_COST: Final = 9
"""The extra cost of a cancel or change that names no open order."""


class CommandPacing:
    """Knows whether an owner competes with others, and how long its commands must wait then."""

    def __init__(
        self,
        loop: AbstractEventLoop,
        commands_a_second: int,
        factor_of: Callable[[int], int] = lambda _: 1,
    ) -> None:
        """Give each owner this rate times its factor under contention, and a burst of a second."""
        self._factor_of = factor_of
        self.loop = loop
        self._budgets = Budgets(loop.time, commands_a_second, commands_a_second)
        self._latest: Client = 0
        self._latest_at = -math.inf
        self._other_at = -math.inf
        """When a client other than `_latest` was last noted."""

    def note_trading(self, client: Client, waiting: int) -> None:
        """Note that a trader or a broker has sent commands, and now has `waiting` of them."""
        if waiting > FEW_COMMANDS:
            return
        if client != self._latest:
            self._latest, self._other_at = client, self._latest_at
        self._latest_at = self.loop.time()

    def applies_to(self, client: Client) -> bool:
        """Return whether the client is an owner, and somebody else has traded lately."""
        other_at = self._other_at if client == self._latest else self._latest_at
        return self.loop.time() - other_at < CONTENTION_SECONDS and not is_role(client)

    def wait(self, client: Client, waiting: int) -> float:
        """Return the seconds that a paced owner with `waiting` commands must wait, or 0."""
        wait = self._budgets.wait(client)
        # A bot that awaits each reply would add no command during a longer pause.
        least = DEBT_PAUSE if waiting > 1 else TURN_PAUSE
        return max(wait, least) if wait else 0.0

    def charge_turn(self, client: Client, commands: int, writes: int) -> None:
        """Charge a paced owner for a turn."""
        self._charge(client, TURN_COST + commands + WRITE_COST * writes)

    def charge_missed(self, client: Client, commands: int) -> None:
        """Charge an owner for commands that were answered with UNKNOWN_ORDER, if it is paced."""
        if self.applies_to(client):
            self._charge(client, MISSED_COST * commands)

    def _charge(self, client: Client, tokens: int) -> None:
        factor = self._factor_of(client) if isinstance(client, int) else 1
        self._budgets.charge(client, tokens / factor)
