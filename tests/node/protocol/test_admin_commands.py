"""Acts in a group: each is found at the place of its reply, however the group is cut."""

import struct

import pytest

from quorumbook.node.domain.groups import GROUP_HEADER_SIZE, RULES_VERSION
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
    """Return a group of these records whose header says `length`, by default the right one."""
    size = GROUP_HEADER_SIZE + len(body) if length is None else length
    return struct.pack("<ihhqii", size, RULES_VERSION, 0, 1, 5, 0) + body


def test_what_administers_is_found_and_what_trades_is_not() -> None:
    """With the place among the records and where the record is."""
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
        (group(b"".join(RECORDS), GROUP_HEADER_SIZE + len(RECORDS[0])), [0]),
        (group(RECORDS[0] + RECORDS[2][:8] + bytes(40)), [0]),
        (group(RECORDS[0][:14] + b"\x01" + RECORDS[0][15:] + RECORDS[4]), [1]),
    ],
)
def test_torn_and_bent_groups_end_where_the_venue_ends(data: bytes, places: list[int]) -> None:
    """Nothing is guessed behind a record that does not fit; flags make an unknown command."""
    assert [place for place, _ in ActFinder().find(data)] == places
