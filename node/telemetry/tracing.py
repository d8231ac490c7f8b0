"""Which commands are traced, and what happened to them on this node as the leader.

Nothing is looked for in a log entry: a traced command waits beside its connection until its reply
passes, and takes the times of its entry from `StageClock`.
"""

from collections import defaultdict, deque
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.commands import COMMAND_SEQUENCE, FRAME_TYPE, RECORD_FRAME, SIGNED_SIZE
from quorumbook.node.domain.replies import (
    REPLY_CODE,
    REPLY_LOG_INDEX,
    REPLY_RESULT,
    REPLY_SEQUENCE,
    REPLY_SIZE,
)
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64
from quorumbook.node.protocol.messages import CONTEXT_SIZE, CONTEXT_SPAN_ID, CONTEXT_TRACE_ID
from quorumbook.node.telemetry.otlp import INTERNAL, SERVER, SPAN_ID_SIZE, TRACE_ID_SIZE, Link, Span
from quorumbook.node.telemetry.trace_senders import chosen_ratio
from quorumbook.node.telemetry.traced_batches import TracedBatches

if TYPE_CHECKING:
    from quorumbook.node.environment import Environment
    from quorumbook.node.protocol.framing import FrameScanner
    from quorumbook.node.telemetry.stages import EntryTimes, StageClock
    from quorumbook.node.telemetry.trace_exporter import TraceExporter

TRACES_A_SECOND: Final = 200
"""Largest number of traces in the long run, whatever the ratio is and clients ask for."""
_SPACING_NS: Final = 1_000_000_000 // TRACES_A_SECOND
_BURST_NS: Final = 20 * _SPACING_NS
_NEVER: Final = 1 << 62
_PLACING: Final = (CommandType.PLACE, CommandType.PLACE_WITH_TERMS, CommandType.REPLACE)
_STAGES: Final = 4
_QUORUM: Final = 2
"""The place of this stage."""
_NEWS_KEPT: Final = 64
"""Of each node. An entry waits for a few at most."""
_START_OF_FIRST: Final = RECORD_FRAME + COMMAND_SEQUENCE + 8
"""Where the sequence of a chunk's first record ends."""


class TracedCommand(NamedTuple):
    """A command without a reply. `parent` is the client's span, empty if the trace begins here."""

    trace_id: bytes
    parent: bytes
    kind: int
    received_ns: int


Traced = dict[int, TracedCommand]
"""The traced commands of a session, by sequence."""


class CommandTrace(NamedTuple):
    """The life of a command on the leader, from its arrival to its reply."""

    command: TracedCommand
    span_id: bytes
    session: int
    sequence: int
    log_index: int
    code: int
    entry: EntryTimes | None
    stored_at: dict[int, int]
    """By node, and only for those whose disk had the entry before the reply."""
    replied_ns: int
    wall_ns: int
    """What to add to the other times to get ns since 1970."""
    order_id: int = 0
    """Of the order that the command has placed."""

    def spans(self) -> Iterator[Span]:
        """Yield a span for the command, and one below it for each stage."""
        command, entry = self.command, self.entry
        yield self._span(
            0,
            command.parent,
            CommandType(command.kind).name,
            (command.received_ns, self.replied_ns),
            SERVER,
            {
                "quorumbook.session": self.session,
                "quorumbook.sequence": self.sequence,
                "quorumbook.log_index": self.log_index,
                "quorumbook.code": Code(self.code).name,
                **({"quorumbook.order": str(self.order_id)} if self.order_id else {}),
            },
        )
        if entry is None:
            return
        stages = {
            "waiting": (command.received_ns, entry.proposed_ns),
            "quorum": (entry.proposed_ns, entry.committed_ns),
            "apply": (entry.committed_ns, entry.applied_ns),
            "reply": (entry.applied_ns, self.replied_ns),
        }
        for number, (name, times) in enumerate(stages.items(), 1):
            yield self._span(number, self.span_id, name, times)
        for node, at_ns in self.stored_at.items():
            times = entry.proposed_ns, at_ns
            yield self._span(_STAGES + node, self._id(_QUORUM), f"journal of node {node}", times)

    def _id(self, number: int) -> bytes:
        """Return the id of one of this trace's spans. It need not be random, only its own."""
        return (int.from_bytes(self.span_id, "little") ^ number).to_bytes(8, "little")

    def _span(
        self,
        number: int,
        parent: bytes,
        name: str,
        times: tuple[int, int],
        kind: int = INTERNAL,
        attributes: dict[str, str | int] | None = None,
    ) -> Span:
        start_ns, end_ns = times
        return Span(
            self.command.trace_id,
            self._id(number),
            parent,
            name,
            kind,
            start_ns + self.wall_ns,
            max(start_ns, end_ns) + self.wall_ns,
            attributes or {},
        )


class Tracer:
    """Chooses commands and follows them. Everything but `spans` runs on the event loop."""

    def __init__(
        self,
        exporter: TraceExporter,
        stages: StageClock,
        sample_ratio: float,
        surroundings: Environment,
    ) -> None:
        """Trace this part of the commands, and those whose clients ask for it."""
        self._exporter = exporter
        self._stages = stages
        self._surroundings = surroundings
        self._now_ns = surroundings.monotonic_ns
        sample_ratio = chosen_ratio(sample_ratio)
        self._interval = 1 / sample_ratio if sample_ratio else 0.0
        self._until_next = self._next_interval()
        self._room_at_ns = 0
        self._stored: defaultdict[int, deque[tuple[int, int]]] = defaultdict(
            lambda: deque(maxlen=_NEWS_KEPT)
        )
        self.batches = TracedBatches(exporter, surroundings)

    def _next_interval(self) -> int:
        """Return a random number of commands, so that no client's rhythm escapes or is favoured."""
        if not self._interval:
            return _NEVER
        random = self._surroundings.random
        interval = int(self._interval + random.random())  # On average the exact one.
        return random.randrange(1, 2 * interval)

    def _has_room(self, now_ns: int) -> bool:
        room_at_ns = max(self._room_at_ns, now_ns - _BURST_NS) + _SPACING_NS
        if room_at_ns > now_ns:
            self._exporter.drop()
            return False
        self._room_at_ns = room_at_ns
        return True

    def received(self, traced: Traced, scanner: FrameScanner) -> None:
        """Add commands that have just arrived to those of their connection that are traced."""
        for context in scanner.contexts:
            sequence = field_i64(context, CONTEXT_SIZE + COMMAND_SEQUENCE)
            if sequence < scanner.expected:  # Otherwise it was refused, and gets no reply.
                trace_id = context[CONTEXT_TRACE_ID:CONTEXT_SPAN_ID]
                parent = context[CONTEXT_SPAN_ID:CONTEXT_SIZE]
                self._begin(traced, context[CONTEXT_SIZE:], trace_id, parent)
        self._until_next -= scanner.count - scanner.writes
        if self._until_next <= 0:
            self._until_next = self._next_interval()
            if not scanner.contexts:
                # The first of those that came together: the others are not looked at.
                start = RECORD_FRAME + SIGNED_SIZE if scanner.signs else 0
                self._begin(traced, scanner.records[start + RECORD_FRAME : start + _START_OF_FIRST])

    def _begin(
        self, traced: Traced, frame: bytes, trace_id: bytes = b"", parent: bytes = b""
    ) -> None:
        now_ns = self._now_ns()
        if self._has_room(now_ns):
            traced[field_i64(frame, COMMAND_SEQUENCE)] = TracedCommand(
                trace_id or self._surroundings.random_bytes(TRACE_ID_SIZE),
                parent,
                field_i16(frame, FRAME_TYPE),
                now_ns,
            )

    def stored(self, node: int, last_index: int) -> None:
        """Note that the log up to `last_index` is on the disk of `node`."""
        self._stored[node].append((last_index, self._now_ns()))

    def replied(self, traced: Traced, session: int, frames: bytes, newest: int) -> None:
        """Export the commands that the replies in `frames` answer, and forget them."""
        now_ns = self._now_ns()
        for sequence in [one for one in traced if one <= newest]:
            command = traced.pop(sequence)
            at = len(frames) - REPLY_SIZE * (newest - sequence + 1)
            if at >= 0 and field_i64(frames, at + REPLY_SEQUENCE) == sequence:
                self._export(command, session, frames[at : at + REPLY_SIZE], now_ns)

    def _export(self, command: TracedCommand, session: int, reply: bytes, now_ns: int) -> None:
        wall_ns = self._surroundings.wall_ns()
        span_id = self._surroundings.random_bytes(SPAN_ID_SIZE)
        entry, log_index = self._stages.times(), field_i64(reply, REPLY_LOG_INDEX)
        self._stages.link(command.trace_id.hex(), wall_ns)
        is_order = command.kind in _PLACING and field_i32(reply, REPLY_CODE) == Code.OK
        order_id = field_i64(reply, REPLY_RESULT) if is_order else 0
        self.batches.add(Link(command.trace_id, span_id), order_id)
        self._exporter.put(
            CommandTrace(
                command,
                span_id,
                session,
                field_i64(reply, REPLY_SEQUENCE),
                log_index,
                field_i32(reply, REPLY_CODE),
                entry,
                self._stored_at(log_index, entry),
                now_ns,
                wall_ns - now_ns,
                order_id,
            )
        )

    def _stored_at(self, log_index: int, entry: EntryTimes | None) -> dict[int, int]:
        """Return when each node had an entry on its disk, as far as that is known by now."""
        found: dict[int, int] = {}
        if entry is not None:
            for node, news in self._stored.items():
                for last_index, at_ns in news:
                    if last_index >= log_index and at_ns > entry.proposed_ns:
                        found[node] = at_ns
                        break
        return found
