"""Renders a report for the terminal and as an HTML page."""

import io
from collections.abc import Iterator
from typing import Final

from rich.console import Console, Group, RenderableType
from rich.padding import Padding
from rich.panel import Panel
from rich.table import Table
from rich.text import Text

from quorumbook.chaos.report.run_report import RunReport, Violation
from quorumbook.chaos.report.section import RowStyle, Section, facts, sections, verdict

_STYLES: Final = {RowStyle.PLAIN: "", RowStyle.GOOD: "green", RowStyle.BAD: "bold red"}
_PIPE_COLUMNS: Final = 160
_MOST_VIOLATIONS: Final = 20
_MOST_TIMELINE_LINES: Final = 60
_MOST_TIMELINE_LINES_OF_A_PAGE: Final = 10_000


class _Console(Console):
    """A console whose user decides what happens when the pipe is closed."""

    def on_broken_pipe(self) -> None:
        """Raise the error; rich itself would end the process."""
        raise BrokenPipeError


def print_report(report: RunReport) -> None:
    """Print `report` to standard output; as wide as the terminal, 160 columns into a pipe."""
    console = _Console(highlight=False)
    if not console.is_terminal:
        console = _Console(highlight=False, width=_PIPE_COLUMNS)
    for part in _parts(report, _MOST_TIMELINE_LINES):
        console.print(part)


def page_of(report: RunReport) -> str:
    """Return the output of `print_report` as an HTML document, with complete timelines."""
    console = _Console(
        highlight=False, width=_PIPE_COLUMNS, record=True, file=io.StringIO(), color_system=None
    )
    for part in _parts(report, _MOST_TIMELINE_LINES_OF_A_PAGE):
        console.print(part)
    return console.export_html()


def _parts(report: RunReport, most_lines: int) -> Iterator[RenderableType]:
    yield _header(report)
    for section in sections(report):
        if section.rows:
            yield _table(section)
    for violation in report.violations[:_MOST_VIOLATIONS]:
        yield _violation(violation, most_lines)
    hidden = len(report.violations) - _MOST_VIOLATIONS
    if hidden > 0:
        yield Text(f"and {hidden:,} more violations: see the JSON report", style="bold red")


def _header(report: RunReport) -> RenderableType:
    grid = Table.grid(padding=(0, 2))
    grid.add_column(style="dim", no_wrap=True)
    grid.add_column(overflow="fold")
    for name, value in facts(report):
        grid.add_row(name, Text(value))
    sentence, mood = verdict(report)
    style = _STYLES[mood]
    return Panel(
        Group(grid, Text(), Text(sentence, style=style)),
        title=Text(report.title, style="bold"),
        title_align="left",
        border_style=style,
        expand=False,
    )


def _table(section: Section) -> RenderableType:
    table = Table(title=section.title, title_justify="left", title_style="bold", header_style="dim")
    for number, column in enumerate(section.columns):
        figures = all(is_figure(row.cells[number]) for row in section.rows)
        table.add_column(column, justify="right" if figures else "left", overflow="fold")
    for row in section.rows:
        table.add_row(*(Text(cell) for cell in row.cells), style=_STYLES[row.mood])
    return table


def _violation(violation: Violation, most_lines: int) -> RenderableType:
    where = f" (seed {violation.seed})" if violation.seed >= 0 else ""
    lines: list[RenderableType] = [Text(violation.what)]
    if violation.reproduce:
        lines.append(Text.assemble(("again: ", "dim"), (violation.reproduce, "bold")))
    hidden = len(violation.timeline) - most_lines
    if hidden > 0:
        lines.append(Text(f"  ... {hidden:,} earlier lines are in the JSON report", style="dim"))
    timeline = violation.timeline[-most_lines:]
    lines.append(Padding(Text("\n".join(timeline)), (0, 0, 0, 2)))
    return Panel(
        Group(*lines),
        title=Text(violation.invariant + where, style="bold red"),
        title_align="left",
        border_style="red",
    )


def is_figure(cell: str) -> bool:
    """Return whether `cell` is a number, which is aligned right."""
    return cell.replace(",", "").replace(".", "").replace("-", "").isdigit()
