"""The leader turns a proposal for a running exchange into a change, with any new shared secrets."""

import time
from typing import NamedTuple

from msgspec import UNSET, structs

from quorumbook.cluster.operations.launch import proposing
from quorumbook.cluster.operations.launch.changes import additions, members, people, planning
from quorumbook.cluster.operations.launch.changes.holders import former_holders
from quorumbook.cluster.operations.launch.changes.stores import store_of
from quorumbook.cluster.operations.launch.changes.wishes import CATCH_UP, Wishes
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import AUTHORITIES, Safe, files_in
from quorumbook.cluster.operations.launch.settings import hash_of_key, scratch_in
from quorumbook.cluster.operations.launch.upkeep import publications
from quorumbook.cluster.operations.launch.vault import VaultWork
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.backups import backup_key


class Request(NamedTuple):
    """The options of `launch`."""

    replace: str = ""
    """The host of a lost machine."""
    anew: bool = False
    """Whether the earlier invitations end."""
    to_index: int | None = None
    """Where a restore ends."""
    adds: bool = False
    changes: bool = False
    exposed: tuple[str, ...] = ()
    new_secrets: bool = False

    @property
    def is_for_running_exchange(self) -> bool:
        """Whether it is neither a launch nor a restore."""
        return bool(self.replace or self.adds or self.changes)

    def is_met_by(self, proposal: Proposal) -> bool:
        """Return whether an earlier command's proposal does what these options ask for."""
        change, to_index = proposal.change, proposal.restore and proposal.restore.to_index
        if (proposal.replaced, to_index) != (self.replace, self.to_index):
            return False
        if change is None:
            return not self.adds and not self.changes and not proposal.added
        has_secrets = change.renews or not self.new_secrets
        return self.is_for_running_exchange and has_secrets and {*self.exposed} <= {*change.exposed}


def with_change(
    proposal: Proposal, old: Safe, operator: Operator, request: Request
) -> tuple[Proposal, dict[str, bytes]]:
    """Return the proposal with its plan, and the files of the secrets that it replaces.

    A lost machine that gets its old address back needs no plan, unless more is left to do.
    """
    before, data, file = old.agreement.proposal, operator.data, proposal.file
    if missed := publications.missed_change(old, operator.person):
        raise RefusedError(f"your folder lacks the change of {at_text(missed)}. {CATCH_UP}")
    resumes = old.may_be_interrupted and not publications.is_published(old, operator.person)
    only_replaces = not (request.adds or request.changes or resumes)
    statuses = poll_status(open_deployment(data)).values()
    if only_replaces and not any(one and one.members.version for one in statuses):
        return proposal, {}
    listed, old_node = members.members_after(data, before, file, resumes=resumes)
    if only_replaces and listed == before.members:
        return proposal, {}
    if not request.changes:
        option, keys = ("--add", additions.KEYS) if request.adds else ("--replace", ())
        additions.require_only(keys, old.file, file, option, moves_node=old_node is not None)
    proposal = structs.replace(
        proposal,
        quorum=people.quorum_after(old.file, file, old.quorum),
        changed_members=listed or UNSET,
        changed_at=max(time.time_ns(), before.serial + 1),
    )
    # The vault is asked, because the operator who has begun a rotation may have lost it.
    rotates = request.changes and request.anew and _has_unknown_signer(old, operator)
    wishes = Wishes(request.exposed, request.new_secrets, resumes, rotates, old_node)
    change = planning.plan(old, proposal, wishes)
    if request.adds:
        additions.require_addition(change, old.file.hosts.nodes)
    holders = former_holders(old.agreement, file, change)
    proposal = structs.replace(proposal, planned=change, former_holders=holders or UNSET)
    is_needed = request.new_secrets or planning.needs_fresh_secrets(old, proposal)
    if change.renews and (is_needed or proposal.secrets_from_safe):
        return _renewed(proposal, operator)
    return proposal, {}


def _has_unknown_signer(old: Safe, operator: Operator) -> bool:
    return bool(VaultWork(old.file, operator.person).unknown_signers(old.agreement))


def _renewed(proposal: Proposal, operator: Operator) -> tuple[Proposal, dict[str, bytes]]:
    """Make new secrets. The operator's folder gets them only when a quorum has approved."""
    with scratch_in(operator.data, "new-secrets") as scratch:
        proposing.make_secrets(scratch, proposal.file)
        key, files = backup_key.read_key(scratch / backup_key.FILE), files_in(scratch, "**/*")
    renewed = structs.replace(
        proposal,
        authorities=files[AUTHORITIES],
        store=store_of(proposal.file.backups, proposal.id),
        backup_key=key.public.hex(),
        backup_key_hash=hash_of_key(key),
        secrets_from_safe=False,
    )
    return renewed, files
