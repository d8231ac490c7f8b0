"""Signatures that a node verifies early, or on several threads, get the engine's own verdicts."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.early_verification import EarlyVerification
from tests.support.commands import basic as c
from tests.support.signed_writes import ACCOUNTS, ALICE, BOB, SigningVenue, signed_write

WRITES = 20


@pytest.fixture
def venue() -> SigningVenue:
    return SigningVenue().require_signatures()


def entry(venue: SigningVenue, later_ns: int = 0) -> bytes:
    """Return writes that are not linked, each followed by a forged copy."""
    records: list[bytes] = []
    for name in range(1, WRITES + 1):
        write = venue.write(ALICE, c.buy_yes(ACCOUNTS[ALICE], 1, 4_000, 100, name))
        forged = signed_write(BOB, bytes(16), venue.sessions[ALICE], write.frames, 0)
        records += [*write.records, *forged.records]
    return c.group(records, venue.venue.stamp_ns + later_ns)


@pytest.mark.parametrize(("threads", "leads"), [(1, True), (3, True), (3, False)])
def test_outcome_is_the_same_as_without_it(venue: SigningVenue, threads: int, leads: bool) -> None:
    group, node, verification = entry(venue), venue.restored(), EarlyVerification(threads)
    if leads:
        verification.proposed(node.venue, group)
    verification.committed(node.venue, group)

    assert sorted(node.venue.verifier.verdicts.values()) == [False] * WRITES + [True] * WRITES
    outcome = node.apply_group(group)
    assert outcome == venue.apply_group(group)
    codes = [reply.code for reply in outcome.replies if reply.session]
    assert codes == [Code.OK, Code.SIGNATURE_INVALID] * WRITES
    assert node.venue.digest == venue.venue.digest


@pytest.mark.parametrize("later_ns", [0, 1], ids=["same timestamp", "later timestamp"])
def test_verdicts_of_a_lost_entry_do_not_count_for_the_one_in_its_place(
    venue: SigningVenue, later_ns: int
) -> None:
    node, verification = venue.restored(), EarlyVerification(1)
    lost = venue.write(ALICE, c.buy_yes(ACCOUNTS[ALICE], 1, 4_000, 100, 1))
    changed = [lost.records[0], lost.records[1][:-8] + (999).to_bytes(8, "little")]
    group = c.group(changed, node.venue.stamp_ns + later_ns)

    verification.proposed(node.venue, c.group(lost.records, node.venue.stamp_ns))
    verification.committed(node.venue, group)

    assert node.apply_group(group).replies[-1].code == Code.SIGNATURE_INVALID
