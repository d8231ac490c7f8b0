"""The forms of a command that take no money, which a stopper, a creator or one operator may send.

They restrict trading, set up a market in which nobody has traded yet, or follow a match.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import MOVABLE_PREFIX
from quorumbook.node.engine.records.account import subaccounts_of
from quorumbook.node.engine.records.fields import i32_at, number_in
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk import trading_pauses
from quorumbook.node.engine.risk.order_purge import purge_account
from quorumbook.node.engine.state.state import State

JOBS_FOR_A_START_MAX: Final[i64] = 64
"""With so many jobs in the queue, one key sets no start of a game: each start adds a job."""


def needs_quorum(code: Code) -> bool:
    """Return whether `check_limited` has found a form that a quorum of operators may send."""
    return code is Code.NOT_PERMITTED or code is Code.TERMS_TOO_WEAK


def check_limited(state: State, sender: Key, kind: i64, frame: bytes, offset: i64) -> Code:
    """Return OK for a limited form, else why it is none or why the command is invalid."""
    if kind == layout.STOP:
        return check_stop(state, sender, frame, offset)
    if kind == layout.PAUSE:
        return check_pause(state, frame, offset)
    number = i32_at(frame, offset + layout.COMMAND_BODY)
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if market.state == terms.CREATED:
        is_weaker = kind == layout.MARKET_TERMS and has_weaker_terms(state, frame, offset)
        return Code.TERMS_TOO_WEAK if is_weaker else check_plan(state, market, kind, frame, offset)
    # Nobody may change a closed market or open an open one, so that needs no votes either.
    if not market.is_alive or (kind == layout.MARKET_OPEN and market.state == terms.OPEN):
        return Code.MARKET_STATE_INVALID
    if kind == layout.MARKET_TIMES and state.rules_version >= since.MOVABLE_MARKETS:
        return check_move(state, market, frame, offset)
    return Code.NOT_PERMITTED


def check_plan(state: State, market: Market, kind: i64, frame: bytes, offset: i64) -> Code:
    """Check that a market with a key and a closing time closes, and keeps fees, delay and terms.

    Programs create such markets from a file, and set the times last. They cannot undo a change,
    because the same key may open the market at once.
    """
    times, own = market.times, market.terms
    if state.rules_version < since.PLANNED_MARKETS_ARE_FIXED or own is None or own.key == 0:
        return Code.OK
    if times is None or times.closes_at == 0:
        return Code.OK
    if kind == layout.MARKET_TIMES:
        closes_at = read_i64_le(frame, offset + layout.TIMES_CLOSES_AT)
        return Code.OK if 0 < closes_at <= times.closes_at else Code.NOT_PERMITTED
    is_fixed = kind in (layout.SCHEDULE_ASSIGN, layout.MARKET_TERMS, layout.TAKER_DELAY_SET)
    return Code.NOT_PERMITTED if is_fixed else Code.OK


def check_move(state: State, market: Market, frame: bytes, offset: i64) -> Code:
    """Check that a MARKET_TIMES only moves the start of a movable market, or closes it sooner."""
    times = market.times
    if times is None or not market.name.startswith(MOVABLE_PREFIX):
        return Code.NOT_PERMITTED
    opens_at = read_i64_le(frame, offset + layout.TIMES_OPENS_AT)
    closes_at = read_i64_le(frame, offset + layout.TIMES_CLOSES_AT)
    if opens_at != times.opens_at or closes_at <= 0 or closes_at > times.closes_at:
        return Code.NOT_PERMITTED
    has_start = read_i64_le(frame, offset + layout.TIMES_STARTS_AT) != 0
    jobs = state.jobs  # Payouts do not count: they may wait for the chain for a long time.
    if has_start and jobs.tail - jobs.head - jobs.payouts >= JOBS_FOR_A_START_MAX:
        return Code.MARKET_SWEEPING
    return Code.OK


def has_weaker_terms(state: State, frame: bytes, offset: i64) -> bool:
    """Return whether a MARKET_TERMS has a shorter window or a smaller quorum than the venue."""
    seconds = i32_at(frame, offset + layout.MARKET_TERMS_CHALLENGE_SECONDS)
    if 0 <= seconds < state.limits[limits.CHALLENGE_SECONDS]:
        return True
    quorum = i32_at(frame, offset + layout.MARKET_TERMS_QUORUM)
    return 0 < quorum < state.limits[limits.RESOLVER_QUORUM]


def check_stop(state: State, sender: Key, frame: bytes, offset: i64) -> Code:
    """Check that a kill switch leaves the keys alone that count for a quorum."""
    if i32_at(frame, offset + layout.STOP_SCOPE) != terms.SCOPE_KEY:
        return Code.OK
    key = state.key(i32_at(frame, offset + layout.STOP_SUBJECT))
    if key is None:
        return Code.UNKNOWN_KEY
    if key.role == terms.TRADER or key.role == terms.BROKER:
        return Code.OK
    is_narrow = key.role in (terms.READER, terms.STOPPER, terms.CREATOR, terms.STAFF)
    return Code.OK if is_narrow and sender.role == terms.OPERATOR else Code.NOT_PERMITTED


def check_pause(state: State, frame: bytes, offset: i64) -> Code:
    """Check that a pause is at least as strict as the one that it replaces."""
    scope = i32_at(frame, offset + layout.PAUSE_SCOPE)
    subject = i32_at(frame, offset + layout.PAUSE_SUBJECT)
    level = i32_at(frame, offset + layout.PAUSE_LEVEL)
    code = trading_pauses.check_subject(state, scope, subject)
    if code is not Code.OK:
        return code
    pause = state.life_pages.pauses_by_number.get(number_in(scope, subject))
    return Code.OK if pause is None or level >= pause.level else Code.NOT_PERMITTED


def cancel_halted_orders(state: State, frame: bytes, offset: i64) -> None:
    """Cancel the orders of an account that one key has halted with this PAUSE.

    Its owner cannot cancel them, so the key's thief could wait for news and trade against them.
    """
    is_halt = i32_at(frame, offset + layout.PAUSE_LEVEL) == terms.PAUSE_HALTED
    if not is_halt or i32_at(frame, offset + layout.PAUSE_SCOPE) != terms.PAUSE_ACCOUNT:
        return
    owner = state.account(i32_at(frame, offset + layout.PAUSE_SUBJECT))
    assert owner is not None
    for account in [owner, *subaccounts_of(owner)]:
        if account.has_orders:
            purge_account(state, account, terms.CLOSE_BY_PAUSE)
