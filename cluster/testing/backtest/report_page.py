"""The report of a backtest as one HTML file, without scripts and without other files."""

import shlex
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from html import escape
from typing import Any, Final

from quorumbook.cluster.testing.backtest.report import largest_result
from quorumbook.cluster.testing.backtest.report_charts import Chart, Point

Report = Mapping[str, Any]
_FILLS_SHOWN: Final = 200
_WIDE, _NARROW = 960, 470
_STYLE: Final = """
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif;
  --ink: light-dark(#1d5fbf, #7ab0ff); --soft: light-dark(#59636e, #a3adb8);
  --gain: light-dark(#11703a, #5bd18a); --loss: light-dark(#b42318, #ff8f85) }
body { max-width: 64rem; margin: 2rem auto; padding: 0 1rem }
h1 { font-size: 1.5rem; margin: 0; overflow-wrap: anywhere }
h2, summary { font-size: 1rem; font-weight: 600; margin: 1.8rem 0 .3rem }
header p, dt, small, th { color: var(--soft) } header p { margin: .2rem 0 }
small { display: block; font-size: .85rem; font-weight: 400 }
dl, .pair { display: grid; gap: 0 1.5rem }
dl { grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr)); gap: .7rem; margin-top: 1.5rem }
dl div { border: 1px solid #8884; border-radius: .5rem; padding: .6rem .9rem }
dd { margin: 0; font-size: 1.6rem; font-weight: 600 }
.pair { grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr)) }
.scroll { overflow-x: auto } .wide svg { min-width: 40rem }
svg { display: block; width: 100%; font-size: 12px; fill: var(--soft) }
.grid { stroke: #8883 } .zero { stroke: #888 } .area { fill: var(--ink); opacity: .13 }
.line { fill: none; stroke: var(--ink); stroke-width: 1.5 }
.buy, .gain { fill: var(--gain); color: var(--gain) }
.sell, .loss { fill: var(--loss); color: var(--loss) }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums }
th, td { padding: .2rem .6rem; text-align: right; border-bottom: 1px solid #8884 }
th:first-child, td:first-child { text-align: left; padding-left: 0 } th { font-weight: 500 }
.warning { border-left: 4px solid #d97706; background: #d9770618; padding: .4rem .7rem }
"""


def page_of(report: Report) -> str:
    """Return the page for the report of a backtest with a bot."""
    title, recorded = escape(shlex.join(report["bot"])), report["recorded"]
    result = largest_result(report)
    failures = [f"The bot has ended early: {report['failure']}"] if report["failure"] else []
    parts = [
        '<!doctype html><html lang="en"><meta charset="utf-8">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>Backtest of {title}</title><style>{_STYLE}</style>",
        f"<main><header><h1>Backtest of {title}</h1>",
        (
            f"<p>{_time(report['from'])[:19]} to {_time(report['to'])[:19]} UTC, with "
            f"{_number(report['cash'])} USDC and {report['latency_ms']:g} ms each way</p>"
            f"<p>Replayed markets: {recorded['markets']:,}. Depth changes: "
            f"{recorded['depth_changes']:,}. Trades: {recorded['trades']:,}.</p></header>"
        ),
        *(f'<p class="warning">{escape(text)}</p>' for text in [*failures, *report["warnings"]]),
        _figures(report),
        _course(
            report,
            "profit",
            "Profit after fees",
            escape(f"USDC. {result}" if result else "USDC"),
            _WIDE,
        ),
        _course(report, "position", "Position", "Shares of YES less shares of NO", _WIDE),
        _prices(report),
        '<div class="pair">',
        _course(report, "fills", "Fills", "Since the start", _NARROW),
        _course(report, "fees", "Fees", "USDC since the start, less rebates", _NARROW),
        f"</div><h2>Markets</h2>{_markets(report)}",
        "<h2>What is assumed</h2><ul>",
        *(f"<li>{escape(text)}</li>" for text in report["assumptions"]),
        f"</ul>{_fills(report)}</main></html>\n",
    ]
    return "\n".join(parts)


def _time(text: str) -> str:
    return text.replace("T", " ").removesuffix("Z")


def _seconds(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


def _number(text: str | int) -> str:
    return f"{Decimal(text):,f}"


def _money(text: str) -> str:
    return f"{Decimal(text):z,.2f}"


def _profit(text: str) -> str:
    kind = "gain" if Decimal(text) > 0 else "loss" if Decimal(text) else ""
    return f'<span class="{kind}">{"+" * (kind == "gain")}{_money(text)}</span>'


def _figures(report: Report) -> str:
    fills, shares = report["fills"], Decimal(report["shares"])
    made = sum(Decimal(fill["shares"]) for fill in fills if fill["liquidity"] == "maker")
    is_open = any(Decimal(market["position"]) for market in report["markets"])
    sold = f"{_money(report['profit_if_sold'])} if all were sold now"
    figures = [
        ("Profit, USDC", _profit(report["profit"]), sold if is_open else "No position is open"),
        ("Largest fall, USDC", _money(report["drawdown"]), "From an earlier peak"),
        ("Fees, USDC", _money(report["fees"]), "Less rebates"),
        ("Fills", _number(len(fills)), f"Markets: {len(report['markets']):,}"),
        ("Shares traded", _number(report["shares"]), f"{made / (shares or 1):.0%} as the maker"),
    ]
    cells = (f"<div><dt>{a}</dt><dd>{b}<small>{c}</small></dd></div>" for a, b, c in figures)
    return f"<dl>{''.join(cells)}</dl>"


def _section(title: str, note: str, picture: str, width: int) -> str:
    kind = "scroll wide" if width == _WIDE else ""
    heading = f"<h2>{title}<small>{note}</small></h2>"
    return f'<section>{heading}<div class="{kind}">{picture}</div></section>'


def _period(report: Report) -> Point:
    return _seconds(report["from"]), _seconds(report["to"])


def _course(report: Report, key: str, title: str, note: str, width: int) -> str:
    points = [(_seconds(sample["time"]), float(sample[key])) for sample in report["samples"]]
    values = [value for _, value in points]
    least_step = 0.01 if key in {"profit", "fees"} else 1
    chart = Chart(_period(report), [0, *values], width, 220 if key == "profit" else 170, least_step)
    label = f"{title}: from {min(values):g} to {max(values):g}, and {values[-1]:g} at the end"
    return _section(title, note, chart.svg(label, chart.steps(points)), width)


def _prices(report: Report) -> str:
    """Show at which prices the bot has traded in its busiest market."""
    if not report["fills"]:
        return ""
    market = max(report["markets"], key=lambda one: one["fills"])
    points: dict[bool, list[Point]] = {True: [], False: []}
    for fill in (one for one in report["fills"] if one["market"] == market["market"]):
        is_yes, price = fill["outcome"] == "yes", float(fill["price"])
        point = _seconds(fill["time"]), price if is_yes else 1 - price
        points[is_yes == (fill["side"] == "buy")].append(point)
    prices = [price for some in points.values() for _, price in some]
    chart = Chart(_period(report), prices, _WIDE, 170, 0.01)
    content = "".join(chart.triangles(some, is_up=is_up) for is_up, some in points.items())
    note = (
        'The price of YES at which the bot has <span class="buy">▲ bought YES or sold NO</span>, '
        'and <span class="sell">▼ bought NO or sold YES</span>'
    )
    picture = chart.svg(f"Prices from {min(prices):g} to {max(prices):g}", content)
    return _section(f"Fills in {escape(market['name'])}", note, picture, _WIDE)


def _markets(report: Report) -> str:
    columns: list[tuple[str, str, Callable[[Any], str]]] = [
        ("Market", "name", escape),
        ("Profit", "profit", _profit),
        ("If sold now", "profit_if_sold", _profit),
        ("Fees", "fees", _money),
        ("Fills", "fills", _number),
        ("Shares", "shares", _number),
        ("Position", "position", _number),
        ("Held at its result", "position_at_result", _number),
        ("Valued at", "price", _number),
    ]
    return _table(columns, sorted(report["markets"], key=lambda one: -Decimal(one["profit"])))


def _fills(report: Report) -> str:
    names, fills = {one["market"]: one["name"] for one in report["markets"]}, report["fills"]
    columns: list[tuple[str, str, Callable[[Any], str]]] = [
        ("Time, UTC", "time", _time),
        ("Market", "market", lambda number: escape(names[number])),
        ("Side", "side", str),
        ("Outcome", "outcome", str.upper),
        ("Price", "price", lambda text: _number(text).ljust(4, "0")),
        ("Shares", "shares", _number),
        ("Fee", "fee", lambda text: f"{Decimal(text):,.4f}"),
        ("As", "liquidity", str),
    ]
    is_cut = len(fills) > _FILLS_SHOWN
    title = f"The last {_FILLS_SHOWN} fills. The JSON file has all" if is_cut else "All fills"
    table = _table(columns, fills[-_FILLS_SHOWN:])
    return f"<details><summary>{title}</summary>{table}</details>" if fills else ""


def _table(columns: Sequence[tuple[str, str, Callable[[Any], str]]], rows: Sequence[Report]) -> str:
    if not rows:
        return "<p>The bot has no fills. Its output may say why.</p>"
    head = "".join(f"<th>{title}</th>" for title, _, _ in columns)
    lines = ("".join(f"<td>{show(row[key])}</td>" for _, key, show in columns) for row in rows)
    body = "\n".join(f"<tr>{line}</tr>" for line in (head, *lines))
    return f'<div class="scroll" tabindex="0"><table>{body}</table></div>'
