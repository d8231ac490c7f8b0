"""How soon a test exchange is ready, how fast days are replayed, and how true a backtest is.

`ARGS` chooses among `start`, `alone`, `bot`, `week` and `live`. Times are processor time.

- `alone` replays `CHANGES=300000` depth changes a day, for one day and for `DAYS=4`.
- `bot` gives the guide's bot `BOT_CHANGES=30000` in five minutes and ten markets. If `NAUTILUS`
  names a Python that has `nautilus_trader`, the same strategy runs there on the same files.
- `week` gives it `WEEK_CHANGES=20000` a day for seven days, and then a day with hardly any. Its
  margin is so wide that nothing fills, so this shows the exchange's own cost.
- `live` runs it for `SECONDS=300` among simulated traders on real processes, and backtests it.
"""

import asyncio
import io
import json
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from decimal import Decimal
from multiprocessing import get_context
from pathlib import Path
from random import Random
from statistics import quantiles
from tempfile import TemporaryDirectory

from quorumbook import WebClient
from quorumbook.client.history.database import open_database
from quorumbook.client.history.day_files import DAY_NS
from quorumbook.client.history.event_log import frames_after
from quorumbook.cluster.services.history.day_writer import write_events
from quorumbook.cluster.testing.backtest.replay import Cancels
from quorumbook.cluster.testing.backtest.report import report_of
from quorumbook.cluster.testing.backtest.running import Backtest, replay_alone, run_bot
from quorumbook.node.protocol.messages import MARKET_DATA, VENUE
from quorumbook.testing import Exchange, export_account
from tests.benchmarks.figures import setting
from tests.support.busy_days import busy_events
from tests.support.exchanges import running_exchange
from tests.support.recorded_crowd import FEES, GUIDES_BOT, TITLE, crowd

CASH = 10_000


def main():
    """Measure and print."""
    parts = {"start": _start, "alone": _alone, "bot": _bot, "week": _week, "live": _live}
    for name in sys.argv[1:] or parts:
        with TemporaryDirectory() as scratch:
            parts[name](Path(scratch))


def _start(_):
    for name in ("first", "second"):
        began = time.process_time()
        with Exchange():
            print(f"the {name} test exchange is ready after {time.process_time() - began:.2f} s")


def _peak_mb():
    return int(Path("/proc/self/status").read_text().partition("VmHWM:")[2].split()[0]) // 1_024


def _in_new_process(work, *arguments):
    with ProcessPoolExecutor(1, get_context("spawn")) as process:  # For its own peak of memory.
        return process.submit(work, *arguments).result()


def _replay(paths):
    began = time.process_time()
    outcome = replay_alone(Backtest(paths=paths))
    assert outcome.replayed_lots == outcome.replay.traded_lots
    assert not outcome.replay.books_differing
    return outcome.replay.depth_changes / (time.process_time() - began), _peak_mb()


def _alone(folder):
    changes, days = setting("CHANGES", 300_000), setting("DAYS", 4)
    paths = write_events(folder, busy_events(changes * days, days * 86_400))
    for some in (paths[:1], paths):
        rate, peak = _in_new_process(_replay, some)
        print(f"alone, {len(some)} files: {rate:,.0f} depth changes a second, in {peak} MB")


def _run_guides_bot(paths, bot=GUIDES_BOT):
    """Return the depth changes, the fills, the seconds from the first row, and each day's peak."""
    began, peaks = [], {}

    def note(start_ns, now_ns, _):
        if not began:
            began.append(time.process_time())
        peaks[(now_ns - start_ns) // DAY_NS] = _peak_mb()

    outcome = run_bot(Backtest(paths=paths), bot, ["Market 1", "0.50"], io.StringIO(), note)
    assert not outcome.failure
    seconds = time.process_time() - began[0]
    return outcome.replay.depth_changes, len(outcome.results.fills), seconds, [*peaks.values()]


def _bot(folder):
    paths = write_events(folder, busy_events(setting("BOT_CHANGES", 30_000), 300))
    changes, fills, seconds, _ = _run_guides_bot(paths)
    print(f"the guide's bot, {fills:,} fills: {changes / seconds:,.0f} depth changes a second")
    if python := os.environ.get("NAUTILUS"):
        program = Path(__file__).with_name("nautilus_backtest.py")
        found = json.loads(subprocess.check_output([python, "-P", program, *paths]))
        print(f"NautilusTrader, {found['fills']:,} fills: {changes / found['seconds']:,.0f}")


def _week(folder):
    bot = folder / "wide_maker.py"
    bot.write_text(GUIDES_BOT.read_text().replace('Decimal("0.01")', 'Decimal("0.15")'))
    paths = write_events(folder / "week", busy_events(7 * setting("WEEK_CHANGES", 20_000), 604_800))
    changes, fills, seconds, peaks = _in_new_process(_run_guides_bot, paths, bot)
    print(f"a week, {changes:,} depth changes, {fills:,} fills: {seconds:.0f} s; MB: {peaks}")
    seconds = _run_guides_bot(write_events(folder / "quiet", busy_events(300, 86_400)), bot)[2]
    print(f"a quiet day runs {86_400 / seconds:,.0f} times as fast as real time")


def _live(folder):
    database, markets = str(folder / "history.sqlite"), folder / "markets.csv"
    markets.write_text(f"event,market,fees,min_shares\n{TITLE},{TITLE},{FEES},5\n")
    with running_exchange(folder / "data", None, web=True, history=database) as terminal:
        url, keys = terminal("status")["web"][0]["url"], {}
        for name, cash in (("makers", 100_000), ("takers", 100_000), ("bot", CASH)):
            terminal("account", "create", name, "--deposit", str(cash))
            words = ["web", "key", name, "--data", str(terminal.data)]
            keys[name] = terminal.invoke(words).stdout.strip()
        terminal("market", "import", str(markets))
        variables = os.environ | {"QUORUMBOOK_URL": url, "QUORUMBOOK_KEY": keys["bot"]}
        command = [sys.executable, "-u", GUIDES_BOT, TITLE, "0.50"]
        with subprocess.Popen(command, env=variables, stdout=subprocess.PIPE) as bot:
            try:
                bot.stdout.readline()
                trips, fills, cash, held = asyncio.run(_trade(url, keys, bot, folder / "own.json"))
            finally:
                bot.kill()
    history = open_database(database)
    with history.transaction(read_only=True) as transaction:
        frames = [
            one for feed in (VENUE, MARKET_DATA) for one in frames_after(transaction, feed, 0)
        ]
    history.close()
    paths, marks = write_events(folder / "days", frames), quantiles(trips, n=10)
    print(f"a round trip takes {marks[4] * 1e3:.0f} ms, and one in ten {marks[8] * 1e3:.0f} ms")
    for cancels in Cancels:
        options = {"without": folder / "own.json", "cancels": cancels, "latency": marks[4] / 2}
        outcome = run_bot(
            Backtest(paths=paths, **options), GUIDES_BOT, [TITLE, "0.50"], io.StringIO()
        )
        found = report_of(outcome)
        print(
            f"{cancels} cancelled first: {found['fill_count']} fills, {found['shares']} shares, a "
            f"profit of {found['profit']}; {found['own_orders']} {found['warnings']}"
        )
    price = Decimal(found["markets"][0]["price"])
    profit = cash - CASH + sum(one.yes * price + one.no * (1 - price) for one in held)
    print(f"live: {len(fills)} fills, {sum(one.shares for one in fills)} shares, {profit}")


async def _trade(url, keys, bot, export):
    """Let the crowd trade, stop the bot, and return the round trips and what the bot has."""
    makers, takers, own = (WebClient(url, key) for key in keys.values())
    async with makers, takers, own:
        market, trips = (await makers.market(TITLE)).id, []
        random, seconds = Random(setting("SEED", 1)), setting("SECONDS", 300)
        trading = asyncio.create_task(crowd(makers, takers, market, random, seconds))
        while not trading.done():
            began = time.monotonic()
            await takers.orders(market)
            trips.append(time.monotonic() - began)
            await asyncio.sleep(2)
        await trading
        bot.send_signal(signal.SIGINT)
        await asyncio.to_thread(bot.communicate)
        await own.cancel_all()
        await export_account(own, export)  # It waits until the history is complete.
        return trips, await own.fills(), (await own.balances()).cash, await own.positions()


if __name__ == "__main__":
    main()
