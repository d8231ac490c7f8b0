# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about markets."""

from dataclasses import dataclass
from decimal import Decimal

from quorumbook.client.web.values import Time


@dataclass(frozen=True, slots=True, kw_only=True)
class Vault:
    """The contract that holds the money. `rpc` is a node that wallets can use for its chain."""

    chain_id: int
    address: str
    usdc: str | None
    rpc: str | None
    claimed_from: Decimal | None = None
    withdrawal_seconds: int | None = None
    deposit_seconds: int = 0
    relays: bool = False
    fast_deposits: bool = False
    funding_url: str | None = None
    late_since: Time | None = None
    frozen_at: Time | None = None
    last_batch_at: Time | None = None
    successor: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PlayMoney:
    """All amounts are in this `currency`. It has no value, and cannot be bought or withdrawn."""

    currency: str
    members_only: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Status:
    """Whether the exchange works. Without a `vault` there are no deposits and withdrawals here."""

    accepts_orders: bool
    live: bool
    log_index: int
    time: Time
    history: bool
    test_wallet: bool
    vault: Vault | None
    passkeys: bool = False
    play: PlayMoney | None = None
    parlays: bool = False
    history_loading: bool = False
    pause: str | None = None
    settlers_silent: bool = False
    client_package: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposal:
    """The result that a market will have at `final_at`, unless somebody disputes it."""

    price: Decimal
    final_at: Time | None
    disputed: bool
    cancels: bool = False
    follows_winner: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Fee:
    """What trades cost, in basis points of the shape: `price` or `price_times_complement`."""

    shape: str
    taker_bps: int
    maker_bps: int


@dataclass(frozen=True, slots=True, kw_only=True)
class TextChange:
    """A text that was edited after trading began. `before` is what it said at first."""

    field: str
    before: str
    changed_at: Time
    previous: str | None = None
    restored: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesPeriod:
    """The series that an event belongs to, and the period that it is about."""

    name: str
    starts_at: Time
    ends_at: Time


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """Why a market has its result. `hash` is the BLAKE3 hash of `text`, as it is in the log."""

    hash: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchLine:
    """A line of a match. YES is the home team, or Over."""

    kind: str
    number: Decimal
    home: str
    away: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ValueRange:
    """YES wins if a source's value is at least `low`, and below `high`. Null means no limit."""

    low: Decimal | None
    high: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """A dated clarification of the rules. `hash` is the SHA-256 of `text`, as it is in the log."""

    market: int | None
    added_at: Time
    hash: str
    text: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class FinalScore:
    """How a match has ended. The teams are in the order of its event's title."""

    home: str
    away: str
    home_score: int
    away_score: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Market:
    """A market. `result` is what a YES share pays, once that is final."""

    id: int
    event: int
    event_name: str
    event_kind: str
    name: str
    slug: str
    state: str
    tick: Decimal
    least_shares: Decimal
    bid: Decimal | None
    ask: Decimal | None
    bid_shares: Decimal
    ask_shares: Decimal
    last_price: Decimal | None
    last_side: str | None
    volume: Decimal
    low: Decimal | None
    high: Decimal | None
    open_interest: Decimal
    change_24h: Decimal | None
    opens_at: Time | None
    closes_at: Time | None
    starts_at: Time | None
    result: Decimal | None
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
    text_changes: list[TextChange]
    series: SeriesPeriod | None
    price_to_beat: str | None
    evidence: Evidence | None
    up_or_down: bool = False
    sides: list[str] | None = None
    postponed: bool = False
    taker_delay_ms: int = 0
    line: MatchLine | None = None
    range: ValueRange | None = None
    notes: list[Note] | None = None
    stage: str | None = None
    final_score: FinalScore | None = None
    final_value: Decimal | None = None
    match_event: int | None = None
    external_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Event:
    """An event with its markets. Of an `exclusive` one exactly one market's YES wins."""

    id: int
    name: str
    slug: str
    kind: str
    category: str
    description: str
    rules: str
    source: str
    source_url: str
    picture: str | None
    volume: Decimal
    closes_at: Time | None
    markets: list[Market]
    log_name: str
    text_changes: list[TextChange]
    series: SeriesPeriod | None
    lines: list[Market] | None = None
    match_event: int | None = None
    external_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Score:
    """How a match stands. This is for display, and never decides a payout."""

    event: int
    status: str
    home: str
    away: str
    home_score: int | None
    away_score: int | None
    clock: str | None
    period: str | None
    time: Time
    stale_at: Time
    age_ms: int
