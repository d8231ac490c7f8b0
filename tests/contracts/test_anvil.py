"""Starting anvil, and the error when it is not installed."""

import json
import time
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.contracts import anvil

pytestmark = pytest.mark.integration


def test_up_without_anvil_fails_with_install_instructions(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(anvil, "find", lambda: None)

    words = ["up", "--chain", "anvil", "--detach", "--data", str(tmp_path / "cluster")]
    result = CliRunner().invoke(app, words)

    assert result.exit_code == 1
    assert "npm install --no-save @foundry-rs/anvil-linux-amd64" in result.output
    assert not list(tmp_path.rglob("output.log"))


def test_restarted_anvil_clock_never_goes_back(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """`claim --now` moves the clock forward, and the vault needs monotonic time."""
    monkeypatch.setattr(anvil, "find", lambda: "/bin/anvil")
    file = tmp_path / "anvil.json"
    assert "--timestamp" not in anvil.kept_command(8545, file)

    ahead = int(time.time()) + 1_000
    file.write_text(json.dumps({"block": {"timestamp": hex(ahead)}}))
    assert anvil.kept_command(8545, file)[-2:] == ["--timestamp", str(ahead + 1)]

    file.write_text('{"block": {"time')
    with pytest.raises(anvil.AnvilError, match="its chain is lost"):
        anvil.kept_command(8545, file)
