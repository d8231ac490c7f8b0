"""A server in a folder, with old settings, with a script in the place of systemctl."""

import os
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.system import settings, units
from quorumbook.cluster.operations.launch.system.findings import server_findings
from quorumbook.cluster.operations.launch.upkeep.reporter import read_status
from quorumbook.cluster.operations.launch.upkeep.syncing import sync
from quorumbook.cluster.operations.machines.server_settings import (
    prometheus_files,
    proxy_files,
)
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, read_exchange
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config import Endpoint
from tests.cluster.operations.launch.founders import FolderMachine
from tests.cluster.operations.machines.example_file import EXAMPLE
from tests.support.free_ports import free_ports

HOST = "127.0.0.4"
OLD_RULES = """\
groups:
  - name: quorumbook-cluster
    rules:
      - alert: QuorumbookOld
        expr: up == 0
        annotations:
          runbook_url: docs/on-call/runbook.md
"""
_SYSTEMCTL = """#!/bin/sh
cd "$(dirname "$0")"
if [ "$1" = show ]; then
  printf 'ActiveState=active\\nUnitFileState=enabled\\nResult=success\\n'
  cat "$3" 2>/dev/null || :
else
  [ ! -e broken ] && echo "$*" >>calls
fi
"""
"""A file with a unit's name beside it overrides that unit's properties."""


class Server(FolderMachine):
    """It has the proxy, Prometheus and the maker. Its PostgreSQL is left to other tests."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.output: list[str] = []
        self.base_port, (self.site_port,) = free_base_port(), free_ports(1)
        self.url = f"https://trade.example:{self.site_port}"
        text = EXAMPLE.replace("192.0.2.", "127.0.0.").replace("https://trade.example", self.url)
        web = Endpoint(HOST, self.base_port + 100)
        jobs = prometheus_files({"quorumbook-web": [str(web)]})
        proxy = proxy_files(self.url, [web], has_certificate=False)
        for name, content in {
            "etc/quorumbook/exchange.toml": f"base_port = {self.base_port}\n{text}",
            "etc/quorumbook/host": HOST,
            "etc/quorumbook/units": "quorumbook-signer\nquorumbook-resolver@2\n",
            "etc/quorumbook/resolver-2.env": f"METRICS={HOST}:{self.base_port + 24}\n",
            **{f"etc/caddy/{name}": content for name, content in proxy.items()},
            **{f"etc/prometheus/{name}": content for name, content in jobs.items()},
            "etc/prometheus/alerts.yml": OLD_RULES,
            "opt/quorumbook-releases/old/config/monitoring/alerts.yml": OLD_RULES,
            "etc/default/prometheus-alertmanager": 'ARGS=""\n',
            "bin/systemctl": _SYSTEMCTL,
        }.items():
            settings.Setting(root / name, content, mode=0o755).write()
        for folder in (self.reported, self.progress, root / "run/systemd/system"):
            folder.mkdir(parents=True)
        create_deployment(self.data, Plan(3, self.base_port, "dev", peer_tls=False))

    @property
    def file(self) -> ExchangeFile:
        return read_exchange(self.settings / "exchange.toml")

    def sync(self) -> set[str]:
        """Return the failed steps, without those that need other machines or the database."""
        person = Person({}, self.output.append, str, self.root)
        return set(sync(self, person).failed) - {"settings", "hosts", "history"}

    def take_calls(self) -> list[str]:
        """Return what was reloaded or restarted since the last call."""
        file = self.root / "bin/calls"
        calls = (file.read_text().splitlines() if file.exists() else []) + self.restarted
        file.unlink(missing_ok=True)
        self.restarted = []
        return calls

    def findings(self) -> dict[str, Finding]:
        """Return what `doctor` finds, by the check's name."""
        upkeep, failed = ["quorumbook-sync.timer"], read_status(self.reported).failed
        return {one.check: one for one in server_findings(self, self.file, upkeep, failed)}


@pytest.fixture
def server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Server:
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    # Another Prometheus may run on this computer.
    for name, port in zip(("PROMETHEUS_PORT", "ALERTMANAGER_PORT"), free_ports(2), strict=True):
        monkeypatch.setattr(units, name, port)
    return Server(tmp_path)
