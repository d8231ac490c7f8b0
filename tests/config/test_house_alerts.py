"""The house's alerts fire in a real Prometheus, and clear again."""

from pathlib import Path

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.programs import MAKER, NODE
from quorumbook.cluster.runtime.venue import clients
from tests.cluster.services.markets.house.running_house import FILLED
from tests.cluster.services.markets.house.test_deployed import bet
from tests.cluster.services.markets.test_up_markets import started
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.reference.league import local_league

pytestmark = pytest.mark.soak


def test_full_house_and_stopped_house_raise_alerts(tmp_path: Path) -> None:
    with (
        local_league(tmp_path, (0.5, 0.5), "cash = 700\nopen_parlays = 1") as league,
        started(tmp_path, league.file, play="acorns") as terminal,
    ):
        league.await_legs(history_address(terminal.data))
        port = MAKER.port_of(terminal.deployment.members[0].http_port - NODE.port_of(0))
        with (
            alert_stack(tmp_path, terminal.deployment, {MAKER.job: [f"127.0.0.1:{port}"]}) as stack,
            SyncClient(lambda: Client.local(terminal.data)) as operator,
        ):
            alerts = CausedAlerts(stack)
            house = operator.queries.house()
            record = house and operator.queries.account(house.account)
            assert record
            address = record.address
            operator.admin.set_house(address, 0)
            alerts.await_firing({"QuorumbookHouseFailing"})
            operator.admin.set_house(address, 1)
            alerts.await_clear()
            league.await_legs(history_address(terminal.data))
            account = terminal("account", "create", "alice", "--deposit", "50")["account"]
            assert clients.trade(terminal.data, lambda client: bet(client, account)) == FILLED
            alerts.await_firing({"QuorumbookHouseNearlyFull"})


def test_league_whose_odds_disappear_raises_an_alert(tmp_path: Path) -> None:
    with (
        local_league(tmp_path, (0.5,) * 5, "cash = 700") as league,
        started(tmp_path, league.file, play="acorns") as terminal,
    ):
        league.await_legs(history_address(terminal.data))
        port = MAKER.port_of(terminal.deployment.members[0].http_port - NODE.port_of(0))
        with alert_stack(
            tmp_path, terminal.deployment, {MAKER.job: [f"127.0.0.1:{port}"]}
        ) as stack:
            alerts, league.odds = CausedAlerts(stack), []
            alerts.await_firing({"QuorumbookLeagueWithoutOdds"})
            league.odds = league.games
            alerts.await_clear()

            league.odds_headers = {"x-requests-remaining": "0"}
            alerts.await_firing({"QuorumbookOddsCreditsLow"})
