"""An independent copy of the rules by which release 0.1.0 reads a journal.

Newer journals must pass them, so that a node can be downgraded. Do not change this file together
with the journal.
"""

import struct
from collections.abc import Mapping

import google_crc32c

_SEGMENT = struct.Struct("<8sIIQQQQQI")
_RECORD = struct.Struct("<IIIBBHQQQ")
_MAGIC = 0x4C4A4251
_ENTRY = 1


def _record(data: bytes, offset: int, nonce: int) -> tuple[int, int, int, int, int] | None:
    """Return kind, flags, flush, index and end of a record; None if it is not intact."""
    if offset + _RECORD.size > len(data):
        return None
    magic, crc, length, kind, flags, _zero, flush, index, _term = _RECORD.unpack_from(data, offset)
    end = offset + _RECORD.size + length
    if magic != _MAGIC or end > len(data):
        return None
    if google_crc32c.extend(nonce, data[offset + 8 : end]) != crc:
        return None
    return kind, flags, flush, index, end


def entries_read_by_the_release(segments: Mapping[str, bytes]) -> list[int]:
    """Return the indexes of all entries in `segments`. Fail if the release would refuse them.

    Supports only journals that were never truncated.
    """
    found = []
    expected = None
    names = sorted(segments)
    for name in names:
        data = segments[name]
        if name == names[-1] and len(data) <= _SEGMENT.size:
            break  # The last segment has no records yet.
        _magic, _number, nonce, first, *_rest = _SEGMENT.unpack_from(data)
        assert expected in {None, first}, f"{name} starts at flush {first}, not {expected}"
        offset, expected = _SEGMENT.size, first
        while offset < len(data):
            record = _record(data, offset, nonce)
            if record is None:
                assert name == names[-1], f"{name}: a record fails its checksum at {offset}"
                later = [_record(data, place, nonce) for place in range(offset + 1, len(data))]
                assert all(one is None or one[2] <= expected for one in later), f"{name}: a hole"
                break
            kind, flags, flush, index, offset = record
            assert flush == expected
            expected += flags & 1
            if kind == _ENTRY:
                found.append(index)
    return found
