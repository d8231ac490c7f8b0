"""Writes what the public file says into the settings of one machine's programs.

`join` and each later sync use the same functions, so a new machine is like the one it replaces.
"""

import os
import secrets
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

import tomlkit
from msgspec import structs

from quorumbook.cluster.operations.deploy.programs import MAKER, WEB
from quorumbook.cluster.operations.launch.kept_secrets import read_kept, write_kept
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.signed_settings import SignedSettings, parse_signed
from quorumbook.cluster.operations.launch.system import settings
from quorumbook.cluster.operations.launch.upkeep.dumps import PERIOD_SECONDS, load_folder
from quorumbook.cluster.operations.launch.upkeep.isolation import hide_nodes
from quorumbook.cluster.operations.launch.upkeep.reporter import DUMPED, SETTINGS, STATUS
from quorumbook.cluster.operations.machines.units import (
    DUMP,
    LOAD,
    REPORTER,
    SYNC,
    WATCH,
    unit_name,
)
from quorumbook.cluster.operations.public_file.alert_settings import alertmanager_settings
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import names_of_copies, web_values
from quorumbook.cluster.operations.releases.services import numbers_of
from quorumbook.cluster.runtime.local.settings_files import merged
from quorumbook.cluster.services.markets.sports.parlay_settings import SIGNED_FILE
from quorumbook.cluster.services.web.settings.settings_file import write_web_file
from quorumbook.config.durable_files import write_whole

ALERTMANAGER_FILE: Final = "etc/prometheus/alertmanager.yml"
_FILES: Final = "files"


def upkeep_units(machine: Machine, file: ExchangeFile) -> list[str]:
    """Return the units that look after a machine."""
    timed = [SYNC, DUMP] if machine.host in file.hosts.databases else [SYNC]
    timed += [LOAD] * load_folder(machine).exists()
    watches = file.hosts.standby and machine.host in file.hosts.databases
    lasting = [REPORTER, WATCH] if watches else [REPORTER]
    return [*map(unit_name, lasting), *(f"{unit_name(kind)}.timer" for kind in timed)]


def set_up(machine: Machine, file: ExchangeFile) -> None:
    """Write what these units need."""
    hide_nodes(machine)
    _make_public_folder(machine.reported)
    (machine.reported / STATUS).unlink(missing_ok=True)
    if machine.host in file.hosts.databases:
        if not (kept := read_kept(machine)).dump_key:
            write_kept(machine, structs.replace(kept, dump_key=secrets.token_bytes(32)))
        make_dump_due(machine)
    if machine.host == file.hosts.prometheus:
        for options in settings.server_options(machine):
            if options.is_old:
                options.write()
                machine.restart([options.reader], if_running=True)
    settings.keep_copies(machine)


def make_dump_due(machine: Machine) -> None:
    """Let the timer's next run make a dump. Until then, none counts as overdue."""
    due = time.time() - PERIOD_SECONDS
    (machine.reported / DUMPED).touch()
    os.utime(machine.reported / DUMPED, (due, due))


def applied_on(machine: Machine) -> SignedSettings | None:
    """Return the last change that a machine has taken."""
    file = machine.reported / SETTINGS
    return parse_signed(file.read_bytes()) if file.exists() else None


def record_applied(machine: Machine, signed: SignedSettings | None) -> None:
    """Save that change. From now on, the machine refuses older ones."""
    if signed is None:
        (machine.reported / SETTINGS).unlink(missing_ok=True)
    else:
        write_whole(machine.reported / SETTINGS, signed.content, 0o644)


def web_settings_of(machine: Machine, file: ExchangeFile) -> dict[str, Any]:
    """Return what the public file sets in web.toml, with this machine's paths."""
    return web_values(file, machine.settings / _FILES)


def write_web_settings(
    machine: Machine,
    file: ExchangeFile,
    files: Mapping[str, bytes],
    before: ExchangeFile | None = None,
) -> None:
    """Update each web.toml. A local setting stays, unless the public file has the same key."""
    numbers = numbers_of(WEB, machine.units)
    for setting, name in names_of_copies(file).items() if numbers else ():
        _make_public_folder(machine.settings / _FILES)
        write_whole(machine.settings / _FILES / name, files[setting], 0o644)
    old, new = web_settings_of(machine, before) if before else {}, web_settings_of(machine, file)
    ended = merged(old, new, {})  # So the values that stay are written again.
    with machine.as_programs_user():
        for number in numbers:
            write_web_file(machine.data / f"web-{number}/web.toml", ended, new)


def write_house_settings(machine: Machine, file: ExchangeFile) -> None:
    """Give the maker the table [parlays], and restart it, if it runs here and that has changed."""
    if unit_name(MAKER) not in machine.units:
        return
    path, unfinished = machine.settings / SIGNED_FILE, machine.progress / "parlays-unfinished"
    content = tomlkit.dumps(file.parlays).encode()
    if content == (path.read_bytes() if path.exists() else b"") and not unfinished.exists():
        return
    unfinished.touch()
    if content:
        write_whole(path, content, 0o644)
    else:
        path.unlink(missing_ok=True)
    machine.restart([unit_name(MAKER)], if_running=True)
    unfinished.unlink()


def write_alert_settings(machine: Machine, file: ExchangeFile) -> None:
    """Give Alertmanager its receivers, if it runs here and they have changed."""
    if machine.host != file.hosts.prometheus or not file.receivers:
        return
    content = alertmanager_settings(file.receivers, read_kept(machine).alerts).encode()
    path, unfinished = machine.root / ALERTMANAGER_FILE, machine.progress / "alerts-unfinished"
    if unfinished.exists() or not path.exists() or path.read_bytes() != content:
        unfinished.touch()
        write_whole(path, content)
        machine.own(path, "prometheus")
        machine.restart([ALERTMANAGER])
        unfinished.unlink()


def _make_public_folder(folder: Path) -> None:
    folder.mkdir(exist_ok=True)
    folder.chmod(0o755)
