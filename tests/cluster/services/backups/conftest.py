"""A node's folder and an empty store."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.services.backups.store import Store, open_store
from tests.support.backups import GrowingNode


@pytest.fixture
def node(tmp_path: Path) -> Iterator[GrowingNode]:
    growing = GrowingNode(tmp_path / "node")
    yield growing
    growing.journal.close()


@pytest.fixture
def store(tmp_path: Path) -> Store:
    return open_store(str(tmp_path / "store"))
