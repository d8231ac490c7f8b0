"""A settler's batches for version 3 of the vault, one file each.

The nodes delete a batch's pieces when it is posted. If the chain then drops the batch, these files
are its only copies. Files of final batches only make a start faster.
"""

from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.services.settlement.settler.checked_files import read_checked, write_checked
from quorumbook.cluster.services.settlement.state_tree.root_ledger import Inbox, SealedBatch

_SUFFIX: Final = ".batch"


class SavedBatch(msgspec.Struct, frozen=True):
    """A batch as it is stored on disk.

    A settler can restart from it if the batch publishes the whole state, or if `state` is set. In
    both cases, `inbox` is set too.
    """

    batch: SealedBatch
    inbox: Inbox | None = None
    state: bytes | None = None
    """A dump of the state after the batch."""


class BatchFiles:
    """The folder of batches from which a settler rebuilds its state after a restart.

    It keeps the newest batch that is final on the chain and has a full state, and all later ones.
    """

    def __init__(self, folder: Path) -> None:
        """Use a folder, which is created with the first file."""
        self.folder: Final = folder

    def save(self, saved: SavedBatch) -> None:
        """Write a batch so that it survives a power loss. Raises OSError."""
        make_folder(self.folder)
        write_checked(self._file(saved.batch.header.sequence), saved)

    def load(self, sequence: int) -> SavedBatch | None:
        """Return a batch; None if its file is missing, damaged or unreadable."""
        return read_checked(self._file(sequence), SavedBatch)

    def delete_before(self, sequence: int) -> None:
        """Delete older batches, and drafts of them that a killed settler has left."""
        for file in self.folder.glob(f"*{_SUFFIX}*"):
            number = file.name.partition(_SUFFIX)[0].rpartition(".")[2]
            if number.isdecimal() and int(number) < sequence:
                file.unlink(missing_ok=True)

    def _file(self, sequence: int) -> Path:
        return self.folder / f"{sequence:010}{_SUFFIX}"
