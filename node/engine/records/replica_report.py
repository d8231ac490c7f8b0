"""A replica report: what the settler of one replica has seen on the chain."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.vault_records import SETTLERS, SLOTS_SHIFT
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record
from quorumbook.node.engine.records.session import Key

SLOTS_MASK: Final[i64] = (1 << SLOTS_SHIFT) - 1


class ReportedEntry(Record):
    """An entry of the vault's inbox, as a replica has seen it on its own chain."""

    def __init__(
        self,
        index: i64,
        key: i64,
        kind: i64,
        vault_account: i64,
        owner: bytes,
        value: bytes,
        entry_hash: bytes,
    ) -> None:
        """Store the entry's fields: 20 bytes of owner, 32 of value and hash."""
        self.index: i64 = index
        self.key: i64 = key
        self.kind: i64 = kind
        self.vault_account: i64 = vault_account
        self.owner: bytes = owner
        self.value: bytes = value
        self.hash: bytes = entry_hash

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.index)
        write_pair(out, self.key, self.kind)
        vault_account: int = self.vault_account
        out.write(vault_account.to_bytes(4, "little"))
        out.write(self.owner)
        out.write(self.value)
        out.write(self.hash)

    def agrees(self, other: ReportedEntry) -> bool:
        """Return whether both reports are equal and about the same entry."""
        if (
            self.kind != other.kind
            or self.vault_account != other.vault_account
            or self.hash != other.hash
        ):
            return False
        return self.owner == other.owner and self.value == other.value


def index_of_entry(entry: ReportedEntry) -> i64:
    """Return the record number of a reported entry. Each replica has one page of them."""
    return (entry.key << SLOTS_SHIFT) | (entry.index & SLOTS_MASK)


class ReplicaReport(Record):
    """The last batch that a replica has seen settled, and its unprocessed inbox entries."""

    def __init__(self, key: Key) -> None:
        """Create an empty report that is on no page yet."""
        self.key: Key = key
        self.posted: i64 = 0
        self.safe: i64 = 0
        self.final: i64 = 0
        # By index.
        self.entries: dict[int, ReportedEntry] = {}
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.key.number)
        write_i64_le(out, self.posted)
        write_i64_le(out, self.safe)
        write_i64_le(out, self.final)


class Settlers(Record):
    """When all settlers count as silent. The record is on no page before rules 9."""

    def __init__(self, pages: Pages) -> None:
        """Start without such a time."""
        self.silent_at_ns: i64 = 0
        self.table: PageTable = PageTable(pages, SETTLERS)

    def set(self, silent_at_ns: i64) -> None:
        """Store the time."""
        if self.table.get(0) is not None:
            self.table.drop(0)
        self.table.put(0, self)
        self.silent_at_ns = silent_at_ns

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.silent_at_ns)
