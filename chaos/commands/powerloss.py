"""`python -m quorumbook.chaos powerloss`: `real`, with a power cut of all nodes."""

from pathlib import Path

import click

from quorumbook.chaos.commands.real import RunOptions, run_faults
from quorumbook.chaos.report.publish import publish
from quorumbook.chaos.report.target import TARGET_FILE


@click.command("powerloss", short_help="cut the power of a whole cluster, again and again")
@click.option("--times", type=click.IntRange(1), default=10, show_default=True, help="Losses.")
@click.option("--nodes", type=click.Choice(["3", "5"]), default="3", show_default=True)
@click.option(
    "--without-fdatasync",
    is_flag=True,
    help="Take the journal's fdatasync away: acknowledgements must get lost, and code 1 follow.",
)
@click.option("--seed", type=click.IntRange(0), help="Of everything that is drawn. [default: new]")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="And as a page.")
def command(
    *,
    times: int,
    nodes: str,
    without_fdatasync: bool,
    seed: int | None,
    json_file: Path | None,
    html_file: Path | None,
) -> int:
    """Cut the power of all nodes at once while clients trade, and check what survived.

    Short for `real --faults power-cut-all --times N --rate 1000`. Needs root.
    """
    report, asked = run_faults(
        RunOptions(
            nodes=int(nodes),
            seed=seed,
            rate=1_000,
            faults="power-cut-all",
            times=times,
            without_fdatasync=without_fdatasync,
        )
    )
    return publish(report, json_file, html_file, asked)
