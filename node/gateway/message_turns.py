"""Turns for what clients say beside commands: logins, questions, subscriptions, heartbeats.

A quarter of a megabyte comes in one piece, and may hold ten thousand of them; and behind a change
of leader thousands of clients log in at once. Served at once they would keep the node from its
peers for longer than those wait before they elect another leader.
"""

from __future__ import annotations

from collections import deque
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

    from quorumbook.node.gateway.client_connection import ClientConnection

MESSAGES_A_TURN: Final = 16


class MessageTurns:
    """Serves waiting clients in turn, a fixed number of messages in each step of the loop."""

    def __init__(self, loop: AbstractEventLoop) -> None:
        """Start with no client waiting."""
        self._loop = loop
        self._waiting: deque[ClientConnection] = deque()

    def add(self, connection: ClientConnection) -> None:
        """Give a connection turns for as long as it has messages left."""
        if not self._waiting:
            self._loop.call_soon(self._take_turn)
        self._waiting.append(connection)

    def _take_turn(self) -> None:
        for _ in range(MESSAGES_A_TURN):
            if not self._waiting:
                return
            connection = self._waiting.popleft()
            connection.serve_one()
            if connection.has_more:
                self._waiting.append(connection)
        if self._waiting:
            self._loop.call_soon(self._take_turn)
