"""Cuts a batch's data into chunks that each fit into a transaction, and joins them again."""

from collections.abc import Sequence
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.cluster.services.settlement.state_tree.difference import DataError

CHUNK_MAX: Final = 90_000
"""Bytes, with the header. A transaction on Arbitrum One may have 95,000."""
_FORMAT: Final = 1
_FORMAT_WITH_FALLBACKS: Final = 2
"""Only for data that has fallback prices, so that released programs still read older vaults."""
_FORMATS: Final = (_FORMAT, _FORMAT_WITH_FALLBACKS)
_DIFFERENCE: Final = 0
_WHOLE_STATE: Final = 1
_HEADER: Final = Struct(">BBQII")
"""Format, kind, batch, the chunk's index, and the number of chunks."""
_ROOM: Final = CHUNK_MAX - _HEADER.size


class Body(NamedTuple):
    """The data of one batch, without the headers of its chunks."""

    sequence: int
    is_whole: bool
    content: bytes
    has_fallbacks: bool = False


def cut(body: Body) -> list[bytes]:
    """Return the chunks of a body. All but the last are full."""
    kind = _WHOLE_STATE if body.is_whole else _DIFFERENCE
    version = _FORMAT_WITH_FALLBACKS if body.has_fallbacks else _FORMAT
    starts = range(0, len(body.content), _ROOM)
    return [
        _HEADER.pack(version, kind, body.sequence, index, len(starts))
        + body.content[start : start + _ROOM]
        for index, start in enumerate(starts)
    ]


def join(chunks: Sequence[bytes]) -> Body:
    """Return the body of a batch's chunks. Raises DataError unless `cut` would return them."""
    if not chunks:
        raise DataError("a batch has no chunks")
    version, kind, sequence, _, count = _header(chunks[0], 0)
    if count != len(chunks):
        raise DataError(f"batch {sequence} has {count} chunks, but {len(chunks)} were given")
    for place, chunk in enumerate(chunks):
        its_version, its_kind, its_sequence, index, its_count = _header(chunk, place)
        if (its_version, its_kind, its_sequence, its_count) != (version, kind, sequence, count):
            raise DataError(f"chunk {place} belongs to other data than chunk 0 of batch {sequence}")
        if index != place:
            raise DataError(f"chunk {index} of batch {sequence} is in the place of chunk {place}")
        if place < count - 1 and len(chunk) != CHUNK_MAX:
            raise DataError(f"chunk {place} of batch {sequence} is neither full nor the last")
    content = b"".join(chunk[_HEADER.size :] for chunk in chunks)
    return Body(sequence, kind == _WHOLE_STATE, content, version == _FORMAT_WITH_FALLBACKS)


def is_whole_state(chunks: Sequence[bytes]) -> bool:
    """Return whether a batch's chunks claim to be a whole state. They may still be malformed."""
    starts = tuple(bytes((version, _WHOLE_STATE)) for version in _FORMATS)
    return bool(chunks) and chunks[0].startswith(starts)


def _header(chunk: bytes, place: int) -> tuple[int, int, int, int, int]:
    if not _HEADER.size < len(chunk) <= CHUNK_MAX:
        sizes = f"{_HEADER.size + 1} to {CHUNK_MAX}"
        raise DataError(f"chunk {place} has {len(chunk)} bytes instead of {sizes}")
    version, kind, sequence, index, count = _HEADER.unpack_from(chunk)
    if version not in _FORMATS:
        raise DataError(f"chunk {place} has the unknown format {version}")
    if kind not in {_DIFFERENCE, _WHOLE_STATE}:
        raise DataError(f"chunk {place} is of the unknown kind {kind}")
    return version, kind, sequence, index, count
