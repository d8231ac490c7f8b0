# Generated from node/schema/events/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Events of the vault and its batches."""

from typing import NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.event_types.event_header import Header
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EntryKind


class SharesMoved(NamedTuple):
    """Shares were transferred from (above 0) or to (below 0) account `peer` of an exiting owner."""

    header: Header
    market: int
    """Number of the market."""
    peer: int
    """The other account."""
    yes: int
    """Lots of YES."""
    no: int
    """Lots of NO."""


class VaultBound(NamedTuple):
    """The exchange was bound to a vault; `account` receives the fees."""

    header: Header
    chain_id: int
    """Chain of the vault."""
    vault: bytes
    """Address of the vault."""
    account: int
    """Account that receives the fees."""


@prints(kind=EntryKind, code=Code)
class InboxConsumed(NamedTuple):
    """The next entry of the vault's inbox was processed; `kind` is of `EntryKind`."""

    header: Header
    entry: int
    """Index of the entry in the inbox."""
    kind: int
    """As in INBOX_SEEN."""
    holder: int
    """Number of the vault account."""
    account: int
    """Number of the venue's account."""
    code: int
    """OK, or why the entry had no effect: KEY_EXISTS."""


class InboxDisputed(NamedTuple):
    """Two replicas reported different entries. With peer 0, the entry cannot be processed."""

    header: Header
    entry: int
    """Index of the entry in the inbox."""
    key: int
    """Key of a replica that reported the entry."""
    peer: int
    """Key of a replica that reported something else.

    0 if all agree, but the venue cannot process the entry.
    """


class BatchCut(NamedTuple):
    """A batch was sealed. It contains every change before this event."""

    header: Header
    sequence: int
    """Sequence of the batch."""
    inbox_cursor: int
    """Last processed entry of the inbox."""
    size: int
    """Size of the payload."""


class BatchDisputed(NamedTuple):
    """Two replicas signed different digests of the same batch."""

    header: Header
    sequence: int
    """Sequence of the batch."""
    key: int
    """Key of a replica that signed the batch."""
    peer: int
    """Key of a replica that signed another digest."""


class BatchesSettled(NamedTuple):
    """How far batches have been settled, as reported by a majority of the replicas."""

    header: Header
    posted: int
    """Last batch in the latest block."""
    safe: int
    """Last batch in the safe block."""
    final: int
    """Last batch in the finalized block."""
