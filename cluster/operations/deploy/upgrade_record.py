"""What the processes of a cluster ran before an upgrade.

With it an interrupted upgrade goes on, and a finished one can be undone.

    DATA/upgrade/record.json   0600, because environment variables may contain secrets
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.programs import Program, Running
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError

FOLDER: Final = "upgrade"


class Earlier(msgspec.Struct, frozen=True):
    """What a process was before it was stopped."""

    running: Running
    rules: int = 1
    """The newest trading rules that a node supported."""
    listening: frozenset[int] = frozenset()
    """The ports at which a side process served."""
    connected: bool = False
    """Whether a side process was connected to a node."""
    ready: bool = False
    """Whether a side process passed its health check."""


class _Content(msgspec.Struct):
    target: Program | None = None
    """None before the first upgrade."""
    before: dict[str, Earlier] = {}
    moving: dict[str, Earlier] = {}


class UpgradeRecord:
    """The record of the cluster in `root`. Processes have names such as `node-1` or `settler-2`."""

    def __init__(self, root: Path) -> None:
        """Read the record, if there is one. Raises DeploymentError if it is damaged."""
        self._file = root / FOLDER / "record.json"
        self._keeps = False
        try:
            self._content = msgspec.json.decode(self._file.read_bytes(), type=_Content)
        except FileNotFoundError:
            self._content = _Content()
        except (msgspec.DecodeError, UnicodeDecodeError) as error:
            raise DeploymentError(
                f"{self._file} cannot be read: {error}. Remove it, and upgrade again"
            ) from error

    @property
    def before(self) -> Mapping[str, Earlier]:
        """Return what the processes were before the last upgrade."""
        return self._content.before

    @property
    def moving(self) -> Mapping[str, Earlier]:
        """Return the processes that were stopped and may not have been started again."""
        return self._content.moving

    def begin(self, target: Program) -> None:
        """Keep from now on what is stopped, for the way back from `target`."""
        self._keeps = True
        known = self._content.target
        if known is None or not known.is_same(target):
            self._content.target = target
            self._content.before = dict(self._content.moving)

    def stopping(self, processes: Mapping[str, Earlier]) -> None:
        """Write down, durably, what is about to be stopped."""
        self._content.moving = dict(processes)
        target = self._content.target
        if self._keeps and target is not None:
            self._content.before |= {
                name: process
                for name, process in processes.items()
                if not process.running.program.is_same(target)
            }
        self._write()

    def started(self) -> None:
        """Write down that everything runs again."""
        self._content.moving = {}
        self._write()

    def _write(self) -> None:
        make_folder(self._file.parent)
        replace(self._file, msgspec.json.encode(self._content))

    def remove(self) -> None:
        """Delete the record: all processes are what they were."""
        self._file.unlink(missing_ok=True)
