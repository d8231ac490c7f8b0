"""Order groups: the orders of a group together fill no more than its limit within a time window.

The fill that would exceed the limit is cut so that it reaches the limit exactly. Then the group is
triggered: a background job cancels its orders, and it takes no new ones until it is reset.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY
from quorumbook.node.engine.records.background_job import CLOSE_GROUP, BackgroundJob
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_group import Membership, OrderGroup, record_number
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.own_orders import may_use_group
from quorumbook.node.engine.risk.trading_pauses import check_halt
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.order_removal import close, close_quietly
from quorumbook.node.engine.state.state import State


class GroupCapacity:
    """The lots that each group may still fill, tracked while a match is simulated."""

    def __init__(self, now_ns: i64) -> None:
        """Start before the first fill."""
        self.now_ns: i64 = now_ns
        self.left: dict[int, int] = {}

    def of_group(self, group: OrderGroup | None) -> i64:
        """Return the lots that a group may still fill.

        Without a limit, that is more than any order wants.
        """
        if group is None:
            return MAX_SUPPLY
        left = self.left.get(record_number(group.account.number, group.number))
        return group.room(self.now_ns) if left is None else left

    def of_order(self, order: Order) -> i64:
        """Return the lots that an order's group may still fill. With 0, the order has ended."""
        member = order.membership
        return MAX_SUPPLY if member is None else self.of_group(member.group)

    def take(self, order: Order, lots: i64) -> None:
        """Subtract the lots that an order fills."""
        member = order.membership
        if member is not None:
            group = member.group
            number = record_number(group.account.number, group.number)
            self.left[number] = self.of_group(group) - lots


def set_group(state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set the limit of a group, and create it if needed; a limit of 0 deletes it.

    If the group has already filled its new limit, it is triggered. An agent may only create groups
    and reduce limits.
    """
    account = state.account(i32_at(frame, offset + layout.ACCOUNT))
    number = number_in(state, frame, offset)
    lots = read_i64_le(frame, offset + layout.ORDER_GROUP_SET_LOTS)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    code = check_halt(state, account, None)
    if code is not Code.OK:
        return code
    known = state.registers.order_groups.get(account.number, number)
    is_new = known is None or known.state == terms.GROUP_DELETED
    code = check_new(state, number, lots) if is_new else check_known(state, sender, known, lots)
    if code is not Code.OK:
        return code
    if known is None:
        known = OrderGroup(account, number)
        state.registers.order_groups.add(known)
    state.touch(known.page)
    if is_new:
        known.resetter = resetter_in(state, sender, frame, offset)
    elif lots < known.limit:
        note_tightening(state, resetter_in(state, sender, frame, offset), known)
    known.limit = lots
    result.value = number
    if lots == 0:
        end_group(state, known, terms.GROUP_DELETED)
        delete_if_ended(state, known)
        return Code.OK
    if is_new:
        known.state = terms.GROUP_ACTIVE
        known.fills.empty(state.stamp_ns)
    if known.state == terms.GROUP_ACTIVE and known.room(state.stamp_ns) <= 0:
        end_group(state, known, terms.GROUP_TRIGGERED)
    else:
        publish_group(state, known)
    return Code.OK


def check_new(state: State, number: i64, lots: i64) -> Code:
    """Check that there may be a new group with this number and limit."""
    most: i64 = state.limits[limits.ORDER_GROUPS_PER_ACCOUNT]
    if number < 1 or number > most:
        return Code.ORDER_GROUP_INVALID
    if lots < 0 or lots > MAX_LOTS:
        return Code.ORDER_GROUP_LIMIT_OUT_OF_RANGE
    return Code.UNKNOWN_ORDER_GROUP if lots == 0 else Code.OK


def check_known(state: State, sender: Key, group: OrderGroup | None, lots: i64) -> Code:
    """Check that the sender may set this limit for an existing group."""
    assert group is not None
    if lots < 0 or lots > MAX_LOTS:
        return Code.ORDER_GROUP_LIMIT_OUT_OF_RANGE
    if sender.agent is not None and (lots == 0 or lots > group.limit):
        return Code.AGENT_MAY_ONLY_TIGHTEN
    return Code.OK if may_use_group(state, sender, group) else Code.AGENT_NOT_ITS_ORDER


def note_tightening(state: State, sender: i64, group: OrderGroup) -> None:
    """End an approval's right to reset a group for good, if somebody else restricts that.

    Otherwise a stolen key could undo what the owner does about it.
    """
    if group.resetter != 0 and group.resetter != sender:
        state.touch(group.page)
        group.resetter = 0


def reset_group(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Let a group fill up to its limit again. Its cancelled orders do not return."""
    group = find_group(state, frame, offset)
    if group is None:
        return Code.UNKNOWN_ORDER_GROUP
    code = check_halt(state, group.account, None)
    if code is not Code.OK:
        return code
    if sender.agent is not None and group.resetter != sender.number:
        return Code.AGENT_ACTION_NOT_ALLOWED
    if not may_use_group(state, sender, group):  # No budget would bound the others' orders.
        return Code.AGENT_NOT_ITS_ORDER
    state.touch(group.page)
    group.state = terms.GROUP_ACTIVE
    group.fills.empty(state.stamp_ns)
    publish_group(state, group)
    result.value = group.number
    return Code.OK


def trigger_group(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Trigger a group by command, as if it had reached its limit.

    A triggered group stays triggered.
    """
    group = find_group(state, frame, offset)
    if group is None:
        return Code.UNKNOWN_ORDER_GROUP
    code = check_halt(state, group.account, None)
    if code is not Code.OK:
        return code
    if not may_use_group(state, sender, group):
        return Code.AGENT_NOT_ITS_ORDER
    note_tightening(state, resetter_in(state, sender, frame, offset), group)
    if group.state == terms.GROUP_ACTIVE:
        state.touch(group.page)
        end_group(state, group, terms.GROUP_TRIGGERED)
    result.value = group.number
    return Code.OK


def find_group(state: State, frame: bytes, offset: i64) -> OrderGroup | None:
    """Return the group that a frame names, unless it is deleted."""
    account = i32_at(frame, offset + layout.ACCOUNT)
    return find_active_group(state, account, number_in(state, frame, offset))


def is_in_person(state: State, frame: bytes, offset: i64) -> bool:
    """Return whether the owner has sent a command. Their page shares an approval with API keys."""
    named = i32_at(frame, offset + layout.ORDER_GROUP_NUMBER)
    return (
        named >= layout.OWNER_IN_PERSON and state.rules_version >= since.APPROVALS_RESET_OWN_GROUPS
    )


def number_in(state: State, frame: bytes, offset: i64) -> i64:
    """Return the number of the group that a command names."""
    named = i32_at(frame, offset + layout.ORDER_GROUP_NUMBER)
    return named - layout.OWNER_IN_PERSON if is_in_person(state, frame, offset) else named


def resetter_in(state: State, sender: Key, frame: bytes, offset: i64) -> i64:
    """Return the key of the approval whose program has sent a command; 0 for anybody else."""
    if sender.approval is None or state.rules_version < since.APPROVALS_RESET_OWN_GROUPS:
        return 0
    return 0 if is_in_person(state, frame, offset) else sender.number


def find_active_group(state: State, account: i64, number: i64) -> OrderGroup | None:
    """Return an account's group, unless it is deleted."""
    if account < 1 or number < 1:
        return None
    group = state.registers.order_groups.get(account, number)
    if group is None or group.state == terms.GROUP_DELETED:
        return None
    return group


def check_group(state: State, request: OrderRequest) -> Code:
    """Return why no order may join the group that a placement names."""
    group = find_active_group(state, request.account, request.group)
    if group is None:
        return Code.UNKNOWN_ORDER_GROUP
    if group.state == terms.GROUP_TRIGGERED:
        return Code.ORDER_GROUP_TRIGGERED
    return Code.OK if may_use_group(state, request.entered_by, group) else Code.AGENT_NOT_ITS_ORDER


def join_group(state: State, order: Order, account: i64, number: i64) -> None:
    """Add an order that does not rest yet to a group, if the group accepts it."""
    group = find_active_group(state, account, number)
    assert group is not None
    order.membership = Membership(group)


def end_group(state: State, group: OrderGroup, to: i64) -> None:
    """Trigger or delete a group whose page is touched.

    Its orders have ended, and a job removes them.
    """
    first = group.oldest()
    # While an order is below the last watermark, a job for it is queued and covers these orders
    # too.
    waits = first is not None and first.id < group.watermark
    group.state = to
    group.watermark = state.next_watermark()
    publish_group(state, group)
    if to == terms.GROUP_DELETED:
        group.fills.empty(state.stamp_ns)
    if first is not None and not waits:
        state.jobs.add(CLOSE_GROUP, group.account.number, group.number)


def publish_group(state: State, group: OrderGroup) -> None:
    """Report the state of a group to its owner."""
    state.touch(group.account.page)
    state.writer.order_group_changed(group)


def most_to_fill(state: State, maker: Order, taker: Order) -> i64:
    """Return how many lots two orders may exchange within the limits of their groups."""
    most = min(maker.leaves, taker.leaves)
    if maker.membership is not None:
        most = min(most, maker.membership.group.room(state.stamp_ns))
    if taker.membership is not None:
        most = min(most, taker.membership.group.room(state.stamp_ns))
    return most


def count_fill(state: State, maker: Order, taker: Order, lots: i64) -> None:
    """Count a fill in the groups of both orders.

    If a group is triggered, end the remainder of its order.
    """
    member = maker.membership
    if member is not None and reaches_limit(state, member.group, lots):
        if maker.leaves > 0:
            close_quietly(state, maker, terms.CLOSE_BY_ORDER_GROUP)
        end_group(state, member.group, terms.GROUP_TRIGGERED)
    member = taker.membership
    if member is not None and reaches_limit(state, member.group, lots):
        taker.match_end_reason = terms.CLOSE_BY_ORDER_GROUP
        end_group(state, member.group, terms.GROUP_TRIGGERED)


def reaches_limit(state: State, group: OrderGroup, lots: i64) -> bool:
    """Count lots in a group; return whether they reach its limit."""
    state.touch(group.page)
    group.fills.add(state.stamp_ns, lots)
    return group.room(state.stamp_ns) <= 0


def process_group(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Close the ended orders of a group, oldest first; return the rest of the budget.

    `job.market` is the group's number. A deleted group may not exist any more.
    """
    group = state.registers.order_groups.get(job.account, job.market)
    if group is None:
        return budget
    while budget > 0:
        order = group.oldest()
        if order is None or order.id >= min(group.watermark, job.until):
            break
        close(state, order, terms.CLOSE_BY_ORDER_GROUP)
        budget -= 1
    first = group.oldest()
    if budget > 0 and first is not None and first.id < group.watermark:
        state.jobs.add(CLOSE_GROUP, job.account, job.market)
    delete_if_ended(state, group)
    return budget


def delete_if_ended(state: State, group: OrderGroup) -> None:
    """Delete the record of a deleted group once it has no orders."""
    if group.state == terms.GROUP_DELETED and group.first is None:
        state.registers.order_groups.drop(group)
