# Generated from node/schema/records/members.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The record of a cluster's member."""

from typing import Any, NamedTuple

from quorumbook.client.formats import records as formats
from quorumbook.client.names import text_of


class MemberRecord(NamedTuple):
    """A node of the cluster.

    For a trader's key, the answer has only voters, and only `version`, `number`, `votes`, `leads`,
    `client_port` and `host`.
    """

    version: int
    """Counts the member lists, the same in all records; 0 until the members first change."""
    next_number: int
    """Number that the next new node gets, the same in all records."""
    first_joined: int
    """Nodes with lower numbers are those that the cluster was created with."""
    number: int
    """Number of the node."""
    votes: bool
    """True unless `votes` is 0: 1 for a voter, 0 for a learner."""
    wanted: int
    """0 to stay as it is, 1 to become a voter, 2 to leave."""
    leads: bool
    """True unless `leads` is 0: 1 for the leader, as far as the answering node knows."""
    client_port: int
    """Port for clients."""
    peer_port: int
    """Port for the other nodes."""
    http_port: int
    """Port for metrics and status."""
    state: int
    """As the leader sees it.

    1 in step, 2 catching up, 3 loading a snapshot, 4 recovering, 5 not connected, 6 program too
    old; 0 from a follower.
    """
    behind: int
    """Log entries that the node lacks; -1 if that is not known."""
    silent_ms: int
    """Time since its last answer to the leader."""
    host: str
    """Name or IP address."""


def _member(fields: tuple[Any, ...]) -> MemberRecord:
    return MemberRecord(
        version=fields[0],
        next_number=fields[1],
        first_joined=fields[2],
        number=fields[3],
        votes=fields[4] != 0,
        wanted=fields[5],
        leads=fields[6] != 0,
        client_port=fields[7],
        peer_port=fields[8],
        http_port=fields[9],
        state=fields[10],
        behind=fields[11],
        silent_ms=fields[12],
        host=text_of(fields[13]),
    )


def parse_members(records: bytes) -> list[MemberRecord]:
    """Read MEMBER records."""
    return list(map(_member, formats.MEMBER.iter_unpack(records)))
