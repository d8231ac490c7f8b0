"""The number by which people name a command that waits for votes."""

from blake3 import blake3


def id_of(kind: int, body: bytes) -> int:
    """Return 63 bits of the hash of a command's type and body."""
    digest = blake3(bytes([kind]) + body).digest()
    return int.from_bytes(digest[:8], "big") & 0x7FFFFFFFFFFFFFFF
