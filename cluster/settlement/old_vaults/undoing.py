"""Takes back what batches have done that the exchange did not make."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import deepcopy
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.settlement.chain.typed_data import batch_digest
from quorumbook.cluster.settlement.chain.vault_chain import (
    DEPOSITED,
    EXIT_REQUESTED,
    RETURNED,
    Chain,
    Entry,
    Header,
    RefusedError,
)
from quorumbook.cluster.settlement.chain.vault_reader import VaultReader
from quorumbook.cluster.settlement.chain.vault_wallet import VaultWallet
from quorumbook.cluster.settlement.chain.withdrawal_queue import cancelled, queued, queued_after
from quorumbook.cluster.settlement.ledger.history import (
    applied_payloads,
    applied_since,
    complete,
    new_ledger,
    next_entries,
    settled_batches,
)
from quorumbook.cluster.settlement.ledger.ledger import Ledger
from quorumbook.cluster.settlement.ledger.payload import Payload, write
from quorumbook.cluster.settlement.old_vaults.batch_parts import divide, estimated_gas
from quorumbook.cluster.settlement.old_vaults.restoring import (
    PricesNeededError,
    Restoration,
    listed,
)
from quorumbook.cluster.settlement.procedures.exits import LEFT, return_withdrawal
from quorumbook.cluster.settlement.procedures.multisig_message import (
    MessageFileError,
    MessageSeries,
    MultisigMessage,
    from_hex,
    quorum,
)

GAS_MAX: Final = 8_000_000
"""Of one batch: a quarter of what Arbitrum allows for a transaction."""
_UNDIVIDED_GAS_MAX: Final = 24_000_000
"""Of a change that cannot be divided. Within it, a batch also has few enough bytes."""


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


def prepare(
    vault: VaultReader, choices: Choices, first_block: int, calls: tuple[bytes, ...] = ()
) -> tuple[Undo, list[Deposit]]:
    """Return the batches that restore the balances as of a correct batch, and the later deposits.

    These deposits are kept, unless they are excluded. Owners who have asked for an exit get their
    withdrawal, so that nobody can freeze the vault because of them. `calls` is the calldata of
    batches that the chain node does not show. Raises MessageFileError, ChainError.
    """
    waiting = [one.number for one in queued_after(vault, choices.after, first_block)]
    if waiting and not choices.without_queued:
        raise MessageFileError(
            f"later batches have queued {len(waiting)} withdrawals, from {waiting[0]} on: return "
            "them first with `quorumbook settlement guardian return` and `quorumbook settlement "
            "undo return`. With --without-queued, they count as paid"
        )
    # Before the exits are read: each one up to this entry must be among them.
    last_entry = vault.call("progress")[3] if choices.inbox is None else choices.inbox
    _, _, _, count = vault.call("totals")
    accounts = range(1, count + 1)
    records = vault.call_each("accounts", accounts)
    leaving = {
        account
        for account, ((_, exit_at),) in zip(accounts, records, strict=True)
        if exit_at not in {0, LEFT}
    }
    lost, batches, deposits = vault.read_history(
        lambda chain: _undo(chain, choices, leaving, last_entry), first_block, calls
    )
    excluded = tuple(one.entry for one in deposits if one.excluded)
    return Undo(vault.chain_id, vault.vault, choices.after, lost, batches, excluded), deposits


def send(own: VaultWallet, undo: Undo, signatures: Sequence[str]) -> int:
    """Settle the batches that have not settled; return how many these were.

    Any account can send them; it only pays the gas. Raises MessageFileError, RefusedError,
    InsufficientGasFundsError.
    """
    if (undo.chain_id, from_hex(undo.vault)) != (own.chain_id, from_hex(own.vault)):
        raise MessageFileError(f"these batches are for {undo.vault} on chain {undo.chain_id}")
    batches, last = undo.messages, own.call("lastBatch")
    # By digest: other batches may have taken the same numbers.
    digests = [batches[0].header.previous, *(batch.digest for batch in batches)]
    if last not in digests:
        raise MessageFileError(
            "the vault has settled other batches since this file was prepared: repeat the steps "
            "from `quorumbook settlement guardian return` on, and prepare a new file"
        )
    left = list(zip(batches, undo.signed_each(signatures), strict=True))[digests.index(last) :]
    for batch, signed in left:
        together = quorum(own.web3, own.vault, signed)
        own.transact("settle", msgspec.structs.astuple(batch.header), batch.payload, together)
    return len(left)


async def _undo(
    chain: Chain, choices: Choices, leaving: set[int], inbox: int
) -> tuple[int, tuple[tuple[Header, bytes], ...], list[Deposit]]:
    after = choices.after
    progress, ledger = await chain.progress("latest"), await new_ledger(chain)
    later = [one async for one in applied_since(chain, after, progress.sequence)]
    if after > progress.sequence or not later:
        raise MessageFileError(
            f"nothing has settled after batch {after}; the last one is {progress.sequence}"
        )
    entries = await next_entries(chain, ledger, progress.inbox_count)
    _check_inbox(inbox, entries, progress.inbox_cursor)
    # Entries only add cash, and a thief's batch can spend that of entries after its cursor.
    for entry in entries[:inbox]:
        ledger.apply_entry(entry)
    cursor = await _inbox_cursor(chain, after)
    deposits = _deposits(entries[cursor:inbox], choices.excluded)
    correct = [one async for one in applied_payloads(chain, 1, after)]
    try:
        restoration = Restoration(ledger, correct, later, choices.prices)
    except RefusedError as error:
        raise MessageFileError(
            f"batches have spent money of inbox entries after {inbox}: choose a higher --inbox"
        ) from error
    leaving -= {entry.account for entry in entries[inbox:] if entry.kind == EXIT_REQUESTED}
    returned = _by_account(entry for entry in entries[cursor:] if entry.kind == RETURNED)
    excluded = _by_account(entries[one.entry - 1] for one in deposits if one.excluded)
    try:
        lost, payloads = restoration.changes(returned, leaving, excluded)
    except PricesNeededError as error:
        raise MessageFileError(str(error)) from error
    now = restoration.now
    now.sequence, now.log_index = progress.sequence, progress.log_index
    now.last_batch = progress.last_batch
    return lost, _batches(now, payloads), deposits


def _check_inbox(inbox: int, entries: Sequence[Entry], cursor: int) -> None:
    """Check the last entry to take into account. A returned withdrawal must not count as paid."""
    least = max([cursor, *(entry.index for entry in entries if entry.kind == RETURNED)])
    if not least <= inbox <= len(entries):
        raise MessageFileError(f"--inbox must be from {least} to {len(entries)}")


async def _inbox_cursor(chain: Chain, sequence: int) -> int:
    """Return the last inbox entry that a batch includes; 0 before the first batch."""
    async for batch in settled_batches(chain, max(sequence, 1), sequence):
        return batch.header.inbox_cursor
    return 0


def _deposits(entries: Sequence[Entry], excluded: Collection[int]) -> list[Deposit]:
    """Return the deposits among some entries. Raises MessageFileError if it lacks an excluded."""
    deposits = [
        Deposit(one.index, one.account, f"0x{one.owner.hex()}", _amount(one), one.index in excluded)
        for one in entries
        if one.kind == DEPOSITED
    ]
    if unknown := set(excluded) - {one.entry for one in deposits}:
        raise MessageFileError(
            f"--exclude-deposit {min(unknown)} is not a deposit since the last correct batch: "
            "without this option, `undo prepare` lists them"
        )
    return deposits


def _by_account(entries: Iterable[Entry]) -> Counter[int]:
    sums: Counter[int] = Counter()
    for entry in entries:
        sums[entry.account] += _amount(entry)
    return sums


def _amount(entry: Entry) -> int:
    return int.from_bytes(entry.value, "big")


def _batches(ledger: Ledger, payloads: Sequence[Payload]) -> tuple[tuple[Header, bytes], ...]:
    """Return batches that each fit into a transaction, at least one, and follow the ledger."""
    trial = deepcopy(ledger)
    parts = [part for payload in payloads for part in divide(trial, payload, GAS_MAX)]
    large = [part for part in parts if estimated_gas(part) > _UNDIVIDED_GAS_MAX]
    if large:
        markets = (one.market for part in large for pool in part.moved for one in pool.markets)
        raise MessageFileError(
            "too many positions have changed in these markets to bring them back in one "
            f"transaction. They become cash at prices that you name with --price: {listed(markets)}"
        )
    batches = []
    for part in parts or [Payload()]:
        header = Header(
            sequence=ledger.sequence + 1,
            log_index=ledger.log_index,
            inbox_cursor=ledger.inbox_count,
            inbox_hash=ledger.inbox_hash,
            previous=ledger.last_batch,
            state_digest=bytes(32),
            liabilities_root=bytes(32),
        )
        content = write(part)
        batches.append((complete(ledger, header, content), content))
    return tuple(batches)
