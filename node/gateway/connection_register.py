"""Who is connected: every connection of this node, counted in all, by address and by key.

When the node is full, the connection that has waited longest without a login closes to make room
for a new one. A few places are kept for operators, stoppers and settlers, who must get in when
traders have taken all others.
"""

from __future__ import annotations

from collections import Counter
from ipaddress import IPv6Network
from typing import TYPE_CHECKING, Final, Protocol

from quorumbook.node.domain import terms
from quorumbook.node.protocol import refusals

if TYPE_CHECKING:
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import KeyView

_PRIVILEGED: Final = frozenset({terms.OPERATOR, terms.STOPPER, terms.REPLICA})


def origin(address: str) -> str:
    """Return the address range that counts as one client.

    An IPv6 customer has a network of 2^64 addresses.
    """
    if ":" not in address:
        return address
    return str(IPv6Network((address.partition("%")[0], 64), strict=False))


class PendingLogin(Protocol):
    """A connection that has not logged in, before or after its TLS handshake."""

    def evict(self) -> None:
        """Close the connection, which no longer counts."""


class ConnectionRegister:
    """All current connections, within the limits of `limits`."""

    def __init__(self, limits: GatewayLimits) -> None:
        """Start with none."""
        self._limits = limits
        self._by_address: Counter[str] = Counter()
        self._by_key: dict[int, dict[ClientConnection, None]] = {}
        self.connections: dict[ClientConnection, str] = {}
        self._handshakes = 0
        """Connections that are in their TLS handshake."""
        self._pending_logins: dict[PendingLogin, None] = {}
        """Those, and the connections that have not logged in; oldest first."""

    def _make_room(self, address: str) -> int:
        """Return why there is no room for another connection from `address`, or 0 once there is."""
        if self._by_address[origin(address)] >= self._limits.connections_per_address:
            return refusals.TOO_MANY_FROM_ADDRESS
        most = self._limits.connections + self._limits.connections_reserved
        if len(self.connections) + self._handshakes >= most:
            if not self._pending_logins:
                return refusals.TOO_MANY_CONNECTIONS
            next(iter(self._pending_logins)).evict()
        return refusals.NONE

    def add_handshake(self, login: PendingLogin, address: str) -> int:
        """Count a handshake that begins and return 0, or return the refusal as `admit` does."""
        refusal = self._make_room(address)
        if not refusal:
            self._handshakes += 1
            self._by_address[origin(address)] += 1
            self._pending_logins[login] = None
        return refusal

    def remove_handshake(self, login: PendingLogin, address: str) -> None:
        """Remove a pending login that failed, or is about to be admitted."""
        self._handshakes -= 1
        del self._pending_logins[login]
        self._release_address(address)

    def admit(self, connection: ClientConnection, address: str) -> int:
        """Register `connection` and return 0, or return the refusal if there are too many."""
        refusal = self._make_room(address)
        if not refusal:
            self.connections[connection] = address
            self._by_address[origin(address)] += 1
            self._pending_logins[connection] = None
        return refusal

    def assign_key(self, connection: ClientConnection, key: KeyView, leaving: int) -> int:
        """Count a connection for `key` and return 0, or return why it may not stay.

        `leaving` is the number of the key's connections that close if this one stays.
        """
        logged_in = len(self.connections) + self._handshakes - len(self._pending_logins)
        is_full = logged_in - leaving >= self._limits.connections
        if is_full and key.role not in _PRIVILEGED:
            return refusals.TOO_MANY_CONNECTIONS
        if len(self._by_key.get(key.number, ())) - leaving >= self._limits.connections_per_key:
            return refusals.TOO_MANY_FOR_KEY
        connection.key = key
        self._pending_logins.pop(connection, None)
        self._by_key.setdefault(key.number, {})[connection] = None
        return refusals.NONE

    def of_key(self, number: int) -> list[ClientConnection]:
        """Return the connections that have logged in with a key."""
        return list(self._by_key.get(number, ()))

    def remove(self, connection: ClientConnection) -> None:
        """Remove a connection that has closed."""
        address = self.connections.pop(connection, None)
        if address is None:
            return
        self._pending_logins.pop(connection, None)
        self._release_address(address)
        if connection.key is not None:
            number = connection.key.number
            del self._by_key[number][connection]
            if not self._by_key[number]:
                del self._by_key[number]

    def _release_address(self, address: str) -> None:
        source = origin(address)
        self._by_address[source] -= 1
        if not self._by_address[source]:
            del self._by_address[source]
