"""Signing as the vault's replicas do, and the quorum that it counts."""

from coincurve import PrivateKey

from quorumbook.cluster.chain.vault_chain import RefusedError
from quorumbook.node.wallet.signature import (
    SIGNATURE_SIZE,
    V_FIRST,
    SignatureError,
    address_of,
    signer,
)

__all__ = ["SIGNATURE_SIZE", "SignatureError", "address", "check_quorum", "sign", "signer"]


def address(key: PrivateKey) -> bytes:
    """Return the 20 bytes that a key signs as."""
    return address_of(key.public_key)


def sign(key: PrivateKey, digest: bytes) -> bytes:
    """Sign a digest; the same key and digest give the same signature."""
    signature = key.sign_recoverable(digest, hasher=None)
    return signature[:64] + bytes([signature[64] + V_FIRST])


def check_quorum(
    digest: bytes, signatures: bytes, threshold: int, signers: tuple[bytes, ...]
) -> None:
    """Raise an error unless exactly `threshold` of `signers` have signed, in ascending order."""
    if len(signatures) != threshold * SIGNATURE_SIZE:
        raise RefusedError("BadQuorum")
    last = bytes(20)
    for start in range(0, len(signatures), SIGNATURE_SIZE):
        try:
            found = signer(digest, signatures[start : start + SIGNATURE_SIZE])
        except SignatureError as error:
            raise RefusedError("BadQuorum") from error
        if found <= last or found not in signers:
            raise RefusedError("BadQuorum")
        last = found
