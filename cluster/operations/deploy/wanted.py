"""Which programs a cluster on this machine wants beside its nodes.

DATA/programs.json   their names in the table, where backups go, and how many web processes run
"""

import threading
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.operations.deploy.programs import PROGRAMS, ProgramKind
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError

FILE: Final = "programs.json"
_changing: Final = threading.Lock()
"""Against other threads. `up` locks the folder against other processes."""


class Wanted(msgspec.Struct, omit_defaults=True):
    """The content of the file."""

    programs: list[str]
    backups: str = ""
    web_processes: int = 1

    def __contains__(self, kind: ProgramKind) -> bool:
        """Return whether the cluster wants a program."""
        return kind.name in self.programs


def read_wanted(root: Path) -> Wanted:
    """Return what a cluster wants. Without the file, what its programs have left behind tells."""
    try:
        return msgspec.json.decode((root / FILE).read_bytes(), type=Wanted)
    except FileNotFoundError:
        return Wanted([one.name for one in PROGRAMS if _has_sign(root, one)])
    except (msgspec.DecodeError, UnicodeDecodeError) as error:
        raise DeploymentError(
            f"{root / FILE} cannot be read: {error}. Correct it, or delete it and give `up` its "
            "options again"
        ) from error


def _has_sign(root: Path, kind: ProgramKind) -> bool:
    return any(any(root.glob(pattern)) for pattern in kind.sign.split())


def want(root: Path, kind: ProgramKind, backups: str = "") -> None:
    """Note that a cluster wants a program from now on, and perhaps another store for backups."""
    with _changing:
        before = read_wanted(root)
        programs = sorted({*before.programs, kind.name})
        after = Wanted(programs, backups or before.backups, before.web_processes)
        if after != before or not (root / FILE).exists():
            _write(root, after)


def want_web_processes(root: Path, count: int) -> None:
    """Note how many web processes a cluster wants from now on."""
    with _changing:
        _write(root, msgspec.structs.replace(read_wanted(root), web_processes=count))


def forget(root: Path, kinds: tuple[ProgramKind, ...]) -> None:
    """Note that a cluster no longer wants some programs."""
    with _changing:
        wanted = read_wanted(root)
        wanted.programs = sorted(set(wanted.programs) - {one.name for one in kinds})
        _write(root, wanted)


def _write(root: Path, wanted: Wanted) -> None:
    replace(root / FILE, msgspec.json.format(msgspec.json.encode(wanted)) + b"\n")
