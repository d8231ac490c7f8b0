"""The tutorial's files and commands, run as shown. tests/cluster/demo/load has its first step."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook import Client, SyncClient
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import holds_cluster, open_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.node.domain.terms import MarketState
from tests.docs.test_first_bot import follow_first_bot
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

TUTORIAL = ROOT / "docs" / "start" / "tutorial.md"
DATA = Path(".quorumbook")
QUICKSTART_DATA = Path(".quorumbook-quickstart")


def type_in(line: str) -> None:
    program, *words = shlex.split(line)
    if words[0] == "up" and not DATA.exists():
        words += ["--base-port", str(free_base_port())]
    result = CliRunner().invoke(app, words)
    assert (program, result.exit_code) == ("quorumbook", 0), (line, result.output, result.exception)


def follow_quickstart(monkeypatch: pytest.MonkeyPatch) -> None:
    """Run the operator's example, whose exchange must not get in the tutorial's way."""
    section = (ROOT / "docs/traders/python.md").read_text().partition("## Act as the operator")[2]
    _, export, up, run, down, unset = section.split("```")[1].strip().splitlines()
    name, value = export.removeprefix("export ").split("=")
    monkeypatch.setenv(name, value)
    type_in(up)
    subprocess.run([sys.executable, ROOT / run.removeprefix("python ")], check=True)
    type_in(down)
    monkeypatch.delenv(unset.removeprefix("unset "))


def await_payout() -> None:
    """Wait as the reader does, and check that alice gets what the tutorial says."""
    with SyncClient(lambda: Client.local(DATA, "alice")) as alice:
        wait_until(lambda: not alice.queries.positions(), 60)
        account, markets = alice.queries.account(), alice.queries.markets()
    assert account is not None
    assert 1_006_000_000 <= account.cash_free <= 1_008_000_000  # 20 shares cost 12 to 14 USDC.
    assert [one.state for one in markets] == [*[MarketState.RESOLVED] * 2, MarketState.OPEN]


def test_tutorial_lists_trades_and_resolves_a_market_and_the_first_bot_follows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORUMBOOK_DATA", raising=False)
    *blocks, (_, last) = re.findall(r"```(\w*)\n(.*?)```", TUTORIAL.read_text(), re.DOTALL)
    try:
        follow_quickstart(monkeypatch)
        for language, text in blocks:
            if language == "toml":
                with Path("markets.toml").open("a") as file:
                    file.write(f"{text}\n")
            else:
                for line in text.splitlines():
                    type_in(line)
        await_payout()
        for line in last.splitlines():
            type_in(line)
        follow_first_bot(open_deployment(DATA).base_port, monkeypatch)
    finally:
        for folder in filter(holds_cluster, (QUICKSTART_DATA, DATA)):
            stop_all(open_deployment(folder))
