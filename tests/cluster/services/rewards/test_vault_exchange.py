"""Rewards on a running exchange with a vault, as Polymarket's current Python clients see them."""

import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, save_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of, day_text
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from tests.cluster.services.rewards.test_play_exchange import address_of, buy, cash, own
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_clients import PROGRAMS, clients
from tests.support.rewarded_exchange import DAY, USDC
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Wallet
from tests.support.web.public_clients.environment import Environment, needs_clients

__all__ = ["clients"]
pytestmark = [pytest.mark.integration, pytest.mark.slow, needs_clients]


@pytest.fixture
def venue(tmp_path: Path) -> Iterator[Venue]:
    try:
        yield Venue(tmp_path / "cluster", "--payer")
    finally:
        stop_all(Terminal(tmp_path / "cluster").deployment)


def test_real_orders_score_and_a_final_day_arrives_as_cash(
    clients: Environment, venue: Venue
) -> None:
    key, today = venue.account("alice"), day_of(time.time_ns())
    alice = venue.await_account(Wallet(bytes.fromhex(key.read_text().strip())))
    venue.terminal("rewards", "pool", "Rain tomorrow", "--daily", "14400", "--max-spread", "0.05")
    for order in (("yes", "0.39", "100"), ("yes", "0.39", "5"), ("yes", "0.3", "50")):
        buy(alice, *order)
    buy(alice, "no", "0.59", "100")
    before, yesterday = (
        cash(alice),
        Earning(address_of(alice), "liquidity", 1, 7_500_000, 30 * USDC),
    )
    with (
        closing(open_database(history_address(venue.terminal.data))) as database,
        database.transaction() as transaction,
    ):
        save_day(transaction, today - DAY, today, [yesterday])  # No test can wait for midnight.
    wait_until(lambda: cash(alice) == before + 7.5 and own(alice)["paid"] == "7.5")
    while own(alice)["days"][0]["is_final"]:
        time.sleep(1)  # Until a minute has ended, and the history knows that.
    days = day_text(today - DAY), day_text(today)
    url = f"{venue.url}/polymarket"
    clients.run(PROGRAMS / "rewards_client.py", url, key, condition_text(1), *days)
