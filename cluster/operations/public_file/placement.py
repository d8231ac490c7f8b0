"""The hosts, the site's address and the ports of an exchange on servers."""

import ipaddress
import re
from typing import Final
from urllib.parse import urlsplit

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Endpoint

DATABASE_PORT: Final = 5432
PROMETHEUS_PORT: Final = 9090
PORTS: Final = 200
"""The programs of a public file listen on so many ports, from the base port on."""
_NAME: Final = re.compile(r"(?=.{1,253}$)[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?")


def checked_host(host: str) -> str:
    """Return a host as it is written in settings. DeploymentError if it is none."""
    name = host.strip().removeprefix("[").removesuffix("]")
    if is_address(name):
        return str(ipaddress.ip_address(name))
    if _NAME.fullmatch(name):
        return name
    raise DeploymentError(f"{host!r} is no host: give a name or an address, without a port")


def is_address(host: str) -> bool:
    """Return whether a host is an IP address, not a name."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def checked_url(url: str) -> str:
    """Return an address like https://trade.example. A bare name gets its scheme."""
    text = url.strip().lower()
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
        host, port = checked_host(parts.hostname or ""), parts.port
        has_more = parts.path.strip("/") or parts.query or parts.fragment or "@" in parts.netloc
        if parts.scheme == "https" and port != 0 and not has_more:
            return f"https://{Endpoint(host, port or 443)}".removesuffix(":443")
    except ValueError, DeploymentError:
        pass
    raise DeploymentError("it must be like https://trade.example: with TLS, and without a path")
