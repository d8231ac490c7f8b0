"""The pages for bot authors, run as shown."""

import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.client.local_cluster import find_cluster
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import holds_cluster, open_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.support.paths import ROOT
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]

PAGE = (ROOT / "docs" / "traders" / "python.md").read_text().partition("\n## Read the history")[0]
WEB_PAGE = (ROOT / "docs" / "traders" / "first-bot.md").read_text()
DATA = Path(".quorumbook-bot")


def type_in(block: str, base_port: int) -> None:
    for line in block.splitlines():
        program, *words = shlex.split(line)
        words += ["--base-port", str(base_port)] * (words[0] == "up")
        result = CliRunner().invoke(app, words)
        assert (program, result.exit_code) == ("quorumbook", 0), (line, result.output)


def blocks(language: str, page: str = PAGE) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", page, re.DOTALL)


def in_new_terminal(block: str, base_port: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run a block that begins with `export`."""
    first, _, commands = block.partition("\n")
    name, value = first.removeprefix("export ").split("=")
    monkeypatch.setenv(name, value)
    type_in(commands, base_port)


def test_web_bot_prints_what_its_page_shows_and_the_readme_places_an_order(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    start, run, trade, _ = blocks("sh", WEB_PAGE)  # test_ordered_commands.py runs the last one.
    try:
        in_new_terminal(start, free_base_port(), monkeypatch)
        run = run.replace("http://127.0.0.1:7500", Terminal(DATA)("status")["web"][0]["url"])
        run = run.replace("python -u docs", f"exec python -u {ROOT}/docs")
        monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
        with subprocess.Popen(["sh", "-c", run], stdout=subprocess.PIPE, text=True) as bot:
            try:
                assert bot.stdout is not None
                printed = [bot.stdout.readline()]
                in_new_terminal(trade, 0, monkeypatch)
                printed.append(bot.stdout.readline())
                bot.send_signal(signal.SIGINT)
                assert bot.wait() == 0
            finally:
                bot.kill()
        assert printed == blocks("text", WEB_PAGE)
        export = run.partition("\n")[0]
        readme = f"{export}\npython {ROOT}/docs/examples/first_order.py"
        assert "buying yes at 0.4" in subprocess.check_output(["sh", "-c", readme], text=True)
    finally:
        if holds_cluster(DATA):
            stop_all(open_deployment(DATA))


def test_bot_prints_what_the_page_shows(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    follow_first_bot(free_base_port(), monkeypatch)


def follow_first_bot(base_port: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Follow "Practise on your machine" in this folder, and compare what the bot prints."""
    start, run, trade = blocks("sh")
    try:
        in_new_terminal(start, base_port, monkeypatch)
        command = [sys.executable, str(ROOT / run.removeprefix("python ").strip())]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as bot:
            try:
                assert bot.stdout is not None
                printed = [bot.stdout.readline()]
                in_new_terminal(trade, 0, monkeypatch)
                printed.append(bot.stdout.readline())
                bot.send_signal(signal.SIGINT)
                assert bot.wait() == 0  # Ctrl-C ends it without a traceback.
            finally:
                bot.kill()
        assert printed == blocks("text")
    finally:
        if holds_cluster(DATA):
            stop_all(open_deployment(DATA))


def test_bot_moves_to_an_exchange_with_a_vault_and_a_key_with_a_budget(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    start = blocks("sh")[0].replace("--detach", "--detach --chain dev --client-tls")
    (authorize,), (connect,) = blocks("bash"), blocks("python")
    try:
        in_new_terminal(start, free_base_port(), monkeypatch)
        shutil.copy(DATA / "chain" / "alice.key", "wallet.key")
        shutil.copy(DATA / "authority" / "authorities.pem", ".")
        vault = json.loads((DATA / "chain" / "vault.json").read_text())
        authorize = authorize.replace("CHAIN_ID ADDRESS", f"{vault['chain_id']} {vault['vault']}")
        for number, (host, port) in enumerate(find_cluster(DATA).addresses, 1):
            name, usual = f"node-{number}.example", 7400 + 10 * number
            authorize = authorize.replace(f"{name}:{usual}", f"{host}:{port}")
            connect = connect.replace(f'("{name}", {usual})', repr((host, port)))
        assert ".example" not in authorize + connect

        _, program, *words = shlex.split(authorize.replace("\\\n", ""))
        for _ in range(2):  # The second run renews the keys.
            subprocess.run([sys.executable, ROOT / program, *words], check=True)
        maker = (ROOT / "docs" / "examples" / "maker.py").read_text()
        maker = maker.replace('Client.local(key="alice")', connect.strip())
        command = [sys.executable, "-c", f"from quorumbook import load_key\n{maker}"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as bot:
            try:
                assert bot.stdout is not None
                printed = [bot.stdout.readline()]
                in_new_terminal(blocks("sh")[2], 0, monkeypatch)
                printed.append(bot.stdout.readline())
            finally:
                bot.kill()
        assert printed == blocks("text")
    finally:
        if holds_cluster(DATA):
            stop_all(open_deployment(DATA))
