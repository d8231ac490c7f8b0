"""In a real PostgreSQL, each program can do its work with its role, and nothing else."""

import re
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

import psycopg
import pytest

from quorumbook.client.history.database import DatabaseError, Row, open_database
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.queries import History
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.operations.deploy.programs import BACKUP, PROGRAMS
from quorumbook.cluster.operations.launch.databases import existing
from quorumbook.cluster.operations.machines.database_roles import (
    GROUP,
    OWNERS,
    PEOPLE,
    ROLES,
    address_of,
    new_passwords,
    renew_login,
    role_name,
)
from quorumbook.cluster.operations.machines.own_keys import verifier_of
from quorumbook.cluster.operations.machines.server_settings import database_setup
from quorumbook.cluster.runtime.catalogue import (
    moderation_tables,
    reward_terms,
    webhook,
)
from quorumbook.cluster.runtime.catalogue.live_scores import LiveScore, read_scores, write_scores
from quorumbook.cluster.runtime.catalogue.parlay_legs import (
    HouseTerms,
    Offer,
    OfferedLeg,
    read_offer,
    write_offer,
)
from quorumbook.cluster.runtime.catalogue.recent_prices import note_price
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, save_day, statement_of
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry, write_picture
from quorumbook.cluster.services.backups.contents import Contents
from quorumbook.cluster.services.backups.web_tables import load_tables
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.rewards import dues
from quorumbook.cluster.services.rewards.calculator import Calculator
from quorumbook.cluster.services.web.exchange.leader_names import note_change
from quorumbook.cluster.services.web.users.support.report import read_report
from quorumbook.cluster.services.webhooks.collecting import collect
from quorumbook.cluster.services.webhooks.queues import open_queues
from quorumbook.cluster.services.webhooks.settings import Receiver, WebhookSettings
from quorumbook.node.domain.terms import Intent
from tests.support.history.days import make_all_days, stored_files
from tests.support.history.exchange import ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.paths import ROOT
from tests.support.terminal import Terminal

PICTURE: Final = b"\x89PNG\r\n\x1a\n"
ALL: Final = {"SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "TRIGGER"}
FOR_EVERYBODY: Final = {"history_source", "history_removed_feeds"}
"""Their migration grants them to all readers. They have no events."""
PAYER_WRITES: Final = {
    **dict.fromkeys(("books", "cursors", "days", "due"), ("INSERT", "UPDATE")),
    **dict.fromkeys(("earnings", "pending"), ("INSERT", "DELETE")),
    **dict.fromkeys(("excluded", "payments"), ("INSERT",)),
}
OPERATOR_OF_REWARDS: Final = {
    "web_reward_settings": {"INSERT"},
    "web_reward_pools": {"INSERT"},
    "web_referral_terms": {"INSERT"},
    "web_reward_excluded": {"INSERT", "DELETE"},
    "web_reward_pending": {"DELETE"},
}


def query(address: str, statement: str) -> list[Row]:
    with psycopg.connect(address, autocommit=True) as connection:
        cursor = connection.execute(statement.encode())
        return cursor.fetchall() if cursor.description else []


def migrate_web(address: str) -> None:
    with closing(Store(open_database(address))) as store:
        store.migrate()


def record(exchange: Exchange, address: str) -> None:
    exchange.trade(Intent.BUY_YES, 10, 0.5)
    with closing(open_database(address)) as database:
        prepare(database)
    exchange.history(address).close()


class Site:
    """A database with roles, in which web process and recorder have worked."""

    def __init__(self, server: PostgresqlServer, folder: Path, origin: str) -> None:
        is_older = origin == "older"
        self.server = server
        self.has_superuser = origin != "existing"
        self.operator = server.address("quorumbook", "quorumbook")
        self.of = {one: address_of(self.operator, one, "unused") for one in ROLES}
        self.exchange = Exchange(folder)
        script = folder / "setup.sql"
        has_roles = origin in {"new", "restored"}
        script.write_text(database_setup("secret", new_passwords() if has_roles else None))
        server.script("postgres", script)
        if not self.has_superuser:
            server.sql("postgres", "ALTER ROLE quorumbook CREATEROLE")
            existing.set_up(self.operator, new_passwords(), is_new=True)
            existing.bring_up_to_date(self.operator)
        elif origin != "new":  # In a restored exchange, the operator's command creates the tables.
            migrate_web(self.operator)
            record(self.exchange, self.operator)
        if is_older:
            with pytest.MonkeyPatch.context() as patch:
                patch.setenv("QUORUMBOOK_HISTORY", self.operator)
                Terminal(folder)("history", "roles", str(folder / "roles"))
            self.of = {
                one: (folder / f"roles/{one}.env").read_text().strip().partition("=")[2]
                for one in ROLES
            }
            for _ in range(2):
                server.script("quorumbook", folder / "roles" / "roles.sql")
        if not self.has_superuser:  # Only the owner can add the tables of play money.
            migrate_web(self.operator)
            existing.bring_up_to_date(self.operator)
        migrate_web(self.of["web"])
        record(self.exchange, self.of["recorder"])
        with closing(open_database(self.of["web"])) as web, web.transaction() as transaction:
            note_change(transaction, b"a table that no migration creates")


@pytest.fixture(scope="module", params=["new", "older", "restored", "existing"])
def site(
    request: pytest.FixtureRequest,
    postgresql: PostgresqlServer,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[Site]:
    yield Site(postgresql, tmp_path_factory.mktemp("roles"), request.param)
    roles = ", ".join([*map(role_name, (*ROLES, *PEOPLE)), GROUP, "quorumbook"])
    postgresql.sql("postgres", "DROP DATABASE quorumbook WITH (FORCE)", f"DROP ROLE {roles}")


def expected_rights(role: str, table: str) -> set[str]:
    if table == "schema_versions":
        return {"SELECT", "INSERT", "UPDATE"} if role in {"web", "recorder"} else {"SELECT"}
    if table.startswith("history_"):
        reads = (
            role in {"web", "publisher", "granter", "payer", "operator", "webhooks"}
            or table in FOR_EVERYBODY
        )
        return ALL if role == "recorder" else {"SELECT"} if reads else set()
    assert table.startswith("web_")
    if role == "operator":
        terms = OPERATOR_OF_REWARDS.get(table, set())
        return (
            expected_rights("backup", table)
            | (set() if table == "web_live_scores" else expected_rights("scheduler", table))
            | terms
        )
    if role == "payer" and table.startswith(("web_reward_", "web_referral")):
        return {"SELECT", *PAYER_WRITES.get(table.removeprefix("web_reward_"), ())}
    if role == "backup":
        return set() if table in {"web_logins", "web_requests"} else {"SELECT"}
    texts = {"web_catalogue": {"SELECT", "INSERT", "UPDATE"}, "web_changes": {"INSERT"}}
    others = {
        "resolver": {
            **texts,
            "web_live_prices": {"SELECT", "INSERT", "UPDATE"},
            "web_recent_prices": {"SELECT", "INSERT", "UPDATE"},
        },
        "scheduler": {
            **texts,
            "web_pictures": {"SELECT", "INSERT"},
            "web_live_scores": {"SELECT", "INSERT", "UPDATE", "DELETE"},
        },
    }
    of_parlays = ("web_parlay_legs", "web_parlay_terms")
    others["maker"] = {one: {"SELECT", "INSERT", "UPDATE", "DELETE"} for one in of_parlays}
    others["webhooks"] = {"web_catalogue": {"SELECT"}, "web_leaderboard": {"SELECT"}}
    others["granter"] = texts | {
        f"web_{name}": {"SELECT", right}
        for right, names in (
            ("SELECT", ("play_settings", "play_seasons", "member_states")),
            ("UPDATE", ("play_users", "moderation_requests", "webhook")),
            ("INSERT", ("member_refunds", "reward_excluded")),
        )
        for name in names
    }
    return ALL if role == "web" else others.get(role, {}).get(table, set())


@pytest.mark.slow
def test_operator_and_payer_of_rewards_work_with_their_roles(site: Site, tmp_path: Path) -> None:
    query(site.operator, f"UPDATE history_source SET confirmed_ns = {2 * DAY_NS}")  # noqa: S608
    owner, wallet, maker = b"o" * 20, b"w" * 20, tmp_path / "maker.address"
    maker.write_text("0x" + "11" * 20)
    with closing(open_database(site.of["operator"])) as database, database.transaction() as one:
        reward_terms.begin(one, 0, b"", 0)
        reward_terms.set_pool(one, reward_terms.Pool(1, 0, 1, 1, 1))
        reward_terms.set_referral_terms(one, reward_terms.ReferralTerms(0))
    with closing(open_database(site.of["payer"])) as database:
        Calculator(database, maker).catch_up()
        with database.transaction() as one:
            assert statement_of(one, 0)
            save_day(one, DAY_NS, 2 * DAY_NS, [Earning(owner, "refund", 0, 10**6)])
            assert dues.reserve(one, wallet, dict(enumerate(dues.next_dues(one, 10**9, 5)))) == 1
            dues.note_payments(one, b"", 1, [(1, owner, 10**6)])
            assert dues.end_pending(one, wallet, 1) == 1
    with pytest.MonkeyPatch.context() as patch:
        for role, knows_cost in (("operator", True), ("recorder", False)):
            patch.setenv("QUORUMBOOK_HISTORY", site.of[role])
            assert ("rewards" in Terminal(tmp_path)("history", "revenue")) == knows_cost


@pytest.mark.slow
def test_recorder_makes_the_days_files_and_the_web_process_reads_them(site: Site) -> None:
    query(site.operator, f"UPDATE history_source SET confirmed_ns = {2 * DAY_NS}")  # noqa: S608
    with closing(open_database(site.of["recorder"])) as database:
        assert make_all_days(database) == 1
    with closing(open_database(site.of["web"])) as database:
        assert [str(name.day) for name in stored_files(database)] == ["1970-01-01"]


@pytest.mark.slow
def test_granter_serves_moderators_with_its_role(site: Site) -> None:
    with closing(open_database(site.of["web"])) as database, database.transaction() as one:
        moderation_tables.set_role(one, b"m" * 20, "moderator")
        asked = moderation_tables.add_request(one, b"m" * 20, "ask", "", {"title": "Rain?"})
        webhook.set_webhook(one, "unused", "site")
    with closing(open_database(site.of["granter"])) as database, database.transaction() as one:
        done, hook = asked._replace(state="done"), webhook.Webhook("unused", "site", "{}")
        assert moderation_tables.waiting_requests(one) == [asked]
        assert moderation_tables.update_request(one, asked, done)
        assert moderation_tables.requests_after(one, "ask", 0, 1) == [done]
        assert moderation_tables.last_requests(one, 1) == [done]
        reward_terms.exclude(one, b"q" * 20, 1)
        webhook.note_posted(one, hook)
        assert webhook.read_webhook(one) == hook


@pytest.mark.slow
def test_operator_gives_staff_a_login_that_writes_only_the_catalogue(site: Site) -> None:
    with closing(open_database(site.of["operator"])) as operator:
        renew_login(operator, "staff", verifier_of("ab" * 24))
    address = address_of(site.operator, "staff", "ab" * 24)
    with closing(CatalogueAccess(address)) as catalogue, catalogue.writing() as transaction:
        write_entry(transaction, Kind.EVENT, 999, {"title": "Cup"}, None)
    query(site.operator, "DELETE FROM web_catalogue WHERE number = 999")  # Tests share the site.
    rows = query(
        address,
        f"SELECT relname, array(SELECT one FROM unnest(ARRAY{sorted(ALL)}) one "  # noqa: S608
        "WHERE has_table_privilege(oid, one)) FROM pg_class "
        "WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p')",
    )
    rights = {table: set(found) for table, found in rows if found and table not in FOR_EVERYBODY}
    assert rights == {
        "schema_versions": {"SELECT"},
        "web_catalogue": {"SELECT", "INSERT", "UPDATE"},
        "web_pictures": {"SELECT", "INSERT"},
        "web_changes": {"INSERT"},
    }


@pytest.mark.slow
def test_support_and_the_sender_of_webhooks_read_what_they_need(site: Site, tmp_path: Path) -> None:
    with closing(open_database(site.of["operator"])) as operator:
        renew_login(operator, "reader", verifier_of("cd" * 24))
    address = address_of(site.operator, "reader", "cd" * 24)
    with closing(open_database(address)) as reader, reader.transaction() as transaction:
        report = read_report(transaction, 0, FOREVER_NS, b"", 10)
        assert (report.notes, len(report.markets)) == ([], 1)
        assert transaction.may_read("web_reward_days")
    for statement in ("TABLE web_keys", "TABLE web_webhook", "DELETE FROM web_catalogue"):
        with pytest.raises(psycopg.errors.InsufficientPrivilege):
            query(address, statement)

    settings = WebhookSettings({"all": Receiver("http://localhost")})
    with closing(open_queues(tmp_path, 0)) as queues:
        with (
            closing(open_database(site.of["publisher"])) as other,
            pytest.raises(DatabaseError, match="cannot read web_catalogue"),
        ):
            collect(other, queues, settings)
        with closing(open_database(site.of["webhooks"])) as own:
            assert collect(own, queues, settings)


@pytest.mark.slow
def test_no_role_can_do_more_than_its_work(site: Site) -> None:
    for role, address in site.of.items():
        rows = query(
            address,
            f"SELECT relname, array(SELECT one FROM unnest(ARRAY{sorted(ALL)}) one "  # noqa: S608
            "WHERE has_table_privilege(oid, one)) FROM pg_class "
            "WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p')",
        )
        assert len(rows) > 30
        # Without a superuser, no program owns a table, and so none may add a trigger.
        withheld = set() if site.has_superuser else {"TRIGGER"}
        expected = {table: expected_rights(role, table) - withheld for table, _ in rows}
        if not site.has_superuser:  # Only the owner migrates.
            expected["schema_versions"] = {"SELECT"}
        assert {table: set(rights) for table, rights in rows} == expected
        if role != "web":
            for statement in (
                "UPDATE web_keys SET account = 1",
                "SET ROLE quorumbook_web",
                "CREATE TABLE web_later (a int)",
                "CREATE SCHEMA quorumbook_web",
                "CREATE FUNCTION history_f() RETURNS int LANGUAGE sql AS 'SELECT 1'",
                "CREATE FUNCTION pg_temp.f() RETURNS int LANGUAGE sql AS 'SELECT 1'",
                "CREATE VIEW history_view AS SELECT 1",
                "CREATE RULE own AS ON INSERT TO history_source DO NOTHING",
                "ALTER TABLE history_source RENAME TO web_later",
                "INSERT INTO schema_versions VALUES ('web_later', 1)",
            ):
                with pytest.raises(psycopg.errors.InsufficientPrivilege):
                    query(address, statement)
    if site.has_superuser:
        statement = "UPDATE schema_versions SET name = name RETURNING name"
        changed = query(site.of["recorder"], statement)
        assert {name.partition("_")[0] for (name,) in changed} == {"history"}


@pytest.mark.slow
def test_each_program_works_with_its_role(site: Site, tmp_path: Path) -> None:
    for role in ("web", "publisher", "operator"):
        with closing(History(open_database(site.of[role], create=False))) as history:
            assert history.fills(ME)
    for role in ("operator", "scheduler", "resolver"):
        with closing(CatalogueAccess(site.of[role])) as access, access.writing() as transaction:
            picture = write_picture(transaction, PICTURE) if role == "scheduler" else ""
            write_entry(transaction, Kind.MARKET, 1, {"title": role, "picture": picture}, None)
    contents = Contents(site.of["backup"])
    contents(tmp_path)

    assert contents.failure == ""
    query(site.of["web"], "DELETE FROM web_catalogue")
    with closing(open_database(site.operator)) as database:
        load_tables(tmp_path / "web.db", database)
    assert query(site.of["web"], "SELECT title FROM web_catalogue") == [("resolver",)]


@pytest.mark.slow
def test_tables_that_the_operator_creates_or_rewinds_stay_usable(site: Site) -> None:
    query(site.operator, "CREATE TABLE history_later (a int)")
    owner = site.of["recorder"] if site.has_superuser else site.operator
    query(owner, "ALTER TABLE history_later ADD b int")
    if not site.has_superuser:
        existing.bring_up_to_date(site.operator)
    assert query(site.of["web"], "SELECT b FROM history_later") == []
    query(owner, "DROP TABLE history_later")

    with closing(open_database(site.operator)) as database:
        rewind(database, lambda: 3, lambda _events: None)
    record(site.exchange, site.of["recorder"])
    with closing(History(open_database(site.of["web"], create=False))) as history:
        assert history.fills(ME)


@pytest.mark.slow
def test_rule_of_pg_hba_admits_each_role_with_its_password(tmp_path: Path) -> None:
    text = (ROOT / "config" / "deployment" / "install.sh").read_text()
    (users,) = re.findall(r"'host(?:ssl)? quorumbook (\S+) all scram-sha-256'", text)
    server, passwords = PostgresqlServer(), new_passwords()
    (tmp_path / "setup.sql").write_text(database_setup("secret", passwords))
    try:
        rules = f"local quorumbook {users} scram-sha-256\nlocal all {server.superuser} trust\n"
        (server.folder / "data" / "pg_hba.conf").write_text(rules)
        server.start()
        server.script("postgres", tmp_path / "setup.sql")
        operator = server.address("quorumbook", "quorumbook:secret")
        for address in (operator, *(address_of(operator, *one) for one in passwords.items())):
            assert query(address, "SELECT count(*) FROM schema_versions") == [(0,)]
        with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
            query(address_of(operator, "web", passwords["recorder"]), "SELECT 1")
    finally:
        server.remove()


def test_every_table_has_an_owner(tmp_path: Path) -> None:
    """SQLite gets the same migrations. The sources have the tables that are created later."""
    address = str(tmp_path / "history.db")
    migrate_web(address)
    with closing(open_database(address)) as database:
        prepare(database)
        with database.transaction(read_only=True) as transaction:
            rows = transaction.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
            rows += transaction.rows("SELECT name FROM schema_versions")
    names = {name for (name,) in rows}
    for folder in (
        "client/history",
        "cluster/services/history",
        "cluster/runtime/catalogue",
        "cluster/services/web",
    ):
        for file in set((ROOT / folder).rglob("*.py")) - {
            ROOT / "cluster/services/web/users/login/local_copy.py"
        }:
            names |= {*re.findall(r"CREATE TABLE (?:IF NOT EXISTS )?([a-z_]+)", file.read_text())}

    assert {one for one in names if one.partition("_")[0] not in OWNERS} == {"schema_versions"}


@pytest.mark.integration
def test_maker_publishes_and_changes_many_legs_with_its_own_role(site: Site) -> None:
    legs = {one: OfferedLeg(one, f"match {one}", one, 5_200) for one in range(1, 601)}
    first = Offer(HouseTerms(2, 1, 1, 1, 1, 1, 1), legs)
    second = Offer(HouseTerms(3, 1, 1, 1, 1, 1, 1), {1: legs[1], 2: legs[2]._replace(no_price=9)})
    for offer, before in ((first, None), (second, first), (Offer(), None)):
        with closing(open_database(site.of["maker"])) as own, own.transaction() as transaction:
            write_offer(transaction, offer, before)
        with closing(open_database(site.of["web"])) as web, web.transaction() as transaction:
            assert read_offer(transaction) == offer


def test_every_program_with_a_database_has_a_role() -> None:
    assert {one.name for one in PROGRAMS if one.has_database or one is BACKUP} == set(ROLES) - {
        "operator"
    }


@pytest.mark.parametrize("servers", ["a:1,b:2", "a:1,[2001:db8::1]", "[::1],[::2]:2", ""])
def test_address_keeps_servers_and_options_and_no_other_login(servers: str) -> None:
    address = f"postgresql://owner:p%40ss@{servers}/db?sslmode=require&password=other"

    assert address_of(address, "web", "new") == (
        f"postgresql://quorumbook_web:new@{servers}/db?sslmode=require"
    )


@pytest.mark.integration
def test_upgrade_adds_the_rights_for_scores_and_prices_and_keeps_the_passwords(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    score = LiveScore(1, "match", "playing", "Home", "Away", 1, 0, "12", "1", time.time_ns(), 1)

    def publish() -> None:
        with closing(open_database(site.of["scheduler"])) as own, own.transaction() as transaction:
            write_scores(transaction, [score])
        with closing(open_database(site.of["resolver"])) as own, own.transaction() as transaction:
            note_price(transaction, "btc", 1, "1")

    def passwords() -> set[Row]:
        address = site.server.address(user=site.server.superuser)
        return set(query(address, "SELECT rolname, rolpassword FROM pg_authid"))

    roles, before = "quorumbook_scheduler, quorumbook_resolver", passwords()
    query(site.operator, f"REVOKE ALL ON web_live_scores, web_recent_prices FROM {roles}")
    with pytest.raises(DatabaseError, match="permission denied"):
        publish()

    monkeypatch.setenv("QUORUMBOOK_HISTORY", "postgresql://quorumbook@/quorumbook?host=/none")
    if site.has_superuser:
        Terminal(tmp_path)("history", "roles", str(tmp_path / "rights"), "--keep-passwords")
        (script,) = (tmp_path / "rights").iterdir()
        site.server.script("quorumbook", script)
    else:
        dropped = role_name("reader")  # As in the database of an earlier release.
        superuser = site.server.address("quorumbook", site.server.superuser)
        query(superuser, f"DROP OWNED BY {dropped}; DROP ROLE {dropped}")
        before = passwords() | {(dropped, None)}
        existing.bring_up_to_date(site.operator)

    publish()
    assert passwords() == before
    with closing(open_database(site.of["web"])) as web, web.transaction() as transaction:
        assert read_scores(transaction) == [score]
