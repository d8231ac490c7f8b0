"""The attestations in a log, verified: each must be signed by the key that it names.

The gateway checks the same with code of its own: an audit must not share its mistakes.
"""

from collections.abc import Iterable

from nacl.exceptions import BadSignatureError
from nacl.signing import VerifyKey

from quorumbook.node.audit.logged_frames import frames_of
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.commands import ATTEST, ATTEST_PUBLIC_KEY, ATTEST_SIGNATURE, ATTEST_SIZE
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.protocol.attestation import attestation_statement


def is_signed(cluster_id: bytes, frame: bytes) -> bool:
    """Return whether the key in an ATTEST frame has signed it for this cluster."""
    key = frame[ATTEST_PUBLIC_KEY : ATTEST_PUBLIC_KEY + PUBLIC_KEY_SIZE]
    try:
        VerifyKey(key).verify(attestation_statement(cluster_id, frame), frame[ATTEST_SIGNATURE:])
    except BadSignatureError, ValueError:
        return False
    return True


def check_attestations(cluster_id: bytes, entries: Iterable[JournalEntry]) -> list[str]:
    """Return a finding for each attestation without a valid signature."""
    findings = []
    for entry in entries:
        for frame in frames_of(entry, ATTEST, ATTEST_SIZE):
            if not is_signed(cluster_id, frame):
                key = frame[ATTEST_PUBLIC_KEY : ATTEST_PUBLIC_KEY + PUBLIC_KEY_SIZE]
                findings.append(
                    f"entry {entry.index} holds an attestation that {key.hex()} has not signed"
                )
    return findings
