"""The vault's inbox: entries take effect in order, once a majority of replicas has reported them.

So no single node, and no chain node that lies to it, can credit anybody. Replicas that disagree
raise an alarm and never stop trading.
"""

from typing import Final

from librt.strings import read_i64_be, read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import terms, vault_commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, DIGEST_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.accounts import keys
from quorumbook.node.engine.accounts.accounts import add_account
from quorumbook.node.engine.accounts.wallet_keys import delete_ended, has_ended
from quorumbook.node.engine.records.account import owner_of
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.replica_report import (
    ReplicaReport,
    ReportedEntry,
    index_of_entry,
)
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_account import NOT_EXITING, VaultAccount, mark_exiting
from quorumbook.node.engine.settlement.exits import start_exit, withdraw_if_exiting
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

AMOUNT_AT: Final = vault_commands.CHAIN_VALUE_SIZE - 8
"""An amount has 64 of a value's 256 bits."""


def record_inbox_entry(
    state: State, vault: Vault, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Store a replica's report of an inbox entry; process the entries that a majority agrees on."""
    result.value = vault.inbox_cursor
    entry = read_entry(key, frame, offset)
    if entry.index <= vault.inbox_cursor:
        return Code.INBOX_INDEX_INVALID
    if entry.index > vault.inbox_cursor + vault_commands.INBOX_AHEAD:
        return Code.INBOX_INDEX_INVALID
    if entry.kind < terms.DEPOSITED or entry.kind > terms.RETURNED or entry.vault_account < 1:
        return Code.ENTRY_INVALID
    report = report_of(vault, key)
    last = report.entries.get(entry.index)
    if last is None or not last.agrees(entry):
        compare(state, vault, entry)
    if last is not None:
        drop(vault, report, last)
    vault.sighting_pages.put(index_of_entry(entry), entry)
    report.entries[entry.index] = entry
    consume_agreed_entries(state, vault)
    result.value = vault.inbox_cursor
    return Code.OK


def read_entry(key: Key, frame: bytes, offset: i64) -> ReportedEntry:
    """Read the entry in an INBOX_SEEN."""
    owner = offset + vault_commands.INBOX_SEEN_OWNER
    value = offset + vault_commands.INBOX_SEEN_VALUE
    entry_hash = offset + vault_commands.INBOX_SEEN_HASH
    return ReportedEntry(
        read_i64_le(frame, offset + vault_commands.INBOX_SEEN_INDEX),
        key.number,
        i32_at(frame, offset + vault_commands.INBOX_SEEN_KIND),
        i32_at(frame, offset + vault_commands.INBOX_SEEN_HOLDER),
        frame[owner : owner + ADDRESS_SIZE],
        frame[value : value + vault_commands.CHAIN_VALUE_SIZE],
        frame[entry_hash : entry_hash + DIGEST_SIZE],
    )


def report_of(vault: Vault, key: Key) -> ReplicaReport:
    """Return a replica's report; create it if there is none."""
    report = vault.witnesses.get(key.number)
    if report is None:
        report = ReplicaReport(key)
        report.page = vault.witness_pages.put(key.number, report)
        vault.add_report(report)
    return report


def compare(state: State, vault: Vault, entry: ReportedEntry) -> None:
    """Raise an alarm if another replica reports a different entry."""
    for report in vault.witnesses.values():
        other = report.entries.get(entry.index)
        if other is not None and other.key != entry.key and not other.agrees(entry):
            state.touch(vault.page)
            vault.disputes += 1
            state.writer.inbox_disputed(entry.index, entry.key, other.key)
            return


def delete_revoked(vault: Vault) -> None:
    """Delete the reports of replicas whose keys are revoked."""
    for report in list(vault.witnesses.values()):
        if report.key.revoked != 0:
            for sighting in list(report.entries.values()):
                drop(vault, report, sighting)
            vault.witness_pages.drop(report.key.number)
            del vault.witnesses[report.key.number]


def drop(vault: Vault, report: ReplicaReport, sighting: ReportedEntry) -> None:
    """Delete a replica's report of one entry."""
    del report.entries[sighting.index]
    vault.sighting_pages.drop(index_of_entry(sighting))


def consume_agreed_entries(state: State, vault: Vault) -> None:
    """Process the next entries for as long as a majority reports the same."""
    while True:
        entry = majority_entry(state, vault, vault.inbox_cursor + 1)
        if entry is None:
            return
        code = consume_entry(state, vault, entry)
        if code is not Code.OK and code is not Code.KEY_EXISTS:
            # A single false report cannot cause this: either a majority was wrong, or this venue
            # cannot continue.
            state.writer.inbox_disputed(entry.index, entry.key, 0)
            return
        state.touch(vault.page)
        vault.inbox_cursor = entry.index
        vault.inbox_hash = entry.hash
        for report in vault.witnesses.values():
            sighting = report.entries.get(entry.index)
            if sighting is not None:
                drop(vault, report, sighting)
        vault_account = vault.accounts[entry.vault_account]
        assert vault_account is not None
        state.writer.inbox_consumed(entry, vault_account.account.number, code)


def majority_entry(state: State, vault: Vault, index: i64) -> ReportedEntry | None:
    """Return the entry that a majority of replicas reports, None if there is none."""
    needed = state.registers.replica_count // 2 + 1  # Rounds down: more than half.
    said: list[ReportedEntry] = []
    for report in vault.witnesses.values():
        sighting = report.entries.get(index)
        if sighting is not None and report.key.counts_for_quorum:
            said.append(sighting)
    for candidate in said:
        count: i64 = 0
        for other in said:
            if candidate.agrees(other):
                count += 1
        if count >= needed:
            return candidate
    return None


def consume_entry(state: State, vault: Vault, entry: ReportedEntry) -> Code:
    """Apply an inbox entry; return why it is not possible or had no effect."""
    vault_account = vault.vault_account(entry.vault_account)
    if entry.kind == terms.DEPOSITED:
        return take_deposit(state, vault, entry, vault_account)
    if vault_account is None or vault_account.owner != entry.owner:
        return Code.UNKNOWN_ACCOUNT
    if entry.kind == terms.KEY_BOUND:
        return bind_key(state, vault_account, entry.value[:PUBLIC_KEY_SIZE])
    if entry.kind == terms.RETURNED:
        return take_returned(state, vault_account, entry)
    start_exit(state, vault_account)
    return Code.OK


def amount_of(entry: ReportedEntry) -> i64:
    """Return the amount in an entry, 0 if it is more than can exist."""
    if entry.value[:AMOUNT_AT] != b"\x00" * AMOUNT_AT:
        return 0
    return read_i64_be(entry.value, AMOUNT_AT)


def take_deposit(
    state: State, vault: Vault, entry: ReportedEntry, known: VaultAccount | None
) -> Code:
    """Credit a deposit; an owner's first one opens its account."""
    amount = amount_of(entry)
    if amount < 1 or amount > MAX_SUPPLY - state.treasury.deposits:
        return Code.AMOUNT_OUT_OF_RANGE
    vault_account = known
    if vault_account is None:
        if entry.vault_account != len(vault.accounts):
            return Code.UNKNOWN_ACCOUNT
        account = state.accounts_by_address.get(entry.owner)
        if account is not None and account.vault_account is not None:
            return Code.OWNERS_DIFFER  # It has a number already.
        vault_account = open_vault_account(state, vault, entry.owner)
    elif vault_account.owner != entry.owner:
        return Code.OWNERS_DIFFER
    account = vault_account.account
    treasury = state.treasury
    state.touch(state.treasury_page)
    state.touch(account.page)
    state.touch(vault_account.page)
    treasury.deposit_cursor = entry.index
    ledger.credit(account, amount, treasury)
    vault_account.cash += amount
    if vault_account.exit_state != NOT_EXITING:
        vault_account.exit_state = NOT_EXITING
        mark_exiting(vault_account)
    state.writer.deposited(account, amount, treasury)
    return Code.OK


def open_vault_account(state: State, vault: Vault, owner: bytes) -> VaultAccount:
    """Give an address the next vault account, and an account at the venue if it has none.

    Anybody may deposit for the address of a subaccount, which nobody can sign for. That money does
    not belong to the subaccount.
    """
    account = state.accounts_by_address.get(owner)
    if account is None or owner_of(account) is not None:
        account = add_account(state, terms.NET, owner)
    state.touch(vault.page)
    vault_account = VaultAccount(len(vault.accounts), account, owner, vault.next_slot_group())
    vault.add_vault_account(vault_account)
    return vault_account


def bind_key(state: State, vault_account: VaultAccount, public_key: bytes) -> Code:
    """Let an owner's new key use its account, in place of the key that it had bound before.

    A key that the venue already knows keeps its role, whoever binds it. The previous key is revoked
    in any case: it may be stolen, and the thief may have bound the new key first.
    """
    known = state.keys_by_public.get(public_key)
    last = state.key(vault_account.key)
    if last is not None and last is not known and last.revoked == 0:
        keys.revoke(state, last)
        if last.rights == 0 and has_ended(last):
            delete_ended(state, last)  # Binding costs only gas, and the number of keys is limited.
    if known is not None:
        return Code.KEY_EXISTS
    state.touch(vault_account.page)
    vault_account.key = keys.grant(state, terms.TRADER, vault_account.account.number, public_key)
    return Code.OK


def take_returned(state: State, vault_account: VaultAccount, entry: ReportedEntry) -> Code:
    """Credit an owner with a withdrawal that the vault's guardian has returned."""
    amount = amount_of(entry)
    treasury = state.treasury
    if amount < 1 or amount > treasury.withdrawn:
        return Code.AMOUNT_OUT_OF_RANGE
    account = vault_account.account
    state.touch(state.treasury_page)
    state.touch(account.page)
    state.touch(vault_account.page)
    treasury.deposit_cursor = entry.index
    ledger.credit_returned(account, amount, treasury)
    vault_account.cash += amount
    state.writer.deposited(account, amount, treasury)
    withdraw_if_exiting(state, account)
    return Code.OK
