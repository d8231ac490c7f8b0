"""The first process of a machine: it mounts the machine's files, and runs commands as sshd would.

It is started in new namespaces. When it ends, the kernel ends all other processes of the machine.
"""

import ctypes
import json
import os
import signal
import socket
import subprocess
import sys
import threading
from pathlib import Path

_READ_ONLY, _REMOUNT, _BIND, _RECURSIVE = 1, 32, 4_096, 16_384
_libc = ctypes.CDLL(None, use_errno=True)


def mount(source: str, target: Path, flags: int, kind: str = "") -> None:
    """Attach a folder or a file system. Raises OSError."""
    if _libc.mount(source.encode(), bytes(target), kind.encode(), flags, None):
        raise OSError(ctypes.get_errno(), f"cannot mount {source}", str(target))


def enter(root: Path, mounts: list[tuple[str, str, bool]]) -> None:
    """Make `root` the root folder, with these sources at their targets, writable or not."""
    mount(str(root), root, _BIND)
    for source, target, is_writable in mounts:
        place = root / target.lstrip("/")
        place.mkdir(parents=True, exist_ok=True)
        mount(source, place, _BIND | _RECURSIVE)
        if not is_writable:
            mount("", place, _BIND | _REMOUNT | _READ_ONLY)
    mount("proc", root / "proc", 0, "proc")
    mount("tmpfs", root / "dev" / "shm", 0, "tmpfs")
    os.chroot(root)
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


def main() -> None:
    """Run until the test closes the standard input, or ends."""
    settings = json.loads(sys.argv[1])
    os.umask(0o022)
    enter(Path(settings["root"]), settings["mounts"])
    if not os.fork():
        serve(settings["socket"], settings["path"])
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # Orphans leave no zombies.
    sys.stdin.read()


if __name__ == "__main__":
    main()
