"""The transaction in which each query of `History` runs."""

from collections.abc import Iterator
from contextlib import contextmanager

from quorumbook.client.history.database import (
    Database,
    Transaction,
    WaitLimits,
)
from quorumbook.client.history.source import (
    require_readable,
)


class Reader:
    """The base of each group of queries."""

    _database: Database

    @contextmanager
    def _reading(self, limits: WaitLimits | None = None) -> Iterator[Transaction]:
        with self._database.transaction(read_only=True, limits=limits) as transaction:
            require_readable(transaction)
            yield transaction
