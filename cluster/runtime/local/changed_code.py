"""Notices that this installation has changed in place, as after `git pull`."""

import os
from collections.abc import Iterator
from importlib.machinery import EXTENSION_SUFFIXES
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.process_table import lock_owner, start_time
from quorumbook.cluster.runtime.output.failure import DeploymentError

_ROOT: Final = Path(__file__).resolve().parents[3]
_PACKAGES: Final = ("node", "client", "cluster", "config", "contracts")
_OTHER_FILES: Final = ("node/**/*.so", "config/requirements/*", "cluster/web/page/dist/*")


def code_changed_at(root: Path = _ROOT) -> float:
    """Return when the code or the page last changed, in Unix seconds."""
    others = (file for pattern in _OTHER_FILES for file in root.glob(pattern))
    return max(file.stat().st_mtime for file in (*_python_sources(root), *others))


def _python_sources(root: Path) -> Iterator[Path]:
    for package in _PACKAGES:
        for place, folders, names in os.walk(root / package):
            # No program runs what npm has installed, and npm may be replacing it right now.
            folders[:] = [one for one in folders if one != "node_modules"]
            yield from (Path(place, name) for name in names if name.endswith(".py"))


def started_before(lock_file: Path, moment: float) -> bool:
    """Return whether the process that has a lock has run since before a moment."""
    process = lock_owner(lock_file)
    started = None if process is None else start_time(process)
    return started is not None and started < moment


def require_built(root: Path = _ROOT) -> None:
    """Raise DeploymentError if a checkout would run new code with an old compiled core."""
    if not (root / "Makefile").exists():  # pip writes the files of a package in any order.
        return
    if source := outdated_source(root):
        raise DeploymentError(
            f"{source} has changed since it was compiled: run `make server` in {root} first"
        )


def outdated_source(root: Path) -> Path | None:
    """Return a source file that was changed or deleted after it was compiled, if there is one."""
    for module in root.glob(f"node/**/*{EXTENSION_SUFFIXES[0]}"):
        source = module.with_name(module.name.partition(".")[0] + ".py")
        if source.with_suffix(".c").exists():
            source = source.with_suffix(".c")
        if not source.exists() or source.stat().st_mtime > module.stat().st_mtime:
            return source
    return None
