"""Finding the admin commands in a log entry, for the audit log."""

import struct

import pytest

from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, RULES_VERSION
from quorumbook.node.protocol.admin_commands import ActFinder
from tests.support.commands import accounts as a
from tests.support.commands import basic as c

COMMANDS: list[c.Command] = [
    c.Deposit(1, 5, 1),
    c.CancelAll(1),
    a.Stop(1, 1, 1),
    c.Place(1, 1, 1, 4_000, 1, 1),
    c.EventCreate(),
]
RECORDS = [c.record(1, command.frame(place + 1)) for place, command in enumerate(COMMANDS)]


def group(body: bytes, length: int | None = None) -> bytes:
    """Return a log entry with these records. Its header has `length`, by default the true one."""
    size = ENTRY_HEADER_SIZE + len(body) if length is None else length
    return struct.pack("<ihhqii", size, RULES_VERSION, 0, 1, 5, 0) + body


def test_finder_returns_admin_commands_and_skips_trading_commands() -> None:
    whole = group(b"".join(RECORDS))
    found = ActFinder().find(whole)

    assert [place for place, _ in found] == [0, 2, 4]
    assert all(whole[at:].startswith(RECORDS[place]) for place, at in found)


@pytest.mark.parametrize(
    ("data", "places"),
    [
        (b"", []),
        (group(b"")[:-1], []),
        (group(b"".join(RECORDS))[:-1], [0, 2]),
        (group(b"".join(RECORDS), ENTRY_HEADER_SIZE + len(RECORDS[0])), [0]),
        (group(RECORDS[0] + RECORDS[2][:8] + bytes(40)), [0]),
        (group(RECORDS[0][:14] + b"\x01" + RECORDS[0][15:] + RECORDS[4]), [0, 1]),
    ],
)
def test_admin_command_search_stops_at_a_malformed_record_as_the_engine_does(
    data: bytes, places: list[int]
) -> None:
    # A record with flags names the slot of an approval, and is found.
    assert [place for place, _ in ActFinder().find(data)] == places
