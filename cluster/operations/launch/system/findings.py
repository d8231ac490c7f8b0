"""What `doctor` checks on a joined server. It changes nothing."""

import re
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.system import proxy, roles, settings, units
from quorumbook.cluster.operations.launch.system.units import UnitState
from quorumbook.cluster.operations.machines.server_settings import connections_for
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.upgrading import is_unfinished
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config import ConfigError

_SYNC: Final = "run `quorumbook machine sync`"
_REPLACED_LIBRARY: Final = re.compile(r"(?m) r-xp .* /usr/\S+ \(deleted\)$")
_DAY: Final = 86_400
_CERTIFICATE_DAYS: Final = 10
"""As in the alert QuorumbookSiteCertificateEnds."""


def server_findings(
    machine: Machine, file: ExchangeFile, upkeep: Sequence[str], failed: Sequence[str]
) -> Iterator[Finding]:
    """Yield the result of each check. One that cannot be made is an error.

    `failed` has the steps that the last sync could not take.
    """
    if failed:
        advice = f"{_SYNC}, which names the cause"
        yield Finding("sync", "error", f"these steps have failed: {', '.join(failed)}", advice)
    checks: dict[str, Callable[[], Iterator[Finding]]] = {
        "units": lambda: map(_of_unit, units.unit_states(machine, file, upkeep)),
        "server settings": partial(_of_settings, machine, file),
        "edited files": partial(_of_edits, machine),
        "database roles": partial(_of_database, machine, file),
        "site certificate": partial(_of_certificate, machine, file),
    }
    for name, check in checks.items():
        try:
            yield from check()
        except (DeploymentError, ConfigError, OSError, ValueError) as error:
            yield Finding(name, "error", f"cannot be checked: {reason_of(error)}", "repair that")


def _of_unit(unit: UnitState) -> Finding:
    name = unit.name
    if unit.trouble:
        advice = f"see `journalctl -u {name.removesuffix('.timer')}`"
        if unit.is_down:
            return Finding(name, "error", unit.trouble, f"{advice}; `systemctl restart {name}`")
        return Finding(name, "warning", unit.trouble, advice)
    if not unit.is_enabled:
        enabled = units.POSTGRESQL if name.startswith(units.POSTGRESQL) else name
        advice = f"run `systemctl enable {enabled}`"
        return Finding(name, "warning", "runs, but would not start after a reboot", advice)
    if unit.process and _has_replaced_library(unit.process):
        advice = "restart it; on a node's server, after `quorumbook node ok-to-stop`"
        return Finding(name, "warning", "runs with a library that was updated since", advice)
    return Finding(name, "ok", "runs")


def _has_replaced_library(process: int) -> bool:
    with suppress(OSError):  # It has ended.
        maps = Path(f"/proc/{process}/maps").read_text(errors="replace")
        return bool(_REPLACED_LIBRARY.search(maps))
    return False


def _of_settings(machine: Machine, file: ExchangeFile) -> Iterator[Finding]:
    if is_unfinished(Releases(machine.root)):
        advice = "unless it still runs, repeat `quorumbook upgrade RELEASE`"
        yield Finding("upgrade", "error", "the last one has not finished", advice)
    old = []
    for name, part in settings.PARTS.items():
        try:
            wanted = list(part(machine, file))
        except DeploymentError as error:
            yield Finding(name, "error", str(error), _SYNC)
        else:  # A copy of an old file is no setting.
            old += [one.path for one in wanted if one.is_old and one.path.suffix != ".before"]
    if settings.has_postgresql(machine, file) and (server := machine.postgresql()):
        old += server.missing_tuning(connections_for(len(file.hosts.web)))
    if old:
        found = f"old or missing: {', '.join(map(str, old))}"
        yield Finding("server settings", "error", found, _SYNC)
    elif unread := settings.unread(machine):
        yield Finding("server settings", "error", f"not yet read by {', '.join(unread)}", _SYNC)
    else:
        yield Finding("server settings", "ok", "as this release and the public file need them")


def _of_edits(machine: Machine) -> Iterator[Finding]:
    for name, text in settings.shipped_units().items():
        path = machine.root / "etc/systemd/system" / name
        if path.exists() and path.read_text() != text:
            advice = f"move your changes to `systemctl edit`, delete the file, and {_SYNC}"
            yield Finding("unit files", "warning", f"{path} is old or was edited", advice)
    if units.has_edited_proxy(machine):
        found = f"/{settings.CADDYFILE} was edited, so upgrades do not replace it"
        advice = f"compare it with /{settings.GENERATED_CADDYFILE}"
        yield Finding("proxy", "warning", found, advice)


def _of_database(machine: Machine, file: ExchangeFile) -> Iterator[Finding]:
    if server := roles.primary_here(machine, file):
        if roles.are_old(server):
            advice = f"{_SYNC} while no dump is being made"
            yield Finding("database roles", "error", "are those of another release", advice)
        else:
            yield Finding("database roles", "ok", "are those of this release")
        if roles.has_old_indexes(server):
            found = "were built with another C library, and may miss rows"
            advice = "build them again: see docs/operate/servers.md"
            yield Finding("database indexes", "error", found, advice)


def _of_certificate(machine: Machine, file: ExchangeFile) -> Iterator[Finding]:
    served = proxy.served_certificate(machine, file) if machine.host == file.hosts.proxy else None
    if served and (end := proxy.end_of(machine, served)):
        days, advice = int((end - time.time()) // _DAY), "see docs/on-call/servers.md"
        if days < 0:
            yield Finding("site certificate", "error", "has expired", advice)
        elif days < _CERTIFICATE_DAYS:
            yield Finding("site certificate", "warning", f"expires in {days} days", advice)
        else:
            yield Finding("site certificate", "ok", f"expires in {days} days")
