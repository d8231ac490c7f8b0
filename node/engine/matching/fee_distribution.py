"""Distributes the fees of a fill: the maker's rebate, and the rest to the fee account."""

from mypy_extensions import i64

from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.settlement.position_changes import note_fees, record_position_change
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.fees import rebate
from quorumbook.node.engine.state.state import State


def distribute_fees(
    state: State, maker: Order, maker_fee: i64, taker_fee: i64, fill_id: i64
) -> None:
    """Distribute the fees of one fill.

    The pages of both accounts and the treasury must be touched.
    """
    if taker_fee > 0:
        given = rebate(maker, taker_fee)
        if given > 0:
            ledger.give_rebate(maker.account, given)
            if state.vault is not None:
                record_position_change(state, maker.position, 0, given)
            state.writer.rebate_received(maker, fill_id, given)
            taker_fee -= given
    credit_fees(state, maker.position.market.number, fill_id, maker_fee + taker_fee)


def credit_fees(state: State, market: i64, fill_id: i64, kept: i64) -> None:
    """Credit fees to the fee account, or to the treasury. A conversion has no market or fill."""
    if kept == 0:
        return
    treasury = state.treasury
    account = treasury.fee_account
    if account is not None:
        state.touch(account.page)
    ledger.keep_fees(kept, treasury)
    if state.vault is not None:
        note_fees(state, kept)
    if account is not None:
        state.writer.fees_received(account, market, fill_id, kept)
