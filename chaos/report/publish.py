"""Prints and saves a report, and returns the exit code."""

from pathlib import Path
from typing import Final

import click

from quorumbook.chaos.report.listener import tolerate_closed_pipe
from quorumbook.chaos.report.run_report import RunReport, to_json
from quorumbook.chaos.report.table import page_of, print_report

HELD: Final = 0
FAILED: Final = 1


def publish(
    report: RunReport, json_file: Path | None, html_file: Path | None, asked: int = HELD
) -> int:
    """Write the requested files, print `report`, and return the exit code of the command.

    It is 1 if an invariant was violated or a figure missed its goal, else `asked`: the code for the
    signal that interrupted the run, or 0. The files are written first, so they exist even if nobody
    reads the output. If one cannot be written, the report is still printed, and then
    click.ClickException is raised.
    """
    wrote, failed = [], []
    for path, content in ((json_file, to_json), (html_file, _page)):
        if path is not None:
            try:
                wrote.append(f"wrote {path} ({path.write_bytes(content(report)):,} bytes)")
            except OSError as error:
                failed.append(f"{path} cannot be written: {error}")
    with tolerate_closed_pipe():
        print_report(report)
        click.echo("".join(f"{line}\n" for line in wrote), nl=False)
    if failed:
        raise click.ClickException("; ".join(failed))
    if report.held and all(figure.met for figure in report.figures):
        return asked if report.interrupted else HELD
    return FAILED


def _page(report: RunReport) -> bytes:
    return page_of(report).encode()
