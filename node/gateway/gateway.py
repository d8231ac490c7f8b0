"""The gateway.

From sockets to records that wait for an entry, and from replies and events back to sockets.
"""

import asyncio
import ssl
from collections.abc import Callable

import structlog

from quorumbook.node.domain import since
from quorumbook.node.domain.commands import FRAME_TYPE
from quorumbook.node.domain.entries import ONLY_DELAYS
from quorumbook.node.gateway.backpressure import Backpressure
from quorumbook.node.gateway.budgets import Budgets
from quorumbook.node.gateway.command_pacing import CommandPacing
from quorumbook.node.gateway.command_queue import CommandQueue
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.connection_register import ConnectionRegister
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.gateway.disconnect_monitor import DisconnectMonitor
from quorumbook.node.gateway.feeds.feeds import Feeds
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.heartbeats import Heartbeats
from quorumbook.node.gateway.interfaces import (
    EventHistory,
    GatewayIdentity,
    Leadership,
    Members,
    VenueView,
)
from quorumbook.node.gateway.listener import Listener
from quorumbook.node.gateway.member_requests import MemberRequests
from quorumbook.node.gateway.message_turns import MessageTurns
from quorumbook.node.gateway.queries.queries import Queries
from quorumbook.node.gateway.refusal_log import RefusalLog
from quorumbook.node.gateway.registrations import ANSWERS, Registrations
from quorumbook.node.gateway.reply_router import ReplyRouter
from quorumbook.node.gateway.services import Services
from quorumbook.node.gateway.session_opening import SessionOpening
from quorumbook.node.gateway.tls_listener import TlsListener
from quorumbook.node.gateway.unread_output import UnreadOutput
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.encoding import encode_resume
from quorumbook.node.protocol.fields import field_i16
from quorumbook.node.telemetry.audit_log import Note, note_nothing
from quorumbook.node.telemetry.tracing import Tracer

log = structlog.get_logger("gateway")


class Gateway:
    """Serves all clients of one node, on the event loop that `start` was called on.

    The node calls `take` when an entry can be proposed, `publish` after each `apply` (before
    anything else runs), `leadership_lost` when this node is no longer the leader, and
    `state_replaced` when a snapshot has replaced the state.
    """

    def __init__(
        self,
        *,
        identity: GatewayIdentity,
        limits: GatewayLimits,
        view: VenueView,
        leadership: Leadership,
        history: EventHistory,
        random_bytes: Callable[[int], bytes],
        note: Note = note_nothing,
        tls: Callable[[], ssl.SSLContext] | None = None,
        tracer: Tracer | None = None,
        members: Members | None = None,
    ) -> None:
        """Create the parts. Call it inside the running loop; nothing listens before `start`.

        `note` receives logins and the reasons for closed connections. With `tls`, which returns the
        context for the next connection, clients must use TLS. `tracer` follows some commands.
        """
        loop = asyncio.get_running_loop()
        self.limits = limits
        self.counters = GatewayCounters()
        self.counters.connections_max = limits.connections
        self._view = view
        self._leadership = leadership
        pacing = CommandPacing(loop, limits.owner_commands, view.rate_factor)
        processor = Budgets(loop.time, limits.processor_us, limits.processor_burst_us)
        self.command_queue = CommandQueue(limits.turn_bytes, leadership.request_proposal, pacing)
        replies = ReplyRouter(self.counters)
        register = ConnectionRegister(limits)
        refusal_log = RefusalLog(loop.time)
        self.members = MemberRequests(members, limits, view, leadership, note)
        self._services = Services(
            loop=loop,
            identity=identity,
            leadership=leadership,
            limits=limits,
            counters=self.counters,
            register=register,
            command_queue=self.command_queue,
            backpressure=Backpressure(limits, self.command_queue, self.counters),
            processor=processor,
            pacing=pacing,
            turns=MessageTurns(loop, processor),
            replies=replies,
            opening=SessionOpening(
                identity,
                limits,
                view,
                leadership,
                self.command_queue,
                replies,
                register,
                self.counters,
                refusal_log,
                Budgets(loop.time, limits.owner_sessions, 10 * limits.owner_sessions),
            ),
            registrations=Registrations(limits, view, leadership, self.command_queue, refusal_log),
            feeds=Feeds(loop, limits, view, history, self.counters, processor),
            queries=Queries(limits, view, leadership, self.counters, processor, self.members),
            disconnect_monitor=DisconnectMonitor(
                loop, view, leadership, self.command_queue, replies
            ),
            random_bytes=random_bytes,
            note=note,
            unread=UnreadOutput(loop, limits.output_bytes_total),
            tracer=tracer,
            members=self.members,
        )
        self._tls_listener = TlsListener(self._services, tls) if tls is not None else None
        self._listener = Listener(
            self._tls_listener.accept if self._tls_listener is not None else self._accept
        )
        self._heartbeats = Heartbeats(
            loop, limits, register, view, leadership, self._services.feeds
        )

    def _accept(self) -> Connection:
        return Connection(self._services)

    async def start(self, host: str, port: int) -> int:
        """Start to listen and to send heartbeats; return the port."""
        bound = await self._listener.start(host, port)
        self._heartbeats.start()
        self._services.disconnect_monitor.start()
        log.info("gateway_started", host=host, port=bound)
        return bound

    async def stop(self) -> None:
        """Send every client a final message and stop listening."""
        self._listener.close()
        self._heartbeats.stop()
        self._services.disconnect_monitor.stop()
        if self._tls_listener is not None:
            self._tls_listener.close()
        for connection in list(self._services.register.connections):
            connection.refuse(refusals.SHUTTING_DOWN)
        await self._services.opening.stop()
        await self._services.registrations.stop()
        await self._services.queries.stop()
        await self.members.stop()

    # Methods that the node calls.

    def take(self, max_bytes: int) -> tuple[list[bytes], int] | None:
        """Return records that wait, at most `max_bytes` together, and their number.

        None when nothing waits.
        """
        taken = self.command_queue.take(max_bytes)
        self._services.backpressure.taken()
        return taken

    def publish(self, replies: bytes, events: bytes) -> None:
        """Send the replies and events of the entry just applied to the clients concerned."""
        if replies:
            self._services.replies.publish(replies)
        self._services.opening.applied()
        if events:
            for event in self._services.feeds.publish(events):
                if field_i16(event, FRAME_TYPE) in ANSWERS:
                    self._services.registrations.control(event)
                else:
                    self._services.opening.control(event)

    def leadership_gained(self, *, after_long_pause: bool = True) -> None:
        """Record the new leadership in the log before any command, if the venue needs it."""
        if after_long_pause and self._view.resume_seconds > 0:
            self.command_queue.add_internal(encode_resume())
        elif self._view.has_delays_to_restart:
            self.command_queue.add_internal(encode_delay_restart(self._view.rules_version))

    def leadership_lost(self) -> None:
        """Redirect traders to the new leader and drop their pending requests.

        Feeds and reads continue.
        """
        self.command_queue.clear()
        self._services.disconnect_monitor.reset()
        leader = self._leadership.leader_address()
        self._services.opening.leadership_lost()
        self._services.registrations.leadership_lost()
        for connection in list(self._services.register.connections):
            if connection.session:
                connection.redirect(leader)
        self._services.opening.commands_lost()

    def state_replaced(self) -> None:
        """Close the connections that follow feeds, and those whose keys have ended.

        A snapshot has replaced events that this node never received.
        """
        for connection in self._services.feeds.connections():
            connection.refuse(refusals.STATE_REPLACED, self._view.log_index)
        self._services.opening.state_replaced()
        self._services.feeds.restart()


def encode_delay_restart(rules: int) -> bytes:
    """Return the record that restarts taker delays. Before rules 7, it also pauses the venue."""
    return encode_resume(ONLY_DELAYS if rules >= since.DELAYS_RESTART_WITHOUT_PAUSE else 0)
