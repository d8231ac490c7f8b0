"""Has a batch settle that needs more gas than a transaction may have.

The parts keep the batch's number and digest. Two smaller batches in its place would not do, because
its signatures stay valid.
"""

from collections.abc import Sequence
from copy import deepcopy

from quorumbook.client.record_types.vault_records import WholeBatch
from quorumbook.cluster.runtime.chain.payload import Payload, Payout, read, write
from quorumbook.cluster.runtime.chain.typed_data import after_all_parts, part_digest
from quorumbook.cluster.runtime.chain.vault_chain import Chain, RefusedError
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.ledger.history import (
    complete,
    new_ledger,
    settled_parts,
    take_entries,
    take_settled,
)
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import divide
from quorumbook.cluster.services.settlement.old_vaults.remainder import NotInBatchError, remainder
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    MessageSeries,
    MultisigMessage,
    from_hex,
    quorum,
)
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import check_vault, header_of


class Part(MultisigMessage, frozen=True, forbid_unknown_fields=True):
    """A part of a batch, signed by a quorum of the current keys."""

    batch: bytes
    """The batch's digest."""
    previous: bytes
    """The digest of the part before, or of the batch before."""
    is_last: bool
    payload: bytes

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        return part_digest(
            self.domain, self.batch, self.previous, self.payload, is_last=self.is_last
        )


class Split(MessageSeries, frozen=True, forbid_unknown_fields=True):
    """All parts of a batch, which operators sign together."""

    sequence: int
    batch: str
    """The batch's digest."""
    previous: str
    """The digest of the batch before, or of the last part that has settled."""
    payloads: tuple[str, ...]

    @property
    def messages(self) -> Sequence[Part]:
        """Return the parts in the order in which they settle."""
        parts: list[Part] = []
        batch, previous = from_hex(self.batch), from_hex(self.previous)
        for number, payload in enumerate(self.payloads, 1):
            is_last = number == len(self.payloads)
            content = from_hex(payload)
            parts.append(Part(self.chain_id, self.vault, batch, previous, is_last, content))
            previous = parts[-1].digest
        return parts


async def payouts_of_next(chain: Chain, exchange: VenueClient) -> tuple[Payout, ...]:
    """Return what the vault's next batch pays out. Raises MessageFileError."""
    batch = await _next_batch(exchange, (await chain.progress("latest")).sequence + 1)
    return read(batch.payload).payouts


def pay_out(own: VaultWallet, payouts: Sequence[Payout]) -> int:
    """Redeem positions of markets that are settled in the vault; return how many these were."""
    count = 0
    for payout in payouts:
        if not own.call("markets", payout.market)[3]:
            continue
        for account in payout.accounts:
            if own.call("positionOf", account, payout.market):
                own.transact("redeem", account, payout.market)
                count += 1
    return count


async def _next_batch(exchange: VenueClient, sequence: int) -> WholeBatch:
    batch = await exchange.batch(sequence)
    if batch is None:
        raise MessageFileError(f"the venue has not sealed batch {sequence}, which is the next one")
    return batch


async def prepare(chain: Chain, exchange: VenueClient, gas_max: int) -> Split:
    """Return the parts of the vault's next batch. Every replica comes to the same ones.

    If some parts have settled, the rest of the batch is divided.
    Raises MessageFileError, Alarm, ChainError, ClientError.
    """
    terms, state = await chain.terms(), await exchange.state()
    if not (terms.contract.settles_parts or terms.contract.has_root):
        raise MessageFileError("version 1 of the vault settles batches only whole")
    if state is None:
        raise MessageFileError("the venue has no vault")
    check_vault(state, terms)
    progress = await chain.progress("latest")
    sequence = progress.sequence + 1
    batch = await _next_batch(exchange, sequence)
    ledger = await new_ledger(chain)
    await take_settled(chain, ledger, progress.sequence)
    await take_entries(chain, ledger, batch.record.inbox_cursor, batch.record.inbox_hash)
    whole = deepcopy(ledger)
    complete(whole, header_of(batch.record, ledger.last_batch), batch.payload)
    if progress.last_batch == after_all_parts(whole.last_batch):
        raise MessageFileError(f"all parts of batch {sequence} have settled; settlers send it now")
    numbers = await chain.part_numbers(sequence)
    settled = [read(part.payload) for part in await settled_parts(chain, numbers)]
    try:
        rest = remainder(read(batch.payload), settled)
        for part in settled:
            ledger.settle_part(part)
        parts = divide(ledger, rest, gas_max) or [Payload()]
    except NotInBatchError as error:
        raise MessageFileError(f"parts that have settled have {error}") from error
    except RefusedError as error:
        raise MessageFileError(f"batch {sequence} cannot be divided: {error.name}") from error
    assert ledger.contents() == whole.contents()
    return Split(
        terms.chain_id,
        "0x" + terms.vault.hex(),
        sequence,
        "0x" + whole.last_batch.hex(),
        "0x" + progress.last_batch.hex(),
        tuple("0x" + write(part).hex() for part in parts),
    )


def send(own: VaultWallet, split: Split, signatures: Sequence[str]) -> int:
    """Send the parts that have not settled; return how many these were.

    Any account can send them; it only pays the gas. Raises MessageFileError, RefusedError,
    InsufficientGasFundsError.
    """
    if (split.chain_id, from_hex(split.vault)) != (own.chain_id, from_hex(own.vault)):
        raise MessageFileError(f"these parts are for {split.vault} on chain {split.chain_id}")
    parts, last = split.messages, own.call("lastBatch")
    if last == after_all_parts(from_hex(split.batch)):
        return 0  # All have settled, and the batch itself comes next.
    settled = [part.previous for part in parts]
    if last not in settled:
        raise MessageFileError(f"the vault does not wait for parts of batch {split.sequence}")
    first = settled.index(last)
    signed = split.signed_each(signatures)
    for part, theirs in list(zip(parts, signed, strict=True))[first:]:
        together = quorum(own.web3, own.vault, theirs)
        own.transact("settlePart", part.batch, part.is_last, part.payload, together)
    return len(parts) - first
