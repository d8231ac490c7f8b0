"""Caddy with the settings from `quorumbook create`, in front of web processes that fail."""

import os
import re
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from http.client import HTTPException, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from quorumbook.cluster.operations.machines.server_settings import WEB_PROCESSES, proxy_files
from quorumbook.config import Endpoint
from tests.support.namespaces.network import isolated_network
from tests.support.waiting import wait_until
from tests.support.web.balancing_proxy import documented_caddyfile

pytestmark = pytest.mark.slow


@contextmanager
def web_process(port: int, ready: set[int]) -> Iterator[None]:
    """Answer health checks as a web process does, and a POST with port, client and body."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.answer(200 if self.path == "/livez" or port in ready else 503, b"")

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            self.answer(200, f"{port} {self.headers['X-Forwarded-For']} ".encode() + body)

        def answer(self, status: int, body: bytes) -> None:
            self.send_response(status)
            self.end_headers()
            self.wfile.write(body)

    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield
        finally:
            server.shutdown()


ENDS = [Endpoint("127.0.0.1", port) for port in (7500, 7501)]


def test_proxy_prefers_a_ready_process_and_otherwise_takes_one_that_runs(tmp_path: Path) -> None:
    settings = tmp_path / "Caddyfile"
    for name, text in proxy_files("https://localhost:8443", ENDS, has_certificate=False).items():
        (tmp_path / name).write_text(text)

    def cancel() -> str:
        try:
            authority = tmp_path / ".local/share/caddy/pki/authorities/local/root.crt"
            context = ssl.create_default_context(cafile=authority)
            with closing(HTTPSConnection("localhost", 8443, context=context)) as connection:
                connection.request("POST", "/", "cancel", {"X-Forwarded-For": "192.0.2.1"})
                return connection.getresponse().read().decode()
        except OSError, HTTPException:
            return ""

    def await_answer_of(port: int) -> None:
        wait_until(lambda: cancel() == f"{port} 127.0.0.1 cancel", 120)

    with isolated_network(tmp_path / "network", "10.0.0.1", ["caddy"]), ExitStack() as ending:
        variables = {"HOME": str(tmp_path), "PATH": os.environ["PATH"]}
        proxy = subprocess.Popen(["caddy", "run", "--config", settings], env=variables)
        ending.enter_context(proxy)
        ending.callback(proxy.kill)
        ready = {7500}
        with web_process(7500, ready), web_process(7501, ready):
            await_answer_of(7500)
            ready ^= {7500, 7501}
            await_answer_of(7501)
        for port in (7500, 7501):
            with web_process(port, set()):
                await_answer_of(port)


def test_manual_has_the_same_settings_for_two_processes_of_up() -> None:
    files = proxy_files("https://trade.example", ENDS, has_certificate=False)
    written = files["Caddyfile"].replace(f"import {WEB_PROCESSES}", "")
    written = written.replace("(web) {", f"(web) {{ {files[WEB_PROCESSES]}")
    own, documented = (
        re.sub(r"#.*|https://", "", text[text.index("(web)") :]).split()
        for text in (written, documented_caddyfile())
    )
    assert own == documented
