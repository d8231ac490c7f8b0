"""The check of attestations that programs written for version 0.4.0 may call."""

from quorumbook.node.domain.commands import ATTEST_SIZE
from quorumbook.node.engine.authority.signed_writes import is_forged_attestation
from tests.support.engine.venue_driver import VenueDriver


def test_attestation_needs_no_signature_before_commands_are_signed() -> None:
    assert not is_forged_attestation(VenueDriver().venue.state, bytes(ATTEST_SIZE), 0)
