"""Everyday commands start at once, because they import no large package that they do not use."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.integration

LARGE = {
    *("structlog", "rich", "prometheus_client", "pydantic", "starlette", "aiohttp", "httpx2"),
    *("eth_abi", "eth_utils", "eth_account", "web3", "psycopg", "pyarrow", "lmdb"),
    *("quorumbook.node.engine", "quorumbook.client.history.queries"),
    "quorumbook.cluster.cli.commands.settlement.group",
}
TRADING = "account order depth watch shares group agent risk fees pause market history"
MARKETS = "event todo result confirm resolution staff"
_PROGRAM = """
import sys
from quorumbook.cluster.cli.app import app
for line in sys.argv[1:]:
    assert not app.main(line.split(), standalone_mode=False), line
    print(line, *sys.modules, sep=",", file=sys.stderr)
"""


def imported_by(lines):
    """Run commands in one new process. Return all modules that it has after each of them."""
    words = [sys.executable, "-c", _PROGRAM, *lines]
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-2_000:]
    found = {line.split(",")[0]: set(line.split(",")) for line in done.stderr.splitlines()}
    return {line: found[line] for line in lines}


def test_everyday_commands_import_no_large_package():
    trading, others = ([f"{one} --help" for one in names.split()] for names in (TRADING, MARKETS))

    for line, modules in imported_by([*trading, *others, "down --help", "node --help"]).items():
        assert modules & LARGE == set(), line
        assert line not in trading or "urllib3" not in modules, line


def test_status_and_account_show_import_only_what_a_cluster_without_a_vault_needs(make_cluster):
    terminal = make_cluster("book")
    terminal("account", "create", "alice")
    lines = [f"{words} --data {terminal.data}" for words in ("status", "account show alice")]

    status, account = imported_by(lines).values()

    assert status & {"asyncio", "quorumbook.client.client"} == set()
    assert account & LARGE == set()
