"""An exchange from `up --web-processes 2`, behind Caddy with the settings of the manual."""

import os
import shutil
import signal
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue import season_totals
from quorumbook.cluster.runtime.catalogue.season_boundaries import unsaved_boundaries
from quorumbook.cluster.runtime.local.settings_files import write_settings
from quorumbook.cluster.runtime.local.side_processes import running, stop_side_processes
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, load_settings
from tests.released.kinds.member import new_key
from tests.support.free_ports import free_ports
from tests.support.waiting import wait_until
from tests.support.web.balancing_proxy import balancing_proxy, steady_trading
from tests.support.web.play_exchange import PlayExchange, play_exchange

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    if shutil.which("caddy") is None:
        pytest.skip("needs Caddy")
    folder, (port,) = tmp_path_factory.mktemp("two"), free_ports(1)
    with play_exchange(folder, "--web-processes", "2") as made:
        made.url = f"http://127.0.0.1:{port}"
        by_hand = {"urls": [made.url], "proxies": ["127.0.0.1/32"]}  # --url insists on TLS.
        write_settings(made.terminal.data / "web-1/web.toml", {}, by_hand)
        stop_side_processes(made.terminal.data, ["web-1", "web-2"])
        made.terminal("up", "--detach")
        first = settings_of(made.terminal.data).own.port
        with balancing_proxy(folder, port, [first, first + 1]):
            yield made


def settings_of(data: Path) -> WebSettings:
    return load_settings(data / "web-1/web.toml")


def web_processes(exchange: PlayExchange) -> dict[str, int | None]:
    programs = exchange.terminal("status")["programs"]
    return {one["name"]: one["process"] for one in programs if one["name"].startswith("web")}


def test_no_request_fails_while_every_program_restarts(exchange: PlayExchange) -> None:
    for command in ("event create Weather --independent", "market create 1 Rain", "market open 1"):
        exchange.terminal(*command.split())
    key, before = new_key(exchange.user()), web_processes(exchange)

    with steady_trading(int(exchange.url.rpartition(":")[2]), key) as seen:
        exchange.terminal("upgrade", "--all")

    assert not seen.failures
    assert len({*before.values(), *web_processes(exchange).values()} - {None}) == 4


def test_killed_processes_finish_saving_a_season(
    exchange: PlayExchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    data = exchange.terminal.data
    exchange.user()
    for process in filter(None, web_processes(exchange).values()):
        os.kill(process, signal.SIGKILL)
    wait_until(lambda: not running(data / "web-1") and not running(data / "web-2"))
    monkeypatch.setattr(season_totals, "PAGE", 1)
    exchange.terminal("play", "season", "Spring")

    def is_saved() -> bool:
        with (
            closing(open_database(settings_of(data).database)) as database,
            database.transaction(read_only=True) as transaction,
        ):
            return not unsaved_boundaries(transaction)

    assert not is_saved()
    exchange.terminal("up", "--detach")
    assert [bool(one) for one in web_processes(exchange).values()] == [True, True]
    wait_until(is_saved)


def test_number_can_be_lowered_and_settings_of_a_second_folder_are_never_ignored(
    exchange: PlayExchange,
) -> None:
    terminal, first = exchange.terminal, web_processes(exchange)["web-1"]
    terminal("up", "--detach", "--web-processes", "1")
    assert web_processes(exchange) == {"web-1": first}

    shutil.copy(terminal.data / "web-1/web.toml", terminal.data / "web-2")
    assert "no effect" in str(terminal("up", "--detach", "--web-processes", "2", code=1))
