"""Replays of recorded days, alone and with a bot."""

import io
import json
from datetime import UTC, date, datetime
from decimal import Decimal
from textwrap import dedent, indent

import pytest
from click.testing import CliRunner

from quorumbook.client.history.day_files import (
    DayRow,
    MarketTerms,
    day_paths,
    start_of,
    terms_text,
)
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.services.history.day_writer import write_events, write_rows
from quorumbook.cluster.testing.backtest.replay import Cancels
from quorumbook.cluster.testing.backtest.report import report_of
from quorumbook.cluster.testing.backtest.report_page import page_of
from quorumbook.cluster.testing.backtest.running import Backtest, replay_alone, run_bot
from quorumbook.cluster.testing.world import World
from quorumbook.node.domain import terms
from quorumbook.node.domain.terms import Intent
from tests.support.busy_days import busy_events
from tests.support.commands import basic as c
from tests.support.commands import lifecycle
from tests.support.history.days import Trading
from tests.support.recorded_crowd import GUIDES_BOT, TITLE, record

DAY = date(2026, 3, 1)
BID = 'await client.place("Rain", "buy", "yes", "0.40", 10)'


class Day:
    """The rows of one market that a test writes, with times in seconds and sizes in shares."""

    def __init__(self, folder, **rules):
        self.folder, self.rows, self._book = folder, [], {}
        self._terms = {"market": 7, "name": "Rain", "event": 3, "tick": 100, "min_lots": 500}
        self.terms(0, state=terms.OPEN, **rules)

    def _add(self, second, kind, *fields, **named):
        stamp_ns = start_of(DAY) + round((3_600 + second) * 1e9)
        self.rows.append(DayRow(stamp_ns, len(self.rows) + 1, 0, 7, kind, *fields, **named))
        return self

    def terms(self, second, **changes):
        self._terms |= changes
        return self._add(second, "terms", terms=terms_text(MarketTerms(**self._terms)))

    def change(self, second, side, cents, shares, traded=0):
        lots = self._book[side, cents] = self._book.get((side, cents), 0) + 100 * shares
        return self._add(second, "depth", side, 100 * cents, lots, 100 * shares, 100 * traded)

    def trade(self, second, side, cents, shares):
        """Take from the orders on `side`."""
        self._add(second, "trade", "ask" if side == "bid" else "bid", 100 * cents, 100 * shares)
        return self.change(second, side, cents, -shares, shares)

    def backtest(self, body, **options):
        """Return the report of a bot whose `main` has this body."""
        bot = self.folder / "bot.py"
        bot.write_text(
            "import asyncio, os\nfrom datetime import *\nfrom quorumbook import *\n"
            "async def main():\n"
            "  url, key = os.environ['QUORUMBOOK_URL'], os.environ['QUORUMBOOK_KEY']\n"
            "  async with WebClient(url, key) as client:\n"
            f"{indent(dedent(body), '    ')}\n"
            "asyncio.run(main())\n"
        )
        self.output = io.StringIO()
        paths = write_rows(self.folder / "days", DAY, self.rows)
        return report_of(run_bot(Backtest(paths=paths, **options), bot, [], self.output))


def fills_of(report):
    assert (report["failure"], report["warnings"]) == (None, [])
    return [(fill["price"], fill["shares"], fill["liquidity"]) for fill in report["fills"]]


def assert_as_recorded(paths, **options):
    report = report_of(replay_alone(Backtest(paths=paths, **options)))
    assert report["warnings"] == []
    assert report["replayed"]["shares"] == report["recorded"]["shares"] != "0"
    assert report["replayed"]["books_differing"] == 0 < report["replayed"]["books"]
    return report


@pytest.mark.parametrize("cancels", Cancels)
def test_replay_alone_reproduces_each_book_and_the_volume_of_three_days(tmp_path, cancels):
    paths = write_events(tmp_path, busy_events(6_000, 3 * 86_400))

    assert assert_as_recorded(paths, cancels=cancels)["replayed"]["books"] == 30
    assert_as_recorded(paths[1:], cancels=cancels)
    assert_as_recorded(paths, since_ns=start_of(date(2026, 1, 30)) + 10**13, cancels=cancels)
    assert assert_as_recorded(paths, markets=["market 2", "5"])["recorded"]["markets"] == 2


def test_replay_alone_follows_a_halt_an_auction_and_a_result(tmp_path):
    trading = Trading()
    trading.place(2, Intent.BUY_YES, 3_000, 500)
    trading.place(1, Intent.BUY_YES, 4_000, 500)
    for market in (1, 2):
        trading.execute(c.MarketHalt(market))
    trading.execute(lifecycle.AuctionCall(1))
    trading.place(1, Intent.BUY_YES, 5_500, 700)
    trading.place(1, Intent.BUY_NO, 5_500, 900)
    trading.execute(c.MarketOpen(1))
    since_ns = trading.now_ns + 1
    trading.place(1, Intent.BUY_NO, 6_000, 200, after_ns=10**9)
    trading.execute(c.MarketClose(1))
    trading.execute(c.MarketResolve(1, 10_000))
    paths = write_events(tmp_path, trading.events)

    assert assert_as_recorded(paths)["replayed"]["shares"] == "9"
    assert assert_as_recorded(paths, since_ns=since_ns)["replayed"]["shares"] == "2"


def test_bot_that_does_nothing_leaves_the_books_and_the_volume_as_recorded(tmp_path):
    (bot := tmp_path / "bot.py").write_text("import asyncio\nasyncio.run(asyncio.sleep(0))\n")
    paths = write_events(tmp_path / "days", busy_events(1_000, 6))

    replay = run_bot(Backtest(paths=paths), bot, [], io.StringIO()).replay
    replay.compare_books()

    assert replay.markets.volume == replay.traded_lots > 0
    assert (replay.books_compared, replay.books_differing) == (10, 0)


def test_bot_waits_behind_the_recorded_size_and_before_later_orders(tmp_path):
    day = Day(tmp_path).change(0, "bid", 40, 30).change(1, "bid", 40, 50)
    day.trade(2, "bid", 40, 28).trade(3, "bid", 40, 3).trade(4, "bid", 40, 20)

    assert fills_of(day.backtest(BID)) == [("0.4", "1", "maker"), ("0.4", "9", "maker")]


@pytest.mark.parametrize(("cancels", "shares"), [(Cancels.NEWEST, []), (Cancels.OLDEST, ["10"])])
def test_option_decides_who_cancels_first(tmp_path, cancels, shares):
    day = Day(tmp_path).change(0, "bid", 40, 30).change(1, "bid", 40, 30)
    day.change(2, "bid", 40, -30).trade(3, "bid", 40, 20)

    assert [fill[1] for fill in fills_of(day.backtest(BID, cancels=cancels))] == shares


@pytest.mark.parametrize(("latency", "count"), [(0.01, 1), (0.3, 0)])
def test_latency_decides_the_place_in_the_queue(tmp_path, latency, count):
    day = Day(tmp_path).change(0.5, "bid", 40, 30).trade(5, "bid", 40, 20)

    assert len(fills_of(day.backtest(BID, latency=latency))) == count


def test_size_that_the_bot_takes_cannot_be_taken_again(tmp_path):
    day = Day(tmp_path).change(0, "ask", 40, 10).change(2, "ask", 40, 6).change(6, "bid", 1, 5)
    take = 'await client.place("Rain", "buy", "yes", "0.40", 50, time_in_force="ioc")'

    report = day.backtest(f"for _ in range(5):\n  {take}\n  await asyncio.sleep(1)")

    assert fills_of(report) == [("0.4", "10", "taker"), ("0.4", "6", "taker")]


def test_better_price_gets_the_trade_and_the_book_returns_to_the_recorded_one(tmp_path):
    day = Day(tmp_path).change(0, "bid", 38, 30).trade(1, "bid", 38, 12).change(4, "ask", 99, 5)
    body = f'{BID}\nawait asyncio.sleep(2)\nprint((await client.book("Rain")).bids[0].shares)'

    assert fills_of(day.backtest(body)) == [("0.4", "10", "maker")]
    assert day.output.getvalue() == "18\n"


def test_delay_and_minimum_hold_for_the_bot_and_not_again_for_the_recorded(tmp_path):
    day = Day(tmp_path, delay_ns=10**9).change(0, "ask", 60, 30)
    day.trade(1, "ask", 60, 2).change(4, "bid", 1, 1)
    body = """
        try:
            await client.place("Rain", "buy", "yes", "0.60", 2)
        except ApiError as error:
            print(error.code)
        await asyncio.sleep(1)
        await client.place("Rain", "buy", "yes", "0.60", 30, time_in_force="ioc")
    """

    report = day.backtest(body)

    assert fills_of(report) == [("0.6", "28", "taker")]
    assert report["fills"][0]["time"].startswith("2026-03-01T01:00:02")
    assert day.output.getvalue() == "size_below_minimum\n"


@pytest.mark.parametrize(("result", "profit"), [(10_000, "-4.048"), (0, "5.952"), (None, "-0.548")])
def test_profit_has_the_fee_and_the_result_or_the_middle_of_the_book(tmp_path, result, profit):
    day = Day(tmp_path, taker_bps=200).change(0, "bid", 60, 30).change(0, "ask", 70, 30)
    if result is None:
        day.change(2, "ask", 90, 5)
    else:
        day.terms(2, state=terms.RESOLVED, result=result)

    report = day.backtest('await client.place("Rain", "buy", "no", "0.40", 10)')

    assert (report["profit"], report["fees"]) == (profit, "0.048")
    assert report["markets"][0]["position"] == ("-10" if result is None else "0")
    assert report["markets"][0]["market"] == 7
    assert ("Rain, the bot held 10 NO" in page_of(report)) == (result is not None)


def test_bot_sees_the_recorded_time_and_can_clean_up_at_the_end(tmp_path):
    day = Day(tmp_path).change(1, "bid", 40, 30).change(9, "bid", 40, 30)
    body = """
        print(datetime.now(UTC))
        try:
            await asyncio.Event().wait()
        finally:
            print((await client.cancel_all()).cancelled)
    """
    since = datetime(2026, 3, 1, 1, 0, 7, tzinfo=UTC)

    assert fills_of(day.backtest(body, since_ns=int(since.timestamp()) * 10**9)) == []
    assert day.output.getvalue() == f"{since}\n0\n"


def test_failure_of_the_bot_is_in_the_report_as_text(tmp_path):
    day = Day(tmp_path).change(5, "bid", 40, 30)

    report = day.backtest('raise ValueError("<script>")')

    assert report["failure"] == "ValueError: <script>"
    assert "Traceback" in day.output.getvalue()
    assert "<script>" not in page_of(report)


def test_exception_in_another_task_is_a_warning_and_the_bot_goes_on(tmp_path):
    day = Day(tmp_path).change(0, "ask", 40, 30).change(3, "ask", 41, 30)

    report = day.backtest(f"kept = asyncio.create_task(asyncio.to_thread(int, 'x'))\n{BID}")

    (warning,) = report.pop("warnings")
    assert "not handled: 1. The first: ValueError" in warning
    assert fills_of(report | {"warnings": []}) == [("0.4", "10", "taker")]
    assert "ValueError" in day.output.getvalue()


def test_short_loss_in_a_long_day_is_the_largest_fall(tmp_path):
    day = Day(tmp_path).change(0, "bid", 38, 4).change(0, "ask", 40, 30)
    day.change(50_000, "bid", 8, 3).change(50_000, "bid", 38, -4).change(50_002, "bid", 38, 4)

    report = day.change(80_000, "ask", 99, 5).backtest(BID)

    assert (report["profit"], report["drawdown"]) == ("-0.1", "1.6")
    # The others bid for only seven of the ten shares.
    assert (report["markets"][0]["price"], report["profit_if_sold"]) == ("0.39", "-2.24")


def test_sleep_between_two_runs_passes_recorded_time(tmp_path):
    paths = write_rows(tmp_path / "days", DAY, Day(tmp_path).change(150, "bid", 40, 30).rows)
    (bot := tmp_path / "bot.py").write_text(
        "import asyncio, time\nbegan = time.perf_counter()\nwhile True:\n"
        "  asyncio.run(asyncio.sleep(0))\n  print(round(time.perf_counter() - began))\n"
        "  time.sleep(60)\n"
    )

    outcome = run_bot(Backtest(paths=paths), bot, [], output := io.StringIO())

    assert (outcome.failure, output.getvalue().split()) == ("", ["0", "60", "120"])


@pytest.mark.parametrize("second", [4.5, 5.5])
def test_bot_can_take_what_it_took_live_a_little_earlier_or_later(tmp_path, second):
    day = Day(tmp_path).change(0, "ask", 40, 30).trade(5, "ask", 40, 10).change(9, "bid", 1, 5)
    fill = {"id": 0, "order": "1", "lots": 1_000, "is_maker": False, "time_ms": 0}
    (own := tmp_path / "own.json").write_text(json.dumps({"orders": [], "fills": [fill]}))
    body = f"""
        await asyncio.sleep({second})
        await client.place("Rain", "buy", "yes", "0.40", {10 if second < 5 else 30})
        await asyncio.sleep(2)
        print(sum(level.shares for level in (await client.book("Rain")).asks))
    """

    report = day.backtest(body, without=own)

    assert (report["shares"], day.output.getvalue()) in {("10", "20\n"), ("30", "0\n")}


def test_others_do_not_trade_with_what_the_bot_took_live(tmp_path):
    day = Day(tmp_path).change(0, "ask", 40, 30).trade(5, "ask", 40, 30).change(5.3, "bid", 40, 20)
    fill = {"id": 0, "order": "1", "lots": 3_000, "is_maker": False, "time_ms": 0}
    (own := tmp_path / "own.json").write_text(json.dumps({"orders": [], "fills": [fill]}))
    paths = write_rows(tmp_path / "days", DAY, day.change(9, "bid", 1, 5).rows)

    outcome = replay_alone(Backtest(paths=paths, without=own))

    assert (outcome.replayed_lots, outcome.replay.books_differing) == (0, 0)


READING_BOT = """
import asyncio, os, time
from quorumbook import WebClient

def show(*values):
    print(f"{time.time():.1f}", *values)

async def follow(stream, describe):
    async for one in stream:
        show(describe(one))

async def main():
    async with WebClient(os.environ["QUORUMBOOK_URL"], os.environ["QUORUMBOOK_KEY"]) as client:
        tasks = [
            asyncio.create_task(follow(client.watch_book(2), lambda book: book.bids[:1])),
            asyncio.create_task(follow(client.watch_account(), lambda one: one.sequence)),
        ]
        for number in range(4):
            outcome = "yes" if number % 2 else "no"
            await client.place(1, "buy", outcome, "0.52", 60, heartbeat=True)
            await asyncio.sleep(14)
            show((await client.book(3)).asks[:2])
            show([one.ahead for one in await client.queue_positions(1)])
            show([(one.time, one.shares) for one in await client.trades(4)])
            show([(one.yes, one.no, one.average_price) for one in await client.positions()])
            show([(one.time, one.shares) for one in await client.fills()])
        show(await client.candles(5, "1m"), (await client.portfolio()).stake)

asyncio.run(main())
"""


def test_quiet_exchange_shows_a_bot_what_one_with_every_timer_and_the_recorder_does(tmp_path):
    (bot := tmp_path / "bot.py").write_text(READING_BOT)
    paths, found = write_events(tmp_path / "days", busy_events(1_500, 70)), []
    for is_quiet in (True, False):
        backtest, output = Backtest(paths=paths, is_quiet=is_quiet), io.StringIO()
        found.append((report_of(run_bot(backtest, bot, [], output)), output.getvalue()))

    (report, printed), (full_report, full_printed) = found
    # Two streams can change places within microseconds. Each line begins with its time.
    assert sorted(printed.splitlines()) == sorted(full_printed.splitlines())
    assert report == full_report
    assert len(fills_of(report)) > 2


@pytest.mark.parametrize(("second", "count"), [(4_009, 1), (4_013, 0)])
def test_heartbeats_keep_an_order_until_twelve_seconds_after_the_client_ends(
    tmp_path, second, count
):
    day = Day(tmp_path).change(0, "bid", 30, 30).trade(second, "bid", 30, 10)

    own_beat = 'await asyncio.sleep(9)\nawait client.request("POST", "/v1/heartbeats")'

    report = day.backtest(f"{BID[:-1]}, heartbeat=True)\n{own_beat}\nawait asyncio.sleep(3_991)")

    assert len(fills_of(report)) == count


def test_websocket_of_another_library_gets_its_heartbeats(tmp_path):
    body = """
        from websockets.asyncio.client import connect
        await asyncio.sleep(5)
        async with connect(url.replace("http", "ws") + "/v1/stream") as socket:
            print(len([await asyncio.wait_for(socket.recv(), 2) for _ in range(5)]))
    """
    day = Day(tmp_path).change(20, "bid", 30, 30)

    assert fills_of(day.backtest(body)) == []
    assert day.output.getvalue() == "5\n"


def test_quiet_hours_cost_few_callbacks(tmp_path, monkeypatch):
    steps = []
    monkeypatch.setattr(
        World,
        "close",
        lambda own, close=World.close: [steps.append(own.scheduler.steps), close(own)],
    )
    day = Day(tmp_path).change(3 * 3_600, "bid", 30, 30)

    day.backtest(f"{BID[:-1]}, heartbeat=True)\nasync for _ in client.watch_account(): pass")

    assert steps[0] < 3 * 3 * 3_600  # With every timer, a second has more than 150.


def test_ctrl_c_ends_the_backtest(tmp_path):
    with pytest.raises(KeyboardInterrupt):
        Day(tmp_path).change(5, "bid", 40, 30).backtest("raise KeyboardInterrupt")


@pytest.mark.slow
def test_backtest_without_its_own_orders_is_close_to_what_the_bot_did(tmp_path):
    fills, profit = record(tmp_path, 180, seed=2, with_bot=True)
    paths, shares = day_paths([tmp_path / "days"]), sum(fill.shares for fill in fills)
    found = [
        report_of(run_bot(backtest, GUIDES_BOT, [TITLE, "0.50"], io.StringIO()))
        for backtest in (
            Backtest(paths=paths, without=tmp_path / "own.json", cancels=cancels)
            for cancels in Cancels
        )
    ]

    assert shares > 100
    for report in found:
        assert report["own_orders"]["left_out"] == report["own_orders"]["exported"]
        assert abs(Decimal(report["shares"]) - shares) < shares / 4
        assert abs(Decimal(report["profit"]) - profit) < 5


def backtest_command(*words):
    return CliRunner().invoke(app, ["backtest", *map(str, words)])


def test_command_writes_the_same_report_each_time(tmp_path):
    for name in ("first", "second"):
        options = ("--report", tmp_path / f"{name}.html", "--until", "2030-01-01T12:00:25Z")
        result = backtest_command("--json", *options, GUIDES_BOT, TITLE, "0.50")
        assert result.exit_code == 0, result.output

    for suffix in (".html", ".json", ".log"):
        first, second = ((tmp_path / name).with_suffix(suffix) for name in ("first", "second"))
        assert first.read_text() == second.read_text()
    report = json.loads(result.stdout)
    assert report == json.loads((tmp_path / "first.json").read_text())
    assert report["fill_count"] == len(report["fills"]) > 0
    assert (tmp_path / "first.html").read_text().count("<svg") == 5


@pytest.mark.parametrize(
    ("words", "text"),
    [
        (["--market", "Snow"], "no market or event 'Snow'. Titles there: 'Rain tomorrow'"),
        (
            ["--since", "2031-01-01T00:00:00Z"],
            "takes orders. The files have the days 2030-01-01 to",
        ),
        (["--days", GUIDES_BOT], "does not have the name of a day's file"),
        (["--without", GUIDES_BOT], "is not from export_account"),
        (["--report", "report.json"], "must end with .html"),
    ],
)
def test_command_names_a_mistake(words, text):
    result = backtest_command(*words)

    assert result.exit_code in {1, 2}
    assert text in result.output


def test_program_that_makes_its_own_loop_fails(tmp_path):
    (bot := tmp_path / "bot.py").write_text("import asyncio\nasyncio.new_event_loop()\n")

    result = backtest_command("--report", tmp_path / "report.html", bot, "--latency=5")

    assert result.exit_code == 1
    assert "--latency=5 went to the bot" in result.output
    assert "start the bot with asyncio.run" in result.output
