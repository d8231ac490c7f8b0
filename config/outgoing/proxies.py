"""Which HTTP proxy leads to an address, if any: a company's proxy cannot reach this machine."""

import ipaddress
import os
import socket
from typing import Final
from urllib.parse import urlsplit

from quorumbook.config.outgoing.messages import Failure, RequestError

THIS_MACHINE: Final = ("localhost", "127.0.0.1", "::1")
"""The hosts that may get a password without proving their identity."""


def proxy_of(url: str) -> str | None:
    """Return the proxy that the environment names for `url`; None if it is asked directly.

    `no_proxy` is respected, and what runs on this machine never needs to be named there.
    """
    parts = urlsplit(url)
    proxy = _variable(f"{parts.scheme}_proxy") or _variable("all_proxy")
    host = (parts.hostname or "").rstrip(".")
    if not proxy or is_local(host):
        return None
    port = parts.port or (443 if parts.scheme == "https" else 80)
    exceptions = _variable("no_proxy").lower().replace(",", " ").split()
    if any(_covers(one, host, port) for one in exceptions):
        return None
    return proxy if "://" in proxy else f"http://{proxy}"


def usable_proxy_of(url: str) -> str | None:
    """Return what `proxy_of` does. Raises RequestError for a proxy that is not an HTTP proxy."""
    proxy = proxy_of(url)
    if proxy and not proxy.lower().startswith(("http://", "https://")):
        raise RequestError(Failure.PROXY_KIND)
    return proxy


def _variable(name: str) -> str:
    """Return a variable in lower case, or else in upper case. An empty one turns the other off."""
    return os.environ.get(name, os.environ.get(name.upper(), "")).strip()


def _covers(entry: str, host: str, port: int) -> bool:
    """Return whether an entry of `no_proxy` names a host: `*`, a domain, or a network."""
    name, _, named_port = entry.rpartition(":")
    if named_port.isdecimal() and (":" not in name or name.endswith("]")):
        return named_port == str(port) and _covers(name, host, port)
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(entry.strip("[]"), strict=False)
    except ValueError:
        domain = entry.lstrip("*").strip(".")
        return entry == "*" or (bool(domain) and f".{host}".endswith(f".{domain}"))


def is_local(host: str) -> bool:
    """Return whether a host is this machine, without a question to any name server."""
    name = host.rstrip(".").lower()
    if name == "localhost" or name.endswith(".localhost") or name == socket.gethostname().lower():
        return True
    try:
        found = socket.getaddrinfo(name, 0, type=socket.SOCK_DGRAM, flags=socket.AI_NUMERICHOST)
    except OSError, UnicodeError:
        return False  # a name, and not this machine's
    family, kind, protocol, _, place = found[0]
    address = ipaddress.ip_address(str(place[0]).partition("%")[0])
    if address.is_loopback or address.is_unspecified:
        return True
    try:
        with socket.socket(family, kind, protocol) as probe:
            probe.bind(place)  # Only an address of this machine can be bound.
    except OSError:
        return False
    return True
