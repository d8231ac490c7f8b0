"""Events and markets as the API shows them. Everything about a market is in YES prices."""

from collections.abc import Iterable, Sequence
from typing import Annotated, Final, NamedTuple

import msgspec

from quorumbook.client.event_types.public_events import Fill
from quorumbook.client.history.records import TradeRecord
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.record_types.records import EventRecord, MarketRecord, ScheduleRecord
from quorumbook.client.record_types.staff_records import NoteRecord
from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.runtime.catalogue.cancellation import CANCELLED
from quorumbook.cluster.runtime.catalogue.external_ids import is_market_key
from quorumbook.cluster.runtime.catalogue.price_ranges import range_in
from quorumbook.cluster.runtime.catalogue.tables import FinalScore
from quorumbook.cluster.runtime.venue.stages import Stage, Standing
from quorumbook.cluster.services.web.views.about import MS as MS  # noqa: PLC0414 - other views take it from here
from quorumbook.cluster.services.web.views.about import (
    About,
    Evidence,
    MatchLine,
    Note,
    SeriesPeriod,
    TextChange,
    ValueRange,
)
from quorumbook.cluster.services.web.views.amounts import (
    PRICE_PLACES,
    optional_price,
    price_text,
    shares_text,
    write_amount,
)
from quorumbook.cluster.services.web.views.choices import (
    KindName,
    SideName,
    StageName,
    StateName,
    row_of,
)
from quorumbook.cluster.services.web.views.endings import Ending
from quorumbook.cluster.services.web.views.market_details import CLOSED_STATES, Details
from quorumbook.node.domain.terms import BID, EventKind, FeeShape, MarketState

SHAPES: Final = {FeeShape.SHAPED: "price_times_complement", FeeShape.FLAT: "price"}
_SIDES: Final = {0: None, 1: "buy", 2: "sell"}
_STATES: Final = {int(one): one.name.lower() for one in MarketState}
_FINAL: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})
CLOSED_NAMES: Final = frozenset(_STATES[one] for one in CLOSED_STATES)


Level = Annotated[tuple[str, ...], row_of("A price, and the shares there", "string", "string")]


class Fee(msgspec.Struct, frozen=True):
    """What trades cost, in basis points of the shape: `price` or `price_times_complement`."""

    shape: str
    taker_bps: int
    maker_bps: int


class Proposal(msgspec.Struct, frozen=True):
    """The result that a market will have at `final_at`, unless somebody disputes it."""

    price: str
    final_at: int | None
    disputed: bool
    cancels: bool = False
    """Whether a moderator has cancelled the question, so that a refund follows the payout."""
    follows_winner: bool = False
    """Whether the market loses only because a rival is to win. A dispute names that rival."""


class TickerView(msgspec.Struct, frozen=True):
    """The newest prices of a market."""

    market: int
    state: StateName
    bid: str | None
    ask: str | None
    bid_shares: str
    ask_shares: str
    last_price: str | None
    last_side: str | None
    volume: str
    low: str | None
    high: str | None
    open_interest: str
    time: int


class MarketView(msgspec.Struct, frozen=True):
    """A market. `result` is what a YES share pays, once that is final.

    `stage` says how far it is on the way to that: a halted market may already have a `proposal`.
    For a market that has closed, `closes_at` is when it was closed. A proposed result can
    be disputed for `challenge_seconds`. `rules_hash` is the SHA-256 of its rules, from the log.
    `rules_changed` says that its rules, or those of its event, are no longer those with which
    trading began. `name` is the title; `log_name` is the name in the log, of up to 64 bytes.
    `starts_at` is when a match begins; afterwards, the time that its markets file gave. An order
    that would take from the book first waits for `taker_delay_ms`.

    From the proposal on, `final_score` or `final_value` is what the source said at the end. Both
    are null if it has not given this result. A line names the event of its match in `match_event`.
    `external_id` is the operator's own ID, if the market was listed with one.
    """

    id: int
    event: int
    event_name: str
    event_kind: KindName
    name: str
    slug: str
    state: StateName
    tick: str
    least_shares: str
    bid: str | None
    ask: str | None
    bid_shares: str
    ask_shares: str
    last_price: str | None
    last_side: str | None
    volume: str
    low: str | None
    high: str | None
    open_interest: str
    change_24h: str | None
    opens_at: int | None
    closes_at: int | None
    starts_at: int | None
    result: str | None
    proposal: Proposal | None
    challenge_seconds: int | None
    resolver_quorum: int | None
    rules_hash: str | None
    fee: Fee
    category: str
    description: str
    rules: str
    source: str
    source_url: str
    picture: str | None
    log_name: str
    rules_changed: bool
    text_changes: tuple[TextChange, ...]
    series: SeriesPeriod | None
    price_to_beat: str | None
    evidence: Evidence | None
    up_or_down: bool = False
    """Whether YES means that a price goes up in a period of a series, and NO that it goes down."""
    sides: tuple[str, ...] = ()
    """The names of YES and NO in a match, such as its teams or "Over 8.5"; else empty."""
    postponed: bool = False
    """Whether it is about a match that has no valid starting time."""
    taker_delay_ms: int = 0
    line: MatchLine | None = None
    range: ValueRange | None = None
    notes: tuple[Note, ...] = ()
    """The clarifications of its rules and of its event's, the oldest first."""
    stage: StageName | None = None
    """Every answer has it. With the default, this release's clients can read an older server."""
    final_score: FinalScore | None = None
    final_value: str | None = None
    match_event: int | None = None
    external_id: str | None = None


class EventView(msgspec.Struct, frozen=True):
    """An event with its markets. Of an `exclusive` one exactly one market's YES wins.

    A match's `lines` are the markets of a second event, which lists leave out. That event names the
    match in `match_event`. `external_id` is the operator's own ID, if it was listed with one.
    """

    id: int
    name: str
    slug: str
    kind: KindName
    category: str
    description: str
    rules: str
    source: str
    source_url: str
    picture: str | None
    volume: str
    closes_at: int | None
    markets: list[MarketView]
    log_name: str
    text_changes: tuple[TextChange, ...]
    series: SeriesPeriod | None
    lines: tuple[MarketView, ...] = ()
    match_event: int | None = None
    external_id: str | None = None


class Book(msgspec.Struct, frozen=True):
    """An order book: prices with their shares, the best first."""

    market: int
    sequence: int
    bids: list[Level]
    asks: list[Level]


class Trade(msgspec.Struct, frozen=True):
    """A trade; `side` is that of the order that came last."""

    id: str
    market: int
    price: str
    shares: str
    side: SideName
    time: int


class Known(NamedTuple):
    """All that there is to say about a market."""

    record: MarketRecord
    event: EventRecord | None
    """None for a moment, if the event is newer than the list of events."""
    ticker: Ticker | None
    details: Details
    schedule: ScheduleRecord | None
    about: About
    change: int | None
    """Of the price of YES, in a day."""
    about_event: About
    standing: Standing
    notes: Sequence[NoteRecord] = ()
    """Of its event, and of all markets there."""
    ending: Ending = Ending()
    match_event: int = 0


def state_name(state: int) -> str:
    """Return the name of a market's state."""
    return _STATES[state]


def time_ms(time_ns: int) -> int | None:
    """Return a time of the log as the API writes it; None for 0, which means never."""
    return time_ns // MS or None


def ticker_view(one: Ticker) -> TickerView:
    """Return a ticker as the API shows it."""
    return TickerView(
        one.market,
        _STATES[one.state],
        optional_price(one.bid),
        optional_price(one.ask),
        shares_text(one.bid_lots),
        shares_text(one.ask_lots),
        optional_price(one.last_price),
        _SIDES[one.last_side],
        shares_text(one.volume),
        optional_price(one.low),
        optional_price(one.high),
        shares_text(one.open_interest),
        one.stamp_ns // MS,
    )


def trade_view(fill: Fill) -> Trade:
    """Return a public fill as the API shows it."""
    return Trade(
        str(fill.fill_id),
        fill.header.stream,
        price_text(fill.price),
        shares_text(fill.lots),
        "buy" if fill.taker_side == BID else "sell",
        fill.header.stamp_ns // MS,
    )


def past_trade(trade: TradeRecord) -> Trade:
    """Return a trade of the history as the API shows it."""
    return Trade(
        str(trade.fill_id),
        trade.market,
        price_text(trade.price),
        shares_text(trade.lots),
        "buy" if trade.taker_side == BID else "sell",
        trade.stamp_ns // MS,
    )


def market_view(known: Known) -> MarketView:
    """Return a market as the API shows it."""
    record, event, ticker, details, schedule, about, change, about_event, standing, *_ = known
    newest = ticker or record
    state, evidence = newest.state, _evidence(known)
    rules, times, terms = details.rules, details.times, details.terms
    return MarketView(
        id=record.number,
        event=record.event,
        event_name=about_event.title,
        event_kind=_kind(event.exclusive if event else EventKind.INDEPENDENT),
        name=about.title,
        slug=about.slug,
        state=_STATES[state],
        stage=standing.stage.value,
        tick=price_text(record.tick),
        least_shares=shares_text(rules.min_lots if rules and rules.min_lots else 1),
        bid=optional_price(ticker.bid) if ticker else None,
        ask=optional_price(ticker.ask) if ticker else None,
        bid_shares=shares_text(ticker.bid_lots if ticker else 0),
        ask_shares=shares_text(ticker.ask_lots if ticker else 0),
        last_price=optional_price(newest.last_price),
        last_side=_SIDES[newest.last_side],
        volume=shares_text(newest.volume),
        low=optional_price(newest.low),
        high=optional_price(newest.high),
        open_interest=shares_text(newest.open_interest),
        change_24h=None if change is None else write_amount(change, PRICE_PLACES),
        opens_at=time_ms(times.opens_at_ns) if times else None,
        closes_at=time_ms(times.closes_at_ns) if times else None,
        starts_at=time_ms((times.starts_at_ns if times else 0) or about.game_start_ns),
        result=price_text(record.price) if record.state in _FINAL else None,
        proposal=_proposal(standing, evidence),
        challenge_seconds=terms.challenge_seconds if terms else None,
        resolver_quorum=terms.quorum if terms else None,
        rules_hash=terms.rules_hash.hex() if terms and any(terms.rules_hash) else None,
        fee=_fee(record, schedule),
        category=about.category,
        description=about.description,
        rules=about.rules,
        source=about.source,
        source_url=about.source_url,
        picture=about.picture,
        log_name=record.name,
        rules_changed=_have_rules_changed(known),
        text_changes=about.changes,
        series=about.series,
        price_to_beat=about.price_to_beat,
        evidence=evidence,
        up_or_down=about.up_or_down,
        sides=about.sides,
        postponed=about.postponed,
        taker_delay_ms=-(-details.taker_delay_ns // MS),  # Rounds up.
        line=about.line,
        range=_range(record.name),
        notes=_notes(known),
        final_score=known.ending.score,
        final_value=known.ending.value,
        match_event=known.match_event or None,
        external_id=_external_id(known),
    )


def _external_id(known: Known) -> str | None:
    """Return the catalogue's ID of a market, unless the log contradicts it."""
    claimed, terms = known.about.external_id, known.details.terms
    return claimed if claimed and (not terms or is_market_key(terms.key, claimed)) else None


def _notes(known: Known) -> tuple[Note, ...]:
    """Return the notes that bear on a market. In an exclusive event, that is all of them."""
    texts, is_pooled = known.about_event.note_texts, known.event and known.event.exclusive
    return tuple(
        Note(note.market or None, note.at_ns // MS, note.text_hash.hex(), texts.get(note.text_hash))
        for note in known.notes
        if is_pooled or note.market in {0, known.record.number}
    )


def _range(name: str) -> ValueRange | None:
    if (prices := range_in(name)) is None:
        return None
    return ValueRange(*(f"{bound:f}" if bound.is_finite() else None for bound in prices))


def event_view(
    record: EventRecord, about: About, markets: Iterable[MarketView], lots: int
) -> EventView:
    """Return an event as the API shows it; `lots` is what all its markets have traded."""
    shown = list(markets)
    trading = [one for one in shown if one.state not in CLOSED_NAMES]
    closing = [one.closes_at for one in trading or shown if one.closes_at]
    return EventView(
        id=record.number,
        name=about.title,
        slug=about.slug,
        kind=_kind(record.exclusive),
        category=about.category,
        description=about.description,
        rules=about.rules,
        source=about.source,
        source_url=about.source_url,
        picture=about.picture,
        volume=shares_text(lots),
        closes_at=max(closing, default=None),
        markets=shown,
        log_name=record.name,
        text_changes=about.changes,
        series=about.series,
        external_id=about.external_id or None,
    )


def _have_rules_changed(known: Known) -> bool:
    about, parent, terms = known.about, known.about_event, known.details.terms
    if any(one.field == "rules" and not one.restored for one in (*about.changes, *parent.changes)):
        return True
    # The hash also shows a change that was made in the database itself.
    text = about.rules or parent.rules
    return bool(text and terms and any(terms.rules_hash) and rules_hash(text) != terms.rules_hash)


def _evidence(known: Known) -> Evidence | None:
    """Return the evidence of the proposal, or the newest that speaks for the final result."""
    written, pending = known.about.evidence, known.standing.resolution
    if known.record.state == MarketState.RESOLVED:
        return next((one for price, one in reversed(written) if price == known.record.price), None)
    if pending is None or known.standing.follows_winner:
        return None
    return next((one for _, one in written if one.hash == pending.evidence.hex()), None)


def _kind(kind: int) -> str:
    return EventKind(kind).name.lower()


def _proposal(standing: Standing, evidence: Evidence | None) -> Proposal | None:
    stage, price, pending, follows_winner = standing
    if price is None or stage is Stage.FINAL:
        return None
    return Proposal(
        price_text(price),
        time_ms(pending.final_at_ns) if pending else None,
        disputed=stage is Stage.DISPUTED,
        cancels=evidence is not None and evidence.text == CANCELLED,
        follows_winner=follows_winner,
    )


def _fee(record: MarketRecord, schedule: ScheduleRecord | None) -> Fee:
    if schedule is None:
        return Fee(SHAPES[FeeShape.SHAPED], record.taker_fee_bps, record.maker_fee_bps)
    return Fee(SHAPES[FeeShape(schedule.shape)], schedule.taker_bps, schedule.maker_bps)
