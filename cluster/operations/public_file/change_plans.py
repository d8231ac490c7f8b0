"""The plan of a change to a running exchange. Each operator computes it again before signing."""

from typing import Annotated, Final

from msgspec import Meta, Struct

from quorumbook.config import Member

_PORTS_OF_A_NODE: Final = 3
Name = Annotated[str, Meta(pattern=r"\A[A-Za-z0-9_.:-]{0,253}\Z")]
Part = Annotated[str, Meta(pattern=r"\A[a-z-]{1,20}(@[0-9]{1,4})?\Z")]
Place = Annotated[str, Meta(pattern=r"\A(?!.*\s\s)[^\x00-\x1f\x7f-\x9f]{1,300}\Z")]
PublicKey = Annotated[str, Meta(pattern=r"\A[0-9a-f]{64}\Z")]
Serial = Annotated[int, Meta(ge=0, lt=2**63 - 1)]
_KeyName = Annotated[str, Meta(pattern=r"\A[a-z-]{1,16}(-[0-9]{1,4}(-wallet)?)?\Z")]
_PublicPart = Annotated[str, Meta(pattern=r"\A[A-Za-z0-9+/=$:-]{0,200}\Z")]


class Node(Struct, frozen=True):
    """A member of the cluster."""

    number: Annotated[int, Meta(ge=1, le=9_999)]
    host: Name
    port: Annotated[int, Meta(ge=1, le=65_535 - _PORTS_OF_A_NODE)]
    """For clients. The next ones are for peers, for HTTP and for its settler."""

    @property
    def member(self) -> Member:
        """Its entry in node.toml."""
        return Member(self.number, self.host, self.port, self.port + 1, self.port + 2)


class Members(Struct, frozen=True):
    """The nodes of a cluster whose members have changed since its launch or last restore."""

    version: Annotated[int, Meta(ge=1, lt=2**63 - 1)]
    """Of the cluster's member list. The final list of a move has a higher one."""
    nodes: list[Node]
    """In the order of the public file."""


class Handover(Struct, frozen=True):
    """A key that one server encrypts for the others that need it."""

    giver: Name
    public: _PublicPart
    """Empty if the giver makes a new key."""


class OldBackups(Struct, frozen=True):
    """The backups from before the shared secrets were replaced."""

    store: Place
    key: PublicKey


class Change(Struct, frozen=True, kw_only=True):
    """What follows from the difference between two public files."""

    after: Serial
    """The serial number of the agreement that it follows."""
    hosts: list[Name]
    """The servers that take part, because their files change."""
    new_servers: list[Name]
    leaving_servers: list[Name]
    """Those of `hosts` that the new file lacks. They hand over their wallets, and stop."""
    absent_servers: list[Name]
    """They leave without taking part, because they are lost or not trusted."""
    added: dict[Name, list[Part]]
    removed: dict[Name, list[Part]]
    handed: dict[_KeyName, Handover]
    saved_keys: list[_KeyName]
    """The keys that a new server may take from a safe."""
    ended_keys: list[_PublicPart]
    """The public parts of keys that somebody knows who must no longer use them."""
    exposed: list[Name]
    """The servers on which such a person has been root."""
    exposed_parts: list[Part]
    leavers: list[Name]
    newcomers: list[Name]
    """The operators whose keys are new."""
    old_node: Node | None
    """The member whose place a new node takes."""
    old_backups: OldBackups | None
    """Set if all shared secrets are replaced."""
    may_rotate: bool
    """Whether the nodes' servers sign a rotation, if the vault has other signers than they do."""
    resumes: bool
    """Whether it also finishes a change that was approved, and then interrupted."""
    changes_markets: bool
    changes_url: bool
    changes_databases: bool

    @property
    def renews(self) -> bool:
        """Whether the authority, the cluster key, the passwords and the backup key are replaced."""
        return self.old_backups is not None

    @property
    def new_programs(self) -> list[str]:
        """The programs that no server has run before."""
        return _without(self.added, self.removed)

    @property
    def ended_programs(self) -> list[str]:
        """The programs that no server runs afterwards."""
        return _without(self.removed, self.added)


def program_in(part: str) -> str:
    """Return the program of a part such as resolver@2."""
    return part.partition("@")[0]


def _without(some: dict[str, list[str]], others: dict[str, list[str]]) -> list[str]:
    first, second = ({part for parts in one.values() for part in parts} for one in (some, others))
    return sorted(first - second)
