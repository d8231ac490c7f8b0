"""Finds who joins and who leaves, and on which servers a leaver has been root."""

from collections.abc import Collection
from typing import NamedTuple

from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.quorum import Quorum


class People(NamedTuple):
    """The difference between two files."""

    newcomers: set[str]
    leavers: set[str]
    ended_keys: set[str]
    """Of operators who leave, or who get another key."""
    exposed: set[str]


def people_between(old: ExchangeFile, new: ExchangeFile) -> People:
    """Return the difference. A server that leaves with a person is assumed to be that person's."""
    old_keys, new_keys = (set(one.operators.values()) for one in (old, new))
    renamed = {name for name, key in old.operators.items() if key in new_keys}
    leavers = _names(old) - _names(new) - renamed
    unclaimed = {one for one in old.hosts.all if not old.administrators_of(one)}
    exposed = {one for one in old.hosts.all if old.administrators_of(one) & leavers}
    return People(
        {name for name, key in new.operators.items() if key not in old_keys},
        leavers,
        old_keys - new_keys,
        exposed | (unclaimed - {*new.hosts.all} if leavers else set()),
    )


def _names(file: ExchangeFile) -> set[str]:
    return {*file.operators}.union(*map(file.administrators_of, file.hosts.all))


def quorum_after(old: ExchangeFile, new: ExchangeFile, quorum: Quorum) -> Quorum:
    """Return the quorum of a change, for which the keys that it ends do not count."""
    return Quorum(quorum.size, quorum.revoked | people_between(old, new).ended_keys)


def require_quorum(file: ExchangeFile, quorum: Quorum, newcomers: Collection[str]) -> None:
    """Raise RefusedError unless enough of today's operators stay to carry a change out."""
    if returning := [one for one in newcomers if file.operators[one] in quorum.revoked]:
        raise RefusedError(f"the key of {returning[0]} is revoked permanently: make a new one")
    valid = [name for name, key in file.operators.items() if key not in quorum.revoked]
    if len(staying := [one for one in valid if one not in newcomers]) < quorum.needed(file):
        raise RefusedError(
            f"this leaves no quorum: {quorum.needed(file)} of today's operators must stay, not "
            f"{len(staying)}. First add the new operators, and then remove the others"
        )


def require_administrators(old: ExchangeFile, new: ExchangeFile, *, of_all_nodes: bool) -> None:
    """Raise RefusedError if the file hides who is root, or hands a node to another person."""
    staying = [one for one in new.hosts.all if one in old.hosts.all]
    needed = [one for one in staying if old.administrators_of(one)]
    needed += new.hosts.nodes * of_all_nodes
    if missing := sorted({one for one in needed if not new.administrators_of(one)}):
        raise RefusedError(
            f"[administrators] must say who is root on {', '.join(missing)}, so that nobody gets "
            f'two nodes. Write a line such as ben = ["{missing[0]}"] for each person'
        )
    for host in set(old.hosts.nodes) & set(new.hosts.nodes):
        if former := sorted(old.administrators_of(host) - new.administrators_of(host)):
            raise RefusedError(
                f"{former[0]} knows the signer's key on {host}, so that node cannot change hands. "
                "Move it to a new server, which makes its own key"
            )
