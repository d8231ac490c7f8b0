"""Tells the statements of a restored cluster from those about the history that it has discarded.

Both are signed with the same keys for the same genesis. So each restore has a number, its time in
nanoseconds, and statements name it. It is 0 in a cluster that was never restored.
"""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from quorumbook.node.confirmation.statement import WITNESSES

FILE: Final = "restore.txt"
"""In the folder of a node that a restore has written."""
_LINE: Final = re.compile(rb"^# Restore ([0-9]{1,19})\b", re.MULTILINE)


def restore_line(restore: int) -> bytes:
    """Return the line for that file and for `replicas.txt`, where older versions skip it."""
    return b"# Restore %d: older statements do not count.\n" % restore if restore else b""


def restore_in(content: bytes) -> int:
    """Return the number in such a file, or 0."""
    return max(map(int, _LINE.findall(content)), default=0)


def read_restore(file: Path) -> int:
    """Return the number in a file; 0 without the file. Raises OSError."""
    return restore_in(file.read_bytes()) if file.exists() else 0


def newest_restore(known: int, of_replicas: Iterable[int]) -> int:
    """Return the newest restore that two replicas name, if it is after `known`. One is honest."""
    named = list(of_replicas)
    return max([known, *(one for one in named if named.count(one) >= WITNESSES)])
