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
from msgspec import structs, to_builtins

from quorumbook.cluster.operations.deploy.programs import MAKER, WEB
from quorumbook.cluster.operations.launch.kept_secrets import read_kept, write_kept
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.signed_settings import SignedSettings, parse_signed
from quorumbook.cluster.operations.launch.system import settings
from quorumbook.cluster.operations.launch.upkeep.dumps import PERIOD_SECONDS, load_folder
from quorumbook.cluster.operations.launch.upkeep.isolation import hide_nodes
from quorumbook.cluster.operations.launch.upkeep.reporter import DUMPED, SETTINGS, STATUS
from quorumbook.cluster.operations.machines.generated import job_entry
from quorumbook.cluster.operations.machines.units import (
    DUMP,
    LOAD,
    REPORTER,
    SYNC,
    WATCH,
    unit_name,
)
from quorumbook.cluster.operations.public_file import web_tables
from quorumbook.cluster.operations.public_file.alert_settings import alertmanager_settings
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import names_of_copies
from quorumbook.cluster.operations.releases.services import numbers_of
from quorumbook.cluster.services.markets.sports.parlay_settings import SIGNED_FILE
from quorumbook.cluster.services.web.settings import load_settings
from quorumbook.cluster.services.web.site.settings import load_site
from quorumbook.config import Endpoint
from quorumbook.config.durable_files import write_whole
from quorumbook.config.loading import read

ALERTMANAGER_FILE: Final = "etc/prometheus/alertmanager.yml"
REPORTER_FILE: Final = f"{REPORTER.name}.env"
_FILES: Final = "files"
_WEB_HEAD: Final = "# Change [access], [site], [rates] and links with `quorumbook apply`.\n"


def upkeep_units(machine: Machine, file: ExchangeFile) -> list[str]:
    """Return the units that look after a machine."""
    timed = [SYNC, DUMP] if machine.host in file.hosts.databases else [SYNC]
    timed += [LOAD] * load_folder(machine).exists()
    watches = file.hosts.standby and machine.host in file.hosts.databases
    lasting = [REPORTER, WATCH] if watches else [REPORTER]
    return [*map(unit_name, lasting), *(f"{unit_name(kind)}.timer" for kind in timed)]


def set_up(machine: Machine, file: ExchangeFile) -> None:
    """Write what these units need, and let Prometheus read every machine's reporter."""
    port = REPORTER.port_of(file.base_port)
    hide_nodes(machine)
    _make_public_folder(machine.reported)
    (machine.reported / STATUS).unlink(missing_ok=True)
    address = Endpoint(machine.host, port)
    write_whole(machine.settings / REPORTER_FILE, f"METRICS={address}\n".encode())
    if machine.host in file.hosts.databases:
        if not (kept := read_kept(machine)).dump_key:
            write_kept(machine, structs.replace(kept, dump_key=secrets.token_bytes(32)))
        make_dump_due(machine)
    jobs = machine.root / "etc/prometheus/prometheus.yml"
    if machine.host == file.hosts.prometheus and jobs.exists():
        if REPORTER.job not in (text := jobs.read_text()):
            job = job_entry(REPORTER.job, [str(Endpoint(host, port)) for host in file.hosts.all])
            text = text.replace("scrape_configs:\n", f"scrape_configs:\n{job}", 1)
            write_whole(jobs, text.encode(), 0o644)
        machine.restart(["prometheus"])
        for options in settings.alertmanager_options(machine):
            options.write()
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


def web_tables_of(machine: Machine, file: ExchangeFile) -> dict[str, dict[str, Any]]:
    """Return what the public file adds to web.toml, with this machine's paths."""
    tables = {name: dict(getattr(file, name)) for name in web_tables.READERS}
    for setting, name in names_of_copies(file).items():
        table, _, key = setting.partition(".")
        tables[table][key] = str(machine.settings / _FILES / name)
    return tables


def web_settings_of(machine: Machine, file: ExchangeFile) -> dict[str, Any]:
    """Return those tables, and the keys that belong above them."""
    # A restore may leave the claimer out, and a web process with passkeys would then not start.
    top = {"passkeys": True} if file.passkeys and file.hosts.claimer else {}
    top |= {"named_outcomes": True} if file.named_outcomes else {}
    return {**top, **web_tables_of(machine, file)}


def write_web_settings(
    machine: Machine, file: ExchangeFile, files: Mapping[str, bytes], before: ExchangeFile | None
) -> None:
    """Update each web.toml. A local setting stays, unless the public file has the same key."""
    numbers = numbers_of(WEB, machine.units)
    for setting, name in names_of_copies(file).items() if numbers else ():
        _make_public_folder(machine.settings / _FILES)
        write_whole(machine.settings / _FILES / name, files[setting], 0o644)
    old = web_settings_of(machine, before) if before else {}
    with machine.as_programs_user():
        for number in numbers:
            update_web_file(
                machine.data / f"web-{number}/web.toml", old, web_settings_of(machine, file)
            )


def update_web_file(path: Path, old: Mapping[str, Any], new: Mapping[str, Any]) -> None:
    """Replace the `old` settings in a web.toml with the `new` ones, and keep all others."""
    document = {name: one for name, one in read(path).items() if name in new or name not in old}
    for name, table in new.items():
        if not isinstance(table, dict):
            document[name] = table
            continue
        if not table and not old.get(name):
            continue
        local = document.get(name, {})
        if isinstance(local, str):  # `site` may name a file.
            local = to_builtins(load_site(path.parent / local))
        document[name] = {key: local[key] for key in local if key not in old.get(name, {})} | table
    if document == read(path):
        return
    content, draft = (_WEB_HEAD + tomlkit.dumps(document)).encode(), path.with_suffix(".draft")
    try:
        write_whole(draft, content)
        load_settings(draft)  # Local settings may contradict the new ones.
    finally:
        draft.unlink(missing_ok=True)
    write_whole(path, content)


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
