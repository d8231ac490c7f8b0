"""Joins WebSocket frames into messages (RFC 6455, section 5.4). picows delivers single frames."""

from struct import pack
from typing import Final

import msgspec
from picows import WSCloseCode, WSFrame, WSMsgType

MESSAGE_BYTES_MAX: Final = 1 << 17
"""Some clients name hundreds of markets in one message."""
TOKENS_PATH: Final = b"/polymarket/ws/market"
TOKENS_BYTES_MAX: Final = 1 << 20
"""Polymarket's clients name all their tokens in one message, with 80 bytes for each."""
_TEXT_TYPE: Final = WSMsgType.TEXT
_TEXT: Final = 0x81
"""The first byte of a frame with a whole text."""
_SHORT_MAX: Final = 125
_LENGTH_OF_2_BYTES: Final = 126
_LENGTH_OF_8_BYTES: Final = 127


def message_limit(target: bytes) -> int:
    """Return the size of the longest message on a WebSocket with this path and query."""
    return TOKENS_BYTES_MAX if target.partition(b"?")[0] == TOKENS_PATH else MESSAGE_BYTES_MAX


def text_frame(message: bytes) -> bytes:
    """Return a server's frame. picows would send each one with a system call of its own."""
    size = len(message)
    if size <= _SHORT_MAX:
        return pack("!BB", _TEXT, size) + message
    if size < 1 << 16:
        return pack("!BBH", _TEXT, _LENGTH_OF_2_BYTES, size) + message
    return pack("!BBQ", _TEXT, _LENGTH_OF_8_BYTES, size) + message


class FrameError(Exception):
    """A frame after which the connection must be closed."""

    def __init__(self, code: WSCloseCode, reason: str) -> None:
        super().__init__(reason)
        self.code = code


class Message(msgspec.Struct, frozen=True):
    """A whole message. Text is valid UTF-8."""

    content: bytes
    is_text: bool


class Fragments:
    """The message that one connection is receiving."""

    def __init__(self, most_bytes: int = MESSAGE_BYTES_MAX) -> None:
        """Begin between two messages."""
        self._most_bytes = most_bytes
        self._kind: WSMsgType | None = None
        self._content = bytearray()

    def add(self, frame: WSFrame) -> Message | None:
        """Return the message that a frame completes, if any. Raises FrameError."""
        if frame.rsv1 or frame.rsv2 or frame.rsv3:
            raise FrameError(WSCloseCode.PROTOCOL_ERROR, "no extension was negotiated")
        is_whole = frame.fin and frame.msg_type == _TEXT_TYPE and self._kind is None
        if is_whole and frame.payload_size <= self._most_bytes:
            content = frame.get_payload_as_bytes()
            if content.isascii():  # Nearly every message.
                return Message(content, is_text=True)
        if frame.msg_type in {WSMsgType.PING, WSMsgType.PONG, WSMsgType.CLOSE}:
            return None  # Control frames may come between fragments.
        if frame.msg_type != WSMsgType.CONTINUATION:
            if self._kind is not None:
                raise FrameError(WSCloseCode.PROTOCOL_ERROR, "the last message is not finished")
            self._kind = frame.msg_type
        elif self._kind is None:
            raise FrameError(WSCloseCode.PROTOCOL_ERROR, "there is no message to continue")
        if len(self._content) + frame.payload_size > self._most_bytes:
            reason = f"a message has up to {self._most_bytes} bytes"
            raise FrameError(WSCloseCode.MESSAGE_TOO_BIG, reason)
        self._content += frame.get_payload_as_bytes()
        return self._finish() if frame.fin else None

    def _finish(self) -> Message:
        message = Message(bytes(self._content), self._kind == WSMsgType.TEXT)
        self._kind = None
        self._content.clear()
        if message.is_text:
            try:
                message.content.decode()
            except UnicodeDecodeError as error:
                raise FrameError(WSCloseCode.INVALID_TEXT, "text is not valid UTF-8") from error
        return message
