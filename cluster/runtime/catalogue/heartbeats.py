"""The table in which releases up to 0.8.0 kept heartbeats under rules 2 to 6.

Nothing uses it now. Its migration stays, because stored databases have its version.
"""

from quorumbook.client.history.database import Transaction


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_heartbeats (api_key TEXT PRIMARY KEY, account BIGINT NOT NULL, "
        "sent_at BIGINT NOT NULL, due_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_heartbeats_by_due ON web_heartbeats (due_at)")
