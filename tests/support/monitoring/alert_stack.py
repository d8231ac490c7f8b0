"""Prometheus and Alertmanager with the project's files, and a receiver in the place of a pager.

Only addresses and times differ from the files: in a test, a second takes the place of a minute.
"""

import json
import re
import shutil
import subprocess
from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any, Final, NamedTuple
from urllib.parse import urlencode

import pytest

from quorumbook.cluster.runtime.local.deployment import Deployment
from tests.support.free_ports import free_ports
from tests.support.monitoring.rule_file import FOLDER

_PROGRAMS: Final = ("prometheus", "prometheus-alertmanager")
_NODES: Final = "quorumbook"
_WAIT: Final = re.compile(r"((?:lag|late|unposted|waiting)_seconds\)?) > (\d+)")
"""A threshold in seconds for something that waits."""


class Notice(NamedTuple):
    """A notification that the pager or the chat received."""

    receiver: str
    alert: str
    status: str


class AlertStack(NamedTuple):
    """A running Prometheus and Alertmanager, and the notifications received."""

    notices: list[Notice]
    port: int
    """The port of Prometheus."""
    refusing: set[str]
    """The receivers that answer with an error."""

    def value(self, expression: str) -> float | None:
        """Return the value of a PromQL expression with one series; None if it has none yet."""
        found = self._ask(expression)
        return float(found[0]["value"][1]) if found else None

    def firing(self) -> set[str]:
        """Return the names of the alerts that fire now."""
        found = self._ask('ALERTS{alertstate="firing"}')
        return {one["metric"]["alertname"] for one in found}

    def _ask(self, expression: str) -> list[dict[str, Any]]:
        connection = HTTPConnection("127.0.0.1", self.port, timeout=10)
        try:
            connection.request("GET", f"/api/v1/query?{urlencode({'query': expression})}")
            answer = connection.getresponse()
            if answer.status != 200:  # It is still starting.
                return []
            found: list[dict[str, Any]] = json.loads(answer.read())["data"]["result"]
        except OSError, HTTPException:
            return []
        finally:
            connection.close()
        return found


@contextmanager
def alert_stack(
    folder: Path, deployment: Deployment, others: Mapping[str, Sequence[str]] | None = None
) -> Iterator[AlertStack]:
    """Watch a cluster's nodes, and the addresses of `others` by job."""
    missing = [name for name in _PROGRAMS if shutil.which(name) is None]
    if missing:
        pytest.skip(f"alerts need Debian's packages of the same names: {', '.join(missing)}")
    notices: list[Notice] = []
    refusing: set[str] = set()
    prometheus, alertmanager = free_ports(2)
    with ExitStack() as ending:
        receiver = ending.enter_context(receiving_alerts(notices, refusing=refusing))
        nodes = [str(member.http) for member in deployment.members]
        _copy_configuration(folder, {_NODES: nodes, **(others or {})}, alertmanager, receiver)
        for name, port, options in (
            ("prometheus-alertmanager", alertmanager, ["--cluster.listen-address="]),
            ("prometheus", prometheus, []),
        ):
            command = [
                name,
                f"--config.file={folder}/{name.removeprefix('prometheus-')}.yml",
                f"--storage.{'tsdb.' if name == 'prometheus' else ''}path={folder}/{name}",
                f"--web.listen-address=127.0.0.1:{port}",
                *options,
            ]
            ending.enter_context(_running(command, folder / f"{name}.log"))
        yield AlertStack(notices, prometheus, refusing)


def _copy_configuration(
    folder: Path, jobs: Mapping[str, Sequence[str]], alertmanager: int, receiver: int
) -> None:
    rules, main, routes = (
        (FOLDER / name).read_text() for name in ("alerts.yml", "prometheus.yml", "alertmanager.yml")
    )
    for job, addresses in jobs.items():  # Some are comments in the file.
        entry = (
            f"  - job_name: {job}\n    static_configs:\n      - targets: {json.dumps(addresses)}"
        )
        main, count = re.subn(rf"^.*- job_name: {job}\n.*\n.*$", entry, main, flags=re.MULTILINE)
        assert count == 1
    main = re.sub(r"(scrape|evaluation)_interval: \w+", r"\1_interval: 1s", main)
    (folder / "prometheus.yml").write_text(main.replace(":9093", f":{alertmanager}"))
    rules = re.sub(r"\bfor: \w+$", "for: 1s", rules, flags=re.MULTILINE)
    rules = re.sub(r"\[(\d+)m\]", r"[\1s]", rules)
    rules = _WAIT.sub(lambda found: f"{found[1]} > {int(found[2]) // 60}", rules)
    (folder / "alerts.yml").write_text(rules)
    routes = re.sub(r"group_(wait|interval): \w+", r"group_\1: 1s", routes)
    (folder / "alertmanager.yml").write_text(routes.replace(":9094", f":{receiver}"))


@contextmanager
def _running(command: list[str], log: Path) -> Iterator[None]:
    with log.open("wb") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output)
    try:
        yield
        assert process.poll() is None, log.read_text()
    finally:
        process.terminate()
        process.wait()


@contextmanager
def receiving_alerts(
    notices: list[Notice], host: str = "127.0.0.1", refusing: Container[str] = ()
) -> Iterator[int]:
    """Answer Alertmanager's webhooks, and return the port."""

    class Webhook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path[1:] in refusing:  # As for a webhook that somebody has deleted.
                self.send_error(404)
                return
            notices.extend(
                Notice(self.path[1:], one["labels"]["alertname"], one["status"])
                for one in body["alerts"]
            )
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            pass

    server = ThreadingHTTPServer((host, 0), Webhook)
    thread = Thread(target=server.serve_forever)
    thread.start()
    try:
        yield server.server_port
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
