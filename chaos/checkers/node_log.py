"""A hash of each log entry of a stopped node, to compare logs."""

from array import array
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from quorumbook.chaos.checkers.finding import AGREEMENT, SOUND, Findings
from quorumbook.node.audit.directory import NodeData, open_node
from quorumbook.node.audit.verify import UNREADABLE


class NodeLog(NamedTuple):
    """The first and last index of a node's log, and a hash for each entry in between.

    `start_index` is 0 or the snapshot's index, after which a replay starts. `first_index` is the
    first entry with a hash, `last_index` the end of log and snapshot.
    """

    root: Path
    genesis: bytes
    start_index: int
    snapshot_index: int
    first_index: int
    last_index: int
    last_term: int
    committed: int
    hashes: array[int]

    @property
    def name(self) -> str:
        """Return the name of the node in findings."""
        return str(self.root)


@contextmanager
def opened(root: Path) -> Iterator[NodeData]:
    """Open the node's data at `root`, checked for damage.

    Raises one of node.audit.verify.UNREADABLE if it is damaged or missing.
    """
    with TemporaryDirectory(prefix="quorumbook-judge-") as scratch:
        yield open_node(root, Path(scratch))


def read_node_logs(roots: Sequence[Path], findings: Findings) -> list[NodeLog]:
    """Return the logs of all nodes that can be read; one that cannot is a finding."""
    logs = []
    for root in roots:
        try:
            with opened(root) as node:
                logs.append(_reduce(node))
        except UNREADABLE as error:
            findings.add(SOUND, f"{root}: {error}")
    findings.add_checked("nodes", len(logs))
    findings.add_checked("log entries", sum(len(log.hashes) for log in logs))
    if len({log.genesis for log in logs}) > 1:
        findings.add(SOUND, "the nodes are of different clusters: their genesis differs")
        return []
    return logs


def agreed_index(one: NodeLog, other: NodeLog, committed: int, findings: Findings) -> int:
    """Return the index up to which both logs are equal; a committed difference is a finding.

    Where only a snapshot covers an index, nothing can be compared here. Its digests are compared
    when the logs are replayed.
    """
    if one is other:
        return one.last_index
    first = max(one.first_index, other.first_index)
    last = min(one.last_index, other.last_index)
    for index in range(first, last + 1):
        place, other_place = index - one.first_index, index - other.first_index
        if place >= len(one.hashes) or other_place >= len(other.hashes):
            break
        if one.hashes[place] != other.hashes[other_place]:
            if index <= committed:
                findings.add(
                    AGREEMENT,
                    f"{one.name} and {other.name} hold different entries at index {index}, and "
                    f"{committed} is committed",
                )
            return index - 1
        findings.add_checked("log entries compared")
    return last


def _reduce(node: NodeData) -> NodeLog:
    entries = node.entries
    return NodeLog(
        node.root,
        node.genesis.encode(),
        node.start_index,
        node.snapshot_index,
        entries[0].index if entries else node.last_index + 1,
        node.last_index,
        max(entries[-1].term if entries else 0, node.meta.term if node.meta else 0),
        max(node.journal.commit_index, node.snapshot_index),
        # Python's own hash: 64 bits, keyed anew in every process, compared within this one.
        array("q", (hash((entry.term, entry.kind, entry.payload)) for entry in entries)),
    )
