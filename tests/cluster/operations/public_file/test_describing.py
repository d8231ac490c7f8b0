"""The folders of `create` give the hosts of the public file. A rehearsal tests the rest."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.public_file.describing import from_folders
from quorumbook.cluster.operations.public_file.exchange_file import exchange_text, parse_exchange
from tests.cluster.operations.machines.example_file import EXAMPLE, GUARDIAN
from tests.support.terminal import Terminal


def test_copy_in_the_safe_has_all_hosts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUORUMBOOK_RPC", "https://chain.example/hidden")
    monkeypatch.delenv("AWS_SESSION_TOKEN", raising=False)
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
        monkeypatch.setenv(name, "hidden")
    file = parse_exchange(EXAMPLE.replace("[vault]", 'audit = "192.0.2.9"\n[vault]'), "x")
    terminal = Terminal(tmp_path / "exchange")
    options = f"--url {file.url} --backups {file.backups} --vault {GUARDIAN} --chain-id 31337"
    hosts = [*(f"--host={one}" for one in file.hosts.nodes), "--web=192.0.2.4", "--audit=192.0.2.9"]
    terminal("create", "--kind=real", *hosts, *options.split())
    safe = (terminal.data / "machines").rename(tmp_path / "safe")
    assert "--machines" in terminal("describe", str(tmp_path / "new.toml"), code=1)
    found = from_folders(terminal.data, safe)
    assert (found.hosts, found.url, found.backups) == (file.hosts, file.url, file.backups)
    assert found.encrypt_backups
    assert "hidden" not in exchange_text(found)
