"""The compiled form of the consensus and its neighbours: only `python -m quorumbook.node` loads it.

Tests, the simulator and benchmarks replace methods, which compiled classes do not allow: they load
the sources. So does a node whose sources have changed since the last build.
"""

import ctypes
import os
import sys
from collections.abc import Collection, Iterable, Sequence
from hashlib import sha256
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType

_IN_CONSENSUS = (
    *("journal.flush", "journal.journal", "journal.journal_files", "journal.journal_record"),
    *("peers.outbound", "peers.peer_messages", "peers.peer_wire"),
    *("raft.election", "raft.leader_clock", "raft.log_matching", "raft.log_replication"),
    *("raft.peer_progress", "raft.peer_rules", "raft.raft_guard", "raft.read_index"),
    *("raft.send_window", "raft.spare_followers", "raft.voters", "raft.election_backoff"),
    *("backpressure", "read_barriers", "replica", "replica_stats"),
    *("journal.synced_position", "log_entry", "tick_schedule"),
)
OTHER_FILES = (
    *("gateway/backpressure.py", "gateway/command_pacing.py", "gateway/command_queue.py"),
    *("gateway/idle_timer.py", "gateway/reply_router.py", "gateway/signature_count.py"),
    *("storage/event_journal.py", "telemetry/histogram.py", "telemetry/stages.py"),
    *("entry_spacing.py", "garbage_collection.py", "entry_size.py", "machine.py", "proposer.py"),
    *("round_robin.py", "stall_notice.py", "verifier_threads.py"),
)
"""The Makefile reads these names, so that it compiles again after a change."""
COMPILED = (
    *(f"quorumbook.node.consensus.{name}" for name in _IN_CONSENSUS),
    *(f"quorumbook.node.{name.removesuffix('.py').replace('/', '.')}" for name in OTHER_FILES),
)
"""Modules that each order passes, without those whose classes inherit from interpreted ones."""


def library_name(node: Path) -> str:
    """Return the name of the library that belongs to the sources in the folder `node`."""
    # Constants of the consensus's other modules are compiled in, too.
    sources = [*sorted(node.glob("consensus/**/*.py")), *(node / one for one in OTHER_FILES)]
    return name_for("consensus", sources)


def use_compiled_consensus() -> bool:
    """Load the compiled form from now on; return whether there is one for these sources."""
    return use_library(library_name(Path(__file__).parent), COMPILED)


def name_for(title: str, sources: Iterable[Path]) -> str:
    """Return a name for a library that changes with each change of its sources."""
    digest = sha256(b"".join(path.read_bytes() for path in sources))
    return f"quorumbook_{title}_{digest.hexdigest()[:16]}"


def use_library(name: str, modules: Collection[str]) -> bool:
    """Load `modules` from a library from now on, and return whether that is possible.

    Compiled modules call each other directly, so none of them may have been loaded as a source.
    """
    library = f"{name}__mypyc"
    is_pure = os.environ.get("QUORUMBOOK_PURE") == "1"
    if is_pure or not sys.modules.keys().isdisjoint(modules) or find_spec(library) is None:
        return False
    sys.meta_path.insert(0, CompiledFinder(library, modules))
    return True


class CompiledFinder(Loader):
    """A meta path finder, and the loader, for the modules in a library."""

    def __init__(self, library: str, modules: Collection[str]) -> None:
        """Load `modules` from the extension module `library`, which mypyc has made."""
        self._library = library
        self._modules = set(modules)

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the spec of a compiled module, or None for any other."""
        del path, target  # Part of the protocol of finders.
        return ModuleSpec(name, self) if name in self._modules else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Call the function with which the library creates and runs the module."""
        name = f"init_{spec.name.replace('.', '___')}"
        library = import_module(self._library)
        pointer = ctypes.pythonapi.PyCapsule_GetPointer
        pointer.restype, pointer.argtypes = ctypes.c_void_p, (ctypes.py_object, ctypes.c_char_p)
        address = pointer(getattr(library, name), f"{self._library}.{name}".encode())
        module: ModuleType = ctypes.PYFUNCTYPE(ctypes.py_object)(address)()
        return module

    def exec_module(self, module: ModuleType) -> None:
        """Do nothing: the module has run."""
