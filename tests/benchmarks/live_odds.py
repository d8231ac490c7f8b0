"""The maker in a recorded game: `python -m tests.benchmarks.live_odds FILE --starts SECONDS`.

FILE has another exchange's orders for two teams, in the format of `quorumbook replay`. Their best
prices serve as outside odds, in simulated time, on the real engine and with the maker's own code
for odds and orders. A trader sees the odds one second earlier, pays 1%, and takes what is cheap.
The recording has no score, so the maker never pauses for one.
"""

import argparse
import csv
import gzip
import sys
from collections import Counter, defaultdict
from itertools import pairwise
from pathlib import Path
from typing import Final

import orjson

from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.markets.maker.ladder import Grid
from quorumbook.cluster.services.markets.maker.spreads import Stake
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.markets.sports.odds_board import OddsBoard
from quorumbook.cluster.services.markets.sports.odds_lines import Line, read_lines
from quorumbook.cluster.services.markets.sports.odds_quotes import odds_changes
from tests.benchmarks.following import _MAKER, AHEAD, DELAY_NS, LIQUIDITY, SECOND_NS, Simulation
from tests.support.commands import basic as c
from tests.support.commands.rules import TakerDelaySet
from tests.support.league import SOURCE
from tests.support.markets import file_of

_ODDS: Final = """
[matches.odds]
json = "URL"
format = "probability"
starts = "/0"
home = "/1"
away = "/2"
home_odds = "/3"
away_odds = "/4"
bid = "/5"
ask = "/6"
"""
_FEE_BPS: Final = 100
Prices = list[tuple[float, float]]


def read_prices(path: Path, starts: int) -> Prices:
    """Return the first team's best bid and ask at each second from `starts` on."""
    rows = list(csv.DictReader(gzip.decompress(path.read_bytes()).decode().splitlines()))
    bids: dict[bool, Counter[int]] = defaultdict(Counter)
    """For the first team and against it. A bid for the other team is one against it."""
    prices: Prices = []
    for row in rows:
        while (starts + len(prices)) * 1_000 < int(row["t_ms"]):
            bid, against = (max(+bids[side], default=0) / 10_000 for side in (True, False))
            prices.append((bid, 1 - against))
        buys = row["side"] == "buy"
        price = int(row["price"]) if buys else 10_000 - int(row["price"])
        sign = {"place": 1, "reduce": -1, "take": 0}[row["action"]]
        bids[buys == (row["market"] == rows[0]["market"])][price] += sign * int(row["lots"])
    return prices


class Game(Simulation):
    """One market of a running match, with the default spreads."""

    def __init__(self, poll_s: int, delay_s: float) -> None:
        """Open the market."""
        super().__init__(AHEAD._replace(fee_bps=_FEE_BPS, taker_delay_ns=int(delay_s * 1e9)), 1)
        text = f'{SOURCE}{_ODDS}poll = "{poll_s}s"'.replace("URL", "http://127.0.0.1:1")
        (self._table,) = file_of(text).matches
        teams = Team("A", "a"), Team("B", "b")
        self._fixture = Fixture("1", Status.PLAYING, self._now_ns, teams, score=(0, 0))
        self._match = self._table.event(self._fixture).markets[0].match
        self._board, self._poll_s, self._market = OddsBoard(self._table), poll_s, 1
        self._apply(c.EventCreate(), c.MarketCreate(1, 100, taker_fee_bps=_FEE_BPS))
        self._apply(TakerDelaySet(1, self._scenario.taker_delay_ns), c.MarketOpen(1))

    def play(self, prices: Prices) -> tuple[float, ...]:
        """Return the share of time with quotes, and the expected, paid and worst possible loss."""
        holding, cash = self._ledger.holding(1), self._account().cash_free
        lines, opinion, worst = list(map(self._line, prices)), 0.5, 0
        for second, (line, coming) in enumerate(pairwise(lines)):
            opinion = coming.chances[0] if coming.chances else opinion
            before = holding.profit(round(10_000 * opinion))
            self._trade(opinion)
            if second % self._poll_s == 0:
                self._board.take_fixtures({"1": self._fixture}, self._now_ns)
                self._board.take_lines([line], self._now_ns)
            self._now_ns += DELAY_NS
            self._follow_odds()
            self._trade(opinion)
            self._end_second()
            self.expected_loss += before - holding.profit(round(10_000 * opinion))
            worst = max(worst, -holding.profit(0), -holding.profit(10_000))
        self._apply(c.MarketClose(1))
        self._apply(c.MarketResolve(1, 10_000 * round(opinion)))
        losses = self.expected_loss, cash - self._account().cash_free, worst
        return self.quoted_ns / SECOND_NS / len(prices), *(one / LIQUIDITY for one in losses)

    def _line(self, best: tuple[float, float]) -> Line:
        assert self._table.odds is not None
        middle = sum(best) / 2
        entry = [self._fixture.starts_ns, "A", "B", middle, 1 - middle, *best]
        return read_lines([read_document(orjson.dumps([entry]))], self._table.odds)[0]

    def _follow_odds(self) -> None:
        assert self._match is not None
        resting = self._resting()
        cancels, orders = [one.order_id for one in resting], []
        if fair := self._board.fair_value(self._match, self._now_ns):
            schedule = resting[0].schedule if resting else 0
            stake = Stake(1, LIQUIDITY, Grid(100, 0, _FEE_BPS), schedule, self._ledger.holding(1))
            cancels, placements = odds_changes(stake, fair, self._now_ns, resting)
            orders = [one.order for one in placements]
        self._apply(*(c.Cancel(_MAKER, 1, one) for one in cancels), *map(self._placing, orders))

    def _is_quoted(self) -> bool:
        return len({one.intent for one in self._resting()}) == 2


def main() -> None:
    """Fail if the maker could ever have lost more than its liquidity."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path)
    parser.add_argument("--starts", type=int, required=True, help="second of the game's start")
    options = parser.parse_args()
    prices = read_prices(options.file, options.starts)
    if len(prices) < 2:
        parser.error("the recording ends before that start")
    results = {one: Game(*one).play(prices) for one in ((2, 3), (2, 1), (10, 3), (2, 0.1))}
    rows = [(*map(str, key), *(f"{one:.1%}" for one in found)) for key, found in results.items()]
    headings = ("poll, s", "delay, s", "both sides quoted", "expected loss", "paid", "most at risk")
    print_table(f"{len(prices) // 60} minutes; losses as a share of the liquidity", headings, rows)
    sys.exit(any(found[-1] > 1 for found in results.values()))


if __name__ == "__main__":
    main()
