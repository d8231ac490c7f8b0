"""A settler's batches for version 3 of the vault, one file each.

The nodes delete a batch's pieces when it is posted. If the chain then drops the batch, these files
are its only copies. Files of final batches only make a start faster.
"""

from pathlib import Path
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.cluster.local.secret_files import make_folder, replace
from quorumbook.cluster.settlement.state_tree.root_ledger import Inbox, SealedBatch

_CHECKSUM_SIZE: Final = 32
_SUFFIX: Final = ".batch"


class SavedBatch(msgspec.Struct, frozen=True):
    """A batch. A whole state comes with its inbox, so that a start need not read every entry."""

    batch: SealedBatch
    inbox: Inbox | None = None


class BatchFiles:
    """The folder with the batches since the last final whole state."""

    def __init__(self, folder: Path) -> None:
        """Use a folder, which is created with the first file."""
        self.folder: Final = folder

    def save(self, saved: SavedBatch) -> None:
        """Write a batch so that it survives a power loss. Raises OSError."""
        content = msgspec.msgpack.encode(saved)
        make_folder(self.folder)
        replace(self._file(saved.batch.header.sequence), blake3(content).digest() + content)

    def load(self, sequence: int) -> SavedBatch | None:
        """Return a batch; None if its file is missing, damaged or unreadable."""
        try:
            whole = self._file(sequence).read_bytes()
            checksum, content = whole[:_CHECKSUM_SIZE], whole[_CHECKSUM_SIZE:]
            if blake3(content).digest() == checksum:
                return msgspec.msgpack.decode(content, type=SavedBatch)
        except (OSError, msgspec.DecodeError):
            pass
        return None

    def delete_before(self, sequence: int) -> None:
        """Delete older batches, and drafts of them that a killed settler has left."""
        for file in self.folder.glob(f"*{_SUFFIX}*"):
            number = file.name.partition(_SUFFIX)[0].rpartition(".")[2]
            if number.isdecimal() and int(number) < sequence:
                file.unlink(missing_ok=True)

    def _file(self, sequence: int) -> Path:
        return self.folder / f"{sequence:010}{_SUFFIX}"
