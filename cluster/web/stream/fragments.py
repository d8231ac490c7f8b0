"""Joins WebSocket frames into messages (RFC 6455, section 5.4). picows delivers single frames."""

from typing import Final, NamedTuple

from picows import WSCloseCode, WSFrame, WSMsgType

MESSAGE_BYTES_MAX: Final = 1 << 17
"""Some clients name hundreds of markets in one message."""


class FrameError(Exception):
    """A frame after which the connection must be closed."""

    def __init__(self, code: WSCloseCode, reason: str) -> None:
        super().__init__(reason)
        self.code = code


class Message(NamedTuple):
    """A whole message. Text is valid UTF-8."""

    content: bytes
    is_text: bool


class Fragments:
    """The message that one connection is receiving."""

    def __init__(self) -> None:
        """Begin between two messages."""
        self._kind: WSMsgType | None = None
        self._content = bytearray()

    def add(self, frame: WSFrame) -> Message | None:
        """Return the message that a frame completes, if any. Raises FrameError."""
        if frame.rsv1 or frame.rsv2 or frame.rsv3:
            raise FrameError(WSCloseCode.PROTOCOL_ERROR, "no extension was negotiated")
        if frame.msg_type in {WSMsgType.PING, WSMsgType.PONG, WSMsgType.CLOSE}:
            return None  # Control frames may come between fragments.
        if frame.msg_type != WSMsgType.CONTINUATION:
            if self._kind is not None:
                raise FrameError(WSCloseCode.PROTOCOL_ERROR, "the last message is not finished")
            self._kind = frame.msg_type
        elif self._kind is None:
            raise FrameError(WSCloseCode.PROTOCOL_ERROR, "there is no message to continue")
        if len(self._content) + frame.payload_size > MESSAGE_BYTES_MAX:
            reason = f"a message has up to {MESSAGE_BYTES_MAX} bytes"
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
