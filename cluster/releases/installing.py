"""Packs and installs a release. It imports nothing of ours, because it also installs the first.

python3 -I CHECKOUT/cluster/releases/installing.py
python3 -I /opt/quorumbook/cluster/releases/installing.py   after the system's Python has changed

/opt/quorumbook-releases/HASH/   a release; it is complete once it has release.json
/opt/quorumbook                  the link to the one that runs
"""

import argparse
import fcntl
import hashlib
import io
import json
import os
import shutil
import subprocess
import sys
import tarfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

RECEIPT: Final = "release.json"
_PACKAGES: Final = ("client", "cluster", "config", "contracts", "node", "quorumbook")
_PASSED_ON: Final = ("PATH", "HOME", "TMPDIR", "PIP_", "SSL_CERT_", "REQUESTS_", "QUORUMBOOK_PURE")
_SAME_ARCHIVE: Final = "tar.umask=022 core.autocrlf=false core.eol=lf core.attributesFile="
_LAST_LINES: Final = 8
_REBUILDING: Final = "rebuilding"
"""A file in a release whose environment is being built again, or whose rebuild was interrupted."""
_FIND_PACKAGES: Final = "import os, sysconfig; os.listdir(sysconfig.get_path('purelib'))"
_PROFILE: Final = """\
# The folder of Quorumbook's commands: a server's, or else an operator's own.
if [ -e /etc/quorumbook/units ]; then
  export QUORUMBOOK_DATA="${QUORUMBOOK_DATA:-/var/lib/quorumbook}"
else
  export QUORUMBOOK_DATA="${QUORUMBOOK_DATA:-$HOME/exchange}"
fi
"""


class InstallError(OSError):
    """A release was not packed or installed. What runs is unchanged."""


def pack(checkout: Path) -> bytes:
    """Return the release of a checkout's commit. Everybody gets the same bytes."""

    def git(*words: str) -> bytes:
        settings = [word for one in _SAME_ARCHIVE.split() for word in ("-c", one)]
        command = ["git", "-C", str(checkout), *settings, *words]
        done = subprocess.run(command, capture_output=True, check=False)
        if done.returncode:
            raise InstallError(f"{checkout}: {done.stderr.decode(errors='replace').strip()}")
        return done.stdout

    if not (checkout / "config/requirements/server.txt").is_file():
        raise InstallError(f"{checkout} is no checkout of Quorumbook")
    if git("status", "--porcelain", "--untracked-files=no"):
        raise InstallError(f"{checkout} has changes that are not committed")
    return git("archive", "--format=tar", "HEAD")


def hash_of(archive: bytes) -> str:
    """Return the name of a release."""
    return hashlib.sha256(archive).hexdigest()


def commit_of(archive: bytes) -> str:
    """Return the commit that git has noted in a release. Raises tarfile.TarError."""
    with tarfile.open(fileobj=io.BytesIO(archive), mode="r:") as opened:
        return dict(opened.pax_headers or {}).get("comment", "unknown")


class Releases:
    """The releases on one machine."""

    def __init__(self, root: Path = Path("/")) -> None:
        self.root: Final = root.resolve()
        self.folder: Final = (self.root / "opt/quorumbook-releases").resolve()
        self.link: Final = self.root / "opt/quorumbook"
        self._locks: tuple[int, ...] = ()

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Keep other installations out, and let the programs' users read all new files."""
        if self.link.exists() and not self.link.is_symlink():
            raise InstallError(
                f"{self.link} must be a link. Run: mv {self.link} {self.link}-first && "
                f"ln -s {self.link}-first {self.link}"
            )
        mask = os.umask(0o022)
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with (self.folder / "lock").open("a") as lock:
                os.fchmod(lock.fileno(), 0o600)
                try:
                    fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                except BlockingIOError:
                    raise InstallError("another installation or upgrade still runs here") from None
                self._locks = (lock.fileno(),)
                yield
        finally:
            self._locks = ()
            os.umask(mask)

    def is_locked(self) -> bool:
        """Return whether an installation or an upgrade runs now. It needs root."""
        try:
            with (self.folder / "lock").open() as lock:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
        except FileNotFoundError:
            pass
        return False

    def install(self, archive: bytes) -> Path:
        """Build a release beside the others, unless that was done; return its folder."""
        release = hash_of(archive)
        folder = self.folder / release[:16]
        if receipt_in(folder)[0] == release:
            self.repair(folder)
            return folder
        if folder == self.link.resolve() and folder.exists():
            raise InstallError(f"{folder} is in use, and has no valid {RECEIPT}")
        shutil.rmtree(folder, ignore_errors=True)
        try:
            self._build(archive, folder)
        except BaseException:
            shutil.rmtree(folder, ignore_errors=True)  # It may have filled a node's disk.
            raise
        with (folder / RECEIPT).open("w") as receipt:
            json.dump({"release": release, "installed_ns": time.time_ns()}, receipt)
        self._run(folder, "sync", RECEIPT, ".")
        return folder

    def _build(self, archive: bytes, folder: Path) -> None:
        (folder / "quorumbook").mkdir(parents=True)
        self._run(folder, "tar", "-xf-", "--no-same-owner", "--no-same-permissions", given=archive)
        (folder / "quorumbook/commit.txt").write_text(commit_of(archive))
        self._compile(folder)

    def repair(self, folder: Path) -> None:
        """Build a release again if its Python is gone. It has absolute paths, so it stays."""
        if not (folder / _REBUILDING).exists() and _has_its_python(folder):
            return
        print(f"the Python of {folder} has changed, so it is built again", file=sys.stderr)
        (folder / _REBUILDING).touch()
        self._run(folder, "sync", ".")
        shutil.rmtree(folder / ".venv", ignore_errors=True)
        self._compile(folder)
        (folder / _REBUILDING).unlink()

    def _compile(self, folder: Path) -> None:
        self._run(folder, "make", "server")
        if os.environ.get("QUORUMBOOK_PURE") != "1" and not any(folder.glob("*__mypyc*.so")):
            raise InstallError("the engine was not compiled: install gcc and Python's headers")
        # The programs' users cannot write bytecode, and would compile at each start.
        self._run(folder, ".venv/bin/python", "-m", "compileall", "-q", *_PACKAGES)
        self._run(folder, "sync", "--file-system", ".")

    def _run(self, folder: Path, *words: str, given: bytes = b"") -> None:
        variables = {
            name: value
            for name, value in os.environ.items()
            if name.startswith(_PASSED_ON) or name.upper().endswith("_PROXY")
        }
        log, command = self.folder / "install.log", ["nice", *words]
        with log.open("wb") as output:
            done = subprocess.run(
                command,
                input=given,
                cwd=folder,
                env=variables,
                stdout=output,
                stderr=output,
                pass_fds=self._locks,  # A build that outlives a killed command keeps the lock.
                check=False,
            )
        if done.returncode:
            lines = log.read_text(errors="replace").splitlines()[-_LAST_LINES:]
            last = " ".join(" ".join(lines).split())
            raise InstallError(f"`{' '.join(words)}` has failed (see {log}): {last}")

    def switch(self, folder: Path) -> None:
        """Point the link at a release. After a power loss, it is the old or the new one."""
        _link(self.link, folder)


def _has_its_python(folder: Path) -> bool:
    """Return whether the interpreter of a release still exists, in the version of its packages."""
    command = [str(folder / ".venv/bin/python"), "-I", "-c", _FIND_PACKAGES]
    try:
        return subprocess.run(command, capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False


def receipt_in(folder: Path) -> tuple[str, int]:
    """Return the hash of a complete release and when it was installed; else "" and 0."""
    try:
        receipt = json.loads((folder / RECEIPT).read_bytes())
    except (FileNotFoundError, ValueError):
        return "", 0
    return receipt["release"], receipt["installed_ns"]


def _link(link: Path, target: Path) -> None:
    draft = link.with_name(f".{link.name}.new")
    link.parent.mkdir(parents=True, exist_ok=True)
    draft.unlink(missing_ok=True)
    draft.symlink_to(target)
    draft.replace(link)
    parent = os.open(link.parent, os.O_RDONLY)
    try:
        os.fsync(parent)
    finally:
        os.close(parent)


def install_first(checkout: Path, releases: Releases) -> str:
    """Install a checkout's release on a new machine, or repair the one in use; return its hash."""
    if checkout == releases.link.resolve() and (release := receipt_in(checkout)[0]):
        with releases.locked():
            releases.repair(checkout)
        return release
    archive = pack(checkout)
    with releases.locked():
        _refuse_another_release(releases, hash_of(archive))
        print(f"installing commit {commit_of(archive)}; this takes minutes", file=sys.stderr)
        releases.switch(releases.install(archive))
        _link(releases.root / "usr/local/bin/quorumbook", releases.link / ".venv/bin/quorumbook")
        (releases.root / "etc/profile.d").mkdir(parents=True, exist_ok=True)
        (releases.root / "etc/profile.d/quorumbook.sh").write_text(_PROFILE)
    return hash_of(archive)


def _refuse_another_release(releases: Releases, release: str) -> None:
    """Raise InstallError on an exchange's server, where only a quorum may change the release."""
    root, commit = releases.root, releases.link / "quorumbook/commit.txt"
    has_node = any((root / "var/lib/quorumbook").glob("node-*"))
    has_joined = has_node or (root / "etc/quorumbook/units").exists()
    if has_joined and release != receipt_in(releases.link)[0]:
        name = commit.read_text() if commit.exists() else "its commit"
        raise InstallError(
            "this machine has joined an exchange: use `quorumbook upgrade RELEASE`. "
            f"To build the release in use again, check out {name}"
        )


def main() -> None:
    """Install the release of the checkout that has this file."""
    parser = argparse.ArgumentParser(description=main.__doc__)
    parser.add_argument("--root", type=Path, default="/", help="the folder that has opt/")
    releases = Releases(parser.parse_args().root)
    try:
        print(f'release = "{install_first(Path(__file__).resolve().parents[2], releases)}"')
    except OSError as error:
        sys.exit(f"Error: {error}" + "; run it as root" * isinstance(error, PermissionError))


if __name__ == "__main__":
    main()
