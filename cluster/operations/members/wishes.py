"""From what an operator has typed to a request, or to the finding that it was made before."""

from collections.abc import Collection, Iterable
from typing import Final, NamedTuple

from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.runtime.local.addresses import is_free
from quorumbook.cluster.runtime.local.deployment import PORTS_PER_NODE, Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.membership.member_list import Address, ListedMember, Membership, Wanted
from quorumbook.node.membership.requests import Change, MemberRequest

_SLOTS: Final = 9
"""Nodes take their ports from base + 10 to base + 99. The web process has base + 100."""


class Place(NamedTuple):
    """Where a node shall run."""

    host: str
    port: int = 0
    """For clients, with the next two for peers and HTTP; 0 for the usual ones."""

    def fits(self, member: ListedMember) -> bool:
        """Return whether a member is there."""
        address = member.address
        return address.host.lower() == self.host.lower() and self.port in {0, address.client_port}


class Wish(NamedTuple):
    """A command of the operator."""

    change: Change
    numbers: tuple[int, ...] = ()
    place: Place | None = None


class Plan(NamedTuple):
    """What is left to do for a wish."""

    request: MemberRequest | None
    """None if the list has it already."""
    node: int = 0
    """The number of the new node."""


def plan_of(wish: Wish, report: Report, deployment: Deployment) -> Plan:
    """Return what to ask the leader for. A command that is repeated asks for nothing."""
    listed, numbers, place = report.listed, wish.numbers, wish.place
    if place is None:
        if wish.change is Change.CANCEL:
            is_needed = not listed.is_settled
        else:
            numbers = tuple(one for one in numbers if not _is_granted(wish.change, one, listed))
            is_needed = bool(numbers)
        return Plan(MemberRequest(wish.change, listed.version, numbers) if is_needed else None)
    if wish.change is Change.MOVE:
        old = listed.member(numbers[0])
        if old is not None and place.fits(old):
            return Plan(None)
        address = _address(place.host, place.port or (old.address.client_port if old else 1))
        return Plan(MemberRequest(wish.change, listed.version, numbers, address))
    earlier = (
        _replacing(numbers[0], place, listed) if numbers else _added(place, report, deployment)
    )
    if earlier:
        return Plan(None, earlier)
    address = _address(place.host, place.port or usual_port(place.host, listed, deployment))
    return Plan(MemberRequest(wish.change, listed.version, numbers, address), listed.next_number)


def _is_granted(change: Change, number: int, listed: Membership) -> bool:
    member = listed.member(number)
    if change is Change.PROMOTE:
        return number in listed.final_voters
    return listed.has_removed(number) or (member is not None and member.wanted is Wanted.LEAVE)


def _replacing(number: int, place: Place, listed: Membership) -> int:
    """Return the node that an earlier command has added in place of `number`; 0 if it stays."""
    if not _is_granted(Change.REMOVE, number, listed):
        return 0
    first = max(number + 1, listed.first_joined)
    newest = _newest_at(place, listed.members, range(first, listed.next_number))
    if not newest:
        state = "has been removed" if listed.has_removed(number) else "is leaving already"
        raise DeploymentError(f"node {number} {state}; see `quorumbook members list`")
    return newest


def _added(place: Place, report: Report, deployment: Deployment) -> int:
    """Return the learner that an earlier command has added there; 0 if another one is meant."""
    listed = report.listed
    if not place.port and not deployment.is_spread:  # All nodes have this host.
        waiting = [number for number in listed.learners if report.is_new(number)]
        return _newest_at(place, listed.members, waiting)
    learner = _newest_at(place, listed.members, listed.learners)
    voter = _newest_at(place, listed.members, listed.voters)
    if voter and not learner:
        raise DeploymentError(
            f"node {voter} votes at {place.host} already; for another node there, give HOST:PORT "
            "with other ports"
        )
    return learner


def _newest_at(place: Place, members: Iterable[ListedMember], among: Collection[int]) -> int:
    return max(
        (one.number for one in members if one.number in among and place.fits(one)), default=0
    )


def _address(host: str, port: int) -> Address:
    return Address(host, port, port + 1, port + 2)


def usual_port(host: str, listed: Membership, deployment: Deployment) -> int:
    """Return base + 10 N for the next node N, or the next ports of that kind that are free."""
    taken = {port for one in listed.members if Place(host).fits(one) for port in one.address[1:]}
    for step in range(_SLOTS):
        slot = (listed.next_number - 1 + step) % _SLOTS + 1
        address = _address(host, deployment.base_port + PORTS_PER_NODE * slot)
        ends = (address.client, address.peer, address.http)
        if taken.isdisjoint(address[1:]) and (deployment.is_spread or all(map(is_free, ends))):
            return address.client_port
    raise DeploymentError(f"all usual ports of {host} are in use: give HOST:PORT")
