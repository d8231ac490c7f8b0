"""With `create --own-keys`, each machine makes its keys, and reports only their public parts."""

import json
import shutil
from pathlib import Path
from typing import Any, Final

import msgspec
import psycopg
import pytest

from quorumbook.cluster.operations.machines.database_roles import address_of
from quorumbook.cluster.operations.machines.reports import Report, read_report, with_reports
from quorumbook.cluster.operations.machines.roles import (
    Roles,
    read_roles,
    wants_signed_commands,
    write_roles,
)
from quorumbook.cluster.runtime.local.deployment import open_deployment, read_key
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.restoring import read_secrets
from quorumbook.cluster.services.web.settings import load_settings
from tests.cluster.operations.machines.test_folders import EVERYTHING, VARIABLES, create, secrets_in
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.terminal import Terminal

OWN: Final = f"{EVERYTHING} --claimer 10.0.1.2 --own-keys"


@pytest.fixture(autouse=True)
def _variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in VARIABLES.items():
        monkeypatch.setenv(name, value)


class Site:
    """An exchange whose machines are folders, with the layout that install.sh gives them."""

    def __init__(self, folder: Path, safes: Path, options: str = OWN) -> None:
        self.root = create(folder / "operator", options)
        self._folder, self._safes = folder, safes
        self.hosts = sorted(one.name for one in (self.root / "machines").iterdir())
        safes.mkdir(exist_ok=True)
        for host in self.hosts:
            shutil.copytree(self.root / "machines" / host / "data", self.data(host))

    def data(self, host: str) -> Path:
        return self._folder / host / "quorumbook"

    def init(self, host: str, safe: str = "", code: int = 0) -> Any:
        copies = self._safes / (safe or host.replace("10.0.0.5", "10.0.0.4"))
        return Terminal(self.data(host))("keys", "init-all", "--copy", str(copies), code=code)

    def reports(self) -> dict[str, Report]:
        return {host: msgspec.convert(self.init(host), Report) for host in self.hosts}

    def collect(self) -> Roles:
        roles = with_reports(read_roles(self.root), self.reports().values())
        write_roles(self.root, roles)
        return roles


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path / "first", tmp_path / "safes")


def test_operator_never_has_a_key_of_a_program_or_the_webs_login(
    site: Site, tmp_path: Path
) -> None:
    reports, roles = site.reports(), site.collect()
    written = b"".join(one.read_bytes() for one in site.root.rglob("*") if one.is_file())
    made = [one.read_bytes().strip() for one in tmp_path.glob("safes/*/*.key")]

    assert len(made) == 3 * 3 + 3 + 1 + 1  # Nodes, web, recorder and claimer.
    assert not [one for one in made if one in written + msgspec.json.encode(reports)]
    assert secrets_in(site.root) == {
        *("operator.key", "authority/authority.pem", "authority/cluster.key", "backup.key")
    }
    assert "//quorumbook_operator:" in (site.root / "history/address").read_text()
    assert b"ALTER ROLE quorumbook LOGIN PASSWORD NULL" in written
    assert b"ALTER ROLE quorumbook_web LOGIN;" in written
    settler = read_key(site.data("10.0.0.2") / "settler-2/settler.key")
    assert roles.keys["settler-2"].public_key == bytes(settler.verify_key).hex()
    assert (site.data("10.0.1.2").with_name("quorumbook-claimer") / "gas.key").exists()
    assert read_roles(site.root) == roles == site.collect()


def test_second_web_machine_needs_the_keys_of_the_first(site: Site) -> None:
    assert "has written on 10.0.0.4" in site.init("10.0.0.5", code=1)
    assert site.init("10.0.0.4")["keys"] == site.init("10.0.0.5")["keys"]

    first = load_settings(site.data("10.0.0.4") / "web-1/web.toml")
    second = load_settings(site.data("10.0.0.5") / "web-2/web.toml")
    password = (site.data("10.0.0.4") / "web/database.key").read_text().strip()
    assert first.database == second.database
    assert f"//quorumbook_web:{password}@" in second.database


def test_no_key_is_replaced_by_that_of_another_copy(site: Site, tmp_path: Path) -> None:
    report = site.init("10.0.0.1")
    Site(tmp_path / "other", tmp_path / "safes").init("10.0.0.1", "other")

    assert "are different keys; nothing was changed" in site.init("10.0.0.1", "other", code=1)
    assert site.init("10.0.0.1", "empty") == report


@pytest.mark.parametrize(
    ("host", "changes", "reason"),
    [
        ("10.0.0.1", {"settler-9": "11" * 32}, "has not listed for it"),
        ("10.0.0.3", {"settler-1": "11" * 32}, "another key settler-1"),
        ("10.0.0.1", {"settler-2": "11" * 32}, "has not listed for it"),
        ("10.0.0.1", {"settler-1": "0x" + "11" * 20}, "no public key"),
        ("10.0.0.1", {"settler-1": "11" * 32, "stopper-1": "11" * 32}, "are the same key"),
        ("10.0.0.5", {"server": "11" * 32}, "another key server"),
    ],
)
def test_machine_gets_only_its_own_roles(
    site: Site, host: str, changes: dict[str, str], reason: str
) -> None:
    reports = site.reports()
    reports[host].keys.update(changes)

    with pytest.raises(DeploymentError, match=reason):
        with_reports(read_roles(site.root), reports.values())


def test_nothing_is_granted_until_all_machines_have_reported(site: Site, tmp_path: Path) -> None:
    before, file = read_roles(site.root), tmp_path / "report.json"
    file.write_text(json.dumps(site.init("10.0.0.1")), encoding="utf-8-sig")

    refusal = Terminal(site.root)("keys", "grant-all", str(file), code=1)

    assert "the reports of 10.0.0.2, 10.0.0.3, 10.0.0.4," in refusal
    assert read_roles(site.root) == before
    with pytest.raises(DeploymentError, match="is for another cluster"):
        read_report(file, "00" * 16)


def test_report_with_text_in_place_of_a_key_is_refused(site: Site, tmp_path: Path) -> None:
    report, file = site.init("10.0.0.4"), tmp_path / "report.json"
    report["keys"]["web-database"] += "'; SELECT '"
    file.write_text(json.dumps(report))

    with pytest.raises(DeploymentError, match="is no public key"):
        read_report(file, open_deployment(site.root).cluster_id)


def test_restored_machines_need_the_keys_that_the_exchange_knows(
    site: Site, tmp_path: Path
) -> None:
    roles = site.collect()
    Site(tmp_path / "other", tmp_path / "safes").init("10.0.0.1", "other")
    new = Site(tmp_path / "new", tmp_path / "safes", f"{EVERYTHING} --secrets {site.root}")

    assert "has written on the lost machine" in new.init("10.0.0.1", "empty", code=1)
    assert "not the key that the exchange knows" in new.init("10.0.0.1", "other", code=1)
    assert new.collect().keys == roles.keys
    assert read_roles(new.root).others["server"] == roles.others["server"]


def test_keys_in_an_older_safe_are_kept(tmp_path: Path) -> None:
    old = create(tmp_path / "old")
    new = Site(tmp_path / "new", tmp_path / "safes", f"{OWN} --secrets {old}")

    assert new.collect().keys == read_roles(old).keys
    assert (new.data("10.0.0.5") / "web/server.key").read_text() == (
        old / "web/server.key"
    ).read_text()


def test_signed_commands_imply_own_keys_and_outlast_the_reports(tmp_path: Path) -> None:
    roles = Site(tmp_path / "new", tmp_path / "safes", f"{EVERYTHING} --signed-commands").collect()

    assert roles.own_keys
    assert wants_signed_commands(tmp_path / "new" / "operator")


def test_folder_of_a_restored_exchange_says_that_commands_are_signed(tmp_path: Path) -> None:
    old = create(tmp_path / "old")  # It was switched later.
    (old / "replicas.txt").write_text("11" * 32)
    without_vault = EVERYTHING.partition(" --vault")[0].split()

    refusal = Terminal(tmp_path / "new")("create", *without_vault, "--secrets", str(old), code=1)
    new = create(tmp_path / "new", f"{EVERYTHING} --secrets {old}")

    assert "needs --vault" in refusal
    assert (new / "replicas.txt").read_text() == "11" * 32
    assert wants_signed_commands(new)
    assert read_secrets(old)[Path("replicas.txt")] == b"11" * 32  # For a restore without `create`.


@pytest.mark.slow
def test_database_accepts_the_webs_password_from_its_hash(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    report, server = tmp_path / "web.json", PostgresqlServer()
    report.write_text(json.dumps(site.init("10.0.0.4")))
    password = (site.data("10.0.0.4") / "web/database.key").read_text().strip()
    owner = server.address("quorumbook", "quorumbook")
    try:
        rules = "local all quorumbook_web scram-sha-256\nlocal all all trust\n"
        (server.folder / "data" / "pg_hba.conf").write_text(rules)
        server.start()
        server.script("postgres", site.root / "machines/db.example/postgresql/setup.sql")
        with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
            psycopg.connect(address_of(owner, "web", password))

        monkeypatch.setenv("QUORUMBOOK_HISTORY", owner)
        Terminal(site.data("db.example"))("keys", "grant-database", str(report))

        psycopg.connect(address_of(owner, "web", password)).close()
    finally:
        server.remove()
