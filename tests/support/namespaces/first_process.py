"""The first process of a machine: it mounts the machine's files, and runs commands as sshd would.

It is started in new namespaces. When it ends, the kernel ends all other processes of the machine.
On a machine with a cgroup, it becomes systemd.
"""

import ctypes
import json
import os
import signal
import socket
import stat
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

_READ_ONLY, _REMOUNT, _BIND, _RECURSIVE = 1, 32, 4_096, 16_384
_DETACH, _NEW_CGROUP = 2, 0x0200_0000
_DEVICES = {"null": 3, "zero": 5, "full": 7, "random": 8, "urandom": 9}
_OVER_THE_KERNEL = (
    "audit_control audit_read audit_write mac_admin mac_override mknod sys_boot sys_module "
    "sys_rawio sys_time sys_tty_config syslog wake_alarm"
)
"""Capabilities that no namespace limits."""
_libc = ctypes.CDLL(None, use_errno=True)


def mount(source: str, target: Path, flags: int, kind: str = "") -> None:
    """Attach a folder or a file system. Raises OSError."""
    if _libc.mount(source.encode(), bytes(target), kind.encode(), flags, None):
        raise OSError(ctypes.get_errno(), f"cannot mount {source}", str(target))


def attach(root: Path, mounts: list[tuple[str, str, bool]]) -> None:
    """Mount these sources at their targets in `root`, writable or not."""
    for source, target, is_writable in mounts:
        place = root / target.lstrip("/")
        place.mkdir(parents=True, exist_ok=True)
        mount(source, place, _BIND | _RECURSIVE)
        if not is_writable:
            mount("", place, _BIND | _REMOUNT | _READ_ONLY)
    mount("proc", root / "proc", 0, "proc")


def enter(root: Path, mounts: list[tuple[str, str, bool]]) -> None:
    """Make `root` the root folder, with this computer's devices."""
    mount(str(root), root, _BIND)
    attach(root, [*mounts, ("/dev", "/dev", True)])
    mount("tmpfs", root / "dev" / "shm", 0, "tmpfs")
    os.chroot(root)
    os.chdir("/")


def enter_for_systemd(root: Path, mounts: list[tuple[str, str, bool]], cgroup: Path) -> None:
    """Make `root` the root folder, and leave nothing of this computer that systemd would change.

    It gets no disk, no console and no cgroup above its own. The kernel's settings are read-only.
    """
    (cgroup / "cgroup.procs").write_text("0")
    if _libc.unshare(_NEW_CGROUP):
        raise OSError(ctypes.get_errno(), "no cgroup namespace")
    mount(str(root), root, _BIND)
    for name in ("dev", "dev/shm", "run"):
        (root / name).mkdir(exist_ok=True)
        mount("tmpfs", root / name, 0, "tmpfs")
    for name in ("dev", "run"):
        (root / name).chmod(0o755)
    for name, minor in _DEVICES.items():
        os.mknod(root / "dev" / name, stat.S_IFCHR, os.makedev(1, minor))
        (root / "dev" / name).chmod(0o666)
    (root / "dev" / "ptmx").symlink_to("pts/ptmx")  # systemd mounts terminals of its own.
    attach(root, mounts)
    (root / "sys").mkdir(exist_ok=True)
    mount("sysfs", root / "sys", _READ_ONLY, "sysfs")
    mount("cgroup2", root / "sys/fs/cgroup", 0, "cgroup2")
    for settings in filter(Path.exists, (root / "proc/sys", root / "proc/sysrq-trigger")):
        mount(str(settings), settings, _BIND)
        mount("", settings, _BIND | _REMOUNT | _READ_ONLY)
    os.chdir(root)
    if _libc.pivot_root(b".", b".") or _libc.umount2(b".", _DETACH):
        raise OSError(ctypes.get_errno(), "cannot leave this computer's root folder")
    os.chdir("/")


def run(connection: socket.socket, path: str) -> None:
    """Run one command as root with the caller's input and outputs, and send its exit code."""
    with connection:
        command, descriptors, _, _ = socket.recv_fds(connection, 1 << 16, 3)
        stdin, stdout, stderr = descriptors
        words = ["/bin/sh", "-c", command.decode()]
        environment = {"PATH": path, "LANG": "C.UTF-8"}
        result = subprocess.run(
            words, stdin=stdin, stdout=stdout, stderr=stderr, env=environment, check=False
        )
        for descriptor in descriptors:
            os.close(descriptor)
        connection.send(str(result.returncode).encode())


def serve(address: str, path: str) -> None:
    """Run each command that arrives at a socket."""
    server = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    server.bind(address)
    Path(address).chmod(0o666)  # Only the machines of one test see its folder.
    server.listen()
    os.write(1, b"ready\n")
    while True:
        threading.Thread(target=run, args=(server.accept()[0], path)).start()


def boot(settings: dict[str, Any]) -> None:
    """Become systemd, which only a process outside the machine can kill."""
    enter_for_systemd(Path(settings["root"]), settings["mounts"], Path(settings["cgroup"]))
    if not os.fork():
        serve(settings["socket"], settings["path"])
    dropped = ",".join(f"-{name}" for name in _OVER_THE_KERNEL.split())
    words = ["setpriv", "--bounding-set", dropped, "/lib/systemd/systemd"]
    os.execvpe(words[0], words, {"PATH": settings["path"], "container": "test"})  # noqa: S606


def main() -> None:
    """Run until the test closes the standard input, or ends."""
    settings = json.loads(sys.argv[1])
    os.umask(0o022)
    assert os.getpid() == 1, "it needs namespaces of its own"
    if settings["cgroup"]:
        boot(settings)
    enter(Path(settings["root"]), settings["mounts"])
    if not os.fork():
        serve(settings["socket"], settings["path"])
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # Orphans leave no zombies.
    sys.stdin.read()


if __name__ == "__main__":
    main()
