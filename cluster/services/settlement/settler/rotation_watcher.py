"""Raises an alarm while new signers wait that the operator has not announced.

A thief with a quorum's keys need not settle a batch. A proposal of other keys is in force a day
later, and the operators' keys count for nothing from then on.
"""

from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import Chain
from quorumbook.cluster.services.settlement.alarms import UnannouncedKeysAlarm


def announce(file: Path, digest: bytes) -> None:
    """Add the digest of a proposal to a settler's announcements. Raises OSError.

    The digest covers the proposal's number, so an announcement is good for one proposal only.
    """
    with file.open("a", encoding="ascii") as announcements:
        announcements.write(f"{digest.hex()}\n")


class RotationWatcher:
    """Compares the proposal that waits in the vault with the announced ones."""

    def __init__(self, chain: Chain, announcements: Path | None) -> None:
        """Read `announcements` at each check, so that a new one needs no restart."""
        self._chain: Final = chain
        self._announcements: Final = announcements

    async def step(self) -> None:
        """Check once. Raises UnannouncedKeysAlarm, ChainError."""
        proposal = await self._chain.proposed_keys()
        if proposal is None:
            return
        announced, problem = b"", ""
        try:
            if self._announcements is not None:
                announced = self._announcements.read_bytes()
        except FileNotFoundError:
            pass
        except OSError as error:
            problem = f"{self._announcements} cannot be read: {error.strerror}"
        if proposal.digest.hex().encode() not in announced.split():
            raise UnannouncedKeysAlarm(proposal.signers, proposal.ready_at, problem)
