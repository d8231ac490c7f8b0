"""Whether a node's addresses are free on this machine, and who has them if not."""

import errno
import socket

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.process_table import describe, listener
from quorumbook.cluster.runtime.local.status import find_other_processes
from quorumbook.config import Endpoint


def addresses_in_use(deployment: Deployment, number: int) -> list[str]:
    """Return text about each of a node's addresses that another process uses.

    It names the process if it is known.
    """
    member = deployment.member(number)
    roles = (("clients", member.client), ("peers", member.peer), ("HTTP", member.http))
    taken = [f"its address for {role}, {said}" for role, end in roles if (said := in_use(end))]
    return taken + (find_other_processes(deployment) if taken else [])


def in_use(end: Endpoint) -> str:
    """Return text saying that another process uses an address, and which one if known.

    "" if it is free.
    """
    if is_free(end):
        return ""
    process = listener(end)
    return f"{end}, is in use" + (f" by {describe(process)}" if process else "")


def is_free(end: Endpoint) -> bool:
    """Return whether this machine can listen at `end`.

    An address that is wrong in another way counts as free: the node itself reports that best.
    """
    try:
        found = socket.getaddrinfo(*end, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        return True
    return all(_can_bind(family, address) for family, _, _, _, address in found)


def _can_bind(family: int, address: tuple[object, ...]) -> bool:
    try:
        with socket.socket(family, socket.SOCK_STREAM) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            if family == socket.AF_INET6:
                probe.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            probe.bind(address)
    except OSError as error:
        return error.errno != errno.EADDRINUSE
    return True
