"""A server, and all that `join` does there as root."""

import os
import shutil
import socket
import subprocess
import tarfile
from collections.abc import Sequence
from contextlib import closing
from importlib.resources import files
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Final

from quorumbook.client.history.database import open_database
from quorumbook.cluster.deploy.database_roles import OWNER, set_web_password
from quorumbook.cluster.launch.waiting import FixedTextError
from quorumbook.cluster.output.failure import DeploymentError

_SERVERS: Final = ("caddy", "postgresql", "prometheus")


class Machine:
    """Debian with systemd. A rehearsal has another root, and replaces the methods."""

    def __init__(self, root: Path = Path("/")) -> None:
        self.root: Final = root
        self.settings: Final = root / "etc/quorumbook"
        self.data: Final = root / "var/lib/quorumbook"
        self.signer_key: Final = root / "var/lib/quorumbook-signer/signer.key"
        self.progress: Final = root / "var/lib/quorumbook-join"
        """Only root can open it."""

    def check(self, host: str, parts: Sequence[str]) -> None:
        """Raise RefusedError unless this is that host, and it has the servers among its parts."""
        try:
            family, kind, _, _, address = socket.getaddrinfo(host, 0, type=socket.SOCK_STREAM)[0]
            with socket.socket(family, kind) as probe:
                probe.bind(address)
        except OSError:
            raise FixedTextError(
                "this invitation is for a host that is no address of this machine"
            ) from None
        wanted = (one for one in _SERVERS if one in parts)
        if missing := [one for one in wanted if not (self.root / "etc" / one).is_dir()]:
            raise FixedTextError(f"this machine needs: apt install {' '.join(missing)}")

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

    def database(self) -> str:
        """Return the address at which the database's owner logs in."""
        return OWNER

    def admit_web(self, verifier: str) -> None:
        """Make the database accept the password of the web processes."""
        with closing(open_database(self.database(), create=False)) as owner:
            set_web_password(owner, verifier)

    def start(self, units: Sequence[str]) -> None:
        """Start units, now and after each boot. Some may run already."""
        _run(["systemctl", "enable", "--now", *units])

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


def _run(words: list[str], given: IO[bytes] | None = None) -> None:
    # Without the person's variables: they have the passphrase, and may point psql elsewhere.
    variables = {"PATH": os.environ.get("PATH", os.defpath) + ":/usr/sbin:/sbin"}
    code = subprocess.call(words, stdin=given, stdout=subprocess.DEVNULL, env=variables, umask=0o22)
    if code:
        raise DeploymentError(f"`{' '.join(words)}` has failed. Remove the cause, and join again")
