"""Version 3 of the vault on a simulated chain. Like the contract, it never reads a chunk."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final
from unittest.mock import patch

from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.cluster.runtime.chain.vault_chain import (
    EXIT_REQUESTED,
    ROOT_VERSION,
    Batch,
    Header,
    RefusedError,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.signers.signatures import check_quorum
from quorumbook.cluster.services.settlement.state_tree import chunks, root_payload
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload
from quorumbook.node.wallet.keccak import keccak

_SMALL_CHUNK: Final = 16
"""Bytes after a chunk's header."""


class SimulatedRootVault(SimulatedVault):
    """Stores a root and published chunks. The cash in its ledger is only the sum of deposits."""

    def __init__(self, terms: VaultSettings) -> None:
        """Deploy."""
        super().__init__(terms)
        self.published: dict[bytes, bytes] = {}
        """Chunks by their hashes."""
        self._exit_entries: dict[int, int] = {}

    @property
    def root(self) -> bytes:
        """The root of the last batch."""
        return self.batches[-1].header.liabilities_root if self.batches else bytes(32)

    def request_exit(self, owner: bytes) -> None:
        """Request an exit, also without cash."""
        account = self._known(owner)
        if account in self.leaving:
            raise RefusedError("ExitPending")
        self.leaving[account] = True
        self._enter(EXIT_REQUESTED, account, owner, bytes(32))
        self._exit_entries[account] = len(self.entries)

    def publish(self, chunk: bytes) -> None:
        """Publish a part of a batch's data."""
        if not 0 < len(chunk) <= chunks.CHUNK_MAX:
            raise RefusedError("BadChunk")
        self.published[keccak(chunk)] = chunk

    def settle(self, header: Header, payload: bytes, signatures: bytes) -> None:
        """Settle a batch."""
        digest = self.check(header, payload, signatures)
        self.ledger.advance(header, digest)
        self.batches.append(Batch(header, payload, digest))
        for account, amount, ends_exit in root_payload.read(payload).payments:
            owner = self.ledger.owners[account - 1]
            self.queued[owner] = self.queued.get(owner, 0) + amount
            if ends_exit and self._exit_entries.get(account, 0) <= header.inbox_cursor:
                self.leaving.pop(account, None)

    def check(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Return a batch's digest, or raise RefusedError if it would not settle now."""
        self.ledger.check(header)
        digest = self.ledger.digest(header, payload)
        check_quorum(digest, signatures, self.terms.threshold, self.terms.signers)
        try:
            self._check_payload(root_payload.read(payload))
        except DataError as error:
            raise RefusedError("BadPayload") from error
        return digest

    def _check_payload(self, payload: RootPayload) -> None:
        accounts = [one.account for one in payload.payments]
        if not payload.chunks or payload.undo is not None:
            raise RefusedError("BadPayload")
        if not max(accounts, default=0) <= payload.accounts <= len(self.ledger.owners):
            raise RefusedError("UnknownAccount")
        if any(one not in self.published for one in payload.chunks):
            raise RefusedError("NotPublished")
        if accounts != sorted(set(accounts) - {0}):
            raise RefusedError("NotCanonical")
        queued = sum(self.queued.values()) + sum(one.amount for one in payload.payments)
        if queued > self.ledger.totals.cash:
            raise RefusedError("Overdrawn")


def new_vault(terms: VaultSettings) -> SimulatedVault:
    """Return a new vault of the version that `terms` name."""
    return SimulatedRootVault(terms) if terms.version >= ROOT_VERSION else SimulatedVault(terms)


@contextmanager
def small_chunks() -> Iterator[None]:
    """Make chunks so small that the batches of a few traders have several."""
    header = chunks.CHUNK_MAX - chunks._ROOM  # noqa: SLF001
    with patch.multiple(chunks, CHUNK_MAX=header + _SMALL_CHUNK, _ROOM=_SMALL_CHUNK):
        yield
