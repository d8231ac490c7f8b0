"""The statements of one transaction, collected before it begins."""

from collections.abc import Callable, Mapping, Sequence

from quorumbook.client.history.database import Database, Transaction

Rows = Sequence[Sequence[object]]


class Batch:
    """One thread fills it, and another may run it. So nobody changes what it was given.

    The first thread also prepares the rows, because the database is idle while the second computes.
    """

    def __init__(self, database: Database) -> None:
        """Begin without statements."""
        self._prepare = database.prepare_rows
        self._steps: list[Callable[[Transaction], object]] = []

    def add(self, step: Callable[[Transaction], object]) -> None:
        """Add work that depends on what the database has after the earlier steps."""
        self._steps.append(step)

    def insert(self, table: str, columns: Sequence[str], rows: Rows) -> None:
        """Add a `Transaction.insert`, if there are rows."""
        if rows:
            ready = self._prepare(rows)
            self.add(lambda transaction: transaction.insert(table, columns, ready))

    def upsert(
        self,
        table: str,
        columns: Sequence[str],
        rows: Rows,
        *,
        key: Sequence[str],
        changes: Mapping[str, str] | None = None,
    ) -> None:
        """Add a `Transaction.upsert`, if there are rows."""
        if rows:
            ready = self._prepare(rows)
            self.add(lambda one: one.upsert(table, columns, ready, key=key, changes=changes))

    def run(self, transaction: Transaction) -> None:
        """Run all steps in their order."""
        for step in self._steps:
            step(transaction)
