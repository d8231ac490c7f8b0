"""What a node says about its history, signed with the replica key of its machine."""

import struct
from collections.abc import Container, Iterable, Sequence
from typing import Final, NamedTuple

from blake3 import blake3
from nacl.exceptions import CryptoError
from nacl.signing import SigningKey, VerifyKey

from quorumbook.node.domain.identifiers import DIGEST_SIZE
from quorumbook.node.storage.snapshot_meta import SnapshotMeta

WITNESSES: Final = 2
"""Other replicas that must have stated a snapshot. One of two is honest."""
_DOMAIN: Final = b"quorumbook statement 1"
_HEAD: Final = struct.Struct("<32sq32sBB")
"""The public key, the point, and the numbers of snapshots and of included points."""
_SIGNATURE_SIZE: Final = 64
_RESTORE: Final = b"quorumbook restore".ljust(DIGEST_SIZE - 8)
"""With its number, it is sent as the last included point, which older versions ignore."""
_SNAPSHOT: Final = struct.Struct("<qqqq32s32s32s")


class Point(NamedTuple):
    """A log index, and the chain digest after that entry. It stands for all entries up to there."""

    log_index: int
    digest: bytes


NOWHERE: Final = Point(0, bytes(DIGEST_SIZE))


class Statement(NamedTuple):
    """A statement whose signature is right."""

    replica: bytes
    """The public key that has signed it."""
    point: Point
    """The replica has this history, applied in time, and will only ever state its continuation."""
    snapshots: tuple[bytes, ...]
    """The hashes of its last snapshots up to that point."""
    included: tuple[bytes, ...]
    """The digests of other replicas' last points that are part of this history."""
    signed: bytes
    """All of it, as it is sent and stored."""
    restore: int = 0
    """The restore with which its cluster began: see `restores`."""


def sign_statement(
    key: SigningKey,
    genesis_hash: bytes,
    point: Point,
    snapshots: Sequence[bytes] = (),
    included: Sequence[bytes] = (),
    restore: int = 0,
) -> bytes:
    """Return a signed statement for the cluster with this genesis."""
    if restore:
        included = [*included, _RESTORE + restore.to_bytes(8, "little")]
    head = _HEAD.pack(bytes(key.verify_key), *point, len(snapshots), len(included))
    body = b"".join((head, *snapshots, *included))
    return body + key.sign(_DOMAIN + genesis_hash + body).signature


def read_statement(signed: bytes, genesis_hash: bytes, keys: Container[bytes]) -> Statement | None:
    """Return a statement, or None unless one of `keys` has signed it for this cluster."""
    if len(signed) < _HEAD.size + _SIGNATURE_SIZE:
        return None
    replica, index, digest, snapshots, included = _HEAD.unpack_from(signed)
    body, signature = signed[:-_SIGNATURE_SIZE], signed[-_SIGNATURE_SIZE:]
    if replica not in keys or len(body) != _HEAD.size + (snapshots + included) * DIGEST_SIZE:
        return None
    try:
        VerifyKey(replica).verify(_DOMAIN + genesis_hash + body, signature)
    except CryptoError:
        return None
    hashes = tuple(body[at : at + DIGEST_SIZE] for at in range(_HEAD.size, len(body), DIGEST_SIZE))
    restore = 0
    if included and hashes[-1].startswith(_RESTORE):
        hashes, restore = hashes[:-1], int.from_bytes(hashes[-1][len(_RESTORE) :], "little")
    point = Point(index, digest)
    return Statement(replica, point, hashes[:snapshots], hashes[snapshots:], signed, restore)


def snapshot_hash(meta: SnapshotMeta) -> bytes:
    """Return the hash of a snapshot. Its state digest covers the pages.

    The previous term and the members' addresses are left out: honest nodes may differ in them.
    """
    numbers = (meta.index, meta.term, meta.page_count, meta.stamp_ns)
    digests = (meta.chain_digest, meta.state_digest, meta.genesis_hash)
    return blake3(_SNAPSHOT.pack(*numbers, *digests) + meta.membership).digest()


def quorum_of(replicas: int) -> int:
    """Return how many replicas confirm a history: 3 of 3, 3 of 4, 4 of 5.

    Any two such sets have two replicas in common, so one of those is honest.
    """
    return max(1, min(replicas, (replicas + 3) // 2))


def witnesses_of(replicas: int) -> int:
    """Return how many others a node may follow past a late entry: 2 of 3, 3 of 4, 3 of 5.

    So many honest nodes were then in time that a history without that entry gets no quorum.
    """
    return replicas - quorum_of(replicas) + WITNESSES


def reached_by(points: Iterable[Point], count: int) -> Point:
    """Return the newest point that `count` of these points of one history have reached."""
    newest_first = sorted(points, reverse=True)
    return newest_first[count - 1] if len(newest_first) >= count else NOWHERE
