"""Loads keys, their sessions, and the replies that these remember."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import identifiers, limits, records, terms
from quorumbook.node.engine.accounts.sessions import add_session, reply_page
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Handover, Key, Session
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State


def load_key(state: State, value: bytes, offset: i64) -> None:
    """Load a KEY record."""
    start = offset + records.KEY_PUBLIC_KEY
    key = Key(
        i32_at(value, offset + records.KEY_NUMBER),
        i32_at(value, offset + records.KEY_ROLE),
        i32_at(value, offset + records.KEY_ACCOUNT),
        value[start : start + identifiers.PUBLIC_KEY_SIZE],
    )
    key.revoked = i32_at(value, offset + records.KEY_REVOKED)
    key.rights = read_i64_le(value, offset + records.KEY_RIGHTS)
    key.expiry_ns = read_i64_le(value, offset + records.KEY_EXPIRY)
    if not len(state.keys) <= key.number <= state.key_count:
        raise SnapshotError(f"key {key.number} is out of order")
    while len(state.keys) < key.number:
        state.keys.append(None)  # A deleted key.
    if key.role == terms.OPERATOR and key.revoked == 0:
        state.operator_count += 1
    if key.role == terms.REPLICA and key.revoked == 0:
        state.registers.replica_count += 1
    state.add_key(key)


def load_session(state: State, value: bytes, offset: i64) -> None:
    """Load a SESSION record; its replies follow."""
    key = state.key(i32_at(value, offset + records.SESSION_KEY))
    if key is None:
        raise SnapshotError("a session's key is missing")
    window = i32_at(value, offset + records.SESSION_WINDOW)
    if not 0 < window <= limits.LIMIT_RANGES[limits.REPLIES_PER_SESSION].most:
        raise SnapshotError(f"a session has a window of {window} replies")
    session = Session(
        i32_at(value, offset + records.SESSION_NUMBER),
        key,
        window,
    )
    session.on_disconnect = i32_at(value, offset + records.SESSION_ON_DISCONNECT)
    session.next_sequence = read_i64_le(value, offset + records.SESSION_NEXT_SEQUENCE)
    session.last_used_ns = read_i64_le(value, offset + records.SESSION_LAST_USED)
    add_session(state, session)


def load_replies(state: State, number: i64, value: bytes) -> None:
    """Load a page of a session's window."""
    session = state.sessions.get(number >> records.WINDOW_PAGE_SHIFT)
    if session is None:
        raise SnapshotError("a window's session is missing")
    place = number & ((1 << records.WINDOW_PAGE_SHIFT) - 1)
    if place >= len(session.reply_pages):
        raise SnapshotError("a page of replies lies outside its session's window")
    page = reply_page(state, session, place * records.PAGE_SLOTS)
    if len(value) != page.slots * records.STORED_SIZE:
        raise SnapshotError("a page of replies does not fit its session's window")
    offset: i64 = 0
    while offset < len(value):
        page.words[offset >> 3] = read_i64_le(value, offset)
        offset += 8


def load_handover(state: State, value: bytes, offset: i64) -> None:
    """Load a HANDOVER record."""
    handover = Handover(
        read_i64_le(value, offset + records.HANDOVER_SESSION),
        read_i64_le(value, offset + records.HANDOVER_SEQUENCE),
        read_i64_le(value, offset + records.HANDOVER_WATERMARK),
        read_i64_le(value, offset + records.HANDOVER_UNTIL),
    )
    state.registers.handovers.put(handover.session, handover)
