"""Loads the records of market staff, the notes on rules, and the terms of the exchange's maker."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, NAME_SIZE, RULES_HASH_SIZE
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.staff import Funding, Note, StaffAct, StaffMarket, StaffName
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.snapshot.load_markets import market_of
from quorumbook.node.engine.state.state import State


def load_staff(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record; markets and keys were loaded before."""
    if kind == records.STAFF:
        load_limits(state, value, offset)
    elif kind == records.STAFF_NAME:
        load_name(state, value, offset)
    elif kind == records.STAFF_MARKET:
        load_market(state, value, offset)
    elif kind == records.STAFF_ACT:
        load_act(state, value, offset)
    elif kind == records.FUNDING:
        load_funding(state, value, offset)
    else:
        load_note(state, value, offset)


def load_limits(state: State, value: bytes, offset: i64) -> None:
    """Load the STAFF record."""
    staff = state.staff
    staff.touch()
    staff.collateral = read_i64_le(value, offset + records.STAFF_COLLATERAL)
    staff.maker_budget = read_i64_le(value, offset + records.STAFF_MAKER_BUDGET)
    start = offset + records.STAFF_MAKER
    staff.maker = value[start : start + ADDRESS_SIZE]
    staff.fundings_changed = read_i64_le(value, offset + records.STAFF_FUNDINGS_CHANGED)
    staff.act_count = read_i64_le(value, offset + records.STAFF_ACTS)
    staff.decided.read(value, offset + records.STAFF_DECIDED)
    staff.funded.read(value, offset + records.STAFF_FUNDED)


def load_name(state: State, value: bytes, offset: i64) -> None:
    """Load a STAFF_NAME record."""
    key = state.key(read_i64_le(value, offset + records.STAFF_NAME_KEY))
    if key is None:
        raise SnapshotError("the key of a member of staff is missing")
    start = offset + records.STAFF_NAME_NAME
    state.staff.add_name(StaffName(key.number, value[start : start + NAME_SIZE]))


def load_market(state: State, value: bytes, offset: i64) -> None:
    """Load a STAFF_MARKET record."""
    own = StaffMarket(market_of(state, i32_at(value, offset + records.STAFF_MARKET_MARKET)).number)
    own.halted_by = i32_at(value, offset + records.STAFF_MARKET_HALTED_BY)
    own.key = i32_at(value, offset + records.STAFF_MARKET_KEY)
    own.second_key = i32_at(value, offset + records.STAFF_MARKET_SECOND_KEY)
    own.counted = read_i64_le(value, offset + records.STAFF_MARKET_COUNTED)
    own.counted_at = read_i64_le(value, offset + records.STAFF_MARKET_COUNTED_AT)
    state.staff.add_market(own)


def load_act(state: State, value: bytes, offset: i64) -> None:
    """Load a STAFF_ACT record."""
    act = StaffAct(
        read_i64_le(value, offset + records.STAFF_ACT_NUMBER),
        read_i64_le(value, offset + records.STAFF_ACT_AT),
        read_i64_le(value, offset + records.STAFF_ACT_LOG_INDEX),
    )
    act.command = i32_at(value, offset + records.STAFF_ACT_COMMAND)
    act.event = i32_at(value, offset + records.STAFF_ACT_EVENT)
    act.market = i32_at(value, offset + records.STAFF_ACT_MARKET)
    act.count = i32_at(value, offset + records.STAFF_ACT_COUNT)
    act.key = i32_at(value, offset + records.STAFF_ACT_KEY)
    act.second_key = i32_at(value, offset + records.STAFF_ACT_SECOND_KEY)
    act.page = state.staff.act_table.put(act.number, act)


def load_funding(state: State, value: bytes, offset: i64) -> None:
    """Load a FUNDING record."""
    market = market_of(state, i32_at(value, offset + records.FUNDING_MARKET))
    funding = Funding(market.number, market.event.number)
    funding.price = i32_at(value, offset + records.FUNDING_PRICE)
    funding.paused_by = i32_at(value, offset + records.FUNDING_PAUSED_BY)
    funding.liquidity = read_i64_le(value, offset + records.FUNDING_LIQUIDITY)
    state.staff.add_funding(funding)


def load_note(state: State, value: bytes, offset: i64) -> None:
    """Load a NOTE record."""
    number = read_i64_le(value, offset + records.NOTE_NUMBER)
    if number != len(state.staff.notes) + 1:
        raise SnapshotError("a note is missing")
    start = offset + records.NOTE_TEXT_HASH
    state.staff.add_note(
        Note(
            number,
            i32_at(value, offset + records.NOTE_EVENT),
            i32_at(value, offset + records.NOTE_MARKET),
            read_i64_le(value, offset + records.NOTE_AT),
            value[start : start + RULES_HASH_SIZE],
        )
    )
