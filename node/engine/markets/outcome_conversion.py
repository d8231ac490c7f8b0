"""Conversion in exclusive events: NO of some outcomes becomes cash and YES of all others.

For y and n the YES and NO held of each outcome, what an exclusive event owes when outcome w wins is
y of w and n of all others. It is the same for every w, and stays so: a complete set adds 1 to both
y and n of one outcome; a conversion of m outcomes takes 1 from n of those, adds 1 to y of the rest,
and so lowers what is owed by m - 1, which is what it pays; YES of all outcomes is worth 1.

An outcome that is settled at 0 cannot win, so since rules 9 the same holds among the others.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import winner_bits
from quorumbook.node.domain.identifiers import OUTCOMES_SIZE
from quorumbook.node.domain.limits import CONVERSION_FEE_BPS
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.matching import fee_distribution
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order_book import bit
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.token_bucket import TOKEN
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.owner_limits import exceeds_owner_positions
from quorumbook.node.engine.risk.pre_trade_checks import (
    check_cost,
    check_position_decrease,
    check_position_increase,
    is_size,
    positions_allowed,
)
from quorumbook.node.engine.risk.trading_pauses import code_of_level, pause_level
from quorumbook.node.engine.risk.work_quotas import POSITIONS_PER_TOKEN, charge_owner_quota
from quorumbook.node.engine.settlement.pieces import has_pieces
from quorumbook.node.engine.settlement.position_changes import (
    note_conversion,
    record_position_change,
)
from quorumbook.node.engine.settlement.withdrawal_limits import count_request, is_day_used_up
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

BITS: Final = 32
"""Bits of the map that are read at a time. A 64th bit would be the sign."""


def bits_around(frame: bytes, start: i64, ordinal: i64) -> i64:
    """Return the part of the map of outcomes at `start` that has an ordinal's bit."""
    # Little-endian: the lowest byte and the lowest bit come first.
    word = read_i64_le(frame, start + (ordinal // BITS // 2) * 8)
    return (word >> 32) & 0xFFFFFFFF if (ordinal // BITS) % 2 == 1 else word & 0xFFFFFFFF


def is_outcome_named(frame: bytes, start: i64, ordinal: i64) -> bool:
    """Return whether the map of outcomes at `start` has an ordinal's bit."""
    return bits_around(frame, start, ordinal) & bit(ordinal % BITS) != 0


def count_outcomes(event: Event, frame: bytes, start: i64) -> i64:
    """Return how many outcomes of the event the map names; 0 if one is settled or beyond them."""
    count: i64 = 0
    ordinal: i64 = 0
    while ordinal < 8 * OUTCOMES_SIZE:
        part = bits_around(frame, start, ordinal)
        if part == 0:
            ordinal += BITS  # Such a part is met at its first bit.
            continue
        if part & bit(ordinal % BITS) != 0:
            if ordinal >= len(event.markets) or event.markets[ordinal].is_settled:
                return 0
            count += 1
        ordinal += 1
    return count


def has_halted(event: Event) -> bool:
    """Return whether any market of an event is halted, other than for its elimination."""
    return any(
        market.state == terms.HALTED and market.resolution is None for market in event.markets
    )


def remaining_outcomes(event: Event) -> list[Market]:
    """Return the outcomes that can still win."""
    if event.settled == 0:
        return event.markets
    return [market for market in event.markets if not market.is_settled]


def goes_on_after_losers(state: State, event: Event) -> bool:
    """Return whether two outcomes remain, of which one wins all, and the vault can follow.

    Versions 1 and 2 of the vault execute batches themselves, and refuse such a change.
    """
    vault = state.vault
    if state.rules_version < since.ELIMINATIONS or (
        vault is not None and not has_pieces(state, vault)
    ):
        return False
    return not event.is_decided


def report_losers(state: State, account: Account, event: Event) -> None:
    """Tell the account's followers which outcomes its conversion or merge leaves out, if any."""
    if event.settled != 0:
        ordinals = [ordinal for ordinal, market in enumerate(event.markets) if market.is_settled]
        state.writer.outcomes_left_out(account, event, winner_bits(ordinals))


def check_event(state: State, account: Account, event: Event, stopping: i64) -> Code:
    """Check that an event is exclusive, not decided, and not paused for this.

    A halted market blocks the same as a pause at CANCEL_ONLY. With a single outcome, YES would be
    certain and NO worthless, so nothing is converted there.
    """
    state.work_done += len(event.markets)
    level = pause_level(state, account, event, None)
    for market in event.markets:
        pause = market.pause
        if pause is not None and pause.level > level:
            level = pause.level
    if level >= stopping:
        return code_of_level(level)
    if stopping == terms.PAUSE_CANCEL_ONLY and has_halted(event):
        return Code.MARKET_NOT_OPEN
    if not event.is_exclusive or len(event.markets) < 2:
        return Code.EVENT_NOT_EXCLUSIVE
    is_open = event.settled == 0 or goes_on_after_losers(state, event)
    return Code.OK if is_open else Code.EVENT_SETTLED


def convert(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Convert free NO of m outcomes into (m - 1) USDC a share and YES of every other outcome."""
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    lots = read_i64_le(frame, offset + layout.CONVERT_LOTS)
    start = offset + layout.CONVERT_OUTCOMES
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if kill_switch_of(state, account) is not None:
        return Code.ACCOUNT_STOPPED
    number = (ids >> 32) & 0xFFFFFFFF
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    count = count_outcomes(event, frame, start)
    code = check_terms(state, account, event, count, lots)
    if code is not Code.OK:
        return code
    fee: i64 = state.limits[CONVERSION_FEE_BPS] * lots  # A lot is 10,000 micro-USDC: exact.
    code = check_risk(state, key, account, event, lots, fee)
    if code is Code.OK:
        code = check_holdings(state, account, event, frame, start, lots)
    if code is not Code.OK:
        return code
    cash = (count - 1) * PRICE_SCALE * lots
    if account.cash_free + cash < fee:
        return Code.INSUFFICIENT_FUNDS
    if pay_or_wait(state, account, event, result):
        return Code.RATE_EXCEEDED
    exchange(state, account, event, frame, start, lots)
    ledger.pay_from_event(account, event, cash, state.treasury)
    note_conversion(state, account, remaining_outcomes(event), lots)
    charge(state, key, account, event, fee)
    cash -= fee
    report_losers(state, account, event)
    state.writer.converted(account, event, lots, cash, frame[start : start + OUTCOMES_SIZE])
    fee_distribution.credit_fees(state, 0, 0, fee)
    result.value = cash
    return Code.OK


def check_terms(state: State, account: Account, event: Event, count: i64, lots: i64) -> Code:
    """Check that `count` outcomes of an event may be converted now, and the number of lots."""
    code = check_event(state, account, event, terms.PAUSE_CANCEL_ONLY)
    if code is not Code.OK:
        return code
    if count == 0:
        return Code.OUTCOMES_INVALID
    return Code.OK if is_size(state, lots) else Code.SIZE_OUT_OF_RANGE


def pay_or_wait(state: State, account: Account, event: Event, result: CommandResult) -> bool:
    """Charge the owner's quota for changing all positions of an event; return whether it must wait.

    There is a charge only with a vault, which has to learn about each position.
    """
    if state.vault is not None:
        cost = len(event.markets) * TOKEN // POSITIONS_PER_TOKEN
        result.value = charge_owner_quota(state, account.number, cost)
    return result.value > 0


def check_risk(state: State, key: Key, account: Account, event: Event, lots: i64, fee: i64) -> Code:
    """Check the limits of the account and the key.

    NO that is given up makes an account as much longer in its market as YES that it receives.
    """
    for market in remaining_outcomes(event):
        code = check_position_increase(key, account, market, lots)
        if code is not Code.OK:
            return code
    return check_cost(state, key, fee)


def charge(state: State, key: Key, account: Account, event: Event, fee: i64) -> None:
    """Take the fee of a conversion. It counts towards an agent's budget."""
    if fee == 0:
        return
    ledger.take_fee(account, fee)
    if key.agent is not None:
        state.touch(key.agent.page)
        key.agent.spending.add(state.stamp_ns, fee)
    if state.vault is not None:
        position = state.position(account, remaining_outcomes(event)[0])
        record_position_change(state, position, 0, -fee)


def check_holdings(
    state: State, account: Account, event: Event, frame: bytes, start: i64, lots: i64
) -> Code:
    """Check that the account has the shares to convert, and room for those that it receives."""
    places = account.held_count
    has_shares = True
    for ordinal, market in enumerate(event.markets):
        if market.is_settled:
            continue
        position = account.positions.get(market.number)
        if not is_outcome_named(frame, start, ordinal):
            if exceeds_owner_positions(state, account, market.number):
                return Code.TOO_MANY_POSITIONS
            if position is None or not position.is_held:
                places += 1
        elif position is None or position.no_free < lots:
            has_shares = False
    most = positions_allowed(state, account)
    if places > most and places > account.held_count:
        return Code.TOO_MANY_POSITIONS
    return Code.OK if has_shares else Code.INSUFFICIENT_SHARES


def exchange(
    state: State, account: Account, event: Event, frame: bytes, start: i64, lots: i64
) -> None:
    """Take NO of the given outcomes, and give YES of the others."""
    for ordinal, market in enumerate(event.markets):
        if market.is_settled:
            continue
        position = state.position(account, market)
        state.touch_all(position)
        named = is_outcome_named(frame, start, ordinal)
        ledger.convert(position, lots, named, state.treasury)


def merge_outcomes(
    state: State, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Merge free YES of all outcomes into 1 USDC a share.

    This makes an account as much shorter in each market. A reduce-only account keeps the shares
    that its open orders will sell, and no account gets further than its trading limits allow.
    """
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    lots = read_i64_le(frame, offset + layout.OUTCOMES_LOTS)
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    number = (ids >> 32) & 0xFFFFFFFF
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    code = check_event(state, account, event, terms.PAUSE_HALTED)
    if code is not Code.OK:
        return code
    if not is_size(state, lots):
        return Code.SIZE_OUT_OF_RANGE
    for market in remaining_outcomes(event):
        position = account.positions.get(market.number)
        if position is None or position.yes_free < lots:
            return Code.INSUFFICIENT_SHARES
        code = check_position_decrease(key, account, market, lots)
        if code is not Code.OK:
            return code
    # An exit withdraws the cash of each merge, so merges of one lot could fill every batch.
    if account.is_exiting and is_day_used_up(state, account, result):
        return Code.WITHDRAWAL_RATE_EXCEEDED
    if pay_or_wait(state, account, event, result):
        return Code.RATE_EXCEEDED
    if account.is_exiting:
        count_request(state, account)
    for market in remaining_outcomes(event):
        position = state.position(account, market)
        state.touch_all(position)
        ledger.give_up_outcome(position, lots)
    ledger.pay_from_event(account, event, PRICE_SCALE * lots, state.treasury)
    note_conversion(state, account, remaining_outcomes(event), -lots)
    report_losers(state, account, event)
    state.writer.outcomes_merged(account, event, lots)
    return Code.OK
