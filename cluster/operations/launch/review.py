"""What each operator checks and reads before signing a proposal."""

import time
from collections.abc import Mapping
from difflib import ndiff, unified_diff
from pathlib import Path
from typing import Final

from msgspec import structs, to_builtins

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.programs import PROGRAMS
from quorumbook.cluster.operations.launch.changes import checks, people, plan_text
from quorumbook.cluster.operations.launch.changes.members import check_members
from quorumbook.cluster.operations.launch.changes.stores import (
    key_of,
    missing_prefix,
    old_store,
    store_of,
)
from quorumbook.cluster.operations.launch.changes.wishes import MISSED, PAGE
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal, Restore
from quorumbook.cluster.operations.launch.quoting import quoted
from quorumbook.cluster.operations.launch.safes import MOVED_FROM, PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.settings import MARKETS, genesis_of, hash_of_key
from quorumbook.cluster.operations.launch.signed_settings import version_of
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    located,
    with_settings,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of, permanent_terms
from quorumbook.cluster.operations.public_file.named_files import mistakes_in_files
from quorumbook.cluster.operations.public_file.web_tables import TEXT_FILES
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.operations.releases.signing import signers_of
from quorumbook.cluster.releases.installing import hash_of
from quorumbook.cluster.runtime.local.deployment import CLUSTER_ID_SIZE, GENESIS_CLUSTER_ID
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.config.fast_deposits import RISK
from quorumbook.config.text_files import decode
from quorumbook.node.domain.terms import Role

_CLOCKS_DIFFER_NS: Final = 300 * 10**9
_MARKET_LINES_MAX: Final = 200
_TERMS: Final = ("late_limit", "limits", "operators", "vault")
"""These have only numbers, keys, addresses and operators' names."""
_OPTIONAL: Final = (
    "markets",
    "webhooks",
    *dict.fromkeys(f"hosts.{k.host_key}" for k in PROGRAMS if k.host_key),
)
_UNITS: Final = {
    "late_limit": " USDC a day",
    "vault.least_amount": " USDC",
    "vault.least_cap": " USDC a day",
    "vault.withdrawal_delay": " seconds",
}
_WINDOWS_STAND_NS: Final = 86_400 * 10**9


def check_proposal(proposed: Agreement, old: Safe | None) -> None:
    """Check what no person can see in the file. `old` has the operator's own earlier files."""
    proposal = proposed.proposal
    file = proposal.file
    if file.kind == Kind.TRIAL:
        raise RefusedError('only "real" and "play" are launched. `quorumbook up` runs a trial')
    if proposal.added or (not proposal.only_hosts and (proposal.members or proposal.serial)):
        raise RefusedError("the proposal has fields that its procedure does not use")
    if not proposal.only_hosts and proposal.store != store_of(file.backups, proposal.id):
        raise RefusedError("the backups would go to another place than the file names")
    mistakes = list(mistakes_in_files(file, proposal.settings.files))
    if mistakes := mistakes + list(errors_of(file) if proposal.is_new else ()):
        raise RefusedError(". ".join(located(proposal.text, "the proposed file", mistakes)))
    if proposal.is_new:
        _check_launch(proposal, old)
        return
    if old is None:
        raise RefusedError("a restore needs the file from your safe: add --safe FILE")
    old.require_exchange(proposed)
    old.require_quorum(proposed)
    _check_applied(proposal, old)
    if file.operators != old.file.operators and not proposal.change:
        raise RefusedError(
            f"[operators] differs from {PUBLIC_FILE} in {old.origin}. Only `apply` "
            "changes them. If an operator's key was replaced by hand, correct your copy: see "
            "`quorumbook safe --help`"
        )
    if file.currency != old.file.currency:
        raise RefusedError(f"the exchange has the currency {old.file.currency} permanently")
    vault = file.vault.address or old.agreement.vault
    if (proposed.vault, file.vault.chain_id) != (vault, old.file.vault.chain_id):
        raise RefusedError(f"the exchange has the vault {vault} on chain {old.file.vault.chain_id}")
    if proposed.vault_block != old.agreement.vault_block:
        raise RefusedError(f"the exchange began in block {old.agreement.vault_block}")
    if (
        not proposal.change
        and not proposal.restore
        and proposal.holders != old.agreement.proposal.holders
    ):
        raise RefusedError(f"the proposal forgets who has had a key. {MISSED}")
    if proposal.only_hosts:
        _check_running(proposal, old.with_applied(proposal.applied))
    elif proposal.restore:
        _check_restore(proposal, proposal.restore, old)


def _check_applied(proposal: Proposal, old: Safe) -> None:
    """Refuse a proposal that would undo a change of the public file."""
    applied = proposal.applied
    theirs, ours = (one and (one.statement, one.settings) for one in (applied, old.applied))
    if theirs != ours and version_of(applied) <= version_of(old.applied):
        raise RefusedError(
            "the proposal lacks the last change that was applied. Lead this step yourself"
        )
    if applied and theirs != ours:
        try:
            applied.verify(old.file, old.cluster_id, old.quorum, 0)
        except DeploymentError as error:
            raise RefusedError(f"{error}. If it is in use, first run `quorumbook apply`") from None
    elif applied and old.applied:
        # Machines and safes store this copy, and others must be able to verify it there.
        # Its statement is not checked again, because a restore may have changed the url since.
        kept, known = (
            signers_of(one.statement.message, one.signatures, old.file, old.quorum.revoked)
            for one in (applied, old.applied)
        )
        if len(kept) < min(old.quorum.size, len(known)):
            raise RefusedError(
                "the proposal lacks signatures of the last applied change. Lead this step yourself"
            )
    if applied and with_settings(proposal.file, applied.settings.file) != proposal.file:
        raise RefusedError("the proposed file has other settings than were applied")


def _check_launch(proposal: Proposal, old: Safe | None) -> None:
    if old is not None:
        raise RefusedError("this invitation is for a new exchange: leave --safe out")
    if proposal.applied:
        raise RefusedError("a new exchange has no applied changes")
    if proposal.file.vault.address:
        raise RefusedError("a new exchange gets a new vault: delete `address` under [vault]")
    cluster_id = proposal.genesis[GENESIS_CLUSTER_ID:][:CLUSTER_ID_SIZE].ljust(CLUSTER_ID_SIZE)
    genesis = genesis_of(proposal.file, cluster_id, proposal.first_operator)
    if (
        proposal.genesis != genesis.encode()
        or proposal.restore_number
        or proposal.quorum != Quorum()
    ):
        raise RefusedError("the exchange would begin with another key or limit than the file has")


def _check_restore(proposal: Proposal, restore: Restore, old: Safe) -> None:
    key = key_of(old)
    own = (old.replicas, key.public.hex())
    if (restore.replicas, restore.point.backup_key) != own:
        raise RefusedError(
            f"the backups would be verified by other keys than {old.origin} has. Both of you need "
            "your newest file. If you have them, the proposed state may be FORGED"
        )
    if restore.store != old_store(proposal.file.backups, old):
        raise RefusedError("the restore would read another place than the file names")
    point = restore.point
    is_cut_early = point.cut_ns and point.cut_ns < point.stamp_ns  # That would revoke API keys.
    lacks_halt = not point.is_halted and MOVED_FROM not in old.files
    if is_cut_early or lacks_halt or proposal.restore_number != point.restored_ns:
        raise RefusedError("the restored point is not as `launch` writes it")
    if not point.stamp_ns <= point.restored_ns <= time.time_ns() + _CLOCKS_DIFFER_NS:
        raise RefusedError(f"the restore is dated {at_text(point.restored_ns)}: check the clocks")


def _check_running(proposal: Proposal, old: Safe) -> None:
    """Check a replacement or a change."""
    before = old.agreement.proposal
    if proposal.settings.files != old.settings.files:
        raise RefusedError("the proposal has other terms, blocked wallets or pictures")
    if proposal.quorum != people.quorum_after(old.file, proposal.file, old.quorum):
        raise RefusedError("the proposal has another quorum of operators than the exchange")
    if advice := missing_prefix(old.file.backups, old):
        raise RefusedError(advice)
    checks.require_same_past(proposal.change.after if proposal.change else proposal.serial, old)
    if proposal.change:
        checks.check_plan(proposal, old)
    elif structs.replace(proposal.file, release=old.file.release) != old.file:
        raise RefusedError(
            f"only `release` may differ from {old.origin / PUBLIC_FILE}: the new machine takes "
            f"the old one's address and programs. Otherwise it needs a plan. {MISSED}"
        )
    elif proposal.markets != before.markets:
        raise RefusedError(
            "the new machine would get another markets file than the others have. That needs a "
            "plan: give `apply` the public file too, or undo the edits of the markets file"
        )
    elif proposal.members != before.members:
        raise RefusedError("the proposal has other nodes than the last change has left")
    own = (None, before.restore_number, before.bucket_url)
    if (proposal.restore, proposal.restore_number, proposal.bucket_url) != own:
        raise RefusedError(
            f"the last restore or the server of S3 differ from those in {old.origin}"
        )
    if checks.has_fresh_secrets(proposal, old):
        return
    if (proposal.store, proposal.authorities) != (
        old_store(old.file.backups, old),
        old.authorities,
    ):
        raise RefusedError(f"the backups or the authority differ from those in {old.origin}")
    key = key_of(old)
    if (proposal.backup_key, proposal.backup_key_hash) != (key.public.hex(), hash_of_key(key)):
        raise RefusedError(f"the backup key differs from that in {old.origin}")


def check_other_machines(proposed: Agreement, old: Agreement, data: Path) -> None:
    """Refuse a replacement or a change that gives a machine which stays other keys than it has."""
    proposal, active = proposed.proposal, active_keys(data)
    change, renewed = proposal.change, {proposal.replaced}
    if change:
        check_members(proposal, data)
        checks.check_new_keys(proposed)
        renewed.update(change.hosts if change.resumes else (*change.new_servers, *change.exposed))
    ended = change.ended_keys if change else ()
    for host in old.machines.keys() & proposed.machines.keys() - renewed:
        before, now = old.machines[host].keys, proposed.machines[host].keys
        takes_part = host in proposal.only_hosts  # Then its administrator vouches for the keys.
        if before.keys() - now.keys() and not takes_part:
            raise RefusedError(f"the proposal lacks programs of {host}. Lead this step yourself")
        changed = [one for one in before if now.get(one, before[one]) != before[one]]
        changed = [one for one in changed if before[one] not in ended]
        # This operator may have missed an earlier replacement, which has revoked the old keys.
        is_renewed = takes_part or any(now[name] in active for name in changed)
        if changed and (not is_renewed or any(before[name] in active for name in changed)):
            raise RefusedError(f"the proposal also changes keys of {host}: {', '.join(changed)}")
    for node in proposal.nodes if proposal.file.has_vault else ():
        is_replica = active.get(proposed.keys[f"settler-{node.number}"]) is Role.REPLICA
        if node.host not in renewed and not is_replica:
            raise RefusedError(
                f"the proposal does not have the replica key that {node.host} uses. If that key "
                f"was changed by hand, see {PAGE}"
            )


def describe(proposal: Proposal, old: Safe | None) -> list[str]:
    """Return what the operator is asked to sign, apart from `main_terms`.

    Values are shown as they were understood.
    """
    lines = ["Lines that begin with | have text of the first operator."]
    file = _builtins(proposal.file)
    files = changed_files(old.settings.files if old else {}, proposal.settings.files)
    lines += files
    if old is None:
        later = _TERMS if proposal.is_new else ()  # `main_terms` shows those of a launch.
        values = _values({name: one for name, one in file.items() if name not in later})
    else:
        values = changed_values(old.file, proposal.file)
        markets = _changed_markets(old.agreement.proposal, proposal)
        is_changed = markets or values or files
        lines += markets if is_changed else ["The file and its markets are unchanged."]
    title = f"{proposal.first_operator} proposes {proposal.title} of {proposal.file.url}."
    values += [f"The bucket is at {proposal.bucket_url}."] * bool(proposal.bucket_url)
    lines += quoted([title, *values]) + (_ending(old.file, proposal.file) if old else [])
    return lines + (plan_text.plan_lines(proposal) if proposal.change else [])


def _ending(before: ExchangeFile, after: ExchangeFile) -> list[str]:
    """Return a warning if a restore leaves out programs, which may have been added later."""
    old, new = (dotted(to_builtins(one)) | {"webhooks": one.webhooks} for one in (before, after))
    names = ", ".join(name for name in _OPTIONAL if old[name] and not new[name])
    return [f"The file NO LONGER HAS {names}. Is it an outdated copy?"] * bool(names)


def changed_values(before: ExchangeFile, after: ExchangeFile) -> list[str]:
    """Return a line with - for each old value, and one with + for each new value."""
    old, new = (sorted(_values(_builtins(one))) for one in (before, after))
    return [one for one in ndiff(old, new) if one[0] in "+-"]


def changed_files(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> list[str]:
    """Return quoted lines with all changes of the terms, the block list and the pictures."""

    def lines(files: Mapping[str, bytes], name: str) -> list[str]:
        if name not in files:
            return []
        text = decode(files[name], name).splitlines() if name in TEXT_FILES else []
        return [*text, f"(SHA-256 {hash_of(files[name])})"]

    return quoted(
        line
        for name in sorted({*before, *after})
        for line in unified_diff(lines(before, name), lines(after, name), name, name, n=0)
    )


def _changed_markets(before: Proposal, proposal: Proposal) -> list[str]:
    lines = quoted(unified_diff(_markets(before), _markets(proposal), lineterm=""))
    if (more := len(lines) - _MARKET_LINES_MAX) > 0:
        lines[-more:] = [f"{more:,} more lines of changes are NOT SHOWN. Read the markets file."]
    return lines


def main_terms(proposal: Proposal) -> list[str]:
    """Return what decides who gets the money. It has no free text."""
    if proposal.is_move:
        return permanent_terms(proposal.file)
    lines = []
    if proposal.is_new and not proposal.file.has_vault:
        lines += permanent_terms(proposal.file)
    elif proposal.is_new:  # Otherwise `check_proposal` compares operators and vault with the safe.
        file = to_builtins(proposal.file)
        lines += _values({name: file[name] for name in _TERMS})
        lines += permanent_terms(proposal.file)
        lines.append(
            f"Check all {len(file['operators'])} operators, the guardian and the fee owner."
        )
    else:
        quorum, operators = proposal.quorum, proposal.file.operators
        valid = [name for name, key in operators.items() if key in proposal.deciders]
        lines.append(
            f"{proposal.signatures_needed} of these operators must agree: {', '.join(valid)}."
        )
        if revoked := [name for name, key in operators.items() if key in quorum.revoked]:
            lines.append(f"REVOKED PERMANENTLY: {', '.join(revoked)}. Sign only if you know that.")
        lines += _age_of_settings(proposal)
    if proposal.change:  # `check_proposal` has computed the same plan.
        lines += plan_text.main_terms(proposal)
    if proposal.file.vault.deposits == "fast":
        lines.append(f"Deposits are fast: {RISK}.")
    if proposal.restore and proposal.restore.to_index is not None:
        lines.append(
            f"CONFIRMED COMMANDS ARE UNDONE, all after index {proposal.restore.to_index}. Agree "
            "only if `quorumbook settlement repair` has named that index to you."
        )
    if proposal.restore:
        point = proposal.restore.point
        until = at_text(point.restored_ns + _WINDOWS_STAND_NS)
        lines += [
            f"The exchange goes back to {at_text(point.stamp_ns)}, log index {point.log_index}.",
            "Check that time: no signature shows whether the end of the backups was deleted.",
            f"Challenge windows stand still until {until}.",
        ]
    return lines


def _age_of_settings(proposal: Proposal) -> list[str]:
    version = version_of(proposal.applied)
    return [
        f"The settings are version {version}, proposed with `apply` on {at_text(version)}."
        if version
        else "The settings have no change from `apply`.",
        "Sign only if no operator knows of a later change, because it would be undone.",
    ]


def _markets(proposal: Proposal) -> list[str]:
    texts = ((name, proposal.markets.get(name, b"").decode(errors="replace")) for name in MARKETS)
    return [f"{name}: {line}" for name, text in texts for line in text.splitlines()]


def _builtins(file: ExchangeFile) -> dict[str, object]:
    values: dict[str, object] = to_builtins(file)
    return values if file.has_vault else values | {"vault": {}}


def _values(table: dict[str, object]) -> list[str]:
    lines = []
    for name, value in dotted(table).items():
        if isinstance(value, list | tuple):
            lines += [f"{name}: {', '.join(value)}"] * bool(value)
        elif value not in ("", None):
            lines.append(f"{name}: {value}{_UNITS.get(name, '')}")
    return lines
