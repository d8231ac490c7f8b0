"""Decides where each key comes from in a change: it stays, is handed over, or is made anew."""

from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch.changes.holders import WEB
from quorumbook.cluster.operations.launch.key_lists import kinds_of
from quorumbook.cluster.operations.launch.machine_keys import (
    PROGRAMS_WALLETS,
    WEB_KEYS,
    file_in_safe,
)
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement, Proposal, seal
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.own_keys import new_secret, public_part
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.change_plans import Change, Handover

MOVABLE: Final = WEB_KEYS | PROGRAMS_WALLETS
"""Only these ever go from server to server. A program that moves gets a new key for its role."""


class KeyPlan(NamedTuple):
    """The fields of a change that are about keys."""

    handed: dict[str, Handover]
    saved: set[str]
    ended: set[str]


def plan_keys(
    before: Agreement,
    proposal: Proposal,
    needs: Mapping[str, Needs],
    exposed: Collection[str],
    gone: Collection[str],
    earlier: Change | None,
    *,
    moving: str,
) -> KeyPlan:
    """Plan the keys. `exposed` has servers, and names of keys that have been on such a server.

    Servers that are `gone` hand nothing over. `earlier` is a change that was interrupted.
    `moving` is the host of the node whose place a new one takes, or "".
    """
    old, new = before.proposal.file, proposal.file
    owners = {name: host for host, one in before.machines.items() for name in one.keys}
    plan = KeyPlan({}, {*earlier.saved_keys} if earlier else set(), set())
    pending = earlier.handed if earlier else {}
    plan.ended.update(earlier.ended_keys if earlier else ())
    for host in before.machines.keys() & exposed:
        plan.ended.update(before.machines[host].keys.values())

    for host, one in needs.items():
        for name in PROGRAMS_WALLETS & owners.keys() & {key.name for key in one.keys}:
            giver = pending[name].giver if name in pending else owners[name]
            is_renewed = name in exposed or (name in pending and not pending[name].public)
            if is_renewed or before.keys[name] in plan.ended:
                plan.ended.add(before.keys[name])
                plan.saved.discard(name)
                plan.handed[name] = Handover(host, "")
            elif giver in gone:
                plan.saved.add(name)
            elif giver != host:
                plan.handed[name] = Handover(giver, before.keys[name])

    first, holders = new.hosts.web[0], [one for one in old.hosts.web if one not in gone]
    for name in WEB_KEYS:
        if {*old.hosts.web, WEB} & {*exposed} or (name in pending and not pending[name].public):
            plan.ended.add(before.keys[name])
            plan.saved.discard(name)
            plan.handed[name] = Handover(first, "")
        elif name in pending and pending[name].giver not in gone:
            plan.handed[name] = pending[name]
        elif {*new.hosts.web} - {*holders}:
            plan.handed[name] = Handover(holders[0] if holders else first, before.keys[name])
            plan.saved.update([name] * (not holders))

    if not new.has_vault:
        return plan
    former = [one for one in old.hosts.nodes if one not in new.hosts.nodes or one in gone]
    coming = [one for one in proposal.nodes if one.host not in old.hosts.nodes or one.host in gone]
    people = set[str]().union(*(new.administrators_of(one.host) for one in coming))
    # If the old file does not say whose node moves, the key might go to another person.
    is_unknown = moving in former and not old.administrators_of(moving)
    if is_unknown or any(one in exposed or old.administrators_of(one) - people for one in former):
        plan.ended.update(before.signers[one] for one in former)
        plan.saved.discard(SIGNER)
    elif coming:
        plan.saved.update([SIGNER, *(f"settler-{one.number}-wallet" for one in coming)])
    return plan


def choose_keys(
    host: str,
    needs: Needs,
    change: Change,
    own: Mapping[str, bytes],
    safe: Safe | None,
    *,
    allows_new: bool,
) -> tuple[dict[str, bytes], dict[str, str]]:
    """Return the keys that a server adds to its `own`, and the public parts that it reports.

    A key that another server hands over is in neither. Raises FixedTextError.
    """
    keys, publics, missing = {}, {}, []
    for name, kind in kinds_of(needs, with_copies=True).items():
        handover, secret = change.handed.get(name), own.get(name, b"")
        if host in change.exposed or (handover and not handover.public):
            secret = b""
        if not secret and handover and handover.giver != host:
            publics[name] = handover.public
            continue
        if not secret:
            saved = safe.files.get(file_in_safe(name), b"") if safe else b""
            secret = bytes.fromhex(saved.decode()) if name in change.saved_keys else b""
            if not secret and name in WEB_KEYS and (not handover or handover.public):
                raise FixedTextError(
                    "a web server of a running exchange needs the old keys: give --safe the file "
                    "of any web server. Without one, the leader adds --exposed for the lost server"
                )
            missing += [name] * (not secret and name in change.saved_keys)
            keys[name] = secret = secret or new_secret()
        publics[name] = public_part(kind, secret)
    if missing and not allows_new:
        raise FixedTextError(
            f"this machine takes over these keys: {', '.join(missing)}. Give --safe the newest "
            "file of the server that had them. If there is none, add --new-keys"
        )
    return keys, {name: publics[name] for name in kinds_of(needs, with_copies=False)}


def given_by(host: str, change: Change) -> list[str]:
    """Return the names of the keys that a server hands over, if another one needs them."""
    return sorted(
        name for name in MOVABLE & change.handed.keys() if change.handed[name].giver == host
    )


def sealed_by(
    host: str, agreement: Agreement, needs: Mapping[str, Needs], keys: Mapping[str, bytes]
) -> dict[str, bytes]:
    """Return those keys, sealed for each other server that takes part and needs them."""
    change, sealed = agreement.proposal.change, {}
    assert change is not None
    given = keys.keys() & given_by(host, change)
    for other in (needs.keys() & change.hosts) - {host}:
        if names := given & kinds_of(needs[other], with_copies=True).keys():
            identity = agreement.machines[other].identity
            sealed[other] = seal({name: keys[name] for name in names}, identity)
    return sealed
