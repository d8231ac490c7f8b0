"""A node whose journal skips fdatasync. The power-loss test must detect this.

Run as `python -m quorumbook.chaos.disks.without_fdatasync --config node.toml`. It is the product
as it is, but fdatasync of a journal's records returns at once. The sync after a segment's header
is left in place: without it a node refuses to start, and nobody sees what was lost.
"""

import os
import runpy
from typing import Final

from quorumbook.chaos.disks.journal_layout import SEGMENT_HEADER_BYTES
from quorumbook.node.consensus.journal import kernel_disk

_fdatasync: Final = os.fdatasync


def sync_all_but_records(descriptor: int) -> None:
    """Sync, unless the descriptor is that of a journal segment with records."""
    path = os.readlink(f"/proc/self/fd/{descriptor}")  # noqa: PTH115 - no file of ours
    if path.endswith(".journal") and os.fstat(descriptor).st_size > SEGMENT_HEADER_BYTES:
        return
    _fdatasync(descriptor)


def no_kernel_sync() -> None:
    """Refuse to sync in the kernel, so that the journal calls fdatasync for all its flushes."""
    raise OSError("all syncs go through fdatasync here")


if __name__ == "__main__":
    kernel_disk.KernelSync = no_kernel_sync  # type: ignore[assignment,attr-defined]
    os.fdatasync = sync_all_but_records  # type: ignore[assignment]
    runpy.run_module("quorumbook.node", run_name="__main__", alter_sys=True)
