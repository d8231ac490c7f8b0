"""The members of the cluster, in the form that the gateway uses."""

from collections.abc import Callable, Mapping

from quorumbook.node.consensus.errors import NotLeaderError
from quorumbook.node.consensus.peers.peer_handshake import ClusterKeys
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.gateway.interfaces import BarrierLostError
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.membership.requests import MemberRequest


class MembersView:
    """Implements the gateway's `Members` with a replica."""

    def __init__(self, replica: Callable[[], Replica], cluster_keys: ClusterKeys) -> None:
        """Use the replica that `replica` returns: it is created after the gateway."""
        self._replica = replica
        self.cluster_keys = cluster_keys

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
        try:
            await self._replica().change_members(request)
        except NotLeaderError as error:
            raise BarrierLostError(str(error)) from error
