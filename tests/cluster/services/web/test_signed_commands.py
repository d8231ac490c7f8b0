"""An exchange with a vault and a web process begins to require signatures, and goes on."""

from collections.abc import Iterator

import pytest

from quorumbook import Client, Intent, SyncClient
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.cluster.services.web.conftest import Venue
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve

pytestmark = [pytest.mark.integration, pytest.mark.slow]

VOTED = 3


@pytest.fixture
def own(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    data = tmp_path_factory.mktemp("signed") / "cluster"
    try:
        yield Venue(data, "--protect")
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


def approved(venue: Venue) -> Browser:
    browser, wallet = Browser(venue.url), venue.wallet()
    browser.log_in(wallet)
    assert approve(browser, wallet).json["state"] == "active"
    return browser


def buy(venue: Venue, browser: Browser, outcome: str) -> str:
    order = {"market": venue.market, "side": "buy", "outcome": outcome, "price": "0.5"}
    answer = browser("POST", "/v1/orders", order | {"shares": "10"})
    assert "filled" in answer.json, answer
    return str(answer.json["filled"])


def test_trading_withdrawing_and_settling_go_on_after_the_switch(own: Venue) -> None:
    qb = own.terminal
    own.account("bot")
    alice = approved(own)
    assert buy(own, alice, "yes") == "0"

    with SyncClient(lambda: Client.local(qb.data, "bot")) as bot:
        bot.orders.place(own.market, Intent.BUY_YES, 1000, 100)
        qb("require-signatures", code=VOTED)
        assert qb("--as", "operator-2", "require-signatures")["required"]

        assert bot.orders.cancel_all().filled == 1
        assert buy(own, approved(own), "no") == "10"
        withdrawn = alice("POST", "/v1/withdrawals", {"amount": "5"}).json
        assert withdrawn["status"] == "accepted"
        refused = alice("POST", "/v1/withdrawal-keys/prepare", {"public_key": "ab" * 32})
        assert (refused.status, refused.json["code"]) == (409, "withdrawal_key_unsupported")

    def is_on_chain() -> bool:
        found = alice("GET", "/v1/withdrawals").json
        return bool(found["paid"]) or found["data"][0]["state"] in {"queued", "payable"}

    wait_until(is_on_chain)
