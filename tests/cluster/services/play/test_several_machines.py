"""An exchange from `create --kind play`. Each machine is a folder and a loopback address."""

import re
import secrets
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.programs import GRANTER, WEB
from quorumbook.cluster.operations.deploy.starter import await_programs, start_program
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.released.web.databases import use_database, web_address
from tests.support.terminal import Terminal
from tests.support.web.browser import Browser, Wallet
from tests.support.web.play_exchange import await_grant

pytestmark = pytest.mark.slow


def test_new_member_gets_the_grant(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    operator, database = Terminal(tmp_path / "exchange"), str(tmp_path / "history.db")
    hosts = [f"--host=127.0.0.{number}" for number in (11, 12, 13)]
    site = ("--web=127.0.0.1", "--url=play.example", f"--base-port={free_base_port()}")
    operator("create", "--kind=play", "--profile=dev", "--backups=none", *hosts, *site)
    web, *nodes = (Terminal(one) for one in sorted(operator.data.glob("machines/*/data")))
    # SQLite stands for PostgreSQL, and there is no proxy.
    monkeypatch.setenv("QUORUMBOOK_HISTORY", database)
    use_database(web.data, database)
    settings = web.data / "web-1" / "web.toml"
    settings.write_text(re.sub(r"(?m)^(urls|proxies) = .*\n", "", settings.read_text()))
    with ExitStack() as ending:
        for number, machine in enumerate(nodes, 1):
            ending.callback(stop_all, machine.deployment)
            machine("node", "start", str(number))
        operator("keys", "grant-all")
        ending.callback(stop_side_processes, web.data)
        for program in (GRANTER, WEB):
            start_program(web.deployment, program)
        await_programs(web.data, ["granter", "web-1"])

        member = Browser(f"http://{web_address(web.data)}")
        member.log_in(Wallet(secrets.token_bytes(32)))
        await_grant(member)

        assert member("GET", "/v1/balances").json["cash"] == "1000"
        assert operator("status")["kind"]["name"] == "play"
