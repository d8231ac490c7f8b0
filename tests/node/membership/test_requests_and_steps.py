"""Member lists: their bytes, the operator's requests, and the leader's steps."""

from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

import pytest

from quorumbook.config.schema import MAX_NODE_NUMBER
from quorumbook.node.membership.member_list import Address, Membership, decode_membership
from quorumbook.node.membership.members_file import MEMBERS_FILE, members_text, read_members
from quorumbook.node.membership.requests import (
    Change,
    ChangeRefusedError,
    MemberRequest,
    Refusal,
    requested_list,
)
from quorumbook.node.membership.steps import next_list


def at(number: int) -> Address:
    return Address(f"10.0.0.{number}", 7410, 7411, 7412)


THREE = Membership.founding({number: at(number) for number in (1, 2, 3)})
FIVE = Membership.founding({number: at(number) for number in (1, 2, 3, 4, 5)})


def ask(
    current: Membership, change: Change, *numbers: int, to: Address | None = None
) -> Membership:
    return requested_list(current, MemberRequest(change, current.version, numbers, to, key=7))


REPLACING = ask(THREE, Change.REPLACE, 3, to=at(4))
TWO_LEARNERS = ask(ask(THREE, Change.ADD, to=at(4)), Change.ADD, to=at(5))


def steps(current: Membership, silent: Collection[int] = ()) -> list[tuple[int, ...]]:
    """Return the voters after each step of leader 1, if all learners have caught up."""
    found = []
    while following := next_list(current, 1, current.learners, silent):
        current = following
        found.append(current.voters)
    assert current.is_settled
    return found


def test_list_survives_its_bytes_and_its_file(tmp_path: Path) -> None:
    assert decode_membership(REPLACING.encode()) == REPLACING
    assert read_members(tmp_path) is None
    (tmp_path / MEMBERS_FILE).write_text(members_text(REPLACING))
    assert read_members(tmp_path) == REPLACING


def test_cut_extended_or_unordered_list_is_refused() -> None:
    data = REPLACING.encode()
    unordered = replace(REPLACING, members=REPLACING.members[::-1]).encode()
    for bad in (*(data[:size] for size in range(len(data))), data + b"\0", unordered):
        with pytest.raises(ValueError, match="member list"):
            decode_membership(bad)


def test_request_leaves_the_voters_as_they_are() -> None:
    assert (REPLACING.voters, REPLACING.learners) == ((1, 2, 3), (4,))
    assert (REPLACING.final_voters, REPLACING.version, REPLACING.key) == ((1, 2, 4), 1, 7)


def test_successor_votes_before_a_living_voter_leaves() -> None:
    assert next_list(REPLACING, 1, (), ()) is None
    assert steps(REPLACING) == [(1, 2, 3, 4), (1, 2, 4)]


def test_silent_voter_leaves_first_once_its_successor_has_caught_up() -> None:
    assert next_list(REPLACING, 1, (), (3,)) is None
    assert steps(REPLACING, silent=(3,)) == [(1, 2), (1, 2, 4)]


def test_three_become_five_and_five_three_with_the_leader_last() -> None:
    assert steps(ask(TWO_LEARNERS, Change.PROMOTE, 4, 5)) == [(1, 2, 3, 4), (1, 2, 3, 4, 5)]
    assert steps(ask(FIVE, Change.REMOVE, 1, 5)) == [(1, 2, 3, 4), (2, 3, 4)]


def test_two_replacements_never_make_seven_voters() -> None:
    both = ask(ask(FIVE, Change.REPLACE, 4, to=at(6)), Change.REPLACE, 5, to=at(7))
    assert [len(voters) for voters in steps(both)] == [6, 5, 6, 5]


def test_number_of_a_cancelled_node_is_not_given_out_again() -> None:
    cancelled = ask(REPLACING, Change.CANCEL)
    assert cancelled.members == THREE.members
    assert [number for number in range(1, 7) if cancelled.has_removed(number)] == [4]
    assert ask(cancelled, Change.ADD, to=at(4)).learners == (5,)


def test_successor_that_never_comes_can_be_replaced() -> None:
    assert ask(REPLACING, Change.REPLACE, 4, to=at(5)).final_voters == (1, 2, 5)


def test_leader_that_listens_on_all_addresses_must_be_moved_first() -> None:
    anywhere = Membership.founding({1: at(1)._replace(host="::"), 2: at(2), 3: at(3)})
    with pytest.raises(ChangeRefusedError, match="node 1 at '::' cannot be dialled: move it"):
        ask(anywhere, Change.ADD, to=at(4))
    assert ask(anywhere, Change.MOVE, 1, to=at(1)).members == THREE.members


@pytest.mark.parametrize(
    ("current", "asked", "refusal"),
    [
        (REPLACING, MemberRequest(Change.REPLACE, 0, (3,), at(4)), Refusal.STALE),
        (THREE, MemberRequest(Change.ADD, 0), Refusal.MALFORMED),
        (THREE, MemberRequest(Change.ADD, 0, (1,), at(4)), Refusal.MALFORMED),
        (THREE, MemberRequest(Change.REMOVE, 0), Refusal.MALFORMED),
        (FIVE, MemberRequest(Change.REMOVE, 0, (4, 4)), Refusal.MALFORMED),
        (THREE, MemberRequest(Change.MOVE, 0, (4,), at(4)), Refusal.UNKNOWN_MEMBER),
        (THREE, MemberRequest(Change.ADD, 0, (), Address("a" * 65, 1, 2, 3)), Refusal.BAD_ADDRESS),
        (THREE, MemberRequest(Change.ADD, 0, (), Address("a:7410", 1, 2, 3)), Refusal.BAD_ADDRESS),
        (THREE, MemberRequest(Change.ADD, 0, (), Address("a", 0, 2, 3)), Refusal.BAD_ADDRESS),
        (THREE, MemberRequest(Change.REPLACE, 0, (3,), at(3)), Refusal.ADDRESS_IN_USE),
        (TWO_LEARNERS, MemberRequest(Change.ADD, 2, (), at(6)), Refusal.TOO_MANY_LEARNERS),
        (TWO_LEARNERS, MemberRequest(Change.PROMOTE, 2, (4,)), Refusal.VOTER_COUNT),
        (THREE, MemberRequest(Change.REMOVE, 0, (3,)), Refusal.VOTER_COUNT),
        (REPLACING, MemberRequest(Change.REMOVE, 1, (4,)), Refusal.VOTER_COUNT),
        (REPLACING, MemberRequest(Change.REPLACE, 1, (3,), at(5)), Refusal.NO_CHANGE),
        (THREE, MemberRequest(Change.CANCEL, 0), Refusal.NO_CHANGE),
        (
            replace(THREE, next_number=MAX_NODE_NUMBER + 1),
            MemberRequest(Change.ADD, 0, (), at(4)),
            Refusal.NO_NUMBERS_LEFT,
        ),
    ],
)
def test_refusals(current: Membership, asked: MemberRequest, refusal: Refusal) -> None:
    with pytest.raises(ChangeRefusedError) as refused:
        requested_list(current, asked)
    assert refused.value.refusal is refusal
