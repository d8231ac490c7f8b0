"""The files outside the data folder that this release needs on a server, and their installation."""

import re
from collections.abc import Callable, Iterator
from importlib.resources import files
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.system.alert_rules import updated_rules
from quorumbook.cluster.operations.machines import server_settings
from quorumbook.cluster.operations.machines.local_server import LocalServer
from quorumbook.cluster.operations.machines.plan import proxy_files
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.placement import PROMETHEUS_PORT
from quorumbook.cluster.operations.releases.services import has_systemd, systemctl
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.durable_files import write_whole

CADDY: Final = "caddy"
PROMETHEUS: Final = "prometheus"
CADDYFILE: Final = "etc/caddy/Caddyfile"
GENERATED_CADDYFILE: Final = f"{CADDYFILE}.quorumbook"
"""The release's version. If the Caddyfile differs from it, somebody has edited that."""
JOBS_FILE: Final = "etc/prometheus/prometheus.yml"
_RULES: Final = "etc/prometheus/alerts.yml"
_UNITS: Final = "etc/systemd/system"
_SYSTEMD: Final = "systemd"
_POSTGRESQL: Final = "postgresql"
_AS_PACKAGED: Final = {
    CADDYFILE: re.compile(r":80 \{ root \* /usr/share/caddy file_server \}"),
    JOBS_FILE: re.compile(r"(?!.*(quorumbook|alerts\.yml)).*"),
}
"""Debian's packages may put their own versions back. These match them, without comments."""
_ALONE: Final = 'ARGS="--cluster.listen-address= --web.listen-address=127.0.0.1:9093"'
"""By default, Alertmanager needs a private address to start, and lets anybody silence alerts."""
_PROGRAMS_RULE: Final = "hostssl quorumbook quorumbook,+quorumbook_programs all scram-sha-256\n"
_OWNERS_RULE: Final = "local all quorumbook peer map=quorumbook\n"
_OWNERS_NAME: Final = "quorumbook root quorumbook\n"
"""All three are as in install.sh."""


class Setting(NamedTuple):
    """What a file must contain."""

    path: Path
    text: str
    reader: str = ""
    """The unit that must read it again after a change."""
    mode: int = 0o644
    owner: tuple[int, int] | None = None
    server: LocalServer | None = None
    """For a file in PostgreSQL's folder, which is written with its user's rights."""

    @property
    def is_old(self) -> bool:
        """Whether the file is missing or different."""
        return _text(self.path) != self.text

    def write(self) -> None:
        """Replace the file. Raises OSError."""
        if self.server:
            self.server.write(self.path, self.text, self.mode)
            return
        for folder in (one for one in reversed(self.path.parents) if not one.exists()):
            folder.mkdir()
            folder.chmod(0o755)
        write_whole(self.path, self.text.encode(), self.mode, owner=self.owner)


Part = Callable[[Machine, ExchangeFile], Iterator[Setting]]
"""It raises DeploymentError or OSError, and changes nothing."""


def has_postgresql(machine: Machine, file: ExchangeFile) -> bool:
    """Return whether the exchange uses this machine's own PostgreSQL."""
    return machine.host in file.hosts.databases and not file.hosts.database_url


def _of_the_system(machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
    units, hosts = machine.root / _UNITS, file.hosts
    if not has_systemd(machine.root):
        return
    for name, text in shipped_units().items():
        if not (units / name).exists():  # `upgrade` replaces the others, unless they were edited.
            yield Setting(units / name, text, _SYSTEMD)
    servers = ["chrony", *[CADDY] * (machine.host == hosts.proxy)]
    servers += [PROMETHEUS, ALERTMANAGER] * (machine.host == hosts.prometheus)
    for name in servers:
        yield Setting(units / f"{name}.service.d/quorumbook.conf", _shipped("restart"), _SYSTEMD)
    if has_postgresql(machine, file):
        text = _shipped("postgresql-unit").replace("@HOST@", machine.host)
        yield Setting(units / "postgresql@.service.d/quorumbook.conf", text, _SYSTEMD)
    yield Setting(machine.root / "etc/needrestart/conf.d/quorumbook.conf", _shipped("needrestart"))
    # apt reads its files in the order of their names, and the last value counts.
    last = machine.root / "etc/apt/apt.conf.d/zz-quorumbook"
    yield Setting(last, _shipped("unattended-upgrades"))


def shipped_units() -> dict[str, str]:
    """Return this release's unit files by name."""
    found = (files("quorumbook.config") / "deployment").iterdir()
    return {one.name: one.read_text() for one in found if one.name.startswith("quorumbook-")}


def _shipped(name: str) -> str:
    return (files("quorumbook.config") / "deployment" / f"{name}.conf").read_text()


def _of_the_proxy(machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
    path, last = machine.root / CADDYFILE, machine.root / GENERATED_CADDYFILE
    if machine.host != file.hosts.proxy or not path.parent.exists():
        return
    own, certificate = _surviving(machine, CADDYFILE), server_settings.CERTIFICATE
    has_certificate = certificate in own if own else (machine.root / certificate[1:]).exists()
    generated = proxy_files(file, has_certificate=has_certificate)
    wanted, addresses = generated[path.name], generated[server_settings.WEB_PROCESSES]
    if own not in {"", _text(last)}:
        wanted = own
    yield Setting(path.with_name(server_settings.WEB_PROCESSES), addresses, CADDY)
    yield Setting(path, wanted, CADDY, *readable_by(machine, CADDY))
    yield Setting(last, generated[path.name])


def readable_by(machine: Machine, name: str) -> tuple[int, tuple[int, int] | None]:
    """Return the mode and owner of a server's file, which may contain a secret."""
    groups = _text(machine.root / "etc/group")
    found = re.search(rf"(?m)^{name}:[^:]*:(\d+):", groups)
    return (0o640, (0, int(found[1]))) if found else (0o644, None)


def _of_prometheus(machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
    path = machine.root / JOBS_FILE
    if machine.host != file.hosts.prometheus or not path.parent.exists():
        return
    yield from server_options(machine)
    if not (text := _surviving(machine, JOBS_FILE)):
        raise DeploymentError(
            f"{path} is not the exchange's. If a package has replaced it, copy {path}.dpkg-old back"
        )
    if "quorumbook-alertmanager" not in text:
        raise DeploymentError(f"in {path}, add the job quorumbook-alertmanager with 127.0.0.1:9093")
    yield Setting(path, text, PROMETHEUS, *readable_by(machine, PROMETHEUS))


def server_options(machine: Machine) -> Iterator[Setting]:
    """Yield the options of Alertmanager and Prometheus. An administrator's own ones stay."""
    options = {ALERTMANAGER: _ALONE}
    if machine.host == LOCAL_HOST:  # By default, it would answer at a public address too.
        options[PROMETHEUS] = f'ARGS="--web.listen-address={LOCAL_HOST}:{PROMETHEUS_PORT}"'
    for name, line in options.items():
        if text := _text(path := machine.root / "etc/default" / name):
            yield Setting(path, re.sub(r'(?m)^ARGS=""$', line, text), name)


def _of_the_rules(machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
    path = machine.root / _RULES
    if machine.host == file.hosts.prometheus and path.parent.exists():
        released = Releases(machine.root).folder.glob("*/config/monitoring/alerts.yml")
        text = updated_rules(installed := _text(path), map(_text, released))
        if installed and text != installed:
            yield Setting(path.with_name(f"{path.name}.before"), installed)
        yield Setting(path, text, PROMETHEUS)


def _of_postgresql(machine: Machine, file: ExchangeFile) -> Iterator[Setting]:
    """Yield what lets the programs in. pg_upgradecluster does not copy conf.d."""
    if not has_postgresql(machine, file) or not (server := machine.postgresql()):
        return
    own = server.settings / "conf.d/quorumbook.conf"
    if not own.exists():  # The tuning completes it, and restarts the server.
        yield Setting(own, server_settings.listening_at(machine.host), server=server)
    for name, first, last in (("hba", _OWNERS_RULE, _PROGRAMS_RULE), ("ident", "", _OWNERS_NAME)):
        text = server.read(path := server.settings / f"pg_{name}.conf").decode()
        if "quorumbook" not in text:  # Otherwise an administrator may have narrowed the rules.
            yield Setting(path, first + text + last, _POSTGRESQL, 0o640, server=server)


PARTS: Final[dict[str, Part]] = {
    "system": _of_the_system,
    "proxy": _of_the_proxy,
    "prometheus": _of_prometheus,
    "rules": _of_the_rules,
    "postgresql": _of_postgresql,
}
"""By the names of the steps of `machine sync`."""


def install(machine: Machine, file: ExchangeFile, part: Part) -> list[Path]:
    """Write the old files of a part, and return them. `restart_readers` must follow."""
    written = []
    for setting in (one for one in part(machine, file) if one.is_old):
        if setting.reader:  # First, so that an interrupted run is finished by the next.
            write_whole(machine.progress / f"{setting.reader}.unread", b"")
        setting.write()
        written.append(setting.path)
    return written


def unread(machine: Machine) -> list[str]:
    """Return the units that have not read their new files yet, systemd first."""
    names = (one.stem for one in machine.progress.glob("*.unread"))
    return sorted(names, key=lambda name: (name != _SYSTEMD, name))


def restart_readers(machine: Machine) -> None:
    """Let each of those read its files, unless somebody has stopped it. Raises DeploymentError."""
    failures = []
    for name in unread(machine):
        try:
            if name not in {_SYSTEMD, CADDY, _POSTGRESQL}:
                machine.restart([name], if_running=True)
            elif name == _SYSTEMD:
                systemctl("daemon-reload")
            elif has_systemd(machine.root):
                systemctl("try-reload-or-restart", name)
        except DeploymentError as error:
            failures.append(str(error))
        else:
            (machine.progress / f"{name}.unread").unlink()
    if failures:
        raise DeploymentError("; ".join(failures))


def keep_copies(machine: Machine) -> None:
    """Copy the files that a package may replace, with all that was edited in them."""
    for name in _AS_PACKAGED:
        copy = Setting(_copy_of(machine, name), _surviving(machine, name), mode=0o600)
        if copy.is_old:
            copy.write()


def _surviving(machine: Machine, name: str) -> str:
    """Return such a file, or its copy if it was replaced; "" if there is neither."""
    text = _text(machine.root / name)
    is_replaced = not text or _AS_PACKAGED[name].fullmatch(
        " ".join(re.sub("#.*", "", text).split())
    )
    return _text(_copy_of(machine, name)) if is_replaced else text


def _copy_of(machine: Machine, name: str) -> Path:
    return machine.progress / f"{Path(name).name}.last"


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8") if path.exists() else ""
