"""A development chain for each worker, and a vault for each test module."""

from collections.abc import Iterator

import pytest

from tests.support.settlement.development_chain import CHAINS, Development, running


@pytest.fixture(scope="package", params=CHAINS)
def chain_url(request: pytest.FixtureRequest) -> Iterator[str]:
    """Return the URL of a chain, of each kind that this machine has.

    It stops after the folder's tests, because even an idle chain makes blocks.
    """
    with running(request.param) as url:
        yield url


@pytest.fixture(scope="module")
def development(chain_url: str) -> Development:
    """Return a chain with a new vault."""
    return Development(chain_url)
