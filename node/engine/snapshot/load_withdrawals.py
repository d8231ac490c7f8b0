"""Loads the terms of withdrawals, the fees of open requests, and the counts of owners."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.withdrawal import WithdrawalCount, WithdrawalTerms
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State


def load_withdrawal_record(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record."""
    withdrawals = state.registers.withdrawals
    if kind == records.WITHDRAWAL_TERMS:
        withdrawals.set_terms(
            WithdrawalTerms(
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_MINIMUM),
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_FEE),
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_PER_DAY),
            )
        )
    elif kind == records.WITHDRAWAL_FEE:
        request = withdrawals.get(read_i64_le(value, offset + records.WITHDRAWAL_FEE_WITHDRAWAL))
        if request is None:
            raise SnapshotError("a fee's withdrawal is missing")
        withdrawals.add_fee(request, read_i64_le(value, offset + records.WITHDRAWAL_FEE_AMOUNT))
    else:
        withdrawals.set_count(
            WithdrawalCount(
                read_i64_le(value, offset + records.WITHDRAWAL_COUNT_ACCOUNT),
                i32_at(value, offset + records.WITHDRAWAL_COUNT_DAY),
                i32_at(value, offset + records.WITHDRAWAL_COUNT_REQUESTS),
            )
        )
