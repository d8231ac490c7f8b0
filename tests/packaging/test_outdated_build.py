"""Tests never run compiled code whose source has changed."""

import os
from importlib.machinery import EXTENSION_SUFFIXES
from pathlib import Path

import pytest

from tests import conftest


@pytest.mark.parametrize("folder", ["node", "node/engine", "node/engine/matching"])
def test_pytest_refuses_an_outdated_module_at_any_depth(
    folder: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(conftest, "ROOT", tmp_path)
    monkeypatch.delenv("QUORUMBOOK_PURE", raising=False)
    source = tmp_path / folder / "match.py"
    source.parent.mkdir(parents=True)
    source.touch()
    (compiled := source.with_suffix(EXTENSION_SUFFIXES[0])).touch()
    conftest.pytest_configure()

    os.utime(compiled, (0, 0))

    with pytest.raises(pytest.UsageError, match=r"match\.py has changed"):
        conftest.pytest_configure()
