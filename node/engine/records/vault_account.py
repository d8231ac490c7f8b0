"""A vault account: an owner's net positions in the vault, and changes since the last batch."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.pages import Page, Record

NOT_EXITING: Final = 0
EXIT_PENDING: Final = 1
"""The owner has requested an exit, and needs a withdrawal that answers it, if only of 0."""
EXITING: Final = 2
"""All free cash is withdrawn, until the owner deposits again."""

IDLE: Final = 0
CHANGED: Final = 1
PAID: Final = 2
"""Its market has a price, and the venue has paid; the vault will."""
GONE: Final = 3
"""In no table any more; a position may still point here."""


class StorageSlot:
    """The balances of four neighbouring vault accounts in one market, which share a storage slot.

    Derived, like `SlotGroup`: the gas cost of a batch depends on it.
    """

    def __init__(self) -> None:
        """Create a slot without balances."""
        # The last batch that was to change it.
        self.batch: i64 = 0
        # The number of balances, and how many of them are not 0 in the vault.
        self.lanes: i64 = 0
        self.used: i64 = 0


class SlotGroup:
    """Four neighbouring vault accounts, and the storage slots that they share."""

    def __init__(self) -> None:
        """Create a group without vault accounts."""
        self.members: list[VaultAccount] = []
        # The last batch that was to change their cash.
        self.batch: i64 = 0
        # By market.
        self.words: dict[int, StorageSlot] = {}

    def slot(self, market: i64) -> StorageSlot:
        """Return the storage slot of a market; create it if there is none."""
        word = self.words.get(market)
        if word is None:
            word = StorageSlot()
            self.words[market] = word
        return word


class VaultAccount(Record):
    """One of the vault's accounts, numbered by it; the subaccounts of its owner are in it, too."""

    def __init__(self, number: i64, account: Account, owner: bytes, quad: SlotGroup) -> None:
        """Create a vault account without money that is on no page yet."""
        self.number: i64 = number
        self.account: Account = account
        self.owner: bytes = owner
        self.exit_state: i64 = NOT_EXITING
        # Its cash on the vault's ledger, after the last sealed batch.
        self.cash: i64 = 0
        # The key that its owner has bound on the chain.
        self.key: i64 = 0
        # By market.
        self.lanes: dict[int, PositionChange] = {}
        self.slot_group: SlotGroup = quad
        # Positions that have changed since the last batch, and their total cash change; derived.
        self.changed: list[PositionChange] = []
        self.cash_change: i64 = 0
        # The newest job that collects what it has, finished or not.
        self.job: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.number, self.account.number)
        out.write(self.owner)
        leaving: int = self.exit_state
        out.write(leaving.to_bytes(4, "little"))
        write_i64_le(out, self.cash)
        write_i64_le(out, self.key)


class PositionChange(Record):
    """A vault account's net position in one market at the last batch, and its change since.

    Every fill is linear in YES terms if a lot of NO counts as 10,000 of cash: a bid receives lots
    and costs lots x price, an ask the reverse, whichever of the four intents it has. So `value` is
    cash + 10,000 x NO, and splits, merges and pairing do not change it.
    """

    def __init__(self, number: i64, vault_account: VaultAccount, market: Market) -> None:
        """Create an unchanged position that is on no page yet.

        The fields that each fill reads and writes come first, so that they share a cache line of
        the processor.
        """
        self.page: Page | None = None
        self.state: i64 = IDLE
        self.change: i64 = 0
        self.value: i64 = 0
        self.number: i64 = number
        self.vault_account: VaultAccount = vault_account
        self.market: Market = market
        self.slot: StorageSlot = vault_account.slot_group.slot(market.number)
        self.before: i64 = 0

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_pair(out, self.vault_account.number, self.market.number)
        write_i64_le(out, self.before)
        write_i64_le(out, self.change)
        write_i64_le(out, self.value)
        write_i64_le(out, self.state)


def vault_account_of(account: Account) -> VaultAccount | None:
    """Return the vault account of an account; a subaccount uses its owner's."""
    subaccount_link = account.subaccount_link
    if subaccount_link is not None and subaccount_link.parent is not None:
        return subaccount_link.parent.account.vault_account
    return account.vault_account


def mark_exiting(vault_account: VaultAccount) -> None:
    """Copy the exit state to each account of a vault account, because every command reads it."""
    for account in accounts_of(vault_account):
        account.is_exiting = vault_account.exit_state != NOT_EXITING


def accounts_of(vault_account: VaultAccount) -> list[Account]:
    """Return the accounts of a vault account, the parent account last."""
    subaccount_link = vault_account.account.subaccount_link
    family = [] if subaccount_link is None else subaccount_link.children[:]
    family.append(vault_account.account)
    return family
