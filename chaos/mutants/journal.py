"""Planted bugs of the journal."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

JOURNAL: Final = (
    Mutant(
        "no-fdatasync",
        "flushes are written and never synced",
        "node/consensus/journal/journal_files.py",
        "        self._files.write(descriptor, parts)\n        self._files.sync_data(descriptor)\n",
        "        self._files.write(descriptor, parts)\n",
        breaks=("failures of disks are noticed",),
    ),
    Mutant(
        "sync-error-ignored",
        "a flush whose sync has failed counts as durable",
        "node/consensus/journal/journal_files.py",
        "        self._files.sync_data(descriptor)\n"
        "        self._written += sum(map(len, parts))\n",
        "        try:\n"
        "            self._files.sync_data(descriptor)\n"
        "        except OSError:\n"
        "            pass\n"
        "        self._written += sum(map(len, parts))\n",
        breaks=("failures of disks are noticed",),
        options=("--faults", "sync-error,restart,kill-leader"),
    ),
    Mutant(
        "no-directory-sync",
        "the name of a new segment is not made durable",
        "node/consensus/journal/journal_files.py",
        "        self._files.sync_data(descriptor)\n"
        "        self._files.sync_directory(self._directory)\n"
        "        self._mark(header.number)\n",
        "        self._files.sync_data(descriptor)\n",
        breaks=("failures of disks are noticed",),
    ),
    Mutant(
        "name-error-ignored",
        "a segment whose name may not be durable is used all the same",
        "node/consensus/journal/journal_files.py",
        "        self._files.sync_data(descriptor)\n"
        "        self._files.sync_directory(self._directory)\n"
        "        self._mark(header.number)\n",
        "        self._files.sync_data(descriptor)\n"
        "        try:\n"
        "            self._files.sync_directory(self._directory)\n"
        "            self._mark(header.number)\n"
        "        except OSError:\n"
        "            pass\n",
        breaks=("failures of disks are noticed",),
        options=("--faults", "sync-error,restart,kill-leader"),
    ),
    Mutant(
        "last-flush-not-hardened",
        "what a killed process wrote and did not sync counts as durable",
        "node/consensus/journal/journal.py",
        "            _harden(files, *recovered.last_flush_at)\n",
        "            pass\n",
        breaks=("failures of disks are noticed", "promises are durable", "durable on a quorum"),
        options=("--faults", "bounce,kill,power-loss,restart,power-loss-everywhere,kill-leader"),
    ),
    Mutant(
        "truncation-not-recorded",
        "a cut of the log is made in memory only",
        "node/consensus/journal/journal.py",
        "        self._record(Record(TRUNCATE, index, 0))\n",
        "",
        breaks=("promises are durable", "nodes start"),
        options=("--faults", "isolate-leader,bounce,kill-leader,restart,reset"),
    ),
    Mutant(
        "segments-removed-too-early",
        "segments go although the base after them is not durable yet",
        "node/consensus/journal/journal.py",
        "self._segments[0].max_index < self._durable[0]:",
        "self._segments[0].max_index < self.last_index:",
        breaks=(
            "durable on a quorum",
            "promises are durable",
            "nodes start",
            "no node contradicts itself",
        ),
    ),
    Mutant(
        "checksums-not-checked",
        "a record is taken as it stands",
        "node/consensus/journal/journal_record.py",
        "    if google_crc32c.extend(found, payload) != crc:\n        return None\n",
        "    del found, crc\n",
        breaks=("failures of disks are noticed",),
    ),
    Mutant(
        "damage-read-as-torn-tail",
        "a record that cannot be read ends the log, whatever stands behind it",
        "node/consensus/journal/journal_segment.py",
        "            if stored is not None and stored.flush > self._flush:\n",
        "            if stored is not None and stored.flush > self._flush + (1 << 60):\n",
        breaks=("failures of disks are noticed",),
    ),
    Mutant(
        "cut-before-snapshot-is-durable",
        "the log lets go of what the snapshot has not made durable yet",
        "node/assembly.py",
        "        index = snapshot.log_index\n        term = self.replica.term_at(index)\n",
        "        index = snapshot.log_index\n        term = self.replica.term_at(index)\n"
        "        self.replica.guard._timing = __import__('dataclasses').replace(\n"
        "            self.replica.guard._timing, margin_bytes=0)\n"
        "        self.replica.snapshot_committed(index)\n",
        breaks=("durable on a quorum", "nodes start", "no node contradicts itself"),
        options=("--faults", "bounce,power-loss,restart,power-loss-everywhere"),
    ),
    Mutant(
        "torn-tail-kept",
        "what a power loss left of a flush stays in the file, and records follow elsewhere",
        "node/consensus/journal/journal.py",
        "            files.truncate(*recovered.torn)\n",
        "            pass\n",
        breaks=("nodes start",),
        options=("--faults", "power-loss,power-loss-leader,bounce,restart,slow-disk"),
    ),
    Mutant(
        "mark-not-written",
        "nothing says that a segment has begun: losing the newest one goes unnoticed",
        "node/consensus/journal/journal_files.py",
        "        self._mark(header.number)\n",
        "",
        breaks=("failures of disks are noticed",),
    ),
    Mutant(
        "truncation-not-noticed",
        "a journal that ends before its synced position is taken for a torn write",
        "node/consensus/journal_check.py",
        "    marker.set_truncated()\n",
        "",
        breaks=("failures of disks are noticed",),
        options=("--faults", "journal-truncation,restart"),
    ),
    Mutant(
        "doubtful-votes-count",
        "the vote of a node whose journal was truncated counts like any other",
        "node/consensus/raft/raft_guard.py",
        "            is_in_doubt=lambda: self.recovery.active,\n",
        "            is_in_doubt=lambda: False,\n",
        breaks=("leaders know all", "no node contradicts itself"),
        options=("--faults", "majority-truncation,restart"),
    ),
    Mutant(
        "reset-not-recorded",
        "the journal does not say that a snapshot took the place of its entries",
        "node/consensus/journal/journal.py",
        "        self._record(Record(RESET, index, term))\n",
        "",
        breaks=("promises are durable", "nodes start"),
    ),
    Mutant(
        "flush-covers-what-came-later",
        "records taken while a flush ran count as durable with it",
        "node/consensus/journal/journal.py",
        "        self.synced_position = flush.position\n",
        "        self.synced_position = self.position\n",
        breaks=("promises are durable", "no node contradicts itself"),
    ),
    Mutant(
        "overwritten-entries-count-as-durable",
        "an entry that replaces a durable one counts as durable at once",
        "node/consensus/journal/journal.py",
        "        self.synced_index = min(self.synced_index, index)\n",
        "",
        breaks=("promises are durable", "durable on a quorum", "no node contradicts itself"),
        options=("--faults", "isolate-leader,isolate,slow-disk,kill-leader,restart"),
    ),
)
