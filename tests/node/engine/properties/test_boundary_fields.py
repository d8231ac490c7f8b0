"""No valid command raises when one or two of its fields are set to boundary values.

Random bytes seldom get this far: a field matters only if the rest of the command is valid.
"""

import random
import struct
from collections.abc import Iterator
from dataclasses import replace

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import KEY_REGISTER, PLACE_WITH_TERMS
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent, TimeInForce
from quorumbook.node.engine.venue import Venue, restore
from tests.node.engine.properties.test_every_command import Tour
from tests.node.engine.test_approvals import BROKER, VICTIM, Approving
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import SECOND_NS

GROUP_HEADER, BODY = 24, 16
BOUNDARIES = {
    "<h": tuple(range(-1, 7)),
    "<i": (0, 1, 2, 3, 5, -1, 4_999, 9_999, 10_000, 10_001, 1 << 30, 2**31 - 1, -(2**31)),
    "<q": (0, 1, -1, 100, 10**10 + 1, 10**18, 10**18 + 1, 1 << 62, 2**63 - 1, -(2**63)),
}
PAIRS = 300
"""Pairs of changes per command, chosen at random with a fixed seed."""
USES = 10
"""Commands that one copy of a venue accepts before the next takes its place."""


def variants(frame: bytes, choice: random.Random) -> Iterator[bytes]:
    """Yield a frame with one field changed, and with two, wherever its fields may begin."""
    changes = [
        (layout, at, value)
        for layout, values in BOUNDARIES.items()
        for at in range(BODY, len(frame), struct.calcsize(layout))
        for value in values
    ]
    if not changes:
        return
    pairs = [choice.sample(changes, 2) for _ in range(PAIRS)]
    for some in [*([one] for one in changes), *pairs]:
        changed = bytearray(frame)
        for layout, at, value in some:
            struct.pack_into(layout, changed, at, value)
        yield bytes(changed)


class Copies:
    """Disposable copies of a venue in its state before a command."""

    def __init__(self, venue: Venue, saved: dict[bytes, bytes]) -> None:
        """Take a checkpoint of `venue` into `saved`, which has the earlier ones."""
        frozen = venue.freeze()
        while not frozen.step(1_000):
            pass
        saved.update(frozen.changes)
        self.genesis = venue.genesis
        self.pages = sorted((key, value) for key, value in saved.items() if value)
        self.venue, self.left = restore(self.genesis, self.pages), USES

    def apply(self, number: int, frame: bytes) -> None:
        """Apply a command in a session (0 is the leader). Advance time if it is accepted."""
        session = self.venue.session(number)
        if self.left == 0 or (number and session is None):
            self.venue, self.left = restore(self.genesis, self.pages), USES
            session = self.venue.session(number)
        kind = struct.unpack_from("<h", frame, 4)[0]
        if session is not None:
            frame = frame[:8] + struct.pack("<q", session.next_sequence) + frame[BODY:]
            if kind == PLACE_WITH_TERMS:
                self.venue.preview(frame, 0, session.key.number).record(0)
        if kind == KEY_REGISTER:
            self.venue.preview_registration(frame)
        self.pass_time([c.record(number, frame)], 1)
        if struct.unpack_from("<i", self.venue.replies, 12)[0] == Code.OK:
            self.left -= 1
            self.pass_time([], SECOND_NS)

    def pass_time(self, records: list[bytes], span_ns: int) -> None:
        """Apply the next log entry."""
        group = c.group(records, self.venue.stamp_ns + span_ns)
        self.venue.apply(self.venue.log_index + 1, group)


@pytest.mark.parametrize("rules", [1, NEWEST_RULES])
def test_commands_with_boundary_values_do_not_raise(rules: int) -> None:
    """Each command is changed and applied to the state in which its original was accepted."""
    tour = Tour(rules)
    tour.trade()
    buy = (1, 1, Intent.BUY_YES, 4_000, 0)
    tour.execute(c.PlaceWithTerms(*buy, 50, TimeInForce.IOC, spend=10**6), by=tour.alice)
    tour.own()
    tour.end()
    tour.bet()
    engine, choice = tour.pair.engine, random.Random(1)
    venue, saved = Venue(engine.genesis), dict[bytes, bytes]()
    for index, group in engine.log:
        if len(group) > GROUP_HEADER:
            copies = Copies(venue, saved)
            number = struct.unpack_from("<i", group, GROUP_HEADER)[0]
            for frame in variants(group[GROUP_HEADER + 8 :], choice):
                copies.apply(number, frame)
        venue.apply(index, group)


def test_approvals_with_boundary_values_do_not_raise() -> None:
    driver, choice, saved = Approving(), random.Random(1), dict[bytes, bytes]()
    terms = p.Terms(BROKER, 1, slot=1, own_account=1, amount=10**6)
    assert driver.approve(terms) == Code.OK
    state = driver.venue.state
    approval = (state.treasury.accounts, state.key_count)
    copies = Copies(driver.venue, saved)
    for session, frame in (
        (0, driver.signed(replace(terms, nonce=2))[8:]),
        (driver.victim, p.ApprovalSet(VICTIM, replace(terms, nonce=2, slot=2)).frame(0)),
        (driver.broker, p.ApprovalTighten(*approval).frame(0)),
        (driver.broker, p.ApprovalEnd(*approval).frame(0)),
    ):
        for changed in variants(frame, choice):
            copies.apply(session, changed)
