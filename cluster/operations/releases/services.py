"""The systemd services of one machine, and whether they are ready."""

import re
import subprocess
from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import NODE, PROGRAMS, SETTLER, WEB, ProgramKind
from quorumbook.cluster.operations.machines.units import unit_name
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    LOCAL_HOST,
    SETTLER_PORT,
    Deployment,
)
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Endpoint
from quorumbook.config.loading import read
from quorumbook.config.outgoing.blocking import fetch_internal

NOT_READY: Final = "is not ready"
"""Begins the reason of a program that answers its health check."""
_UNIT_FILES: Final = "config/deployment"
_KINDS: Final = {unit_name(kind): kind for kind in PROGRAMS}


def program_of(unit: str) -> tuple[ProgramKind | None, int]:
    """Return the program of a unit such as quorumbook-node@2, and its number."""
    name, at, number = unit.partition("@")
    return _KINDS.get(name + at), int(number) if number.isdecimal() else 1


def numbers_of(kind: ProgramKind, units: Iterable[str]) -> list[int]:
    """Return the numbers of one program's units."""
    return [number for found, number in map(program_of, units) if found is kind]


def why_unready(address: Endpoint, path: str = "/readyz") -> str:
    """Return why a health check fails, or ""."""
    try:
        answer = fetch_internal(address.host, address.port, path, TIMEOUT_SECONDS)
    except OSError:
        return f"does not answer at {address}"
    output = " ".join(answer.content[:200].decode(errors="replace").split())
    return "" if answer.status == 200 else f"{NOT_READY} ({output})"


def has_systemd(root: Path) -> bool:
    """Return whether systemd runs the machine at `root`. A rehearsal's is only a folder."""
    return (root / "run/systemd/system").exists()


def systemctl(*words: str) -> str:
    """Run systemctl, and return its output. Raises DeploymentError."""
    command = ["systemctl", *words]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise DeploymentError(f"`{' '.join(command)}` has failed: {done.stderr.strip()}")
    return done.stdout


class Services:
    """Methods raise DeploymentError if systemctl fails."""

    def __init__(self, root: Path, deployment: Deployment) -> None:
        self._root = root
        self._units = root / "etc/systemd/system"
        self._settings = root / "etc/quorumbook"
        self._deployment = deployment

    def systemctl(self, *words: str) -> str:
        """Run systemctl, and return its output."""
        return systemctl(*words)

    def has_sync(self) -> bool:
        """Return whether this is a server on which a timer runs `machine sync`."""
        return has_systemd(self._root) and (self._root / "var/lib/quorumbook-machine").exists()

    def active(self, *, with_failed: bool = False) -> dict[str, bool]:
        """Return the units that systemd keeps running, and whether each has a process now."""
        states = {"active", "activating", *["failed"] * with_failed}
        listed = self.systemctl("list-units", "--plain", "--no-legend", "quorumbook-*.service")
        found = {}
        for name, _, state, detail, *_ in map(str.split, listed.splitlines()):
            unit = name.removesuffix(".service")
            if program_of(unit)[0] and state in states:
                found[unit] = detail == "running"
        return found

    def planned(self) -> list[str]:
        """Return the units that the machine was installed with."""
        return [one for one in (self._settings / "units").read_text().split() if program_of(one)[0]]

    def unready(self, units: Collection[str]) -> dict[str, str]:
        """Return those that are not ready, each with the reason."""
        active = self.active()
        found = {one: self.health(one) if active.get(one) else "has ended" for one in units}
        return {unit: reason for unit, reason in found.items() if reason}

    def health(self, unit: str) -> str:
        """Return why a running unit's health check fails; "" also if it has none."""
        kind, number = program_of(unit)
        if kind is None or kind.port is None:
            return ""
        return why_unready(self._address(kind, number), kind.health)

    def _address(self, kind: ProgramKind, number: int) -> Endpoint:
        deployment, folder = self._deployment, kind.folder.format(n=number)
        if kind is NODE:
            return deployment.member(number).http
        if kind is SETTLER:
            return settler_address(deployment, number)
        port = kind.unit_port.replace("%i", str(number)) or kind.port_of(DEFAULT_BASE_PORT)
        text = f"{LOCAL_HOST}:{port}"
        file = self._settings / f"{folder if kind.port_step else kind.name}.env"
        if kind is WEB:
            text = str(read(deployment.root / folder / "web.toml").get("listen", text))
        elif file.exists():
            text = [text, *re.findall(r"(?m)^METRICS=[\"']?(\S*:\d+)", file.read_text())][-1]
        host, _, port = text.rpartition(":")
        return Endpoint(host.strip("[]") or LOCAL_HOST, int(port))

    def require_link(self, units: Collection[str]) -> None:
        """Raise DeploymentError if a unit was edited to run a program that no upgrade replaces."""
        for unit in units:
            names = [f"{one}.service" for one in ("".join(unit.partition("@")[:2]), unit)]
            patterns = (*names, *(f"{name}.d/*.conf" for name in names))
            for file in (file for one in patterns for file in self._units.glob(one)):
                if re.search(r"(?m)^ExecStart=(?!.*/opt/quorumbook/).*\S", file.read_text()):
                    raise DeploymentError(f"{file} must start a program in /opt/quorumbook/.venv")

    def write_units(self, release: Path, others: Collection[Path]) -> list[Path]:
        """Install a release's unit files. Keep and return those that somebody has edited."""
        kept = []
        for file in sorted((release / _UNIT_FILES).glob("quorumbook-*")):
            target, content = self._units / file.name, file.read_bytes()
            if target.exists():
                if (found := target.read_bytes()) == content:
                    continue
                known = (one / _UNIT_FILES / file.name for one in others)
                if not any(one.exists() and one.read_bytes() == found for one in known):
                    kept.append(target)
                    continue
            replace(target, content)
            target.chmod(0o644)
        return kept


def settler_address(deployment: Deployment, number: int) -> Endpoint:
    """Return where a node's settler has its health check."""
    member = deployment.member(number)
    return Endpoint(member.host, member.client_port + SETTLER_PORT)
