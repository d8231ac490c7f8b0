# Generated from node/schema/records/confirmation.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The record of how far a node's history is confirmed."""

from typing import Any, NamedTuple

from quorumbook.client.formats import records as formats


class ConfirmationRecord(NamedTuple):
    """How far the replicas have confirmed the history of the node that answers.

    All fields are 0 until signatures are required.
    """

    required: bool
    """True unless `required` is 0: 1 if a settler may sign only confirmed batches."""
    replicas: int
    """Replica keys that are neither stopped nor revoked."""
    needed: int
    """How many of them must state an entry."""
    slowest_key: int
    """Number of the other replica's key that has stated the least."""
    stated_index: int
    """Last log index that this node has stated."""
    confirmed_index: int
    """Last log index that this node and enough replicas have stated."""


def _confirmation(fields: tuple[Any, ...]) -> ConfirmationRecord:
    return ConfirmationRecord(
        required=fields[0] != 0,
        replicas=fields[1],
        needed=fields[2],
        slowest_key=fields[3],
        stated_index=fields[4],
        confirmed_index=fields[5],
    )


def parse_confirmation(record: bytes) -> ConfirmationRecord:
    """Read one CONFIRMATION record."""
    return _confirmation(formats.CONFIRMATION.unpack(record))
