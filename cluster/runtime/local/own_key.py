"""Which key a command uses where it needs no account's: that of `--as`, or the machine's."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.output.failure import DeploymentError

KEY_VARIABLE: Final = "QUORUMBOOK_AS"
STAFF_KEY: Final = "staff.key"
_SENDING: Final = ("operator.key", STAFF_KEY, "keys/stopper.key")
_READING: Final = ("operator.key", STAFF_KEY, "keys/reader.key", "keys/stopper.key")

_chosen: list[str | None] = [None]


@contextmanager
def chosen_key(name: str | None) -> Iterator[None]:
    """Use a key, by its name or its file, for the time of a block."""
    _chosen.append(name)
    try:
        yield
    finally:
        _chosen.pop()


def chosen_file(root: Path) -> Path | None:
    """Return the file that `--as` names, which may be missing; None for the usual key."""
    name = _chosen[-1]
    if not name or name == "operator":
        return None
    is_file = "/" in name or name.endswith(".key")
    return Path(name).expanduser() if is_file else root / "keys" / f"{name}.key"


def own_key_file(root: Path, *, sends: bool = True, preferred: str = "") -> Path:
    """Return the file of the key for the cluster in `root`, or raise DeploymentError.

    A machine without the operator's key, such as a node's, uses a stopper's or a reader's. The key
    named `preferred` comes before all of them, if it exists.
    """
    if file := chosen_file(root):
        if not file.exists():
            raise DeploymentError(f"there is no key {file}; `quorumbook keys init` creates one")
        return file
    first = [f"keys/{preferred}.key"] if preferred else []
    for one in first + list(_SENDING if sends else _READING):
        if (root / one).exists():
            return root / one
    raise DeploymentError(
        f"there is no key 'operator' in {root}, and no keys/stopper.key; `quorumbook --as KEY` "
        "names another key. Or run this command on the operator's machine"
    )


def substitute_advice(root: Path) -> str:
    """Return what to do if a stopper's or reader's key stands in for the operator's, else ""."""
    if _chosen[-1] or (root / "operator.key").exists():
        return ""
    return (
        f"{root} has no operator.key: run this command on the operator's machine, or name another "
        "key with `quorumbook --as KEY`"
    )


def require_operator(root: Path) -> None:
    """Raise DeploymentError where only a stopper's or a reader's key would be used."""
    if advice := substitute_advice(root):
        raise DeploymentError(advice)
