"""Frames out of a stream of bytes, as a node receives it.

Commands as log records, messages one by one.
"""

from typing import Final

from librt.strings import BytesWriter, read_i16_le, read_i32_le, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.command_senders import ACCOUNT, COMMAND_SENDERS
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES
from quorumbook.node.domain.commands import (
    ATTEST,
    COMMAND_SEQUENCE,
    MAX_CLIENT_COMMAND,
    MAX_COMMAND,
    RECORD_FRAME,
    RULES_SET,
    RULES_SET_VERSION,
)
from quorumbook.node.protocol.messages import (
    CLIENT_MESSAGE_SIZES,
    FIRST_MESSAGE,
    LAST_MESSAGE,
    TRACE_CONTEXT,
)
from quorumbook.node.protocol.refusals import (
    FRAME_FLAGS_INVALID,
    FRAME_LENGTH_INVALID,
    FRAME_SIZE_MISMATCH,
    FRAME_TYPE_UNKNOWN,
    SEQUENCE_GAP,
    SEQUENCE_INVALID,
    STEP_INVALID,
    WINDOW_EXCEEDED,
)

HEADER: Final[i64] = 8
LAST_COMMAND: Final[i64] = MAX_CLIENT_COMMAND
"""The end of the first range of commands. Released programs may use it."""
COMMANDS_TO: Final[i64] = MAX_COMMAND
ATTEST_KIND: Final[i64] = ATTEST
RULES_SET_KIND: Final[i64] = RULES_SET
RULES_SET_SINCE: Final[i64] = 2
"""Nodes that know only rules 1 do not know the command: they would store another reply."""
MESSAGES_FROM: Final[i64] = FIRST_MESSAGE
RECORD_PREFIX: Final[i64] = RECORD_FRAME
MESSAGES_TO: Final[i64] = LAST_MESSAGE
TRACE_CONTEXT_KIND: Final[i64] = TRACE_CONTEXT
COMMAND_START: Final[i64] = COMMAND_SEQUENCE + 8
"""Bytes of a command up to its sequence."""


def _message_sizes() -> list[int]:
    return [CLIENT_MESSAGE_SIZES.get(kind, 0) for kind in range(FIRST_MESSAGE, LAST_MESSAGE + 1)]


def _names_slot(kind: i64, flags: i64) -> bool:
    """Return whether the flags of a frame can be the slot of an approval."""
    return flags > 0 and kind <= COMMANDS_TO and COMMAND_SENDERS[kind] == ACCOUNT


class FrameScanner:
    """Splits a client's input into frames, checks them, and turns them into log records.

    Call `feed` with each chunk. Afterwards, take `records` (the accepted commands, each preceded by
    the session, ready for a group), `count` (their number), `messages` (session-layer frames),
    `attestations` (ATTEST frames again, because their signatures must be verified), `rules_asked`
    and `rules_sequence` (version and sequence of a RULES_SET, or 0), `contexts` (each TRACE_CONTEXT
    with the start of its command) and `refusal` (0 if none).
    Nothing after a refusal that closes is read. After one that does not close, commands are skipped
    until the sequence `resend_from` arrives, so that a client that pipelines gets one refusal and
    not one per command.
    """

    def __init__(self, max_frame: i64) -> None:
        """Accept frames of at most `max_frame` bytes; commands are refused until `open`."""
        self.records: bytes = b""
        self.count: i64 = 0
        self.messages: list[bytes] = []
        self.attestations: list[bytes] = []
        self.contexts: list[bytes] = []
        self.rules_asked: i64 = 0
        self.rules_sequence: i64 = 0
        self.refusal: i64 = 0
        self.detail: i64 = 0
        self.resend_from: i64 = 0
        self.expected: i64 = 0
        self.skipped: i64 = 0
        self._session: i64 = 0
        self._window: i64 = 0
        self._ceiling: i64 = 0
        self._max_frame: i64 = max_frame
        self._tail: bytes = b""
        self._skipping: bool = False
        self._closed: bool = False
        self._writer: BytesWriter = BytesWriter()
        self._command_sizes: list[int] = CLIENT_COMMAND_SIZES
        self._message_sizes: list[int] = _message_sizes()

    def open(self, session: i64, next_sequence: i64, window: i64) -> None:
        """Admit commands of `session` from now on.

        New ones from `next_sequence`, `window` of them outstanding.
        """
        self._session = session
        self._window = window
        self.expected = next_sequence
        self._ceiling = next_sequence + window - 1

    def acknowledge(self, sequence: i64) -> None:
        """Note that the reply to `sequence`, and to all before it, has been sent.

        The window moves on.
        """
        ceiling = sequence + self._window
        if ceiling > self._ceiling:
            self._ceiling = ceiling

    def close(self) -> None:
        """Look at nothing more."""
        self._closed = True
        self._tail = b""

    def feed(self, chunk: bytes) -> None:
        """Scan `chunk` after the remainder of the last one; set the results.

        Never raises, whatever the bytes are.
        """
        self.records = b""
        self.count = 0
        self.messages = []
        self.attestations = []
        if len(self.contexts) > 0:
            self.contexts = []
        self.rules_asked = 0
        self.refusal = 0
        if self._closed:
            return
        data = self._tail + chunk if len(self._tail) > 0 else chunk
        used = self._scan(data)
        if self._closed:
            self._tail = b""
        elif used == 0:
            self._tail = data
        else:
            self._tail = data[used:] if used < len(data) else b""
        if self.count > 0:
            self.records = self._writer.getvalue()
            self._writer.truncate(0)

    def _scan(self, data: bytes) -> i64:
        """Process complete frames from the start of `data`; return their total size."""
        size: i64 = len(data)
        offset: i64 = 0
        while size - offset >= HEADER:
            length: i64 = i64(read_i32_le(data, offset))
            kind: i64 = i64(read_i16_le(data, offset + 4))
            if not self._check_header(length, kind, i64(read_i16_le(data, offset + 6))):
                return offset
            if length > size - offset:
                return offset
            if kind <= COMMANDS_TO:
                if not self._command(data, offset, length):
                    return offset
                if kind == ATTEST_KIND:
                    self.attestations.append(data[offset : offset + length])
                elif kind == RULES_SET_KIND:
                    self._note_rules(data, offset)
            elif kind == TRACE_CONTEXT_KIND:
                if self._session == 0:
                    self._end(STEP_INVALID, kind)
                    return offset
                if size - offset < length + COMMAND_START:
                    return offset
                if self._command_size(i64(read_i16_le(data, offset + length + 4))) != 0:
                    # It waits for the whole command: both must be results of the same chunk.
                    following: i64 = i64(read_i32_le(data, offset + length))
                    if size - offset - length < following <= self._max_frame:
                        return offset
                    self.contexts.append(data[offset : offset + length + COMMAND_START])
            else:
                self.messages.append(data[offset : offset + length])
            offset += length
        return offset

    def _note_rules(self, data: bytes, offset: i64) -> None:
        """Keep the highest version that a RULES_SET of this chunk asks for."""
        version: i64 = read_i64_le(data, offset + RULES_SET_VERSION) & 0xFFFFFFFF
        if version < RULES_SET_SINCE:
            version = RULES_SET_SINCE
        if version > self.rules_asked:
            self.rules_asked = version
            self.rules_sequence = read_i64_le(data, offset + COMMAND_SEQUENCE)

    def _command_size(self, kind: i64) -> i64:
        """Return the size of a command that clients may send; 0 for any other type."""
        return i64(self._command_sizes[kind]) if 0 < kind <= COMMANDS_TO else 0

    def _check_header(self, length: i64, kind: i64, flags: i64) -> bool:
        if length < HEADER or length > self._max_frame:
            self._end(FRAME_LENGTH_INVALID, length)
            return False
        required = self._command_size(kind)
        if MESSAGES_FROM <= kind <= MESSAGES_TO:
            required = i64(self._message_sizes[kind - MESSAGES_FROM])
        if required == 0:
            self._end(FRAME_TYPE_UNKNOWN, kind)
            return False
        if flags != 0 and not _names_slot(kind, flags):
            self._end(FRAME_FLAGS_INVALID, flags)
            return False
        if length != required:
            self._end(FRAME_SIZE_MISMATCH, length)
            return False
        return True

    def _command(self, data: bytes, offset: i64, length: i64) -> bool:
        """Admit, skip or refuse the whole command at `offset`.

        Return False when the connection must close.
        """
        sequence: i64 = read_i64_le(data, offset + COMMAND_SEQUENCE)
        if self._session == 0:
            self._end(STEP_INVALID, sequence)
            return False
        if sequence < 1:
            self._end(SEQUENCE_INVALID, sequence)
            return False
        if sequence >= self.expected:
            if sequence > self.expected:
                self._skip(SEQUENCE_GAP, sequence)
                return True
            if sequence > self._ceiling:
                # A command that was resent too early is refused again, because the client waits for
                # replies.
                self._skipping = False
                self._skip(WINDOW_EXCEEDED, self._window)
                return True
            self._skipping = False
            self.expected = sequence + 1
        # An older sequence is a resend: the log answers it with the original reply.
        writer = self._writer
        write_i64_le(writer, self._session)
        position = offset
        end = offset + length
        # The size of every command is a multiple of 8; a test checks COMMAND_SIZES.
        while position < end:
            write_i64_le(writer, read_i64_le(data, position))
            position += 8
        self.count += 1
        return True

    def _skip(self, refusal: i64, detail: i64) -> None:
        self.skipped += 1
        if not self._skipping:
            self._skipping = True
            self.refusal = refusal
            self.detail = detail
            self.resend_from = self.expected

    def _end(self, refusal: i64, detail: i64) -> None:
        self._closed = True
        self.refusal = refusal
        self.detail = detail
        self.resend_from = self.expected


def records_that_fit(records: bytes, most_bytes: i64) -> tuple[i64, i64]:
    """Return how many bytes and how many records at the front of `records` fit in `most_bytes`."""
    size: i64 = len(records)
    offset: i64 = 0
    count: i64 = 0
    while offset < size:
        end = offset + RECORD_PREFIX + i64(read_i32_le(records, offset + RECORD_PREFIX))
        if end > most_bytes:
            break
        offset = end
        count += 1
    return offset, count
