"""How soon a test exchange is ready, how fast days are replayed, and how true a backtest is.

`CHANGES=300000` depth changes a day come from the real engine. They are replayed alone, for one day
and for `DAYS=4`, and for `BOT_CHANGES=30000` with the guide's bot. Then that bot trades for
`SECONDS=600` among simulated traders, for each of `SEEDS=3`, and is backtested on those files.
Times are seconds of processor time.
"""

import io
import time
from concurrent.futures import ProcessPoolExecutor
from contextlib import redirect_stderr, redirect_stdout
from decimal import Decimal
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory

from quorumbook.client.history.day_files import day_paths
from quorumbook.cluster.services.history.day_writer import write_events
from quorumbook.cluster.testing.backtest.replay import Cancels
from quorumbook.cluster.testing.backtest.report import report_of
from quorumbook.cluster.testing.backtest.running import Backtest, replay_alone, run_bot
from quorumbook.testing import Exchange
from tests.benchmarks.figures import setting
from tests.support.busy_days import busy_events
from tests.support.recorded_crowd import GUIDES_BOT, TITLE, record


def main():
    """Measure and print."""
    for name in ("first", "second"):
        began = time.process_time()
        with Exchange():
            print(f"the {name} test exchange is ready after {time.process_time() - began:.2f} s")
    with TemporaryDirectory() as scratch:
        _speed(Path(scratch))
        for seed in range(setting("SEEDS", 3)):
            _truth(Path(scratch, f"live-{seed}"), seed)


def _alone(paths):
    began = time.process_time()
    outcome = replay_alone(Backtest(paths=paths))
    assert outcome.replayed_lots == outcome.replay.traded_lots
    assert not outcome.replay.books_differing
    peak_kb = int(Path("/proc/self/status").read_text().partition("VmHWM:")[2].split()[0])
    return outcome.replay.depth_changes / (time.process_time() - began), peak_kb // 1_024


def _speed(folder):
    changes, days = setting("CHANGES", 300_000), setting("DAYS", 4)
    paths = write_events(folder / "alone", busy_events(changes * days, days * 86_400))
    for some in (paths[:1], paths):
        with ProcessPoolExecutor(1, get_context("spawn")) as process:  # For its own peak.
            rate, peak = process.submit(_alone, some).result()
        print(f"alone, {len(some)} files: {rate:,.0f} depth changes a second, in {peak} MB")
    paths = write_events(folder / "bot", busy_events(setting("BOT_CHANGES", 30_000), 300))
    began = time.process_time()
    outcome = run_bot(Backtest(paths=paths), GUIDES_BOT, ["Market 1", "0.50"], io.StringIO())
    rate = outcome.replay.depth_changes / (time.process_time() - began)
    fills = len(outcome.results.fills)
    print(f"with the guide's bot, which has {fills:,} fills: {rate:,.0f} depth changes a second")


def _truth(folder, seed):
    folder.mkdir()
    seconds = setting("SECONDS", 600)
    with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()):
        fills, profit = record(folder, seconds, seed, with_bot=True)
    shares = sum(fill.shares for fill in fills)
    print(f"seed {seed}, live: {len(fills)} fills, {shares} shares, a profit of {profit}")
    for cancels in Cancels:
        paths, began = day_paths([folder / "days"]), time.process_time()
        backtest = Backtest(paths=paths, without=folder / "own.json", cancels=cancels)
        found = report_of(run_bot(backtest, GUIDES_BOT, [TITLE, "0.50"], io.StringIO()))
        print(
            f"  {cancels} cancelled first: {found['fill_count']} fills, {found['shares']} shares, "
            f"a profit of {Decimal(found['profit'])}; "
            f"{seconds / (time.process_time() - began):.0f} times as fast as real time"
        )


if __name__ == "__main__":
    main()
