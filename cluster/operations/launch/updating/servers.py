"""Tells Caddy and Prometheus on a running server of the new hosts. Local edits stay."""

import json
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.settings import Needs
from quorumbook.cluster.operations.launch.system import settings as system
from quorumbook.cluster.operations.launch.system.settings import (
    CADDY,
    CADDYFILE,
    PROMETHEUS,
    Setting,
)
from quorumbook.cluster.operations.launch.system.units import POSTGRESQL
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.machines.generated import job_entry
from quorumbook.cluster.operations.machines.server_settings import CERTIFICATE
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.services import has_systemd, why_unready
from quorumbook.config import Endpoint

_JOB: Final = re.compile(
    r"  - job_name: (\S+)\n    static_configs:\n"
    r'      - targets: (\[(?:"[^"\\\n]*"(?:, (?="))?)*\])\n'
)
_JOBS: Final = "scrape_configs:\n"
_JOBS_FILE: Final = "prometheus/prometheus.yml"
_PROXY_FILE: Final = "caddy/Caddyfile"
_WEB_SECONDS_MAX: Final = 120


def debians_units(needs: Needs, file: ExchangeFile) -> list[str]:
    """Return the units of Debian's packages that a server runs for the exchange."""
    units = [name for name in (CADDY, PROMETHEUS, POSTGRESQL) if name in needs.parts]
    return units + [ALERTMANAGER] * (PROMETHEUS in units and bool(file.receivers))


def await_web_processes(machine: Machine, old: ExchangeFile, new: ExchangeFile) -> None:
    """Give new web processes on other servers some time, before the proxy uses only them."""
    ends = [
        Endpoint(host, WEB.port_of(new.base_port, number))
        for number, host in enumerate(new.hosts.web, 1)
        if host != machine.host and (number, host) not in enumerate(old.hosts.web, 1)
    ]
    end = time.monotonic() + _WEB_SECONDS_MAX * has_systemd(machine.root)
    while time.monotonic() < end and any(map(why_unready, ends)):
        time.sleep(1)


@dataclass(frozen=True, slots=True)
class Servers:
    """Its steps may be repeated. They raise DeploymentError or OSError."""

    machine: Machine
    person: Person
    old: Needs
    new: Needs
    old_file: ExchangeFile
    certificate: bytes

    def write(self, file: ExchangeFile) -> None:
        """Write the settings for the server's new public file, and let their readers see them."""
        machine = self.machine
        for part in (self._of_the_proxy, self._of_prometheus, *system.PARTS.values()):
            system.install(machine, file, part)
        configuring.write_alert_settings(machine, file)
        system.restart_readers(machine)
        system.keep_copies(machine)

    def _of_the_proxy(self, machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
        """Yield an edited Caddyfile with the new addresses. `system` writes an unedited one."""
        del file
        path, rights = machine.root / CADDYFILE, system.readable_by(machine, CADDY)
        if _PROXY_FILE not in self.new.settings or not path.parent.exists():
            return
        if self.certificate:
            yield Setting(machine.root / CERTIFICATE[1:], self.certificate.decode(), CADDY, *rights)
        old, new = (one.settings.get(_PROXY_FILE, "").splitlines() for one in (self.old, self.new))
        if old and path.exists():
            text = path.read_text()
            for before, after in zip(old, new, strict=True):
                text = text.replace(f"{before}\n", f"{after}\n")
                if before != after and after not in text:
                    self.person.warn(
                        f"{path} was edited: make the change that {path}.quorumbook has"
                    )
            yield Setting(path, text, CADDY, *rights)

    def _of_prometheus(self, machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
        """Yield the list of targets, with the new programs and servers and without the old ones."""
        path = machine.root / "etc" / _JOBS_FILE
        if _JOBS_FILE not in self.new.settings or not path.exists():
            return
        had_it = _JOBS_FILE in self.old.settings
        text = path.read_text() if had_it else self.new.settings[_JOBS_FILE]
        old, new = _targets(self.old, self.old_file), _targets(self.new, file)
        own = {found[1]: found for found in _JOB.finditer(text)}
        for job in old | new:
            wanted = new.get(job, [])
            missing = [one for one in wanted if f'"{one}"' not in text]
            ended = [one for one in old.get(job, []) if one not in wanted and f'"{one}"' in text]
            if not missing and not ended:
                continue
            if job in own:
                targets = [one for one in json.loads(own[job][2]) if one not in ended] + missing
                text = text.replace(own[job][0], job_entry(job, targets) * bool(targets))
            elif own and _JOBS in text and not re.search(rf"{job}(?![\w-])", text):
                text = text.replace(_JOBS, _JOBS + job_entry(job, missing), 1)
            else:
                self.person.warn(f"{path} was edited: give the job {job} {', '.join(wanted)}")
        yield Setting(path, text, PROMETHEUS, *system.readable_by(machine, PROMETHEUS))


def _targets(needs: Needs, file: ExchangeFile) -> dict[str, list[str]]:
    text, port = needs.settings.get(_JOBS_FILE, ""), REPORTER.port_of(file.base_port)
    jobs = {job: json.loads(targets) for job, targets in _JOB.findall(text)}
    return jobs | {REPORTER.job: [str(Endpoint(host, port)) for host in file.hosts.all]}
