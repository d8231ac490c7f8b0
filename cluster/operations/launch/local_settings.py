"""Finds the settings that somebody has made on one machine, outside the public file.

A new machine does not get them. So its safe has a copy of each such file, and `join` names them.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.settings_text import dotted
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, Secrets
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.settings import Local, scratch_in, write_folders
from quorumbook.cluster.operations.launch.upkeep.configuring import (
    ALERTMANAGER_FILE,
    REPORTER_FILE,
    web_settings_of,
)
from quorumbook.cluster.operations.launch.upkeep.isolation import DROP_IN
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.config.text_files import TextFileError, parse_toml, printable, read_text

_LIST: Final = "local-settings.txt"
CERTIFICATE: Final = "local/etc/caddy/certificate.pem"
"""In the safe of a proxy that has joined with --certificate."""
_GIVEN_AT_JOIN: Final = re.compile(r"database|chain\.urls?|AWS_.*|QUORUMBOOK_(CHAINS|FEED_.*)")
_Found = Iterator[tuple[Path, list[str]]]
"""Files, each with the names of its local settings. A value may be secret, and is never shown."""
_WHOLE: Final = ["the whole file"]


def files_for_safe(machine: Machine, agreement: Agreement, person: Person) -> dict[str, bytes]:
    """Warn of local settings, and return their list and copies of their files."""
    with scratch_in(machine.progress) as scratch:
        usual = write_folders(scratch, agreement, Secrets(), Local()).folder(machine.host)
        found = [*_in_programs(machine, usual), *_in_units(machine, usual), *_whole(machine, usual)]
    lines, copies = [], {}
    for file, names in found:
        if local := [one for one in names if not _is_expected(one, machine)]:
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


def _is_expected(name: str, machine: Machine) -> bool:
    return bool(_GIVEN_AT_JOIN.fullmatch(name)) or name.startswith(machine.own_settings)


def _in_programs(machine: Machine, usual: Path) -> _Found:
    web = dotted(web_settings_of(machine, read_exchange(machine.settings / PUBLIC_FILE)))
    for written in sorted(usual.glob("data/*/*.toml")):
        file = machine.data / written.relative_to(usual / "data")
        wanted = dotted(parse_toml(written.read_text())) | (web if file.stem == "web" else {})
        try:
            own = dotted(parse_toml(read_text(file)))
        except FileNotFoundError:
            continue
        except (ValueError, TextFileError):
            yield file, _WHOLE
            continue
        # A node takes the members from its log, so its file keeps those of its first start.
        names = (own | wanted).keys() - ({"joins", "members"} if file.stem == "node" else set())
        yield file, sorted(name for name in names if own.get(name) != wanted.get(name))


def _in_units(machine: Machine, usual: Path) -> _Found:
    for file in sorted(machine.settings.glob("*.env")):
        written = usual / "env" / file.name
        names = re.findall(r"(?m)^(\w+)=", written.read_text()) if written.exists() else []
        if file.name != REPORTER_FILE:
            yield file, sorted(machine.variables(file.name).keys() - set(names))
    for file in sorted(machine.root.glob("etc/systemd/system/quorumbook-*.d/*.conf")):
        if file.name != DROP_IN:
            yield file, _WHOLE


def _whole(machine: Machine, usual: Path) -> _Found:
    places = {one: machine.settings / one.name for one in usual.glob("markets/markets.*")}
    for name in ("caddy/Caddyfile", "prometheus/prometheus.yml"):
        places[usual / name] = machine.root / "etc" / name
    for written, file in places.items():
        if written.exists() and file.exists() and _lines(written) != _lines(file):
            yield file, _WHOLE
    file = machine.root / ALERTMANAGER_FILE
    if file.exists() and not read_exchange(machine.settings / PUBLIC_FILE).receivers:
        yield file, _WHOLE


def _lines(file: Path) -> list[bytes]:
    """Return a file without comments, and without what `join` adds to it."""
    added = rb"tls /etc/caddy/certificate.pem.*|- job_name: quorumbook-machine\n.*\n.*"
    lines = map(bytes.strip, re.sub(added, b"", file.read_bytes()).splitlines())
    kept = [line for line in lines if line and not line.startswith(b"#")]
    return sorted(kept) if file.name == "prometheus.yml" else kept  # Added jobs come first.
