"""What several files of integration tests start from."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorumbook.node.domain.groups import NEWEST_RULES
from tests.integration.terminal import Terminal, running_cluster


@pytest.fixture
def make_cluster(tmp_path: Path) -> Iterator[Callable[..., Terminal]]:
    """Return a maker of running clusters, all of which are gone afterwards."""
    with ExitStack() as ending:

        def make(name: str, settings: str = "", rules: int = NEWEST_RULES) -> Terminal:
            return ending.enter_context(running_cluster(tmp_path / name, settings, rules))

        yield make
