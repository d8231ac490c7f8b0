"""Splits concatenated frames into single frames or log records."""


def split_frames(data: bytes) -> list[bytes]:
    """Return the frames in `data`."""
    frames, offset = [], 0
    while offset < len(data):
        end = offset + int.from_bytes(data[offset : offset + 4], "little")
        frames.append(data[offset:end])
        offset = end
    return frames


def records_of(session: int, data: bytes) -> list[bytes]:
    """Return the commands in `data` as records of a session."""
    return [session.to_bytes(8, "little") + frame for frame in split_frames(data)]
