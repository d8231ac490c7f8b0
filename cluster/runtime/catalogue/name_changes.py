"""The table from which web processes learn that a name on the leaderboard has changed."""

from typing import Final

from quorumbook.client.history.database import Transaction

TABLE: Final = "web_leaderboard_changes"


def create_table(transaction: Transaction) -> None:
    """Create it unless it exists. After a migration, no older web process could run."""
    if not transaction.has_table(TABLE):
        transaction.execute(
            f"CREATE TABLE {TABLE} (number BIGINT PRIMARY KEY, address BYTEA NOT NULL)"
        )
