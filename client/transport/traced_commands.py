"""The commands of a session that belong to a span, until they are answered."""

from collections import deque
from collections.abc import Callable
from typing import Final

from quorumbook.node.protocol.fields import field_i32

_LENGTH: Final = 0x7FFF_FFFF


class TracedCommands:
    """The TRACE_CONTEXT of each such command, in order. A command may be sent several times."""

    def __init__(self) -> None:
        """Start without any."""
        self.contexts: deque[tuple[int, bytes]] = deque()

    def __bool__(self) -> bool:
        """Return whether there are any."""
        return bool(self.contexts)

    def add(self, sequence: int, context: bytes) -> None:
        """Send `context` before the command with this sequence, which is the highest so far."""
        self.contexts.append((sequence, context))

    def forget_before(self, sequence: int) -> None:
        """Forget the commands before `sequence`, because they are answered."""
        while self.contexts and self.contexts[0][0] < sequence:
            self.contexts.popleft()

    def insert_into(
        self, frames: bytes, first: int, end: int, signed: Callable[[bytes], bytes] = bytes
    ) -> bytes:
        """Return the commands from `first` up to `end`, each with its context before it.

        `signed` gets the commands between two contexts, because a signed write has no other frames.
        """
        parts, done, start, at = [], 0, 0, first
        for sequence, context in self.contexts:
            if first <= sequence < end:
                while at < sequence:
                    start += field_i32(frames, start) & _LENGTH  # Each frame begins with it.
                    at += 1
                parts += [signed(frames[done:start]), context]
                done = start
        parts.append(signed(frames[done:]))
        return b"".join(parts)
