"""The report of a backtest as one HTML file, without scripts and without other files."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from html import escape
from typing import Any, Final

_FILLS_SHOWN: Final = 200
_WIDTH, _HEIGHT, _LEFT, _TOP = 880, 150, 80, 10
_CHARTS: Final = {
    "profit": "Profit after fees, in USDC",
    "position": "Position: shares of YES less shares of NO",
    "fills": "Fills",
    "fees": "Fees less rebates, in USDC",
}
_FIGURES: Final = {
    "profit": "Profit, USDC",
    "drawdown": "Largest fall, USDC",
    "fees": "Fees, USDC",
    "fill_count": "Fills",
    "shares": "Shares traded",
}
_STYLE: Final = """
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
body { max-width: 62rem; margin: 2rem auto; padding: 0 1rem }
h2 { font-size: 1.05rem; margin: 2rem 0 .3rem }
dl { display: flex; flex-wrap: wrap; gap: 1rem 3rem } dd { margin: 0; font-size: 1.5rem }
svg { width: 100%; font-size: 12px; fill: currentColor }
svg path { fill: none; stroke: light-dark(#1d5fbf, #7ab0ff); stroke-width: 1.5 }
svg line { stroke: #8886 }
table { border-collapse: collapse; font-variant-numeric: tabular-nums }
th, td { padding: .15rem 1.2rem .15rem 0; text-align: left; border-bottom: 1px solid #8884 }
.warning { border-left: 4px solid #d97706; padding-left: .7rem }
"""


def page_of(report: Mapping[str, Any]) -> str:
    """Return the page for the report of a backtest with a bot."""
    title, recorded, fills = escape(" ".join(report["bot"])), report["recorded"], report["fills"]
    failures = [f"The bot has ended early: {report['failure']}"] if report["failure"] else []
    parts = [
        '<!doctype html><html lang="en"><meta charset="utf-8">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>Backtest of {title}</title><style>{_STYLE}</style>",
        f"<main><h1>Backtest of {title}</h1>",
        (
            f"<p>From {report['from']} to {report['to']}, with {escape(report['cash'])} USDC and "
            f"{report['latency_ms']:g} ms each way. Recorded markets: {recorded['markets']:,}, "
            f"depth changes: {recorded['depth_changes']:,}, trades: {recorded['trades']:,}.</p>"
        ),
        *(f'<p class="warning">{escape(text)}</p>' for text in [*failures, *report["warnings"]]),
        "<dl>",
        *(f"<div><dt>{name}</dt><dd>{report[key]}</dd></div>" for key, name in _FIGURES.items()),
        "</dl>",
        *(_chart(name, report["samples"], key) for key, name in _CHARTS.items()),
        f"<h2>Markets</h2>{_table(report['markets'])}",
        "<h2>What is assumed</h2><ul>",
        *(f"<li>{escape(text)}</li>" for text in report["assumptions"]),
        "</ul>",
        "<h2>Fills</h2>",
        f"<p>These are the last {_FILLS_SHOWN}. The JSON file has all.</p>"
        if len(fills) > _FILLS_SHOWN
        else "",
        _table(fills[-_FILLS_SHOWN:]),
        "</main></html>\n",
    ]
    return "\n".join(parts)


def _table(rows: Sequence[Mapping[str, object]]) -> str:
    def line(tag: str, cells: Iterable[object]) -> str:
        return f"<tr>{''.join(f'<{tag}>{escape(str(cell))}</{tag}>' for cell in cells)}</tr>"

    if not rows:
        return "<p>The bot has no fills.</p>"
    lines = [line("th", rows[0]), *(line("td", row.values()) for row in rows)]
    return f"<table>{'\n'.join(lines)}</table>"


def _chart(title: str, samples: Sequence[Mapping[str, Any]], key: str) -> str:
    times = [datetime.fromisoformat(sample["time"]) for sample in samples]
    values = [float(sample[key]) for sample in samples]  # Only for drawing.
    low, high = min(0, *values), max(0, *values)
    seconds = (times[-1] - times[0]).total_seconds() or 1

    def y(value: float) -> float:
        return _TOP + _HEIGHT * (high - value) / (high - low) if high > low else _TOP + _HEIGHT

    steps = "".join(
        f"H{_LEFT + _WIDTH * (time - times[0]).total_seconds() / seconds:.1f}V{y(value):.1f}"
        for time, value in zip(times, values, strict=True)
    )
    # The label of 0 gives way to a limit that is too near.
    marks = {low, high} | ({0} if min(y(low) - y(0), y(0) - y(high)) > 14 else set())
    scale = "".join(
        f'<line x1="{_LEFT}" x2="{_LEFT + _WIDTH}" y1="{y(mark):.1f}" y2="{y(mark):.1f}"/>'
        f'<text x="{_LEFT - 8}" y="{y(mark) + 4:.1f}" text-anchor="end">{mark:,.6g}</text>'
        for mark in sorted(marks)
    )
    base = _TOP + _HEIGHT + 20
    ends = (
        f'<text x="{_LEFT}" y="{base}">{times[0]:%Y-%m-%d %H:%M} UTC</text>'
        f'<text x="{_LEFT + _WIDTH}" y="{base}" text-anchor="end">{times[-1]:%Y-%m-%d %H:%M}</text>'
    )
    label = f"{title}: from {low:,.6g} to {high:,.6g}, and {values[-1]:,.6g} at the end"
    return (
        f'<h2>{title}</h2><svg role="img" aria-label="{label}" '
        f'viewBox="0 0 {_LEFT + _WIDTH + 4} {base + 6}">'
        f'{scale}{ends}<path d="M{_LEFT} {y(values[0]):.1f}{steps}"/></svg>'
    )
