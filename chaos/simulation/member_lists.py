"""The member lists of a run, read from the entries of logs and not from what nodes believe."""

from bisect import bisect_left
from functools import lru_cache
from operator import itemgetter
from typing import Final, NamedTuple

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.setting import Setting
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.raft.raft_core import MEMBERS
from quorumbook.node.membership.member_list import (
    NO_MEMBERS,
    Address,
    Membership,
    decode_list_entry,
)

_CACHED_LISTS: Final = 64


class LoggedList(NamedTuple):
    """A member list and its place in a log. The list of `node.toml` is at index 0."""

    log_index: int
    term: int
    membership: Membership


class Commit(NamedTuple):
    """One step of the cluster's commit index."""

    log_index: int
    term: int
    """The term of the leader that made it."""
    voters: tuple[int, ...]
    """Those of that leader's newest list."""


@lru_cache(maxsize=_CACHED_LISTS)
def list_in(payload: bytes) -> Membership:
    """Return the list in a log entry."""
    return decode_list_entry(payload[len(MEMBERS) :])[0]


def is_removed(membership: Membership, number: int) -> bool:
    """Return whether a number was given out before this list, and is not in it."""
    return number < membership.next_number and number not in membership.numbers


class MemberLists:
    """Knows the committed lists. Commits are recorded only in runs that change members."""

    def __init__(self, setting: Setting) -> None:
        """Start with the list that the cluster was created with."""
        members = setting.config(1).members
        founding = Membership.founding({one.number: Address.of(one) for one in members})
        self.committed = [LoggedList(0, 0, founding)]
        self._commits = [Commit(0, 0, founding.voters)]

    @property
    def current(self) -> Membership:
        """The newest committed list."""
        return self.committed[-1].membership

    @property
    def last_commit(self) -> Commit:
        """The highest commit of any leader."""
        return self._commits[-1]

    def record_commit(self, leader: Host, index: int) -> None:
        """Record that a leader has committed its log up to `index`."""
        known = self.last_commit.log_index
        if index <= known:
            return
        journal = _journal(leader)
        self._commits.append(Commit(index, journal.term, self.newest_of(leader).membership.voters))
        self.committed += [
            LoggedList(at, term, list_in(payload))
            for payload, at, term in journal.entries
            if known < at <= index and payload.startswith(MEMBERS)
        ]

    def commit_of(self, index: int) -> Commit:
        """Return the commit that covered `index` first, or the last one if none did."""
        at = bisect_left(self._commits, index, key=itemgetter(0))
        return self._commits[min(at, len(self._commits) - 1)]

    def committed_at(self, index: int) -> LoggedList:
        """Return the newest committed list up to `index`."""
        return next(one for one in reversed(self.committed) if one.log_index <= index)

    def newest_of(self, host: Host) -> LoggedList:
        """Return the newest list in the log of a running node, or else in its snapshot."""
        journal = _journal(host)
        for payload, index, term in reversed(journal.entries):
            if payload.startswith(MEMBERS):
                return LoggedList(index, term, list_in(payload))
        found = self.committed_at(journal.base_index)
        if found.log_index == 0 and host.config.joins:
            return LoggedList(0, 0, NO_MEMBERS)
        return found


def _journal(host: Host) -> Journal:
    assert host.node is not None
    return host.node.replica.journal
