"""What was sent and not acknowledged: kept, in order, to be sent again after a reconnect.

Pure bookkeeping.
"""

from collections import deque
from collections.abc import Callable, Iterator
from typing import NamedTuple

from quorumbook.node.protocol.command_frames import bytes_of_frames
from quorumbook.node.protocol.fields import field_i32
from quorumbook.node.protocol.reply_runs import FreshReplies


class Chunk(NamedTuple):
    """Frames that follow each other."""

    first: int
    commands: int
    frames: bytes

    @property
    def end(self) -> int:
        """The sequence behind the last one."""
        return self.first + self.commands

    def cut(self, sequence: int) -> tuple[Chunk, Chunk]:
        """Return the frames before `sequence` and those from it on."""
        before = sequence - self.first
        size = bytes_of_frames(self.frames, before)
        head = Chunk(self.first, before, self.frames[:size])
        return head, Chunk(sequence, self.commands - before, self.frames[size:])


class ResendQueue:
    """The command frames of one session from the oldest unacknowledged one on.

    `base` is the sequence of the oldest command without a reply, `sent` of the first one not sent
    on this connection, `unsent` of the first one never sent, `next_sequence` of the next one to
    add. At most `window` commands are sent and unacknowledged. However many wait behind the window,
    a step costs only what it sends or forgets.
    """

    def __init__(self, window: int, next_sequence: int = 1) -> None:
        """Start empty."""
        self.window = window
        self.base = next_sequence
        self.sent = next_sequence
        self.unsent = next_sequence
        self.next_sequence = next_sequence
        self.on_their_way: deque[Chunk] = deque()
        """Sent on this connection; the first may be answered in part."""
        self._waiting: deque[Chunk] = deque()

    @property
    def outstanding(self) -> int:
        """How many commands have been added and not acknowledged."""
        return self.next_sequence - self.base

    @property
    def room(self) -> int:
        """How many more commands can be added and sent at once."""
        return max(0, self.window - self.outstanding)

    def add(self, frames: bytes, count: int) -> int:
        """Append `count` frames, numbered from `next_sequence` on.

        Return the sequence of the first.
        """
        first = self.next_sequence
        if count:
            self._waiting.extend(self._pieces(Chunk(first, count, frames)))
            self.next_sequence += count
        return first

    def add_sent(self, frames: bytes, count: int) -> None:
        """Append frames that the caller sends itself. All earlier ones must have been sent."""
        first = self.next_sequence
        chunk = tuple.__new__(Chunk, (first, count, frames))  # Faster than its constructor.
        self.on_their_way.append(chunk)
        self.next_sequence = self.sent = self.unsent = first + count

    def _pieces(self, chunk: Chunk) -> Iterator[Chunk]:
        """Yield a chunk in pieces that fit into the window: whatever cuts one copies its rest."""
        if chunk.commands <= self.window:
            yield chunk
        else:
            for half in chunk.cut(chunk.first + chunk.commands // 2):  # Rounds down.
                yield from self._pieces(half)

    def sendable(self) -> bytes:
        """Return the frames that the window lets go now, and count them as sent."""
        limit = min(self.next_sequence, self.base + self.window)
        parts: list[bytes] = []
        while self.sent < limit:
            chunk = self._waiting.popleft()
            if chunk.first < self.sent:  # Answered since it was to be sent again.
                _, chunk = chunk.cut(self.sent)
            if chunk.end > limit:
                chunk, rest = chunk.cut(limit)
                self._waiting.appendleft(rest)
            self.on_their_way.append(chunk)
            parts.append(chunk.frames)
            self.sent = chunk.end
        self.unsent = max(self.unsent, self.sent)
        return parts[0] if len(parts) == 1 else b"".join(parts)

    def unanswered(self) -> Iterator[tuple[int, bytes]]:
        """Yield the sequence and the frame of each command that was sent and has no reply."""
        for chunk in self.on_their_way:
            start = 0
            for sequence in range(chunk.first, chunk.end):
                end = start + (field_i32(chunk.frames, start) & 0x7FFFFFFF)
                if sequence >= self.base:
                    yield sequence, chunk.frames[start:end]
                start = end

    def frame(self, sequence: int) -> bytes:
        """Return the frame of a command that is not acknowledged."""
        for chunk in (*self.on_their_way, *self._waiting):
            if chunk.first <= sequence < chunk.end:
                return chunk.cut(sequence)[1].cut(sequence + 1)[0].frames
        raise KeyError(sequence)

    def substitute(self, sequence: int, frame: bytes) -> bool:
        """Have `frame` sent in the place of a command that is not acknowledged.

        Tells whether that works: not where nobody can say at which byte the command ends.
        """
        for chunks in (self.on_their_way, self._waiting):
            for place, (first, count, frames) in enumerate(chunks):
                if first <= sequence < first + count:
                    try:
                        if bytes_of_frames(frames, count) != len(frames):
                            return False
                    except IndexError:  # A length that leads beyond the end.
                        return False
                    start = bytes_of_frames(frames, sequence - first)
                    end = bytes_of_frames(frames, sequence - first + 1)
                    chunks[place] = Chunk(first, count, frames[:start] + frame + frames[end:])
                    return True
        return False

    def change_waiting(self, sequences: set[int], change: Callable[[int, bytes], bytes]) -> None:
        """Replace the frames of some commands that are not sent on this connection yet."""
        chunks, self._waiting = self._waiting, deque()
        for chunk in chunks:
            if sequences.isdisjoint(range(chunk.first, chunk.end)):
                self._waiting.append(chunk)
                continue
            frames, start = [], 0
            for sequence in range(chunk.first, chunk.end):
                end = start + (field_i32(chunk.frames, start) & 0x7FFFFFFF)
                frame, start = chunk.frames[start:end], end
                frames.append(change(sequence, frame) if sequence in sequences else frame)
            self._waiting.append(chunk._replace(frames=b"".join(frames)))

    def take(self, replies: bytes) -> FreshReplies:
        """Sift `replies` for those not seen before, and forget the commands that they answer."""
        fresh = FreshReplies(replies, self.base)
        if fresh.base == self.next_sequence:  # All are answered.
            self.base = self.sent = self.next_sequence
            self.on_their_way.clear()
            self._waiting.clear()
        else:
            self._forget_before(min(fresh.base, self.next_sequence))
        return fresh

    def skip(self, sequence: int) -> None:
        """Count everything up to and including `sequence` as answered: its reply can never come."""
        self._forget_before(min(sequence + 1, self.next_sequence))

    def _forget_before(self, base: int) -> None:
        self.base = max(self.base, base)
        self.sent = max(self.sent, self.base)
        for chunks in (self.on_their_way, self._waiting):
            while chunks and chunks[0].end <= self.base:
                chunks.popleft()

    def rewind(self, sequence: int = 0) -> None:
        """Send again from `sequence` on.

        Or from the oldest unacknowledged command when that is later.
        """
        self.sent = max(self.base, min(self.sent, sequence))
        while self.on_their_way and self.on_their_way[-1].end > self.sent:
            chunk = self.on_their_way.pop()
            if chunk.first < self.sent:
                before, chunk = chunk.cut(self.sent)
                self.on_their_way.append(before)
            self._waiting.appendleft(chunk)
