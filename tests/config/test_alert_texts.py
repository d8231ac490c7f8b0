"""A real Alertmanager gives every supported service the text of an alert, not only its name."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest

from quorumbook.cluster.operations.public_file.alert_settings import alertmanager_settings
from tests.support.free_ports import free_ports
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(not shutil.which("amtool"), reason="needs Debian's prometheus-alertmanager"),
]

SUMMARY = "Call the guardian within ten minutes"
ALERTS, DISCORDS_LIMIT = 40, 4_096
SHOWN = {
    "webhook": ("alerts", 0, "annotations", "summary"),
    "slack": ("attachments", 0, "text"),
    "discord": ("embeds", 0, "description"),
    "pagerduty": ("payload", "summary"),
}
"""Where each service finds the text that it shows to a person."""


@contextmanager
def receiving(messages: list[Any]) -> Iterator[str]:
    class Service(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            messages.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b"ok")

        def log_message(self, *_: object) -> None:
            pass

    with HTTPServer(("127.0.0.1", 0), Service) as server:
        Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/hook"
        finally:
            server.shutdown()


def raise_alerts(port: int) -> bool:
    labels = {"alertname": "Attacked", "severity": "critical"}
    texts = {"summary": SUMMARY + " now" * 200, "runbook_url": "docs/" * 100}
    alerts = [{"labels": labels | {"market": str(n)}, "annotations": texts} for n in range(ALERTS)]
    body, headers = json.dumps(alerts), {"Content-Type": "application/json"}
    with closing(HTTPConnection("127.0.0.1", port, timeout=60)) as connection, suppress(OSError):
        connection.request("POST", "/api/v2/alerts", body, headers)
        return connection.getresponse().status == 200
    return False


def has_all(message: Any) -> bool:
    """Return whether it is about more alerts than a text lists. PagerDuty's is cut before that."""
    return "and more" in json.dumps(message) or json.dumps(message).count(SUMMARY) >= ALERTS


@pytest.mark.parametrize("service", SHOWN)
def test_service_gets_the_summary_also_if_many_alerts_fire_at_once(
    tmp_path: Path, service: str
) -> None:
    messages: list[Any] = []
    (port,) = free_ports(1)
    with receiving(messages) as url:
        secret = "0a1b" if service == "pagerduty" else url
        text = alertmanager_settings({"pager": f"{service}:ALERT_A"}, {"ALERT_A": secret})
        text = text.replace('"routing_key"', f'"url": "{url}", "routing_key"')
        (tmp_path / "settings.yml").write_text(
            re.sub(r"(group_(wait|interval)): \w+", r"\1: 1s", text)
        )
        command = ["prometheus-alertmanager", "--config.file=settings.yml", "--storage.path=data"]
        command += [f"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address="]
        with subprocess.Popen(command, cwd=tmp_path) as alertmanager:
            try:
                wait_until(lambda: raise_alerts(port), every=0.1)
                # The first message may have only some. All are sent with the next.
                wait_until(lambda: any(has_all(one) for one in messages))
            finally:
                alertmanager.kill()

    shown = next(filter(has_all, messages))
    for key in SHOWN[service]:
        shown = shown[key]
    assert SUMMARY in shown
    assert len(shown) <= DISCORDS_LIMIT
