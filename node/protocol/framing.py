"""Frames out of a stream of bytes, as a node receives it.

Commands as log records, messages one by one.
"""

from typing import Final

from librt.strings import BytesWriter, read_i16_le, read_i32_le, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.command_senders import ACCOUNT, COMMAND_SENDERS
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES
from quorumbook.node.domain.commands import (
    ATTEST,
    COMMAND_SEQUENCE,
    MAX_COMMAND,
    RECORD_FRAME,
    RULES_SET,
    RULES_SET_VERSION,
    SIGNED,
    SIGNED_LENGTH,
    SIGNED_SESSION,
    SIGNED_SIZE,
)
from quorumbook.node.domain.signing import MAX_WRITE_BYTES
from quorumbook.node.protocol.messages import (
    CLIENT_MESSAGE_SIZES,
    FIRST_MESSAGE,
    HIGHEST_MESSAGE,
    TRACE_CONTEXT,
)
from quorumbook.node.protocol.refusals import (
    FRAME_FLAGS_INVALID,
    FRAME_LENGTH_INVALID,
    FRAME_SIZE_MISMATCH,
    FRAME_TYPE_UNKNOWN,
    MESSAGE_INVALID,
    SEQUENCE_GAP,
    SEQUENCE_INVALID,
    SIGNATURE_REQUIRED,
    STEP_INVALID,
    WINDOW_EXCEEDED,
)

HEADER: Final[i64] = 8
COMMANDS_TO: Final[i64] = MAX_COMMAND
ATTEST_KIND: Final[i64] = ATTEST
SIGNED_KIND: Final[i64] = SIGNED
RULES_SET_KIND: Final[i64] = RULES_SET
RULES_SET_SINCE: Final[i64] = since.SWITCHING_RULES
"""Nodes that know only rules 1 do not know the command: they would store another reply."""
MESSAGES_FROM: Final[i64] = FIRST_MESSAGE
RECORD_PREFIX: Final[i64] = RECORD_FRAME
HIGHEST_KIND: Final[i64] = HIGHEST_MESSAGE
TRACE_CONTEXT_KIND: Final[i64] = TRACE_CONTEXT
COMMAND_START: Final[i64] = COMMAND_SEQUENCE + 8
"""Bytes of a command up to its sequence."""


def _message_sizes() -> list[int]:
    return [CLIENT_MESSAGE_SIZES.get(kind, 0) for kind in range(FIRST_MESSAGE, HIGHEST_MESSAGE + 1)]


def _names_slot(kind: i64, flags: i64) -> bool:
    """Return whether the flags of a frame can be the slot of an approval."""
    return flags > 0 and kind <= COMMANDS_TO and COMMAND_SENDERS[kind] == ACCOUNT


class FrameScanner:
    """Splits a client's input into frames, checks them, and turns them into log records.

    Call `feed` with each chunk. Afterwards, take `records` (the accepted commands, each preceded by
    the session, ready for an entry), `count` (their number), `messages` (session-layer frames),
    `attestations` (ATTEST frames again, because their signatures must be verified), `rules_asked`
    and `rules_sequence` (version and sequence of a RULES_SET, or 0), `contexts` (each TRACE_CONTEXT
    with the start of its command) and `refusal` (0 if none).
    Nothing after a refusal that closes is read. After one that does not close, commands are skipped
    until the sequence `resend_from` arrives, so that a client that pipelines gets one refusal and
    not one per command.

    If the connection signs, a write is admitted, skipped or refused as a whole. Its SIGNED is a
    record with session 0, and `writes` says how many of the `count` records are such.
    """

    def __init__(self, max_frame: i64) -> None:
        """Accept frames of at most `max_frame` bytes; commands are refused until `open`."""
        self.records: bytes = b""
        self.count: i64 = 0
        self.writes: i64 = 0
        self.signs: bool = False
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

    def open(self, session: i64, next_sequence: i64, window: i64, *, signs: bool = False) -> None:
        """Admit commands of `session` from now on; with `signs`, only in signed writes.

        New ones from `next_sequence`, `window` of them outstanding.
        """
        self._session = session
        self.signs = signs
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
        self.writes = 0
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
                if self.signs:
                    length = self._write(data, offset, kind)
                    if length == 0:
                        return offset
                elif not self._command(data, offset, length):
                    return offset
                elif kind >= ATTEST_KIND:
                    self._note(data, offset, length, kind)
            elif kind == TRACE_CONTEXT_KIND:
                if not self._context(data, offset, length):
                    return offset
            else:
                self.messages.append(data[offset : offset + length])
            offset += length
        return offset

    def _context(self, data: bytes, offset: i64, length: i64) -> bool:
        """Keep a TRACE_CONTEXT with the start of its command; return False to stop scanning.

        It waits for the whole command or write: both must be results of the same chunk.
        """
        if self._session == 0:
            self._end(STEP_INVALID, TRACE_CONTEXT_KIND)
            return False
        command = offset + length
        there: i64 = len(data) - command
        if there < COMMAND_START:
            return False
        kind: i64 = i64(read_i16_le(data, command + 4))
        if self.signs and kind == SIGNED_KIND:
            if there < SIGNED_SIZE + COMMAND_START:
                return False
            commands: i64 = i64(read_i32_le(data, command + SIGNED_LENGTH))
            if there - SIGNED_SIZE < commands <= MAX_WRITE_BYTES:
                return False
            command += SIGNED_SIZE
        elif self._command_size(kind) == 0:
            return True
        elif there < i64(read_i32_le(data, command)) <= self._max_frame:
            return False
        self.contexts.append(
            data[offset : offset + length] + data[command : command + COMMAND_START]
        )
        return True

    def _note(self, data: bytes, offset: i64, length: i64, kind: i64) -> None:
        """Keep what the connection must check about a command."""
        if kind == ATTEST_KIND:
            self.attestations.append(data[offset : offset + length])
        elif kind == RULES_SET_KIND:
            self._note_rules(data, offset)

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
        if MESSAGES_FROM <= kind <= HIGHEST_KIND:
            required = i64(self._message_sizes[kind - MESSAGES_FROM])
        if required == 0:
            if kind != SIGNED_KIND or not self.signs:
                self._end(FRAME_TYPE_UNKNOWN, kind)
                return False
            required = SIGNED_SIZE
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
        self._record(self._session, data, offset, length)
        return True

    def _record(self, session: i64, data: bytes, offset: i64, length: i64) -> None:
        writer = self._writer
        write_i64_le(writer, session)
        position = offset
        end = offset + length
        # The size of every command is a multiple of 8; a test checks COMMAND_SIZES.
        while position < end:
            write_i64_le(writer, read_i64_le(data, position))
            position += 8
        self.count += 1

    def _write(self, data: bytes, offset: i64, kind: i64) -> i64:
        """Admit or skip the signed write at `offset`, and return its size.

        Return 0 if it is not complete yet, or if the connection must close.
        """
        if kind != SIGNED_KIND:
            self._end(SIGNATURE_REQUIRED, 0)
            return 0
        length: i64 = i64(read_i32_le(data, offset + SIGNED_LENGTH))
        is_own = i64(read_i32_le(data, offset + SIGNED_SESSION)) == self._session
        has_sequence = read_i64_le(data, offset + COMMAND_SEQUENCE) != 0
        if not is_own or has_sequence or length < COMMAND_START or length > MAX_WRITE_BYTES:
            self._end(MESSAGE_INVALID, SIGNED_KIND)
            return 0
        start = offset + SIGNED_SIZE
        end = start + length
        if end > len(data):
            return 0
        first: i64 = read_i64_le(data, start + COMMAND_SEQUENCE)
        count = self._count_commands(data, start, end, first)
        if count == 0:
            return 0
        if first > self.expected:
            self._skip(SEQUENCE_GAP, first, count)
        elif first + count - 1 > self._ceiling:
            self._skipping = False
            self._skip(WINDOW_EXCEEDED, self._window, count)
            self.resend_from = first
        else:
            if first + count > self.expected:
                self._skipping = False
                self.expected = first + count
            self._admit(data, offset, end)
        return end - offset

    def _count_commands(self, data: bytes, offset: i64, end: i64, first: i64) -> i64:
        """Return how many commands a write has; 0 if the connection must close.

        They must fill it, and have consecutive sequences.
        """
        count: i64 = 0
        while offset < end and self._is_command(data, offset, end):
            sequence: i64 = read_i64_le(data, offset + COMMAND_SEQUENCE)
            if sequence < 1 or sequence - count != first:
                self._end(SEQUENCE_INVALID, sequence)
                break
            offset += i64(read_i32_le(data, offset))
            count += 1
        if not self._closed:
            return count
        if 0 < first <= self.expected:
            self.resend_from = first + count  # It tells the client which command is wrong.
        return 0

    def _is_command(self, data: bytes, offset: i64, end: i64) -> bool:
        """Return whether a whole command is between `offset` and `end`; refuse if not."""
        if end - offset >= HEADER:
            length: i64 = i64(read_i32_le(data, offset))
            kind: i64 = i64(read_i16_le(data, offset + 4))
            if not self._check_header(length, kind, i64(read_i16_le(data, offset + 6))):
                return False
            if self._command_size(kind) != 0 and length <= end - offset:
                return True
        self._end(MESSAGE_INVALID, SIGNED_KIND)
        return False

    def _admit(self, data: bytes, offset: i64, end: i64) -> None:
        """Turn a checked write into records."""
        self._record(0, data, offset, SIGNED_SIZE)
        self.writes += 1
        offset += SIGNED_SIZE
        while offset < end:
            length: i64 = i64(read_i32_le(data, offset))
            self._record(self._session, data, offset, length)
            self._note(data, offset, length, i64(read_i16_le(data, offset + 4)))
            offset += length

    def _skip(self, refusal: i64, detail: i64, count: i64 = 1) -> None:
        self.skipped += count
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


def writes_that_fit(records: bytes, most_bytes: i64, most_writes: i64) -> tuple[i64, i64, i64]:
    """Return the bytes, records and writes of the whole writes at the front that are in the limits.

    `records` are signed writes, as the scanner returns them.
    """
    size: i64 = len(records)
    offset: i64 = 0
    count: i64 = 0
    writes: i64 = 0
    while offset < size and writes < most_writes:
        end = offset + RECORD_PREFIX + SIGNED_SIZE
        more: i64 = 1
        while end < size and read_i32_le(records, end) != 0:
            end += RECORD_PREFIX + i64(read_i32_le(records, end + RECORD_PREFIX))
            more += 1
        if end > most_bytes:
            break
        offset = end
        count += more
        writes += 1
    return offset, count, writes
