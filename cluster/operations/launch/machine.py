"""A server, and all that `join` and its timers do there as root."""

import json
import os
import shutil
import socket
import stat
import subprocess
import sys
import tarfile
from collections.abc import Sequence
from contextlib import AbstractContextManager, closing
from importlib.resources import files
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Final

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.deploy.programs import NODE
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import (
    OWNER,
    set_web_password,
    with_password,
)
from quorumbook.cluster.operations.machines.local_server import LocalServer, find_server
from quorumbook.cluster.operations.machines.server_settings import translation_unit
from quorumbook.cluster.operations.machines.users import acting_as
from quorumbook.cluster.operations.public_file.change_plans import program_in
from quorumbook.cluster.operations.public_file.exchange_file import FILE, Hosts, read_exchange
from quorumbook.cluster.operations.public_file.file_checks import BACKUPS_FOLDER
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.local.settings_files import read_values
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.durable_files import write_whole
from quorumbook.node.python_version import why_python_leaks

HOST: Final = "host"
KEPT: Final = "secrets.json"
"""See `kept_secrets`."""
ALERTMANAGER: Final = "prometheus-alertmanager"
_SERVERS: Final = {
    **{name: f"etc/{name}" for name in ("caddy", "postgresql", "prometheus")},
    "postgresql-client": "usr/bin/pg_dump",
    ALERTMANAGER: f"etc/default/{ALERTMANAGER}",
}
"""Debian's packages, each with a path that it installs."""


class Machine:
    """Debian with systemd. A rehearsal has another root, and replaces the methods."""

    own_settings: tuple[str, ...] = ()
    """The starts of the names of settings that this class changes itself."""

    def __init__(self, root: Path = Path("/")) -> None:
        self.root: Final = root
        self.settings: Final = root / "etc/quorumbook"
        self.data: Final = root / "var/lib/quorumbook"
        self.signer_key: Final = root / "var/lib/quorumbook-signer/signer.key"
        self.progress: Final = root / "var/lib/quorumbook-join"
        """Only root can open it."""
        self.reported: Final = root / "var/lib/quorumbook-machine"
        """What the reporter serves. Root writes it, and everybody can read it."""

    @property
    def host(self) -> str:
        """Its name in the public file, once it has joined."""
        return (self.settings / HOST).read_text()

    @property
    def units(self) -> list[str]:
        """The units of its programs."""
        return (self.settings / "units").read_text().split()

    def variables(self, name: str) -> dict[str, str]:
        """Return the variables in one of the units' files; none if it is missing."""
        values = read_values(self.settings / name)
        return {key: value.strip().strip("\"'") for key, value in values.items()}

    def as_programs_user(self) -> AbstractContextManager[None]:
        """Give up root's rights for a block. Programs can plant links in the data folder."""
        return acting_as(self.data.stat())

    def take_public_address(self, address: str, base_port: int) -> None:
        """Let programs listen on an address that the cloud translates to this machine's."""
        if not all(shutil.which(one, path=_path()) for one in ("ip", "nft")):
            raise FixedTextError("this machine needs: apt install iproute2 nftables")
        unit = self.root / "etc/systemd/system/quorumbook-address.service"
        write_whole(unit, translation_unit(address, base_port).encode(), 0o644)
        _run(["systemctl", "enable", unit.name])
        self.restart([unit.name])

    def check(self, host: str, parts: Sequence[str]) -> None:
        """Raise RefusedError unless this is that host, and it has the servers among its parts."""
        try:
            family, kind, _, _, address = socket.getaddrinfo(host, 0, type=socket.SOCK_STREAM)[0]
            with socket.socket(family, kind) as probe:
                probe.bind(address)
        except OSError:
            raise FixedTextError(
                "this invitation is for a host that is no address of this machine. If your cloud "
                "translates a public address to it, add --public-address"
            ) from None
        wanted = (one for one in _SERVERS if one in parts)
        if missing := [one for one in wanted if not (self.root / _SERVERS[one]).exists()]:
            raise FixedTextError(f"this machine needs: apt install {' '.join(missing)}")
        self.check_python(Path(sys.base_prefix))
        if NODE.name in map(program_in, parts) and (reason := why_python_leaks()):
            raise FixedTextError(reason)

    def check_python(self, folder: Path) -> None:
        """Raise RefusedError if the programs' users could not run the Python in a folder."""
        inside = folder.resolve().relative_to("/")
        for one in (self.root / part for part in (inside, *inside.parents[:-1])):
            if one.exists() and not one.stat().st_mode & stat.S_IXOTH:
                raise FixedTextError(
                    "this machine's Python is in a private folder, where the programs cannot run "
                    "it: see docs/operate/install.md#python-on-a-server"
                )

    def install(self, folder: Path) -> None:
        """Put the files of a machine's folder in place, and start its servers."""
        with TemporaryFile(dir=folder.parent) as packed:
            with tarfile.open(fileobj=packed, mode="w") as archive:
                archive.add(folder, ".")
            packed.seek(0)
            _run(["sh", str(files("quorumbook.config") / "deployment" / "install.sh")], packed)

    def own(self, path: Path, user: str) -> None:
        """Give a folder and its files to a program's user."""
        _run(["chown", "-hR", f"{user}:", str(path)])

    def offer_folder(self, store: str) -> None:
        """Let the programs keep backups in a folder. Root writes beside it, so they get no more."""
        if (folder := Path(store)).is_relative_to(BACKUPS_FOLDER):
            make_folder(folder)
            for parent in folder.parents[: -len(Path(BACKUPS_FOLDER).parents)]:
                parent.chmod(0o755)
            self.own(folder, "quorumbook")

    def database(self) -> str:
        """Return the address at which the database's owner logs in."""
        file = self.settings / FILE
        if file.exists() and (url := read_exchange(file).hosts.database_url):
            kept = json.loads((self.progress / KEPT).read_bytes())
            return with_password(url, kept.get("owner_password", ""))
        return OWNER

    def postgresql(self) -> LocalServer | None:
        """Return the server of Debian's package, if the machine has one."""
        return find_server(self.root)

    def has_primary(self, hosts: Hosts) -> bool:
        """Return whether the jobs that need the database's owner belong on this machine now."""
        if not hosts.standby or self.host not in hosts.databases:
            return self.host == hosts.database
        server = self.postgresql()
        return bool(
            server and server.permit.exists() and server.data.exists() and not server.is_standby
        )

    def admit_web(self, verifier: str) -> None:
        """Make the database accept the password of the web processes."""
        with closing(open_database(self.database(), create=False)) as owner:
            set_web_password(owner, verifier)

    def start(self, units: Sequence[str]) -> None:
        """Start units, now and after each boot. Some may run already."""
        _run(["systemctl", "enable", "--now", *units])

    def begin(self, unit: str) -> None:
        """Start a job that a timer would, and do not wait for its end."""
        _run(["systemctl", "start", "--no-block", unit])

    def stop(self, units: Sequence[str]) -> None:
        """Stop units, now and after each boot. Some may be stopped already."""
        _run(["systemctl", "disable", "--now", *units])

    def restart(self, units: Sequence[str], *, if_running: bool = False) -> None:
        """Restart units. `if_running` leaves out those that somebody has stopped."""
        _run(["systemctl", "try-restart" if if_running else "restart", *units])

    def data_entries(self) -> list[Path]:
        """Return what the data folder has."""
        return [one for one in self.data.glob("*") if one.name != "lost+found"]

    def remove_unfinished(self) -> None:
        """Delete what an interrupted installation has left in the data folder."""
        if any(self.data.glob("node-*/node.lock")):
            raise FixedTextError(f"a node has run in {self.data}, so nothing there is replaced")
        for entry in self.data_entries():
            if entry.is_dir() and not entry.is_symlink():
                shutil.rmtree(entry)
            else:
                entry.unlink()


def _path() -> str:
    return os.environ.get("PATH", os.defpath) + ":/usr/sbin:/sbin"


def _run(words: list[str], given: IO[bytes] | None = None) -> None:
    # Without the person's variables: they have the passphrase, and may point psql elsewhere.
    variables = {"PATH": _path()}
    code = subprocess.call(words, stdin=given, stdout=subprocess.DEVNULL, env=variables, umask=0o22)
    if code:
        raise DeploymentError(f"`{' '.join(words)}` has failed. Remove the cause, and try again")
