"""The parts of the gateway that every connection works with, and which one serves a message."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from quorumbook.node.domain.commands import FRAME_TYPE
from quorumbook.node.protocol import encoding, handshake, messages, refusals

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

    from quorumbook.node.gateway.backpressure import Backpressure
    from quorumbook.node.gateway.budgets import Budgets
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.command_pacing import CommandPacing
    from quorumbook.node.gateway.command_queue import CommandQueue
    from quorumbook.node.gateway.connection_register import ConnectionRegister
    from quorumbook.node.gateway.counters import GatewayCounters
    from quorumbook.node.gateway.disconnect_monitor import DisconnectMonitor
    from quorumbook.node.gateway.feeds.feeds import Feeds
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import GatewayIdentity, Leadership
    from quorumbook.node.gateway.member_requests import MemberRequests
    from quorumbook.node.gateway.message_turns import MessageTurns
    from quorumbook.node.gateway.queries.queries import Queries
    from quorumbook.node.gateway.registrations import Registrations
    from quorumbook.node.gateway.reply_router import ReplyRouter
    from quorumbook.node.gateway.session_opening import SessionOpening
    from quorumbook.node.gateway.unread_output import UnreadOutput
    from quorumbook.node.telemetry.audit_log import Note
    from quorumbook.node.telemetry.tracing import Tracer


@dataclass(slots=True)
class Services:
    """The parts of the gateway that connections use; created once by `Gateway`."""

    loop: AbstractEventLoop
    identity: GatewayIdentity
    leadership: Leadership
    limits: GatewayLimits
    counters: GatewayCounters
    register: ConnectionRegister
    command_queue: CommandQueue
    backpressure: Backpressure
    processor: Budgets
    pacing: CommandPacing
    turns: MessageTurns
    replies: ReplyRouter
    opening: SessionOpening
    registrations: Registrations
    feeds: Feeds
    queries: Queries
    disconnect_monitor: DisconnectMonitor
    random_bytes: Callable[[int], bytes]
    note: Note
    unread: UnreadOutput
    tracer: Tracer | None
    members: MemberRequests | None = None


def serve_message(
    services: Services, connection: ClientConnection, frame: bytes, finish: Callable[[bytes], None]
) -> None:
    """Handle one session-layer message, if the handshake allows it now.

    `finish` writes a final message and closes the connection.
    """
    kind = int.from_bytes(frame[FRAME_TYPE : FRAME_TYPE + 2], "little")
    step = _STEPS[kind]
    if not connection.handshake.take(step):
        connection.refuse(refusals.STEP_INVALID, kind)
        return
    services.turns.charge(connection.client, kind)
    if kind == messages.LOGIN:
        services.opening.login(connection, frame)
    elif kind in {messages.REGISTER, messages.APPROVE}:
        services.registrations.register(connection, frame)
    elif kind in {messages.QUERY, messages.PREVIEW}:
        services.queries.ask(connection, frame)
    elif kind in {messages.MEMBERS_CHANGE, messages.MEMBERS_CHANGE_SIGNED} and services.members:
        services.members.change(connection, frame)
    elif kind == messages.SUBSCRIBE:
        services.feeds.subscribe(connection, frame)
    elif kind == messages.UNSUBSCRIBE:
        services.feeds.unsubscribe(connection, frame)
    elif kind == messages.LOGOUT:
        services.disconnect_monitor.note_logout(connection.session)
        finish(encoding.encode_logout())


_STEPS = {
    messages.LOGIN: handshake.LOGIN_RECEIVED,
    messages.REGISTER: handshake.REGISTRATION_RECEIVED,
    messages.APPROVE: handshake.REGISTRATION_RECEIVED,
    messages.HEARTBEAT: handshake.HEARTBEAT_RECEIVED,
    messages.LOGOUT: handshake.LOGOUT_RECEIVED,
    messages.SUBSCRIBE: handshake.SUBSCRIPTION_RECEIVED,
    messages.UNSUBSCRIBE: handshake.SUBSCRIPTION_RECEIVED,
    messages.QUERY: handshake.QUERY_RECEIVED,
    messages.PREVIEW: handshake.QUERY_RECEIVED,
    messages.MEMBERS_CHANGE: handshake.QUERY_RECEIVED,
    messages.MEMBERS_CHANGE_SIGNED: handshake.QUERY_RECEIVED,
}
