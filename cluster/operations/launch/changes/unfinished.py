"""What is left of a launch or a change once the servers have finished. Its leader has the list."""

from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Final

from msgspec import Struct

from quorumbook.cluster.operations.launch.messages import decode, encode
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.local.secret_files import replace

FILE: Final = "unfinished.json"
SIGNERS: Final = "signers"
DUMP: Final = "dump"
IMPORT: Final = "markets"
CHECKED: Final = frozenset({SIGNERS, DUMP, IMPORT})
"""Nobody's word is needed for these."""


class Unfinished(Struct):
    """A later change adds to it."""

    tasks: dict[str, str] = {}
    """What only people can do, by name."""
    signatures: list[str] = []
    """Of the rotation that the vault has yet to install."""
    unfunded: list[str] = []
    """The wallets of new settlers."""
    needs_dump: bool = False
    earlier_markets: dict[str, bytes] | None = None
    """While the agreed markets file has yet to be imported: the one before it, if any."""

    @property
    def names(self) -> list[str]:
        """The names of all that is left."""
        needs_chain = bool(self.signatures or self.unfunded)
        needs_import = self.earlier_markets is not None
        steps = {SIGNERS: needs_chain, DUMP: self.needs_dump, IMPORT: needs_import}
        return [*(name for name, is_left in steps.items() if is_left), *self.tasks]

    def add_tasks(self, tasks: Mapping[str, str]) -> None:
        """Add tasks. One of an earlier change that has the same name stays."""
        for name, text in tasks.items():
            if text not in (earlier := self.tasks.get(name, "")):
                self.tasks[name] = f"{earlier} {text}".strip()


def read_unfinished(data: Path) -> Unfinished:
    """Return the list in an operator's folder. Raises RefusedError, OSError."""
    file = data / FILE
    return decode(file.read_bytes(), Unfinished, file) if file.exists() else Unfinished()


def write_unfinished(data: Path, unfinished: Unfinished) -> None:
    """Replace the list, or delete it if nothing is left."""
    if unfinished.names:
        replace(data / FILE, encode(unfinished))
    else:
        (data / FILE).unlink(missing_ok=True)


def mark_done(data: Path, names: Collection[str]) -> None:
    """Take a person's word for some tasks. Raises RefusedError, and then marks none."""
    left = read_unfinished(data)
    if checked := sorted({*names} & CHECKED):
        raise RefusedError(f"--done does not take {checked[0]}: the command checks that itself")
    if unknown := sorted({*names} - left.tasks.keys()):
        known = ", ".join(left.tasks) or "none"
        raise RefusedError(f"there is no open task {unknown[0]}. The open ones are: {known}")
    left.tasks = {name: text for name, text in left.tasks.items() if name not in names}
    write_unfinished(data, left)
