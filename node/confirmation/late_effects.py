"""What a late entry did, and the most that anybody can have gained by it.

A lying leader can hold an entry back until it knows a market's result, and only then decide whether
it counts. A command that is not listed here needs a person, so a new one is safe by default.
"""

import struct
from collections.abc import Iterator
from typing import Final, NamedTuple

from quorumbook.node.domain import commands, events, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.orders.cancel import find_order
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.waiting_order import WaitingOrder
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64


def _kinds(names: str) -> frozenset[int]:
    return frozenset(CommandType[name].value for name in names.split())


_REPORTS: Final = _kinds("SIGNED BATCH_SIGN VAULT_SEEN")
_AMENDMENTS: Final = _kinds("AMEND AMEND_WITH_EXPIRY")
_PROTECTIONS: Final = _kinds("DEADLINE_SET KEEP_ALIVE ORDER_GROUP_SET ORDER_GROUP_RESET")
"""They can keep all of an account's orders in the book."""
_SHOWN_BY_EVENTS: Final = _kinds(
    "PLACE PLACE_WITH_TERMS REPLACE QUOTE CANCEL CANCEL_ALL REDUCE ORDER_GROUP_TRIGGER "
    "PARLAY_PLACE PARLAY_CASH_OUT PARLAY_ACCEPT PARLAY_DECLINE "
    "SPLIT MERGE REDEEM CONVERT MERGE_OUTCOMES SUBACCOUNT_OPEN TRANSFER WITHDRAW_REQUEST "
    "SIGNED SESSION_OPEN SESSION_GONE ON_DISCONNECT RESUME KEY_REGISTER AGENT_SET AGENT_REVOKE "
    "BROKER_APPROVE APPROVAL_SET APPROVAL_END APPROVAL_TIGHTEN INBOX_SEEN BATCH_SIGN VAULT_SEEN "
    "EVENT_CREATE EVENT_CREATE_ONCE MARKET_CREATE MARKET_CREATE_ONCE SCHEDULE_CREATE CHECKPOINT"
)
"""Apart from what they do to orders, they are worth the same whatever a market's result is."""
_SET_UP: Final = _kinds(
    "MARKET_TERMS MARKET_TIMES SCHEDULE_ASSIGN GRID_SET GUARDS_SET TAKER_DELAY_SET"
)
_NOBODYS_CHOICE: Final = frozenset(
    {
        *(terms.CLOSE_BY_IMMEDIATE, terms.CLOSE_BY_SPENDING, terms.CLOSE_BY_FILL_LIMIT),
        *(
            terms.CLOSE_BY_EXPIRY,
            terms.CLOSE_BY_MARKET,
            terms.CLOSE_BY_GAME,
            terms.CLOSE_BY_DEADLINE,
        ),
    }
)
"""These lots were never offered, or any later entry would have closed them too."""
_REPLY: Final = struct.Struct("<12xi8xq16x")
"""The code and the log index."""


class Effect(NamedTuple):
    """One side of a fill, or a change to what an account offers."""

    what: str
    """`filled`, `placed`, `cancelled`, `amended` or `kept`."""
    account: int
    market: int
    lots: int
    value: int
    """What it adds to the possible gain, in micro-USDC."""
    intent: int = 0
    price: int = 0


class Assessment(NamedTuple):
    """The effects of late entries."""

    effects: tuple[Effect, ...] = ()
    unbounded: tuple[str, ...] = ()
    """What else they did, whose value is not known."""

    @property
    def value(self) -> int:
        """The most that hindsight can have gained by the effects, in micro-USDC."""
        return sum(one.value for one in self.effects)


def sizes_before(venue: Venue, entry: bytes) -> dict[int, int]:
    """Return the lots of the orders that an entry will amend, by id. No event has them."""
    frames = (one for one in _frames(entry) if _kind(one) in _AMENDMENTS)
    found = (find_order(venue.state, one, 0) for one in frames if len(one) >= commands.AMEND_SIZE)
    return {order.id: order.leaves for order in found if order is not None}


def auctions_of(venue: Venue) -> list[Market]:
    """Return the markets in an auction. It looks at all current markets."""
    markets = map(venue.state.market, venue.state.archive.current_markets)
    return [one for one in markets if one and one.state in {terms.AUCTION, terms.UNCROSSING}]


def changes_a_market(venue: Venue) -> bool:
    """Return whether the last entry has changed the state of a market other than a parlay."""
    return any(
        _kind(event) == events.MARKET_STATE and field_i32(event, events.EVENT_STREAM) < FIRST_PARLAY
        for event in _events(venue.events)
    )


def assess(
    venue: Venue, entry: bytes, sizes: dict[int, int] | None, auctions: list[Market] | None = None
) -> Assessment:
    """Judge the entry that `venue` has just applied.

    `sizes` is from `sizes_before`, and `auctions` from `auctions_of` if the caller knows them.
    """
    auctions = auctions_of(venue) if auctions is None else auctions
    # One lot can move an auction's price, and a pause or an expiry can decide who takes part.
    decides_auction = any(market.book.is_crossed for market in auctions)
    effects, unbounded = [], []
    protected: set[int] = set()
    for frame, (code, index) in zip(
        _frames(entry), _REPLY.iter_unpack(venue.replies), strict=False
    ):
        kind = _kind(frame)
        if code not in {Code.OK, Code.VOTES_MISSING} or index != venue.log_index:
            continue  # It is rejected, or was executed before.
        if decides_auction and kind not in _REPORTS:
            unbounded.append("a command while an auction has orders that will trade")
        if kind in _PROTECTIONS:
            protected.update(_kept_accounts(frame))
        elif not (_is_bounded(venue, frame) or (kind in _AMENDMENTS and sizes is not None)):
            unbounded.append(f"the command {CommandType(kind).name}")
    for event in _events(venue.events):
        if effect := _effect_of(event, sizes or {}):
            effects.append(effect)
        elif _kind(event) == events.APPROVAL_CHANGED:  # Its expiry ends its orders.
            protected.add(field_i32(event, events.AGENT_CHANGED_ACCOUNT))
        elif _kind(event) == events.MARKET_PAUSED:
            unbounded.append("a halt by the circuit breaker")
    if any(_kind(frame) == commands.RESUME for frame in _frames(entry)):
        effects += _restarted_orders(venue)
    for account in sorted(protected):
        effects += _open_orders(venue, account)
    jobs = venue.state.jobs
    if jobs.tail - jobs.head > jobs.payouts:
        unbounded.append("cancels or an auction that go on in later entries")
    return Assessment(tuple(effects), tuple(dict.fromkeys(unbounded)))


def _kept_accounts(frame: bytes) -> list[int]:
    if _kind(frame) == commands.KEEP_ALIVE and field_i64(frame, commands.KEEP_ALIVE_UNLESS_RUNNING):
        return []  # It moves no deadline, so it keeps no order.
    return [field_i32(frame, commands.ACCOUNT)]


def _is_bounded(venue: Venue, frame: bytes) -> bool:
    if _kind(frame) not in _SET_UP:
        return _kind(frame) in _SHOWN_BY_EVENTS
    market = venue.state.market(field_i32(frame, commands.COMMAND_BODY))
    return market is not None and market.state == terms.CREATED


def _effect_of(event: bytes, sizes: dict[int, int]) -> Effect | None:
    kind = _kind(event)
    if kind == events.ORDER_FILLED:
        fill = _priced("filled", event, events.FILLED_LOTS, events.FILLED_INTENT)
        # One side's gain is the other's loss, so only the bid counts it.
        is_bid = fill.intent in {terms.BUY_YES, terms.SELL_NO}
        return fill._replace(value=fill.value * is_bid + field_i64(event, events.FILLED_FEE))
    if kind == events.ORDER_RESTED:
        return _priced("placed", event, events.RESTED_LEAVES, events.RESTED_INTENT)
    if kind == events.ORDER_DELAYED:
        return _priced("placed", event, events.DELAYED_LOTS, events.DELAYED_INTENT)
    if kind == events.ORDER_REDUCED:
        return _at_any_price("cancelled", event, field_i64(event, events.REDUCED_BY))
    if kind == events.ORDER_AMENDED:  # One that is not in `sizes` was placed in this entry.
        return _at_any_price("amended", event, sizes.get(field_i64(event, events.ORDER_ID), 0))
    if (
        kind == events.ORDER_CLOSED
        and field_i32(event, events.CLOSED_REASON) not in _NOBODYS_CHOICE
    ):
        return _at_any_price("cancelled", event, field_i64(event, events.CLOSED_LEAVES))
    return None


def _at_any_price(what: str, event: bytes, lots: int) -> Effect:
    owner = (field_i32(event, events.EVENT_STREAM), field_i32(event, events.ORDER_MARKET))
    return Effect(what, *owner, lots, lots * PRICE_SCALE)


def _priced(what: str, event: bytes, lots_at: int, intent_at: int) -> Effect:
    # All three kinds of events have their price at this offset.
    lots, price = field_i64(event, lots_at), field_i32(event, events.FILLED_PRICE)
    effect = _at_any_price(what, event, lots)._replace(
        intent=field_i16(event, intent_at), price=price
    )
    # An order may still fill at another price than its limit.
    return (
        effect._replace(value=lots * max(price, PRICE_SCALE - price))
        if what == "filled"
        else effect
    )


def _restarted_orders(venue: Venue) -> Iterator[Effect]:
    """Yield the waiting orders whose delay a RESUME has begun again. No event shows that."""
    for one in sorted(venue.state.delays.queue.heap, key=lambda one: one.id):
        if isinstance(one, WaitingOrder) and one.arrival is not None:
            order = one.order
            place = (order.account.number, order.position.market.number)
            yield Effect("kept", *place, order.leaves, order.leaves * PRICE_SCALE)


def _open_orders(venue: Venue, number: int) -> Iterator[Effect]:
    account = venue.account(number)
    for position in account.position_list if account is not None and account.has_orders else ():
        if lots := position.open_bids + position.open_asks:
            yield Effect("kept", number, position.market.number, lots, lots * PRICE_SCALE)


def _kind(frame: bytes) -> int:
    return field_i16(frame, commands.FRAME_TYPE)


def _frames(entry: bytes) -> Iterator[bytes]:
    """Yield the commands of an entry. The engine replies to each, until one does not fit."""
    at = ENTRY_HEADER_SIZE + commands.RECORD_FRAME
    while at + commands.COMMAND_BODY <= len(entry):
        length = field_i32(entry, at)
        if length < commands.COMMAND_BODY:
            return
        yield entry[at : at + length]
        at += length + commands.RECORD_FRAME


def _events(published: bytes) -> Iterator[bytes]:
    at = 0
    while at < len(published):
        length = field_i32(published, at)
        yield published[at : at + length]
        at += length
