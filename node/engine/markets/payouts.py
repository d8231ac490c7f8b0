"""Pays out the positions of resolved markets."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.accounts.ended_approvals import return_cash
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.risk.trading_pauses import check_pause
from quorumbook.node.engine.settlement.batch_builder import seal_batch
from quorumbook.node.engine.settlement.exits import withdraw_if_exiting
from quorumbook.node.engine.settlement.position_changes import note_payout
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def redeem(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Pay out a position in a resolved market, before the background job pays everybody."""
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    number = (ids >> 32) & 0xFFFFFFFF
    market = state.market_or_parlay(number)
    if market is None:
        return state.no_market(number, Code.NOTHING_TO_REDEEM)
    if not market.is_settled:
        return Code.MARKET_NOT_RESOLVED
    code = check_pause(state, account, market, terms.PAUSE_HALTED)
    if code is not Code.OK:
        return code
    position = account.positions.get(number)
    if position is None or (position.yes_free == 0 and position.no_free == 0):
        return Code.NOTHING_TO_REDEEM
    result.value = pay_out(state, position)
    return Code.OK


def pay_out(state: State, position: Position) -> i64:
    """Redeem a position that is not empty and report it; return the micro-USDC paid."""
    market = position.market
    state.touch_all(position)
    yes = position.yes_free
    no = position.no_free
    if state.vault is not None:
        note_payout(state, position)
    paid = ledger.redeem(position, state.treasury)
    state.writer.redeemed(position.account, market, yes, no, paid)
    return_cash(state, position.account)
    withdraw_if_exiting(state, position.account)
    if state.batch_due:
        seal_batch(state)
    return paid
