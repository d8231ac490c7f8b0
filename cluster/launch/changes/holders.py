"""Remembers who has had a key that is still in use, so that it ends when that person leaves."""

from collections.abc import Collection, Mapping
from typing import Final

from quorumbook.cluster.launch.machine_keys import PROGRAMS_WALLETS
from quorumbook.cluster.launch.messages import Proposal
from quorumbook.cluster.public_file.change_plans import Change, program_in
from quorumbook.cluster.public_file.exchange_file import ExchangeFile

WEB: Final = "web"
"""Stands for all keys of the web servers, which always go together."""
_KEYS: Final = {name.removesuffix("-wallet"): name for name in (*PROGRAMS_WALLETS, WEB)}
"""By the names of their programs."""


def former_holders(before: Proposal, file: ExchangeFile, change: Change) -> dict[str, list[str]]:
    """Return the former servers and people of each moved key, and those people of each server."""
    old, found = before.file, {name: {*some} for name, some in before.holders.items()}
    for host in old.hosts.all:
        people = old.administrators_of(host) | found.get(host, set())
        found[host] = people - file.administrators_of(host)
        for program in _KEYS.keys() & map(program_in, change.removed.get(host, ())):
            found.setdefault(_KEYS[program], set()).update(people, [host])
    ended = {name for name, one in change.handed.items() if not one.public}
    ended |= {_KEYS[one] for one in _KEYS.keys() & change.ended_programs} | {*change.exposed}
    in_use = {*file.hosts.all, *_KEYS.values()} - ended
    return {name: sorted(some) for name, some in found.items() if some and name in in_use}


def known_to(holders: Mapping[str, list[str]], untrusted: Collection[str]) -> set[str]:
    """Return the keys and the servers that one of these people or servers has had."""
    return {name for name, some in holders.items() if {*some} & {*untrusted}}
