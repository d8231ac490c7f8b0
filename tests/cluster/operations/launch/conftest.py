"""A chain for the tests of a file, and new founders for each."""

import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from web3 import HTTPProvider, Web3

from quorumbook.contracts import anvil
from tests.cluster.operations.launch.founders import Founders
from tests.support.free_ports import free_ports
from tests.support.settlement.development_chain import Development, need_anvil
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def chain() -> Iterator[Development]:
    """Return a chain with a token, and with a vault of other signers."""
    need_anvil()
    (port,) = free_ports(1)
    url = f"http://127.0.0.1:{port}"
    # Few blocks: after some thousands, anvil falls behind on a busy machine.
    words = [*anvil.command(port, 1_000, safe=4), "--mixed-mining", "--prune-history", "10000"]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        try:
            wait_until(Web3(HTTPProvider(url)).is_connected)
            yield Development(url, 3)
        finally:
            process.kill()


@pytest.fixture
def founders(tmp_path: Path, chain: Development) -> Iterator[Founders]:
    """Return people who have their keys and the public file."""
    with ExitStack() as ending:
        yield Founders(tmp_path, chain, ending)
