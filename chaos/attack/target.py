"""A fuzz target: a decoder, its corpus of valid messages, and its checks."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType
from typing import Any, Final, Protocol

from blake3 import blake3

Judge = Callable[[Sequence[bytes]], None]
"""Passes each input to a new decoder; raises anything that the decoder should not have raised."""


CONVERSATION_INPUTS: Final = 128
"""A small number, because a venue does not stay open for long under random commands."""


class Conversation(Protocol):
    """A decoder with a state, for callers that have one input at a time."""

    def say(self, data: bytes, /) -> object:
        """Pass it one input; raise anything that should not have been raised."""

    def conclude(self) -> None:
        """Check the final state; raise an error for a broken promise."""


class BrokenPromiseError(Exception):
    """A decoder has returned something that it promises never to return."""


@dataclass(frozen=True, slots=True)
class Target:
    """One decoder to fuzz."""

    name: str
    says: str
    """A description of the decoder."""
    modules: tuple[str, ...]
    """The modules whose code is attacked: another source begins a new count."""
    corpus: Sequence[bytes]
    judge: Judge
    repair: Callable[[bytes], bytes] | None = None
    """Corrects checksums, so that the bytes after them are read."""
    verdict: Callable[[Forms, bytes], Any] | None = None
    """The result of one form of the core for an input; None if there is only one form."""
    converse: Callable[[], Conversation] | None = None
    """Begins a conversation; None where a fresh decoder for each input costs little."""

    def digest(self) -> str:
        """Return a hash of the corpus and of the sources under attack."""
        mixed = blake3()
        for message in self.corpus:
            mixed.update(len(message).to_bytes(4, "little") + message)
        for name in self.modules:
            mixed.update(_source(name))
        return mixed.hexdigest(length=8)


@dataclass(frozen=True, slots=True)
class Forms:
    """The modules of one form of the core, compiled or pure."""

    framing: ModuleType
    stream: ModuleType
    reply_runs: ModuleType
    event_routes: ModuleType
    command_frames: ModuleType
    genesis: ModuleType


def _source(module: str) -> bytes:
    spec = find_spec(module)
    assert spec is not None, module
    assert spec.origin is not None, module
    origin = Path(spec.origin)
    return (origin.parent / f"{module.rpartition('.')[2]}.py").read_bytes()
