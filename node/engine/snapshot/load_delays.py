"""Loads taker delays and waiting orders. They come after all that they refer to."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.arrival import Allocation, Arrival
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.waiting_order import (
    DelayResult,
    WaitingOrder,
)
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.snapshot.load_markets import market_of
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.state import State


def load_delay(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load a TAKER_DELAY or a DELAY_RESULT record."""
    if kind == records.DELAY_RESULT:
        state.delays.add_result(DelayResult(value[offset : offset + records.RESULT_SIZE]))
        return
    market = market_of(state, i32_at(value, offset + records.TAKER_DELAY_MARKET))
    state.delays.of_market(market).delay_ns = read_i64_le(value, offset + records.TAKER_DELAY_DELAY)


def load_waiting_order(state: State, order: Order, value: bytes, offset: i64) -> None:
    """Load the WAITING_ORDER record that `order` was read from."""
    key = state.key(i32_at(value, offset + records.ORDER_KEY))
    schedule = state.schedule(i32_at(value, offset + records.ORDER_SCHEDULE))
    if key is None or schedule is None or order.position.market.taker_delay is None:
        raise SnapshotError("a waiting order's key, fee schedule or delay is missing")
    order.entered_by = key
    order.schedule = schedule
    spend = read_i64_le(value, offset + records.WAITING_SPEND)
    if spend != 0:
        order.budget = spend
    order.cash_locked = ledger.collateral_of(order)
    ledger.change_open(order, order.leaves)
    ledger.change_exposure(order, order.cash_locked)
    until_ns = read_i64_le(value, offset + records.WAITING_UNTIL)
    waiting = WaitingOrder(order, until_ns, i32_at(value, offset + records.WAITING_SIZING))
    waiting.reason = i32_at(value, offset + records.WAITING_REASON)
    state.delays.add(waiting)


def load_arrival(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load an ARRIVAL or an ALLOCATION record. Both begin with the id of their order."""
    waiting = state.delays.orders.get(read_i64_le(value, offset + records.ARRIVAL_ORDER))
    if not isinstance(waiting, WaitingOrder):
        raise SnapshotError("a record refers to a waiting order that is missing")
    if kind == records.ARRIVAL:
        arrival = Arrival(waiting.id)
        arrival.due_ns = read_i64_le(value, offset + records.ARRIVAL_DUE)
        arrival.lowest = i32_at(value, offset + records.ARRIVAL_LOWEST)
        arrival.highest = i32_at(value, offset + records.ARRIVAL_HIGHEST)
        arrival.halt_price = i32_at(value, offset + records.ARRIVAL_HALT_PRICE)
        arrival.reason = i32_at(value, offset + records.ARRIVAL_REASON)
        state.delays.set_arrival(waiting, arrival)
        return
    owner = state.account(i32_at(value, offset + records.ALLOCATION_OWNER))
    if owner is None or waiting.arrival is None:
        raise SnapshotError("the allocation of a waiting order lacks its owner or its arrival")
    waiting.arrival.allocations.by_owner[owner.number] = Allocation(
        owner,
        i32_at(value, offset + records.ALLOCATION_FILLS),
        read_i64_le(value, offset + records.ALLOCATION_LOTS),
        read_i64_le(value, offset + records.ALLOCATION_CASH),
    )
