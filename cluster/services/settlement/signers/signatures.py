"""Signing as the vault's replicas do, and the quorum that it counts."""

from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.node.wallet.signature import (
    SIGNATURE_SIZE,
    SignatureError,
    address_of,
    sign,
    signer,
)

__all__ = ["SIGNATURE_SIZE", "SignatureError", "address", "check_quorum", "sign", "signer"]


def address(key: PrivateKey) -> bytes:
    """Return the 20 bytes that a key signs as."""
    return address_of(key.public_key)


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
