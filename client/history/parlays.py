"""The parlays that were bought, with their legs. Their money is in the tables of all markets.

These tables have migrations of their own, so a program that does not know them can still read the
others. They stay when old events are removed.
"""

from collections import defaultdict
from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import PastLeg, PastParlay
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.node.domain.terms import LegResult, ParlayState

PARLAYS: Final = "history_parlays"
LEGS: Final = "history_parlay_legs"
TABLES: Final = (PARLAYS, LEGS)
PARLAY_COLUMNS: Final = PastParlay._fields[:-1]
IS_OPEN: Final = f"state = {ParlayState.OPEN:d}"
"""The condition of a partial index."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    options = " WITHOUT ROWID" if transaction.kind == "sqlite" else ""
    for table, key, others in (
        (
            PARLAYS,
            "account, market",
            "house, placed_ns, changed_ns, state, price, lots, final_price",
        ),
        (LEGS, "account, market, leg", "placed_ns, is_yes, price, result"),
    ):
        columns = ", ".join(f"{name} BIGINT NOT NULL" for name in f"{key}, {others}".split(", "))
        transaction.execute(f"CREATE TABLE {table} ({columns}, PRIMARY KEY ({key})){options}")
    transaction.execute(f"CREATE INDEX history_parlays_open ON {PARLAYS} (house) WHERE {IS_OPEN}")
    transaction.execute(f"CREATE INDEX history_parlay_legs_market ON {LEGS} (market)")


def read_legs(
    transaction: Transaction, account: int, parlays: Sequence[int]
) -> dict[int, tuple[ParlayLeg, ...]]:
    """Return the legs of those parlays that an account, or (0) anybody, has bought, by parlay."""
    found: defaultdict[int, tuple[ParlayLeg, ...]] = defaultdict(tuple)
    for places, some in in_lists(parlays) if parlays and transaction.has_table(LEGS) else ():
        rows = transaction.rows(
            f"SELECT {', '.join(PastLeg._fields)} FROM {LEGS} "  # noqa: S608 - only placeholders
            f"WHERE market IN ({places}) ORDER BY market, leg",
            tuple(some),
        )
        for one in map(PastLeg._make, rows):
            leg = ParlayLeg(one.leg, bool(one.is_yes), one.price, LegResult(one.result))
            if account in {0, one.account}:
                found[one.market] += (leg,)
    return dict(found)
