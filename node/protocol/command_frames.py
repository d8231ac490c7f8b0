"""Encodes commands, many at a time, for the client and the load generator."""

from typing import Final

from librt.strings import BytesWriter, read_i64_le, write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.command_encoders import CommandEncoders
from quorumbook.node.protocol.frame_buffer import as_i16, as_i32

UNSEQUENCED: Final = 0


class CommandFrames(CommandEncoders):
    """Writes the frames of all commands. The inherited methods are generated.

    Arguments are not checked against the venue's rules, because the venue does that. A value that
    does not fit into its field raises ValueError (TypeError beyond 64 bits) and leaves an
    incomplete frame.
    """

    def repeat(self, kind: i64, body: bytes) -> None:
        """Write a command from its type and the bytes after its sequence, as a vote stores them."""
        self._begin(commands.COMMAND_BODY + len(body), kind).write(body)

    def amend(
        self,
        account: i64,
        market: i64,
        order_id: i64,
        client_order_id: i64,
        price: i64,
        lots: i64,
        accept_by_ns: i64 = 0,
        expiry_ns: i64 = 0,
    ) -> None:
        """Write an AMEND with a price and a total size; the order is named as in `cancel`.

        0 keeps either of them; `accept_by_ns` is as in `place_with_terms`, also below. With an
        expiry it is an AMEND_WITH_EXPIRY.
        """
        if expiry_ns == 0:
            out = self._begin(commands.AMEND_SIZE, commands.AMEND)
        else:
            out = self._begin(commands.AMEND_WITH_EXPIRY_SIZE, commands.AMEND_WITH_EXPIRY)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i64_le(out, client_order_id)
        write_i32_le(out, as_i32(price))
        write_i32_le(out, 0)
        write_i64_le(out, lots)
        write_i64_le(out, accept_by_ns)
        if expiry_ns != 0:
            write_i64_le(out, expiry_ns)

    def quote(
        self,
        account: i64,
        legs: list[tuple[int, int, int, int, int, int, int, int]],
        accept_by_ns: i64 = 0,
    ) -> None:
        """Write a QUOTE of up to 8 legs.

        A leg is (market, price, intent, flags, group, lots, client_order_id, old_client_order_id).
        """
        out = self._begin(commands.QUOTE_SIZE, commands.QUOTE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(len(legs)))
        for market, price, intent, flags, group, lots, name, old in legs:
            write_i32_le(out, as_i32(market))
            write_i32_le(out, as_i32(price))
            write_i32_le(out, as_i32(i64(as_i16(intent)) | (flags << 16)))
            write_i32_le(out, as_i32(group))
            write_i64_le(out, lots)
            write_i64_le(out, name)
            write_i64_le(out, old)
        out.write(bytes(commands.LEG_SIZE * (commands.QUOTE_LEGS - len(legs))))
        write_i64_le(out, accept_by_ns)


def renumber(frames: bytes, first_sequence: i64) -> bytes:
    """Return whole command frames, numbered from `first_sequence` on."""
    out = BytesWriter()
    size: i64 = len(frames)
    offset: i64 = 0
    sequence = first_sequence
    while offset < size:
        header = read_i64_le(frames, offset)
        end = offset + (header & 0x7FFFFFFF)
        write_i64_le(out, header)
        write_i64_le(out, sequence)
        offset += commands.COMMAND_BODY
        while offset < end:
            write_i64_le(out, read_i64_le(frames, offset))
            offset += 8
        sequence += 1
    return out.getvalue()


def bytes_of_frames(frames: bytes, count: i64) -> i64:
    """Return how many bytes the first `count` frames of `frames` are."""
    size: i64 = len(frames)
    offset: i64 = 0
    while count > 0 and offset < size:
        offset += read_i64_le(frames, offset) & 0x7FFFFFFF
        count -= 1
    return offset
