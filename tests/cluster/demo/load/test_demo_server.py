"""The demo's own server: its league, and the guards of the button that kills the leader."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demo_server import DemoServer, demo_server
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.example_exchange import strip_on_page
from quorumbook.cluster.demo.load.simulated_league import SimulatedLeague
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    start_nodes,
    stop_all,
)
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser


def test_a_match_is_always_in_play_and_no_score_ever_goes_back() -> None:
    now = [1e9]
    league, scores = SimulatedLeague(1, lambda: now[0]), {1: [0, 0]}
    assert [one["status"] for one in league.matches()] == ["upcoming"] * 4
    league.kick_off()
    for _ in range(200):
        now[0] += 17
        matches = league.matches()
        teams = [
            one[side] for one in matches if one["status"] != "finished" for side in ("home", "away")
        ]
        assert len(teams) == len(set(teams))
        statuses = [one["status"] for one in matches]
        assert statuses.count("playing") >= 1
        assert statuses.count("upcoming") >= 3
        for one in matches:
            assert sum(one["odds"]) == pytest.approx(1, abs=0.001)
            if one["status"] == "upcoming":
                scores[one["id"]] = [0, 0]
            else:
                assert all(
                    new >= old for new, old in zip(one["score"], scores[one["id"]], strict=True)
                )
                scores[one["id"]] = one["score"]
    assert [one["score"] for one in league.matches([1, 10**6])] == [scores[1]]


@pytest.fixture
def deployment(tmp_path: Path) -> Iterator[Deployment]:
    made = create_deployment(tmp_path, Plan(3, free_base_port(), "dev"))
    yield made
    stop_all(made)


def kill(server: DemoServer, token: str) -> Answer:
    return Browser(server.url)("POST", "/kill-leader", Authorization=f"Bearer {token}")


@pytest.mark.integration
def test_only_the_token_of_this_run_kills_and_only_among_three_healthy_nodes(
    deployment: Deployment,
) -> None:
    start_nodes(deployment, [1, 2])
    await_leader(deployment)
    with demo_server(deployment) as earlier:
        old_token = earlier.token
    with demo_server(deployment) as server:
        cluster = server.cluster
        assert "crash test is running" in kill(server, server.token).json["message"]
        cluster.open(0, 0, 0)
        assert "three healthy nodes" in kill(server, server.token).json["message"]
        start_nodes(deployment, [3])
        wait_until(lambda: not cluster.report()["obstacle"])
        assert [kill(server, one).status for one in ("", old_token)] == [403, 403]
        assert server.token not in str(Browser(server.url)("GET", "/cluster").json)
        assert all(map(deployment.running, (1, 2, 3)))

        wait_until(lambda: kill(server, server.token).status == 200)

        assert kill(server, server.token).status == 409
        wait_until(lambda: [deployment.running(one) for one in (1, 2, 3)].count(None) == 1)


@pytest.mark.integration
def test_page_knows_of_the_demo_only_while_it_runs(deployment: Deployment) -> None:
    file = deployment.root / "web-1" / "web.toml"
    with demo_server(deployment) as server, strip_on_page(deployment, server):
        assert load_settings(file).demo_port == server.server_port
    assert load_settings(file).demo_port == 0
