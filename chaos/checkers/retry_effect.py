"""Checks that retries have no effect: the log must give the same state without them.

A venue that executes a retry and repeats the old reply deceives whoever compares replies. So each
retry, known by its sequence and not by its reply, is given to a session that does not exist, which
leaves every byte count of the log as it is. All events and all other replies must stay the same.
"""

from itertools import takewhile
from typing import Final

from quorumbook.chaos.checkers.finding import TWICE, Findings
from quorumbook.chaos.checkers.log_record import LogRecord, LogReply, records_of, replies_of
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.history import UNSTORED
from quorumbook.node.domain.commands import SIGNED

_NOBODY: Final = (0x7FFF_FFFF).to_bytes(4, "little")


class RetryEffect:
    """Runs a second venue without the retries, and compares both after each entry."""

    def __init__(self, blanked: LogReplay) -> None:
        """Compare with `blanked`, a venue of its own that starts where the log does."""
        self._blanked: Final = blanked
        self._start: Final = blanked.index
        self._executed: dict[int, int] = {}
        self._differs = False
        self.findings = Findings()

    def feed(self, index: int, entry: bytes, replies: bytes, events: bytes) -> None:
        """Compare the result of the entry at `index` with its result without retries."""
        records, answers = list(records_of(entry)), list(replies_of(replies))
        self.feed_records(index, entry, records, answers, events)

    def feed_records(
        self,
        index: int,
        entry: bytes,
        records: list[LogRecord],
        replies: list[LogReply],
        events: bytes,
    ) -> None:
        """Do the same, with the entry's records and replies given."""
        if self._differs:
            return  # Everything after the first difference may differ too.
        retries = _in_whole_writes(records, self._retries(records, replies))
        if retries:
            blank = bytearray(entry)
            for position in retries:
                at = records[position].offset
                blank[at : at + len(_NOBODY)] = _NOBODY
            entry = bytes(blank)
        blank_replies, blank_events = self._blanked.apply(index, entry)
        self.findings.add_checked("retries blanked", len(retries))
        if blank_events != events:
            self._differs = True
            self.findings.add(
                TWICE, f"index {index}: without its {len(retries)} retries, other events follow"
            )
            return
        for position, blank_reply in enumerate(replies_of(blank_replies)):
            if position not in retries and replies[position] != blank_reply:
                self._differs = True
                self.findings.add(
                    TWICE,
                    f"index {index}: {replies[position]} would be {blank_reply} without the "
                    "retries before it",
                )
                return

    def _retries(self, records: list[LogRecord], replies: list[LogReply]) -> set[int]:
        """Return which of the entry's records are retries."""
        retries = set()
        for position, (record, reply) in enumerate(zip(records, replies, strict=False)):
            if record.session == 0 or reply.code in UNSTORED:
                continue
            # From a snapshot on, a session's first command tells where it stands: a retry of
            # what came before it cannot be distinguished from it.
            first = 0 if self._start == 0 else record.sequence - 1
            executed = self._executed.get(record.session, first)
            if record.sequence <= executed:
                retries.add(position)
            elif reply.log_index > self._start:
                self._executed[record.session] = record.sequence
        return retries


def _in_whole_writes(records: list[LogRecord], retries: set[int]) -> set[int]:
    """Return the positions to blank. A signed write is blanked whole, with its SIGNED, or not."""
    blanked = set(retries)
    for start, header in enumerate(records):
        if retries and header.session == 0 and header.kind == SIGNED:
            after = range(start + 1, len(records))
            write = set(takewhile(lambda at: records[at].session != 0, after))
            blanked = blanked | {start} if write <= retries else blanked - write
    return blanked
