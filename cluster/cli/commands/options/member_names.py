"""Finds the account of a member by the name that the member has chosen."""

from contextlib import closing, suppress
from pathlib import Path


def account_named(data: Path, name: str) -> int:
    """Return the account of a member of an exchange with play money; 0 if there is none.

    With real money no such name counts: anybody could take the name of a key.
    """
    from quorumbook.client.history.database import DatabaseError, open_database
    from quorumbook.client.history.location import history_address
    from quorumbook.cluster.services.web.exchange.leader_names import name_key

    query = (
        "SELECT account FROM web_leaderboard JOIN web_play_users USING (address) "
        "JOIN history_accounts USING (address) WHERE name_key = ?"
    )
    with (
        suppress(DatabaseError, OSError, UnicodeError),
        closing(open_database(history_address(data), create=False)) as database,
        database.transaction(read_only=True) as transaction,
    ):
        if row := transaction.row(query, (name_key(name),)):
            return int(row[0])
    return 0
