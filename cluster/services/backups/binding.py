"""Which store a node's backups belong in, and whether the store is still at its address.

A disk that is not mounted looks like a new store, and a restored cluster looks like the old one.
So the node keeps a record of each store in `node-N/backup/stores/`, and the store has one of the
cluster keys whose nodes write to it.
"""

import os
from pathlib import Path
from typing import Final

from blake3 import blake3

from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.services.backups.files import StoreError, is_address
from quorumbook.cluster.services.backups.identity import Identity
from quorumbook.cluster.services.backups.restore_point import read_point
from quorumbook.cluster.services.backups.store import Store, new_store_id
from quorumbook.node.audit.archive import key_fingerprint

NEW_STORE_ADVICE: Final = "a restored cluster needs a new folder or prefix for its backups"
_RECORDS: Final = Path("backup", "stores")
_UNKNOWN: Final = "unknown"
"""This record says that a version which kept none has backed up the node."""


class StoreBinding:
    """One node and one store. All methods raise StoreError or OSError."""

    def __init__(self, node: Path, store: Store, *, has_run: bool) -> None:
        """`has_run` says whether the backup program of any version has run for this node."""
        self._node = node
        self._store = store
        self._records = node / _RECORDS
        self._id = ""
        self._created_id = ""
        self._next_id = new_store_id()
        """The same in each try to create the store: a write that has timed out may arrive later."""
        self._noted_key = ""
        if not self._records.exists():
            make_folder(self._records.parent)
            make_folder(self._records)
            if has_run:
                replace(self._records / _UNKNOWN, b"")

    @property
    def _place(self) -> str:
        address = self._store.address
        # Not `resolve`: a symbolic link may be on the disk that is not mounted.
        return address if is_address(address) else os.path.abspath(address)  # noqa: PTH100

    @property
    def _record(self) -> Path:
        return self._records / blake3(os.fsencode(self._place)).hexdigest(8)

    def open(self) -> None:
        """Find the store, or create it if none was ever there. Refuse that of another cluster."""
        store, genesis = self._store, (self._node / "genesis.bin").read_bytes()
        self._id = self._noted_key = ""
        identity = store.identity()
        self._require_known(identity)
        if identity is None:
            self._created_id = self._next_id
            identity = store.create(genesis, self._next_id, self._new_scope())
        self._next_id = new_store_id()
        if identity.genesis != genesis:
            raise StoreError(f"{store.address} has the backups of another cluster")
        for point in map(read_point, (self._node, self._node.parent)):
            if point is not None and point.store_id in {identity.id, *store.ids()}:
                raise StoreError(
                    f"this cluster was restored from {store.address}: {NEW_STORE_ADVICE}"
                )
        store.keep_to(identity)
        self._id = identity.id

    def _new_scope(self) -> str:
        """Return the scope of a new store's signatures, which no store of another log has.

        It is not random: two programs may create the store at once, and the files of both count.
        """
        points = filter(None, map(read_point, (self._node, self._node.parent)))
        restored_ns = max((one.restored_ns for one in points), default=0)
        text = f"{self._place}\n{key_fingerprint(self._node)}\n{restored_ns}"
        return blake3(os.fsencode(text)).hexdigest(16)

    def _require_known(self, identity: Identity | None) -> None:
        """Refuse what is at the address, if a node of this machine has used another store there."""
        others = self._node.parent.glob(f"node-*/{_RECORDS}/{self._record.name}")
        ids = {one: _id_in(one) for one in sorted({self._record, *others}) if one.exists()}
        if identity is not None:
            own = ids.get(self._record)
            # Two programs that start at once may both create the store, and the later one wins.
            if own == identity.id or (own is not None and own == self._created_id):
                return
            ids = {one: known for one, known in ids.items() if known != identity.id}
            if ids and (identity.signed is None or identity.signed.scope == self._new_scope()):
                earlier = self._store.ids()
                ids = {one: known for one, known in ids.items() if known not in earlier}
        elif (self._records / _UNKNOWN).exists() and Path(self._place).is_dir():
            ids[self._records / _UNKNOWN] = ""
        if ids:
            found = "has lost its files" if identity is None else "is another store than before"
            advice = "check the address" if is_address(self._place) else "mount its disk"
            raise StoreError(
                f"{self._store.address} {found}: {advice}. To begin anew with what is there, "
                f"delete {' and '.join(map(str, ids))}"
            )

    def is_in_place(self) -> bool:
        """Return whether the address still leads to the store that was opened."""
        identity = self._store.identity()
        return identity is not None and identity.id == self._id

    def require_in_place(self) -> None:
        """Call it around writes: what went into an empty mount point is not saved."""
        if not self.is_in_place():
            raise StoreError(f"{self._store.address} has lost its files, or was replaced")

    def has_written(self) -> bool:
        """Return whether this node, or one with its cluster key, is known to write to the store."""
        if self._record.exists() and _id_in(self._record) == self._id:
            return True
        if keys := self._store.writers():
            return key_fingerprint(self._node) in keys
        return (self._records / _UNKNOWN).exists()

    def confirm(self) -> None:
        """Record on both sides that the store has this node's log. Repeat it: keys are rotated."""
        key = key_fingerprint(self._node)
        if key and key != self._noted_key:
            self._store.note_writer(key)
            self._noted_key = key
        if not self._record.exists() or _id_in(self._record) != self._id:
            replace(self._record, os.fsencode(f"{self._id}\n{self._place}\n"))
        (self._records / _UNKNOWN).unlink(missing_ok=True)


def _id_in(record: Path) -> str:
    return record.read_text(errors="replace").partition("\n")[0]
