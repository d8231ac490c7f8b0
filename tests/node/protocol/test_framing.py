"""The scanner that splits a client's bytes into log records, and its counterpart in the client."""

import struct

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain import commands, events
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES, COMMAND_SIZES
from quorumbook.node.domain.replies import REPLY, REPLY_SIZE
from quorumbook.node.member_frames import MembersChange, encode_change, encode_signed_change
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.command_frames import CommandFrames, bytes_of_frames, renumber
from quorumbook.node.protocol.encoding import (
    encode_answer,
    encode_approve,
    encode_depth_levels,
    encode_heartbeat,
    encode_login,
    encode_logout,
    encode_preview,
    encode_query,
    encode_redirect,
    encode_refused,
    encode_register,
    encode_subscribe,
    encode_trace_context,
    encode_unsubscribe,
)
from quorumbook.node.protocol.framing import FrameScanner, records_that_fit
from quorumbook.node.protocol.stream import NodeStream

SESSION = 7
WINDOW = 100
CLIENT_COMMANDS = [kind for kind, size in enumerate(CLIENT_COMMAND_SIZES) if size]


def scanner(*, next_sequence: int = 1, window: int = WINDOW) -> FrameScanner:
    """Return a scanner in which a session is open."""
    made = FrameScanner(messages.MAX_CLIENT_FRAME)
    made.open(SESSION, next_sequence, window)
    return made


def place_frames(count: int, first: int = 1) -> list[bytes]:
    """Return PLACE frames with consecutive sequences."""
    out = CommandFrames(first)
    frames = []
    for number in range(count):
        out.place(1, 2, 1_000 + number, 5_000, 1, 1, 100 + number)
        frames.append(out.take())
    return frames


def frame(kind: int, length: int, sequence: int = 1, flags: int = 0) -> bytes:
    """Return a frame with any header; the body is zeros."""
    return struct.pack("<ihhq", length, kind, flags, sequence) + bytes(max(0, length - 16))


def as_records(frames: list[bytes]) -> bytes:
    """Return the log records of `frames`."""
    return b"".join(struct.pack("<ii", SESSION, 0) + one for one in frames)


def mixed_stream() -> tuple[bytes, bytes, list[bytes]]:
    """Return a stream of commands and messages, its records and its messages."""
    placed = place_frames(3)
    sent = [encode_heartbeat(), encode_query(5, 1, 1, 0, 0, 0, 0), encode_logout()]
    stream = placed[0] + sent[0] + placed[1] + sent[1] + placed[2] + sent[2]
    return stream, as_records(placed), sent


def test_scanner_output_does_not_depend_on_where_the_stream_is_split() -> None:
    stream, records, sent = mixed_stream()
    for cut in range(len(stream) + 1):
        one = scanner()
        got, received = b"", []
        for chunk in (stream[:cut], stream[cut:]):
            one.feed(chunk)
            assert one.refusal == refusals.NONE
            got += one.records
            received += one.messages
        assert (got, received) == (records, sent), cut


def test_scanner_accepts_a_stream_byte_by_byte() -> None:
    stream, records, sent = mixed_stream()
    one = scanner()
    got, received, count = b"", [], 0
    for position in range(len(stream)):
        one.feed(stream[position : position + 1])
        got += one.records
        received += one.messages
        count += one.count
    assert (got, received, count) == (records, sent, 3)


def test_every_command_size_is_a_multiple_of_eight() -> None:
    """The scanner copies commands eight bytes at a time."""
    assert all(size % 8 == 0 for size in COMMAND_SIZES.values())


def test_every_event_size_is_a_multiple_of_eight() -> None:
    """The router copies events eight bytes at a time."""
    sizes = {name: value for name, value in vars(events).items() if name.endswith("_SIZE")}
    assert len(sizes) > 10
    assert all(size % 8 == 0 for size in sizes.values()), sizes


@pytest.mark.parametrize("kind", CLIENT_COMMANDS)
def test_command_is_accepted_only_at_its_exact_size(kind: int) -> None:
    size = COMMAND_SIZES[kind]
    for length, refusal in (
        (size, refusals.NONE),
        (size + 8, refusals.FRAME_SIZE_MISMATCH),
        (size - 8, refusals.FRAME_SIZE_MISMATCH),
    ):
        one = scanner()
        one.feed(frame(kind, length))
        assert one.refusal == refusal
        assert one.count == (1 if refusal == refusals.NONE else 0)


@pytest.mark.parametrize(
    ("bytes_in", "refusal"),
    [
        (frame(1, 7)[:8], refusals.FRAME_LENGTH_INVALID),
        (frame(1, -1)[:8], refusals.FRAME_LENGTH_INVALID),
        (frame(1, messages.MAX_CLIENT_FRAME + 1)[:8], refusals.FRAME_LENGTH_INVALID),
        (frame(1, 0x7FFFFFFF)[:8], refusals.FRAME_LENGTH_INVALID),
        (frame(0, 48), refusals.FRAME_TYPE_UNKNOWN),
        (frame(30, 48), refusals.FRAME_TYPE_UNKNOWN),
        (frame(-5, 48), refusals.FRAME_TYPE_UNKNOWN),
        (frame(commands.SESSION_OPEN, commands.SESSION_OPEN_SIZE), refusals.FRAME_TYPE_UNKNOWN),
        (frame(REPLY, REPLY_SIZE), refusals.FRAME_TYPE_UNKNOWN),
        (frame(messages.CHALLENGE, messages.CHALLENGE_SIZE), refusals.FRAME_TYPE_UNKNOWN),
        (frame(messages.ANSWER, 48), refusals.FRAME_TYPE_UNKNOWN),
        (frame(400, 48), refusals.FRAME_TYPE_UNKNOWN),
        (frame(1, 48, flags=-1), refusals.FRAME_FLAGS_INVALID),
        (frame(commands.CHECKPOINT, 16, flags=1), refusals.FRAME_FLAGS_INVALID),
        (frame(messages.LOGOUT, 16, flags=1), refusals.FRAME_FLAGS_INVALID),
        (frame(1, 48, sequence=0), refusals.SEQUENCE_INVALID),
        (frame(1, 48, sequence=-3), refusals.SEQUENCE_INVALID),
        (frame(messages.LOGIN, 48), refusals.FRAME_SIZE_MISMATCH),
    ],
)
def test_malformed_frame_closes_the_stream_with_a_reason(bytes_in: bytes, refusal: int) -> None:
    """Earlier frames are accepted, and later ones are not read."""
    good = place_frames(2)
    one = scanner()
    one.feed(good[0] + bytes_in + good[1])
    assert one.refusal == refusal
    assert refusals.closes(one.refusal)
    assert one.records == as_records(good[:1])
    assert one.count == 1
    one.feed(good[1])
    assert (one.records, one.messages, one.refusal) == (b"", [], refusals.NONE)


def test_command_before_login_is_refused() -> None:
    one = FrameScanner(messages.MAX_CLIENT_FRAME)
    one.feed(place_frames(1)[0])
    assert one.refusal == refusals.STEP_INVALID
    assert one.records == b""


def test_sequence_gap_is_refused_once_with_the_sequence_to_resend() -> None:
    """Later commands are skipped silently until the missing one arrives."""
    frames = place_frames(6)
    one = scanner()
    one.feed(frames[0] + frames[2] + frames[3])
    assert (one.refusal, one.resend_from, one.count) == (refusals.SEQUENCE_GAP, 2, 1)
    assert not refusals.closes(one.refusal)
    one.feed(frames[4])
    assert (one.refusal, one.count) == (refusals.NONE, 0)
    one.feed(b"".join(frames[1:]))
    assert (one.refusal, one.records) == (refusals.NONE, as_records(frames[1:]))
    assert one.skipped == 3


def test_scanner_passes_resent_commands_to_the_log() -> None:
    """The engine answers resent commands with the original replies."""
    frames = place_frames(4)
    one = scanner(next_sequence=3)
    one.feed(b"".join(frames))
    assert (one.refusal, one.records) == (refusals.NONE, as_records(frames))
    assert one.expected == 5


def test_commands_beyond_the_window_are_refused_until_replies_make_room() -> None:
    frames = place_frames(20)
    one = scanner(window=16)
    one.feed(b"".join(frames[:18]))
    assert (one.refusal, one.resend_from, one.count) == (refusals.WINDOW_EXCEEDED, 17, 16)
    one.feed(frames[16])
    assert (one.refusal, one.count) == (refusals.WINDOW_EXCEEDED, 0)
    one.acknowledge(2)
    one.feed(b"".join(frames[16:]))
    assert (one.refusal, one.resend_from, one.count) == (refusals.WINDOW_EXCEEDED, 19, 2)


def test_scanner_buffers_at_most_one_partial_frame() -> None:
    one = FrameScanner(messages.MAX_CLIENT_FRAME)
    one.feed(struct.pack("<ihh", messages.LOGIN_SIZE, messages.LOGIN, 0))
    for _ in range(messages.LOGIN_SIZE - 9):
        one.feed(b"\x00")
        assert one.refusal == refusals.NONE
    assert one.messages == []
    one.feed(b"\x00" * 9)
    assert len(one.messages) == 1
    assert one.refusal == refusals.FRAME_LENGTH_INVALID  # The eight zeros after the login.


def is_good_frame(one: bytes) -> bool:
    """Check one command against the documented rules, without the scanner."""
    length, kind, flags, sequence = struct.unpack_from("<ihhq", one)
    is_command = kind in CLIENT_COMMANDS
    is_whole = COMMAND_SIZES.get(kind) == length == len(one)
    return is_command and is_whole and flags == 0 and bool(sequence >= 1)


@st.composite
def streams(draw: st.DrawFn) -> list[bytes]:
    """Draw chunks of frames, most of them good, some damaged, cut anywhere."""
    parts: list[bytes] = []
    sequence = 1
    for _ in range(draw(st.integers(0, 8))):
        choice = draw(st.integers(0, 9))
        if choice <= 5:
            kind = draw(st.sampled_from([1, 2, 3, 4, 5, 6, 7, 32, 36, 44]))
            size = COMMAND_SIZES[kind]
            body = draw(st.binary(min_size=size - 16, max_size=size - 16))
            parts.append(struct.pack("<ihhq", size, kind, 0, sequence) + body)
            sequence += 1
        elif choice <= 7:
            parts.append(draw(st.sampled_from([encode_heartbeat(), encode_logout()])))
        elif choice == 8:
            parts.append(frame(draw(st.integers(-300, 400)), draw(st.integers(0, 200)), sequence))
        else:
            parts.append(draw(st.binary(max_size=40)))
    whole = bytearray(b"".join(parts))
    if whole and draw(st.booleans()):
        whole[draw(st.integers(0, len(whole) - 1))] ^= 1 << draw(st.integers(0, 7))
    cuts = sorted(draw(st.lists(st.integers(0, len(whole)), max_size=6)))
    return [bytes(whole[a:b]) for a, b in zip([0, *cuts], [*cuts, len(whole)], strict=True)]


@given(chunks=streams())
def test_scanner_passes_only_valid_records_in_order_for_any_input(chunks: list[bytes]) -> None:
    one = scanner()
    expected = 1
    for chunk in chunks:
        one.feed(chunk)
        position = 0
        count = 0
        while position < len(one.records):
            assert struct.unpack_from("<ii", one.records, position) == (SESSION, 0)
            length = struct.unpack_from("<i", one.records, position + 8)[0]
            command = one.records[position + 8 : position + 8 + length]
            assert is_good_frame(command)
            sequence = struct.unpack_from("<q", command, 8)[0]
            assert sequence <= expected
            expected = max(expected, sequence + 1)
            position += 8 + length
            count += 1
        assert count == one.count
        for sent in one.messages:
            kind = struct.unpack_from("<h", sent, 4)[0]
            assert len(sent) == messages.CLIENT_MESSAGE_SIZES[kind]


@given(chunks=streams())
def test_scanner_output_for_damaged_streams_does_not_depend_on_chunking(
    chunks: list[bytes],
) -> None:
    many, whole = scanner(), scanner()
    records, sent, refused = b"", [], []
    for chunk in chunks:
        many.feed(chunk)
        records += many.records
        sent += many.messages
        if many.refusal:
            refused.append(many.refusal)
    whole.feed(b"".join(chunks))
    assert (records, sent) == (whole.records, whole.messages)
    assert (refused[-1:] or [0]) == [whole.refusal] or not refusals.closes(refused[-1])


@given(room=st.integers(0, 400))
def test_records_that_fit_returns_the_most_whole_records_within_the_limit(room: int) -> None:
    records = as_records(place_frames(5))
    size, count = records_that_fit(records, room)
    assert size == count * 56 <= room
    assert count == 5 or size + 56 > room


def test_encoded_frames_get_new_sequence_numbers_and_their_byte_length_is_computed() -> None:
    frames = place_frames(4)
    assert renumber(b"".join(frames), 11) == b"".join(
        one[:8] + struct.pack("<q", 11 + number) + one[16:] for number, one in enumerate(frames)
    )
    assert [bytes_of_frames(b"".join(frames), count) for count in range(6)] == [
        0,
        48,
        96,
        144,
        192,
        192,
    ]


# What a client receives.

REPLY_FRAME = struct.pack("<ihhiiqqqq", 48, REPLY, 0, SESSION, 0, 1, 2, 3, 4)
EVENT_FRAME = struct.pack("<ihhqiiqqiiq", 56, events.DEPTH, 0, 9, 0, 1, 1, 5, 40, 1, 3)


def node_stream() -> tuple[bytes, bytes, bytes, list[bytes]]:
    """Return a stream of all that a node sends, and its replies, events and messages."""
    sent = [
        encode_refused(60, closing=False, resend_from=4),
        encode_redirect(2, "node-2", 7_000),
        encode_answer(1, 1, 0, 8, 9, 0, 2, bytes(16)),
        encode_depth_levels(1, 1, False, 9, 9, bytes(32)),
    ]
    stream = (
        REPLY_FRAME
        + sent[0]
        + REPLY_FRAME * 2
        + EVENT_FRAME * 2
        + sent[1]
        + EVENT_FRAME
        + sent[2]
        + sent[3]
        + REPLY_FRAME
    )
    return stream, REPLY_FRAME * 4, EVENT_FRAME * 3, sent


def test_node_stream_output_does_not_depend_on_where_it_is_split() -> None:
    stream, replies, seen, sent = node_stream()
    for cut in range(len(stream) + 1):
        one = NodeStream()
        got, received, got_messages = b"", b"", []
        for chunk in (stream[:cut], stream[cut:]):
            one.feed(chunk)
            got += one.replies
            received += one.events
            got_messages += one.messages
        assert (got, received, got_messages, one.failed) == (replies, seen, sent, False), cut


@given(noise=st.binary(max_size=200), flip=st.integers(0, 10_000), cut=st.integers(0, 900))
def test_damaged_node_stream_fails_permanently_without_raising(
    noise: bytes, flip: int, cut: int
) -> None:
    stream = bytearray(node_stream()[0])
    stream[flip // 8 % len(stream)] ^= 1 << flip % 8
    one = NodeStream()
    for chunk in (bytes(stream[:cut]), bytes(stream[cut:]), noise):
        one.feed(chunk)
        assert len(one.replies) % REPLY_SIZE == 0
        if one.failed:
            one.feed(REPLY_FRAME)
            assert one.replies == b""


def test_scanner_accepts_every_encoded_client_message() -> None:
    sent = [
        encode_login(1, 1, 0, 16, bytes(32), bytes(64)),
        encode_heartbeat(),
        encode_logout(),
        encode_subscribe(1, 1, 1, 0, 0, 0),
        encode_unsubscribe(1, 1, 1),
        encode_query(1, 1, 1, 0, 0, 0, 0),
        encode_preview(1, 0, 0, bytes(88)),
        encode_register(1, bytes(128), bytes(65)),
        encode_approve(1, bytes(272)),
        encode_change(1, MembersChange(1), bytes(32), None),
        encode_signed_change(1, bytes(208), bytes(32), bytes(32)),
    ]
    one = scanner()
    one.feed(b"".join(sent))
    assert (one.messages, one.refusal) == (sent, refusals.NONE)
    assert len(sent) + 1 == len(messages.CLIENT_MESSAGE_SIZES)  # TRACE_CONTEXT is no message.


@pytest.mark.parametrize("piece", [1, 7, 40, 1_000])
def test_trace_context_is_attached_to_the_next_command(piece: int) -> None:
    context = encode_trace_context(b"t" * 16, b"s" * 8)
    frames = place_frames(3)
    sent = b"".join((frames[0], context, frames[1], frames[2]))
    one, contexts, records = scanner(), [], b""
    for start in range(0, len(sent), piece):
        one.feed(sent[start : start + piece])
        contexts += one.contexts
        assert not one.contexts or frames[1] in one.records
        records += one.records

    assert contexts == [context + frames[1][:16]]
    assert records == as_records(frames)
    assert one.refusal == refusals.NONE


def test_trace_context_is_dropped_before_a_message_and_refused_before_login() -> None:
    context = encode_trace_context(b"t" * 16, b"s" * 8)
    one = scanner()
    one.feed(context + encode_heartbeat())
    assert (one.contexts, one.messages) == ([], [encode_heartbeat()])
    early = FrameScanner(messages.MAX_CLIENT_FRAME)
    early.feed(context)
    assert early.refusal == refusals.STEP_INVALID
