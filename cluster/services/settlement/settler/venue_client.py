"""What a settler asks of the venue: questions to its own node, commands to whoever leads."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Final, NamedTuple, Protocol

from quorumbook.client import Client, RejectedError
from quorumbook.client.record_types.confirmation_records import ConfirmationRecord
from quorumbook.client.record_types.vault_records import (
    PositionChangeRecord,
    ReplicaRecord,
    ReportedEntryRecord,
    VaultAccountRecord,
    VaultRecord,
    WholeBatch,
)
from quorumbook.node.domain.codes import Code

_SAID_ALREADY: Final = (Code.INBOX_INDEX_INVALID, Code.UNKNOWN_BATCH)
"""Codes that mean that a majority was faster, and nothing is left to report."""


class VenueBooks(NamedTuple):
    """Accounts and net positions as the venue answers them."""

    holders: Sequence[VaultAccountRecord]
    lanes: Sequence[PositionChangeRecord]


class VenueClient(Protocol):
    """The venue, for one replica's key. Every call may raise ClientError.

    The data to sign comes from the settler's own node. So a signature shows that replica's result,
    and a faulty node can only mislead its own settler.
    """

    async def key(self) -> int:
        """Return the number of this settler's key."""

    async def state(self) -> VaultRecord | None:
        """Return the node's state of the vault; None if there is none."""

    async def last_sealed_batch(self) -> int:
        """Return the last sealed batch that the leader knows."""

    async def batch(self, sequence: int) -> WholeBatch | None:
        """Return a batch with its signatures and payload; None when it is not there."""

    async def confirmation(self) -> ConfirmationRecord:
        """Return how far the replicas have confirmed the node's history."""

    async def pieces(self, sequence: int) -> list[bytes] | None:
        """Return the payloads before a batch's own; None when they are deleted."""

    async def reported_entries(self) -> list[ReportedEntryRecord]:
        """Return this key's reports of entries that were not processed yet."""

    async def replicas(self) -> list[ReplicaRecord]:
        """Return the progress of the vault that each replica has seen."""

    async def books(self) -> VenueBooks:
        """Return every account of the vault's as the node has it."""

    async def report_inbox_entry(
        self, index: int, kind: int, holder: int, owner: bytes, value: bytes, entry_hash: bytes
    ) -> None:
        """Report an inbox entry."""

    async def sign_batch(
        self,
        sequence: int,
        digest: bytes,
        signature: bytes,
        vault_version: int = 1,
        vault_revision: int = 0,
    ) -> None:
        """Add a signature to a batch."""

    async def report_progress(self, posted: int, safe: int, final: int) -> None:
        """Report the vault's last batch at three depths."""


class SdkVenueClient:
    """Implements `VenueClient` with two clients; one of them only uses the settler's own node."""

    def __init__(self, make_commands: Callable[[], Client], questions: Client) -> None:
        """Send queries through `questions`, and commands through a client created when needed."""
        self._make: Final = make_commands
        self._client: Client | None = None
        self._opening: Final = asyncio.Lock()
        self._questions: Final = questions

    async def _commands(self) -> Client:
        """Return a client with a session; a new one if the cluster has closed the last session."""
        async with self._opening:
            if self._client is not None and self._client.session.failure is not None:
                await self._client.close()
                self._client = None
            if self._client is None:
                self._client = await self._make().open()
            return self._client

    async def close(self) -> None:
        """Log out."""
        if self._client is not None:
            await self._client.close()
        await self._questions.close()

    async def key(self) -> int:
        """Return the number of this settler's key. A lying leader could name another replica's."""
        return await self._questions.queries.own_key()

    async def state(self) -> VaultRecord | None:
        """Return the node's state of the vault; None if there is none."""
        return await self._questions.vault.state()

    async def last_sealed_batch(self) -> int:
        """Return the last sealed batch that the leader knows."""
        state = await (await self._commands()).vault.state(linearizable=True)
        return state.sequence if state else 0

    async def batch(self, sequence: int) -> WholeBatch | None:
        """Return a batch with its signatures and payload; None when it is not there."""
        return await self._questions.vault.batch(sequence)

    async def confirmation(self) -> ConfirmationRecord:
        """Return how far the replicas have confirmed the node's history."""
        return await self._questions.vault.confirmation()

    async def pieces(self, sequence: int) -> list[bytes] | None:
        """Return the payloads before a batch's own; None when they are deleted."""
        return await self._questions.vault.pieces(sequence)

    async def reported_entries(self) -> list[ReportedEntryRecord]:
        """Return this key's reports of entries that were not processed yet."""
        return await self._questions.vault.reported_entries(await self.key())

    async def replicas(self) -> list[ReplicaRecord]:
        """Return the progress of the vault that each replica has seen."""
        return await self._questions.vault.replicas()

    async def books(self) -> VenueBooks:
        """Return every account of the vault's as the node has it."""
        vault = self._questions.vault
        return VenueBooks(await vault.accounts(), await vault.position_changes())

    async def report_inbox_entry(
        self, index: int, kind: int, holder: int, owner: bytes, value: bytes, entry_hash: bytes
    ) -> None:
        """Report an inbox entry."""
        vault = (await self._commands()).vault
        await _unless_late(vault.report_inbox_entry(index, kind, holder, owner, value, entry_hash))

    async def sign_batch(
        self,
        sequence: int,
        digest: bytes,
        signature: bytes,
        vault_version: int = 1,
        vault_revision: int = 0,
    ) -> None:
        """Add a signature to a batch."""
        vault = (await self._commands()).vault
        await _unless_late(
            vault.sign_batch(sequence, digest, signature, vault_version, vault_revision)
        )

    async def report_progress(self, posted: int, safe: int, final: int) -> None:
        """Report the vault's last batch at three depths."""
        await (await self._commands()).vault.report_progress(posted, safe, final)


async def _unless_late(said: Awaitable[object]) -> None:
    try:
        await said
    except RejectedError as error:
        if error.code not in _SAID_ALREADY:
            raise
