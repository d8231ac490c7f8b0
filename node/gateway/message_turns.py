"""Turns for the messages that are not commands: logins, queries, subscriptions and heartbeats.

One read from a socket can hold ten thousand of them, and after a change of leader thousands of
clients log in at once. So they are served a few at a time, in round robin by client.
"""

from collections import Counter
from typing import TYPE_CHECKING, Final

from quorumbook.node.gateway import budgets
from quorumbook.node.gateway.task_queue import TaskQueue
from quorumbook.node.protocol import messages

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

MESSAGES_A_TURN: Final = 16
MESSAGES_OF_A_CLIENT: Final = 100_000
"""Messages that may wait on all connections of one client. It bounds their memory."""

_COSTS_US: Final = {
    messages.LOGIN: budgets.LOGIN_US,
    messages.REGISTER: budgets.WALLET_SIGNATURE_US,
    messages.APPROVE: budgets.WALLET_SIGNATURE_US,
    messages.HEARTBEAT: budgets.HEARTBEAT_US,
    messages.MEMBERS_CHANGE: budgets.SEARCH_US,
    messages.MEMBERS_CHANGE_SIGNED: budgets.SEARCH_US,
}


class MessageTurns(TaskQueue):
    """The connections with waiting messages, and how many messages each client has waiting."""

    def __init__(self, loop: AbstractEventLoop, processor: budgets.Budgets) -> None:
        """Charge the messages to the clients' budgets of processor time."""
        super().__init__(loop, processor, MESSAGES_A_TURN)
        self._counts: Counter[budgets.Client] = Counter()

    def count(self, client: budgets.Client, change: int) -> None:
        """Add to a client's waiting messages, or subtract from them."""
        self._counts[client] += change
        if not self._counts[client]:
            del self._counts[client]

    def has_too_many(self, client: budgets.Client) -> bool:
        """Return whether more messages of a client are waiting than it may have."""
        return self._counts[client] > MESSAGES_OF_A_CLIENT and not budgets.is_role(client)

    def charge(self, client: budgets.Client, kind: int) -> None:
        """Charge a client for a message of this type."""
        self._budgets.charge(client, _COSTS_US.get(kind, budgets.MESSAGE_US))
