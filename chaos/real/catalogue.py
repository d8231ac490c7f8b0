"""All kinds of real faults by name, with the capabilities that each needs.

A kind is one async generator: up to its `yield` it breaks something, after it it heals. What it
yields says what was broken, for the timeline.
"""

from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from random import Random
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from quorumbook.chaos.real.context import Context

NODES: Final = "nodes"
NETWORK: Final = "network"
DISK: Final = "disk"
CLIENTS: Final = "clients"

Breaking = Callable[["Context", Random], AsyncIterator[str]]


@dataclass(frozen=True)
class Kind:
    """One kind of fault."""

    name: str
    lane: str
    promise: str
    """What the fault does, in one sentence."""
    needs: tuple[str, ...]
    """Names of required capabilities (see `chaos.real.capabilities`).

    If one is missing, the kind is left out.
    """
    seconds: tuple[float, float]
    """How long it lasts, at least and at most."""
    apply: Callable[[Context, Random], AbstractAsyncContextManager[str]]


CATALOGUE: Final[dict[str, Kind]] = {}
"""Every kind by name, once `quorumbook.chaos.real.faults` is imported."""


def kind(
    name: str, lane: str, seconds: tuple[float, float], *needs: str
) -> Callable[[Breaking], Breaking]:
    """Add an async generator to the catalogue; its docstring describes the kind."""

    def enter(breaking: Breaking) -> Breaking:
        assert name not in CATALOGUE, f"two kinds called {name}"
        promise = (breaking.__doc__ or "").strip().splitlines()[0]
        CATALOGUE[name] = Kind(name, lane, promise, needs, seconds, asynccontextmanager(breaking))
        return breaking

    return enter
