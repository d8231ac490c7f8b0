"""How the leader gets from a list to what is wanted in it: one voter at a time."""

from collections.abc import Collection

from quorumbook.node.membership.member_list import Membership, Wanted


def next_list(
    current: Membership, leader: int, caught_up: Collection[int], silent: Collection[int]
) -> Membership | None:
    """Return the list with one voter more or less that comes next, or None to wait.

    A result without `leader` must not be appended: another voter has to lead first.
    """
    leaving = [member.number for member in current.members if member.wanted is Wanted.LEAVE]
    leaving.sort(key=lambda number: (number not in silent, number == leader))
    successors = [
        member
        for member in current.members
        if member.wanted is Wanted.VOTE and member.number in caught_up
    ]
    voters = len(current.voters)
    # Beside a dead voter, one more would raise the majority: a single failure would stop all.
    removes_first = bool(leaving and successors) and leaving[0] in silent and voters % 2 == 1
    if leaving and (voters > len(current.final_voters) or removes_first):
        return current.successor(one for one in current.members if one.number != leaving[0])
    if not successors:
        return None
    promoted = successors[0]._replace(votes=True, wanted=Wanted.STAY)
    return current.successor(
        promoted if member.number == promoted.number else member for member in current.members
    )


def is_step(current: Membership, following: Membership) -> bool:
    """Return whether `next_list` can give `following`, whoever has caught up or is silent."""
    choices = [(), *((number,) for number in current.numbers)]
    steps = (next_list(current, 0, ready, silent) for ready in choices for silent in choices)
    return any(step is not None and step.encode() == following.encode() for step in steps)
