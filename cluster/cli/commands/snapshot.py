"""`quorumbook snapshot`: requests a checkpoint, and lists the snapshots of all nodes."""

from dataclasses import asdict
from pathlib import Path
from tempfile import TemporaryDirectory

import click
import uvloop

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.local_nodes import folders_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.demo.load.flow_setup import FlowSetupError, execute
from quorumbook.cluster.demo.load.replaying import operator_session
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.own_key import require_operator
from quorumbook.cluster.runtime.output.console import print_lines


@click.group("snapshot", short_help="create and list snapshots")
def command() -> None:
    """Create and list the nodes' snapshots.

    Example: quorumbook snapshot create && quorumbook snapshot list
    """


@command.command("create", short_help="request a snapshot on all nodes")
@data_option
@prints_result
def create(*, data: Path) -> Result:
    """Request a snapshot, which all nodes write at the same log index.

    They keep working meanwhile. A node that is still writing an earlier snapshot starts afterwards,
    at a later index. `quorumbook snapshot list` shows the snapshots on disk.

    Example: quorumbook snapshot create
    """
    with failures_explained(FlowSetupError, ClientError):
        deployment = open_deployment(data)
        require_operator(data)
        index = uvloop.run(_checkpoint(deployment))
    return Result(
        {"index": index},
        f"snapshot requested at log index {index}; `quorumbook snapshot list` shows it",
    )


@command.command("list", short_help="list the snapshots and check them for damage")
@data_option
@prints_result
def list_snapshots(*, data: Path) -> Result:
    """List the snapshots on this machine and check them for damage. Nodes may be running.

    Exits with code 1 if a snapshot cannot be read; the others are still listed.

    Example: quorumbook snapshot list --json
    """
    from quorumbook.node.audit.directory import open_node
    from quorumbook.node.audit.verify import UNREADABLE

    rows: list[dict[str, object]] = []
    failures = []
    with failures_explained():
        folders = folders_here(open_deployment(data))
    for number, folder in folders.items():
        try:
            with TemporaryDirectory() as scratch:
                probe = open_node(folder, Path(scratch)).probe
        except UNREADABLE as error:  # The snapshots of the other nodes now matter even more.
            failures.append(f"node {number}: {error}")
            rows.append({"node": number, "error": str(error)})
            continue
        facts = asdict(probe) if probe is not None and probe.index else {"index": 0}
        rows.append({"node": number, **facts})
    if failures:
        print_lines(*failures, err=True)
    columns = ("node", "index", "page_count", "size_bytes", "state_digest", "ledger_digest")
    cells = [[str(row.get(column, "-"))[:16] for column in columns] for row in rows]
    return Result(rows, Table(columns, cells), failed=bool(failures))


async def _checkpoint(deployment: Deployment) -> int:
    async with operator_session(deployment) as operator:
        return (await execute(operator, lambda out: out.checkpoint()))[0]
