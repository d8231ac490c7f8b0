"""The part of `doctor` that finds out, on an operator's machine, whether a firewall is missing.

The guide's rules let operators reach the programs, but not Prometheus. So its port tells.
"""

import socket
from collections.abc import Iterator
from ipaddress import ip_address
from typing import Final

from quorumbook.cluster.operations.public_file.placement import PROMETHEUS_PORT
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config import Endpoint

_CHECK: Final = "firewall"
_ANSWER_SECONDS: Final = 2.0
_ADVICE: Final = (
    "unless you have opened that port for this machine, give every server the rules of "
    "docs/start/real-money-launch.md#the-network"
)


def check_firewall(host: str, port: int = PROMETHEUS_PORT) -> Iterator[Finding]:
    """Call the exchange's Prometheus. Behind a VPN, an answer says nothing about strangers."""
    end = Endpoint(host, port)
    try:
        with socket.create_connection((host, port), _ANSWER_SECONDS) as connection:
            address = connection.getpeername()[0]
    except OSError:
        yield Finding(_CHECK, "ok", f"Prometheus cannot be reached at {end}")
        return
    if is_public(address):
        found = f"Prometheus has no login, and answers at the public address {end}"
        yield Finding(_CHECK, "warning", found, _ADVICE)


def is_public(address: str) -> bool:
    """Return whether the whole internet has a route to an IP address."""
    return ip_address(address).is_global
