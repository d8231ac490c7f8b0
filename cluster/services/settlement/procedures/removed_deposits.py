"""Proves that the chain has removed credited deposits, and frees signers of the dead batches.

The vault accepts a batch only if its inbox hash is the vault's at the same entry. An entry's hash
is written once. So another hash in a final block means that the batch can never settle.

Each batch is forgotten only by such a proof of its own. Otherwise a thief could have one dead batch
signed, and so erase the record of later valid ones.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final, NamedTuple

from hexbytes import HexBytes

from quorumbook.cluster.runtime.chain.vault_chain import Depth
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader, open_vault
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.signers.signed_batches import SignedBatch, SignedBatches
from quorumbook.cluster.services.settlement.signers.signers import Vault
from quorumbook.config.chain_providers import company, provider_urls


@contextmanager
def open_with_two(urls: str, vault: str) -> Iterator[VaultReader]:
    """Open a vault so that each answer needs two companies, whatever the settings say."""
    each = {company(url): url for url in reversed(provider_urls(urls))}
    if len(each) <= 1:
        raise DeploymentError(
            "two chain providers must agree on this: name two or three of different companies in "
            "QUORUMBOOK_RPC, with spaces between them"
        )
    with open_vault(" ".join(each.values()), vault, needs_two=True, agree=True) as found:
        yield found


class InboxInBlock:
    """The vault's inbox in one block."""

    def __init__(self, vault: VaultReader, depth: Depth) -> None:
        """Read the newest block of a depth."""
        self._vault: Final = vault
        self._hashes: Final[dict[int, bytes]] = {}
        self.block: Final = bytes(vault.web3.eth.get_block(depth)["hash"])
        sequence, _, _, count = self._call("progress")
        self.last_batch: Final[int] = sequence
        self.count: Final[int] = count

    def has(self, index: int, entry_hash: bytes) -> bool:
        """Return whether the inbox has this entry, and so all entries before it."""
        if index > self.count:
            return False
        if index not in self._hashes:
            self._hashes[index] = self._call("inboxHash", index)
        return self._hashes[index] == entry_hash

    def refutes(self, index: int, entry_hash: bytes) -> bool:
        """Return whether another entry has taken its place. A missing one could still return."""
        return index <= self.count and not self.has(index, entry_hash)

    def _call(self, function: str, *arguments: object) -> Any:  # noqa: ANN401 - as the contract has it
        data = vault_interface().call(function, *arguments)
        output = self._vault.web3.eth.call(
            {"to": self._vault.vault, "data": data}, HexBytes(self.block)
        )
        return vault_interface().result(function, bytes(output))[0]


class Forgotten(NamedTuple):
    """The batches that were forgotten, and those that no final block decides yet."""

    forgotten: list[int]
    undecided: list[int]


def forget_dead_batches(record: SignedBatches, urls: str, address: str) -> Forgotten:
    """Forget each signed batch that the vault can never accept.

    Each needs its own proof. Otherwise a thief on the settler's machine could have one dead batch
    signed, and so get the record of later, valid ones deleted.
    """
    dead: list[SignedBatch] = []
    undecided: list[int] = []
    with open_with_two(urls, address) as found:
        vault = Vault(found.chain_id, bytes.fromhex(found.vault[2:]))
        final = InboxInBlock(found, "finalized")
        for batch in record.newest_first(vault):
            if final.refutes(batch.inbox_cursor, batch.inbox_hash):
                dead.append(batch)
            elif batch.inbox_cursor > final.count:
                undecided.append(batch.sequence)
            elif batch.sequence <= final.last_batch:
                break
    record.forget(vault, dead, final.block)
    return Forgotten(sorted(one.sequence for one in dead), sorted(undecided))
