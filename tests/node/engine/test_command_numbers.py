"""Command numbers that released rules do not use stay unknown, even if newer code assigns them."""

import struct
from collections.abc import Callable, Iterator
from contextlib import ExitStack

import pytest

from quorumbook.node.domain import command_senders
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_senders import COMMAND_SENDERS, COMMAND_SINCE
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES, COMMAND_SIZES
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Role
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.command_kinds import is_forbidden_for_agent, may_add_risk
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.admin_commands import ActFinder
from quorumbook.node.protocol.encoding import encode_trace_context
from quorumbook.node.protocol.framing import FrameScanner
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import VenueDriver, address_of, genesis, key_of

CLIENT_NUMBERS = {1: {*range(1, 64)} - {12, 29, 30}, 2: {*range(1, 64)} - {29, 30}}
"""The commands of clients under the released rules. These sets never change."""
LEADER_NUMBERS = {64, 65, 66, 67}
NEW = 127
SIZE = 24

AddCommand = Callable[[int, int], None]


@pytest.fixture
def add_command() -> Iterator[AddCommand]:
    """Return a function that enters command NEW into the generated tables, without a handler."""
    with ExitStack() as undo:

        def add(sender: int, since: int) -> None:
            size = 0 if sender == command_senders.LEADER else SIZE
            entries = (
                (CLIENT_COMMAND_SIZES, size),
                (COMMAND_SENDERS, sender),
                (COMMAND_SINCE, since),
            )
            for table, value in entries:
                undo.callback(table.__setitem__, NEW, table[NEW])
                table[NEW] = value
            COMMAND_SIZES[NEW] = SIZE
            undo.callback(COMMAND_SIZES.pop, NEW)

        yield add


def frame(kind: int, sequence: int = 1, size: int = SIZE) -> bytes:
    """Return a command for account 1."""
    return struct.pack("<ihhqi", size, kind, 0, sequence, 1).ljust(size, b"\0")


def send(driver: VenueDriver, session: int, kind: int, size: int = SIZE) -> Code:
    """Return the code of the reply to a command. Session 0 is the leader."""
    sequence = driver.next_sequence.get(session, 0)
    if session:
        driver.next_sequence[session] += 1
    return driver.apply_records([c.record(session, frame(kind, sequence, size))]).replies[0].code


def scanned(data: bytes) -> FrameScanner:
    """Return a scanner with an open session, after it has read `data`."""
    scanner = FrameScanner(4_096)
    scanner.open(7, 1, 16)
    scanner.feed(data)
    return scanner


@pytest.mark.parametrize("rules", CLIENT_NUMBERS)
def test_released_rules_know_only_their_own_commands(rules: int) -> None:
    # No command has 1,000 bytes, so a known one is MALFORMED and none is executed.
    driver = VenueDriver(genesis(rules_version=rules))
    for session, known in ((driver.operator, CLIENT_NUMBERS[rules]), (0, LEADER_NUMBERS)):
        for kind in (*range(-1, 130), 255, 256, 32_767):
            expected = Code.MALFORMED if kind in known else Code.UNKNOWN_COMMAND
            assert send(driver, session, kind, 1_000) == expected, kind


@pytest.mark.parametrize("sender", [command_senders.OPERATOR, command_senders.LEADER])
def test_command_of_newer_rules_leaves_the_same_state_as_an_unknown_one(
    add_command: AddCommand, sender: int
) -> None:
    def run() -> tuple[set[Code], bytes, object]:
        driver = VenueDriver(genesis(rules_version=2))
        sessions = (driver.operator, 0)
        codes = {send(driver, one, NEW, size) for one in sessions for size in (SIZE, SIZE + 8)}
        return codes, driver.venue.digest, driver.checkpoint()

    before = run()
    add_command(sender, 3)

    assert run() == before
    assert before[0] == {Code.UNKNOWN_COMMAND}


@pytest.mark.parametrize("kind", [0, 64, 67, NEW, 128])
@pytest.mark.parametrize("before", [b"", encode_trace_context(b"t" * 16, b"s" * 8)])
def test_gateway_refuses_an_unassigned_number_at_once(before: bytes, kind: int) -> None:
    scanner = scanned(before + frame(kind)[:16])
    assert (scanner.refusal, scanner.detail) == (refusals.FRAME_TYPE_UNKNOWN, kind)


def test_new_command_type_is_accepted_traced_and_audited_by_the_gateway(
    add_command: AddCommand,
) -> None:
    add_command(command_senders.OPERATOR, 3)
    scanner = scanned(encode_trace_context(b"t" * 16, b"s" * 8) + frame(NEW))

    assert (scanner.records, len(scanner.contexts)) == (c.record(7, frame(NEW)), 1)
    assert len(ActFinder().find(c.group([scanner.records], 1))) == 1
    assert scanned(frame(NEW, size=SIZE + 8)).refusal == refusals.FRAME_SIZE_MISMATCH


@pytest.mark.parametrize(
    "sender", [command_senders.OPERATOR, command_senders.RESOLVER, command_senders.REPLICA]
)
def test_trader_cannot_send_a_new_command_of_another_role(
    add_command: AddCommand, sender: int
) -> None:
    add_command(sender, 2)
    driver = VenueDriver(genesis(rules_version=2))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))

    assert send(driver, driver.open_session(key_of(1)), NEW) == Code.NOT_PERMITTED


def test_new_account_command_type_is_denied_to_everybody_until_it_has_a_row(
    add_command: AddCommand,
) -> None:
    add_command(command_senders.ACCOUNT, 2)
    driver = VenueDriver(genesis(rules_version=2))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.execute(c.KeyGrant(key_of(2), Role.BROKER))
    driver.execute(a.AgentSet(1, key_of(3)), driver.open_session(key_of(1)))

    for session in (driver.operator, *(driver.open_session(key_of(n)) for n in (1, 2, 3))):
        assert send(driver, session, NEW) == Code.NOT_PERMITTED
    assert may_add_risk(NEW)
    assert is_forbidden_for_agent(Key(1, Role.TRADER, 1, bytes(32)), NEW, NEWEST_RULES)
