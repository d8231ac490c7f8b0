"""Which lists follow from a signed request, and which are steps that carry it out."""

from dataclasses import replace

import pytest
from nacl.signing import SigningKey

from quorumbook.node.member_frames import (
    decode_change,
    encode_signed_change,
    is_proven,
    signed_request_in,
)
from quorumbook.node.membership.member_list import Address, Membership, Wanted, decode_list_entry
from quorumbook.node.membership.requests import Change, MemberRequest, requested_list
from quorumbook.node.membership.signed_requests import follows_from, read_request, sign_request
from quorumbook.node.membership.steps import is_step


def at(number: int) -> Address:
    return Address(f"10.0.0.{number}", 7410, 7411, 7412)


KEY = SigningKey(bytes(32))
PUBLIC = bytes(KEY.verify_key)
CLUSTER = b"c" * 16
THREE = Membership.founding({number: at(number) for number in (1, 2, 3)})
REPLACE = MemberRequest(Change.REPLACE, 0, (3,), at(4), key=7)
REPLACING = requested_list(THREE, REPLACE)
SIGNED = sign_request(REPLACE, KEY, CLUSTER, 100)


def test_signature_covers_every_byte() -> None:
    assert read_request(SIGNED, CLUSTER, 100, {PUBLIC: 7}.get) == REPLACE._replace(signed=SIGNED)
    for place, byte in enumerate(SIGNED):
        changed = SIGNED[:place] + bytes([byte ^ 1]) + SIGNED[place + 1 :]
        assert read_request(changed, CLUSTER, 0, lambda _public: 7) is None


def test_frame_and_log_entry_carry_the_signed_request() -> None:
    frame = encode_signed_change(5, SIGNED, PUBLIC, b"cluster key")
    assert decode_change(frame) == (5, REPLACE[:4])
    assert is_proven(frame, PUBLIC, [b"cluster key"])
    assert signed_request_in(frame) == SIGNED
    KEY.verify_key.verify(
        b"quorumbook members change 2" + CLUSTER + frame[16:120] + frame[152:192], frame[192:]
    )
    for signed in (SIGNED, b""):
        assert decode_list_entry(REPLACING.encode() + signed) == (REPLACING, signed)


@pytest.mark.parametrize("asked", [REPLACE, MemberRequest(Change.MOVE, 0, (1,), at(11))])
def test_first_list_may_have_other_addresses_than_the_followers_settings(
    asked: MemberRequest,
) -> None:
    own = Membership.founding({number: at(10 + number) for number in (1, 2, 3)})
    assert follows_from(own, asked, requested_list(THREE, asked))
    assert not follows_from(own, asked, requested_list(THREE, asked._replace(address=at(9))))
    assert not follows_from(own, asked, requested_list(THREE, asked._replace(numbers=(2,))))


def test_request_counts_once() -> None:
    add = MemberRequest(Change.ADD, 0, (), at(5))
    assert not follows_from(REPLACING, add, requested_list(REPLACING, add._replace(based_on=1)))


def test_step_changes_one_voter_that_the_operator_has_named() -> None:
    one, two, three, four = REPLACING.members
    voter = four._replace(votes=True, wanted=Wanted.STAY)
    promoted = REPLACING.successor([one, two, three, voter])
    assert is_step(REPLACING, promoted)
    assert is_step(promoted, promoted.successor([one, two, voter]))
    assert is_step(REPLACING, REPLACING.successor([one, two, four]))
    assert not is_step(REPLACING, REPLACING.successor([one, three, four]))
    assert not is_step(REPLACING, REPLACING.successor([one, two, voter]))
    assert not is_step(REPLACING, replace(promoted, founders=(1,)))
    assert not is_step(THREE, THREE.successor([one, two]))


def test_voter_that_is_marked_to_vote_lets_nobody_leave() -> None:
    one, two, three = THREE.members
    marked = THREE.successor([one, two, three._replace(wanted=Wanted.VOTE)])
    assert not is_step(marked, marked.successor([one, two]))
