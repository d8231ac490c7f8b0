"""The replicas' statements in a store. They need no backup key: each has its own signature."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.cluster.services.backups.files import DamagedFileError, LockedFileError
from quorumbook.cluster.services.backups.layout import STATEMENTS, STATEMENTS_NAME
from quorumbook.cluster.services.backups.store import Store
from quorumbook.node.confirmation.saved import read_saved
from quorumbook.node.confirmation.statement import quorum_of, reached_by, read_statement


def statement_files(store: Store) -> list[tuple[int, str]]:
    """Return the highest log index and the name of each file, in order."""
    found = (STATEMENTS_NAME.fullmatch(file.name) for file in store.files.scan(STATEMENTS))
    return sorted((int(one[1]), one[0]) for one in found if one)


def add_statements(store: Store, last_index: int, signed: Sequence[bytes]) -> None:
    """Upload statements about entries up to an index."""
    content = msgspec.msgpack.encode(signed)
    with suppress(LockedFileError):  # With that name, it has this content.
        store.files.write(f"{STATEMENTS}/{last_index:020}-{blake3(content).hexdigest(8)}", content)


def statements_in(store: Store, name: str) -> list[bytes]:
    """Return the statements of a file, unchecked. Raises DamagedFileError, MissingFileError."""
    try:
        return msgspec.msgpack.decode(store.files.read(name), type=list[bytes])
    except msgspec.DecodeError as error:
        raise DamagedFileError(f"{store.address}/{name} is damaged") from error


class StatementCopy:
    """Copies the statements that a node has about its history. Without any, it does nothing."""

    def __init__(self, node: Path, store: Store) -> None:
        """Read from the node's folder."""
        self._node: Final = node
        self._store: Final = store
        self._copied: tuple[bytes, ...] = ()
        self._ahead: list[tuple[int, int]] = []
        """Of files that name entries which the store may lack: the last, and the confirmed one."""
        self.confirmed_index: int | None = None
        """How far the store's statements confirm its log; None if the node has none."""
        self.stated_index = 0
        """The last entry that an uploaded statement names."""
        self.needs_backup = False
        """Whether the first statements have just come: none of them names an older snapshot."""

    def copy(self, log_index: int) -> None:
        """Upload new statements. The store has the log up to `log_index`."""
        try:
            saved = read_saved(self._node)
        except ValueError as error:
            raise DamagedFileError(str(error)) from error
        if saved is None:
            return
        genesis_hash = blake3((self._node / "genesis.bin").read_bytes()).digest()
        keys = {one.public_key: one.counts for one in saved.replicas}
        found = [read_statement(one, genesis_hash, keys) for one in saved.statements]
        points = {one.replica: one.point for one in found if one is not None}
        if points and saved.statements != self._copied:
            is_first = not self._copied and not statement_files(self._store)
            last = self.stated_index = max(points.values()).log_index
            add_statements(self._store, last, saved.statements)
            counting = [point for key, point in points.items() if keys[key]]
            confirmed = reached_by(counting, quorum_of(sum(keys.values())))
            self._ahead.append((last, confirmed.log_index))
            self._copied, self.needs_backup = saved.statements, self.needs_backup or is_first
        usable = [confirmed for last, confirmed in self._ahead if last <= log_index]
        self._ahead = [one for one in self._ahead if one[0] > log_index]
        self.confirmed_index = max([self.confirmed_index or 0, *usable])
