"""Every connection of this node, counted in total, by address, by owner and by key.

When the node is full, a connection that has not logged in closes to make room for a new one. When
all have logged in, the owner with the most connections loses one to an owner with fewer. A few
places are kept for operators, stoppers and settlers, who must get in even then.
"""

from collections import Counter
from ipaddress import IPv6Network
from typing import TYPE_CHECKING, Final, Protocol

from quorumbook.node.domain import terms
from quorumbook.node.gateway.budgets import is_role
from quorumbook.node.protocol import refusals

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from quorumbook.node.gateway.budgets import Budgets, Client
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import KeyView


_PRIVILEGED: Final = frozenset({terms.OPERATOR, terms.STOPPER, terms.REPLICA})
NEVER_EVICTED: Final = 16
"""An owner or a key with at most this many connections loses none to others."""


def origin(address: str) -> str:
    """Return the address range that counts as one client.

    An IPv6 customer has a network of 2^64 addresses.
    """
    if ":" not in address:
        return address
    return str(IPv6Network((address.partition("%")[0], 64), strict=False))


def charge_connection(processor: Budgets, limits: GatewayLimits, source: Client, us: int) -> float:
    """Charge an address for a new connection and return 0, or return the seconds it must wait.

    A tenth of its budget is kept for the logins of the connections that it has already.
    """
    wait = processor.wait(source, limits.processor_burst_us // 10)
    if not wait:
        processor.charge(source, us)
    return wait


def _evict_from_largest(holders: Iterable[Collection[ClientConnection]], own: int) -> bool:
    """Close a connection of the largest holder if that is fair to one with `own` connections.

    Return whether one was closed. A connection without a session goes first.
    """
    largest = max(holders, key=len, default=())
    if len(largest) <= max(NEVER_EVICTED, own + 1):
        return False
    min(reversed(list(largest)), key=lambda connection: connection.session != 0).evict()
    return True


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
        self._by_client: dict[Client, dict[ClientConnection, None]] = {}
        self.connections: dict[ClientConnection, str] = {}
        self._handshakes = 0
        """Connections that are in their TLS handshake."""
        self._pending_logins: dict[PendingLogin, str] = {}
        """Those, and the connections that have not logged in, with their origins; oldest first."""
        self._pending_by_origin: dict[str, dict[PendingLogin, None]] = {}

    def _make_room(self, address: str) -> int:
        """Return why there is no room for another connection from `address`, or 0 once there is."""
        if self._by_address[origin(address)] >= self._limits.connections_per_address:
            return refusals.TOO_MANY_FROM_ADDRESS
        most = self._limits.connections + self._limits.connections_reserved
        if len(self.connections) + self._handshakes >= most:
            if not self._pending_logins:
                return refusals.TOO_MANY_CONNECTIONS
            # An address with more than the average pays for its new connection itself.
            own = self._pending_by_origin.get(origin(address), {})
            has_many = len(own) * len(self._pending_by_origin) > len(self._pending_logins)
            next(iter(own if has_many else self._pending_logins)).evict()
        return refusals.NONE

    def _add_pending(self, login: PendingLogin, address: str) -> None:
        source = origin(address)
        self._by_address[source] += 1
        self._pending_logins[login] = source
        self._pending_by_origin.setdefault(source, {})[login] = None

    def _drop_pending(self, login: PendingLogin) -> None:
        source = self._pending_logins.pop(login, None)
        if source is not None:
            _drop(self._pending_by_origin, source, login)

    def add_handshake(self, login: PendingLogin, address: str) -> int:
        """Count a handshake that begins and return 0, or return the refusal as `admit` does."""
        refusal = self._make_room(address)
        if not refusal:
            self._handshakes += 1
            self._add_pending(login, address)
        return refusal

    def remove_handshake(self, login: PendingLogin, address: str) -> None:
        """Remove a pending login that failed, or is about to be admitted."""
        self._handshakes -= 1
        self._drop_pending(login)
        self._release_address(address)

    def admit(self, connection: ClientConnection, address: str) -> int:
        """Register `connection` and return 0, or return the refusal if there are too many."""
        refusal = self._make_room(address)
        if not refusal:
            self.connections[connection] = address
            self._add_pending(connection, address)
        return refusal

    def assign_key(
        self, connection: ClientConnection, key: KeyView, client: Client, leaving: int
    ) -> int:
        """Count a connection for `key` of `client` and return 0, or return why it may not stay.

        `leaving` is the number of the key's connections that close if this one stays.
        """
        own = self._by_client.get(client, {})
        if len(own) - leaving >= self._limits.connections_per_key:
            # An agent must not lock its owner out.
            numbers = dict.fromkeys(one.key.number for one in own if one.key is not None)
            of_keys = (self._by_key[number] for number in numbers)
            if not _evict_from_largest(of_keys, len(self._by_key.get(key.number, ()))):
                return refusals.TOO_MANY_FOR_KEY
        logged_in = len(self.connections) + self._handshakes - len(self._pending_logins)
        if logged_in - leaving >= self._limits.connections and key.role not in _PRIVILEGED:
            of_owners = (held for one, held in self._by_client.items() if not is_role(one))
            if not _evict_from_largest(of_owners, 0 if is_role(client) else len(own)):
                return refusals.TOO_MANY_CONNECTIONS
        connection.key = key
        connection.identify(client)
        self._drop_pending(connection)
        self._by_key.setdefault(key.number, {})[connection] = None
        self._by_client.setdefault(client, {})[connection] = None
        return refusals.NONE

    def of_key(self, number: int) -> list[ClientConnection]:
        """Return the connections that have logged in with a key."""
        return list(self._by_key.get(number, ()))

    def remove(self, connection: ClientConnection) -> None:
        """Remove a connection that has closed."""
        address = self.connections.pop(connection, None)
        if address is None:
            return
        self._drop_pending(connection)
        self._release_address(address)
        if connection.key is not None:
            _drop(self._by_key, connection.key.number, connection)
            _drop(self._by_client, connection.client, connection)

    def _release_address(self, address: str) -> None:
        source = origin(address)
        self._by_address[source] -= 1
        if not self._by_address[source]:
            del self._by_address[source]


def _drop[Name, Member](groups: dict[Name, dict[Member, None]], name: Name, member: Member) -> None:
    del groups[name][member]
    if not groups[name]:
        del groups[name]
