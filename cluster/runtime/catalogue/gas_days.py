"""The ETH that settlers and claimer have spent on each day in UTC, for the daily report.

Those programs count it since their start, and the web processes add up what the counters have
gained. Amounts are in gwei, because a column would overflow at ten ETH in wei.
"""

from typing import NamedTuple

from quorumbook.client.history.database import Transaction


class GasCounter(NamedTuple):
    """What one program has spent since its start."""

    program: str
    """Where it answers, as host:port."""
    started_ms: int
    gwei: int


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_gas_days (day_ns BIGINT PRIMARY KEY, gwei BIGINT NOT NULL)"
    )
    transaction.execute(
        "CREATE TABLE web_gas_counters (program TEXT PRIMARY KEY, started_ms BIGINT NOT NULL, "
        "gwei BIGINT NOT NULL)"
    )


def add_gas(transaction: Transaction, counter: GasCounter, day_ns: int) -> None:
    """Add to a day what a counter has gained. Several processes may report it, in any order."""
    transaction.lock("web_gas")
    query = "SELECT started_ms, gwei FROM web_gas_counters WHERE program = ?"
    started_ms, gwei = transaction.row(query, (counter.program,)) or (0, 0)
    if (counter.started_ms, counter.gwei) <= (started_ms, gwei):
        return
    gained = counter.gwei - gwei if counter.started_ms == started_ms else counter.gwei
    transaction.upsert("web_gas_counters", GasCounter._fields, [counter], key=("program",))
    transaction.upsert(
        "web_gas_days",
        ("day_ns", "gwei"),
        [(day_ns, gained)],
        key=("day_ns",),
        changes={"gwei": "web_gas_days.gwei + excluded.gwei"},
    )


def gas_by_day(transaction: Transaction, since_ns: int, until_ns: int) -> dict[int, int] | None:
    """Return the gwei of the days that begin in a period; None if no program was ever read."""
    if transaction.row("SELECT 1 FROM web_gas_counters LIMIT 1") is None:
        return None
    query = "SELECT day_ns, gwei FROM web_gas_days WHERE day_ns >= ? AND day_ns < ? AND gwei > 0"
    return dict(transaction.rows(query, (since_ns, until_ns)))
