"""`machine sync` tunes the PostgreSQL of an older launch, once."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.upkeep.syncing import sync
from quorumbook.cluster.operations.machines.local_server import LocalServer
from tests.cluster.operations.launch.founders import FolderMachine
from tests.cluster.operations.machines.example_file import EXAMPLE

pytestmark = pytest.mark.integration


def test_older_server_is_tuned_and_restarted_once_and_keeps_edited_values(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    machine, folder = FolderMachine(tmp_path), tmp_path / "etc/postgresql/15/main"
    for one in (machine.settings, machine.reported, machine.data, folder / "conf.d"):
        one.mkdir(parents=True)
    files = {"exchange.toml": EXAMPLE.replace("192.0.2.", "127.0.0."), "host": "127.0.0.4"}
    for name, text in (files | {"units": ""}).items():
        (machine.settings / name).write_text(text)
    (folder / "postgresql.conf").write_text("max_connections = 100 # usual\nshared_buffers = 3GB\n")
    (folder / "conf.d/quorumbook.conf").write_text("listen_addresses = 'localhost,127.0.0.4'\n")
    calls: list[tuple[str, ...]] = []
    monkeypatch.setattr(LocalServer, "control", lambda _, *words: calls.append(words))

    for _ in range(2):
        assert "tuning" not in sync(machine, Person({}, lambda _: None, str, tmp_path)).failed

    assert calls == [("try-restart",)]
    assert (folder / "conf.d/quorumbook.conf").read_text().endswith("'\nmax_connections = 116\n")
    memory = (folder / "conf.d/quorumbook-memory.conf").read_text()
    assert "\nmax_wal_size = " in memory
    assert "\nshared_buffers" not in memory
