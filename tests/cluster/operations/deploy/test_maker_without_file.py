"""On one machine, the maker runs once staff can fund it, and test money arrives by itself."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.starting import start_exchange
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.markets.life.reviews import DEFAULT_WINDOW_SECONDS
from quorumbook.node.engine.authority import staff_limits
from tests.support.exchanges import described, running_exchange
from tests.support.staff import appoint_staff
from tests.support.waiting import wait_until


@pytest.mark.slow
@pytest.mark.integration
def test_what_staff_list_gets_offers_without_a_markets_file_or_a_deposit(tmp_path: Path) -> None:
    data, file = tmp_path / "data", tmp_path / "listed.csv"
    with running_exchange(data, None, history="") as operators:
        (member,) = appoint_staff(operators, tmp_path, "early")
        assert not found(data, ["maker"])

        def gets_offers(title):
            file.write_text(f"event,market,closes,liquidity\n{title},{title},in 3d,500\n")
            (market,) = member("market", "import", str(file))["markets"]
            wait_until(lambda: member("market", "show", str(market["market"]))["orders"] == 20)
            wait_until(lambda: not member("todo"))

        operators("staff", "limits", "--maker-budget", "1000")
        gets_offers("Rain?")

        assert not start_exchange(data, described(None, "dev")).failures
        gets_offers("Snow?")


def test_reviews_name_the_window_that_the_engine_gives_staff() -> None:
    assert DEFAULT_WINDOW_SECONDS == staff_limits.DEFAULT_WINDOW_SECONDS
