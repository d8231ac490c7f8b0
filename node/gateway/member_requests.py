"""Tells clients who the members are, and takes an operator's requests to change them."""

import asyncio
from typing import TYPE_CHECKING, Final

from quorumbook.node.domain import terms
from quorumbook.node.gateway.barrier_tasks import BarrierTasks
from quorumbook.node.gateway.interfaces import BarrierLostError, QueryResult
from quorumbook.node.member_frames import (
    MembersChange,
    decode_change,
    is_proven,
    member_records,
    public_records,
    signed_request_in,
)
from quorumbook.node.membership.requests import Change, ChangeRefusedError, MemberRequest, Refusal
from quorumbook.node.protocol import encoding, messages, refusals

if TYPE_CHECKING:
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import Leadership, Members, VenueView
    from quorumbook.node.telemetry.audit_log import Note

_LOOK_SECONDS: Final = 0.01
_ACTIONS: Final = {**{one.value: one.name for one in Change}, messages.TRANSFER_LEADER: "TRANSFER"}


class MemberRequests:
    """Serves the subject MEMBERS and the message MEMBERS_CHANGE.

    A change needs an operator's key and proof of `cluster.key`. So a stolen operator's key alone
    can neither remove honest nodes nor send clients to another address.
    """

    def __init__(
        self,
        members: Members | None,
        limits: GatewayLimits,
        view: VenueView,
        leadership: Leadership,
        note: Note,
    ) -> None:
        """Serve from `members`; a gateway without consensus has None."""
        self._members = members
        self._limits = limits
        self._view = view
        self._leadership = leadership
        self._note = note
        self._tasks = BarrierTasks()
        self._followers: dict[ClientConnection, int] = {}
        """Connections that get each new list, with the number of their query."""

    # The list.

    def find(self, connection: ClientConnection) -> QueryResult:
        """Return the members, as far as the connection's key may know them."""
        records = []
        if self._members is not None:
            listed, leader = self._members.membership, self._members.leader
            if connection.key is None or connection.key.role == terms.TRADER:
                records = public_records(listed, leader)
            else:
                records = member_records(listed, leader, self._members.progress())
        return QueryResult(messages.MEMBER_SIZE, len(records), b"".join(records), 0)

    def follow(self, connection: ClientConnection, request: int) -> None:
        """Answer this query again whenever the list changes."""
        self._followers[connection] = request

    def remove(self, connection: ClientConnection) -> None:
        """Forget a connection that has ended."""
        self._followers.pop(connection, None)

    def list_changed(self) -> None:
        """Send the new list to all who follow it."""
        for connection, request in list(self._followers.items()):
            self._answer(connection, request)

    def _answer(self, connection: ClientConnection, request: int) -> None:
        size, count, records, _ = self.find(connection)
        index = self._view.log_index
        connection.send(
            encoding.encode_answer(request, messages.MEMBERS, 0, size, index, 0, count, records)
        )

    # Changes.

    def change(self, connection: ClientConnection, frame: bytes) -> None:
        """Carry out a MEMBERS_CHANGE and answer with the list, or refuse it."""
        request, change = decode_change(frame)
        refusal, detail = self._check(connection, frame, change)
        if refusal:
            self._end(connection, request, change, refusal, detail)
            return
        connection.queries_waiting += 1
        self._tasks.start(self._carry_out(connection, request, change, signed_request_in(frame)))

    def _check(
        self, connection: ClientConnection, frame: bytes, change: MembersChange
    ) -> tuple[int, int]:
        key, members = connection.key, self._members
        if members is None or change.action not in _ACTIONS:
            return refusals.MEMBERS_UNCHANGED, Refusal.MALFORMED
        if not self._leadership.ready:  # First, because a follower may not know of a key's stop.
            return refusals.NOT_LEADER, members.leader
        if key is None or key.role != terms.OPERATOR or key.revoked or key.is_stopped():
            return refusals.NOT_PERMITTED, 0
        is_transfer = change.action == messages.TRANSFER_LEADER
        if not is_transfer and not is_proven(frame, connection.public_key, members.cluster_keys()):
            return refusals.PROOF_INVALID, 0
        if connection.queries_waiting >= self._limits.queries:
            return refusals.TOO_MANY_QUERIES, connection.queries_waiting
        return refusals.NONE, 0

    async def _carry_out(
        self, connection: ClientConnection, request: int, change: MembersChange, signed: bytes
    ) -> None:
        assert self._members is not None
        assert connection.key is not None
        refusal, detail = refusals.NONE, 0
        try:
            async with asyncio.timeout(self._limits.query_ms / 1_000):
                if change.action == messages.TRANSFER_LEADER:
                    await self._transfer(self._members, change.numbers)
                else:
                    fields = (
                        change.based_on,
                        change.numbers,
                        change.address,
                        connection.key.number,
                    )
                    asked = MemberRequest(Change(change.action), *fields, signed)
                    await self._members.change(asked)
        except ChangeRefusedError as error:
            refusal, detail = refusals.MEMBERS_UNCHANGED, error.refusal
        except BarrierLostError, TimeoutError:
            refusal = refusals.NOT_LEADER  # The entry may survive: a repeated request finds out.
        connection.queries_waiting -= 1
        self._end(connection, request, change, refusal, detail)

    async def _transfer(self, members: Members, numbers: tuple[int, ...]) -> None:
        """Hand the leadership over, and return when that has worked or was given up.

        The request names the leader that it means, so that a repeated one does nothing.
        """
        if len(numbers) not in {1, 2}:
            raise ChangeRefusedError(Refusal.MALFORMED, "a transfer names one or two nodes")
        own = members.leader
        if numbers[0] != own:
            raise ChangeRefusedError(Refusal.STALE, f"node {own} leads")
        if not members.transfer(numbers[1] if numbers[1:] else None):
            raise ChangeRefusedError(Refusal.UNKNOWN_MEMBER, "no such voter is connected")
        while members.is_transferring:  # noqa: ASYNC110 - consensus has no callback for giving up.
            await asyncio.sleep(_LOOK_SECONDS)

    def _end(
        self,
        connection: ClientConnection,
        request: int,
        change: MembersChange,
        refusal: int,
        detail: int,
    ) -> None:
        """Write the audit line, and answer."""
        result = refusals.Refusal(refusal).name if refusal else "OK"
        if refusal == refusals.MEMBERS_UNCHANGED:
            result = Refusal(detail).name
            if detail == Refusal.UNSIGNED:  # Released command lines fail at an unknown detail.
                refusal = refusals.PROOF_INVALID
        self._note(
            "member_request",
            role=terms.Role(connection.key.role).name if connection.key else "",
            public_key=connection.public_key.hex(),
            address=connection.address,
            action=_ACTIONS.get(change.action, "UNKNOWN"),
            based_on=change.based_on,
            nodes=list(change.numbers),
            new_address=str(change.address.client) if change.address else "",
            result=result,
        )
        if refusal:
            connection.refuse(refusal, detail, request=request)
        else:
            self._answer(connection, request)

    async def stop(self) -> None:
        """Cancel the requests that wait."""
        await self._tasks.stop()
