"""The tables of members: bans, further wallets, links that work once, refunds and breaks.

They have migrations of their own, so an older program can still use the other tables. Rows name
addresses, because a restored exchange may give an account's number to somebody else.
"""

from collections.abc import Sequence
from typing import Final, Literal

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.config import clocks

LOCK: Final = "web_members"
"""The name of the lock that orders the writes to these tables."""
LINKS: Final = "web_member_links"
MemberState = Literal["active", "banned", "forgotten"]


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    for statement in (
        (
            "TABLE web_member_states (address BYTEA PRIMARY KEY, state TEXT NOT NULL, "
            "changed_ns BIGINT NOT NULL)"
        ),
        (
            "TABLE web_member_wallets (wallet BYTEA PRIMARY KEY, address BYTEA NOT NULL, "
            "has_ended BIGINT NOT NULL, changed_ns BIGINT NOT NULL)"
        ),
        "INDEX web_member_wallets_by_address ON web_member_wallets (address)",
        (
            f"TABLE {LINKS} (digest TEXT PRIMARY KEY, kind TEXT NOT NULL, address BYTEA NOT NULL, "
            "expires_at BIGINT NOT NULL, used_by BYTEA NOT NULL)"
        ),
        f"INDEX web_member_links_by_address ON {LINKS} (address)",
        (
            "TABLE web_member_refunds (market BIGINT NOT NULL, decided_ns BIGINT NOT NULL, "
            "address BYTEA NOT NULL, saved_at BIGINT NOT NULL, profit BIGINT NOT NULL, "
            "volume BIGINT NOT NULL, request TEXT NOT NULL, noted_at BIGINT NOT NULL, "
            "PRIMARY KEY (market, decided_ns, address, saved_at))"
        ),
        "INDEX web_member_refunds_by_address ON web_member_refunds (address, saved_at, market)",
        (
            "TABLE web_breaks (address BYTEA NOT NULL, ends_at BIGINT NOT NULL, "
            "asked_at BIGINT NOT NULL, PRIMARY KEY (address, ends_at))"
        ),
        "INDEX web_breaks_by_time ON web_breaks (asked_at)",
    ):
        transaction.execute(f"CREATE {statement}")


def state_of(transaction: Transaction, address: bytes) -> MemberState:
    """Return whether a member is banned or forgotten."""
    row = transaction.row("SELECT state FROM web_member_states WHERE address = ?", (address,))
    state: MemberState = row[0] if row else "active"
    return state


def set_state(transaction: Transaction, address: bytes, state: MemberState) -> None:
    """Change that. "active" is stored too, so that a backup's older ban never wins."""
    columns, row = ("address", "state", "changed_ns"), (address, state, clocks.time_ns())
    transaction.upsert("web_member_states", columns, [row], key=("address",))


def all_inactive_members(transaction: Transaction) -> set[bytes]:
    """Return all who are banned or forgotten. Only a moderator's action adds a row."""
    rows = transaction.rows("SELECT address FROM web_member_states WHERE state <> 'active'")
    return {bytes(address) for (address,) in rows}


def inactive_members(transaction: Transaction, addresses: Sequence[bytes]) -> set[bytes]:
    """Return those of some members who are banned or forgotten."""
    query = "SELECT address FROM web_member_states WHERE state <> 'active' AND address IN"
    return {
        bytes(address)
        for places, some in in_lists(addresses)
        for (address,) in transaction.rows(f"{query} ({places})", tuple(some))
    }


def drop_older_rows(source: Transaction, target: Transaction) -> None:
    """Make room in a database for the bans and wallets that a backup has in a newer form."""
    for table, key in (("web_member_states", "address"), ("web_member_wallets", "wallet")):
        if source.has_table(table):
            target.execute_many(
                f"DELETE FROM {table} WHERE {key} = ? AND changed_ns < ?",  # noqa: S608 - names from the program
                source.rows(f"SELECT {key}, changed_ns FROM {table}"),  # noqa: S608
            )
