"""The one list of migrations of the web's tables."""

from typing import Final

from quorumbook.client.history.database import Database, DatabaseError, Transaction
from quorumbook.client.history.driver import Migrations, read_versions
from quorumbook.cluster.runtime.catalogue import (
    change_log,
    gas_days,
    heartbeats,
    key_uses,
    key_wallets,
    live_prices,
    live_scores,
    member_tables,
    moderation_tables,
    name_skeletons,
    parlay_legs,
    public_accounts,
    recent_prices,
    reward_tables,
    season_boundaries,
)
from quorumbook.config import clocks

FIRST: Final = "web"
"""The group with logins, API keys and the catalogue."""


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_logins (name TEXT PRIMARY KEY, address BYTEA NOT NULL, "
        "expires_at BIGINT NOT NULL)"
    )
    transaction.execute(
        "CREATE TABLE web_keys (id TEXT PRIMARY KEY, account BIGINT NOT NULL, label TEXT NOT NULL, "
        "access BIGINT NOT NULL, networks TEXT NOT NULL, created_at BIGINT NOT NULL, "
        "expires_at BIGINT NOT NULL, revoked_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_keys_of_accounts ON web_keys (account)")
    transaction.execute(
        "CREATE TABLE web_catalogue (kind TEXT NOT NULL, number BIGINT NOT NULL, "
        "slug TEXT NOT NULL, category TEXT NOT NULL, description TEXT NOT NULL, "
        "rules TEXT NOT NULL, source TEXT NOT NULL, source_url TEXT NOT NULL, "
        "picture TEXT NOT NULL, changed_at BIGINT NOT NULL, PRIMARY KEY (kind, number))"
    )
    transaction.execute(
        "CREATE TABLE web_pictures (name TEXT PRIMARY KEY, kind TEXT NOT NULL, "
        "content BYTEA NOT NULL)"
    )


def _add_access(transaction: Transaction) -> None:
    transaction.execute("ALTER TABLE web_logins ADD COLUMN access BIGINT NOT NULL DEFAULT 2")


def _add_identities(transaction: Transaction) -> None:
    """Say whom a row is about: after a restore, the cluster gives its numbers to others."""
    for table, column in (
        ("web_keys", "owner TEXT NOT NULL DEFAULT ''"),
        ("web_catalogue", "subject TEXT NOT NULL DEFAULT ''"),
        ("web_logins", "cluster TEXT NOT NULL DEFAULT ''"),
        ("web_logins", "ended_at BIGINT NOT NULL DEFAULT 0"),
    ):
        transaction.execute(f"ALTER TABLE {table} ADD COLUMN {column}")
    now_ms = clocks.time_ns() // 1_000_000
    transaction.execute("UPDATE web_logins SET ended_at = ? WHERE expires_at = 0", (now_ms,))


def _add_requests(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_requests (name TEXT PRIMARY KEY, content TEXT NOT NULL, "
        "expires_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_requests_by_end ON web_requests (expires_at)")


def _add_titles(transaction: Transaction) -> None:
    for column in (
        *("title", "changes", "evidence", "game_start"),
        *("series", "period_start", "period_end", "price_to_beat"),
    ):
        transaction.execute(
            f"ALTER TABLE web_catalogue ADD COLUMN {column} TEXT NOT NULL DEFAULT ''"
        )
    for columns in ("changed_at", "slug", "subject", "series, number"):
        name = columns.partition(",")[0]
        transaction.execute(f"CREATE INDEX web_catalogue_by_{name} ON web_catalogue ({columns})")


def _add_refusals(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_refusals (approval TEXT NOT NULL, place BIGINT NOT NULL, "
        "at BIGINT NOT NULL, api_key TEXT NOT NULL, action TEXT NOT NULL, code TEXT NOT NULL, "
        "message TEXT NOT NULL, PRIMARY KEY (approval, place))"
    )
    transaction.execute("CREATE INDEX web_refusals_by_time ON web_refusals (at)")


def _add_leaderboard(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_leaderboard (address BYTEA PRIMARY KEY, name TEXT NOT NULL, "
        "name_key TEXT NOT NULL UNIQUE)"
    )


def _add_acceptances(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_acceptances (address BYTEA NOT NULL, version TEXT NOT NULL, "
        "accepted_at BIGINT NOT NULL, text_sha256 TEXT NOT NULL, api_key TEXT NOT NULL, "
        "peer TEXT NOT NULL, country TEXT NOT NULL, PRIMARY KEY (address, version))"
    )
    transaction.execute(
        "CREATE INDEX web_acceptances_by_time ON web_acceptances (version, accepted_at)"
    )


def _add_resolver_rules(transaction: Transaction) -> None:
    transaction.execute(
        "ALTER TABLE web_catalogue ADD COLUMN resolver_rule TEXT NOT NULL DEFAULT ''"
    )


def _add_play_money(transaction: Transaction) -> None:
    for statement in (
        (
            "TABLE web_play_settings (id BIGINT PRIMARY KEY, grant_amount BIGINT NOT NULL, "
            "invitation_only BIGINT NOT NULL)"
        ),
        (
            "TABLE web_play_invitations (code TEXT PRIMARY KEY, label TEXT NOT NULL, "
            "places BIGINT NOT NULL, created_at BIGINT NOT NULL, expires_at BIGINT NOT NULL)"
        ),
        (
            "TABLE web_play_users (address BYTEA PRIMARY KEY CHECK (length(address) = 20), "
            "invitation TEXT NOT NULL, joined_at BIGINT NOT NULL, waits_since BIGINT NOT NULL)"
        ),
        "INDEX web_play_users_invited ON web_play_users (invitation)",
        "INDEX web_play_users_waiting ON web_play_users (waits_since) WHERE waits_since > 0",
        (
            "TABLE web_play_seasons (number BIGINT PRIMARY KEY, name TEXT NOT NULL, "
            "began_at BIGINT NOT NULL, ended_at BIGINT NOT NULL)"
        ),
        (
            "TABLE web_play_results (saved_at BIGINT NOT NULL, address BYTEA NOT NULL, "
            "profit BIGINT NOT NULL, volume BIGINT NOT NULL, PRIMARY KEY (saved_at, address))"
        ),
    ):
        transaction.execute(f"CREATE {statement}")


MIGRATIONS: Final[Migrations] = {
    FIRST: (
        _create,
        _add_access,
        _add_identities,
        _add_requests,
        _add_titles,
        _add_refusals,
        _add_leaderboard,
        _add_acceptances,
        _add_resolver_rules,
    ),
    "web_changes": (change_log.create_tables,),
    "web_live_prices": (live_prices.create_tables,),
    "web_live_scores": (live_scores.create_tables,),
    "web_heartbeats": (heartbeats.create_tables,),
    "web_key_uses": (key_uses.create_tables,),
    "web_public_accounts": (public_accounts.create_tables,),
    "web_rewards": (reward_tables.create_tables,),
    "web_key_wallets": (key_wallets.create_tables,),
    "web_moderation": (moderation_tables.create_tables,),
    "web_members": (member_tables.create_tables,),
    "web_name_skeletons": (name_skeletons.create_tables,),
    "web_recent_prices": (recent_prices.create_tables,),
    "web_season_boundaries": (season_boundaries.create_tables,),
    "web_parlay_legs": (parlay_legs.create_tables,),
    "web_gas": (gas_days.create_tables,),
    "web_play": (_add_play_money,),
}
"""A new group goes at the end. Its name begins with `web_`, which lets the web's role record it."""


def migrate(database: Database, *, until: str = "") -> None:
    """Create the tables, or bring them up to date. Raises DatabaseError.

    A program whose role may not create tables names the last group that it needs. It then works
    before the web processes are upgraded.
    """
    groups = list(MIGRATIONS.items())
    if until:
        groups = groups[: list(MIGRATIONS).index(until) + 1]
    database.migrate_all(dict(groups))


def has_group(transaction: Transaction, name: str) -> bool:
    """Return whether a database has a group's tables. Raises DatabaseError for newer ones."""
    (version,) = read_versions(transaction, name)
    if version > len(MIGRATIONS[name]):
        raise DatabaseError(f"a newer version has written the {name} tables: upgrade this one")
    return bool(version)
