"""The vault's ledger again, from its inbox and batches alone, with every check of the contract."""

from typing import Final, Self

import msgspec

from quorumbook.client.inclusion import Inclusion
from quorumbook.cluster.runtime.chain.payload import Amounts, Payload, read
from quorumbook.cluster.runtime.chain.typed_data import (
    batch_digest,
    domain_separator,
    entry_hash,
)
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    EXIT_REQUESTED,
    KEY_BOUND,
    RETURNED,
    ROOT_VERSION,
    Entry,
    Header,
    RefusedError,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.ledger.pools import Market, Pool, Pools, held
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH, Undo, VaultBalances
from quorumbook.cluster.services.settlement.old_vaults.liabilities import Liabilities

FEE_ACCOUNT: Final = 1


class EntryError(Exception):
    """An inbox entry does not follow the one before it: the chain has another history."""


class Totals(msgspec.Struct, frozen=True):
    """Sums over all accounts, in micro-USDC."""

    cash: int = 0
    locked: int = 0
    pending: int = 0


class Contents(msgspec.Struct, frozen=True):
    """The contents of a ledger, for comparison."""

    totals: Totals
    lanes: dict[int, dict[int, int]]
    pools: dict[int, Pool]
    markets: dict[int, Market]


class Ledger:
    """The vault's balances after some inbox entries and some batches.

    It decides before anybody signs. If it refuses a batch, the vault would refuse it with the same
    error (for a payload with several errors, perhaps with another one). If it accepts a batch, so
    does the vault, whatever transactions arrive meanwhile: new inbox entries and redemptions only
    add cash. It ignores claims, so `totals.pending` is the sum of all withdrawals ever queued.
    """

    def __init__(self, chain_id: int, vault: bytes, fee_owner: bytes, version: int = 1) -> None:
        self._version = version
        self.domain = domain_separator(chain_id, vault)
        self.sequence = 0
        self.log_index = 0
        self.inbox_cursor = 0  # of the last batch
        self.last_batch = bytes(32)
        self.inbox_count = 0  # entries so far
        self.inbox = {0: bytes(32)}  # hashes of entries by index, from some that a batch has named
        self.totals = Totals()
        self._undo = Undo()
        self.balances = VaultBalances(self._undo)
        self.pools = Pools(self.balances, self._undo)
        self.owners: list[bytes] = []  # of account 1 and on
        self._accounts: dict[bytes, int] = {}
        self._liabilities = Liabilities()
        self.open(fee_owner)

    @classmethod
    def of(cls, terms: VaultSettings) -> Self:
        """Return the ledger of a new vault."""
        return cls(terms.chain_id, terms.vault, terms.fee_owner, terms.version)

    @property
    def inbox_hash(self) -> bytes:
        """Return the hash of the last entry."""
        return self.inbox[self.inbox_count]

    def contents(self) -> Contents:
        """Return a copy of all sums, balances, pools and prices."""
        lanes = {asset: dict(self.balances.items(asset)) for asset in self.balances.numbers()}
        return Contents(self.totals, lanes, dict(self.pools.pools), dict(self.pools.markets))

    def restore(self, contents: Contents) -> None:
        """Set all sums, balances, pools and prices."""
        self.totals = contents.totals
        self.set_balances(contents.lanes)
        self.pools.pools.update(contents.pools)
        self.pools.markets.update(contents.markets)

    def set_balances(self, balances: dict[int, dict[int, int]]) -> None:
        """Set some balances, by asset and account. Raises RefusedError for cash below 0."""
        for asset, lanes in balances.items():
            self.balances.set(asset, lanes)
        self._undo.commit()

    def account_of(self, owner: bytes) -> int:
        """Return the number of an owner's account, 0 if there is none."""
        return self._accounts.get(owner, 0)

    def open(self, owner: bytes) -> int:
        """Return the number of an owner's account, opened if this is the first time."""
        account = self._accounts.get(owner, 0)
        if account == 0:
            self.owners.append(owner)
            account = self._accounts[owner] = len(self.owners)
            self.balances.touched[account] = True
        return account

    def apply_entry(self, entry: Entry) -> None:
        """Consume the next entry of the inbox; raises EntryError if it is not that."""
        last = self.inbox_count
        expected = entry_hash(
            self.inbox[last], last + 1, entry.kind, entry.account, entry.owner, entry.value
        )
        if entry.index != last + 1 or entry.hash != expected:
            raise EntryError(f"entry {entry.index} of the inbox does not follow entry {last}")
        if entry.kind == DEPOSITED:
            known = self.open(entry.owner)
        elif entry.kind in {KEY_BOUND, EXIT_REQUESTED, RETURNED}:
            known = self.account_of(entry.owner)
        else:
            raise EntryError(f"entry {entry.index} is of the unknown kind {entry.kind}")
        if known != entry.account:
            raise EntryError(f"entry {entry.index} names account {entry.account}, not {known}")
        if entry.kind in {DEPOSITED, RETURNED}:
            amount = int.from_bytes(entry.value, "big")
            returned = amount if entry.kind == RETURNED else 0
            self.balances.change(CASH, known, amount)
            self.totals = msgspec.structs.replace(
                self.totals,
                cash=self.totals.cash + amount,
                pending=self.totals.pending - returned,
            )
        self._undo.commit()
        self.inbox_count = entry.index
        self.inbox[entry.index] = entry.hash

    def forget_entries(self) -> None:
        """Delete entries before the last batch's cursor: no batch can refer to them any more."""
        self.inbox = {
            index: self.inbox[index] for index in range(self.inbox_cursor, self.inbox_count + 1)
        }

    def digest(self, header: Header, payload: bytes) -> bytes:
        """Return the digest of a batch that replicas sign."""
        return batch_digest(self.domain, header, payload)

    def check(self, header: Header) -> None:
        """Refuse a batch that is not the next one."""
        if header.sequence != self.sequence + 1:
            raise RefusedError("BadSequence")
        if header.previous != self.last_batch:
            raise RefusedError("BadPrevious")
        if header.log_index < self.log_index:
            raise RefusedError("BadLogIndex")
        if not self.inbox_cursor <= header.inbox_cursor <= self.inbox_count:
            raise RefusedError("BadInbox")
        if header.inbox_hash != self.inbox[header.inbox_cursor]:
            raise RefusedError("BadInbox")

    def settle(self, header: Header, payload: bytes) -> bytes:
        """Settle a batch as it was signed, and return its digest.

        Raises RefusedError if it is not valid, and then nothing has changed. Signatures are checked
        elsewhere.
        """
        self.totals = self._applied(header, payload)
        self._undo.commit()
        self.advance(header, self.digest(header, payload))
        return self.last_batch

    def advance(self, header: Header, digest: bytes) -> None:
        """Make a batch the last one."""
        self.sequence = header.sequence
        self.log_index = header.log_index
        self.inbox_cursor = header.inbox_cursor
        self.last_batch = digest

    def settle_part(self, part: Payload) -> None:
        """Settle a part of a batch. Raises RefusedError if it is not valid; nothing has changed."""
        try:
            self.totals = self._apply(part)
        except RefusedError:
            self._undo.undo()
            raise
        self._undo.commit()

    def try_out(self, header: Header, payload: bytes) -> None:
        """Raise RefusedError if a batch would be refused now; nothing changes."""
        self._applied(header, payload)
        self._undo.undo()

    def _applied(self, header: Header, payload: bytes) -> Totals:
        """Change all balances and pools, and return the new sums.

        Or refuse the batch and change nothing.
        """
        self.check(header)
        try:
            return self._apply(read(payload, self._version))
        except RefusedError:
            self._undo.undo()
            raise

    def complete(self, header: Header, payload: bytes) -> Header:
        """Settle a batch without its liabilities root, and return its header with the root.

        All entries up to the header's cursor must have been added, and none after it. So replicas
        that have seen more of the chain compute the same root.
        """
        self.settle(header, payload)
        assert header.inbox_cursor == self.inbox_count
        header = msgspec.structs.replace(header, liabilities_root=self.liabilities().root)
        self.last_batch = self.digest(header, payload)
        self.forget_entries()
        return header

    def _apply(self, payload: Payload) -> Totals:
        self.pools.begin(payload.begun)
        prices = payload.prices if self._version >= ROOT_VERSION else None
        locked = self.pools.move(payload.moved, len(self.owners), prices)
        self.pools.settle(payload.prices)
        paid = self.pools.pay_out(payload.payouts)
        cash, _ = self.balances.apply(CASH, payload.cash, len(self.owners))
        if cash + locked != 0:
            raise RefusedError("NotConserved")
        queued = self._queue(payload.withdrawals)
        self.pools.postpone(payload.dates)
        self.pools.check_fallbacks(payload.fallbacks)
        gain = paid - locked
        return Totals(
            cash=held(self.totals.cash + gain - queued),
            locked=held(self.totals.locked - gain),
            pending=self.totals.pending + queued,
        )

    def _queue(self, section: Amounts) -> int:
        last = total = 0
        for account, amount in section:
            if account <= last:
                raise RefusedError("NotCanonical")
            last = account
            self.balances.change(CASH, account, -amount)
            total += amount
        if last > len(self.owners):
            raise RefusedError("UnknownAccount")
        return total

    def liabilities(self) -> Liabilities:
        """Return the tree over all accounts' cash as it is now."""
        touched = [
            (account, self.owners[account - 1], self.balances.get(CASH, account))
            for account in self.balances.touched
        ]
        self.balances.touched.clear()
        self._liabilities.update(touched)
        return self._liabilities

    def prove(self, account: int) -> Inclusion:
        """Return the proof that an account's cash is part of the total liabilities."""
        return self.liabilities().prove(account, self.owners[account - 1])
