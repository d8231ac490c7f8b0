"""The addresses of a cluster's nodes, which change with its members."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, overload

from quorumbook.client.transport.connection import Address, addresses_of

SWITCH_FILE: Final = "signatures-required"


class KnownNodes(Sequence[Address]):
    """The addresses that a program was given, kept up to date by what the nodes report.

    Give the same object to all clients of a program. A client that is created later then finds the
    cluster, also if every node has been replaced meanwhile.
    """

    def __init__(self, addresses: Sequence[tuple[str, int]], *, follows: bool = True) -> None:
        """Begin with `addresses`; without `follows`, they never change. Raises ArgumentError."""
        self._addresses = addresses_of(addresses)
        self._members: list[Address] = []
        self._version = -1
        self._cluster_id = b""
        self.follows = follows
        self.configured: Final = tuple(self._addresses)
        """The addresses that the program was given. Only they confirm an answer."""
        self.requires_signatures = False
        """Whether any node has told a client with `two_nodes` that commands must be signed."""
        self.unconfirmed_at_ns = 0
        """When such a client last believed one node; 0 for never."""
        self.resumes = False
        """Whether a client's first login goes to `last_entered`. That suits a short program, whose
        clients all need the leader. Otherwise streams would burden the leader."""
        self.last_entered: Address | None = None
        self._switch_file: Path | None = None

    @classmethod
    def of(cls, addresses: Sequence[tuple[str, int]]) -> KnownNodes:
        """Return `addresses` if they are shared already, else new ones. Raises ArgumentError.

        A single address is kept: its owner may trust only that node's answers, as a settler does.
        """
        if isinstance(addresses, KnownNodes):
            return addresses
        places = addresses_of(addresses)
        return cls(places, follows=len(places) > 1)

    def remember_switch_in(self, folder: Path) -> None:
        """Keep `requires_signatures` in a folder, so that no node can deny it after a restart."""
        self._switch_file = folder / SWITCH_FILE
        self.requires_signatures = self.requires_signatures or self._switch_file.exists()

    def note_switch(self) -> None:
        """Note that commands must be signed."""
        if self._switch_file is not None and not self.requires_signatures:
            with suppress(OSError):  # In a read-only folder, each start asks the nodes.
                self._switch_file.touch()
        self.requires_signatures = True

    def learn(self, cluster_id: bytes, version: int, voters: Iterable[Address]) -> None:
        """Add the voters of a member list, and forget those that have left since the last one.

        Other addresses stay, such as a proxy's. An older list, from a node that lags, is ignored.
        """
        members = list(voters)
        is_older = cluster_id == self._cluster_id and version < self._version
        if is_older or not members or not self.follows:
            return
        staying = [*members, *(self.configured if self.requires_signatures else ())]
        kept = [one for one in self._addresses if one in staying or one not in self._members]
        # Until the members change, the given addresses do. They may be the only reachable ones.
        self._addresses = kept + [one for one in members if version and one not in kept]
        self._members, self._version, self._cluster_id = members, version, cluster_id

    def recall_configured(self) -> None:
        """Try the given addresses again, as no other works. A node may have lied that they left."""
        if missing := [one for one in self.configured if one not in self._addresses]:
            self._addresses += missing
            self._members += missing
            self._version = -1

    @overload
    def __getitem__(self, index: int) -> Address: ...
    @overload
    def __getitem__(self, index: slice) -> list[Address]: ...
    def __getitem__(self, index: int | slice) -> Address | list[Address]:
        """Return one address, or some."""
        return self._addresses[index]

    def __len__(self) -> int:
        """Return how many addresses are known."""
        return len(self._addresses)

    def __repr__(self) -> str:
        """Show the addresses."""
        return f"KnownNodes({', '.join(map(str, self._addresses))})"
