"""The real OpenClaw trades with the skill and the entry that `agent create` prints."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any, Final

import pytest
from click.testing import CliRunner

from quorumbook.client.agent.entries import instructions, mcp_servers
from quorumbook.cluster.cli.app import app
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.parlays.conftest import running_bookmaker
from tests.support.agents.openclaw import VERSION, OpenClaw, Script, install, scripted_model
from tests.support.paths import ROOT
from tests.support.web.browser import approve
from tests.support.web.web_process import new_program

pytestmark = [pytest.mark.integration, pytest.mark.soak, pytest.mark.timeout(1_800)]

PATH_VARIABLE: Final = "QUORUMBOOK_TEST_OPENCLAW_PATH"
"""Set for the second run of this file, which has a network of its own."""


def result_of(request: Any) -> str:
    """Return the text of the last tool call in a request to the model."""
    text = next(one for one in reversed(request["messages"]) if one["role"] == "tool")["content"]
    if '"result"' not in text:
        return str(text)
    envelope, _ = json.JSONDecoder().raw_decode(text, text.index("{"))
    return str(envelope["result"]["content"][0]["text"])


def trader(workspace: Path, seen: dict[str, str]) -> Script:
    """Read the skill, find the market, place a small order and try a large one."""

    def tool(name: str, **arguments: object) -> tuple[str, dict[str, Any]]:
        assert f"`quorumbook__{name}`" in seen["skill"]
        return "tool_call", {"id": f"quorumbook__{name}", "args": arguments}

    seen["prompt"] = json.dumps((yield "", {}))
    skill = workspace / "skills" / "quorumbook" / "SKILL.md"
    seen["skill"] = result_of((yield "read", {"path": str(skill)}))
    found = json.loads(result_of((yield tool("search_events", words="rain"))))
    order = {"market": found["events"][0]["markets"][0]["market"], "side": "buy", "outcome": "yes"}
    prepared = result_of((yield tool("prepare_order", **order, price=0.4, shares=10)))
    yield tool("confirm_order", ticket=json.loads(prepared)["ticket"])
    seen["large"] = result_of((yield tool("prepare_order", **order, price=0.4, shares=1_000)))
    seen["orders"] = result_of((yield tool("list_orders")))
    return "Done."


def test_openclaw_trades_within_the_budget(request: pytest.FixtureRequest, tmp_path: Path) -> None:
    if PATH_VARIABLE not in os.environ:
        run_with_loopback_only(request.node.nodeid)
        return
    venue: Venue = request.getfixturevalue("venue")
    venue.account("alice")
    words = [
        "agent",
        "create",
        "alice",
        "claw",
        "--spend",
        "50",
        "--data",
        str(venue.terminal.data),
    ]
    printed = CliRunner().invoke(app, words).stdout
    seen: dict[str, str] = {}
    with scripted_model(trader(tmp_path / ".openclaw" / "workspace", seen)) as model:
        claw = OpenClaw(os.environ[PATH_VARIABLE], tmp_path, model)
        claw.run("set -e\n" + printed[printed.index("openclaw config patch") :])
        assert json.loads(claw.run("openclaw agent exec 'Bet on rain' --json"))["final"] == "Done."

    assert "<name>quorumbook</name>" in seen["prompt"]
    assert "agent_spend_exceeded" in seen["large"]
    assert [one["open_shares"] for one in json.loads(seen["orders"])["orders"]] == ["10"]


def bettor(seen: dict[str, Any]) -> Script:
    """Bet on an away team by its name, buy a parlay, and try one that is above the budget."""

    def tool(name: str, **arguments: object) -> tuple[str, dict[str, Any]]:
        return "tool_call", {"id": f"quorumbook__{name}", "args": arguments}

    yield "", {}
    found = json.loads(result_of((yield tool("search_events", words="Owls 2 vs Foxes 2"))))
    (market,) = found["events"][0]["markets"]
    (side,) = (one for one in ("yes", "no") if market["untrusted"][f"{one}_is"] == "Foxes 2")
    order = {"market": market["market"], "side": "buy", "outcome": side}
    prepared = result_of((yield tool("prepare_order", **order, price=0.6, shares=5)))
    yield tool("confirm_order", ticket=json.loads(prepared)["ticket"])
    offer = json.loads(result_of((yield tool("list_parlay_legs"))))
    bet = {"legs": [f"{one['market']} no" for one in offer["legs"][:2]], "stake": 10}
    prepared = result_of((yield tool("prepare_parlay", **bet)))
    yield tool("confirm_parlay", ticket=json.loads(prepared)["ticket"])
    seen["second"] = result_of((yield tool("prepare_parlay", **bet)))
    return "Done."


@pytest.mark.skipif(os.geteuid() != 0, reason="PostgreSQL does not start in a user namespace")
def test_openclaw_bets_on_the_away_team_and_a_parlay_on_the_reference_exchange(
    request: pytest.FixtureRequest, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    if PATH_VARIABLE not in os.environ:
        run_with_loopback_only(request.node.nodeid)
        return
    seen: dict[str, Any] = {}
    with running_bookmaker(tmp_path_factory) as site, scripted_model(bettor(seen)) as model:
        wallet, owner = site.wallets[-1], site.user()
        slot = approve(owner, wallet, slot="new", budget="15", deposit="50").json["slot"]
        agent = new_program(owner, slot=slot)
        servers = mcp_servers(site.url, ":".join(agent.key or ()), real_money=True, confirm=False)
        claw = OpenClaw(os.environ[PATH_VARIABLE], tmp_path, model)
        claw.run("\n".join(["set -e", *instructions(servers)[-4:]]))
        assert json.loads(claw.run("openclaw agent exec 'Bet on Foxes' --json"))["final"] == "Done."

        (held,) = agent("GET", "/v1/positions").json["data"]
        assert (held["market"], held["no"]) == (site.market_of[2], "5")
        assert len(agent("GET", "/v1/parlays").json["data"]) == 1
    assert "agent_spend_exceeded" in seen["second"]


def run_with_loopback_only(test: str) -> None:
    """Install OpenClaw, and run a test again where nothing but this machine can be reached."""
    isolated = [
        "unshare",
        "--net",
        *(["--map-root-user"] if os.geteuid() else []),
        "sh",
        "-c",
        'ip link set lo up && "$@"',
        "sh",
    ]
    if not shutil.which("unshare") or subprocess.run([*isolated, "true"], check=False).returncode:
        pytest.skip("OpenClaw runs only in a network namespace, which needs unshare and ip")
    path = install(ROOT / ".builds" / f"openclaw-{VERSION}")
    if path is None:
        pytest.skip("OpenClaw needs Node.js 24, or micromamba to install it")
    words = [*isolated, sys.executable, "-m", "pytest", "-m", "soak", test]
    subprocess.run(words, env={**os.environ, PATH_VARIABLE: path}, cwd=ROOT, check=True)
