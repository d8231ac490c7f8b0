"""Polymarket's activity has no signs, so its types must tell in which direction money moves."""

import pytest

from quorumbook.client.history.records import EntryType, StatementEntry
from quorumbook.cluster.services.web.api.adapters.polymarket import data_activity


@pytest.mark.parametrize(
    ("kind", "amount", "shown"),
    [
        (EntryType.DEPOSIT, 100, "DEPOSIT"),
        (EntryType.WITHDRAWAL, -100, "WITHDRAWAL"),
        (EntryType.WITHDRAWAL, 100, "DEPOSIT"),
    ],
)
def test_only_money_that_leaves_is_a_withdrawal(kind: EntryType, amount: int, shown: str) -> None:
    empty = StatementEntry._make([0] * len(StatementEntry._fields))
    found = data_activity._of_entry(empty._replace(kind=kind, amount=amount))

    assert (found.type, found.money) == (shown, 100)
