"""What each operator checks of a change, beside reading its plan."""

import time
from typing import Final

from cryptography.x509 import load_pem_x509_certificates

from quorumbook.cluster.operations.launch.changes import planning
from quorumbook.cluster.operations.launch.changes.holders import former_holders
from quorumbook.cluster.operations.launch.changes.stores import key_of, old_store, store_of
from quorumbook.cluster.operations.launch.changes.wishes import CATCH_UP, MISSED, PAGE, wishes_in
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal
from quorumbook.cluster.operations.launch.safes import AUTHORITIES, Safe
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.backups import backup_key

_DAY_NS: Final = 86_400 * 10**9


def require_same_past(serial: int, old: Safe) -> None:
    """Refuse a proposal that follows another change than the operator's last, and say who lags."""
    own = old.agreement.proposal.serial
    if serial < own:
        raise RefusedError(
            f"the leader has missed the change of {at_text(own)}, and must catch up first. Your "
            f"folder is up to date. See {PAGE}"
        )
    if serial > own:
        raise RefusedError(f"your folder lacks a change that this one follows. {CATCH_UP}")


def check_plan(proposal: Proposal, old: Safe) -> None:
    """Refuse a plan that does not follow from the operator's own files."""
    change = proposal.change
    assert change is not None
    if not change.after < proposal.serial <= max(time.time_ns(), change.after) + _DAY_NS:
        raise RefusedError("the proposal has a wrong date: check the clocks")
    if change.resumes and not old.may_be_interrupted:
        raise RefusedError(
            "the proposal takes the last change for interrupted, but you have seen its end. The "
            "leader must first repeat `quorumbook approve` for that one"
        )
    holders = former_holders(old.agreement, proposal.file, change)
    if (change, proposal.holders) != (planning.plan(old, proposal, wishes_in(change)), holders):
        raise RefusedError(
            f"the file needs another plan, or has other programs than are proposed. {MISSED}"
        )


def has_fresh_secrets(proposal: Proposal, old: Safe) -> bool:
    """Return whether it replaces the operator's shared secrets. Refuse it if it keeps a part."""
    if not proposal.change or not proposal.change.renews:
        return False
    is_fresh = proposal.backup_key != key_of(old).public.hex()
    if not is_fresh and not planning.needs_fresh_secrets(old, proposal):
        return False
    known, new = (
        [one.public_key() for one in load_pem_x509_certificates(text)]
        for text in (old.read(AUTHORITIES), proposal.authorities)
    )
    is_used = f"backups-{proposal.id}/{backup_key.FILE}" in old.files
    is_used |= proposal.store == old_store(old.file.backups, old)
    has_new_place = proposal.store == store_of(old.file.backups, proposal.id) and not is_used
    if not is_fresh or not has_new_place or len(new) != 1 or new[0] in known:
        raise RefusedError("the proposal keeps a secret that the plan replaces")
    return True


def check_new_keys(agreement: Agreement) -> None:
    """Refuse a key that must end, and a handed one that is not the exchange's."""
    change = agreement.proposal.change
    assert change is not None
    ended = {one.lower() for one in change.ended_keys}
    for host, machine in agreement.machines.items():
        for name, public in machine.keys.items():
            if public.lower() in ended:
                raise RefusedError(f"{host} would keep {name}, which somebody else knows")
            handover = change.handed.get(name)
            if handover and handover.giver != host and public != handover.public:
                raise RefusedError(f"{host} has another {name} than {handover.giver} hands over")
