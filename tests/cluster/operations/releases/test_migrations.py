"""The history and the web's tables each have one list of migrations."""

import re
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.releases.readable import require_known_tables
from quorumbook.cluster.runtime.catalogue import migrations as web
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history import migrations as history

ROOT = Path(__file__).parents[4]
GROUPS = {**history.MIGRATIONS, **web.MIGRATIONS}
RELEASED = {
    "history": 2,
    "web": 9,
    **dict.fromkeys(
        (
            *("history_activity", "history_expiry", "history_parlays", "history_proposals"),
            *("history_revenue", "history_source", "history_totals"),
            *("web_changes", "web_gas", "web_heartbeats", "web_key_uses", "web_key_wallets"),
            *("web_live_prices", "web_live_scores", "web_members", "web_moderation"),
            *("web_name_skeletons", "web_parlay_legs", "web_play", "web_public_accounts"),
            *("web_recent_prices", "web_rewards", "web_season_boundaries"),
        ),
        1,
    ),
}
"""The counts that 0.9.0 writes, and expects after `upgrade --back`."""


def migrated(file: Path) -> str:
    with closing(open_database(file)) as database:
        database.migrate_all(history.MIGRATIONS)
        web.migrate(database)
    return str(file)


def versions_in(address: str | Path) -> dict[str, int]:
    with closing(open_database(address)) as database, database.transaction() as transaction:
        return dict(transaction.rows("SELECT name, version FROM schema_versions"))


def test_last_release_finds_its_counts(tmp_path: Path) -> None:
    versions = versions_in(migrated(tmp_path / "history.db"))

    assert {name: versions[name] for name in RELEASED} == RELEASED


def test_every_module_that_creates_tables_is_in_a_list() -> None:
    found = {
        f"quorumbook.{file.relative_to(ROOT).with_suffix('')}".replace("/", ".")
        for folder in ("client/history", "cluster/runtime", "cluster/services")
        for file in (ROOT / folder).rglob("*.py")
        if re.search(r"(?m)^def create_tables\(transaction", file.read_text())
    }
    listed = {migration.__module__ for group in GROUPS.values() for migration in group}

    assert found == listed - {web.__name__}


def test_program_migrates_only_as_far_as_it_needs(tmp_path: Path) -> None:
    file = tmp_path / "history.db"
    with closing(open_database(file)) as database:
        web.migrate(database, until=web.FIRST)
        assert versions_in(file) == {"web": RELEASED["web"]}
        web.migrate(database)

    assert versions_in(file).keys() == web.MIGRATIONS.keys()


def test_release_overlooks_a_new_group_and_refuses_each_longer_one(tmp_path: Path) -> None:
    address = migrated(tmp_path / "history.db")
    change = "UPDATE schema_versions SET version = version + ? WHERE name = ?"
    with closing(open_database(address)) as database:
        database.migrate("web_of_the_next_release", [lambda _: None])
        require_known_tables(address)

        for name in GROUPS:
            with database.transaction() as transaction:
                transaction.execute(change, (1, name))
            with pytest.raises(DeploymentError, match=f"migrated the {name} tables"):
                require_known_tables(address)
            with database.transaction() as transaction:
                transaction.execute(change, (-1, name))
