"""Request headers: fields that come twice, and the client's address after reverse proxies."""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import lru_cache
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from typing import Final
from urllib.parse import urlsplit

UNKNOWN_ADDRESS: Final = str(IPv4Address(0))
"""For a client whose proxy names no address. It is in no network that an allow-list would name."""
_HOPS_MAX: Final = 32
"""Only the last hops of X-Forwarded-For are read. No chain of trusted proxies is longer."""
_HOP_CHARACTERS_MAX: Final = 100
_HOPS_KEPT: Final = 8_192


def combine(fields: Collection[tuple[bytes, bytes]]) -> dict[bytes, bytes]:
    """Return headers by name. Several lines of one name are one list (RFC 9110, section 5.3)."""
    headers = dict(fields)
    if len(headers) == len(fields):
        return headers
    values: dict[bytes, list[bytes]] = {}
    for name, value in fields:
        if values.setdefault(name, [])[-1:] != [value]:
            values[name].append(value)
    return {name: (b"; " if name == b"cookie" else b", ").join(one) for name, one in values.items()}


class Proxies:
    """The reverse proxies whose X-Forwarded-For is trusted."""

    def __init__(self, networks: Iterable[str]) -> None:
        """Trust these networks."""
        self._networks = [ip_network(one) for one in networks]
        self._read_hop = lru_cache(_HOPS_KEPT)(self._read)
        self._known_client = lru_cache(_HOPS_KEPT)(self._client_in)

    def includes(self, peer: str) -> bool:
        """Return whether a connection's other end is one of them."""
        return bool(self._networks) and self._read_hop(peer)[1]

    def client_address(self, headers: Mapping[bytes, bytes], peer: str) -> str:
        """Return the address of the last hop that is not a trusted proxy.

        The client can write everything to the left of that hop, so no hop is ever skipped.
        """
        if not self._networks:
            return peer or UNKNOWN_ADDRESS
        forwarded = headers.get(b"x-forwarded-for", b"")
        is_short = len(forwarded) <= _HOP_CHARACTERS_MAX
        return self._known_client(forwarded, peer) if is_short else self._client_in(forwarded, peer)

    def _client_in(self, header: bytes, peer: str) -> str:
        forwarded = header.decode("latin-1")
        hops = forwarded.rsplit(",", _HOPS_MAX)[-_HOPS_MAX:]
        address, is_proxy = self._read_hop(peer)
        while hops and is_proxy:
            hop = hops.pop().strip()
            if len(hop) > _HOP_CHARACTERS_MAX:
                return UNKNOWN_ADDRESS
            if hop:
                address, is_proxy = self._read_hop(hop)
        # A client must not pass for a proxy by sending many commas.
        return UNKNOWN_ADDRESS if is_proxy and forwarded.count(",") >= _HOPS_MAX else address

    def _read(self, hop: str) -> tuple[str, bool]:
        """Return a hop's address, and whether it is a trusted proxy."""
        address = read_address(hop)
        if address is None:
            return UNKNOWN_ADDRESS, False
        return str(address), any(address in one for one in self._networks)


def read_address(hop: str) -> IPv4Address | IPv6Address | None:
    """Return the address in `1.2.3.4`, `1.2.3.4:80`, `::1`, `[::1]` or `[::1]:80`."""
    text = hop.strip('"')
    with suppress(ValueError):
        has_port_or_brackets = text.startswith("[") or text.count(":") == 1
        host = urlsplit(f"//{text}").hostname or "" if has_port_or_brackets else text
        address = ip_address(host.partition("%")[0])
        return address.ipv4_mapped or address if isinstance(address, IPv6Address) else address
    return None
