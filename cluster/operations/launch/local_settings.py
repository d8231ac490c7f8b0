"""Finds the settings that somebody has made on one machine, outside the public file.

A new machine does not get them. So its safe has a copy of each such file, and `join` names them.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import NODE
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.server_files import settings_path
from quorumbook.cluster.operations.launch.settings import MARKETS, node_files
from quorumbook.cluster.operations.launch.system.settings import CADDYFILE, JOBS_FILE
from quorumbook.cluster.operations.launch.system.units import has_edited_proxy
from quorumbook.cluster.operations.launch.upkeep.configuring import (
    ALERTMANAGER_FILE,
    web_settings_of,
)
from quorumbook.cluster.operations.launch.upkeep.isolation import DROP_IN
from quorumbook.cluster.operations.machines.plan import Needs, filled
from quorumbook.cluster.operations.machines.server_settings import is_edited_prometheus
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.operations.releases.services import numbers_of
from quorumbook.cluster.runtime.local.settings_files import Values, dotted, merged, read_values
from quorumbook.config import ConfigError
from quorumbook.config.text_files import parse_toml, printable

_LIST: Final = "local-settings.txt"
CERTIFICATE: Final = "local/etc/caddy/certificate.pem"
"""In the safe of a proxy that has joined with --certificate."""
_GIVEN_AT_JOIN: Final = re.compile(
    r"database|chain\.urls?|AWS_.*|QUORUMBOOK_(CHAINS|FEED_.*|RPC|HISTORY|BACKUP_KEY|S3_.*)"
)
_OF_THE_LOG: Final = ("joins", "members")
"""A node takes the members from its log, so its file keeps those of its first start."""
_Found = Iterator[tuple[Path, list[str]]]
"""Files, each with the names of its local settings. A value may be secret, and is never shown."""
_WHOLE: Final = ["the whole file"]


def files_for_safe(
    machine: Machine, proposal: Proposal, needs: Needs, person: Person
) -> dict[str, bytes]:
    """Warn of local settings, and return their list and copies of their files."""
    lines, copies = [], {}
    for file, names in (*_in_settings(machine, proposal, needs), *_whole(machine, needs)):
        if local := [name for name in names if not _is_expected(name, machine, needs)]:
            place = file.relative_to(machine.root)
            lines.append(printable(f"/{place}: {', '.join(local)}"))
            person.warn(f"a new machine would not get these local settings of {lines[-1]}")
            copies[f"local/{place}"] = b"" if file.is_symlink() else file.read_bytes()
    if (certificate := machine.root / CERTIFICATE.removeprefix("local/")).exists():
        copies[CERTIFICATE] = certificate.read_bytes()
    return {**copies, _LIST: "\n".join(lines).encode()}


def warn_of_lost_settings(safe: Safe | None, person: Person) -> None:
    """Say what the lost machine had, and the new one lacks."""
    if safe is None or _LIST not in safe.files:
        person.warn(
            "no safe lists the lost machine's local settings. Whatever was set by hand there, "
            "such as blocked countries in web.toml, is NOT carried over"
        )
        return
    for line in safe.files[_LIST].decode().splitlines():
        person.warn(f"NOT carried over: {line}. `quorumbook safe open` has a copy under local/")


def _is_expected(name: str, machine: Machine, needs: Needs) -> bool:
    is_secret = any(name in process.kind.secrets for process in needs.processes)
    is_secret |= name.startswith("addresses.")  # Those of webhooks, which `join` asks for.
    return (
        is_secret or bool(_GIVEN_AT_JOIN.fullmatch(name)) or name.startswith(machine.own_settings)
    )


def _in_settings(machine: Machine, proposal: Proposal, needs: Needs) -> _Found:
    signed = web_settings_of(machine, read_exchange(machine.settings / PUBLIC_FILE))
    generated: dict[Path, Values] = {file: {} for file in machine.settings.glob("*.env")}
    for name, values in needs.settings.items():
        more = signed if name.startswith("web-") else {}
        generated[settings_path(machine, name)] = merged(filled(values, {}, {}), {}, more)
    for number in numbers_of(NODE, needs.units):
        name = f"node-{number}/node.toml"
        generated[machine.data / name] = parse_toml(node_files(proposal, number)[name].decode())
    for file in sorted(filter(Path.exists, generated), reverse=True):
        try:
            own, wanted = dotted(read_values(file)), dotted(generated[file])
        except ConfigError, ValueError:
            yield file, _WHOLE
            continue
        names = (own | wanted).keys() - {*_OF_THE_LOG}
        yield file, sorted(name for name in names if own.get(name) != wanted.get(name))


def _whole(machine: Machine, needs: Needs) -> _Found:
    drop_ins = sorted(machine.root.glob("etc/systemd/system/quorumbook-*.d/*.conf"))
    edited = [file for file in drop_ins if file.name != DROP_IN]
    for name in needs.markets.keys() & MARKETS:
        file = machine.settings / name
        edited += [file] * (file.exists() and file.read_bytes() != needs.markets[name])
    edited += [machine.root / CADDYFILE] * has_edited_proxy(machine)
    if needs.jobs and (file := machine.root / JOBS_FILE).exists():
        edited += [file] * is_edited_prometheus(file.read_text(), needs.jobs)
    file = machine.root / ALERTMANAGER_FILE
    if file.exists() and not read_exchange(machine.settings / PUBLIC_FILE).receivers:
        edited.append(file)
    return ((file, _WHOLE) for file in edited)
