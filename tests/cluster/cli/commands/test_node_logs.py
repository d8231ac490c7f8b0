"""`quorumbook node logs --follow`."""

from pathlib import Path
from types import SimpleNamespace

import pytest

from quorumbook.cluster.cli.commands import node
from quorumbook.node.telemetry.logs import LogFile


def test_following_a_log_continues_after_rotation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    log = LogFile(tmp_path, rotate_at_bytes=8)
    lines = [b"second line\n", b"third line\n"]  # Each fills a file.

    def write(_: float) -> None:
        log.write(lines.pop(0))
        log.flush()

    log.write(b"first line\n")
    log.flush()
    monkeypatch.setattr(node, "time", SimpleNamespace(sleep=write))
    followed = node._followed(tmp_path / "node.jsonl")

    assert [next(followed), next(followed)] == ["second line\n", "third line\n"]
    log.close()
