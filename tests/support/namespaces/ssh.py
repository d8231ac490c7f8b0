"""Stands in for `ssh root@HOST COMMAND` between the machines of a test."""

import socket
import sys

SOCKETS = "/run/machines"


def run_as_root(address: str, command: str, descriptors: list[int]) -> int:
    """Run a command on the machine with this socket, and return its exit code."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as connection:
        connection.connect(address)
        socket.send_fds(connection, [command.encode()], descriptors)
        return int(connection.recv(16))


if __name__ == "__main__":
    user, host = sys.argv[1].split("@")
    assert user == "root"
    sys.exit(run_as_root(f"{SOCKETS}/{host}", " ".join(sys.argv[2:]), [0, 1, 2]))
