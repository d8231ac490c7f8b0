"""The key registrations and approvals in a log: each must be signed by the wallet that it names."""

from collections.abc import Iterable

from quorumbook.node.audit.logged_frames import frames_of
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.wallet.registration import read_registration
from quorumbook.node.wallet.signed_frames import SIZES, is_authorised


def check_registrations(entries: Iterable[JournalEntry]) -> list[str]:
    """Return a finding for each key registration or approval that the wallet has not signed."""
    return [
        f"entry {entry.index} says of a key what {read_registration(frame).owner.hex()} "
        "has not signed"
        for entry in entries
        for kind, size in SIZES.items()
        for frame in frames_of(entry, kind, size)
        if not is_authorised(frame)
    ]
