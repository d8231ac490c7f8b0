"""The hash of a market's rules, and the key under which a market or an event is created."""

import hashlib
import unicodedata

from quorumbook.node.domain.identifiers import RULES_HASH_SIZE


def rules_hash(text: str) -> bytes:
    """Return the SHA-256 of a market's rules in UTF-8; 32 zero bytes if there are none.

    Line ends, white space around the text and the encoding of accents make no difference.
    """
    plain = unicodedata.normalize("NFC", text).replace("\r\n", "\n").replace("\r", "\n").strip()
    return hashlib.sha256(plain.encode()).digest() if plain else bytes(RULES_HASH_SIZE)


class KeyWithDetail(str):  # noqa: SLOT000 - a text cannot have slots
    """A key whose last 32 bits in the log stand for a detail. The others are those of its text."""

    detail = ""


def key_number(key: str) -> int:
    """Return the 63 bits that stand for a key in the log: the first ones of its SHA-256."""
    if isinstance(key, KeyWithDetail):
        return key_number(str(key)) >> 32 << 32 | key_number(f"{key}\n{key.detail}") >> 31
    return int.from_bytes(hashlib.sha256(key.encode()).digest()[:8], "big") >> 1 or 1
