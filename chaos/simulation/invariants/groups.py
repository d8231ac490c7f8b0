"""An invariant of order groups, from the commands and the events alone."""

from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import commands
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import GROUP_ACTIVE
from quorumbook.node.protocol.fields import field_i32, field_i64

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_WINDOW_NS = 15 * 10**9

Named = tuple[int, int]
"""An account, and the number of its group, or the id that it chose for an order."""


class GroupsKeepTheirLimits(Invariant):
    """No group of orders fills more than its limit within fifteen seconds, or once it is triggered.

    Which order is of which group is known from the commands and replies; what counts, since the
    group was last reported to have filled nothing.
    """

    name = "groups of orders keep their limits"

    def __init__(self, cluster: Cluster) -> None:
        """Start with no group."""
        super().__init__(cluster)
        self._limits: dict[Named, int] = {}
        """Of the groups that are active."""
        self._fills: dict[Named, list[tuple[int, int]]] = {}
        """For each group: the time and lots of its fills."""
        self._group_of: dict[int, int] = {}
        """The group of accepted orders, by order id."""
        self._newest: dict[Named, int] = {}
        """For each client order id: the id of the last order that was let in with it."""

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Note of which groups the orders are that were let in, in the order of the commands."""
        del host
        if not first:
            return
        records, replies = records_of(applied.entry), replies_of(applied.replies)
        for record, reply in zip(records, replies, strict=True):
            if reply.code == Code.OK and reply.result not in self._group_of:
                self._let_in(record.frame, reply.result)

    @on_event(layout.ORDER_GROUP_CHANGED)
    def changed(self, event: LogEvent) -> None:
        """Store the state of a group."""
        named = (event.stream, event.i32(layout.ORDER_GROUP_NUMBER))
        self._limits.pop(named, None)
        if event.i32(layout.ORDER_GROUP_STATE) == GROUP_ACTIVE:
            self._limits[named] = event.i64(layout.ORDER_GROUP_LIMIT)
            if event.i64(layout.ORDER_GROUP_FILLED) == 0:
                self._fills[named] = []

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Add up the fills of the order's group."""
        order = event.i64(layout.ORDER_ID)
        group = self._group_of.get(order, 0)
        if not group:
            return
        named, now = (event.stream, group), event.stamp_ns
        self.require(named in self._limits, f"order {order} fills although {named} is over")
        fills = [fill for fill in self._fills[named] if fill[0] > now - _WINDOW_NS]
        fills.append((now, event.i64(layout.FILLED_LOTS)))
        self._fills[named] = fills
        total = sum(lots for _, lots in fills)
        most = self._limits[named]
        self.require(total <= most, f"group {named} fills {total} of {most} lots with {order}")

    def _let_in(self, frame: bytes, order: int) -> None:
        """Note an order of a command that was executed, if it is one that enters orders."""
        kind = int.from_bytes(frame[4:6], "little")
        account = field_i32(frame, commands.ACCOUNT) if len(frame) > commands.ACCOUNT else 0
        if kind == commands.QUOTE:
            for leg in range(field_i32(frame, commands.QUOTE_COUNT)):
                at = commands.QUOTE_LEG + leg * commands.LEG_SIZE
                name = field_i64(frame, at + commands.LEG_CLIENT_ORDER_ID)
                left = self._newest.get(
                    (account, field_i64(frame, at + commands.LEG_OLD_CLIENT_ORDER_ID)), 0
                )
                group = field_i32(frame, at + commands.LEG_GROUP) or self._group_of.get(left, 0)
                self._note(account, name, order + leg, group)
        elif kind == commands.REPLACE and order:
            old = field_i64(frame, commands.TARGET_ORDER_ID)
            if not old:
                named = (account, field_i64(frame, commands.TARGET_CLIENT_ORDER_ID))
                old = self._newest[named]
            name = field_i64(frame, commands.REPLACE_NEW_CLIENT_ORDER_ID)
            self._note(account, name, order, self._group_of[old])
        elif kind in (commands.PLACE, commands.PLACE_WITH_TERMS):
            group = field_i32(frame, commands.TERMS_GROUP) if kind != commands.PLACE else 0
            self._note(account, field_i64(frame, commands.PLACE_CLIENT_ORDER_ID), order, group)

    def _note(self, account: int, name: int, order: int, group: int) -> None:
        self._group_of[order] = group
        self._newest[account, name] = order
