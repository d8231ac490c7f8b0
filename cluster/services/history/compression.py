"""Compresses events for the table of the log. Clients read them with `unpack_frames`."""

from isal import isal_zlib


def pack_frames(frames: bytes) -> bytes:
    """Return events in zlib's format. Python's own zlib would take a sixth of a recorder's time."""
    return isal_zlib.compress(frames, 2)
