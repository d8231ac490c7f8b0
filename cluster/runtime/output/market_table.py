"""Markets as JSON, as rows of a table and as sentences."""

from typing import Any

from quorumbook.client.record_types.life_records import TermsRecord, TimersRecord, TimesRecord
from quorumbook.client.record_types.records import MarketRecord, RulesRecord
from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

COLUMNS = (
    "market",
    "name",
    "state",
    "last",
    "volume, shares",
    "orders",
    "event",
    "settled at",
    "fees, bps",
    "tick",
)
STATES = tuple(state.name.lower() for state in MarketState)
RESOLVED = (MarketState.RESOLVED, MarketState.VOIDED)


def state_of(market: MarketRecord) -> str:
    """Return one of STATES."""
    return MarketState(market.state).name.lower()


def as_dict(market: MarketRecord, title: str = "") -> dict[str, Any]:
    """Return a market as JSON types.

    Prices are in units of 0.0001, volume in lots of 0.01 share.
    """
    return {
        "market": market.number,
        "event": market.event,
        "name": market.name,
        "title": title or market.name,
        "state": state_of(market),
        "tick": market.tick,
        "taker_fee_bps": market.taker_fee_bps,
        "maker_fee_bps": market.maker_fee_bps,
        "orders": market.orders,
        "volume_lots": market.volume,
        "open_interest_lots": market.open_interest,
        "last_price": market.last_price or None,
        "low": market.low or None,
        "high": market.high or None,
        "price": market.price if market.state in RESOLVED else None,
    }


def row(market: MarketRecord, title: str = "") -> tuple[object, ...]:
    """Return a market as a row under COLUMNS."""
    return (
        market.number,
        title or market.name,
        state_of(market),
        price(market.last_price) if market.last_price else "-",
        shares(market.volume),
        market.orders,
        market.event,
        price(market.price) if market.state in RESOLVED else "-",
        f"{market.taker_fee_bps} / {market.maker_fee_bps}",
        market.tick,
    )


def grid_text(tick: int, rules: RulesRecord, currency: str = "USDC") -> str:
    """Return a sentence about the valid prices and sizes of orders."""
    parts = [f"tick {price(tick)}"]
    if rules.edge:
        parts.append(f"{price(rules.edge_tick)} within {price(rules.edge)} of 0 and 1")
    if rules.min_lots:
        parts.append(f"smallest order {shares(rules.min_lots)} shares")
    if rules.min_value:
        parts.append(
            f"orders that trade at once are worth at least {usdc(rules.min_value)} {currency}"
        )
    return ", ".join(parts)


def delay_text(delay_ns: int) -> str:
    """Return a sentence about the taker delay."""
    return f"orders that take wait {delay_ns / 1e9:g} s" if delay_ns else "no taker delay"


def guards_text(rules: RulesRecord) -> str:
    """Return a sentence about the price band and the circuit breaker, in whole seconds."""
    parts = []
    if rules.band:
        parts.append(f"price band {price(rules.band)} around the reference price")
    if rules.move:
        window = rules.window_ns // NANOSECONDS_PER_SECOND
        pause = rules.pause_ns // NANOSECONDS_PER_SECOND
        parts.append(
            f"a price change above {price(rules.move)} within {window} s halts the "
            f"market for {pause} s"
        )
    return ", ".join(parts) or "no price band and no circuit breaker"


def terms_dict(terms: TermsRecord) -> dict[str, Any]:
    """Return how a market is resolved, as JSON types."""
    return {
        "challenge_seconds": terms.challenge_seconds,
        "resolver_quorum": terms.quorum,
        "rules_hash": terms.rules_hash.hex() if any(terms.rules_hash) else None,
    }


def terms_text(terms: TermsRecord) -> str:
    """Return a sentence about how a market is resolved."""
    window = f"of {terms.challenge_seconds:,} s" if terms.challenge_seconds else "is off"
    rules = f"; hash of the rules {terms.rules_hash.hex()}" if any(terms.rules_hash) else ""
    return f"challenge window {window}; quorum of resolvers {terms.quorum}{rules}"


def times_text(times: TimesRecord, timers: TimersRecord) -> str:
    """Return a sentence about when a market opens and closes automatically."""
    reopens_at, calls_at = timers
    parts = [
        f"{what} at {at_text(at_ns)}"
        for what, at_ns in (
            ("halted by its circuit breaker, reopens", reopens_at),
            ("the auction starts", calls_at),
            ("opens", times.opens_at_ns),
            ("the game starts, which cancels open orders,", times.starts_at_ns),
            ("closes", times.closes_at_ns),
        )
        if at_ns
    ]
    return "; ".join(parts) or "no automatic opening or closing"


def outcome_text(outcome: int) -> str:
    """Return YES, NO, or a price between them."""
    return {PRICE_SCALE: "YES", 0: "NO"}.get(outcome) or price(outcome)
