"""Moves free cash between the accounts of one owner, and reports it to both."""

from mypy_extensions import i64

from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.state import State


def move_cash(state: State, giver: Account, taker: Account, amount: i64, number: i64 = 0) -> None:
    """Move an amount, unless it is 0. `number` is that of the owner's transfer, if it is one."""
    if amount == 0:
        return
    state.touch(giver.page)
    state.touch(taker.page)
    ledger.transfer(giver, taker, amount)
    state.writer.transferred(giver, taker.number, -amount, number)
    state.writer.transferred(taker, giver.number, amount, number)
