"""The functions of `librt.strings` that the protocol uses, for a client that is not compiled."""

from struct import Struct, error

_I16, _I32, _I64 = Struct("<h"), Struct("<i"), Struct("<q")


class BytesWriter(bytearray):
    """Bytes that grow."""

    write = bytearray.extend

    def getvalue(self) -> bytes:
        """Return all bytes so far."""
        return bytes(self)

    def truncate(self, size: int) -> None:
        """Keep the first `size` bytes."""
        del self[size:]


def write_i16_le(out: BytesWriter, number: int) -> None:
    """Append two bytes."""
    out += _I16.pack(number)


def write_i32_le(out: BytesWriter, number: int) -> None:
    """Append four bytes."""
    out += _I32.pack(number)


def write_i64_le(out: BytesWriter, number: int) -> None:
    """Append eight bytes."""
    out += _I64.pack(number)


def read_i16_le(source: bytes, index: int) -> int:
    """Return the number in two bytes; IndexError if they are not there."""
    return _read(_I16, source, index)


def read_i32_le(source: bytes, index: int) -> int:
    """Return the number in four bytes; IndexError if they are not there."""
    return _read(_I32, source, index)


def read_i64_le(source: bytes, index: int) -> int:
    """Return the number in eight bytes; IndexError if they are not there."""
    return _read(_I64, source, index)


def _read(layout: Struct, source: bytes, index: int) -> int:
    if index < 0:  # `unpack_from` would count from the end.
        raise IndexError(index)
    try:
        number: int = layout.unpack_from(source, index)[0]
    except error as beyond_the_end:
        raise IndexError(index) from beyond_the_end
    return number
