"""`quorumbook status`: the state of all nodes, side by side."""

from pathlib import Path

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.joined_server import units_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.operations.deploy.autostart import PAUSED, autostart_state
from quorumbook.cluster.operations.deploy.claimer import claims_left
from quorumbook.cluster.operations.deploy.history import (
    has_history,
    history_process,
    history_trouble,
)
from quorumbook.cluster.operations.deploy.kinds import traits_of
from quorumbook.cluster.operations.deploy.programs import (
    CLAIMER,
    OF_MARKETS,
    RECORDER,
    SETTLER,
    ProgramKind,
    kind_of,
)
from quorumbook.cluster.operations.deploy.starter import ProgramState, program_states
from quorumbook.cluster.operations.monitoring.trading_checks import restrictions_of
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.local.status import NodeStatus, other_process_at, poll_status
from quorumbook.cluster.runtime.local.unreadable_nodes import warn_unreadable
from quorumbook.cluster.runtime.venue.trading_rules import outdated_rules
from quorumbook.cluster.services.markets.programs import RECORD
from quorumbook.cluster.services.web.settings.processes import find_web, health_of

_DIGITS = 12


@click.command("status", short_help="show each node's role, log position and digests")
@wide_option
@data_option
@prints_result
def command(*, data: Path) -> Result:
    """Show the exchange's kind, each node's role, position and digests, and other programs.

    Exits with code 1 unless a leader accepts commands. A halt or the kill switch is named, and does
    not change the code. If a node of another cluster answers at one of the addresses, it is named
    and not counted. On a server that has run `join`, root also sees its units, with the proxy, the
    database and Prometheus.

    Example: quorumbook status --json | jq .leader
    """
    with failures_explained():
        deployment = open_deployment(data)
        warn_unreadable(deployment)
        statuses = poll_status(deployment)
        programs, table = _programs(deployment.root)
        units = units_here(data)
    leader = next(
        (s.node for s in statuses.values() if s is not None and s.role == "leader" and s.ready), 0
    )
    text: list[str | Table] = [_table(deployment, statuses)]
    known = [one.members for one in statuses.values() if one is not None]
    newest = max(known, key=lambda one: one.version, default=None)
    if newest and newest.version > deployment.members_version:
        text.append("the members have changed: `quorumbook members list` updates this machine")
    elif newest and newest.changing:
        text.append("the members are changing: see `quorumbook members list`")
    answers = filter(None, statuses.values())
    furthest = max(answers, key=lambda one: one.applied_index, default=None)
    if traits := traits_of(furthest) if furthest else None:
        text += [traits.line(), *traits.warnings()]
    restrictions = restrictions_of([furthest] if furthest else [])
    text += [f"warning: {finding.found}; {finding.advice}" for finding in restrictions]
    if outdated := outdated_rules(statuses.values()):
        text.append(f"warning: {outdated}; an operator's `quorumbook upgrade` switches to them")
    nodes = [_as_json(deployment, *one) for one in statuses.items()]
    text += [table] if table.rows else []
    if units:
        rows = [(one.name, one.process or "-", one.trouble or "runs") for one in units]
        text.append(Table(("", "process", "health"), rows, "units of this server"))
        programs["units"] = [one._asdict() for one in units]
    fields = {"leader": leader, "kind": traits and traits.as_dict(), "nodes": nodes, **programs}
    fields["restrictions"] = list(furthest.venue.restrictions) if furthest else []
    autostart = autostart_state(data)
    text += {"on": ["autostart is on"], "paused": [PAUSED]}.get(autostart, [])
    trouble = _markets_trouble(deployment.root)
    text += [f"warning: {trouble}"] if trouble else []
    fields |= {"autostart": autostart, "markets_file_trouble": trouble or None}
    return Result(fields, *text, failed=not leader)


def _markets_trouble(root: Path) -> str:
    if not (root / RECORD).exists():
        return ""
    from quorumbook.cluster.services.markets.accepted import (
        markets_file_trouble,  # It is slow to import.
    )

    return markets_file_trouble(root)


def _programs(root: Path) -> tuple[dict[str, object], Table]:
    """Return the fields and the table about the programs beside the nodes."""
    states, web = {one.name: one for one in program_states(root)}, find_web(root)
    for one in web:  # systemd or another machine may run it.
        states[one.name] = ProgramState(one.name, one.process, health_of(root, one))
    trouble = history_trouble(root) if has_history(root) else ""
    notes = {RECORDER.folder: trouble, **{one.name: one.url for one in web}}
    claimer = states.get(CLAIMER.folder)
    claims = claims_left(claimer.process) if claimer else None
    if claims is not None:
        notes[CLAIMER.folder] = f"can pay {claims:,} more claims today"
    rows = [
        (name, process or "-", health, notes.get(name, ""))
        for name, process, health in states.values()
    ]

    def of(*kinds: ProgramKind) -> list[ProgramState]:
        return [one for one in states.values() if kind_of(one.name) in kinds]

    fields: dict[str, object] = {
        "programs": [one._asdict() for one in states.values()],
        "settlement": found(root),
        "settler_health": {one.name: one.health for one in of(SETTLER)},
        "web": [{**one._asdict(), "health": states[one.name].health} for one in web],
        "history": history_process(root),
        "history_trouble": trouble or None,
        "markets": [one._asdict() for one in of(*OF_MARKETS)],
        "claimer": {**claimer._asdict(), "claims_left": claims} if claimer else None,
    }
    return fields, Table(("", "process", "health", ""), rows, "programs")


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
