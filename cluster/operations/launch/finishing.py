"""The leader's last steps. Some take a day or more, so no command waits for them."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

from msgspec import structs

from quorumbook.cluster.operations.launch import operator_folder
from quorumbook.cluster.operations.launch.agreed_markets import create_markets
from quorumbook.cluster.operations.launch.changes import plan_text, rotating
from quorumbook.cluster.operations.launch.changes.unfinished import (
    DUMP,
    IMPORT,
    SIGNERS,
    Unfinished,
    read_unfinished,
    write_unfinished,
)
from quorumbook.cluster.operations.launch.letters import Progress
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.vault import GAS_WEI, VaultWork, gas_text
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.settlement.procedures.multisig_message import write_message
from quorumbook.contracts.deploy import local_account


def note_markets(data: Path, proposal: Proposal, earlier: dict[str, bytes]) -> None:
    """Add the import of an approved markets file. `earlier` is the one that it replaces."""
    # The leader of an interrupted change may have been lost, and with that person the list.
    resumes = bool(proposal.change and proposal.change.resumes and proposal.markets)
    left = read_unfinished(data)
    is_changed = not proposal.restore and (resumes or proposal.markets != earlier)
    if is_changed and left.earlier_markets is None:
        write_unfinished(data, structs.replace(left, earlier_markets=earlier))


def note_tasks(data: Path, proposal: Proposal, needs: Mapping[str, Needs]) -> None:
    """Add what an approved change leaves to people, and the dump that new backups need."""
    if not proposal.change:
        return
    left = read_unfinished(data)
    left.add_tasks(plan_text.tasks_of(proposal))
    dumps = any(one.has_database and one.has_bucket for one in needs.values())
    left.needs_dump |= proposal.change.renews and dumps
    write_unfinished(data, left)


def note_rotation(data: Path, progress: Progress) -> None:
    """Save the rotation that the nodes' servers have signed, and the settlers that are new."""
    agreement, change = progress.agreement, progress.agreement.proposal.change
    if not change or not change.may_rotate:
        return
    left = read_unfinished(data)
    numbers = (one.number for one in agreement.proposal.nodes if one.host in change.new_servers)
    left.unfunded += [agreement.keys[f"settler-{number}-wallet"] for number in numbers]
    left.signatures = []
    if progress.rotation:
        write_message(data / rotating.FILE, rotating.message_of(agreement, progress.rotation))
        left.signatures = [progress.answers[host].rotation for host in agreement.signers]
    write_unfinished(data, left)


def finish(operator: Operator, file: Path | None = None) -> dict[str, str]:
    """Do what can be done now, and return the rest by name. Raises DeploymentError, OSError.

    `file` is the leader's public file, beside which the pictures of markets are.
    """
    import_markets = partial(_import_markets, folder=file.parent if file else operator.data)
    with locked(operator.data):
        left = read_unfinished(operator.data)
        agreement, found = operator_folder.own_files(operator.data).agreement, {}
        for name, step in ((SIGNERS, _rotate), (DUMP, _await_dump), (IMPORT, import_markets)):
            try:
                found[name] = step(operator, agreement, left) if name in left.names else ""
            except (DeploymentError, OSError) as error:
                found[name] = f"This step has failed: {reason_of(error)}."
        write_unfinished(operator.data, left)
        return {name: text for name, text in found.items() if text} | left.tasks


def _rotate(operator: Operator, agreement: Agreement, left: Unfinished) -> str:
    vault, key = VaultWork(agreement.proposal.file, operator.person), operator_folder.gas_key
    payer = local_account(key(operator.data))
    if not vault.unknown_signers(agreement):
        left.signatures = []
    left.unfunded = vault.without_gas({*left.unfunded} & {*agreement.keys.values()})
    if not left.signatures and not left.unfunded:
        return ""
    # The rotation's own transactions cost far less than a settler gets.
    wei = GAS_WEI * (len(left.unfunded) + 1) if left.unfunded else GAS_WEI // 10
    if lack := vault.missing_gas(payer, wei):
        return f"This step needs {gas_text(lack, payer)}. Send it, and repeat the command."
    vault.pay_gas(left.unfunded, payer)
    left.unfunded, file = [], operator.data / rotating.FILE
    awaited = left.signatures and rotating.advance(vault.urls, file, left.signatures, payer.key)
    if not awaited:
        left.signatures = []
    return awaited or ""


def _await_dump(operator: Operator, agreement: Agreement, left: Unfinished) -> str:
    dumps = open_files(f"{agreement.proposal.store}-dumps", operator.person.environment)
    dumps.create()
    left.needs_dump = not any(one.name.endswith(".hash") for one in dumps.below("postgresql"))
    return left.needs_dump * (
        "The new backups have no dump of the history yet. The database's server is making one. If "
        "`systemctl status quorumbook-dump` says otherwise, run `quorumbook machine dump` there."
    )


def _import_markets(
    operator: Operator, agreement: Agreement, left: Unfinished, *, folder: Path
) -> str:
    assert left.earlier_markets is not None
    try:
        lines = create_markets(operator.data, folder, agreement.proposal, left.earlier_markets)
    except MarketsFileError as error:
        return f"{error}. If your markets file must change, run `quorumbook apply FILE` then."
    for line in lines:
        operator.person.tell(line)
    left.earlier_markets = None
    return ""
