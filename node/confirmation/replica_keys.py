"""The public keys of the replicas: in the state, and in the file for a new node and the safe."""

from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.node.confirmation.restores import restore_line
from quorumbook.node.domain import terms
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE

if TYPE_CHECKING:
    from quorumbook.node.engine.state.state import State

FILE: Final = "replicas.txt"
_HEADING: Final = "# This exchange requires signatures. These public keys are its replicas'.\n"


class ReplicaKey(NamedTuple):
    """A replica key that is not revoked. A stopped one does not count; `number` may be 0."""

    public_key: bytes
    number: int
    counts: bool


def replica_keys_in(state: State) -> tuple[ReplicaKey, ...]:
    """Return the replica keys of a state."""
    return tuple(
        ReplicaKey(key.public_key, key.number, key.counts_for_quorum)
        for key in state.registers.role_keys
        if key.role == terms.REPLICA and key.revoked == 0
    )


def encode_replica_keys(keys: Iterable[bytes], restore: int = 0) -> bytes:
    """Return the content of the file."""
    listed = _HEADING + "".join(f"{key.hex()}\n" for key in sorted(keys))
    return listed.encode() + restore_line(restore)


def decode_replica_keys(content: bytes) -> list[bytes]:
    """Return the keys in such a file. Raises ValueError that names a wrong line."""
    keys = set()
    for number, line in enumerate(content.decode("utf-8-sig", "replace").splitlines(), 1):
        text = line.partition("#")[0].strip().removeprefix("0x")
        if not text:
            continue
        if len(text) != 2 * PUBLIC_KEY_SIZE or text.strip("0123456789abcdefABCDEF"):
            raise ValueError(f"line {number} is not a public key of 64 hexadecimal digits")
        keys.add(bytes.fromhex(text))
    if not keys:
        raise ValueError("it has no key")
    return sorted(keys)


def read_replica_keys(file: Path) -> list[bytes]:
    """Return the keys in a file. Raises OSError, or ValueError that names the file."""
    try:
        return decode_replica_keys(file.read_bytes())
    except ValueError as error:
        raise ValueError(f"{file} is no list of replica keys: {error}") from error
