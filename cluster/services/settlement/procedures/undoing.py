"""Takes back what batches have done that the exchange did not make: the file, and sending it."""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

import msgspec

from quorumbook.cluster.runtime.chain.typed_data import batch_digest
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, Entry, Header
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.runtime.chain.withdrawal_queue import cancelled, queued
from quorumbook.cluster.services.settlement.procedures.exits import return_withdrawal
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    MessageSeries,
    MultisigMessage,
    from_hex,
    quorum,
)
from quorumbook.cluster.services.settlement.published.batches import (
    Show,
    progress_bar,
    show_nothing,
)
from quorumbook.cluster.services.settlement.published.credits import credit_of
from quorumbook.node.wallet.keccak import keccak


class SignedBatch(MultisigMessage, frozen=True, forbid_unknown_fields=True):
    """A batch that operators make by themselves."""

    header: Header
    payload: bytes

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        return batch_digest(self.domain, self.header, self.payload)


class Undo(MessageSeries, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """Batches that restore the balances after an earlier one."""

    after: int
    """The last batch that the exchange has made."""
    lost: int
    """What was paid out and is missing, in micro-USDC. All owners share it."""
    batches: tuple[tuple[Header, bytes], ...]
    excluded: tuple[int, ...] = ()
    """The inbox entries of the deposits that cover the loss first."""
    chunks: tuple[bytes, ...] = ()
    """The whole state, for a vault of version 3. The batch's payload has their hashes."""
    resumes: bytes = b""
    """The digest of batch `after`, if the vault goes back to it and the exchange can go on."""

    @property
    def inbox(self) -> int:
        """Return the last entry of the vault's inbox that the batches take into account."""
        return self.batches[0][0].inbox_cursor

    @property
    def messages(self) -> Sequence[SignedBatch]:
        """Return the batches in order."""
        return [
            SignedBatch(self.chain_id, self.vault, header, payload)
            for header, payload in self.batches
        ]


class Choices(NamedTuple):
    """What operators decide about an undo. With the same choices, all get the same batches."""

    after: int
    """The last correct batch."""
    prices: Mapping[int, int]
    """Positions in these markets become cash."""
    excluded: Collection[int] = ()
    """The inbox entries of deposits that may be stolen money."""
    inbox: int | None = None
    """The last inbox entry to take into account; by default the newest."""
    without_queued: bool = False
    """Whether withdrawals of later batches count as paid while they are still queued."""


class Deposit(NamedTuple):
    """A deposit that the last correct batch does not include."""

    entry: int
    account: int
    owner: str
    amount: int
    """Micro-USDC."""
    excluded: bool


def give_back(own: VaultWallet) -> int:
    """Return cancelled withdrawals to their owners' cash; return how many these were.

    The largest come first, so that many small ones cannot delay them.
    """
    numbers = cancelled(own)
    found = [one for one in queued(own) if one.number in numbers]
    for one in sorted(found, key=lambda one: -one.amount):
        return_withdrawal(own, one.number)
    return len(found)


def check_returned(waiting: Sequence[int], choices: Choices) -> None:
    """Raise MessageFileError if these withdrawals of later batches could still be paid."""
    if waiting and not choices.without_queued:
        raise MessageFileError(
            f"later batches have queued {len(waiting)} withdrawals, from {waiting[0]} on: return "
            "them first with `quorumbook settlement guardian return` and `quorumbook settlement "
            "undo return`. With --without-queued, they count as paid"
        )


def listed_deposits(entries: Sequence[Entry], excluded: Collection[int]) -> list[Deposit]:
    """Return the deposits among some entries. Raises MessageFileError if it lacks an excluded."""
    deposits = [
        Deposit(
            one.index, one.account, f"0x{one.owner.hex()}", credit_of(one), one.index in excluded
        )
        for one in entries
        if one.kind == DEPOSITED
    ]
    if unknown := set(excluded) - {one.entry for one in deposits}:
        raise MessageFileError(
            f"--exclude-deposit {min(unknown)} is not a deposit since the last correct batch: "
            "without this option, `undo prepare` lists them"
        )
    return deposits


def send(own: VaultWallet, undo: Undo, signatures: Sequence[str], show: Show = show_nothing) -> int:
    """Settle the batches that have not settled; return how many these were.

    Any account can send them; it only pays the gas. Raises MessageFileError, RefusedError,
    InsufficientGasFundsError.
    """
    if (undo.chain_id, from_hex(undo.vault)) != (own.chain_id, from_hex(own.vault)):
        raise MessageFileError(f"these batches are for {undo.vault} on chain {undo.chain_id}")
    batches, last = undo.messages, own.call("lastBatch")
    # By digest: other batches may have taken the same numbers.
    digests = [batches[0].header.previous, *(batch.digest for batch in batches)]
    if last == undo.resumes:
        return 0
    if last not in digests:
        raise MessageFileError(
            "the vault has settled other batches since this file was prepared: repeat the steps "
            "from `quorumbook settlement guardian return` on, and prepare a new file"
        )
    left = list(zip(batches, undo.signed_each(signatures), strict=True))[digests.index(last) :]
    for batch, signed in left:
        together = quorum(own.web3, own.vault, signed)
        for done, chunk in enumerate(undo.chunks):
            show(progress_bar("publishing chunk", done + 1, len(undo.chunks)))
            if own.call("publishedIn", keccak(chunk)) == 0:
                own.transact("publish", chunk)
        own.transact("settle", msgspec.structs.astuple(batch.header), batch.payload, together)
    return len(left)
