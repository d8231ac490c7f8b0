"""The members of the cluster, for the gateway, and who may change them."""

import asyncio
from collections.abc import Callable, Mapping
from typing import Final

import structlog

from quorumbook.node.consensus.errors import NotLeaderError
from quorumbook.node.consensus.peers.peer_handshake import ClusterKeys
from quorumbook.node.consensus.raft.entry_check import EntryCheck
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.domain import terms
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.interfaces import BarrierLostError
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.membership.requests import ChangeRefusedError, MemberRequest, Refusal
from quorumbook.node.membership.signed_requests import (
    SIGNED_MEMBER_RULES,
    follows_from,
    read_request,
)
from quorumbook.node.membership.steps import is_step

log = structlog.get_logger("consensus")
_LOOK_SECONDS: Final = 0.001


class MembersView:
    """Implements the gateway's `Members` with a replica."""

    def __init__(
        self,
        replica: Callable[[], Replica],
        cluster_keys: ClusterKeys,
        venue: Callable[[], Venue] | None = None,
    ) -> None:
        """Use the replica that `replica` returns: it is created after the gateway."""
        self._replica = replica
        self.cluster_keys = cluster_keys
        self._venue = venue
        self._logged_term = 0

    @property
    def membership(self) -> Membership:
        """Return the newest committed list."""
        return self._replica().membership

    @property
    def leader(self) -> int:
        """Return the leader's number, 0 if it is unknown."""
        return self._replica().leader or 0

    @property
    def is_transferring(self) -> bool:
        """Return whether this node still leads, and is handing that over."""
        replica = self._replica()
        return replica.is_leader and replica.guard.election.transferring_to is not None

    def progress(self) -> Mapping[int, MemberProgress]:
        """Return how far each member is; empty unless this node leads."""
        return self._replica().member_progress()

    def transfer(self, to: int | None) -> bool:
        """Begin to hand the leadership over; return whether a voter can take it."""
        return self._replica().transfer_leadership(to)

    async def change(self, request: MemberRequest) -> None:
        """Return when the new list is applied. Raises ChangeRefusedError or BarrierLostError."""
        self._checked(request)
        try:
            await self._apply_whole_log(request)
            await self._replica().change_members(self._checked(request))
        except NotLeaderError as error:
            raise BarrierLostError(str(error)) from error

    async def _apply_whole_log(self, request: MemberRequest) -> None:
        """Wait for the state that followers check the next entry against, unless it is refused.

        The log may hold the key's stop, the switch to signatures, or a time after the expiry.
        """
        replica = self._replica()
        replica.proposal_holds += 1
        try:
            while replica.is_leader and replica.guard.core.applied_index < replica.last_index:
                replica.guard.changes.check(request)
                await asyncio.sleep(_LOOK_SECONDS)
        finally:
            replica.proposal_holds -= 1
            replica.schedule_pass()

    def _checked(self, request: MemberRequest) -> MemberRequest:
        """Return the request as the log takes it. Raises ChangeRefusedError."""
        venue = self._signing_venue()
        if venue is None:
            return request._replace(signed=b"")  # Older programs could not read the entry.
        if _request_in(request.signed, venue) != request:
            raise ChangeRefusedError(Refusal.UNSIGNED, "the request needs an operator's signature")
        return request

    def _signing_venue(self) -> Venue | None:
        """Return the state if it takes only signed requests."""
        venue = self._venue() if self._venue else None
        if venue and venue.requires_signatures and venue.rules_version >= SIGNED_MEMBER_RULES:
            return venue
        return None

    # As a follower.

    def check_entries(self) -> None:
        """From now on, store no malformed entry, and no list that the leader has made up."""
        guard = self._replica().guard
        guard.matching.count_valid = EntryCheck(guard.history, self._allows).count_valid

    def _allows(self, before: Membership, listed: Membership, signed: bytes) -> bool:
        venue = self._signing_venue()
        if venue is None or is_step(before, listed) or self._is_told(before, listed):
            return True
        request = _request_in(signed, venue)
        if request is not None and follows_from(before, request, listed):
            return True
        if self._logged_term != self._replica().term:
            self._logged_term = self._replica().term
            log.warning("member_list_refused", leader=self.leader, version=listed.version)
        return False

    def _is_told(self, before: Membership, listed: Membership) -> bool:
        """Return whether this is a joining node's first list, and fits what its peers have told.

        That node has no list to check the request against. All others need the signature.
        """
        told = self.membership
        if before.members or listed.version != 1:
            return False
        if listed.version >= told.version:
            return listed.encode() == told.encode()
        return listed.next_number <= told.next_number


def _request_in(signed: bytes, venue: Venue) -> MemberRequest | None:
    def operator_of(public_key: bytes) -> int | None:
        key = venue.key_by_public(public_key)
        if key is None or key.role != terms.OPERATOR or key.revoked or key.is_stopped():
            return None
        return key.number

    return read_request(signed, venue.genesis.cluster_id, venue.stamp_ns, operator_of)
