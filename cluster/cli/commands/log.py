"""`quorumbook log`: inspects one node's Raft journal on disk."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.local_nodes import folder_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.console import print_json
from quorumbook.cluster.runtime.output.failure import reason_of
from quorumbook.cluster.runtime.output.progress import Progress


@click.group("log", short_help="inspect a node's journal offline")
def command() -> None:
    """Inspect a node's Raft journal. The node may be running.

    Example: quorumbook log info 1
    """


@command.command("info", short_help="show a journal's indexes, term and sizes")
@click.argument("number", type=int)
@data_option
@prints_result
def info(number: int, *, data: Path) -> Result:
    """Show the indexes, term, vote and sizes in the journal of node NUMBER.

    Example: quorumbook log info 1 --json
    """
    from quorumbook.node.audit.log import log_info

    with failures_explained():
        folder = folder_here(data, number)
        with damage_explained():
            facts = log_info(folder)
    return Result(
        {"node": number, **facts},
        Table(("what", "value"), list(facts.items()), f"journal of node {number}"),
    )


@command.command("verify", short_help="check a journal and snapshot for damage")
@click.argument("number", type=int)
@data_option
@prints_result
def verify_log(number: int, *, data: Path) -> Result:
    """Check all records of node NUMBER's journal, and its snapshot, for damage.

    Indexes must have no gap, terms and timestamps must never decrease, and log entries must match
    their headers. Exits with code 1 if anything is wrong. Unlike `quorumbook verify`, it does not
    replay the log.

    Example: quorumbook log verify 2
    """
    from quorumbook.node.audit.directory import open_node
    from quorumbook.node.audit.log import entry_findings

    with failures_explained():
        folder = folder_here(data, number)
    with damage_explained(), TemporaryDirectory() as scratch, Progress(quiet=True) as progress:
        progress(f"reading the journal and the snapshot of node {number}")
        found = open_node(folder, Path(scratch))
    entries, snapshot = found.journal.entries, found.snapshot_index
    findings = entry_findings(found.entries)
    facts = {"entries": entries, "snapshot_index": snapshot, "findings": findings}
    text = [f"finding: {finding}" for finding in findings] or [
        f"node {number}: no damage in {entries} entries and the snapshot at index {snapshot}"
    ]
    return Result({"node": number, "sound": not findings, **facts}, *text, failed=bool(findings))


@command.command("dump", short_help="print log entries as JSON")
@click.argument("number", type=int)
@click.option("--first", type=click.IntRange(min=0), default=0, help="First log index.")
@click.option("--last", type=click.IntRange(min=0), help="Last log index.")
@data_option
@json_option
def dump(number: int, first: int, last: int | None, *, data: Path, as_json: bool) -> None:
    """Print the entries of node NUMBER's journal with their commands, one JSON object per line.

    Example: quorumbook log dump 1 --first 100 --last 110 | jq .group.commands
    """
    from quorumbook.node.audit.log import log_dump

    del as_json  # The output is always JSON.
    with failures_explained():
        folder = folder_here(data, number)
    with damage_explained():
        for entry in log_dump(folder, first, last):
            print_json(entry)


@contextmanager
def damage_explained() -> Iterator[None]:
    """End with code 1 and one sentence if a node's files cannot be read."""
    from quorumbook.node.audit.verify import UNREADABLE

    try:
        yield
    except UNREADABLE as error:
        raise click.ClickException(reason_of(error)) from error
