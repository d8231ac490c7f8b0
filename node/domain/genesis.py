"""Genesis: what every replica of one cluster agrees on before the first log entry."""

from typing import Final

from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.identifiers import CLUSTER_ID_SIZE, MAX_SHARD, PUBLIC_KEY_SIZE
from quorumbook.node.domain.limits import LIMIT_COUNT, LIMIT_RANGES

FIRST_MARK: Final = b"QBGENES1"
"""Begins a genesis of the first rules, which does not name their version."""
MARK: Final = b"QBGENES2"
"""Begins a genesis that ends with the version of its rules."""


class Genesis:
    """The cluster's id, shard, first operator key and limits.

    Its bytes are the root of the chain digest.
    """

    def __init__(
        self,
        cluster_id: bytes,
        shard: int,
        operator_public_key: bytes,
        limits: tuple[int, ...],
        rules_version: int = RULES_VERSION,
    ) -> None:
        """Store a 16-byte id, an Ed25519 public key, and a value for each `Limit`, in order.

        Raises ValueError if a size, the shard or a limit is out of range.
        """
        if len(cluster_id) != CLUSTER_ID_SIZE:
            raise ValueError(f"a cluster id has {CLUSTER_ID_SIZE} bytes, not {len(cluster_id)}")
        if not 0 <= shard <= MAX_SHARD:
            raise ValueError(f"shard {shard} is not in 0..{MAX_SHARD}")
        if len(operator_public_key) != PUBLIC_KEY_SIZE:
            size = len(operator_public_key)
            raise ValueError(f"a public key has {PUBLIC_KEY_SIZE} bytes, not {size}")
        if len(limits) != LIMIT_COUNT:
            raise ValueError(f"genesis sets {LIMIT_COUNT} limits, not {len(limits)}")
        for number, (value, bounds) in enumerate(zip(limits, LIMIT_RANGES, strict=True)):
            if not bounds.least <= value <= bounds.most:
                raise ValueError(f"limit {number} is {value}, not in {bounds.least}..{bounds.most}")
        self.cluster_id = cluster_id
        self.shard = shard
        self.operator_public_key = operator_public_key
        if not RULES_VERSION <= rules_version <= NEWEST_RULES:
            raise ValueError(f"rules {rules_version} are not in {RULES_VERSION}..{NEWEST_RULES}")
        self.limits = limits
        self.rules_version = rules_version

    def encode(self) -> bytes:
        """Return the canonical bytes.

        64-bit little-endian integers and raw keys, in the order of the fields.
        """
        first = self.rules_version == RULES_VERSION
        parts = [FIRST_MARK if first else MARK, self.cluster_id, self.shard.to_bytes(8, "little")]
        parts.append(self.operator_public_key)
        parts.extend(value.to_bytes(8, "little") for value in self.limits)
        if not first:
            parts.append(self.rules_version.to_bytes(8, "little"))
        return b"".join(parts)


def newer_rules(version: int) -> str:
    """Return what to do about data that was written under rules this program does not know."""
    return (
        f"written under rules {version}, and this program knows 1 to {NEWEST_RULES}: "
        "install a newer version of Quorumbook"
    )


def default_limits() -> tuple[int, ...]:
    """Return the default of every limit, in the order of `Limit`."""
    return tuple(bounds.default for bounds in LIMIT_RANGES)
