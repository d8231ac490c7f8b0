"""A market's own challenge window, quorum and hash of its rules.

One outcome of an exclusive event can settle all of them, so the strictest terms count for each.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import RULES_HASH_SIZE
from quorumbook.node.domain.limits import CHALLENGE_SECONDS, LIMIT_RANGES, RESOLVER_QUORUM
from quorumbook.node.domain.records import MOST_ATTESTATIONS
from quorumbook.node.domain.terms import CREATED
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.market_rules import NO_WINDOW, MarketTerms
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.terms_and_keys import terms_of

LONGEST_WINDOW: Final[i64] = LIMIT_RANGES[CHALLENGE_SECONDS].most


def set_terms(state: State, frame: bytes, offset: i64) -> Code:
    """Set a market's terms, before anybody has traded under them."""
    number = i32_at(frame, offset + layout.MARKET_TERMS_MARKET)
    market = state.market(number)
    seconds = i32_at(frame, offset + layout.MARKET_TERMS_CHALLENGE_SECONDS)
    quorum = i32_at(frame, offset + layout.MARKET_TERMS_QUORUM)
    start = offset + layout.MARKET_TERMS_RULES_HASH
    rules_hash = frame[start : start + RULES_HASH_SIZE]
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if market.state != CREATED:
        return Code.MARKET_STATE_INVALID
    if seconds < NO_WINDOW or seconds > LONGEST_WINDOW or quorum < 0 or quorum > MOST_ATTESTATIONS:
        return Code.TERMS_INVALID
    if market.terms is not None and market.terms.has(seconds, quorum, rules_hash):
        return Code.OK
    if market.event.is_exclusive and market.event.started != 0:
        # The other outcomes trade under the event's window and quorum already.
        if seconds != NO_WINDOW and seconds != challenge_seconds(state, market.pool()):
            return Code.EVENT_STARTED
        if quorum != 0 and quorum != resolver_quorum(state, market.pool()):
            return Code.EVENT_STARTED
        if market.terms is not None:
            seconds = max(seconds, market.terms.challenge_seconds)
            quorum = max(quorum, market.terms.quorum)
    terms = terms_of(state, market)
    terms.challenge_seconds = seconds
    terms.quorum = quorum
    terms.rules_hash = rules_hash
    state.touch(market.page)
    state.writer.market_terms_set(market, seconds, quorum, rules_hash)
    return Code.OK


def challenge_seconds(state: State, markets: list[Market]) -> i64:
    """Return the longest challenge window that one of these markets has set, or else the venue's.

    Outcomes without a window of their own, such as placeholders, follow those that have one.
    """
    longest: i64 = NO_WINDOW
    for market in markets:
        if market.terms is not None:
            longest = max(longest, market.terms.challenge_seconds)
    return state.limits[CHALLENGE_SECONDS] if longest == NO_WINDOW else longest


def resolver_quorum(state: State, markets: list[Market]) -> i64:
    """Return the largest quorum that one of these markets has set, or else the venue's."""
    largest: i64 = 0
    for market in markets:
        if market.terms is not None:
            largest = max(largest, market.terms.quorum)
    if largest == 1 and state.is_protected:
        return 2  # It was set before the protection, which lets no single resolver decide.
    return state.limits[RESOLVER_QUORUM] if largest == 0 else largest


def terms_in_force(state: State, market: Market) -> MarketTerms:
    """Return a copy of a market's terms, with the window and the quorum that apply now."""
    found = MarketTerms(market.number)
    found.challenge_seconds = challenge_seconds(state, market.pool())
    found.quorum = resolver_quorum(state, market.pool())
    own = market.terms
    if own is not None:
        found.key = own.key
        found.archived = own.archived
        found.closed_at = own.closed_at
        found.rules_hash = own.rules_hash
    return found
