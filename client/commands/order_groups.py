"""Order groups limit how much a set of orders fills within fifteen seconds."""

from quorumbook.client.arguments import checked
from quorumbook.client.commands.order_entry import CommandSender
from quorumbook.client.errors import ArgumentError
from quorumbook.client.replies import Reply
from quorumbook.client.units import Shares, lots_of
from quorumbook.node.domain import commands


@checked
class OrderGroups:
    """Groups of an account's orders. Replies and errors are as for `OrderEntry`.

    An order joins a group when it is placed (`orders.place(..., group=1)`). The fill that reaches
    the group's limit cancels all its orders, and the group accepts no new ones until it is reset.
    """

    def __init__(self, sender: CommandSender) -> None:
        """Send with `sender`."""
        self._sender = sender

    async def limit(
        self,
        number: int,
        lots: int | None = None,
        *,
        shares: Shares | None = None,
        account: int | None = None,
    ) -> Reply:
        """Set how many `shares` (or `lots`) a group may fill within fifteen seconds.

        Group numbers begin at 1. A new number creates a group. If the group has filled as much
        already, it is triggered at once. A limit of 0 deletes it.
        """
        if lots is None and shares is None:
            raise ArgumentError("shares", shares, 'given, such as shares="5"')
        lots = lots_of(lots or 0, shares)
        owner = self._sender.owner(account)
        return await self._sender.execute(
            lambda frames: frames.order_group_set(owner, number, lots)
        )

    async def delete(self, number: int, *, account: int | None = None) -> Reply:
        """Delete a group and cancel its orders."""
        return await self.limit(number, 0, account=account)

    async def reset(self, number: int, *, account: int | None = None) -> Reply:
        """Start counting from 0, and accept orders again."""
        return await self._execute(commands.ORDER_GROUP_RESET, number, account)

    async def trigger(self, number: int, *, account: int | None = None) -> Reply:
        """Cancel the orders of a group. It accepts no new ones until it is reset."""
        return await self._execute(commands.ORDER_GROUP_TRIGGER, number, account)

    async def _execute(self, kind: int, number: int, account: int | None) -> Reply:
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.order_group(kind, owner, number))
