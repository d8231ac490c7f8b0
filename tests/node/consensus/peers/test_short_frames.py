"""Frames lose their keyed hash only between the two ends of one TLS connection."""

import pytest

from quorumbook.node.consensus.errors import WireError
from quorumbook.node.consensus.peers.peer_handshake import SessionKeys
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    MemberList,
    Message,
    NewerTerm,
    decode_message,
    encode_message,
)
from quorumbook.node.consensus.peers.peer_wire import (
    HEADER_SIZE,
    MAC_SIZE,
    MAX_BODY,
    SHORT_FRAME,
    PeerWire,
)

FIRST = MemberList(0b111)
TERM = NewerTerm(7)
BODY = b"".join(encode_message(TERM))
SHORT = (SHORT_FRAME + len(BODY)).to_bytes(4, "little") + BODY


def wires(one: bytes | None, other: bytes | None) -> tuple[PeerWire, PeerWire]:
    """Return both ends of a connection, with these channel bindings."""
    keys = b"a" * 32, b"b" * 32
    return PeerWire(SessionKeys(*keys), one), PeerWire(SessionKeys(*reversed(keys)), other)


def frame(wire: PeerWire, message: Message) -> bytes:
    """Return the bytes that `wire` sends for `message`."""
    return b"".join(wire.encode_frame(message))


def greeted(one: bytes | None, other: bytes | None) -> tuple[PeerWire, PeerWire]:
    """Return both ends after each has received the other's first message."""
    sender, receiver = wires(one, other)
    assert receiver.receive(frame(sender, FIRST)) == [FIRST]
    assert sender.receive(frame(receiver, FIRST)) == [FIRST]
    return sender, receiver


def test_both_ends_of_one_tls_connection_send_short_frames() -> None:
    for wire in greeted(b"same", b"same"):
        assert frame(wire, TERM) == SHORT
        assert wire.receive(SHORT) == [TERM]


@pytest.mark.parametrize(
    ("one", "other"),
    [(None, None), (b"", b""), (b"tls", None), (b"to the relay", b"from the relay")],
    ids=["no TLS", "no binding", "one end with TLS", "two TLS connections"],
)
def test_other_connections_keep_the_hash_and_refuse_short_frames(
    one: bytes | None, other: bytes | None
) -> None:
    ends = greeted(one, other)
    for sender, receiver in (ends, ends[::-1]):
        data = frame(sender, TERM)
        assert len(data) == HEADER_SIZE + len(BODY) + MAC_SIZE
        assert receiver.receive(data) == [TERM]
        with pytest.raises(WireError):
            receiver.receive(SHORT)


def test_short_frame_before_the_offer_is_refused() -> None:
    with pytest.raises(WireError):
        wires(b"same", b"same")[1].receive(SHORT)


def test_offer_cannot_be_removed_or_altered() -> None:
    first = len(frame(wires(None, None)[0], FIRST))
    sender = wires(b"same", b"same")[0]
    data, following = frame(sender, FIRST), frame(sender, TERM)
    altered = [data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :] for at in range(first, len(data))]
    for one in (data[:first], *altered):
        with pytest.raises(WireError):
            wires(b"same", b"same")[1].receive(one + following)


def test_offer_is_a_harmless_message_for_older_nodes() -> None:
    first = len(frame(wires(None, None)[0], FIRST))
    offer = frame(wires(b"tls", None)[0], FIRST)[first + HEADER_SIZE : -MAC_SIZE]

    assert isinstance(decode_message(offer), MemberList)
    assert offer[4:12] == bytes(8)  # The term, for version 0.1.0.


@pytest.mark.parametrize("step", [1, 3, 16, 1_000, 100_000])
def test_frames_of_both_forms_arrive_however_they_are_split(step: int) -> None:
    sender, receiver = wires(b"same", b"same")
    messages: list[Message] = [FIRST, TERM, Append(3, 1, 4, 2, 3, 9, [(b"x" * 3_000, 5, 2)]), TERM]
    data = frame(sender, messages[0]) + frame(sender, messages[1])
    sender.receive(frame(receiver, FIRST))
    data += frame(sender, messages[2]) + frame(sender, messages[3])
    chunks = [data[at : at + step] for at in range(0, len(data), step)]

    assert data.endswith(SHORT)
    assert [one for chunk in chunks for one in receiver.receive(chunk)] == messages


@pytest.mark.parametrize("size", [0, MAX_BODY + 1, SHORT_FRAME - 1])
def test_short_frame_with_an_impossible_length_is_refused_at_once(size: int) -> None:
    with pytest.raises(WireError, match=f"a frame of {size} bytes"):
        greeted(b"same", b"same")[1].receive((SHORT_FRAME + size).to_bytes(4, "little"))
