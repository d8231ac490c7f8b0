"""Which trading rules each peer supports: nodes tell each other in their gossip."""

from collections.abc import Callable, Iterable, Mapping
from typing import Final, NamedTuple, Protocol

FIRST_RULES: Final = 1
"""Every program supports these, so a peer need not have said so."""


class Peer(Protocol):
    """What is asked of a peer here."""

    connected: bool


class OwnRules(NamedTuple):
    """The trading rules of this node."""

    newest: int
    """The newest rules that it supports."""
    build: int
    """Which build of them it runs, if they are not released yet: see `node.rules_build`."""
    required: Callable[[], int]
    """Returns the rules that the state is under."""


class PeerRules:
    """Keeps old programs from leading a cluster that has switched to rules they do not support."""

    def __init__(self, peers: Mapping[int, Peer], own: OwnRules) -> None:
        """Know nothing of the peers yet."""
        self._peers = peers
        self._newest: dict[int, int] = {}
        self._builds: dict[int, int] = {}
        self.own: int = own.newest
        self.build: int = own.build
        self.required = own.required

    def update(self, peer: int, newest: int, build: int) -> None:
        """Take note of what a peer supports."""
        self._newest[peer] = newest
        self._builds[peer] = build

    def remove(self, peer: int) -> None:
        """Forget it when the connection is gone: another program may come back."""
        self._newest.pop(peer, None)

    def newest(self, peer: int) -> int:
        """Return the newest rules that a peer supports, 0 while it has not said."""
        return self._newest.get(peer, 0)

    def may_take_part(self, peer: int) -> bool:
        """Return whether a peer supports the rules of the state."""
        required = self.required()
        return required == FIRST_RULES or self.newest(peer) >= required

    def members_without(self, version: int) -> Iterable[int]:
        """Yield the members that are not connected or do not support these rules."""
        for number, peer in self._peers.items():
            if not peer.connected or not self._supports(number, version):
                yield number

    def _supports(self, peer: int, version: int) -> bool:
        """Return whether a peer has the same rules of this version.

        Until they are released, the number is not enough: it must be the same build.
        """
        if version == self.own == self.newest(peer):
            return self._builds[peer] == self.build
        return self.newest(peer) >= version
