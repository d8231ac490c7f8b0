"""An exchange on which nobody can trade says so wherever operators and bots look."""

import json
import os
import signal
from collections.abc import Iterator
from typing import Any
from urllib.request import urlopen

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.monitoring.top_screen import summary
from quorumbook.cluster.runtime.local.live_figures import compare, report
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.services.web.settings.processes import find_web
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Yield an exchange with a web process and a recorder."""
    terminal = Terminal(tmp_path_factory.mktemp("stopped") / "cluster")
    try:
        ports = ("--base-port", str(free_base_port()))
        terminal("up", "--web", "--chain", "none", "--profile", "dev", *ports, "--detach")
        yield terminal
    finally:
        terminal("down")


def page(url: str) -> str:
    """Return the text of an answer with the status 200."""
    with urlopen(url, timeout=30) as answer:  # noqa: S310 - the test's own exchange
        return str(answer.read().decode())


def errors_of_doctor(exchange: Terminal) -> dict[str, Any]:
    """Return the errors by check. There must be one."""
    checks = json.loads(exchange("doctor", code=1))["checks"]
    return {check["check"]: check for check in checks if check["status"] == "error"}


@pytest.mark.parametrize(
    ("stop", "resume", "name", "level"),
    [
        ("pause halted", "pause none", "halted", "halted"),
        ("risk stop venue", "risk lift venue", "kill_switch", "stopped"),
    ],
)
def test_stop_of_the_whole_exchange_shows_everywhere_and_the_web_process_stays_ready(
    exchange: Terminal, stop: str, resume: str, name: str, level: str
) -> None:
    url, deployment = find_web(exchange.data)[0].url, exchange.deployment
    metrics = f"http://{deployment.member(1).http}/metrics"

    def status() -> tuple[bool, str | None]:
        answer = json.loads(page(f"{url}/v1/status"))
        return answer["accepts_orders"], answer["pause"]

    wait_until(lambda: status() == (True, None))
    exchange(*stop.split())

    wait_until(lambda: status() == (False, level))
    wait_until(lambda: f'restriction="{name}"}} 1' in page(metrics))
    assert exchange("status")["restrictions"] == [name]
    assert f"`quorumbook {resume}`" in errors_of_doctor(exchange)["trading"]["advice"]
    now = report(deployment)
    assert "REJECTS ALL ORDERS" in summary(deployment, now, compare(now, now))
    assert page(f"{url}/readyz")

    exchange(*resume.split())
    wait_until(lambda: status() == (True, None))
    assert exchange("status")["restrictions"] == []


def test_doctor_fails_while_a_program_is_stopped(exchange: Terminal) -> None:
    recorder = running(exchange.data / "history")
    assert recorder is not None
    os.kill(recorder, signal.SIGKILL)
    wait_until(lambda: running(exchange.data / "history") is None)

    assert errors_of_doctor(exchange)["history"]["found"] == "stopped"
