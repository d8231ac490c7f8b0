"""Withdrawal requests that wait for an answer, their terms, and how many each owner has made."""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records, withdrawal_terms
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record


class Withdrawal(Record):
    """Cash that is locked outside its account's balance until it is paid or returned."""

    def __init__(self, number: i64, account: Account, amount: i64) -> None:
        """Create a request that is on no page yet."""
        self.id: i64 = number
        self.account: Account = account
        self.amount: i64 = amount
        # Locked besides the amount. It has a record of its own, because this layout is released.
        self.fee: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.id)
        write_i64_le(out, self.account.number)
        write_i64_le(out, self.amount)


class WithdrawalFee(Record):
    """The fee of a request that has one."""

    def __init__(self, withdrawal: Withdrawal) -> None:
        """Refer to the request, whose fee never changes."""
        self.withdrawal: Withdrawal = withdrawal

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.withdrawal.id)
        write_i64_le(out, self.withdrawal.fee)


class WithdrawalTerms(Record):
    """The minimum and the fee in micro-USDC, and an owner's requests a day (0 for no limit)."""

    def __init__(self, minimum: i64, fee: i64, per_day: i64) -> None:
        """Create terms, which never change."""
        self.minimum: i64 = minimum
        self.fee: i64 = fee
        self.per_day: i64 = per_day

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.minimum)
        write_i64_le(out, self.fee)
        write_i64_le(out, self.per_day)


class WithdrawalCount(Record):
    """How many requests an owner has made on one day."""

    def __init__(self, owner: i64, day: i64, requests: i64) -> None:
        """Create a count, which never changes."""
        self.owner: i64 = owner
        self.day: i64 = day
        self.requests: i64 = requests

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.owner)
        write_pair(out, self.day, self.requests)


class Withdrawals:
    """The open requests by id, the terms of new ones, and the counts by owner."""

    def __init__(self, pages: Pages, first_rules: i64) -> None:
        """Start empty, with the default terms of an exchange that has begun under these rules."""
        self.table: PageTable = PageTable(pages, records.WITHDRAWAL)
        # Oldest first.
        self.open: dict[int, Withdrawal] = {}
        # The same by account, for those that have any; derived.
        self.by_account: dict[int, list[Withdrawal]] = {}
        self.fee_pages: PageTable = PageTable(pages, records.WITHDRAWAL_FEE)
        # Open requests with a fee; derived.
        self.with_fee: i64 = 0
        self.count_pages: PageTable = PageTable(pages, records.WITHDRAWAL_COUNT)
        self.terms_pages: PageTable = PageTable(pages, records.WITHDRAWAL_TERMS)
        is_new = first_rules >= withdrawal_terms.FIRST_RULES
        # The defaults are on no page, so that snapshots of older rules stay as they were.
        self.terms: WithdrawalTerms = WithdrawalTerms(
            withdrawal_terms.DEFAULT_MINIMUM if is_new else 0, 0, withdrawal_terms.DEFAULT_PER_DAY
        )

    def add(self, withdrawal: Withdrawal) -> None:
        """Index a request; its account's page is touched or will be."""
        withdrawal.page = self.table.put(withdrawal.id, withdrawal)
        withdrawal.account.withdrawal_count += 1
        self.open[withdrawal.id] = withdrawal
        self.by_account.setdefault(withdrawal.account.number, []).append(withdrawal)

    def add_fee(self, withdrawal: Withdrawal, fee: i64) -> None:
        """Store the fee of an open request, which is above 0."""
        withdrawal.fee = fee
        self.fee_pages.put(withdrawal.id, WithdrawalFee(withdrawal))
        self.with_fee += 1

    def remove(self, withdrawal: Withdrawal) -> None:
        """Delete a request that has been answered."""
        if withdrawal.fee > 0:
            self.fee_pages.drop(withdrawal.id)
            self.with_fee -= 1
        self.table.drop(withdrawal.id)
        withdrawal.account.withdrawal_count -= 1
        del self.open[withdrawal.id]
        own = self.by_account[withdrawal.account.number]
        own.remove(withdrawal)
        if len(own) == 0:
            del self.by_account[withdrawal.account.number]

    def get(self, number: i64) -> Withdrawal | None:
        """Return the open request with this id, or None."""
        return self.open.get(number)

    def set_terms(self, terms: WithdrawalTerms) -> None:
        """Replace the terms."""
        replace_record(self.terms_pages, 0, terms)
        self.terms = terms

    def requests_on(self, owner: i64, day: i64) -> i64:
        """Return how many requests an owner has made on a day, which is not in the past."""
        count = self.count_pages.get(owner)
        return count.requests if isinstance(count, WithdrawalCount) and count.day == day else 0

    def set_count(self, count: WithdrawalCount) -> None:
        """Replace an owner's count."""
        replace_record(self.count_pages, count.owner, count)


def replace_record(table: PageTable, number: i64, record: Record) -> None:
    """Store a record in a slot that may have one."""
    if table.get(number) is not None:
        table.drop(number)
    table.put(number, record)
