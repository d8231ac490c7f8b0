"""Ethereum's signatures: 65 bytes of r, s and v, with a low s."""

from typing import Final

from quorumbook.config import secp256k1
from quorumbook.node.wallet.keccak import keccak

SIGNATURE_SIZE: Final = 65
V_FIRST: Final = 27
_HALF_ORDER: Final = secp256k1.ORDER // 2


class SignatureError(ValueError):
    """The bytes are not a signature that a vault or a node would accept."""


def sign(key: secp256k1.PrivateKey, digest: bytes) -> bytes:
    """Sign a digest. The same key and digest always give the same signature."""
    signature = secp256k1.sign(key.secret, digest)
    return signature[:64] + bytes([signature[64] + V_FIRST])


def signer(digest: bytes, signature: bytes) -> bytes:
    """Return the 20-byte address that has signed the digest; raises SignatureError."""
    if len(signature) != SIGNATURE_SIZE or signature[64] - V_FIRST not in {0, 1}:
        raise SignatureError("a signature has 65 bytes, the last 27 or 28")
    if int.from_bytes(signature[32:64], "big") > _HALF_ORDER:
        raise SignatureError("of the two forms of a signature only that with the low s counts")
    try:
        key = secp256k1.recover(digest, signature[:64] + bytes([signature[64] - V_FIRST]))
    except ValueError as error:
        raise SignatureError("no key can have made this signature") from error
    return address_of(key)


def address_of(key: bytes) -> bytes:
    """Return the 20-byte address of an uncompressed public key."""
    return keccak(key[1:])[12:]
