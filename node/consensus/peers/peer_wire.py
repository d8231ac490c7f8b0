"""Frames between authenticated nodes: header, body, and a keyed hash over a counter and the body.

The header is the body's length and the CRC-32 of that: a length that a bad line has made longer
would otherwise be waited for, and swallow everything that comes after it.

Inside TLS, CRC and hash only repeat what TLS checks. So each node follows its first message with an
offer, which names its TLS connection and has a keyed hash like any frame. A node that receives an
offer for its own TLS connection sends short frames from then on: length and body. Somebody who has
certificates but not the cluster key can relay between two TLS connections, but their names differ,
so the hashes stay. No I/O.
"""

import hmac
import struct
from typing import Final
from zlib import crc32

from blake3 import blake3
from librt.strings import read_i32_le

from quorumbook.node.consensus.errors import WireError
from quorumbook.node.consensus.peers.peer_handshake import SessionKeys
from quorumbook.node.consensus.peers.peer_messages import Message, decode_message, encode_message

MAX_BODY: Final = (8 << 20) + (64 << 10)
"""An entry of 8 MiB, the largest there is, with its headers."""
MAC_SIZE: Final = 16
_LENGTH = struct.Struct("<I")
HEADER_SIZE: Final = 2 * _LENGTH.size
_COUNTER = struct.Struct("<Q")
SHORT_FRAME: Final = 1 << 31
"""Added to the length of a short frame."""
_SHORT_HEADER_SIZE: Final = 4
_OFFER: Final = b"\x06\xffTL" + bytes(8)
"""How an offer begins. Older nodes take it for a second member list, which they ignore, or for a
pre-vote request for term 0, which they refuse."""
_TLS_NAME_SIZE: Final = 16


def frame_header(size: int) -> bytes:
    """Return the header of a body of `size` bytes."""
    length = _LENGTH.pack(size)
    return length + _LENGTH.pack(crc32(length))


class PeerWire:
    """The two directions of one connection. A frame lost, repeated, moved or altered closes it."""

    def __init__(self, keys: SessionKeys, channel_binding: bytes | None = None) -> None:
        """Start both counters at zero, as the peer does.

        With TLS, `channel_binding` is a value that only the two ends of that connection share.
        """
        self._keys = keys
        self._sent = 0
        self._received = 0
        self._buffer = bytearray()
        self._has_grown = False
        self._offer = b""
        if channel_binding:
            self._offer = _OFFER + blake3(channel_binding).digest(length=_TLS_NAME_SIZE)
        self.relies_on_tls = False
        """Whether the peer has proven that it is the other end of this TLS connection."""

    def encode_frame(self, message: Message) -> list[bytes]:
        """Return the parts to send for `message`, in order."""
        parts = encode_message(message)
        size = 0
        for part in parts:
            size += len(part)
        assert size <= MAX_BODY, f"a message of {size} bytes"
        if self._sent == 0 and self._offer:
            return self._with_hash(parts, size) + self._with_hash([self._offer], len(self._offer))
        if self.relies_on_tls:
            parts.insert(0, _LENGTH.pack(SHORT_FRAME + size))
            return parts
        return self._with_hash(parts, size)

    def _with_hash(self, parts: list[bytes], size: int) -> list[bytes]:
        mac = blake3(_COUNTER.pack(self._sent), key=self._keys.send)
        for part in parts:
            mac.update(part)
        self._sent += 1
        return [frame_header(size), *parts, mac.digest(length=MAC_SIZE)]

    def receive(self, data: bytes) -> list[Message]:
        """Process received bytes and return the complete messages.

        Raises WireError if they are not from this peer.
        """
        buffer = self._buffer
        if self.relies_on_tls and len(buffer) == 0 and _is_one_short_frame(data):
            return [decode_message(data[_SHORT_HEADER_SIZE:])]
        buffer += data
        messages: list[Message] = []
        start = 0
        while len(buffer) - start >= _SHORT_HEADER_SIZE:
            (size,) = _LENGTH.unpack_from(buffer, start)
            if self.relies_on_tls and size >= SHORT_FRAME:
                end = self._take_short(start, size - SHORT_FRAME, messages)
            else:
                end = self._take_with_hash(start, size, messages)
            if end == start:
                break
            start = end
        if start:
            del buffer[:start]
        self._has_grown = len(buffer) > 0
        return messages

    def take_growth(self) -> bool:
        """Return whether a frame is incomplete, and bytes of it have come since the last call."""
        has_grown, self._has_grown = self._has_grown, False
        return has_grown

    def _take_short(self, start: int, size: int, messages: list[Message]) -> int:
        """Add the message at `start` of the buffer if it is complete; return where to go on."""
        _check_size(size)
        end = start + _SHORT_HEADER_SIZE + size
        if len(self._buffer) < end:
            return start
        messages.append(decode_message(self._copy(end - size, end)))
        return end

    def _take_with_hash(self, start: int, size: int, messages: list[Message]) -> int:
        """Do as `_take_short` does, for a frame with a keyed hash."""
        buffer = self._buffer
        body_start = start + HEADER_SIZE
        if len(buffer) < body_start:
            return start
        if buffer[start:body_start] != frame_header(size):
            raise WireError(f"the length of frame {self._received} is altered")
        _check_size(size)
        end = body_start + size + MAC_SIZE
        if len(buffer) < end:
            return start
        body = self._copy(body_start, body_start + size)
        self._check(body, bytes(buffer[body_start + size : end]))
        if body.startswith(_OFFER):
            self.relies_on_tls = body == self._offer
        else:
            messages.append(decode_message(body))
        return end

    def _copy(self, start: int, end: int) -> bytes:
        return bytes(memoryview(self._buffer)[start:end])

    def _check(self, body: bytes, mac: bytes) -> None:
        expected = blake3(_COUNTER.pack(self._received), key=self._keys.receive)
        expected.update(body)
        if not hmac.compare_digest(mac, expected.digest(length=MAC_SIZE)):
            raise WireError(f"frame {self._received} fails its authentication")
        self._received += 1


def _is_one_short_frame(data: bytes) -> bool:
    size = len(data) - _SHORT_HEADER_SIZE
    return 0 < size <= MAX_BODY and int(read_i32_le(data, 0)) == size - SHORT_FRAME  # It is signed.


def _check_size(size: int) -> None:
    if not 0 < size <= MAX_BODY:
        raise WireError(f"a frame of {size} bytes")
