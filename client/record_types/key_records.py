# Generated from node/schema/records/keys.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of keys."""

from __future__ import annotations

from typing import NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.formats import records as formats
from quorumbook.node.domain.terms import Role


@prints(role=Role)
class KeyRecord(NamedTuple):
    """A key of an account. `rights` are 0 unless a wallet registered it."""

    number: int
    """Number of the key."""
    role: int
    """A value of `Role`."""
    account: int
    """Number of the account."""
    revoked: int
    """1 if the key has ended."""
    public_key: bytes
    """Ed25519 key."""
    rights: int
    """1 READ, 2 TRADE, 3 WITHDRAW; 0 if no wallet has registered the key."""
    expiry_ns: int
    """Time at which the key ends, if it has rights."""


def parse_keys(records: bytes) -> list[KeyRecord]:
    """Read KEY records."""
    return list(map(KeyRecord._make, formats.KEY.iter_unpack(records)))
