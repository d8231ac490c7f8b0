"""Makes a new cluster with the state that an old one had at some point."""

import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final, NamedTuple

from blake3 import blake3

from quorumbook.cluster.runtime.local.deployment import (
    CLUSTER_KEY,
    Plan,
    create_deployment,
    holds_cluster,
    open_deployment,
    remove_deployment,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.replaying import (
    LogGapError,
    Start,
    Tell,
    entries_after,
    newest_start,
)
from quorumbook.cluster.services.backups.restore_point import RestorePoint, write_point
from quorumbook.cluster.services.backups.statements import statement_files
from quorumbook.cluster.services.backups.store import DAMAGE, Store
from quorumbook.node.audit.archive import is_running
from quorumbook.node.audit.past_state import PastState, stamp_of
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.confirmation.statement import Point

OPERATOR_KEY: Final = "operator.key"
_GENESIS: Final = "genesis.bin"
_SERVER_KEY: Final = Path("web", "server.key")
_NOT_TAKEN: Final = ("node-*", "authority", "machines")
"""With the keys of the first two, old nodes could join. The third is from `create --url`."""


class Reached(NamedTuple):
    """The state at the point that was asked for."""

    state: PastState
    cut_ns: int
    """See `RestorePoint`."""


def replay_to(
    store: Store,
    scratch: Path,
    tell: Tell,
    warn: Tell,
    *,
    index: int | None,
    time_ns: int | None,
    confirmed: ConfirmedLog | None = None,
) -> Reached:
    """Return the state at an index, at a time, or else the newest. Raises StoreError.

    With `confirmed`, it begins at a snapshot that replicas have stated, and compares each entry.
    """
    start = _start(store, scratch, tell, warn, index, time_ns, confirmed)
    state = start.state
    try:
        for entry in entries_after(store, start, tell, warn):
            if time_ns is not None and stamp_of(entry) > time_ns:
                return Reached(state, time_ns)
            if index is None or entry.index <= index:
                state.apply(entry)
                if confirmed is not None:
                    confirmed.applied(state)
            elif stamp_of(entry):  # Until then, the exchange was in this state.
                return Reached(state, stamp_of(entry))
    except LogGapError:
        if state.index != index:
            raise
        return Reached(state, 0)
    if (index is not None and state.index < index) or (time_ns or 0) > state.stamp_ns:
        raise StoreError(
            f"the log in {store.address} ends before that point, with index {state.index} at "
            f"{at_text(state.stamp_ns)}; --latest restores up to there"
        )
    return Reached(state, time_ns or 0)


def refuse_contradicted(
    store: Store, scratch: Path, tell: Tell, warn: Tell, confirmed: ConfirmedLog, state: PastState
) -> None:
    """Raise StoreError if the replicas have stated another log than the one that led to `state`.

    `confirmed` has followed that replay. The first statements about it may be of later entries.
    """
    index = state.index

    def is_decided() -> bool:
        return confirmed.has_witnesses(index) or confirmed.is_contradicted

    if not is_decided() and any(stated > index for stated, _ in statement_files(store)):
        start = _start(store, scratch, tell, lambda _: None, index, None, confirmed)
        with suppress(LogGapError):
            for entry in entries_after(store, start, tell):
                start.state.apply(entry)
                confirmed.applied(start.state)
                if entry.index == index and start.state.chain_digest != state.chain_digest:
                    raise StoreError(f"{store.address} has changed: somebody still writes there")
                if is_decided():
                    break
    if confirmed.is_contradicted and not confirmed.has_witnesses(index):
        raise StoreError(
            f"{confirmed.contradiction}, so it is FORGED. --confirmed restores the part that they "
            "confirm"
        )
    if confirmed.contradiction:
        warn(f"{confirmed.contradiction}: a node or the store is false")


def replay_confirmed(
    store: Store, scratch: Path, tell: Tell, warn: Tell, confirmed: ConfirmedLog
) -> Reached:
    """Return the state at the last entry that enough replicas have stated. Raises StoreError."""
    index, digest = last_confirmed(store, scratch, tell, warn, confirmed)
    reached = replay_to(store, scratch, tell, warn, index=index, time_ns=None, confirmed=confirmed)
    if reached.state.chain_digest != digest:
        raise StoreError(f"{store.address} has changed meanwhile: somebody still writes there")
    if left_out := confirmed.left_out(index):
        warn(left_out)
    return reached


def replay_confirmed_to(
    store: Store, scratch: Path, tell: Tell, warn: Tell, confirmed: ConfirmedLog, index: int
) -> Reached:
    """Return the state at an earlier entry of the confirmed log. Raises StoreError."""
    last = last_confirmed(store, scratch, tell, warn, confirmed).log_index
    if index > last:
        raise StoreError(f"the replicas confirm the log in {store.address} only up to index {last}")
    reached = replay_to(store, scratch, tell, warn, index=index, time_ns=None, confirmed=confirmed)
    # This replay may have begun at an older snapshot, so it needs statements of its own.
    refuse_contradicted(store, scratch, tell, warn, confirmed, reached.state)
    if not confirmed.has_witnesses(index):
        raise StoreError(f"no two replicas confirm index {index} in {store.address}")
    return reached


def last_confirmed(
    store: Store, scratch: Path, tell: Tell, warn: Tell, confirmed: ConfirmedLog
) -> Point:
    """Return the last entry that enough replicas have stated. Raises StoreError without one."""
    before = None
    while start := newest_start(
        store, scratch, tell, warn, index=before, time_ns=None, is_stated=confirmed.begin
    ):
        first = start.state.index
        try:
            for entry in entries_after(store, start, tell, warn):
                start.state.apply(entry)
                confirmed.applied(start.state)
        except LogGapError as error:  # The end of the log may be a thief's.
            warn(str(error))
        if confirmed.last.log_index or not first:
            break
        before = first - 1
    if not confirmed.last.log_index:
        raise StoreError(
            f"the replica keys confirm no entry in {store.address}. Either they are not those of "
            "that time, or the backups are FORGED"
        )
    return confirmed.last


def _start(
    store: Store,
    scratch: Path,
    tell: Tell,
    warn: Tell,
    index: int | None,
    time_ns: int | None,
    confirmed: ConfirmedLog | None,
) -> Start:
    is_stated = (lambda _state: True) if confirmed is None else confirmed.begin
    start = newest_start(
        store, scratch, tell, warn, index=index, time_ns=time_ns, is_stated=is_stated
    )
    if start is None:
        oldest = store.required_backups()[0]
        stamp_ns = store.manifest(oldest).snapshot_stamp_ns
        raise StoreError(
            f"that point is before the oldest snapshot in {store.address}, which is of index "
            f"{oldest.snapshot_index}" + (f" and {at_text(stamp_ns)}" if stamp_ns else "")
        )
    return start


@contextmanager
def new_cluster(target: Path, plan: Plan) -> Iterator[list[Path]]:
    """Yield the nodes' folders of the cluster in `target`, or of a new one that an error removes.

    Raises DeploymentError unless all of them are there and have never run.
    """
    if holds_cluster(target):
        nodes = _node_folders(target)
        is_new = all((one / "fresh").exists() and not is_running(one) for one in nodes)
        if not is_new or len(nodes) != len(open_deployment(target).members):
            raise DeploymentError(
                f"{target} has a cluster that has run or is incomplete; restore into an empty "
                "folder, or into one that `quorumbook create` has just written"
            )
        yield nodes
        return
    if target.exists() and any(one.name != "lost+found" for one in target.iterdir()):
        raise DeploymentError(f"{target} is not empty; a restore makes a new cluster")
    create_deployment(target, plan)
    try:
        yield _node_folders(target)
    except BaseException:
        remove_deployment(target)
        raise


def _node_folders(root: Path) -> list[Path]:
    """Return those that will run. A folder without the key only tells others where a node is."""
    return sorted(key.parent for key in root.glob(f"**/node-*/{CLUSTER_KEY}"))


def read_secrets(folder: Path) -> dict[Path, bytes]:
    """Return the keys in a copy of an old cluster's folder, by their paths from there."""
    paths = (one.relative_to(folder) for one in sorted(folder.rglob("*.key")) if one.is_file())
    found = {
        path: (folder / path).read_bytes()
        for path in paths
        if path.name != CLUSTER_KEY
        and not any(one.match(name) for one in path.parents[:-1] for name in _NOT_TAKEN)
    }
    if not found:
        raise DeploymentError(f"{folder} has no keys such as {OPERATOR_KEY}")
    inner = [path.parent for path in found if path.name == OPERATOR_KEY]
    if inner and Path() not in inner:  # Its keys would be put where no program looks.
        raise DeploymentError(f"--secrets is the copy of a cluster's folder: {folder / inner[0]}")
    if (folder / replica_keys.FILE).exists():  # The next safe must know that commands are signed.
        found[Path(replica_keys.FILE)] = (folder / replica_keys.FILE).read_bytes()
    return found


def require_same_server_key(root: Path, secrets: dict[Path, bytes]) -> None:
    """Raise DeploymentError if `create` gave the web machines new keys instead of the old ones."""
    old = secrets.get(_SERVER_KEY)
    if old and any(one.read_bytes() != old for one in root.glob(f"machines/*/data/{_SERVER_KEY}")):
        raise DeploymentError(
            f"the web processes in {root} have a new server.key, so no API key would work: delete "
            "that folder, and write it again with the same --secrets"
        )


def _has_same_backup_key(root: Path, content: bytes) -> bool:
    """Return whether `create` has taken the key over. Its copy may encrypt, unlike the old one."""
    own = backup_key.key_in(root)
    return own is not None and bool(own.secret) and own.secret.hex().encode() in content


def point_of(store: Store, reached: Reached, *, is_verified: bool) -> RestorePoint:
    """Return the record of a restore that happens now. The state must not be halted yet."""
    state, identity = reached.state, store.identity()
    genesis, digests = state.genesis.encode(), state.digests()
    last_stamp_ns = 0
    with suppress(*DAMAGE):
        last_stamp_ns = store.last_stamp_ns()
    return RestorePoint(
        identity.id if identity is not None else "",
        blake3(genesis).hexdigest(),
        digests.index,
        state.stamp_ns,
        reached.cut_ns,
        # All of the old cluster was before it, also if this machine's clock is behind.
        max(time.time_ns(), state.stamp_ns, last_stamp_ns),
        digests.chain.hex(),
        digests.state.hex(),
        digests.ledger.hex(),
        is_halted=True,
        backup_key=store.key.public.hex() if store.key and is_verified else "",
    )


def give_state(
    root: Path,
    nodes: list[Path],
    store: Store,
    reached: Reached,
    scratch: Path,
    secrets: dict[Path, bytes],
    *,
    is_verified: bool = False,
) -> RestorePoint:
    """Turn the cluster in `root`, which never ran, into the restored one.

    It starts halted: cancelled orders are back in the book, and a vault may have paid what this
    state does not know.
    """
    state = reached.state
    genesis = state.genesis.encode()
    if any((node / _GENESIS).read_bytes() == genesis for node in nodes):
        raise DeploymentError(
            f"{root} has the keys of the old nodes, which could join the restored cluster; "
            "restore into a new folder"
        )
    point = point_of(store, reached, is_verified=is_verified)
    state.halt(time.time_ns())
    state.write_nodes(nodes, scratch)
    copies = sorted(root.rglob(_GENESIS))
    for file in copies:
        replace(file, genesis)
    if (root / OPERATOR_KEY).exists():  # The restored exchange does not know it.
        (root / OPERATOR_KEY).rename(root / f"{OPERATOR_KEY}.unused")
    for path, content in secrets.items():
        if path == Path(backup_key.FILE) and _has_same_backup_key(root, content):
            continue
        for folder in reversed(path.parents[:-1]):
            make_folder(root / folder)
        replace(root / path, content)
    # Into the folder of each machine too: `restore-database` may run on any of them.
    # The other operators get copies of the root's node-N.
    for folder in {*nodes, *root.glob("node-[1-9]*/"), *(file.parents[1] for file in copies), root}:
        write_point(folder, point)
    return point
