"""A chain for the tests of a file, and new founders for each."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.cluster.launch.founders import Founders
from tests.support.settlement.development_chain import ANVIL, Development, running


@pytest.fixture(scope="module")
def chain() -> Iterator[Development]:
    """Return a chain with a token, and with a vault of other signers."""
    with running(ANVIL) as url:
        yield Development(url, 3)


@pytest.fixture
def founders(tmp_path: Path, chain: Development) -> Iterator[Founders]:
    """Return people who have their keys and the public file."""
    with ExitStack() as ending:
        yield Founders(tmp_path, chain, ending)
