"""Append-only files with the requests and replies of each session.

Commands are on file before they are sent, so that even a client that is killed has recorded every
command that may be in the log. `operations` joins the files into a history afterwards; nothing
is kept in memory.
"""

import os
from collections.abc import Iterator, Sequence
from pathlib import Path
from struct import Struct
from time import monotonic_ns
from typing import Final, NamedTuple

import msgspec

from quorumbook.chaos.failover_gap import FailoverGap
from quorumbook.chaos.history import UNSTORED, Operation, Outcome, as_seen
from quorumbook.client.replies import REPLY_BYTES, Reply, parse_replies
from quorumbook.node.protocol.command_frames import bytes_of_frames

_SENT: Final = Struct("<qqqqq")
"""When (ns), session, first sequence, count, size of the frames that follow."""
_REPLIES_HEAD: Final = Struct("<qqqq")
"""When (ns), reconnections so far, 0, size of the replies that follow."""
_LOST: Final = Struct("<qqqq")
"""When (ns), first and last sequence that are lost, size of the reason that follows.

There is a reason only if the client did not cause the loss. The last record of a regular end has no
sequences.
"""
_READ: Final = Struct("<qqqqq")
"""Asked when (ns), answered when (0: never), log index, size of the query, size of the answer."""


class SessionRecorder:
    """Records what one session sends and receives."""

    def __init__(self, folder: Path, name: str, client: int) -> None:
        """Record as `client` in files called after `name`, which must be new."""
        self._files = [
            _create(folder / f"{client:04d}-{name}.{kind}")
            for kind in ("sent", "replies", "read", "lost")
        ]

    def sent(self, session: int, first: int, count: int, frames: bytes) -> None:
        """Record commands that are about to be sent."""
        head = _SENT.pack(monotonic_ns(), session, first, count, len(frames))
        os.write(self._files[0], head + frames)

    def received(self, reconnections: int, replies: bytes) -> None:
        """Record replies that have just arrived."""
        head = _REPLIES_HEAD.pack(monotonic_ns(), reconnections, 0, len(replies))
        os.write(self._files[1], head + replies)

    def read(self, asked_ns: int, query: bytes, log_index: int, answer: bytes | None) -> None:
        """Record a query and its answer; None when there was none."""
        answered_ns = 0 if answer is None else monotonic_ns()
        content = answer or b""
        head = _READ.pack(asked_ns, answered_ns, log_index, len(query), len(content))
        os.write(self._files[2], head + query + content)

    def lost(self, first: int, last: int, reason: str = "") -> None:
        """Record that the results of these sequences will never be known.

        Name the `reason` if the cluster caused it, not the client.
        """
        content = reason.encode()
        os.write(self._files[3], _LOST.pack(monotonic_ns(), first, last, len(content)) + content)

    def close(self, reason: str = "") -> None:
        """Record a regular end, and close the files.

        `reason` says why the cluster had ended the session before, if it had.
        """
        self.lost(0, 0, reason)
        for descriptor in self._files:
            os.close(descriptor)


def _create(path: Path) -> int:
    return os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY | os.O_APPEND | os.O_CLOEXEC, 0o600)


def recordings(folder: Path) -> list[Path]:
    """Return the arguments for `operations` and `failover_gaps`: one path per recorded session."""
    return sorted(path.with_suffix("") for path in folder.glob("*.sent"))


def operations(recording: Path) -> Iterator[Operation]:
    """Yield every command and read of one session's recording, commands in order of sequence."""
    client = int(recording.name.split("-")[0])
    received = _replies(recording)
    held = next(received, None)
    for at_ns, session, first, count, frames in _sent(recording):
        offset = 0
        for sequence in range(first, first + count):
            size = int.from_bytes(frames[offset : offset + 4], "little")
            frame = frames[offset : offset + size]
            offset += size
            while held is not None and held[1].sequence < sequence:
                held = next(received, None)
            if held is not None and held[1].sequence == sequence:
                replied_ns, reply = held
                times_ns = (at_ns, replied_ns)
                yield _answered(as_seen(client, session, sequence, frame, times_ns, reply))
            else:
                yield as_seen(client, session, sequence, frame, (at_ns, 0), None)
    yield from _reads(recording, client)


def _answered(seen: Operation) -> Operation:
    unknown = seen.code in UNSTORED
    return msgspec.structs.replace(seen, outcome=Outcome.UNKNOWN) if unknown else seen


def failover_gaps(recording: Path) -> list[FailoverGap]:
    """Return the silences of one session across its reconnections, in order."""
    found: list[FailoverGap] = []
    last_ns = connection = 0
    for at_ns, reconnections, _ in _reply_batches(recording):
        if last_ns and reconnections != connection:
            found.append(FailoverGap(last_ns, at_ns))
        last_ns, connection = at_ns, reconnections
    return found


def latencies_ms(recording: Path, spans: Sequence[tuple[int, int]]) -> list[list[float]]:
    """Return how long each command took that one session sent within each of `spans` (ns)."""
    found: list[list[float]] = [[] for _ in spans]
    for one in operations(recording):
        if one.sequence and one.returned_ns:
            for (begin_ns, end_ns), waited in zip(spans, found, strict=True):
                if begin_ns <= one.invoked_ns < end_ns:
                    waited.append((one.returned_ns - one.invoked_ns) / 1e6)
    return found


class Losses(NamedTuple):
    """What one session reported as lost."""

    ranges: list[tuple[int, int]]
    """First and last sequence of each loss."""
    ended: bool
    """Whether the client closed the session, so that everything is reported."""
    reasons: list[str]
    """Why the cluster lost replies or the session, each reason once."""


def losses(recording: Path) -> Losses:
    """Return the losses of one session."""
    ranges, reasons = [], []
    for (_, first, last, _), reason in _records(recording, "lost", _LOST, 1):
        ranges.append((first, last))
        if reason:
            reasons.append(reason.decode())
    ended = bool(ranges) and ranges[-1] == (0, 0)
    return Losses(ranges[:-1] if ended else ranges, ended, list(dict.fromkeys(reasons)))


def _replies(recording: Path) -> Iterator[tuple[int, Reply]]:
    for at_ns, _, replies in _reply_batches(recording):
        for reply in parse_replies(replies):
            yield at_ns, reply


def _sent(recording: Path) -> Iterator[tuple[int, int, int, int, bytes]]:
    for (at_ns, session, first, count, _), frames in _records(recording, "sent", _SENT, 1):
        assert bytes_of_frames(frames, count) == len(frames)
        yield at_ns, session, first, count, frames


def _reply_batches(recording: Path) -> Iterator[tuple[int, int, bytes]]:
    for (at_ns, reconnections, _, size), replies in _records(
        recording, "replies", _REPLIES_HEAD, 1
    ):
        assert size % REPLY_BYTES == 0
        yield at_ns, reconnections, replies


def _reads(recording: Path, client: int) -> Iterator[Operation]:
    for (asked_ns, answered_ns, index, size, _), content in _records(recording, "read", _READ, 2):
        outcome = Outcome.OK if answered_ns else Outcome.UNKNOWN
        query, answer = content[:size], content[size:]
        yield Operation(
            client,
            0,
            0,
            query,
            asked_ns,
            answered_ns,
            outcome,
            log_index=index,
            answer=answer,
        )


def _records(
    recording: Path, kind: str, head: Struct, sizes: int
) -> Iterator[tuple[tuple[int, ...], bytes]]:
    """Yield heads and contents; the last `sizes` fields of a head add up to its content's size.

    An incomplete last record, after a kill, was never used.
    """
    with recording.with_suffix(f".{kind}").open("rb") as file:
        while len(raw := file.read(head.size)) == head.size:
            fields = head.unpack(raw)
            size = sum(fields[-sizes:])
            content = file.read(size)
            if len(content) < size:
                return
            yield fields, content
