"""Remembers who has had a key that is still in use, so that it ends when that person leaves."""

from collections.abc import Collection, Mapping
from typing import Final

from quorumbook.cluster.operations.launch.machine_keys import PROGRAMS_WALLETS
from quorumbook.cluster.operations.launch.messages import Agreement, digest_of
from quorumbook.cluster.operations.public_file.change_plans import Change, program_in
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile

WEB: Final = "web"
"""Stands for all keys of the web servers, which always go together."""
_KEYS: Final = {name.removesuffix("-wallet"): name for name in (*PROGRAMS_WALLETS, WEB)}
"""By the names of their programs."""
_OF_A_KEY: Final = "public-key."


def holders_in(agreement: Agreement) -> dict[str, list[str]]:
    """Return an agreement's record. What a restore has noted for a key counts for its server."""
    found = {name: {*some} for name, some in agreement.proposal.holders.items()}
    for host, machine in agreement.machines.items():
        for name in found.keys() & map(_name_of_key, machine.keys.values()):
            found.setdefault(host, set()).update(found[name])
    return {name: sorted(some) for name, some in found.items() if not name.startswith(_OF_A_KEY)}


def holders_for_restore(before: Agreement) -> dict[str, list[str]]:
    """Add who was root beside each key. Nobody knows yet which new server gets which old safe."""
    found, old = holders_in(before), before.proposal.file
    for host, machine in before.machines.items():
        people = old.administrators_of(host) | {*found.get(host, ())}
        for name in map(_name_of_key, machine.keys.values()) if people else ():
            found[name] = sorted(people.union(found.get(name, ())))
    return found


def _name_of_key(public: str) -> str:
    return _OF_A_KEY + digest_of(public)[:16].hex()


def former_holders(before: Agreement, file: ExchangeFile, change: Change) -> dict[str, list[str]]:
    """Return the former servers and people of each moved key, and those people of each server."""
    old, found = before.proposal.file, {name: {*some} for name, some in holders_in(before).items()}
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
