"""A network without a way out, whose machines are namespaces. It needs root.

A machine sees this computer's programs and the project, read-only, and nothing else of it. Its
users exist only in its own /etc/passwd.
"""

import ctypes
import json
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryFile
from typing import Any, Final

import pytest

from tests.support.namespaces import systemd
from tests.support.namespaces.console import SOCKETS, run_as_root
from tests.support.namespaces.sandbox import confined
from tests.support.paths import ROOT

Mount = tuple[str, str, bool]
"""A folder of this computer, its path on a machine, and whether the machine may write to it."""

_HERE: Final = Path(__file__).parent
_NEW_NETWORK: Final = 0x4000_0000
_PATH: Final = f"/run/bin:{Path(sys.executable).parent}:/usr/sbin:/usr/bin:/sbin:/bin"
_ALONE: Final = "setpriv --pdeathsig KILL unshare --net --mount --ipc --uts --pid --kill-child"
_SYSTEM: Final = ("bin", "sbin", "lib", "lib64", "usr")
_SETTINGS: Final = (
    "alternatives",
    "ld.so.cache",
    "postgresql-common",
    "ssl/openssl.cnf",
    "ssl/certs/ca-certificates.crt",
)
_libc: Final = ctypes.CDLL(None, use_errno=True)


class Machine:
    """A running machine."""

    def __init__(self, address: str, socket: str, settings: dict[str, Any]) -> None:
        """Take the socket for commands, and the settings of its first process."""
        self.root = Path(settings["root"])
        self._address, self._socket, self._settings = address, socket, settings
        self._process: subprocess.Popen[bytes] | None = None
        self.cgroup: Path | None = None
        self._running = ExitStack()
        """Ends a machine with systemd."""

    def switch_on(self, cgroup: Path | None) -> None:
        """Start it from its disk. With a new cgroup, it boots systemd."""
        self.cgroup, address = cgroup, self._address
        settings = json.dumps({**self._settings, "cgroup": str(cgroup or "")})
        with (self.root / "var/log/console").open("ab") as console:
            self._process = process = subprocess.Popen(
                [*_ALONE.split(), sys.executable, "-IS", str(_HERE / "first_process.py"), settings],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=console,
                start_new_session=True,  # Ctrl-C must not end it before its logs are saved.
            )
        if cgroup:
            self._running.callback((cgroup / "cgroup.kill").write_text, "1")
        assert process.stdout is not None
        assert process.stdout.readline() == b"ready\n"
        # A new machine at an old address has the same hardware address, which others remember.
        mac = "02:00:" + ":".join(f"{int(part):02x}" for part in address.split("."))
        _ip(
            f"link add name port{process.pid} type veth "
            f"peer name eth0 address {mac} netns {process.pid}",
            f"link set port{process.pid} master switch up",
        )
        self.run(f"ip address add {address}/24 dev eth0; ip link set eth0 up; ip link set lo up")
        if cgroup:
            self.run(systemd.AWAIT_BOOT)
            self._running.callback(self.run, systemd.SAVE_JOURNAL)

    def disconnect(self) -> None:
        """Take it off the network, so that others do not learn that its connections end."""
        assert self._process is not None
        _ip(f"link delete port{self._process.pid}")

    def switch_off(self) -> None:
        """Kill all its processes at once, and keep its disk."""
        self._running.close()
        if self._process is not None:
            self._process.communicate()
            self._process = None
            Path(self._socket).unlink(missing_ok=True)

    def run(self, script: str, user: str = "root") -> str:
        """Run a script of bash that must succeed, and return its standard output."""
        command = f"bash -euo pipefail -c {shlex.quote(script)}"
        if user != "root":
            as_user = f"setpriv --reuid {user} --regid {user} --clear-groups"
            command = f"cd ~{user} && HOME=$PWD {as_user} {command}"
        with TemporaryFile() as nothing, TemporaryFile() as output, TemporaryFile() as errors:
            files = [nothing.fileno(), output.fileno(), errors.fileno()]
            code = run_as_root(self._socket, command, files)
            output.seek(0)
            errors.seek(0)
            text = output.read().decode()
            assert code == 0, f"exit code {code}\n{text}\n{errors.read().decode()}"
        return text

    def lose_power(self) -> None:
        """Kill all its processes at once. Only mounted folders keep their files."""
        self.destroy()

    def destroy(self) -> None:
        """Kill all its processes, and delete its files."""
        self.switch_off()
        if self.root.exists():
            of_nodes = self.root.glob("var/lib/quorumbook/node-*/**/node.jsonl")
            for log in sorted([*self.root.glob("var/log/*"), *of_nodes]):
                if log.is_file():  # pytest shows this if the test fails.
                    lines = log.read_text().splitlines()[-12:]
                    sys.stdout.write("\n".join([f"--- {self.root.name}: {log.name}", *lines, ""]))
            shutil.rmtree(self.root)


class Network:
    """Starts machines. The thread that has created it is a host in it, too."""

    def __init__(self, folder: Path, ending: ExitStack, programs: Sequence[str]) -> None:
        """Keep all files in `folder`. Machines get the `programs`, wherever they are here."""
        self.names: dict[str, str] = {}
        """Addresses by name, for the machines that start from now on."""
        self.mounts: list[Mount] = []
        """More folders for the machines that start from now on."""
        self._folder = folder
        self._ending = ending
        self._count = 0
        for name in ("bin", "sockets"):
            (folder / name).mkdir(parents=True)
            (folder / name).chmod(0o755)
        systemctl = folder / "bin" / "systemctl"
        systemctl.write_text(f"#!{sys.executable} -IS\n{(_HERE / 'systemctl.py').read_text()}")
        systemctl.chmod(0o755)
        sandbox = folder / "bin" / "confined"
        trace = "/tmp/forbidden-calls-$$"  # noqa: S108 - each machine has its own
        words = shlex.join(confined([], "TRACE")).replace("TRACE", trace)
        sandbox.write_text(f'#!/bin/sh\nexec {words} "$@"\n')
        sandbox.chmod(0o755)
        for name in programs:
            if not shutil.which(name, path=_PATH):
                shutil.copy(str(shutil.which(name)), folder / "bin")
        # The path of a socket has at most 107 bytes.
        self._sockets = os.open(folder / "sockets", os.O_PATH)
        ending.callback(os.close, self._sockets)

    def start(
        self,
        address: str,
        users: Mapping[str, int],
        mounts: Sequence[Mount] = (),
        *,
        has_systemd: bool = False,
    ) -> Machine:
        """Start a machine with empty disks. Each user has the home folder /var/lib/NAME.

        Without systemd, a script stands in for `systemctl`.
        """
        self._count += 1
        root = self._folder / f"{address}-{self._count}"
        settings: dict[str, Any] = {
            "root": str(root),
            "mounts": [*self._install(root, users), *self.mounts, *mounts],
            "socket": f"{SOCKETS}/{address}",
            "path": _PATH,
        }
        if has_systemd:
            settings["mounts"] = [*settings["mounts"], *systemd.install(root)]
            settings["path"] = _PATH.removeprefix("/run/bin:")
        machine = Machine(address, f"/proc/self/fd/{self._sockets}/{address}", settings)
        self.boot(machine, has_systemd=has_systemd)
        return machine

    def boot(self, machine: Machine, *, has_systemd: bool = True) -> None:
        """Switch a machine on, until the network ends."""
        cgroup = self._ending.enter_context(systemd.own_cgroup()) if has_systemd else None
        self._ending.callback(machine.destroy)
        machine.switch_on(cgroup)

    def _install(self, root: Path, users: Mapping[str, int]) -> list[Mount]:
        """Write the files of a new machine, and return what it mounts."""
        for name in (
            "etc/ssl/certs",
            "etc/systemd/system",
            "opt",
            "proc",
            "tmp",
            "var/lib",
            "var/log",
        ):
            (root / name).mkdir(parents=True)
        (root / "tmp").chmod(0o1777)
        (root / "var" / "run").symlink_to("/run")
        (root / "opt" / "quorumbook").symlink_to(ROOT)
        etc = root / "etc"
        for name in _SETTINGS:
            if Path("/etc", name).is_dir():
                shutil.copytree(Path("/etc", name), etc / name, symlinks=True)
            elif Path("/etc", name).exists():
                shutil.copy(Path("/etc", name), etc / name)
        everybody = {"root": 0, **users}.items()
        accounts = (f"{name}:x:{uid}:{uid}::/var/lib/{name}:/bin/sh\n" for name, uid in everybody)
        (etc / "passwd").write_text("".join(accounts))
        (etc / "group").write_text("".join(f"{name}:x:{uid}:\n" for name, uid in everybody))
        hosts = {"localhost": "127.0.0.1", **self.names}.items()
        (etc / "hosts").write_text("".join(f"{address} {name}\n" for name, address in hosts))
        (etc / "nsswitch.conf").write_text("passwd: files\ngroup: files\nhosts: files\n")
        for name, uid in users.items():
            (root / "var" / "lib" / name).mkdir()
            os.chown(root / "var" / "lib" / name, uid, uid)
        shared = {ROOT, Path(sys.prefix), Path(sys.base_prefix)}
        shared |= {Path(one) for one in sys.path if one.endswith("site-packages")}
        for name in _SYSTEM:
            if Path("/", name).is_symlink():
                (root / name).symlink_to(Path("/", name).readlink())
            else:
                shared.add(Path("/", name))
        return [
            *((str(path), str(path), False) for path in sorted(shared) if path.exists()),
            (str(self._folder / "bin"), "/run/bin", False),
            (str(self._folder / "sockets"), SOCKETS, True),
        ]


@contextmanager
def isolated_network(folder: Path, own_address: str, programs: Sequence[str]) -> Iterator[Network]:
    """Move this thread into a new network of 256 addresses. Skip the test if that is impossible."""
    for name in ("ip", "unshare", "setpriv", "systemd-analyze", *programs):
        if not shutil.which(name) and not shutil.which(name, path=_PATH):
            pytest.skip(f"{name} is not installed")
    with ExitStack() as ending:
        before = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        ending.callback(os.close, before)
        ending.callback(os.umask, os.umask(0o022))
        if os.geteuid() != 0 or _libc.unshare(_NEW_NETWORK):
            pytest.skip("network namespaces need root")
        ending.callback(_libc.setns, before, _NEW_NETWORK)
        _ip(
            "link set lo up",
            "link add name switch address 02:00:00:00:00:01 type bridge",
            f"address add {own_address}/24 dev switch",
            "link set switch up",
        )
        yield Network(folder, ending, programs)


def _ip(*commands: str) -> None:
    program = str(shutil.which("ip", path=_PATH))
    subprocess.run([program, "-batch", "-"], input="\n".join(commands), text=True, check=True)
