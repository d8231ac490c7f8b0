"""A simulated settler's folder of batches, which outlives the settler's process."""

from pathlib import Path

from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles, SavedBatch


class SimulatedBatchFiles(BatchFiles):
    """Keeps batches in memory."""

    def __init__(self) -> None:
        """Start without any batch."""
        super().__init__(Path("/settler/batches"))
        self.saved: dict[int, SavedBatch] = {}

    def save(self, saved: SavedBatch) -> None:
        """Keep a batch."""
        self.saved[saved.batch.header.sequence] = saved

    def load(self, sequence: int) -> SavedBatch | None:
        """Return a batch, if it is there."""
        return self.saved.get(sequence)

    def delete_before(self, sequence: int) -> None:
        """Delete older batches."""
        self.saved = {number: one for number, one in self.saved.items() if number >= sequence}
