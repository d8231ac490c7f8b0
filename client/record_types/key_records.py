# Generated from node/schema/records/keys.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of keys."""

from typing import Any, NamedTuple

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


class ProtectionRecord(NamedTuple):
    """Whether the exchange is protected."""

    operators: int
    """How many operators must agree; 0 if the exchange is not protected."""
    complete: bool
    """True unless `complete` is 0.

    1 once the keys that operators had granted for accounts are revoked.
    """


class SigningRecord(NamedTuple):
    """Whether every write must be signed."""

    required: bool
    """True unless `required` is 0: 1 once the operators have voted for SIGNATURES_REQUIRE."""
    since_index: int
    """First log index whose writes must be signed, or 0."""
    since_ns: int
    """Time of the last vote, or 0."""


class VoteRecord(NamedTuple):
    """An operator's vote for a command that waits for other operators."""

    number: int
    """256 times the key's number, and a slot."""
    key: int
    """Number of the operator's key."""
    command: int
    """Type of the command."""
    expiry_ns: int
    """Time at which the vote ends."""
    topic: int
    """The stop, pause, halt or event's result that the command is about, or 0.

    A new one, or a dispute, deletes the vote.
    """
    length: int
    """Length of the command's body."""
    body: bytes
    """The command after its sequence, filled with zeros."""


class LongVoteRecord(NamedTuple):
    """A VOTE with room for the longer commands of rules 9."""

    number: int
    """As in VOTE."""
    key: int
    """As in VOTE."""
    command: int
    """As in VOTE."""
    expiry_ns: int
    """As in VOTE."""
    topic: int
    """As in VOTE."""
    length: int
    """As in VOTE."""
    body: bytes
    """As in VOTE."""


def parse_keys(records: bytes) -> list[KeyRecord]:
    """Read KEY records."""
    return list(map(KeyRecord._make, formats.KEY.iter_unpack(records)))


def _protection(fields: tuple[Any, ...]) -> ProtectionRecord:
    return ProtectionRecord(operators=fields[0], complete=fields[1] != 0)


def parse_protection(record: bytes) -> ProtectionRecord:
    """Read one PROTECTION record."""
    return _protection(formats.PROTECTION.unpack(record))


def _signing(fields: tuple[Any, ...]) -> SigningRecord:
    return SigningRecord(required=fields[0] != 0, since_index=fields[1], since_ns=fields[2])


def parse_signing(record: bytes) -> SigningRecord:
    """Read one SIGNING record."""
    return _signing(formats.SIGNING.unpack(record))


def _vote(fields: tuple[Any, ...]) -> VoteRecord:
    return VoteRecord(
        number=fields[0],
        key=fields[1],
        command=fields[2],
        expiry_ns=fields[3],
        topic=fields[4],
        length=fields[5],
        body=fields[7],
    )


def parse_votes(records: bytes) -> list[VoteRecord]:
    """Read VOTE records."""
    return list(map(_vote, formats.VOTE.iter_unpack(records)))


def _long_vote(fields: tuple[Any, ...]) -> LongVoteRecord:
    return LongVoteRecord(
        number=fields[0],
        key=fields[1],
        command=fields[2],
        expiry_ns=fields[3],
        topic=fields[4],
        length=fields[5],
        body=fields[7],
    )


def parse_long_votes(records: bytes) -> list[LongVoteRecord]:
    """Read LONG_VOTE records."""
    return list(map(_long_vote, formats.LONG_VOTE.iter_unpack(records)))
