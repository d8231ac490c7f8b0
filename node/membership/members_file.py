"""`members.toml`: the newest committed list, for the command line and settlers.

The node writes it until commands are signed, and then only `quorumbook members` does. Consensus
never reads it.
"""

import json
from contextlib import suppress
from pathlib import Path
from typing import Final, Literal

from msgspec import Struct

from quorumbook.config.loading import ConfigError, convert, read
from quorumbook.config.schema import Member, NodeConfig
from quorumbook.node.membership.member_list import Address, ListedMember, Membership, Wanted

MEMBERS_FILE: Final = "members.toml"


class _Entry(Member, frozen=True):
    votes: bool
    wanted: Literal["stay", "vote", "leave"]


class _File(Struct, frozen=True):
    version: int
    next_number: int
    first_joined: int
    key: int
    members: list[_Entry]


def members_text(membership: Membership) -> str:
    """Return the content of the file."""
    lines = [
        "# Written from the cluster's log. Do not edit it: use `quorumbook members`.",
        f"version = {membership.version}",
        f"next_number = {membership.next_number}",
        f"first_joined = {membership.first_joined}",
        f"key = {membership.key}",
    ]
    for number, address, votes, wanted in membership.members:
        fields = {"number": number, **address._asdict(), "votes": votes}
        lines += ["", "[[members]]"]
        lines += [f"{name} = {json.dumps(value)}" for name, value in fields.items()]
        lines.append(f'wanted = "{wanted.name.lower()}"')
    return "\n".join(lines) + "\n"


def read_members(folder: Path) -> Membership | None:
    """Return the list in `folder`; None if there is no file. Raises ConfigError."""
    path = folder / MEMBERS_FILE
    if not path.exists():
        return None
    found = convert(read(path), _File, str(path))
    members = tuple(
        ListedMember(entry.number, Address.of(entry), entry.votes, Wanted[entry.wanted.upper()])
        for entry in found.members
    )
    return Membership(found.version, members, found.next_number, found.first_joined, found.key)


def current_members(config: NodeConfig) -> list[Member]:
    """Return the members as this node last knew them: of `members.toml`, else of `node.toml`.

    Raises ConfigError.
    """
    lists = [read_members(Path(config.data))]
    with suppress(ConfigError, OSError):  # That of `quorumbook members` may be another user's.
        lists.append(read_members(Path(config.data).parent))
    listed = max(filter(None, lists), key=lambda one: one.version, default=None)
    return [member.as_setting() for member in listed.members] if listed else list(config.members)
