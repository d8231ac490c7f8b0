"""The demonstration's report for people: the checks first, in 80 columns."""

from collections.abc import Iterable
from textwrap import wrap
from typing import Final

from quorumbook.cluster.demo.load.demonstration import DemoReport
from quorumbook.cluster.demo.load.example_exchange import PageAnswers
from quorumbook.cluster.runtime.output.console import shares, usdc

_WIDTH: Final = 80
_DIFFERENCES_MAX: Final = 5


def report_lines(story: DemoReport, page: PageAnswers | None, *, details: bool) -> list[str]:
    """Return the checks, the main figures, and on request all others."""
    checks = [("ok" if one.held else "FAILED", one.text) for one in story.claims()]
    findings = [("finding:", one) for one in story.audit.all_findings()]
    findings += [("finding:", str(one)) for one in story.settlement.differences[:_DIFFERENCES_MAX]]
    figures = _figures(story, page) + (_details(story) if details else [])
    more = [] if details else ["", "`quorumbook demo --details` adds latencies and digests."]
    return ["", *_listed(checks, 7), *_listed(findings, 9), "", *_listed(figures, 14), *more]


def _listed(rows: Iterable[tuple[str, str]], indent: int) -> list[str]:
    return [
        line
        for name, text in rows
        for line in wrap(
            text, _WIDTH, initial_indent=name.ljust(indent), subsequent_indent=" " * indent
        )
    ]


def _figures(story: DemoReport, page: PageAnswers | None) -> list[tuple[str, str]]:
    result, core = story.result, story.leader_after.build.form
    rows = [
        ("commands", f"{result.commands:,}, {result.per_second:,} a second, one session, {core}"),
        ("failover", f"{_ms(result.gap_ns)} without a reply"),
    ]
    if page is not None:
        count = f"answered {page.answered} of {page.asked} requests meanwhile"
        rows.append(("page", f"{count}, the slowest in {_ms(page.slowest_ns)}"))
    return rows


def _details(story: DemoReport) -> list[tuple[str, str]]:
    fills, latency, chain = story.as_dict()["fills"], story.result.latency, story.settlement
    seen = story.audit.acknowledgements
    return [
        (
            "latency",
            f"p50 {_ms(latency.p50_ns)}, p99 {_ms(latency.p99_ns)}, at most {_ms(latency.most_ns)}",
        ),
        ("fills", "unknown" if fills is None else f"{fills:,}"),
        ("volume", f"{shares(story.volume_lots)} shares"),
        *[
            ("rejected", f"{one.commands:,} {one.code}: {one.why or 'NOT EXPLAINED'}")
            for one in story.rejections
        ],
        ("in the log", f"{seen.found:,} of {seen.total:,}" if seen else "not looked for"),
        *[
            (f"node {one.node}", f"digest {one.chain_digest[:32]} at {one.applied_index}")
            for one in story.statuses
        ],
        ("conservation", _conservation(story)),
        ("settlement", f"{chain.batches} final batches; the vault owes {usdc(chain.held)} USDC"),
    ]


def _ms(nanoseconds: int) -> str:
    return f"{nanoseconds / 1e6:.0f} ms" if nanoseconds >= 1e7 else f"{nanoseconds / 1e6:.1f} ms"


def _conservation(story: DemoReport) -> str:
    kept = story.audit.nodes[0].conservation
    if kept is None:
        return "unknown"
    totals = ", ".join(f"{name} {value:,}" for name, value in kept.totals._asdict().items())
    return ("exact: " if not kept.findings else "BROKEN: ") + totals
