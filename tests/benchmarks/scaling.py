"""How costs grow with the size of the state: `python -m tests.benchmarks.scaling [ORDERS]`.

Prints the cost of a command with 1,000 to ORDERS resting orders and with 10 to 10,000 markets, and
the memory per resting order. Also prints the longest log entry while a full market closes, while an
auction opens one, and while many accounts are opened, ten at a time.

Times are medians over log entries of 500 commands. The last line is everything as JSON.
"""

import gc
import json
import sys
from collections.abc import Callable
from itertools import count
from pathlib import Path
from statistics import median
from time import perf_counter_ns

from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node._pure import build_form
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from tests.benchmarks.stage import PUBLISHED_RULES, Stage

ORDERS = 1_000_000
ACCOUNTS = 50
BOOKS = (1_000, 10_000, 100_000, 1_000_000)
MARKETS = (10, 100, 1_000, 10_000)
MEASURED_GROUPS = 40
LEVELS = 2_000
"""Bids rest at 1 to 2,000 units, so that a level holds up to 500 of a million orders."""

Figure = dict[str, object]


def main(arguments: list[str]) -> None:
    """Measure and print."""
    most = int(arguments[0]) if arguments else ORDERS
    print_table(f"what a command costs, {build_form()}", COLUMNS, [])
    books = [_book(size) for size in BOOKS if size <= most]
    markets = [_markets(number) for number in MARKETS]
    closing = _closing(most)
    opening = _opening(most)
    print_table("by resting orders", COLUMNS, [_row(one) for one in books])
    print_table("by markets", COLUMNS, [_row(one) for one in markets])
    print_table("closing a market", tuple(closing), [tuple(map(str, closing.values()))])
    print_table("opening by a call", tuple(opening), [tuple(map(str, opening.values()))])
    accounts = _accounts(most)
    print_table("opening accounts", tuple(accounts), [tuple(map(str, accounts.values()))])
    sweeps = {"closing": closing, "opening": opening, "accounts": accounts}
    print(json.dumps({"form": build_form(), "books": books, "markets": markets, **sweeps}))


COLUMNS = ("orders", "markets", "place and cancel, ns", "place and fill, ns", "bytes an order")


def _row(figure: Figure) -> tuple[object, ...]:
    return tuple(figure.values())


def _book(size: int) -> Figure:
    """Measure with `size` orders in one market."""
    stage = Stage(ACCOUNTS, 1, PUBLISHED_RULES)
    before = _resident_bytes()
    _fill_book(stage, size)
    bytes_an_order = (_resident_bytes() - before) // size
    return {
        "orders": size,
        "markets": 1,
        "place_cancel_ns": _cost(stage, _place_and_cancel(lambda _: 1)),
        "place_fill_ns": _cost(stage, _place_and_fill(lambda _: 1)),
        "bytes_an_order": bytes_an_order if size >= 100_000 else None,
    }


def _markets(number: int) -> Figure:
    """Measure with `number` markets, each with a few orders, used in turn."""
    stage = Stage(ACCOUNTS, number, PUBLISHED_RULES)
    for market in range(1, number + 1):
        for bid in range(1, 6):
            _bid(stage, market, bid, next(CLIENT_ORDER_IDS))
    stage.run()
    return {
        "orders": 5 * number,
        "markets": number,
        "place_cancel_ns": _cost(stage, _place_and_cancel(lambda n: n % number + 1)),
        "place_fill_ns": _cost(stage, _place_and_fill(lambda n: n % number + 1)),
        "bytes_an_order": None,
    }


def _closing(orders: int) -> Figure:
    """Close a market full of orders."""
    stage = Stage(ACCOUNTS, 1, PUBLISHED_RULES)
    _fill_book(stage, orders)
    return {"orders": orders, **_background_job(stage, commands.MARKET_CLOSE)}


def _opening(orders: int) -> Figure:
    """Open a market after an auction. Half of its orders are bids, and all of them fill."""
    stage = Stage(ACCOUNTS, 1, PUBLISHED_RULES)
    stage.frames.lifecycle(commands.MARKET_HALT, 1, 0)
    stage.frames.auction_call(1, 0)
    half = ACCOUNTS // 2
    for number in range(orders // 2):
        price, bidder = 5_000 + number % LEVELS, number % half
        terms_of_bid = (next(CLIENT_ORDER_IDS), price, terms.BUY_YES, terms.GTC, 10)
        terms_of_ask = (next(CLIENT_ORDER_IDS), price, terms.BUY_NO, terms.GTC, 10)
        stage.frames.place(bidder + 1, 1, *terms_of_bid)
        stage.frames.place(bidder + half + 1, 1, *terms_of_ask)
        if number % 10_000 == 0:
            stage.run()
    stage.run()
    figures = _background_job(stage, commands.MARKET_OPEN)
    assert stage.venue.state.treasury.fills == orders // 2
    return {"orders": orders, **figures}


def _accounts(number: int) -> Figure:
    """Open accounts, each with a key, up to nearly as many as there may be."""
    stage, spans = Stage(1, 1, PUBLISHED_RULES), list[int]()
    number = min(number, ORDERS - 20) // 10 * 10
    gc.collect()
    gc.freeze()
    gc.disable()
    for account in range(2, number + 2):
        identity = account.to_bytes(32, "big")
        stage.frames.account_open(terms.NET, identity[12:], identity)
        if account % 10 == 1:
            spans.extend(_span_ns(stage, group) for group in stage.groups())
    gc.enable()
    gc.unfreeze()
    assert sum(stage.venue.rejections) == 0
    return {"accounts": number, **_spread(spans)}


def _background_job(stage: Stage, command: int) -> Figure:
    """Start a background job. Return how many log entries it took, and their durations."""
    gc.collect()
    gc.freeze()
    gc.disable()
    stage.frames.lifecycle(command, 1, 0)
    (first,) = stage.groups()
    spans = [_span_ns(stage, first)]
    while stage.venue.work_pending:
        spans.append(_span_ns(stage, build_entry([], 0, stage.venue.stamp_ns + 1)))
    gc.enable()
    gc.unfreeze()
    return _spread(spans)


def _spread(spans: list[int]) -> Figure:
    spans.sort()
    return {
        "groups": len(spans),
        "ms_median": round(spans[len(spans) // 2] / 1e6, 2),
        "ms_p99": round(spans[len(spans) * 99 // 100] / 1e6, 2),
        "ms_max": round(spans[-1] / 1e6, 2),
    }


CLIENT_ORDER_IDS = count(1)


def _bid(stage: Stage, market: int, price: int, name: int) -> None:
    stage.frames.place(name % ACCOUNTS + 1, market, name, price, terms.BUY_YES, terms.GTC, 10)


def _fill_book(stage: Stage, size: int) -> None:
    for number in range(size):
        _bid(stage, 1, number % LEVELS + 1, next(CLIENT_ORDER_IDS))
        if number % 10_000 == 0:
            stage.run()
    stage.run()


def _place_and_cancel(market_of: Callable[[int], int]) -> Callable[[Stage, int], int]:
    def write(stage: Stage, number: int) -> int:
        name, market = next(CLIENT_ORDER_IDS), market_of(number)
        _bid(stage, market, number * 7 % LEVELS + 1, name)
        stage.frames.cancel(name % ACCOUNTS + 1, market, 0, name)
        return 2

    return write


def _place_and_fill(market_of: Callable[[int], int]) -> Callable[[Stage, int], int]:
    def write(stage: Stage, number: int) -> int:
        frames, market, name = stage.frames, market_of(number), next(CLIENT_ORDER_IDS)
        frames.place(1, market, name, 5_000, terms.BUY_YES, terms.GTC, 10)
        frames.place(2, market, next(CLIENT_ORDER_IDS), 5_000, terms.BUY_NO, terms.GTC, 10)
        return 2

    return write


def _cost(stage: Stage, write: Callable[[Stage, int], int]) -> int:
    """Return the median ns of a command over groups that `write` fills."""
    costs, number = [], 0
    gc.collect()
    gc.freeze()
    gc.disable()
    for _ in range(MEASURED_GROUPS):
        written = 0
        while written < 500:
            written += write(stage, number)
            number += 1
        (group,) = stage.groups()
        costs.append(_span_ns(stage, group) / written)
    gc.enable()
    gc.unfreeze()
    assert sum(stage.venue.rejections) == 0
    return round(median(costs))


def _span_ns(stage: Stage, group: bytes) -> int:
    begun = perf_counter_ns()
    stage.apply(group)
    return perf_counter_ns() - begun


def _resident_bytes() -> int:
    gc.collect()
    pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
    return pages * 4_096


if __name__ == "__main__":
    main(sys.argv[1:])
