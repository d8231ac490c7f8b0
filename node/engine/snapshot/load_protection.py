"""Loads the protection of an exchange, and its operators' votes."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.protection import Vote
from quorumbook.node.engine.state.state import State


def load_protection(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load a PROTECTION, a SIGNING, a VOTE or a LONG_VOTE record."""
    if kind == records.SIGNING:
        state.signing.require(
            read_i64_le(value, offset + records.SIGNING_SINCE_INDEX),
            read_i64_le(value, offset + records.SIGNING_SINCE),
        )
        return
    protection = state.protection
    if kind == records.PROTECTION:
        state.set_protected()
        protection.quorum = i32_at(value, offset + records.PROTECTION_OPERATORS)
        protection.complete = i32_at(value, offset + records.PROTECTION_COMPLETE)
        return
    start = offset + records.VOTE_BODY
    room: i64 = records.VOTE_BODY_MOST if kind == records.VOTE else records.LONG_VOTE_BODY_MOST
    length = min(i32_at(value, offset + records.VOTE_LENGTH), room)
    protection.votes.add(
        Vote(
            read_i64_le(value, offset + records.VOTE_NUMBER),
            i32_at(value, offset + records.VOTE_COMMAND) & 0xFF,
            value[start : start + length],
            read_i64_le(value, offset + records.VOTE_TOPIC),
            read_i64_le(value, offset + records.VOTE_EXPIRY),
        )
    )
