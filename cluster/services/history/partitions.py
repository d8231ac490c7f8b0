"""Monthly partitions of the large tables in PostgreSQL."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.driver import is_migrated_by_owner
from quorumbook.client.history.schema import PARTITIONED
from quorumbook.cluster.runtime.output.failure import DeploymentError

_SECOND_NS: Final = 10**9


class Month:
    """A month of the log's time, in UTC."""

    def __init__(self, stamp_ns: int) -> None:
        """Find the month of a time."""
        first = datetime.fromtimestamp(stamp_ns // _SECOND_NS, UTC)
        first = first.replace(day=1, hour=0, minute=0, second=0, microsecond=0)
        year, month = (first.year + 1, 1) if first.month == 12 else (first.year, first.month + 1)
        self.name = f"{first:%Y_%m}"
        self.begins_ns = int(first.timestamp()) * _SECOND_NS
        self.ends_ns = int(first.replace(year=year, month=month).timestamp()) * _SECOND_NS

    @classmethod
    def of(cls, partition: str) -> Month:
        """Return the month of a partition, which has it at the end of its name."""
        year, month = partition.split("_")[-2:]
        return cls(int(datetime(int(year), int(month), 1, tzinfo=UTC).timestamp()) * _SECOND_NS)

    @property
    def bounds(self) -> str:
        """Return which rows a partition for this month has."""
        return f"FOR VALUES FROM ({self.begins_ns}) TO ({self.ends_ns})"


def require_beginning(stamp_ns: int) -> None:
    """Raise DeploymentError unless a time is the beginning of a month in UTC."""
    if Month(stamp_ns).begins_ns != stamp_ns:
        raise DeploymentError(
            "only whole months can be taken: name the first moment of one, such as "
            "2026-01-01T00:00:00Z"
        )


class Partitions:
    """Creates the partitions that new rows need; SQLite has none."""

    def __init__(self) -> None:
        """Remember nothing."""
        self._last: Month | None = None

    def ensure(self, transaction: Transaction, stamp_ns: int) -> None:
        """Create the partitions for rows of a time, unless they exist."""
        last = self._last
        if transaction.kind == "sqlite" or (
            last is not None and last.begins_ns <= stamp_ns < last.ends_ns
        ):
            return
        month = Month(stamp_ns)
        for table, key in PARTITIONED.items():
            name = f"{table}_{month.name}"
            if not transaction.has_table(name):
                _add_partition(transaction, table, key, month)
        self._last = month


def _add_partition(transaction: Transaction, table: str, key: Sequence[str], month: Month) -> None:
    if is_migrated_by_owner(transaction):
        transaction.rows("SELECT quorumbook_roles.add_partition(?, ?)", (table, month.begins_ns))
        return
    # With several connections to a worker, Citus may deadlock with itself here. Without Citus,
    # PostgreSQL ignores this setting.
    transaction.execute("SET LOCAL citus.multi_shard_modify_mode = 'sequential'")
    for statement in adding(f"{table}_{month.name}", table, ", ".join(key), month.bounds):
        transaction.execute(statement)


def adding(name: str, table: str, key: str, bounds: str) -> list[str]:
    """Return the statements that add a partition. PARTITION OF would wait for dumps."""
    return [
        f"CREATE TABLE {name} (LIKE {table} INCLUDING DEFAULTS INCLUDING STORAGE)",
        # Logical replication needs a primary key: without one, PostgreSQL refuses updates.
        f"ALTER TABLE {name} ADD PRIMARY KEY ({key})",
        f"ALTER TABLE {table} ATTACH PARTITION {name} {bounds}",
    ]


def partition_of(transaction: Transaction, table: str, stamp_ns: int) -> str:
    """Return the table in which rows of a time are."""
    return table if transaction.kind == "sqlite" else f"{table}_{Month(stamp_ns).name}"


def partitions_before(transaction: Transaction, table: str, before_ns: int) -> list[str]:
    """Return the partitions of a table for the months before a time, in order."""
    found = transaction.rows(
        "SELECT c.relname FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid "
        "WHERE i.inhparent = CAST(? AS regclass) AND c.relname < ? ORDER BY c.relname",
        (table, f"{table}_{Month(before_ns).name}"),
    )
    return [name for (name,) in found]
