"""The proxy writes no credentials into its log, whoever has written its settings."""

import os
import re
import shutil
import subprocess
from contextlib import closing, suppress
from http.client import HTTPConnection
from pathlib import Path

import pytest

from quorumbook.cluster.cli.commands.doctor_proxy import check_proxy
from quorumbook.cluster.operations.machines.server_settings import (
    logs_credentials,
    proxy_files,
)
from quorumbook.config import Endpoint
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

SECRET = "a-secret-value"  # noqa: S105 - only for this test
FILES = proxy_files("https://trade.example", [Endpoint("127.0.0.1", 7500)], has_certificate=False)


@pytest.mark.integration
@pytest.mark.skipif(not shutil.which("caddy"), reason="apt install caddy")
def test_caddy_logs_a_failed_request_without_its_headers_and_its_query(tmp_path: Path) -> None:
    port, closed = free_ports(2)
    web = [Endpoint("127.0.0.1", closed)]
    files = proxy_files(f"http://127.0.0.1:{port}", web, has_certificate=False)
    only_here = "\tadmin off\n\tdefault_bind 127.0.0.1\n\tskip_install_trust"
    for name, text in files.items():
        (tmp_path / name).write_text(text.replace("\tskip_install_trust", only_here))
    log, variables = tmp_path / "log", {"HOME": str(tmp_path), "PATH": os.environ["PATH"]}

    def is_logged() -> bool:
        with suppress(OSError), closing(HTTPConnection("127.0.0.1", port, timeout=30)) as caller:
            headers = dict.fromkeys(("POLY_PASSPHRASE", "X-API-Key", "X-CSRF-Token"), SECRET)
            caller.request("GET", f"/events?invitation={SECRET}", headers=headers)
            assert caller.getresponse().status >= 500
        return "/events" in log.read_text()

    with (
        log.open("wb") as output,
        subprocess.Popen(["caddy", "run"], cwd=tmp_path, env=variables, stderr=output) as caddy,
    ):
        try:
            wait_until(is_logged)
        finally:
            caddy.kill()

    assert SECRET not in log.read_text()


def test_every_whole_caddyfile_of_the_manual_has_the_filter() -> None:
    manual = "".join(page.read_text() for page in (ROOT / "docs").rglob("*.md"))
    blocks = re.findall(r"(?s)```caddyfile\n(.*?)```", manual)
    sites = [block for block in blocks if ".example {" in block]

    assert sites
    assert [block for block in sites if logs_credentials(block)] == []


def test_doctor_fails_only_for_the_exchanges_own_caddy_without_the_filter(tmp_path: Path) -> None:
    def statuses(text: str) -> list[str]:
        (tmp_path / "Caddyfile").write_text(text)
        return [finding.status for finding in check_proxy(tmp_path, tmp_path / "Caddyfile")]

    assert statuses("play.example {\n  reverse_proxy 127.0.0.1:7500\n}\n") == ["error"]
    assert statuses(FILES["Caddyfile"]) == ["ok"]
    assert statuses("blog.example {\n  reverse_proxy 127.0.0.1:8080\n}\n") == []
