"""Checks a whole run: the clients' histories against the nodes' data.

Nodes are read one after the other and histories streamed, so that millions of operations fit into
memory: about 100 bytes an operation and 8 an entry of each node's log, besides one node's journal.
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.chaos.checkers.acknowledgement import AcknowledgementCheck
from quorumbook.chaos.checkers.answers import AnswerCheck
from quorumbook.chaos.checkers.conservation import check_state
from quorumbook.chaos.checkers.execution_table import NEVER, ExecutionTable
from quorumbook.chaos.checkers.finding import (
    AGREEMENT,
    ALTERED,
    ANSWERED,
    CONSERVED,
    DURABLE,
    GAPLESS,
    LOST,
    REAL_TIME,
    SESSION_ORDER,
    SOUND,
    TWICE,
    Finding,
    Findings,
)
from quorumbook.chaos.checkers.gaplessness import StreamCheck
from quorumbook.chaos.checkers.log_event import events_of
from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.checkers.node_log import NodeLog, agreed_index, opened, read_node_logs
from quorumbook.chaos.checkers.retry_effect import RetryEffect
from quorumbook.chaos.checkers.sequence_order import conclude
from quorumbook.chaos.checkers.window import ask_again
from quorumbook.chaos.history import Operation, read_history
from quorumbook.chaos.report.run_report import Operations
from quorumbook.node.audit.directory import NodeData
from quorumbook.node.audit.replay import COMMANDS_KIND, Replay, StateDigests
from quorumbook.node.audit.verify import UNREPLAYABLE
from quorumbook.node.domain.genesis import Genesis

_CONSERVATION_CHECKS: Final = 8
"""States checked on the way; each walks over every account and order."""

_LOOKED_AT: Final = {
    LOST: ("acknowledged", "rejected"),
    ALTERED: ("acknowledged", "rejected"),
    TWICE: ("executed", "retries in the log"),
    REAL_TIME: ("ordered in real time",),
    SESSION_ORDER: ("executed",),
    DURABLE: ("acknowledged", "rejected"),
    AGREEMENT: ("log entries compared", "digests compared"),
    CONSERVED: ("states conserved",),
    GAPLESS: ("events followed",),
    SOUND: ("nodes",),
    ANSWERED: ("answers compared",),
}


class Judgement(NamedTuple):
    """All findings of a run, and counts of what was checked."""

    findings: list[Finding]
    """The first fifty of each invariant; `found` has all of them counted."""
    found: dict[str, int]
    counts: dict[str, int]

    @property
    def ok(self) -> bool:
        """Return whether everything held, and something was checked."""
        return not self.found

    @property
    def operations(self) -> Operations:
        """Return the counts as a report has them."""
        return Operations(
            acknowledged=self.counts.get("acknowledged", 0),
            rejected=self.counts.get("rejected", 0),
            unknown=self.counts.get("unknown", 0),
            reads=self.counts.get("reads", 0),
            lost=self.found.get(LOST, 0),
            duplicated=self.found.get(TWICE, 0),
            altered=self.found.get(ALTERED, 0),
            diverged=self.found.get(AGREEMENT, 0),
        )

    @property
    def checks(self) -> dict[str, int]:
        """Return how often each invariant was checked."""
        return {
            invariant: sum(self.counts.get(kind, 0) for kind in kinds)
            for invariant, kinds in _LOOKED_AT.items()
            if invariant != ANSWERED or self.counts.get("reads")
        }


def judge(
    history_files: Sequence[Path],
    node_directories: Sequence[Path],
    *,
    genesis: Genesis | None = None,
    members: int | None = None,
    complete: bool = False,
) -> Judgement:
    """Check the histories in `history_files` against the data of the stopped nodes.

    `members` is the number of voters in the cluster (default: one per directory). Acknowledged
    commands must be on a majority of them. With `genesis`, the nodes must have that one. With
    `complete`, the log may not have commands of the histories' sessions that no history contains.
    Errors in the data are findings and raise nothing. Raises ValueError for an invalid line of a
    history.
    """
    findings = Findings()
    logs = read_node_logs(node_directories, findings)
    findings.expect("nodes")
    if genesis is not None and any(log.genesis != genesis.encode() for log in logs):
        findings.add(SOUND, "the nodes have another genesis than the run")
    if logs:
        voters = members if members is not None else len(node_directories)
        try:
            _Trial(logs, voters, findings).run(history_files, complete=complete)
        except UNREPLAYABLE as error:
            findings.add(SOUND, f"the replay stopped: {error}")
    return Judgement(findings.examples, findings.found, findings.counts)


def _operations(history_files: Iterable[Path]) -> Iterator[Operation]:
    for path in history_files:
        yield from read_history(path)


class _Trial:
    """One check in progress."""

    def __init__(self, logs: list[NodeLog], voters: int, findings: Findings) -> None:
        self._logs = logs
        self._majority = voters // 2 + 1
        self._findings = findings
        # The node that Raft would elect has everything that is committed.
        winner = max(logs, key=lambda log: (log.last_term, log.last_index))
        committed = min(max(log.committed for log in logs), winner.last_index)
        self._agreed = [agreed_index(log, winner, committed, findings) for log in logs]
        # Of the nodes with all of it, the one with the longest log reveals most.
        whole = [
            log
            for log, agreed in zip(logs, self._agreed, strict=True)
            if agreed == winner.last_index
        ]
        self._source = min(whole or [winner], key=lambda log: log.start_index)
        self._at_stop: dict[int, StateDigests] = {}

    def run(self, history_files: Sequence[Path], *, complete: bool) -> None:
        """Replay the log, then compare it with the histories and the other nodes."""
        with opened(self._source.root) as node:
            table = self._replay(node, history_files)
            check = AcknowledgementCheck(table)
            check.take(_operations(history_files))
            self._findings.take(conclude(check, table, self._source.last_index))
            if check.before:
                venue = LogReplay(node.genesis, node.snapshot_pages())
                self._findings.take(ask_again(check.before.values(), venue))
        self._check_recorded(table, complete=complete)
        self._check_durable(check.highest_index)
        for log in self._logs:
            if log.snapshot_index:
                self._check_snapshot(log)
        self._findings.expect("states conserved")

    def _replay(self, node: NodeData, history_files: Sequence[Path]) -> ExecutionTable:
        """Replay the log, with digests and conservation checks at the stops.

        Answers to reads are compared on the way.
        """
        pages = node.snapshot_pages() if node.start_index else None
        replay = LogReplay(node.genesis, pages)
        effect = RetryEffect(LogReplay(node.genesis, pages))
        streams = StreamCheck(from_start=pages is None)
        table = ExecutionTable(replay.index)
        answers = AnswerCheck(_operations(history_files), replay.index)
        stops = self._stops(replay.index)
        for entry in node.entries:
            while stops and stops[-1] < entry.index:
                self._stop(replay.audit, stops.pop())
            if entry.kind == COMMANDS_KIND and entry.index > replay.index:
                answers.before(entry.index, replay)
                written, events = replay.apply(entry.index, entry.payload)
                records, replies = list(records_of(entry.payload)), list(replies_of(written))
                table.feed_records(entry.index, records, replies)
                effect.feed_records(entry.index, entry.payload, records, replies, events)
                for event in events_of(events):
                    streams.take(event)
        while stops:
            self._stop(replay.audit, stops.pop())
        answers.before(self._source.last_index + 1, replay)
        self._findings.take(answers.findings)
        self._findings.take(effect.findings)
        self._findings.take(streams.findings)
        return table

    def _stops(self, start: int) -> list[int]:
        """Return where to look at the state, last first."""
        last = self._source.last_index
        step = max(1, (last - start) // _CONSERVATION_CHECKS)
        wanted = {*range(start + step, last, step), last, *self._agreed}
        wanted.update(log.snapshot_index for log in self._logs)
        return sorted((index for index in wanted if start <= index <= last), reverse=True)

    def _stop(self, replay: Replay, index: int) -> None:
        self._at_stop[index] = replay.digests()
        check_state(replay.canonical_pages(), f"at index {index}", self._findings)

    def _check_recorded(self, table: ExecutionTable, *, complete: bool) -> None:
        """Count commands of the histories' sessions that were executed and are in no history."""
        for session, rows in table.sessions.items():
            unrecorded = rows.invoked_ns.count(NEVER)
            if unrecorded == len(rows.invoked_ns):
                continue
            self._findings.add_checked("executed, in no history", unrecorded)
            if complete and unrecorded:
                sequence = rows.first + rows.invoked_ns.index(NEVER)
                self._findings.add(
                    SOUND,
                    f"session {session} has {unrecorded} commands in the log that no history "
                    f"mentions, sequence {sequence} first",
                )

    def _check_durable(self, highest: int) -> None:
        """Check that a majority of the nodes has everything that was acknowledged."""
        held = sum(agreed >= highest for agreed in self._agreed)
        if held < self._majority:
            self._findings.add(
                DURABLE,
                f"index {highest} was acknowledged, {held} nodes hold it, a majority is "
                f"{self._majority}",
            )

    def _check_snapshot(self, log: NodeLog) -> None:
        """Check that a node's snapshot equals the replayed log, and leads to the same end."""
        agreed = self._agreed[self._logs.index(log)]
        with opened(log.root) as node:
            assert node.meta is not None
            stored = StateDigests(
                node.meta.index,
                node.meta.chain_digest,
                node.meta.state_digest,
                node.meta.ledger_digest,
                node.meta.page_count,
            )
            self._compare(log, log.snapshot_index, stored, "its snapshot")
            pages = node.snapshot_pages()
            check_state(pages, f"{log.name}, its snapshot", self._findings)
            replay = Replay(node.genesis, pages)
            replay.feed(entry for entry in node.entries if entry.index <= agreed)
        if replay.venue.log_index > log.snapshot_index:
            self._compare(log, agreed, replay.digests(), "its snapshot and the log after it")

    def _compare(self, log: NodeLog, index: int, mine: StateDigests, what: str) -> None:
        reached = self._at_stop.get(index)
        if reached is None:
            self._findings.add_checked("snapshots older than the log")
            return
        self._findings.add_checked("digests compared")
        if reached != mine:
            self._findings.add(
                AGREEMENT,
                f"{log.name}: {what} came to {_show(mine)}, {self._source.name} to "
                f"{_show(reached)}",
            )


def _show(digests: StateDigests) -> str:
    return (
        f"index {digests.index} chain {digests.chain.hex()[:16]} state {digests.state.hex()[:16]} "
        f"ledger {digests.ledger.hex()[:16]} with {digests.page_count} pages"
    )
