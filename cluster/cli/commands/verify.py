"""`quorumbook verify`: replays the nodes' saved logs offline and compares all digests."""

from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.local_nodes import folders_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_lines, usdc
from quorumbook.cluster.runtime.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.node.audit.report import AuditReport

_DIGITS = 16


@click.command("verify", short_help="replay the nodes' logs offline and compare all digests")
@click.argument(
    "directories", nargs=-1, type=click.Path(exists=True, file_okay=False, path_type=Path)
)
@click.option(
    "--acknowledgements",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="File with saved replies (`replay --save-replies`): each must be in the log, unchanged.",
)
@wide_option
@data_option
@json_option
def command(
    directories: tuple[Path, ...], acknowledgements: Path | None, *, data: Path, as_json: bool
) -> None:
    """Replay the log of every node offline and compare the results.

    Reads the nodes of --data that are on this machine, or the node directories and backups in
    DIRECTORIES. Nodes may be running. Exits with code 1 if anything is damaged, differs between
    nodes or does not add up, or if an acknowledged command is missing.

    Example: quorumbook verify --json | jq .agreement
    """
    from quorumbook.node.audit.acknowledgements import AcknowledgementError
    from quorumbook.node.audit.verify import verify

    with failures_explained(AcknowledgementError), Progress(quiet=as_json) as progress:
        roots = directories or tuple(folders_here(open_deployment(data)).values())
        report = verify(roots, acknowledgements=acknowledgements, tell=progress)
    if report.acknowledgements is not None and not report.acknowledgements.total:
        print_lines(f"{acknowledgements} contains no replies: nothing was checked", err=True)
    Result(report.to_dict(), *audit_text(report), failed=not report.ok).show(as_json=as_json)


def audit_text(report: AuditReport) -> list[str | Table]:
    """Return an audit for people: a row for each node, what they have in common, all findings."""
    columns = (
        "node",
        "sound",
        "exact",
        "replayed to",
        "commands",
        "fills",
        "chain digest",
        "ledger digest",
        "deposits, USDC",
    )
    rows = []
    for node in report.nodes:
        said = node.to_dict()
        replay, end, kept = said.get("replay", {}), said["end"] or {}, said["conservation"]
        rows.append(
            (
                Path(said["directory"]).name,
                "yes" if said["ok"] else "NO",
                "yes" if kept and kept["exact"] else "NO",
                replay.get("to_index", "-"),
                replay.get("commands", "-"),
                replay.get("fills", "-"),
                end.get("chain", "-")[:_DIGITS],
                end.get("ledger", "-")[:_DIGITS],
                usdc(kept["deposits"]) if kept else "-",
            )
        )
    text: list[str | Table] = [Table(columns, rows)]
    if report.agreement is not None and len(report.nodes) > 1:
        same = "agree" if report.agreement.equal else "DIFFER"
        text.append(f"all logs reach index {report.agreement.index}: the nodes {same} there")
    if report.acknowledgements is not None:
        seen = report.acknowledgements
        text.append(
            f"acknowledged {seen.total}, found in the log {seen.found}, "
            f"lost {seen.lost}, altered {seen.altered}"
        )
    return [*text, *(f"finding: {finding}" for finding in report.all_findings())]
