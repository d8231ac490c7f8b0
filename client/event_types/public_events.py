# Generated from node/schema/events/public.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Events of a market, which everybody can follow."""

from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import lots_in_shares, price_in_usdc, prints
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.names import repr_with_text, text_of
from quorumbook.node.domain.terms import (
    FeeShape,
    MarketState,
    MatchKind,
    PauseLevel,
    PauseScope,
    Side,
    StopReason,
)


@prints(kind=MatchKind, taker_side=Side)
class Fill(NamedTuple):
    """A fill, without the accounts. The price is that of YES."""

    header: Header
    fill_id: int
    """Id of the fill."""
    price: int
    """Price in YES terms."""
    kind: int
    """A value of `MatchKind`."""
    lots: int
    """Size in lots."""
    taker_side: int
    """A value of `Side`."""
    maker_order_id: int
    """Id of the resting order."""
    taker_order_id: int
    """Id of the incoming order."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)


@prints(side=Side)
class DepthChanged(NamedTuple):
    """A price level of the YES book has a new size, `lots`; 0 means that it is empty."""

    header: Header
    price: int
    """Price in YES terms."""
    side: int
    """A value of `Side`."""
    lots: int
    """Size at this price now, 0 if the level is gone."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)


@prints(state=MarketState)
class MarketStateChanged(NamedTuple):
    """A market has a new state. `price` is its resolution."""

    header: Header
    state: int
    """1 CREATED, 2 OPEN, 3 HALTED, 4 CLOSED, 5 RESOLVED, 6 VOIDED, 7 AUCTION, 8 UNCROSSING (the
    auction trades).
    """
    price: int
    """Final price of YES, once it is resolved."""


class MarketCreated(NamedTuple):
    """A market was created."""

    header: Header
    event: int
    """Number of the event."""
    tick: int
    """Prices are multiples of the tick."""
    taker_fee_bps: int
    """Taker fee in basis points."""
    maker_fee_bps: int
    """Maker fee in basis points."""
    name: bytes
    """The name in UTF-8."""

    @property
    def text(self) -> str:
        """The name as text."""
        return text_of(self.name)

    def __repr__(self) -> str:
        """Return the fields, with the name as text."""
        return repr_with_text(self)


@prints(shape=FeeShape)
class ScheduleChanged(NamedTuple):
    """A market has a new fee schedule, which applies to new orders."""

    header: Header
    schedule: int
    """Number of the fee schedule."""
    shape: int
    """A value of `FeeShape`."""
    taker_bps: int
    """Taker fee in basis points."""
    maker_bps: int
    """Maker fee in basis points."""
    rebate_bps: int
    """Share of the taker's fee that the maker gets, in 1/10,000."""
    cap: int
    """The most that one order pays, 0 for no cap."""


class GridChanged(NamedTuple):
    """A market has new tick sizes and minimum order sizes."""

    header: Header
    tick: int
    """Prices are multiples of the tick."""
    edge: int
    """As in GRID_SET; 0 for none."""
    edge_tick: int
    """As in GRID_SET."""
    min_lots: int
    """As in GRID_SET."""
    min_value: int
    """As in GRID_SET."""


class MarketPaused(NamedTuple):
    """The circuit breaker halted a market, because of a fill at `price` that it prevented."""

    header: Header
    price: int
    """Price of the fill that was prevented."""
    until_ns: int
    """Time of the log at which the market opens again."""


class GuardsChanged(NamedTuple):
    """A market has a new price band or circuit breaker."""

    header: Header
    reference: int
    """Reference price, 0 for none."""
    band: int
    """Price band, 0 for none."""
    move: int
    """Largest price move within the window, 0 for no circuit breaker."""
    window_ns: int
    """As in GUARDS_SET."""
    pause_ns: int
    """As in GUARDS_SET."""


class AuctionPriced(NamedTuple):
    """An auction would trade at this YES price now; `surplus` lots would be left over."""

    header: Header
    price: int
    """Price in YES terms."""
    lots: int
    """Lots that trade at this price, by the depth."""
    surplus: int
    """Lots left over: bids above 0, asks below 0."""


class AuctionScheduled(NamedTuple):
    """When a market's auction begins by itself; 0 means never."""

    header: Header
    begins_at_ns: int
    """Time at which the auction starts by itself, 0 for never."""


@prints(scope=PauseScope, level=PauseLevel)
class MarketPauseSet(NamedTuple):
    """A market or its event was paused at a level; 0 ends the pause."""

    header: Header
    scope: int
    """2 EVENT, 3 MARKET."""
    level: int
    """As in PAUSE; 0 when the pause of this scope has ended."""


class MarketTimesSet(NamedTuple):
    """A market has new times to open, to close and for its game start; 0 means none."""

    header: Header
    opens_at_ns: int
    """Time at which the market opens, 0 if it does not open by itself."""
    closes_at_ns: int
    """Time at which the market closes, 0 if it does not close by itself."""
    starts_at_ns: int
    """Start of the game; 0 for none, or if it has started."""


class OutcomeNamed(NamedTuple):
    """A placeholder market was named."""

    header: Header
    name: bytes
    """The name in UTF-8."""

    @property
    def text(self) -> str:
        """The name as text."""
        return text_of(self.name)

    def __repr__(self) -> str:
        """Return the fields, with the name as text."""
        return repr_with_text(self)


class ResolutionProposed(NamedTuple):
    """A resolution was proposed.

    It is final at `final_at_ns` if nobody disputes it. It is published again when an outage has
    extended its window.
    """

    header: Header
    price: int
    """Price of YES."""
    round: int
    """How often the result has been disputed."""
    final_at_ns: int
    """Time at which the result is final unless somebody disputes it."""
    evidence: bytes
    """Hash of the evidence."""


class ResolutionDisputed(NamedTuple):
    """A proposed resolution was disputed; key 0 is the exchange itself."""

    header: Header
    key: int
    """Key that disputes; 0 for the venue, because the result could not become final."""
    round: int
    """The round that begins."""
    evidence: bytes
    """Hash of the reasons."""


class Attested(NamedTuple):
    """A resolver attested the result of a market; `agreeing` resolvers have attested the same."""

    header: Header
    key: int
    """Key of the resolver."""
    round: int
    """How often the result has been disputed."""
    price: int
    """Price of YES."""
    agreeing: int
    """How many resolvers have attested the same so far."""
    evidence: bytes
    """Hash of the evidence."""


@prints(reason=StopReason)
class MarketStopSet(NamedTuple):
    """A market's kill switch was activated for this reason, or lifted if it is 0."""

    header: Header
    reason: int
    """A value of `StopReason`; 0 if the stop was lifted."""


class MarketTermsSet(NamedTuple):
    """A market has its own challenge window, quorum and hash of its rules."""

    header: Header
    challenge_seconds: int
    """As in MARKET_TERMS."""
    quorum: int
    """As in MARKET_TERMS."""
    rules_hash: bytes
    """As in MARKET_TERMS."""


class MarketArchived(NamedTuple):
    """A market that is paid out was archived.

    This is the last event of its stream; its pause, kill switch and trading limits have ended.
    """

    header: Header


class TakerDelaySet(NamedTuple):
    """The market has another delay for orders that take."""

    header: Header
    delay_ns: int
    """0 for none."""


class Clarified(NamedTuple):
    """The rules of the market or of its event have a new note. The event's time is its date."""

    header: Header
    about: int
    """The market that the note is about, or 0 for the whole event."""
    text_hash: bytes
    """As in EVENT_CLARIFY."""


class ResolutionWithdrawn(NamedTuple):
    """A result that was proposed or disputed is deleted. The market stays halted or closed."""

    header: Header
    key: int
    """Key that has withdrawn it."""
    evidence: bytes
    """Hash of the reason."""
