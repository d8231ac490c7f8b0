"""Command frames that wait to be sent, numbered as they are written."""

from librt.strings import BytesWriter, write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i16, i32, i64


def as_i32(value: i64) -> i32:
    """Return `value` for a field of 32 bits, which would keep only a part of a larger number.

    Raises ValueError when it does not fit.
    """
    if not -0x8000_0000 <= value <= 0x7FFF_FFFF:
        raise ValueError(f"{value} is too large or too small: the field has 32 bits")
    return i32(value)


def as_i16(value: i64) -> i16:
    """Return `value` for a field of 16 bits. Raises ValueError when it does not fit."""
    if not -0x8000 <= value <= 0x7FFF:
        raise ValueError(f"{value} is too large or too small: the field has 16 bits")
    return i16(value)


class FrameBuffer:
    """A buffer of command frames with consecutive sequences, oldest first.

    `take` returns the frames written since the last call. `next_sequence` is that of the next
    command.
    """

    def __init__(self, next_sequence: i64) -> None:
        """Start empty; the first command gets `next_sequence`."""
        self.next_sequence: i64 = next_sequence
        self.count: i64 = 0
        # The approval under which a broker's next commands are executed.
        self.slot: i64 = 0
        self._out: BytesWriter = BytesWriter()

    def take(self) -> bytes:
        """Return the buffered frames and clear the buffer; `count` is 0 afterwards."""
        frames = self._out.getvalue()
        self._out.truncate(0)
        self.count = 0
        return frames

    def _begin(self, size: i64, kind: i64) -> BytesWriter:
        out = self._out
        write_i32_le(out, i32(size))
        write_i16_le(out, i16(kind))
        write_i16_le(out, i16(self.slot))
        write_i64_le(out, self.next_sequence)
        self.next_sequence += 1
        self.count += 1
        return out
