"""Forkast's Python client, unmodified, trades in our order book."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.support.paths import ROOT
from tests.support.web.public_clients.environment import (
    Environment,
    find_interpreter,
    needs_clients,
)

PACKAGES = ("forkast-py-client==0.3.0",)
PROGRAM = ROOT / "tests/support/web/public_clients" / "forkast_program.py"
PAGE = ROOT / "docs" / "traders" / "public-clients.md"
pytestmark = [pytest.mark.soak, needs_clients]


@pytest.fixture(scope="module")
def client(request: pytest.FixtureRequest) -> Environment:
    """Return a virtual environment with the client, cached between runs."""
    interpreter = find_interpreter("3.12", "3.13")
    if interpreter is None:
        pytest.skip("Forkast's client needs Python 3.12 or 3.13, and there is none")
    assert request.config.cache is not None
    return Environment(request.config.cache.mkdir("forkast-client"), PACKAGES, interpreter)


@pytest.fixture
def key_of(venue: Venue) -> Callable[[str], str]:
    """Return a function that opens an account and returns its private key."""

    def found(name: str) -> str:
        return "0x" + venue.account(name).read_text().strip()

    return found


def test_forkast_client_logs_in_trades_and_cancels(
    venue: Venue, client: Environment, key_of: Callable[[str], str]
) -> None:
    """One response is lost on the way."""
    market = venue.open_market("Traded with Forkast's client")
    output = json.loads(client.run(PROGRAM, venue.url, market, key_of("frances"), key_of("fred")))
    text = output.pop("Forkast's greeting")
    assert f"Log in to {venue.url}" in text
    assert "cannot_fill" in output.pop("all or nothing")
    assert output == {
        "Forkast's contract": False,
        "ready": [True, True],
        "events": ["Weather"],
        "open": [["0.62 x 10"], ["0.2 x 1.5"]],
        "book of NO": {
            "asks": [{"price": "0.38", "size": "10"}],
            "bids": [{"price": "0.2", "size": "1.5"}],
        },
        "prices to buy": [["Yes", 0.8], ["No", 0.38]],
        "filled": ["4", "0.38"],
        "market order": "2",
        "after trades": ["0.7 x 5", "0.62 x 4"],
        "positions": [["Yes", "6", "5"]],
        "cash": ["996.28", "2.78"],
        "profile": True,
        "one cancelled": ["0.7 x 5"],
        "outcome cancelled": [[], ["0.2 x 1.5"]],
        "market cancelled": [],
        "event cancelled": [],
        "after a lost answer": ["10"],
    }


def test_first_order_in_the_forkast_docs_is_accepted(
    venue: Venue, client: Environment, key_of: Callable[[str], str], tmp_path: Path
) -> None:
    section = PAGE.read_text().split("\n## Forkast\n")[1]
    block = section.partition("```python\n")[2].partition("```")[0]
    key_of("alice")
    (tmp_path / ".quorumbook").symlink_to(venue.terminal.data)
    output = client.run(block.replace("http://127.0.0.1:7500", venue.url), folder=tmp_path)
    assert "success=True" in output
