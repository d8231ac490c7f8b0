"""What the parts of the gateway need from a connection, which in turn calls them.

The audit log describes a client by the same attributes.
"""

from collections.abc import Callable
from typing import Protocol

from quorumbook.node.domain.terms import Role
from quorumbook.node.gateway.budgets import Client
from quorumbook.node.gateway.interfaces import KeyView, LeaderAddress
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.handshake import Handshake
from quorumbook.node.telemetry.audit_log import Note

_PURPOSES = {messages.TRADE: "trade", messages.READ: "read"}


class ClientConnection(Protocol):
    """A client's connection. `Connection` implements it."""

    handshake: Handshake
    number: int
    address: str
    client: Client
    purpose: int
    version: int
    nonce: bytes
    key: KeyView | None
    public_key: bytes
    session: int
    admitted_before: int
    queries_waiting: int
    writable: bool
    on_writable: dict[object, Callable[[], None]]

    @property
    def is_closed(self) -> bool:
        """Whether nothing more is sent or received."""

    @property
    def waiting_bytes(self) -> int:
        """The number of bytes that the client's socket has not accepted yet."""

    def is_active(self, now: float) -> bool:
        """Return whether the client sends anything regularly."""

    def identify(self, client: Client) -> None:
        """Charge this client from now on, instead of the address."""

    def note_missed(self, commands: int) -> None:
        """Charge the owner for commands that have named an order that does not exist."""

    def throttle(self, seconds: float) -> None:
        """Close the connection, and tell the client to come back after this time."""

    def send(self, frames: bytes, *, shared: bool = False) -> None:
        """Send whole frames. `shared` are bytes that other clients get too."""

    def take_replies(self, frames: bytes, newest: int) -> None:
        """Send replies and move the window."""

    def heartbeat(self, frame: bytes, now: float) -> None:
        """Send a heartbeat, or close the connection if the client was silent for too long."""

    def accept_trading(
        self, session: int, window: int, next_sequence: int, log_index: int, *, signs: bool = False
    ) -> None:
        """Confirm the login, and accept the session's commands from now on."""

    def accept_reading(self, log_index: int) -> None:
        """Confirm a login without a session."""

    def refuse(self, reason: int, detail: int = 0, resend_from: int = 0, request: int = 0) -> None:
        """Send a refusal; close the connection if the reason requires that."""

    def redirect(self, leader: LeaderAddress | None) -> None:
        """Send the client to the leader, or to look for one, and end the connection."""

    def evict(self) -> None:
        """Close to make room for another client."""

    def abort(self) -> None:
        """Close at once and drop unread output."""


def note_client(
    note: Note,
    connection: ClientConnection,
    event: str,
    reason: int = refusals.NONE,
    detail: int = 0,
) -> None:
    """Write a line about a client and the event to the audit log."""
    key = connection.key
    facts = {"reason": refusals.Refusal(reason).name, "detail": detail} if reason else {}
    note(
        event,
        **facts,
        address=connection.address,
        connection=connection.number,
        public_key=connection.public_key.hex(),
        role=Role(key.role).name if key is not None else "",
        account=key.account if key is not None else 0,
        purpose=_PURPOSES.get(connection.purpose, ""),
        session=connection.session,
    )
