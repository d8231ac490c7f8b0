"""Computes the plan that takes an exchange from its public file to a new one, or refuses it."""

from collections.abc import Collection, Mapping
from typing import Final

from msgspec import to_builtins

from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    MAKER,
    NODE,
    PAYER,
    SETTLER,
    SIGNER,
    WEB,
)
from quorumbook.cluster.operations.launch.changes import people
from quorumbook.cluster.operations.launch.changes.holders import holders_in, known_to
from quorumbook.cluster.operations.launch.changes.keys import plan_keys
from quorumbook.cluster.operations.launch.changes.stores import key_of, old_store
from quorumbook.cluster.operations.launch.changes.wishes import PAGE, Wishes
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.change_plans import Change, OldBackups, program_in
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, located
from quorumbook.cluster.operations.public_file.file_checks import errors_of
from quorumbook.cluster.runtime.local.settings_files import dotted

CHANGEABLE: Final = ("url", "markets", "operators", "administrators", "hosts", "webhooks")
"""The keys and tables of the public file that a change may touch."""
_OF_A_NODE: Final = frozenset(kind.name for kind in (NODE, SIGNER, SETTLER, BACKUP))
_Parts = dict[str, list[str]]


class NoChangeError(RefusedError):
    """The file describes the exchange as it is."""


def differing_keys(old: ExchangeFile, new: ExchangeFile) -> list[str]:
    """Return the dotted names of the keys that differ. A file may always name a newer release."""
    before, after = (dotted(to_builtins(one)) for one in (old, new))
    names = {name for name in before | after if before.get(name) != after.get(name)}
    return sorted(names - {"release"})


def plan(old: Safe, proposal: Proposal, wishes: Wishes) -> Change:
    """Return the plan for a proposal, from an operator's own files. Raises DeploymentError."""
    return _Planning(old, proposal, wishes).change()


class _Planning:
    def __init__(self, old: Safe, proposal: Proposal, wishes: Wishes) -> None:
        self._safe, self._proposal, self._wishes = old, proposal, wishes
        self._before = before = old.agreement
        self._earlier = earlier = before.proposal.change if wishes.resumes else None
        self._old, self._new = old.file, proposal.file
        self._check_file()
        self._had, self._has = needs_of(before.proposal), needs_of(proposal)
        self._people = found = people.people_between(self._old, self._new)
        self._exposed = {*wishes.exposed, *found.exposed, *(earlier.exposed if earlier else ())}
        holders = holders_in(before)
        self._exposed |= known_to(holders, found.leavers | self._exposed) & self._had.keys()
        self._known = known_to(holders, found.leavers | self._exposed)
        self._newcomers = found.newcomers | {*(earlier.newcomers if earlier else ())}
        self._newcomers &= self._new.operators.keys()
        former = {*self._had, *(earlier.leaving_servers if earlier else ())} - self._has.keys()
        self._moving = wishes.old_node.host if wishes.old_node else ""
        moved_by_hand = {*self._old.hosts.nodes} - {self._moving}
        self._absent = former & {proposal.replaced, *self._exposed, *moved_by_hand}
        self._leaving = former - self._absent
        self._empty = self._has.keys() - (self._had.keys() - {proposal.replaced})
        """The servers that begin without the exchange's files."""
        self._added, self._removed = _more(self._has, self._had), _more(self._had, self._has)

    def _check_file(self) -> None:
        old, new = self._old, self._new
        fixed = [
            name
            for name in differing_keys(old, new)
            if name.partition(".")[0] not in CHANGEABLE or name == "hosts.database_url"
        ]
        if fixed:
            raise RefusedError(
                f"a running exchange cannot change {', '.join(fixed)} this way. It changes only "
                "`url`, `markets`, [operators], [administrators], [webhooks] and the servers under "
                "[hosts]"
            )
        if new.is_on_one_server and not old.is_on_one_server:
            raise RefusedError("only a restore moves an exchange from several servers to one")
        if mistakes := list(set(errors_of(new)) - set(errors_of(old))):
            raise RefusedError(". ".join(located(self._proposal.text, "the new file", mistakes)))

    def change(self) -> Change:
        proposal, wishes, earlier = self._proposal, self._wishes, self._earlier
        self._check_people()
        self._check_servers()
        gone = {*self._absent, proposal.replaced}
        untrusted = self._exposed | self._known
        keys = plan_keys(
            self._before, proposal, self._has, untrusted, gone, earlier, moving=self._moving
        )
        old_backups = self._old_backups()
        if proposal.secrets_from_safe and not old_backups:
            self._require_no_shared_secret()
        may_rotate = wishes.rotates or bool(self._empty & {*self._new.hosts.nodes})
        may_rotate = (may_rotate or bool(earlier and earlier.may_rotate)) and self._new.has_vault
        hosts = self._affected({one.giver for one in keys.handed.values()}, keys.saved)
        hosts |= {*self._has} if old_backups else {*self._new.hosts.nodes * may_rotate}
        old_databases, databases = ({*one.hosts.databases} for one in (self._old, self._new))
        changes_markets = proposal.markets != self._before.proposal.markets
        if not (hosts or changes_markets or differing_keys(self._old, self._new)):
            raise NoChangeError("the file changes nothing, and adds no program")
        exposed_parts = {part for host in self._exposed for part in self._parts_on(host)}
        return Change(
            after=self._before.proposal.serial,
            # Prometheus has a list of all servers. So there is always a fingerprint to compare.
            hosts=sorted({*hosts, self._new.hosts.prometheus}),
            new_servers=sorted(self._empty | self._unfinished_servers()),
            leaving_servers=sorted(self._leaving),
            absent_servers=sorted({*self._absent, *(earlier.absent_servers if earlier else ())}),
            added=self._added,
            removed=self._removed,
            handed=keys.handed,
            saved_keys=sorted(keys.saved),
            ended_keys=sorted(keys.ended),
            exposed=sorted(self._exposed),
            exposed_parts=sorted(exposed_parts.union(earlier.exposed_parts if earlier else ())),
            leavers=sorted(self._people.leavers.union(earlier.leavers if earlier else ())),
            newcomers=sorted(self._newcomers),
            old_node=wishes.old_node,
            old_backups=old_backups,
            may_rotate=may_rotate,
            resumes=earlier is not None,
            changes_markets=changes_markets,
            changes_url=self._old.url != self._new.url,
            changes_databases=old_databases != databases,
        )

    def _parts_on(self, host: str) -> list[str]:
        return self._had[host].parts if host in self._had else []

    def _unfinished_servers(self) -> set[str]:
        return self._has.keys() & self._earlier.new_servers if self._earlier else set()

    def _check_people(self) -> None:
        old, new, proposal = self._old, self._new, self._proposal
        known = {*self._had, *(self._earlier.exposed if self._earlier else ())}
        known.update(*self._before.proposal.holders.values())
        if unknown := sorted(self._exposed - known):
            raise RefusedError(f"the exchange has no machine {unknown[0]}")
        people.require_quorum(new, proposal.quorum, self._newcomers)
        if proposal.first_operator in self._newcomers:
            raise RefusedError("a new operator cannot lead the change that adds that operator")
        is_checked = old.operators != new.operators or self._wishes.old_node is not None
        if not new.has_vault:  # It has no signers' keys.
            return
        people.require_administrators(old, new, of_all_nodes=is_checked)
        replaced_before = self._unfinished_servers()
        if kept := sorted(self._exposed & {*new.hosts.nodes} - self._empty - replaced_before):
            raise RefusedError(
                f"the node on {kept[0]} has a signer's key that somebody else knows. Move it to a "
                "new address, or give that address to an empty server, and add --replace"
            )

    def _check_servers(self) -> None:
        old, new = self._old.hosts, self._new.hosts
        beside_nodes = {part for host in old.nodes for part in self._removed.get(host, ())}
        for host in new.nodes:
            if host in self._had and host not in old.nodes:
                raise RefusedError(f"a node needs an empty server, and {host} has other programs")
            for part in self._added.get(host, ()) if self._new.has_vault else ():
                if program_in(part) not in _OF_A_NODE and part not in beside_nodes:
                    raise RefusedError(
                        f"{part} must not run beside a node's signer: use another server"
                    )
        if used := sorted({*new.databases} - {*old.databases} - self._empty):
            raise RefusedError(f"the database needs an empty server, and {used[0]} has programs")
        has_stayed = bool({*old.databases} & {*new.databases} or new.database_url)
        if not has_stayed and (new.standby or {*old.databases} - self._absent):
            raise RefusedError(
                "one of the database's servers must stay. To move the database, add the new server "
                f"as a standby, promote it, and then remove the old one: see {PAGE}"
            )
        if self._new.parlays and not any(one.runs(MAKER.name) for one in self._has.values()):
            raise RefusedError(
                "the maker is the house of [parlays]: first apply the file without them"
            )

    def _old_backups(self) -> OldBackups | None:
        if self._earlier and self._earlier.old_backups:
            return self._earlier.old_backups
        found = self._people
        if not (self._wishes.new_secrets or self._exposed or found.leavers or found.ended_keys):
            return None
        store = old_store(self._old.backups, self._safe)
        return OldBackups(store, key_of(self._safe).public.hex())

    def _require_no_shared_secret(self) -> None:
        """Refuse what the leader cannot give. A replaced server has it in its safe."""
        moved_by_hand = {*self._new.hosts.nodes} & self._empty
        if self._wishes.old_node:
            needed = "the new node needs a certificate"
        else:
            needed = ""
            for host in sorted(self._has.keys() - {self._proposal.replaced} - moved_by_hand):
                had = self._had[host].passwords if host in self._had else []
                if self._has[host].required_passwords - {*had}:
                    needed = f"{host} needs a password of the database"
        if needed:
            raise RefusedError(
                f"{needed}. Only the operator who has made the shared secrets has that, and must "
                "lead. Otherwise replace them all, with --new-secrets"
            )

    def _affected(self, givers: Collection[str], saved: Collection[str]) -> set[str]:
        """Return the servers whose settings or keys change."""
        old, new, has = self._old, self._new, self._has
        if self._earlier or (old.operators, old.url) != (new.operators, new.url):
            return {*has, *self._leaving}
        found = {*self._empty, *self._leaving, *givers}
        found |= {host for host in has.keys() - found if self._had[host] != has[host]}
        if {*old.hosts.databases} != {*new.hosts.databases}:
            found.update(new.hosts.databases)
        moved = {
            part for parts in (*self._added.values(), *self._removed.values()) for part in parts
        }
        if MAKER.name in moved or "maker-wallet" in saved:  # These two know its wallet's address.
            found |= {
                host for host in has if has[host].runs(WEB.name) or has[host].runs(PAYER.name)
            }
        return found


def _more(some: Mapping[str, Needs], others: Mapping[str, Needs]) -> _Parts:
    """Return by host the parts that only the first has."""
    found = {
        host: [part for part in one.parts if host not in others or part not in others[host].parts]
        for host, one in some.items()
    }
    return {host: parts for host, parts in found.items() if parts}


def needs_fresh_secrets(old: Safe, proposal: Proposal) -> bool:
    """Return whether a change that renews them may not keep those of the interrupted change."""
    change, earlier = proposal.change, old.agreement.proposal.change
    assert change is not None
    if not (change.resumes and earlier and earlier.renews):
        return True
    has_same_people = (change.exposed, change.leavers) == (earlier.exposed, earlier.leavers)
    return not has_same_people or proposal.file.operators != old.file.operators
