"""Model of order groups: a limit on the lots filled in any fifteen seconds."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, OrderGroupState
from quorumbook.node.domain.units import MAX_LOTS
from tests.support.commands import orders as o
from tests.support.reference_model.book import ModelOrder
from tests.support.reference_model.circuit_breaker import ModelCircuitBreaker
from tests.support.reference_model.records import Outcome, require

UNBOUND = 10**30


@dataclass
class ModelGroup:
    """An order group's limit and its fills, each with its second and its lots."""

    limit: int = 0
    triggered: bool = False
    fills: list[tuple[int, int]] = field(default_factory=list)

    def filled(self, now_ns: int) -> int:
        """Return the lots filled in the current second and the 15 before it."""
        return sum(lots for second, lots in self.fills if second > now_ns // 10**9 - 16)


class ModelGroups(ModelCircuitBreaker):
    """Limits the fills of order groups, and triggers a group that reaches its limit."""

    def __init__(self, limits: Sequence[int], shard: int = 0) -> None:
        """Start without groups."""
        super().__init__(limits, shard)
        self.groups: dict[tuple[int, int], ModelGroup] = {}
        """By account and number."""

    def _ordergroupset(self, command: o.OrderGroupSet) -> Outcome:
        require(command.account in self.accounts, Code.UNKNOWN_ACCOUNT)
        self._require_no_halt(command.account)
        command = self._without_flag(command)
        named = (command.account, command.group)
        most = self.limits[Limit.ORDER_GROUPS_PER_ACCOUNT]
        may_be = named in self.groups or 1 <= command.group <= most
        require(may_be, Code.ORDER_GROUP_INVALID)
        require(0 <= command.lots <= MAX_LOTS, Code.ORDER_GROUP_LIMIT_OUT_OF_RANGE)
        require(command.lots > 0 or named in self.groups, Code.UNKNOWN_ORDER_GROUP)
        looser = named in self.groups and not 0 < command.lots <= self.groups[named].limit
        require(not looser or self._may_loosen(), Code.AGENT_MAY_ONLY_TIGHTEN)
        self._require_own_group(named)
        group = self.groups.setdefault(named, ModelGroup())
        group.limit = command.lots
        if command.lots == 0:
            self._end_group_of_orders(named, OrderGroupState.DELETED)
            del self.groups[named]
        elif not group.triggered and group.filled(self.now_ns) >= group.limit:
            self._end_group_of_orders(named, OrderGroupState.TRIGGERED)
        else:
            self._tell_group(named)
        return Outcome(Code.OK, command.group)

    def _ordergroupreset(self, command: o.OrderGroupReset) -> Outcome:
        command = self._without_flag(command)
        named = (command.account, command.group)
        require(named in self.groups, Code.UNKNOWN_ORDER_GROUP)
        self._require_no_halt(command.account)
        self.groups[named].triggered, self.groups[named].fills = False, []
        self._tell_group(named)
        return Outcome(Code.OK, command.group)

    def _ordergrouptrigger(self, command: o.OrderGroupTrigger) -> Outcome:
        command = self._without_flag(command)
        named = (command.account, command.group)
        require(named in self.groups, Code.UNKNOWN_ORDER_GROUP)
        self._require_no_halt(command.account)
        self._require_own_group(named)
        if not self.groups[named].triggered:
            self._end_group_of_orders(named, OrderGroupState.TRIGGERED)
        return Outcome(Code.OK, command.group)

    def _without_flag(self, command):
        """Take OWNER_IN_PERSON from a group's number. It only matters to approvals."""
        has_flag = self.rules >= 10 and command.group >= 2**30
        return replace(command, group=command.group - 2**30) if has_flag else command

    def _require_no_halt(self, account: int) -> None:
        """Reject during a halt, when even a cancel-all is not accepted."""
        raise NotImplementedError

    def _may_loosen(self) -> bool:
        """Return whether the sender may raise or reset a group's limit."""
        return True

    def _is_limited(self) -> bool:
        """Return whether the sender must leave the orders of other keys alone."""
        raise NotImplementedError

    def _may_change(self, order: ModelOrder) -> bool:
        """Return whether the sender may cancel or change an order."""
        raise NotImplementedError

    def _require_own_group(self, named: tuple[int, int]) -> None:
        orders = [one for one in self.orders.values() if (one.account, one.group) == named]
        require(all(map(self._may_change, orders)), Code.AGENT_NOT_ITS_ORDER)

    def _check_group(self, order: ModelOrder) -> None:
        if order.group:
            named = (order.account, order.group)
            require(named in self.groups, Code.UNKNOWN_ORDER_GROUP)
            require(not self.groups[named].triggered, Code.ORDER_GROUP_TRIGGERED)
            self._require_own_group(named)

    def _room(self, order: ModelOrder) -> int:
        """Return how many lots its group lets an order fill now."""
        if not order.group:
            return UNBOUND
        group = self.groups[order.account, order.group]
        return group.limit - group.filled(self.now_ns)

    def _lots_in_turn(self, makers: list[ModelOrder]) -> list[int]:
        """Return how much each maker could fill after all earlier ones have filled."""
        filled: dict[tuple[int, int], int] = {}
        lots = []
        for maker in makers:
            named = (maker.account, maker.group)
            can = min(maker.leaves, self._room(maker) - filled.get(named, 0))
            filled[named] = filled.get(named, 0) + can
            lots.append(can)
        return lots

    def _count_in_group(self, order: ModelOrder, lots: int) -> bool:
        """Count a fill in the order's group; return whether that has triggered it."""
        if not order.group:
            return False
        named = (order.account, order.group)
        group = self.groups[named]
        group.fills.append((self.now_ns // 10**9, lots))
        if group.filled(self.now_ns) < group.limit:
            return False
        self._end_group_of_orders(named, OrderGroupState.TRIGGERED)
        return True

    def _end_group_of_orders(self, named: tuple[int, int], state: OrderGroupState) -> None:
        """Mark all orders of a group as pending cancel. They leave the book later."""
        self.groups[named].triggered = True
        for order in self.orders.values():
            order.is_over = order.is_over or (order.account, order.group) == named
        self._tell_group(named, state)

    def _tell_group(self, named: tuple[int, int], state: OrderGroupState | None = None) -> None:
        group = self.groups[named]
        triggered = OrderGroupState.TRIGGERED if group.triggered else OrderGroupState.ACTIVE
        sizes = (group.limit, group.filled(self.now_ns))
        self._fact(named[0], "group", named[1], 0, *sizes, detail=state or triggered)

    def _sweep_groups(self) -> None:
        for order in [order for order in self.orders.values() if order.is_over]:
            self._close(order, CloseReason.ORDER_GROUP)
