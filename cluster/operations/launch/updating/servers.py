"""Tells Caddy and Prometheus on a running server of the new hosts. Local edits stay."""

import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.system import settings as system
from quorumbook.cluster.operations.launch.system.settings import (
    CADDY,
    CADDYFILE,
    JOBS_FILE,
    PROMETHEUS,
    Setting,
)
from quorumbook.cluster.operations.launch.system.units import POSTGRESQL, has_edited_proxy
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.machines.server_settings import (
    CERTIFICATE,
    TARGETS,
    WEB_PROCESSES,
    is_edited_prometheus,
    prometheus_files,
)
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.services import has_systemd, why_unready
from quorumbook.config import Endpoint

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
    certificate: bytes

    def write(self, file: ExchangeFile) -> None:
        """Write the settings for the server's new public file, and let their readers see them."""
        machine = self.machine
        for part in (self._certificate, self._of_prometheus, *system.PARTS.values()):
            system.install(machine, file, part)
        self._warn_of_edited_proxy()
        configuring.write_alert_settings(machine, file)
        system.restart_readers(machine)
        system.keep_copies(machine)

    def _certificate(self, machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
        del file
        path, rights = machine.root / CERTIFICATE[1:], system.readable_by(machine, CADDY)
        if self.new.proxy and self.certificate and path.parent.exists():
            yield Setting(path, self.certificate.decode(), CADDY, *rights)

    def _warn_of_edited_proxy(self) -> None:
        """Say so if the change cannot reach an edited Caddyfile."""
        path, old, new = self.machine.root / CADDYFILE, self.old.proxy, self.new.proxy
        if not (old and new and has_edited_proxy(self.machine)):
            return
        imported = {WEB_PROCESSES} if WEB_PROCESSES in path.read_text() else set()
        if any(old[name] != new[name] for name in new.keys() - imported):
            self.person.warn(
                f"{path} was edited, and does not follow this change. Give it the site's address "
                f"and the line `import {WEB_PROCESSES}` as in {path}.quorumbook, and reload Caddy"
            )

    def _of_prometheus(self, machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
        """Yield the list of targets, and the settings that read it, unless those were edited."""
        del file
        path, old, new = machine.root / JOBS_FILE, self.old.jobs, self.new.jobs
        if not new or not path.exists():
            return
        generated, own = prometheus_files(new), path.read_text()
        yield Setting(path.with_name(TARGETS), generated[TARGETS], PROMETHEUS)
        if not old or not is_edited_prometheus(own, old):
            rights = system.readable_by(machine, PROMETHEUS)
            yield Setting(path, generated[path.name], PROMETHEUS, *rights)
        elif f"[{TARGETS}]" not in own:
            self.person.warn(
                f"{path} was edited, and does not follow changes. Replace the exchange's jobs "
                "there, except quorumbook-alertmanager, by the job quorumbook with "
                f"`file_sd_configs: [{{files: [{TARGETS}]}}]`, and restart Prometheus"
            )
