"""A settlement batch, kept with its signatures until it is final on the chain."""

from typing import Final

from librt.strings import BytesWriter, read_i64_le, write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i16, i32, i64

from quorumbook.node.domain.vault_records import (
    PAYLOAD,
    PAYLOAD_SIZE,
    PIECE,
    PIECE_SIZE,
    PIECES_SHIFT,
)
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Record

PIECE_START: Final = 8
"""Offset of the payload in a piece's page."""


class PayloadPage(Page):
    """The payload of one batch, in parts of 1 KiB; the last one ends in zeros."""

    def __init__(self, sequence: i64, payload: bytes) -> None:
        """Store the payload of the batch with this sequence."""
        super().__init__(PAYLOAD, sequence)
        self.payload: bytes = payload

    def encode(self) -> bytes:
        """Return the parts; b"" once the batch was deleted."""
        rest = len(self.payload) % PAYLOAD_SIZE
        if rest == 0:
            return self.payload
        return self.payload + b"\x00" * (PAYLOAD_SIZE - rest)


class Signature(Record):
    """A replica's signature of a batch, and the version and revision of its vault."""

    def __init__(
        self, sequence: i64, key: i64, place: i64, digest: bytes, signature: bytes, version: i64
    ) -> None:
        """Store 32 bytes of digest and 65 of signature, which the venue cannot verify."""
        self.sequence: i64 = sequence
        self.key: i64 = key
        self.place: i64 = place
        self.digest: bytes = digest
        self.signature: bytes = signature
        self.vault_version: i64 = version
        self.vault_revision: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.sequence)
        write_pair(out, self.key, self.place)
        out.write(self.digest)
        out.write(self.signature)
        out.append(0)
        write_i16_le(out, i16(self.vault_revision))
        write_i32_le(out, i32(self.vault_version))


class Batch(Record):
    """The venue's record of a batch: its header, and the location of its payload."""

    def __init__(self, sequence: i64, log_index: i64, stamp_ns: i64) -> None:
        """Create the batch that is sealed in the log entry at `log_index`."""
        self.sequence: i64 = sequence
        self.log_index: i64 = log_index
        self.stamp_ns: i64 = stamp_ns
        self.inbox_cursor: i64 = 0
        self.inbox_hash: bytes = b""
        self.state_digest: bytes = b""
        self.payload: PayloadPage = PayloadPage(sequence, b"")
        self.payload_size: i64 = 0
        self.signatures: list[Signature] = []
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.sequence)
        write_i64_le(out, self.log_index)
        write_i64_le(out, self.stamp_ns)
        write_i64_le(out, self.inbox_cursor)
        out.write(self.inbox_hash)
        out.write(self.state_digest)
        write_pair(out, self.payload_size, len(self.signatures))


class PiecePage(Page):
    """One piece of a batch: its size, its payload, and zeros up to a multiple of 1 KiB.

    It keeps its encoding, so that deleting thousands of pieces during a snapshot copies nothing.
    """

    def __init__(self, sequence: i64, index: i64, content: bytes) -> None:
        """Store an encoded piece."""
        super().__init__(PIECE, (sequence << PIECES_SHIFT) | index)
        self.content: bytes = content

    def encode(self) -> bytes:
        """Return the parts; b"" once the piece was deleted."""
        return self.content

    def payload(self) -> bytes:
        """Return the piece without its size and padding."""
        return self.content[PIECE_START : PIECE_START + read_i64_le(self.content, 0)]


def encode_piece(payload: bytes) -> bytes:
    """Return the content of a piece's page."""
    out = BytesWriter()
    write_i64_le(out, len(payload))
    out.write(payload)
    out.write(b"\x00" * (-len(out) % PIECE_SIZE))
    return out.getvalue()


class Pieces(Record):
    """The pieces before a batch's own payload. The record is kept for as long as the batch."""

    def __init__(self, sequence: i64) -> None:
        """Start without pieces."""
        self.sequence: i64 = sequence
        self.count: i64 = 0
        self.lanes: i64 = 0
        self.size: i64 = 0
        self.is_deleted: bool = False
        self.stored: list[PiecePage] = []
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.sequence)
        write_i64_le(out, self.count)
        write_i64_le(out, self.lanes)
        write_i64_le(out, self.size)
        write_i64_le(out, 1 if self.is_deleted else 0)
