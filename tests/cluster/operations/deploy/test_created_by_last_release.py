"""An exchange that `create --url` of 0.8.0 has made can still be restored."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy import programs
from quorumbook.cluster.operations.deploy.starter import await_programs, side_process
from quorumbook.cluster.operations.machines.own_keys import new_secret, public_part
from quorumbook.cluster.operations.machines.roles import read_roles
from quorumbook.cluster.runtime.local.processes import await_leader, stop_all
from quorumbook.cluster.runtime.local.settings_files import write_settings
from quorumbook.cluster.runtime.local.side_processes import start, stop_side_processes
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.support.releases import FORMAT_8, unpack_released
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]
NODES, WEB = ("127.0.0.11", "127.0.0.12", "127.0.0.13"), "127.0.0.4"


class Lost(NamedTuple):
    """What is left of an exchange, and what its restore must have."""

    safe: Path
    store: str
    account: Any
    api_keys: Any


def create(data: Path, source: Path, *options: str) -> Terminal:
    """Let 0.8.0 write the folders of all machines."""
    words = [sys.executable, "-m", "quorumbook.cluster", "create", "--data", str(data), *options]
    words += [f"--host={host}" for host in NODES]
    words += ["--web", WEB, "--url", "https://trade.example", "--profile", "dev"]
    words += ["--base-port", str(free_base_port())]
    subprocess.run(words, cwd=source, env={**os.environ, "PYTHONPATH": str(source)}, check=True)
    return Terminal(data)


def machine(operator: Terminal, host: str) -> Terminal:
    return Terminal(operator.data / "machines" / host / "data")


@contextmanager
def running_nodes(operator: Terminal) -> Iterator[None]:
    try:
        for number, host in enumerate(NODES, 1):
            machine(operator, host)("node", "start", str(number))
        await_leader(operator.deployment)
        yield
    finally:
        stop_side_processes(machine(operator, WEB).data)
        for host in NODES:
            stop_all(machine(operator, host).deployment)


@pytest.fixture(scope="module")
def source(tmp_path_factory: pytest.TempPathFactory) -> Path:
    unpack_released(folder := tmp_path_factory.mktemp("released"), FORMAT_8, ":!tests", ":!docs")
    return folder


@pytest.fixture(scope="module")
def lost(tmp_path_factory: pytest.TempPathFactory, source: Path) -> Lost:
    folder = tmp_path_factory.mktemp("lost")
    old, store = create(folder / "old", source), str(folder / "backups")
    # The restore asks whether the old database is still in use. This one cannot be anybody's.
    (old.data / "history/address").write_text(f"postgresql:///quorumbook?host={folder}")
    old("backup", "key")
    shutil.copytree(old.data, safe := folder / "safe")
    web, first = machine(old, WEB), machine(old, NODES[0])
    shutil.copy(old.data / "backup.key", first.data)
    database = str(folder / "history.db")  # It stands in for PostgreSQL.
    write_settings(web.data / "web-1/web.toml", {}, {"database": database})
    with running_nodes(old), pytest.MonkeyPatch.context() as variables:
        variables.setenv("QUORUMBOOK_HISTORY", database)
        old("keys", "grant", read_roles(safe).public("web"), "broker")
        old("account", "create", "alice", "--deposit", "70")
        start(side_process(web.deployment, programs.WEB))
        await_programs(web.data, ["web-1"])
        web("web", "key", "1")
        found = Lost(safe, store, old("account", "show", "1"), web("web", "keys", "1"))
        first("backup", "run", "1", store, "--once")
    return found


def test_it_goes_on_as_an_exchange_of_one_machine(lost: Lost, tmp_path: Path) -> None:
    new, file = Terminal(tmp_path / "new"), tmp_path / "exchange.toml"
    options = ("--safe", str(lost.safe), "--from", lost.store)
    assert "give that as FILE" in " ".join(new("restore", *options, code=1).split())
    file.write_text(
        f'kind = "trial"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
        f'backups = "{tmp_path}/backups"\n[hosts]\nweb = ["localhost"]\n'
    )
    try:
        new("restore", str(file), *options)
        new("pause", "none")

        assert new("account", "show", "1") == lost.account
        assert new("web", "keys", "1") == lost.api_keys
        assert [process["health"] for process in new("status")["web"]] == ["ok"]
        server_key = Path(load_settings(new.data / "web-1/web.toml").server_key)
        assert server_key.read_bytes() == (lost.safe / "web/server.key").read_bytes()
    finally:
        new.invoke(["down", "--data", str(new.data)])


def test_it_is_restored_into_the_folders_that_the_old_release_writes_for_new_servers(
    lost: Lost, source: Path, tmp_path: Path
) -> None:
    new = create(tmp_path / "new", source, "--secrets", str(lost.safe))
    new("backup", "restore", lost.store, str(new.data), "--latest", "--secrets", str(lost.safe))

    with running_nodes(new):
        new("pause", "none")
        assert new("account", "show", "1") == lost.account


def test_safe_of_machines_with_their_own_keys_needs_the_web_machines_server_key(
    source: Path, tmp_path: Path
) -> None:
    safe, key = create(tmp_path / "safe", source, "--own-keys").data, new_secret()
    with (safe / "roles.toml").open("a") as roles:  # As `keys grant-all` has noted it.
        roles.write(f'[others]\nserver = "{public_part("server", key)}"\n')
    (safe / "history/address").write_text(f"postgresql:///quorumbook?host={tmp_path}")
    (file := tmp_path / "exchange.toml").write_text(
        f'kind = "trial"\nbase_port = {free_base_port()}\n[hosts]\nweb = ["localhost"]\n'
    )
    (safe / "web").mkdir(exist_ok=True)
    words = ["restore", str(file), "--safe", str(safe), "--from", str(tmp_path / "none")]

    def refusal(answer: str) -> str:
        result = CliRunner().invoke(app, [*words, "--data", str(tmp_path / "new")], input=answer)
        assert result.exit_code == 1
        assert not (tmp_path / "new").exists()
        return " ".join(result.output.split())

    assert "server.key is missing, so ALL API KEYS WOULD END" in refusal("\n")
    assert "a web machine's folder `keys`" in refusal("")
    assert str(tmp_path / "none") in refusal("y\n")  # It has gone on to look for the backups.
    (safe / "web/server.key").write_text(new_secret().hex())
    assert "is not the key of this exchange" in refusal("n\n")
    (safe / "web/server.key").write_text(key.hex())
    assert "API KEYS" not in refusal("")


def test_signers_of_a_vault_are_not_restored_onto_one_machine(lost: Lost, tmp_path: Path) -> None:
    shutil.copytree(lost.safe, safe := tmp_path / "safe")
    with (safe / "roles.toml").open("a") as roles:
        roles.write(f'[keys.settler-1]\nrole = "replica"\npublic_key = "{"ab" * 32}"\n')

    refusal = Terminal(tmp_path / "new")("restore", "--safe", str(safe), code=1)
    assert "must not share one machine" in " ".join(refusal.split())
    assert not (tmp_path / "new").exists()
