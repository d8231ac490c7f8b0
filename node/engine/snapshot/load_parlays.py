"""Loads the house and the parlays, after all markets and positions."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records, terms
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.parlay import LEGS_SIZE, Parlay
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.snapshot.load_markets import market_of
from quorumbook.node.engine.state.state import State


def load_house(state: State, value: bytes) -> None:
    """Load the HOUSE record."""
    house = state.parlays.house
    house.account = i32_at(value, records.HOUSE_ACCOUNT)
    house.schedule = i32_at(value, records.HOUSE_SCHEDULE)
    house.most_open = i32_at(value, records.HOUSE_MOST_OPEN)
    house.open = i32_at(value, records.HOUSE_OPEN)
    house.created = read_i64_le(value, records.HOUSE_CREATED)
    house.deleted_events = read_i64_le(value, records.HOUSE_DELETED_EVENTS)
    if state.account(house.account) is None or state.schedule(house.schedule) is None:
        raise SnapshotError("the house's account or fee schedule is missing")
    house.page = state.parlays.house_table.put(0, house)
    state.writer.public_count += house.deleted_events
    state.writer.parlay_count += house.deleted_events


def load_parlay(state: State, value: bytes, offset: i64) -> None:
    """Load a PARLAY record."""
    market = market_of(state, i32_at(value, offset + records.PARLAY_PARLAY))
    account = state.account(i32_at(value, offset + records.PARLAY_ACCOUNT))
    house = state.account(i32_at(value, offset + records.PARLAY_HOUSE))
    is_counted = 0 <= market.number - terms.FIRST_PARLAY < state.parlays.house.created
    if account is None or house is None or not is_counted or market.rules.schedule.number == 0:
        raise SnapshotError("a parlay's account, house or rules are missing")
    start = offset + records.PARLAY_LEGS
    parlay = Parlay(market, account, house, value[start : start + LEGS_SIZE])
    parlay.state = i32_at(value, offset + records.PARLAY_STATE)
    parlay.price = i32_at(value, offset + records.PARLAY_PRICE)
    parlay.lots = read_i64_le(value, offset + records.PARLAY_LOTS)
    parlay.placed_ns = read_i64_le(value, offset + records.PARLAY_PLACED)
    parlay.order_id = read_i64_le(value, offset + records.PARLAY_ORDER_ID)
    parlay.order_price = i32_at(value, offset + records.PARLAY_ORDER_PRICE)
    parlay.final_price = i32_at(value, offset + records.PARLAY_FINAL_PRICE)
    state.parlays.add(parlay)
    state.writer.parlay_count += market.stream_sequence
    if market.is_settled:
        market.positions.reverse()
