"""The vault as a contract on a simulated chain: the settlers' own model, fed by owners."""

from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    EXIT_REQUESTED,
    KEY_BOUND,
    Batch,
    Entry,
    Header,
    RefusedError,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.signers.signatures import check_quorum


class SimulatedVault:
    """What transactions do to the vault. Each either succeeds or raises RefusedError.

    The settlers' `Ledger` is tested beside the real contract, so this is too.
    """

    def __init__(self, terms: VaultSettings) -> None:
        """Deploy."""
        self.terms = terms
        self.is_frozen = False
        self.ledger = Ledger(terms.chain_id, terms.vault, terms.fee_owner)
        self.entries: list[Entry] = []
        self.batches: list[Batch] = []
        self.leaving: dict[int, bool] = {}
        self.queued: dict[bytes, int] = {}
        """The withdrawals in batches, in micro-USDC."""

    def deposit(self, owner: bytes, amount: int) -> None:
        """Credit an owner with cash."""
        account = self.ledger.account_of(owner) or len(self.ledger.owners) + 1
        if account in self.leaving:
            raise RefusedError("IsLeaving")
        self._enter(DEPOSITED, account, owner, amount.to_bytes(32, "big"))

    def freeze(self) -> None:
        """Take no further batch."""
        self.is_frozen = True

    def bind_key(self, owner: bytes, key: bytes) -> None:
        """Name the key that trades for an owner."""
        self._enter(KEY_BOUND, self._known(owner), owner, key)

    def request_exit(self, owner: bytes) -> None:
        """Request an exit with all cash."""
        account = self._known(owner)
        if account in self.leaving:
            raise RefusedError("ExitPending")
        if self.ledger.balances.get(CASH, account) == 0:
            raise RefusedError("TooLittle")
        self.leaving[account] = True
        self._enter(EXIT_REQUESTED, account, owner, bytes(32))

    def settle(self, header: Header, payload: bytes, signatures: bytes) -> None:
        """Settle a batch."""
        digest = self.check(header, payload, signatures)
        self.ledger.settle(header, payload)
        self.batches.append(Batch(header, payload, digest))
        for account, amount in read(payload).withdrawals:
            owner = self.ledger.owners[account - 1]
            self.queued[owner] = self.queued.get(owner, 0) + amount
            if self.ledger.balances.get(CASH, account) == 0:
                self.leaving.pop(account, None)

    def check(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Return a batch's digest, or raise RefusedError if it would not settle now."""
        self.ledger.check(header)
        digest = self.ledger.digest(header, payload)
        check_quorum(digest, signatures, self.terms.threshold, self.terms.signers)
        self.ledger.try_out(header, payload)
        return digest

    def _known(self, owner: bytes) -> int:
        account = self.ledger.account_of(owner)
        if account == 0:
            raise RefusedError("UnknownAccount")
        return account

    def _enter(self, kind: int, account: int, owner: bytes, value: bytes) -> None:
        index, last = len(self.entries) + 1, self.ledger.inbox_hash
        digest = entry_hash(last, index, kind, account, owner, value)
        entry = Entry(index, kind, account, owner, value, digest)
        self.ledger.apply_entry(entry)
        self.entries.append(entry)
