"""What a resolver signs: one byte string that fits this cluster, market, round and outcome."""

from typing import Final

from blake3 import blake3

from quorumbook.node.domain import commands
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.protocol.signatures import is_signed_by

ATTESTATION_DOMAIN: Final = b"quorumbook attestation\x00\x00"
ATTESTATION_STATEMENT_SIZE: Final = 120


def attestation_statement(cluster_id: bytes, frame: bytes) -> bytes:
    """Return the bytes that the key in an ATTEST frame signs with Ed25519.

    The domain (24 bytes), the cluster id of the genesis (16), and the frame from its market up to
    its signature: market i32, round i32, price i32, reserved i32, evidence (32), public key (32).
    An ATTEST_WITH_TERMS adds its digest (32).
    """
    said = frame[commands.ATTEST_MARKET : commands.ATTEST_SIGNATURE]
    return ATTESTATION_DOMAIN + cluster_id + said + frame[commands.ATTEST_SIZE :]


def terms_digest(
    event: bytes, name: bytes, rules_hash: bytes, key: int, closed_at_ns: int
) -> bytes:
    """Return what tells a closed market from every other one that could have its number."""
    numbers = key.to_bytes(8, "little") + closed_at_ns.to_bytes(8, "little")
    names = event.ljust(NAME_SIZE, b"\0") + name.ljust(NAME_SIZE, b"\0")
    return blake3(names + rules_hash + numbers).digest()


def is_attested(cluster_id: bytes, frame: bytes) -> bool:
    """Return whether the key in an ATTEST frame has signed it for this cluster."""
    key = frame[commands.ATTEST_PUBLIC_KEY : commands.ATTEST_SIGNATURE]
    signature = frame[commands.ATTEST_SIGNATURE : commands.ATTEST_SIZE]
    return is_signed_by(key, attestation_statement(cluster_id, frame), signature)
