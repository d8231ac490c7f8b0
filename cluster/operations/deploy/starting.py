"""Starts the exchange of a description on this machine, and creates it if there is none."""

from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from quorumbook.client.history.location import FOLDER, history_address
from quorumbook.cluster.operations.deploy.beside import Beside
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind, Traits, traits_of
from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    SETTLER,
)
from quorumbook.cluster.operations.deploy.settlement import (
    begin,
    complete,
    discard_unbound,
    settlement_folders,
)
from quorumbook.cluster.runtime.local.addresses import addresses_in_use
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    create_deployment,
    holds_cluster,
    open_deployment,
    remove_deployment,
)
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.placement import machines_of
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    start_nodes,
    stop_all,
    stop_nodes,
    undisturbed,
)
from quorumbook.cluster.runtime.local.side_processes import (
    found,
    import_ahead,
    sharing_imports,
    stop_side_processes,
)
from quorumbook.cluster.runtime.local.status import NodeStatus, fetch_status
from quorumbook.cluster.runtime.local.unreadable_nodes import warn_unreadable
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES, switch_rules
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.node.python_version import why_python_leaks


class Started(NamedTuple):
    """A running exchange."""

    deployment: Deployment
    leader: NodeStatus
    nodes: list[int]
    """Those that were not running before."""
    lines: list[str]
    """About its markets and its play money."""
    currency: str | None
    failures: list[str]
    """Why programs do not run. The nodes serve without them."""
    traits: Traits | None


def start_exchange(data: Path, description: Description, without: Collection[int] = ()) -> Started:
    """Start what does not run yet, `without` some nodes.

    Raises DeploymentError, or the error of a markets file.
    """
    try:
        beside = Beside.of(description, data)
        with locked(data):
            if not holds_cluster(data):
                return _create(data, beside)
            deployment = open_deployment(data)
            startable, spare = _startable(deployment)
            numbers = [one for one in startable if one not in without]
            return _start(deployment, numbers, beside, max(0, spare - len(without)))
    except OSError as error:
        raise DeploymentError(f"{error.strerror}: {error.filename or data}") from error


def start_only_nodes(data: Path) -> None:
    """Start the stopped nodes, so that their log can be read. Raises DeploymentError."""
    with locked(data):
        deployment = open_deployment(data)
        numbers, spare = _startable(deployment)
        if reason := why_python_leaks():
            raise DeploymentError(reason)
        await_leader(deployment, needed=start_nodes(deployment, numbers, spare))


def _create(data: Path, beside: Beside) -> Started:
    deployment = create_deployment(data, beside.description.plan)
    try:
        _require_free_ports(deployment)
        outcome = _start(deployment, deployment.numbers_here(), beside)
        if beside.failures and not _bound_to(data):
            raise DeploymentError("; ".join(beside.failures))  # noqa: TRY301 - the same cleanup
    except BaseException:
        with undisturbed():
            stop_all(deployment)  # Also if the interruption came at the last moment.
            if other := _bound_to(data):
                print_lines(f"the new cluster stays in {data}: {other} belongs to it", err=True)
            else:  # Otherwise the next attempt would find a cluster and ignore its options.
                remove_deployment(data)
        raise
    return outcome


def _bound_to(data: Path) -> str:
    """Return what outside a new cluster's folder may no longer work with any other cluster."""
    vault = bound_vault(data)
    if vault is not None and not vault.usdc and found(data):  # A settler has been started.
        return f"the vault {vault.vault}"
    if (data / FOLDER).exists() and not Path(history_address(data)).is_relative_to(data):
        return "the history's database"
    return "the store of backups" if found(data, [BACKUP.folder]) else ""


def _require_free_ports(deployment: Deployment) -> None:
    """Raise DeploymentError if a port of a new cluster is in use, and name the way out."""
    for number in deployment.numbers_here():
        taken = addresses_in_use(deployment, number)
        if taken:
            raise DeploymentError(
                f"node {number} cannot start: {taken[0]}. Stop that process, or choose other ports "
                "with --base-port"
            )


def _startable(deployment: Deployment) -> tuple[list[int], int]:
    """Return the stopped nodes that have valid settings, and how many more may fail to start.

    Raises DeploymentError if too many nodes lack valid settings; otherwise the cluster starts
    without them.
    """
    others, unreadable = deployment.members_elsewhere(), deployment.unreadable()
    spare = (len(deployment.voters) - 1) // 2 - sum(
        one.number in deployment.voters for one in others
    )
    if spare < 0:
        raise DeploymentError(
            f"`up` starts a cluster on one machine. This one has {machines_of(others)}: start each "
            "node on its machine, with `systemctl start quorumbook-node@N` or `quorumbook node "
            "start N`"
        )
    spare -= len(unreadable.keys() & deployment.voters)
    if spare < 0:
        raise DeploymentError("; ".join(unreadable.values()))
    warn_unreadable(deployment)
    startable = [
        member.number
        for member in deployment.members_here()
        if member.number not in unreadable and deployment.running(member.number) is None
    ]
    return startable, spare


def _start(
    deployment: Deployment,
    numbers: list[int],
    beside: Beside,
    spare: int = 0,
) -> Started:
    """Start nodes and the rest.

    All nodes but `spare` must start. On any other failure or signal, stop the processes that were
    started, and delete the files of a chain without a vault.
    """
    if numbers and (reason := why_python_leaks()):
        raise DeploymentError(reason)
    wish = beside.description.settlement
    beside.check(deployment)
    folders, before = settlement_folders(deployment.root), found(deployment.root, ["*"])
    try:
        with sharing_imports():
            begin(deployment, wish)
            kinds = (SETTLER, *(process.kind for process in processes_of_folder(beside.file)))
            import_ahead(dict.fromkeys(kind.command for kind in kinds))  # While the nodes start.
            started = start_nodes(deployment, numbers, spare)
            leader = await_leader(deployment, needed=started)
            _require_kind(beside.description.kind, leader)
            complete(deployment, wish, is_protected=beside.description.protect)
            has_known_rules = _switch_old_rules(deployment, leader, beside)
            if has_known_rules:
                beside.start(deployment)
    except BaseException:
        with undisturbed():
            now = found(deployment.root, ["*"]).items()
            stop_side_processes(
                deployment.root, [one for one, id_ in now if id_ != before.get(one)]
            )
            discard_unbound(deployment.root, folders)
            stop_nodes(deployment, numbers)
        raise
    # Outside the block above, because a bad row must stop no running exchange.
    lines = beside.finish(deployment) if has_known_rules else []
    now_leader = fetch_status(deployment, deployment.member(leader.node))
    traits = traits_of(now_leader) if now_leader else None
    return Started(deployment, leader, started, lines, beside.play, beside.failures, traits)


def _switch_old_rules(deployment: Deployment, leader: NodeStatus, beside: Beside) -> bool:
    """Switch to the oldest rules that services know, if there are any. Return whether they may run.

    If the switch fails, the nodes must stay up: they take the other operators' votes.
    """
    description, root = beside.description, deployment.root
    has_services = processes_of_folder(beside.file) or beside.file.markets or beside.play
    if leader.rules.current >= OLDEST_RULES or not (has_services or description.protect):
        return True
    # A leader that is still replaying its log reports the rules of an earlier entry.
    current = read(root, lambda client: client.queries.status(linearizable=True)).rules_version
    if current >= OLDEST_RULES:
        return True
    try:
        agree(root, lambda client: switch_rules(client, OLDEST_RULES))
    except DeploymentError as error:
        beside.failures.append(
            f"the services need rules {OLDEST_RULES}, and the switch from rules {current} is not "
            f"done: {error}. Afterwards, repeat `quorumbook up`"
        )
        return False
    print_lines(f"switched from rules {current} to rules {OLDEST_RULES}", err=True)
    return True


def _require_kind(kind: Kind | None, leader: NodeStatus) -> None:
    """Raise DeploymentError if an exchange can never have the kind that is asked for."""
    traits = traits_of(leader)
    if kind is None:
        return
    if traits.nearest not in {kind, Kind.TRIAL} or (kind is Kind.REAL and traits.has_old_vault):
        raise DeploymentError(
            f"this exchange ({traits.line()}) cannot become a {kind} one: leave --kind out, or "
            "name another folder with --data"
        )
