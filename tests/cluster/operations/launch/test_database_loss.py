"""A launched exchange trades before its history is back, and never shows a part of that history."""

import re
from pathlib import Path
from typing import Any, cast

import pytest

from quorumbook.cluster.operations.launch.upkeep.dump_archive import DumpArchive
from quorumbook.cluster.operations.launch.upkeep.dumps import dump_database
from quorumbook.cluster.operations.launch.upkeep.history_load import load_history
from quorumbook.cluster.operations.releases.services import why_unready
from tests.cluster.services.web.test_crowd import Site
from tests.cluster.services.web.test_polymarket_api import Program, tokens
from tests.cluster.services.web.test_streams import order
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import reference_exchange
from tests.support.reference.public_file import SERVER
from tests.support.reference.restoring import lose_all_and_resume, lose_server, replace_server
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet
from tests.support.web.web_process import is_ready

pytestmark = [pytest.mark.soak, pytest.mark.integration, pytest.mark.timeout(1_800)]


class Traders:
    """Two users who trade with each other in one market."""

    def __init__(self, site: Site) -> None:
        self.url, self.wallets = site.exchange.url, site.wallets[-2:][::-1]
        self.first, self.second = site.user(), site.user()
        (self.market,) = site.markets(1)
        self.fills = 0

    def log_in(self) -> None:
        """Log in again: no login survives the database."""
        wait_until(lambda: is_ready(self.url))
        self.first, self.second = map(self._user, self.wallets)

    def _user(self, wallet: Wallet) -> Browser:
        user = Browser(self.url)
        user.log_in(wallet)
        return user

    def trade(self) -> int:
        """Make one fill, and return the first user's order."""
        rests = self.second("POST", "/v1/orders", order(self.market, "buy", "no", "0.5", "10"))
        taken = self.first("POST", "/v1/orders", order(self.market, "buy", "yes", "0.5", "10"))
        assert (rests.status, taken.status) == (200, 200), (rests.content, taken.content)
        assert taken.json["filled"] == "10"
        self.fills += 1
        return int(taken.json["order_id"])

    def await_all_fills(self) -> None:
        """Wait until the history has every fill."""
        wait_until(lambda: self.first("GET", "/v1/fills").status == 200, every=0.5)
        assert len(self.first("GET", "/v1/fills").json["data"]) == self.fills


def answers(traders: Traders, order_id: int) -> dict[str, tuple[int, Any]]:
    """Return status and content of each route that reads."""
    user, market = traders.first, traders.market
    values = {"market": market, "event": 1, "order_id": order_id}
    paths = [
        path.format(**values)
        for path, methods in user("GET", "/v1/openapi.json").json["paths"].items()
        if "get" in methods and set(re.findall(r"{(\w+)}", path)) <= values.keys()
    ]
    found = {path: user("GET", path) for path in [*paths, f"/v1/sparklines?markets={market}"]}
    bot, address = (
        Program(cast("Any", None), traders.wallets[0], url=user.url),
        traders.wallets[0].address,
    )
    for path in (
        *("/data/trades", f"/data/order/0x{order_id:064x}", "/data-api/trades", "/gamma/markets"),
        *(f"/data-api/{one}?user={address}" for one in ("activity", "trades", "positions")),
        f"/data-api/v2/positions?user={address}&status=CLOSED",
        f"/prices-history?market={tokens(bot, market)[0]}&interval=1h&fidelity=1",
    ):
        found[f"/polymarket{path}"] = bot("GET", path)
    return {
        path: (one.status, one.json if one.content[:1] in {b"{", b"["} else one.content)
        for path, one in found.items()
    }


def is_empty(content: Any) -> bool:
    return not (content.get("data", True) if isinstance(content, dict) else content)


def assert_no_part_is_shown(before: dict[str, Any], now: dict[str, Any]) -> None:
    refused = {path for path, (status, _) in now.items() if status == 503 != before[path][0]}
    for path, (status, content) in now.items():
        if path not in refused:
            assert status == before[path][0], path
            assert is_empty(before[path][1]) or not is_empty(content), path
        elif path.startswith("/v1/"):
            assert content["code"] == "history_behind", path
    assert refused >= {f"/v1/{one}" for one in ("fills", "past-orders", "activity", "leaderboard")}
    status = now["/v1/status"][1]
    assert (status["accepts_orders"], status["history"], status["history_loading"]) == (True,) * 3


def test_site_trades_while_its_history_loads(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with reference_exchange(tmp_path, Differences(waits={"resume_seconds": 0})) as exchange:
        traders, person = Traders(Site(exchange)), exchange.person(SERVER)
        order_id = traders.trade()
        traders.await_all_fills()
        dump_database(exchange.machines[SERVER])
        traders.trade()
        traders.await_all_fills()
        before = answers(traders, order_id)

        lose_server(exchange)
        replace_server(exchange)
        traders.log_in()
        traders.trade()
        assert_no_part_is_shown(before, answers(traders, order_id))
        wait_until(lambda: "being restored" in why_unready(exchange.address("recorder")))

        def interrupt(*_: object) -> None:
            raise KeyboardInterrupt

        with pytest.MonkeyPatch.context() as patch, pytest.raises(KeyboardInterrupt):  # noqa: PT012
            patch.setattr(DumpArchive, "_load_in_parallel", interrupt)
            load_history(exchange.machines[SERVER], person)
        exchange.postgresql.kill()
        exchange.postgresql.start()
        wait_until(lambda: traders.first("GET", "/readyz").json["status"] == "ok")
        assert_no_part_is_shown(before, answers(traders, order_id))  # The tables are empty now.

        assert load_history(exchange.machines[SERVER], person)
        traders.await_all_fills()
        assert not traders.first("GET", "/v1/status").json["history_loading"]

        dump_database(exchange.machines[SERVER])
        traders.trade()  # Only the old backups will have this one.
        monkeypatch.setenv("QUORUMBOOK_RPC", " ".join(exchange.chain.providers))
        lose_all_and_resume(exchange)
        traders.log_in()
        traders.trade()
        assert_no_part_is_shown(before, answers(traders, order_id))
        assert load_history(exchange.machines[SERVER], person)
        traders.await_all_fills()
        exchange.await_ready()
