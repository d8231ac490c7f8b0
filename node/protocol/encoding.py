"""Session-layer messages into bytes, as `quorumbook.node.protocol.messages` lays them out."""

from librt.strings import BytesWriter, write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i16, i32, i64

from quorumbook.node.domain import commands
from quorumbook.node.domain.booked import BOOKED_SIZE
from quorumbook.node.domain.identifiers import NONCE_SIZE, PUBLIC_KEY_SIZE, SIGNATURE_SIZE
from quorumbook.node.protocol import messages


def _begin(length: i64, kind: i64) -> BytesWriter:
    out = BytesWriter()
    write_i32_le(out, i32(length))
    write_i16_le(out, i16(kind))
    write_i16_le(out, 0)
    return out


def encode_challenge(
    oldest_version: int,
    newest_version: int,
    node: int,
    cluster_id: bytes,
    nonce: bytes,
    login_ms: int,
    heartbeat_ms: int,
) -> bytes:
    """Return a CHALLENGE: the node's versions and identity, and the nonce to sign."""
    assert len(cluster_id) == 16
    assert len(nonce) == NONCE_SIZE
    out = _begin(messages.CHALLENGE_SIZE, messages.CHALLENGE)
    write_i16_le(out, oldest_version)
    write_i16_le(out, newest_version)
    write_i32_le(out, node)
    out.write(cluster_id)
    out.write(nonce)
    write_i32_le(out, login_ms)
    write_i32_le(out, heartbeat_ms)
    return out.getvalue()


def encode_login(
    version: int, purpose: int, session: int, window: int, public_key: bytes, signature: bytes
) -> bytes:
    """Return a LOGIN; `session` 0 requests a new one."""
    assert len(public_key) == PUBLIC_KEY_SIZE
    assert len(signature) == SIGNATURE_SIZE
    out = _begin(messages.LOGIN_SIZE, messages.LOGIN)
    write_i16_le(out, version)
    write_i16_le(out, purpose)
    write_i32_le(out, session)
    write_i32_le(out, window)
    write_i32_le(out, 0)
    out.write(public_key)
    out.write(signature)
    return out.getvalue()


def encode_login_accepted(
    session: int,
    window: int,
    next_sequence: int,
    log_index: int,
    key: int,
    account: int,
    role: int,
    purpose: int,
    version: int,
    *,
    signs: bool = False,
) -> bytes:
    """Return a LOGIN_ACCEPTED."""
    out = _begin(messages.ACCEPTED_SIZE, messages.LOGIN_ACCEPTED)
    write_i32_le(out, session)
    write_i32_le(out, window)
    write_i64_le(out, next_sequence)
    write_i64_le(out, log_index)
    write_i32_le(out, key)
    write_i32_le(out, account)
    write_i16_le(out, role)
    write_i16_le(out, purpose)
    write_i16_le(out, version)
    write_i16_le(out, 1 if signs else 0)
    return out.getvalue()


def encode_refused(
    reason: int, closing: bool, resend_from: int = 0, detail: int = 0, request: int = 0
) -> bytes:
    """Return a REFUSED."""
    out = _begin(messages.REFUSED_SIZE, messages.REFUSED)
    write_i32_le(out, reason)
    write_i32_le(out, 1 if closing else 0)
    write_i64_le(out, resend_from)
    write_i64_le(out, detail)
    write_i64_le(out, request)
    return out.getvalue()


def encode_redirect(node: int, host: str, port: int) -> bytes:
    """Return a REDIRECT to a leader, or with 0, "" and 0 to nowhere yet."""
    raw = host.encode()
    assert len(raw) <= messages.REDIRECT_HOST_SIZE
    out = _begin(messages.REDIRECT_SIZE, messages.REDIRECT)
    write_i32_le(out, node)
    write_i32_le(out, port)
    out.write(raw + bytes(messages.REDIRECT_HOST_SIZE - len(raw)))
    return out.getvalue()


def encode_heartbeat(log_index: int = 0, stamp_ns: int = 0, newest: bytes = b"") -> bytes:
    """Return a HEARTBEAT with `newest` (NEWEST records, concatenated); a client's has zeros."""
    out = _begin(messages.HEARTBEAT_SIZE + len(newest), messages.HEARTBEAT)
    write_i64_le(out, log_index)
    write_i64_le(out, stamp_ns)
    out.write(newest)
    return out.getvalue()


def encode_newest(feed: i64, stream: i64, stream_sequence: i64) -> bytes:
    """Return a NEWEST record of a HEARTBEAT."""
    out = BytesWriter()
    write_i32_le(out, i32(stream))
    write_i32_le(out, i32(feed))
    write_i64_le(out, stream_sequence)
    return out.getvalue()


def encode_logout() -> bytes:
    """Return a LOGOUT."""
    return _begin(messages.LOGOUT_SIZE, messages.LOGOUT).getvalue()


def encode_subscribe(
    request: int, feed: int, stream: int, options: int, from_log_index: int, from_sequence: int
) -> bytes:
    """Return a SUBSCRIBE; if both `from_` values are 0, it starts now."""
    out = _begin(messages.SUBSCRIBE_SIZE, messages.SUBSCRIBE)
    write_i64_le(out, request)
    write_i16_le(out, feed)
    write_i16_le(out, options)
    write_i32_le(out, stream)
    write_i64_le(out, from_log_index)
    write_i64_le(out, from_sequence)
    return out.getvalue()


def encode_unsubscribe(request: int, feed: int, stream: int) -> bytes:
    """Return an UNSUBSCRIBE."""
    return _unsubscribe(messages.UNSUBSCRIBE, request, feed, stream)


def encode_unsubscribed(request: int, feed: int, stream: int) -> bytes:
    """Return an UNSUBSCRIBED: no more events of that stream follow."""
    return _unsubscribe(messages.UNSUBSCRIBED, request, feed, stream)


def _unsubscribe(kind: i64, request: int, feed: int, stream: int) -> bytes:
    out = _begin(messages.UNSUBSCRIBE_SIZE, kind)
    write_i64_le(out, request)
    write_i16_le(out, feed)
    write_i16_le(out, 0)
    write_i32_le(out, stream)
    return out.getvalue()


def encode_subscribed(
    request: int, feed: int, stream: int, options: int, log_index: int, stream_sequence: int
) -> bytes:
    """Return a SUBSCRIBED: the events after `stream_sequence` follow."""
    out = _begin(messages.SUBSCRIBED_SIZE, messages.SUBSCRIBED)
    write_i64_le(out, request)
    write_i16_le(out, feed)
    write_i16_le(out, options)
    write_i32_le(out, stream)
    write_i64_le(out, log_index)
    write_i64_le(out, stream_sequence)
    return out.getvalue()


def encode_depth_levels(
    request: int, market: int, more: bool, log_index: int, stream_sequence: int, levels: bytes
) -> bytes:
    """Return a DEPTH_LEVELS with `levels` (records.LEVEL, concatenated).

    `more` when another one continues it.
    """
    out = _begin(messages.LEVELS_RECORDS + len(levels), messages.DEPTH_LEVELS)
    write_i64_le(out, request)
    write_i32_le(out, market)
    write_i32_le(out, 1 if more else 0)
    write_i64_le(out, log_index)
    write_i64_le(out, stream_sequence)
    write_i64_le(out, len(levels) // 16)  # Whole levels: nothing to round.
    out.write(levels)
    return out.getvalue()


def encode_ticker(log_index: int, stamp_ns: int, market: bytes) -> bytes:
    """Return a TICKER at `log_index`; `market` has all fields of the market itself."""
    out = _begin(messages.TICKER_SIZE, messages.TICKER)
    write_i64_le(out, log_index)
    write_i64_le(out, stamp_ns)
    out.write(market)
    return out.getvalue()


def encode_book_orders(
    market: i64, more: bool, log_index: i64, first: i64, last: i64, orders: bytes
) -> bytes:
    """Return a BOOK_ORDERS with `orders` (BOOKED records, concatenated).

    `more` when another one continues it.
    """
    out = _begin(messages.BOOK_ORDERS_RECORDS + len(orders), messages.BOOK_ORDERS)
    write_i32_le(out, i32(market))
    write_i32_le(out, 1 if more else 0)
    write_i64_le(out, log_index)
    write_i64_le(out, first)
    write_i64_le(out, last)
    write_i64_le(out, len(orders) // BOOKED_SIZE)  # Whole records: nothing to round.
    out.write(orders)
    return out.getvalue()


def encode_query(
    request: int,
    subject: int,
    number: int,
    identifier: int,
    options: int,
    cursor: int,
    at_least_index: int,
) -> bytes:
    """Return a QUERY."""
    out = _begin(messages.QUERY_SIZE, messages.QUERY)
    write_i64_le(out, request)
    write_i16_le(out, subject)
    write_i16_le(out, options)
    write_i32_le(out, number)
    write_i64_le(out, identifier)
    write_i64_le(out, cursor)
    write_i64_le(out, at_least_index)
    return out.getvalue()


def encode_preview(request: int, options: int, at_least_index: int, order: bytes) -> bytes:
    """Return a PREVIEW of the order in a PLACE_WITH_TERMS frame."""
    assert len(order) == commands.TERMS_SIZE
    out = _begin(messages.PREVIEW_SIZE, messages.PREVIEW)
    write_i64_le(out, request)
    write_i64_le(out, options)
    write_i64_le(out, at_least_index)
    out.write(order)
    return out.getvalue()


def encode_answer(
    request: int,
    subject: int,
    options: int,
    record_size: int,
    log_index: int,
    cursor: int,
    count: int,
    records: bytes,
) -> bytes:
    """Return an ANSWER with `count` records, valid at `log_index`.

    `cursor` is 0 if there are no more.
    """
    out = _begin(messages.ANSWER_RECORDS + len(records), messages.ANSWER)
    write_i64_le(out, request)
    write_i16_le(out, subject)
    write_i16_le(out, options)
    write_i32_le(out, record_size)
    write_i64_le(out, log_index)
    write_i64_le(out, cursor)
    write_i64_le(out, count)
    out.write(records)
    return out.getvalue()


def encode_register(request: int, said: bytes, signature: bytes) -> bytes:
    """Return a REGISTER with the registration `said` and the owner's signature.

    `said` begins with the owner.
    """
    assert len(said) == commands.REGISTER_SIGNATURE - commands.REGISTER_OWNER
    out = _begin(messages.REGISTER_SIZE, messages.REGISTER)
    write_i64_le(out, request)
    out.write(said)
    out.write(signature)
    out.write(bytes(messages.REGISTER_SIZE - commands.REGISTER_SIGNATURE - len(signature)))
    return out.getvalue()


def encode_approve(request: int, body: bytes) -> bytes:
    """Return an APPROVE. `body` has all fields from the owner on, with the signature."""
    assert len(body) == messages.APPROVE_SIZE - commands.REGISTER_OWNER
    out = _begin(messages.APPROVE_SIZE, messages.APPROVE)
    write_i64_le(out, request)
    out.write(body)
    return out.getvalue()


def encode_registered(request: int, key: int, account: int, log_index: int) -> bytes:
    """Return a REGISTERED: the log has accepted a key registration."""
    out = _begin(messages.REGISTERED_SIZE, messages.REGISTERED)
    write_i64_le(out, request)
    write_i32_le(out, key)
    write_i32_le(out, account)
    write_i64_le(out, log_index)
    return out.getvalue()


def encode_trace_context(trace_id: bytes, span_id: bytes) -> bytes:
    """Return a TRACE_CONTEXT, which belongs directly before a command."""
    assert len(trace_id) == messages.CONTEXT_SPAN_ID - messages.CONTEXT_TRACE_ID
    assert len(span_id) == messages.CONTEXT_SIZE - messages.CONTEXT_SPAN_ID
    out = _begin(messages.CONTEXT_SIZE, messages.TRACE_CONTEXT)
    out.write(trace_id)
    out.write(span_id)
    return out.getvalue()


def encode_key_register(register: bytes) -> bytes:
    """Return the log record with which a leader passes on a REGISTER or an APPROVE."""
    is_approval = len(register) == messages.APPROVE_SIZE
    out = BytesWriter()
    write_i64_le(out, 0)
    write_i32_le(out, len(register))
    write_i16_le(out, commands.BROKER_APPROVE if is_approval else commands.KEY_REGISTER)
    write_i16_le(out, 0)
    write_i64_le(out, 0)
    out.write(register[commands.REGISTER_OWNER :])
    return out.getvalue()


def encode_session_open(public_key: bytes, window: int, nonce: bytes, signature: bytes) -> bytes:
    """Return the log record by which a leader opens a session.

    Session 0, and a SESSION_OPEN with sequence 0.
    """
    out = BytesWriter()
    write_i64_le(out, 0)
    write_i32_le(out, commands.SESSION_OPEN_SIZE)
    write_i16_le(out, commands.SESSION_OPEN)
    write_i16_le(out, 0)
    write_i64_le(out, 0)
    out.write(public_key)
    write_i64_le(out, window)
    out.write(nonce)
    out.write(signature)
    return out.getvalue()


def encode_resume(flags: int = 0) -> bytes:
    """Return the log record that a leader writes after a failover or a stall."""
    out = BytesWriter()
    write_i64_le(out, 0)
    write_i32_le(out, commands.RESUME_SIZE)
    write_i16_le(out, commands.RESUME)
    write_i16_le(out, flags)
    write_i64_le(out, 0)
    return out.getvalue()


def encode_session_gone(session: i64, next_sequence: i64) -> bytes:
    """Return the log record for a session whose client has disconnected.

    The leader writes it.
    """
    out = BytesWriter()
    write_i64_le(out, 0)
    write_i32_le(out, commands.SESSION_GONE_SIZE)
    write_i16_le(out, commands.SESSION_GONE)
    write_i16_le(out, 0)
    write_i64_le(out, 0)
    write_i64_le(out, session)
    write_i64_le(out, next_sequence)
    return out.getvalue()
