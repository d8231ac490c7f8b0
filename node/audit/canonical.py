"""State as canonical records, read from pages without the engine.

An audit that reused the engine's own objects would share its mistakes: here only the layouts of
`node.domain.records` are trusted, and every number is a Python integer, which cannot wrap.
"""

from collections.abc import Callable, Iterable
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.node.audit.canonical_records import (
    AccountRecord,
    EventRecord,
    GroupRecord,
    HouseRecord,
    MarketRecord,
    OrderRecord,
    ParlayRecord,
    PositionChangeRecord,
    PositionRecord,
    RulesRecord,
    ScheduleRecord,
    SubaccountRecord,
    TreasuryRecord,
    VaultAccountRecord,
    VaultRecord,
    VenueRecord,
    WithdrawalRecord,
)
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.records import (
    ACCOUNT,
    ACCOUNT_SIZE,
    ARCHIVED_EVENT,
    ARCHIVED_EVENT_SIZE,
    ARCHIVED_MARKET,
    ARCHIVED_MARKET_SIZE,
    EVENT,
    EVENT_SIZE,
    GROUP,
    GROUP_SIZE,
    HOUSE,
    HOUSE_SIZE,
    KINSHIP,
    KINSHIP_SIZE,
    MARKET,
    MARKET_SIZE,
    ORDER,
    ORDER_SIZE,
    PAGE_SHIFT,
    PARLAY,
    PARLAY_SIZE,
    POSITION,
    POSITION_SIZE,
    RULES,
    RULES_SIZE,
    SCHEDULE,
    SCHEDULE_SIZE,
    TREASURY,
    TREASURY_SIZE,
    VENUE,
    WAITING_ORDER,
    WAITING_SIZE,
    WIDE_ORDER_SHIFT,
    WIDE_PAGE,
    WITHDRAWAL,
    WITHDRAWAL_FEE,
    WITHDRAWAL_FEE_SIZE,
    WITHDRAWAL_SIZE,
)
from quorumbook.node.domain.vault_records import (
    HOLDER,
    HOLDER_SIZE,
    LANE,
    LANE_SIZE,
    VAULT,
    VAULT_SIZE,
)

_KEY: Final = Struct(">hq")
_VENUE: Final = Struct("<32sqqii")
_TREASURY: Final = Struct("<6q3i4x2i4q")
_EVENT: Final = Struct(f"<6iq{NAME_SIZE}s")
_MARKET: Final = Struct(f"<8i4q{NAME_SIZE}s4i3q")
_ACCOUNT: Final = Struct("<2i20si6q")
_POSITION: Final = Struct("<q2i7q")
_ORDER: Final = Struct("<2q3i2h3q2iq4iq")
_WAITING: Final = Struct(_ORDER.format + "8xq8x")
_SCHEDULE: Final = Struct("<5i4xq")
_RULES: Final = Struct("<4i2q2i2q")
_WITHDRAWAL: Final = Struct("<qi4xq")
_WITHDRAWAL_FEE: Final = Struct("<2q")
_GROUP: Final = Struct("<2iq2i2q16q")
_KINSHIP: Final = Struct("<4iq")
_VAULT: Final = Struct("<q20s4xq32s11q")
_HOLDER: Final = Struct("<2i20si2q")
_LANE: Final = Struct("<q2i4q")
_HOUSE: Final = Struct("<4iq8x")
_PARLAY: Final = Struct("<2i4x2i4xq24x64s")

assert _TREASURY.size == TREASURY_SIZE
assert _EVENT.size == EVENT_SIZE
assert _MARKET.size == MARKET_SIZE
assert _ACCOUNT.size == ACCOUNT_SIZE
assert _POSITION.size == POSITION_SIZE
assert _ORDER.size == ORDER_SIZE
assert _WAITING.size == WAITING_SIZE
assert _SCHEDULE.size == SCHEDULE_SIZE
assert _RULES.size == RULES_SIZE
assert _WITHDRAWAL.size == WITHDRAWAL_SIZE
assert _WITHDRAWAL_FEE.size == WITHDRAWAL_FEE_SIZE
assert _GROUP.size == GROUP_SIZE
assert _KINSHIP.size == KINSHIP_SIZE
assert _VAULT.size == VAULT_SIZE
assert _HOLDER.size == HOLDER_SIZE
assert _LANE.size == LANE_SIZE
assert _HOUSE.size == HOUSE_SIZE
assert _PARLAY.size == PARLAY_SIZE


class CanonicalState(NamedTuple):
    """The records that money and orders consist of, in order of their numbers."""

    venue: VenueRecord | None
    treasury: TreasuryRecord
    events: list[EventRecord]
    markets: list[MarketRecord]
    accounts: list[AccountRecord]
    positions: list[PositionRecord]
    orders: list[OrderRecord]
    schedules: list[ScheduleRecord]
    rules: list[RulesRecord]
    withdrawals: list[WithdrawalRecord]
    groups: list[GroupRecord]
    kinships: list[SubaccountRecord]
    vault: VaultRecord | None
    holders: list[VaultAccountRecord]
    lanes: list[PositionChangeRecord]
    archived_events: int = 0
    archived_markets: int = 0
    """How many there are. They hold no money."""
    waiting: tuple[tuple[OrderRecord, int], ...] = ()
    """Orders that wait for a taker delay, each with the most that it may cost, or 0."""
    house: HouseRecord | None = None
    parlays: tuple[ParlayRecord, ...] = ()


class CanonicalStateError(ValueError):
    """Pages that no venue encodes.

    A record on the wrong page, of the wrong size, or out of order.
    """


def read_state(pages: Iterable[tuple[bytes, bytes]]) -> CanonicalState:
    """Return the records in `pages` (key order). Kinds without money or orders are skipped.

    Raises CanonicalStateError if a page has an invalid record, or records out of order or on the
    wrong page.
    """
    by_kind: dict[int, list[tuple[int, bytes]]] = {}
    for key, content in pages:
        kind, number = _KEY.unpack(key)
        by_kind.setdefault(kind, []).append((number, content))
    venue = [content for _, content in by_kind.get(VENUE, [])]
    treasury = _records(by_kind, TREASURY, _TREASURY, TreasuryRecord, lambda _: 0)
    return CanonicalState(
        VenueRecord(*_VENUE.unpack_from(venue[0])) if venue else None,
        treasury[0] if treasury else TreasuryRecord(*(0,) * len(TreasuryRecord._fields)),
        _records(by_kind, EVENT, _EVENT, EventRecord, lambda event: event.number),
        _records(by_kind, MARKET, _MARKET, MarketRecord, lambda market: market.number),
        _records(by_kind, ACCOUNT, _ACCOUNT, AccountRecord, lambda account: account.number),
        _records(by_kind, POSITION, _POSITION, PositionRecord, lambda position: position.number),
        _records(by_kind, ORDER, _ORDER, OrderRecord, lambda order: order.id),
        _records(by_kind, SCHEDULE, _SCHEDULE, ScheduleRecord, lambda schedule: schedule.number),
        _records(by_kind, RULES, _RULES, RulesRecord, lambda rules: rules.market),
        _withdrawals(by_kind),
        _records(
            by_kind,
            GROUP,
            _GROUP,
            GroupRecord.of_fields,
            lambda group: group.number << 32 | group.account,
        ),
        _records(by_kind, KINSHIP, _KINSHIP, SubaccountRecord, lambda kinship: kinship.account),
        next(iter(_records(by_kind, VAULT, _VAULT, VaultRecord, lambda _: 0)), None),
        _records(by_kind, HOLDER, _HOLDER, VaultAccountRecord, lambda holder: holder.number),
        _records(by_kind, LANE, _LANE, PositionChangeRecord, lambda lane: lane.number),
        archived_events=_count(by_kind, ARCHIVED_EVENT, ARCHIVED_EVENT_SIZE),
        archived_markets=_count(by_kind, ARCHIVED_MARKET, ARCHIVED_MARKET_SIZE),
        waiting=tuple(_records(by_kind, WAITING_ORDER, _WAITING, _waiting, lambda one: one[0].id)),
        house=next(iter(_records(by_kind, HOUSE, _HOUSE, HouseRecord, lambda _: 0)), None),
        parlays=tuple(_records(by_kind, PARLAY, _PARLAY, ParlayRecord, lambda one: one.number)),
    )


def _waiting(*fields: int) -> tuple[OrderRecord, int]:
    return OrderRecord(*fields[:-1]), fields[-1]


def _withdrawals(by_kind: dict[int, list[tuple[int, bytes]]]) -> list[WithdrawalRecord]:
    requests = _records(by_kind, WITHDRAWAL, _WITHDRAWAL, WithdrawalRecord, lambda one: one.id)
    pairs = _records(
        by_kind, WITHDRAWAL_FEE, _WITHDRAWAL_FEE, lambda *pair: pair, lambda pair: pair[0]
    )
    fees: dict[int, int] = dict(pairs)
    if alone := fees.keys() - {request.id for request in requests}:
        raise CanonicalStateError(f"withdrawal {min(alone)} has a fee, but is not open")
    return [request._replace(fee=fees.get(request.id, 0)) for request in requests]


def _count(by_kind: dict[int, list[tuple[int, bytes]]], kind: int, size: int) -> int:
    return sum(len(content) for _, content in by_kind.get(kind, [])) // size


def _records[Record: tuple[object, ...]](
    by_kind: dict[int, list[tuple[int, bytes]]],
    kind: int,
    layout: Struct,
    make: Callable[..., Record],
    number_of: Callable[[Record], int],
) -> list[Record]:
    records: list[Record] = []
    last = -1
    for page, content in by_kind.get(kind, []):
        if not content or len(content) % layout.size:
            raise CanonicalStateError(
                f"page {page} of kind {kind} has {len(content)} bytes, not records of {layout.size}"
            )
        for fields in layout.iter_unpack(content):
            record = make(*fields)
            number = number_of(record)
            wide = kind == ORDER and page == WIDE_PAGE | number >> WIDE_ORDER_SHIFT
            if number <= last or (number >> PAGE_SHIFT != page and not wide):
                raise CanonicalStateError(
                    f"page {page} of kind {kind} holds number {number} behind {last}"
                )
            last = number
            records.append(record)
    return records
