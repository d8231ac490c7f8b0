"""`quorumbook status`: the state of all nodes, side by side."""

from pathlib import Path

import click
import msgspec

from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.output_options import wide_option
from quorumbook.cluster.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.deploy.history import has_history, history_process, history_trouble
from quorumbook.cluster.local.deployment import Deployment, open_deployment
from quorumbook.cluster.local.side_processes import CLAIMER, found
from quorumbook.cluster.local.status import NodeStatus, other_process_at, poll_status
from quorumbook.cluster.local.unreadable_nodes import warn_unreadable
from quorumbook.cluster.markets.programs import find_programs
from quorumbook.cluster.web.processes import find_web, health_of

_DIGITS = 12


@click.command("status", short_help="show each node's role, log position and digests")
@wide_option
@data_option
@prints_result
def command(*, data: Path) -> Result:
    """Show each node's role, log position and digests.

    Exits with code 1 unless a leader accepts commands. If a node of another cluster answers at one
    of the addresses, it is named and not counted.

    Example: quorumbook status --json | jq .leader
    """
    with failures_explained():
        deployment = open_deployment(data)
        warn_unreadable(deployment)
        statuses = poll_status(deployment)
    leader = next(
        (s.node for s in statuses.values() if s is not None and s.role == "leader" and s.ready), 0
    )
    root = deployment.root
    beside, web, history = found(root), find_web(root), history_process(root)
    text: list[str | Table] = [_table(deployment, statuses)]
    known = [one.members for one in statuses.values() if one is not None]
    newest = max(known, key=lambda one: one.version, default=None)
    if newest and newest.version > deployment.members_version:
        text.append("the members have changed: `quorumbook members list` updates this machine")
    elif newest and newest.changing:
        text.append("the members are changing: see `quorumbook members list`")
    settlers = {one.name: one.health for one in find_programs(root, ["settler-*"])}
    if beside:
        rows = [(name, process or "-", settlers.get(name, "")) for name, process in beside.items()]
        text.append(Table(("", "process", "health"), rows, "settlement"))
    health = {one.name: health_of(root, one) for one in web}
    if web:
        addresses = [(name, process or "-", url, health[name]) for name, process, url in web]
        text.append(Table(("", "process", "address", "health"), addresses, "web"))
    trouble = history_trouble(root) if has_history(root) else ""
    if has_history(root):
        text.append(f"history: process {history or '-'}" + (f"; {trouble}" if trouble else ""))
    programs = find_programs(root)
    if programs:
        states = [(name, process or "-", state) for name, process, state in programs]
        text.append(Table(("", "process", "health"), states, "markets"))
    claimer = next(iter(find_programs(root, [CLAIMER])), None)
    if claimer:
        text.append(f"claimer: process {claimer.process or '-'}; {claimer.health}")
    return Result(
        {
            "leader": leader,
            "nodes": [_as_json(deployment, *one) for one in statuses.items()],
            "settlement": beside,
            "settler_health": settlers,
            "web": [{**one._asdict(), "health": health[one.name]} for one in web],
            "history": history,
            "history_trouble": trouble or None,
            "markets": [one._asdict() for one in programs],
            "claimer": claimer and claimer._asdict(),
        },
        *text,
        failed=not leader,
    )


def _as_json(deployment: Deployment, number: int, status: NodeStatus | None) -> dict[str, object]:
    if status is None:
        stranger = other_process_at(deployment, deployment.member(number))
        return {"node": number, "answers": False, **({"stranger": stranger} if stranger else {})}
    return {"answers": True, **msgspec.to_builtins(status)}


def _table(deployment: Deployment, statuses: dict[int, NodeStatus | None]) -> Table:
    columns = (
        "node",
        "role",
        "process",
        "term",
        "applied",
        "commit",
        "orders",
        "last",
        "checkpoint",
        "accounts",
        "markets",
        "commands",
        "chain digest",
        "ledger digest",
        "core",
    )
    rows = [_row(deployment, number, status) for number, status in statuses.items()]
    return Table(columns, rows, str(deployment.root))


def _row(deployment: Deployment, number: int, status: NodeStatus | None) -> list[object]:
    process = deployment.running(number) or "-"
    if status is None:
        stranger = other_process_at(deployment, deployment.member(number))
        # A killed node leaves this file behind.
        loading = deployment.starting(number) if process != "-" else ""
        return [number, stranger or loading or "not reachable", process, *["-"] * 12]
    venue, checkpoint = status.venue, status.checkpoint
    return [
        number,
        status.words,
        process,
        status.term,
        status.applied_index,
        status.commit_index,
        venue.open_orders,
        status.last_index,
        checkpoint.index,
        venue.accounts,
        venue.markets,
        venue.commands_applied,
        status.chain_digest[:_DIGITS],
        checkpoint.ledger_digest[:_DIGITS] or "-",
        status.build.form,
    ]
