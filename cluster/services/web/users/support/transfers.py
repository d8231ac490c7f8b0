"""Money on its way into the exchange or out of it. It needs none of the chain's libraries."""

from typing import NamedTuple

from quorumbook.client.record_types.vault_records import VaultRecord


class Transfer(NamedTuple):
    """A deposit or a withdrawal, with its latest transaction if there is one."""

    what: str
    amount: int
    stage: str
    is_on_its_way: bool
    transaction: str | None = None
    payable_at: int | None = None
    """In seconds."""


class VaultEntry(NamedTuple):
    """An entry of the vault's inbox that brings cash."""

    number: int
    what: str
    amount: int
    transaction: str

    def as_transfer(self, vault: VaultRecord) -> Transfer:
        """Return it with the stage that it has reached at the exchange."""
        stage, waits = deposit_stage(self.number, vault), self.number > vault.inbox_cursor
        return Transfer(self.what, self.amount, stage, waits, self.transaction)


class AtVault(NamedTuple):
    """What the chain says about one wallet."""

    in_wallet: int | None = None
    holder: int = 0
    batch: int = 0
    entries: tuple[VaultEntry, ...] = ()
    withdrawals: tuple[Transfer, ...] = ()


def deposit_stage(entry: int, vault: VaultRecord) -> str:
    """Return the stage of the deposit with this number in the vault's inbox."""
    return "waits for finality" if entry > vault.inbox_cursor else "credited"
