"""Rendering a report for the terminal and as HTML."""

import re
from html.parser import HTMLParser

import pytest

from quorumbook.chaos.report.distribution import Distribution, distribution
from quorumbook.chaos.report.run_report import (
    Figure,
    Moment,
    Operations,
    RunReport,
    Violation,
    merge,
)
from quorumbook.chaos.report.section import duration
from quorumbook.chaos.report.table import page_of, print_report
from quorumbook.cluster.runtime.output.source_commit import UNKNOWN

VOID = {"meta"}
NASTY = "<script>alert('1')</script> & \"quoted\""


def report(**fields: object) -> RunReport:
    """Return the report of an imaginary run in which everything is filled in."""
    filled = RunReport(
        title="Real faults",
        command="python -m quorumbook.chaos real --minutes 2",
        commit="0123456789ab",
        started="2026-01-01T12:00:00Z",
        elapsed_seconds=126.3,
        seeds=1_000,
        seeds_per_minute=812.4,
        simulated_seconds=7_260,
        operations=Operations(acknowledged=123_456, rejected=78, unknown=9, reads=10),
        work={"steps": 3_456_789, "snapshots": 12},
        faults={"kill": 12, "pause": 30},
        left_out={"clock skew": "faketime is missing"},
        core="compiled",
        failovers_ms=[float(number) for number in range(1, 201)],
        recoveries_ms=[2_000.0],
        checks={"nothing appears or vanishes": 44},
        figures=[Figure("failover p99", "0.41 s", "up to 1 s", met=True, command="measure")],
        timeline=[
            Moment(0, "node 1", "leader", "term 1", 900),
            Moment(500, "node 2", "kill", "SIGKILL"),
        ],
    )
    for name, value in fields.items():
        setattr(filled, name, value)
    return filled


def violated() -> RunReport:
    """Return the report of a run that broke an invariant."""
    lines = [f"{10 * step:>6} ms  node {step % 3 + 1}  step {step}" for step in range(30)]
    violation = Violation(
        "no acknowledged command is lost",
        "session 3 sequence 41 was acknowledged at index 812, the log ends at 811",
        "python -m quorumbook.chaos sim --seeds 4711:4712",
        seed=4711,
        timeline=lines,
    )
    return report(violations=[violation], operations=Operations(acknowledged=5, lost=1))


class Checked(HTMLParser):
    """An HTML parser that checks nesting, and collects references and text."""

    def __init__(self, content: str) -> None:
        super().__init__()
        self.open: list[str] = []
        self.elements: list[str] = []
        self.references: list[str] = []
        self.text = ""
        self.feed(content)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.elements.append(tag)
        self.references += [
            value or "" for name, value in attrs if name in ("src", "href", "action", "onclick")
        ]
        if tag not in VOID:
            self.open.append(tag)

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        del attrs
        self.elements.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        self.text += data


def test_report_text_is_never_interpreted_as_markup() -> None:
    nasty = report(
        title=NASTY,
        command=NASTY,
        commit=NASTY,
        started=NASTY,
        faults={NASTY: 1},
        left_out={NASTY: NASTY},
        checks={NASTY: 1},
        figures=[Figure(NASTY, NASTY, NASTY, met=False, command=NASTY)],
        violations=[Violation(NASTY, NASTY, NASTY, timeline=[NASTY])],
        timeline=[Moment(0, NASTY, NASTY, NASTY), Moment(1, NASTY, NASTY, NASTY, 500)],
    )

    page = Checked(page_of(nasty))

    assert "script" not in page.elements
    assert page.open == []
    assert page.text.count("alert('1')") >= 13
    assert page.references == []


def test_terminal_table_and_html_page_show_the_same_facts(
    capsys: pytest.CaptureFixture[str],
) -> None:
    filled = violated()
    print_report(filled)
    printed = capsys.readouterr().out
    page = Checked(page_of(filled)).text

    for output in (printed, page):
        for fact in (
            "Real faults",
            "python -m quorumbook.chaos real --minutes 2",
            "0123456789ab",
            "2026-01-01T12:00:00Z",
            "2 min 06 s",
            "1,000 (812 a minute)",
            "2 h 01 min",
            "compiled",
            "1 invariant violation",
            "faketime is missing",
            "all 2 kinds",
            "failover p99",
            "up to 1 s",
            "nothing appears or vanishes",
            "no acknowledged command is lost (seed 4711)",
            "the log ends at 811",
            "python -m quorumbook.chaos sim --seeds 4711:4712",
            "node 3  step 29",
        ):
            assert fact in output, fact
        assert re.search(r"failover\W*200\W*100\.0\W*180\.0\W*198\.0\W*200\.0", output)


def test_long_violation_timeline_keeps_only_its_end(
    capsys: pytest.CaptureFixture[str],
) -> None:
    filled = violated()
    filled.violations[0].timeline = [f"step {number}" for number in range(1_000)]
    filled.violations *= 25
    print_report(filled)

    printed = capsys.readouterr().out
    assert "step 999" in printed
    assert "step 1 " not in printed
    assert "940 earlier lines are in the JSON report" in printed
    assert "and 5 more violations" in printed


def test_empty_report_is_rendered_without_empty_tables(capsys: pytest.CaptureFixture[str]) -> None:
    empty = RunReport("nothing", "python -m quorumbook.chaos sim", UNKNOWN, "2026-01-01T12:00:00Z")
    print_report(empty)

    assert "every invariant held" in capsys.readouterr().out
    page = Checked(page_of(empty))
    assert "every invariant held" in page.text


def test_percentiles_use_the_nearest_rank() -> None:
    assert distribution([]) == Distribution(0, 0, 0, 0, 0)
    assert distribution([7.5]) == Distribution(1, 7.5, 7.5, 7.5, 7.5)
    assert distribution([4, 1, 3, 2]) == Distribution(4, 2, 4, 4, 4)
    assert distribution(range(1, 1_001)) == Distribution(1_000, 500, 900, 990, 1_000)


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        (0, "0.0 s"),
        (59.94, "59.9 s"),
        (60, "1 min 00 s"),
        (3_599.6, "1 h 00 min"),
        (3_660, "1 h 01 min"),
    ],
)
def test_durations_are_formatted_in_readable_units(seconds: float, expected: str) -> None:
    assert duration(seconds) == expected


def test_report_of_an_interrupted_run_is_marked_as_interrupted(
    capsys: pytest.CaptureFixture[str],
) -> None:
    print_report(report(interrupted=True))
    assert "interrupted: no violation until then" in capsys.readouterr().out
    broken = violated()
    broken.interrupted = True
    assert "interrupted: 1 invariant violation" in Checked(page_of(broken)).text


def test_merged_report_names_every_commit_and_command() -> None:
    other = report(commit="0123abcd", started="2001-01-01T00:00:00+00:00")
    total = merge([report(), other, report()])

    assert total.commit == f"{report().commit}; 0123abcd"
    assert (total.title, total.command) == (report().title, report().command)
    assert total.started == other.started
