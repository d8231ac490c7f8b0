"""`quorumbook backtest`: runs a bot against recorded days, on the real engine."""

import json
from decimal import Decimal
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Final

import click

from quorumbook import config
from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.options.values import USDC
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress, bar
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

EXAMPLE: Final = Path(config.__file__).parent / "examples" / "recording"
_PACKAGES: Final = ("uvicorn", "eth_abi", "httpx2", "websockets", "time_machine", "pyarrow")
_MINUTE_NS: Final = 60 * 10**9
_FILE: Final = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command(
    "backtest",
    short_help="run a bot against recorded days, on the real engine",
    context_settings={"allow_interspersed_args": False},
)
@click.argument("bot", type=_FILE, required=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
@click.option(
    "--days",
    type=click.Path(exists=True, path_type=Path),
    multiple=True,
    help="A folder with days' Parquet files, or one of them. By default a small example.",
)
@click.option(
    "--market",
    "markets",
    multiple=True,
    help="Replay only this market or event, by its title or a market's number. Repeat it for more.",
)
@click.option("--since", "since_ns", type=TIME, default=0, help="Start the bot at this time.")
@click.option("--until", "until_ns", type=TIME, default=0, help="End before this time.")
@click.option(
    "--latency",
    metavar="MS",
    type=click.IntRange(0, 2_000),
    default=20,
    show_default=True,
    help="Milliseconds for each way between the bot and the exchange.",
)
@click.option("--cash", type=USDC, default="10000", show_default=True, help="The bot's USDC.")
@click.option(
    "--cancels",
    type=click.Choice(["newest", "oldest"]),
    default="newest",
    show_default=True,
    help="Which of the others' orders at a price are cancelled first. With the newest, the bot "
    "waits longer.",
)
@click.option(
    "--without", type=_FILE, help="Leave out the orders in this file of `export_account`."
)
@click.option(
    "--report",
    type=click.Path(dir_okay=False, path_type=Path),
    default="backtest.html",
    show_default=True,
    help="The page to write. Its JSON and the bot's output go beside it, as .json and .log.",
)
@prints_result
def command(  # noqa: PLR0913 - one for each option
    *,
    bot: Path | None,
    arguments: tuple[str, ...],
    days: tuple[Path, ...],
    markets: tuple[str, ...],
    since_ns: int,
    until_ns: int,
    latency: int,
    cash: int,
    cancels: str,
    without: Path | None,
    report: Path,
) -> Result:
    """Run the Python file BOT against recorded days, and write a report.

    The bot runs unchanged, in virtual time. It gets ARGUMENTS, and the variables QUORUMBOOK_URL and
    QUORUMBOOK_KEY. Options go before BOT. The same input always gives the same report. The exit
    code is 1 if the bot fails.

    Without BOT, the days are replayed alone, and the engine's books and volume are compared with
    the recorded ones.

    Example: quorumbook backtest docs/examples/web_maker.py "Rain tomorrow" 0.50
    """
    if report.suffix != ".html":
        raise click.BadParameter("its name must end with .html", param_hint="--report")
    if until_ns and until_ns <= since_ns:
        raise click.BadParameter("it must be after --since", param_hint="--until")
    with failures_explained(ClientError), Progress() as progress:
        if not all(map(find_spec, _PACKAGES)):
            raise DeploymentError("a backtest needs more packages: pip install 'quorumbook[web]'")
        from quorumbook.client.history.day_files import day_paths
        from quorumbook.cluster.testing.backtest import running
        from quorumbook.cluster.testing.backtest.replay import Cancels
        from quorumbook.cluster.testing.backtest.report import largest_result, report_of, time_text
        from quorumbook.cluster.testing.backtest.report_page import page_of

        def show(start_ns: int, now_ns: int, end_ns: int) -> None:
            minutes = bar((now_ns - start_ns) // _MINUTE_NS, -((start_ns - end_ns) // _MINUTE_NS))
            progress(f"{minutes} minutes, at {time_text(now_ns)}")

        backtest = running.Backtest(
            paths=[path.absolute() for path in day_paths(days or [EXAMPLE])],
            markets=markets,
            since_ns=since_ns,
            until_ns=until_ns,
            latency=latency / 1_000,
            cash=Decimal(cash) / MICRO_USDC_PER_USDC,
            cancels=Cancels(cancels),
            without=without,
        )
        if bot is None:
            return _alone(report_of(running.replay_alone(backtest, show)))
        page = report.absolute()  # The bot may change the folder.
        with page.with_suffix(".log").open("w", encoding="utf-8", buffering=1) as output:
            found = report_of(running.run_bot(backtest, bot, arguments, output, show))
        options = {name for one in click.get_current_context().command.params for name in one.opts}
        found["warnings"] += [
            f"{word} went to the bot. For the backtest, put it before {bot.name}."
            for word in arguments
            if word.startswith("--") and word.partition("=")[0] in options
        ]
        page.write_text(page_of(found), "utf-8")
        page.with_suffix(".json").write_text(json.dumps(found, indent=1) + "\n", "utf-8")
    return _with_bot(found, report, largest_result(found))


def _recorded(found: dict[str, Any]) -> list[str]:
    recorded = found["recorded"]
    lines = [
        f"from {found['from']} to {found['to']}",
        f"recorded: {recorded['depth_changes']:,} depth changes and {recorded['trades']:,} trades",
    ]
    if own := found["own_orders"]:
        lines.append(f"left out: {own['left_out']:,} of {own['exported']:,} exported orders")
    return [*lines, *(f"warning: {text}" for text in found["warnings"])]


def _alone(found: dict[str, Any]) -> Result:
    replayed, shares = found["replayed"], found["recorded"]["shares"]
    is_same = replayed["shares"] == shares and not replayed["books_differing"]
    return Result(
        found,
        *_recorded(found),
        f"shares traded: {replayed['shares']} in the engine, and {shares} in the files",
        f"books that differ at the end of a day: {replayed['books_differing']:,} of "
        f"{replayed['books']:,}",
        failed=not is_same and not found["own_orders"],
    )


def _with_bot(found: dict[str, Any], report: Path, result: str) -> Result:
    columns = ("name", "profit", "fees", "fills", "shares", "position")
    rows = [[market[name] for name in columns] for market in found["markets"]]
    failure, sold = found["failure"], found["profit_if_sold"]
    return Result(
        found,
        *_recorded(found),
        *([Table(("market", *columns[1:]), rows)] if len(rows) > 1 else []),
        f"profit: {found['profit']} USDC, after {found['fees']} of fees; fills: "
        f"{found['fill_count']:,}",
        *([f"{result}."] if result else []),
        *([f"if the open positions were sold now: {sold} USDC"] if sold != found["profit"] else []),
        *([f"the bot has ended early: {failure}"] if failure else []),
        f"report: {report}, with {report.with_suffix('.json').name} and the bot's output in "
        f"{report.with_suffix('.log').name}",
        failed=bool(failure),
    )
