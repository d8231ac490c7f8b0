"""What an operator may ask for. A request never changes the voters: see `steps`."""

import ipaddress
import re
from dataclasses import replace
from enum import IntEnum
from typing import Final, NamedTuple

from quorumbook.config.schema import MAX_NODE_NUMBER
from quorumbook.node.membership.member_list import (
    MAX_HOST_BYTES,
    Address,
    ListedMember,
    Membership,
    Wanted,
)

VOTER_COUNTS: Final = frozenset({3, 5})
MAX_LEARNERS: Final = 2
_HOST_NAME: Final = re.compile(r"[\w-]+(\.[\w-]+)*\.?", re.ASCII)
_PORTS: Final = range(1, 65_536)


class Change(IntEnum):
    """The kinds of requests."""

    ADD = 1
    """A new learner at `address`, which stays one."""
    PROMOTE = 2
    """The learners `numbers` shall vote."""
    REMOVE = 3
    """The members `numbers` shall leave. Learners leave at once."""
    REPLACE = 4
    """A new node at `address` shall take the place of the one member in `numbers`."""
    MOVE = 5
    """The one member in `numbers` has a new `address`."""
    CANCEL = 6
    """Nothing is wanted any more, and the learners that were to vote are removed."""


class MemberRequest(NamedTuple):
    """A request to change the list of version `based_on`. Repeating it changes nothing."""

    change: Change
    based_on: int
    numbers: tuple[int, ...] = ()
    address: Address | None = None
    key: int = 0
    """The number of the key that asks."""
    signed: bytes = b""
    """The same request with that key's signature: see `signed_requests`."""


class Refusal(IntEnum):
    """Why a request was not appended."""

    OLD_RULES = 1
    """The cluster is under rules without member changes."""
    STALE = 2
    """The list has changed since `based_on`: read it again."""
    BUSY = 3
    """The last list is not committed yet, or the leadership is changing: ask again."""
    NO_MAJORITY = 4
    """A majority of the voters has not answered within a second."""
    MALFORMED = 5
    UNKNOWN_MEMBER = 6
    BAD_ADDRESS = 7
    ADDRESS_IN_USE = 8
    TOO_MANY_LEARNERS = 9
    VOTER_COUNT = 10
    """The change would not end with 3 or 5 voters."""
    NO_CHANGE = 11
    NO_NUMBERS_LEFT = 12
    UNSIGNED = 13
    """The exchange needs an operator's signature, and it is missing, wrong or expired."""


class ChangeRefusedError(Exception):
    """A request was refused, and nothing has changed. The message is for the operator."""

    def __init__(self, refusal: Refusal, reason: str) -> None:
        """Store the kind of refusal."""
        super().__init__(reason)
        self.refusal = refusal


_Members = dict[int, ListedMember]


def requested_list(current: Membership, request: MemberRequest) -> Membership:
    """Return the list that follows `current` by `request`. Raises ChangeRefusedError.

    A new node has the number `next_number - 1` in it.
    """
    if request.based_on != current.version:
        raise ChangeRefusedError(
            Refusal.STALE,
            f"the request is for member list {request.based_on}, the cluster has {current.version}",
        )
    _check_form(current, request)
    members = {member.number: member for member in current.members}
    _carry_out(members, request, new_number(current))
    result = replace(current.successor(members.values()), key=request.key)
    if result.members == current.members:
        raise ChangeRefusedError(Refusal.NO_CHANGE, "the member list already says so")
    _check_counts(result)
    _check_addresses(result)
    return result


def new_number(current: Membership) -> int:
    """Return the number for a new node: one that no machine has had."""
    return current.next_number


def _check_form(current: Membership, request: MemberRequest) -> None:
    change, count = request.change, len(request.numbers)
    if change in {Change.PROMOTE, Change.REMOVE}:
        has_numbers = count > 0
    else:
        has_numbers = count == (change in {Change.REPLACE, Change.MOVE})
    needs_address = change in {Change.ADD, Change.REPLACE, Change.MOVE}
    if not has_numbers or needs_address != (request.address is not None):
        address = "no address" if request.address is None else "an address"
        raise ChangeRefusedError(
            Refusal.MALFORMED, f"{change.name} cannot be done with {count} nodes and {address}"
        )
    if len(set(request.numbers)) != count:
        raise ChangeRefusedError(Refusal.MALFORMED, "the request names a node twice")
    for number in request.numbers:
        if number not in current.numbers:
            listed = ", ".join(map(str, current.numbers))
            raise ChangeRefusedError(
                Refusal.UNKNOWN_MEMBER, f"node {number} is not among the members {listed}"
            )


def _carry_out(members: _Members, request: MemberRequest, new: int) -> None:
    address = request.address
    if request.change is Change.CANCEL:
        _cancel(members)
    elif address is None:
        for number in request.numbers:
            (_promote if request.change is Change.PROMOTE else _remove)(members, number)
    elif request.change is Change.ADD:
        members[new] = ListedMember(new, address, votes=False)
    elif request.change is Change.MOVE:
        members[request.numbers[0]] = members[request.numbers[0]]._replace(address=address)
    else:
        old = members[request.numbers[0]]
        if old.wanted is Wanted.LEAVE:
            raise ChangeRefusedError(Refusal.NO_CHANGE, f"node {old.number} is leaving already")
        _remove(members, old.number)
        wanted = Wanted.VOTE if old.votes else old.wanted
        members[new] = ListedMember(new, address, votes=False, wanted=wanted)


def _promote(members: _Members, number: int) -> None:
    member = members[number]
    members[number] = member._replace(wanted=Wanted.STAY if member.votes else Wanted.VOTE)


def _remove(members: _Members, number: int) -> None:
    if members[number].votes:
        members[number] = members[number]._replace(wanted=Wanted.LEAVE)
    else:
        del members[number]


def _cancel(members: _Members) -> None:
    for member in list(members.values()):
        if member.wanted is Wanted.VOTE:
            del members[member.number]
        else:
            members[member.number] = member._replace(wanted=Wanted.STAY)


def _check_counts(result: Membership) -> None:
    if result.next_number > MAX_NODE_NUMBER + 1:
        raise ChangeRefusedError(
            Refusal.NO_NUMBERS_LEFT, f"all {MAX_NODE_NUMBER} node numbers have been given out"
        )
    if len(result.learners) > MAX_LEARNERS:
        raise ChangeRefusedError(
            Refusal.TOO_MANY_LEARNERS,
            f"a cluster has at most {MAX_LEARNERS} learners: promote or remove one first",
        )
    count = len(result.final_voters)
    if count not in VOTER_COUNTS:
        raise ChangeRefusedError(
            Refusal.VOTER_COUNT, f"this would end with {count} voters, and a cluster has 3 or 5"
        )


def _check_addresses(result: Membership) -> None:
    """Refuse what others cannot dial. The first list takes its addresses from `node.toml`."""
    owners: dict[tuple[str, int], int] = {}
    for number, (host, *ports), _votes, _wanted in result.members:
        fault = _host_fault(host)
        if not all(port in _PORTS for port in ports):
            fault = "has a port outside 1 to 65535"
        if fault:
            raise ChangeRefusedError(Refusal.BAD_ADDRESS, f"node {number} at {host!r} {fault}")
        for port in ports:
            endpoint = (host.lower(), port)
            if endpoint in owners:
                raise ChangeRefusedError(
                    Refusal.ADDRESS_IN_USE, f"node {owners[endpoint]} uses port {port} of {host}"
                )
            owners[endpoint] = number


def _host_fault(host: str) -> str:
    if len(host.encode(errors="replace")) > MAX_HOST_BYTES:
        return f"has a host of more than {MAX_HOST_BYTES} bytes"
    try:
        is_any = ipaddress.ip_address(host).is_unspecified
    except ValueError:
        return "" if _HOST_NAME.fullmatch(host) else "has neither a host name nor an IP address"
    return "cannot be dialled: move it to the address that others use" if is_any else ""
