"""`make bench PART=peer TIGERBEETLE=PATH`: interleaves runs of Quorumbook and TigerBeetle.

Both run three replicas with default settings, and each has its own load generator. `ROUNDS=4` sets
the pairs of rounds, and `CHART=file.svg` draws latency against load. The last line is everything as
JSON. `QUICK=1` measures only pipelined and lone requests, and gives the peer four clients.
`SUSTAINED=1` instead sends ten million requests to each, among 100,000 accounts. Quorumbook then
holds a million open orders, as in `PART=sustained`.
"""

import gc
import json
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from typing import Final, NamedTuple

import uvloop

from quorumbook.cluster.demo.load.benchmark import LOADS, temporary_cluster
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import LoadOptions, ReplayResult, replay_flow
from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks import tigerbeetle
from tests.benchmarks.builds import THIS
from tests.benchmarks.by_turns import Figures, Ratio, print_ratios, ratios_of, take_turns
from tests.benchmarks.large_book import large_book, per_second
from tests.benchmarks.latency_chart import Line, chart
from tests.benchmarks.quiet_disk import await_quiet_disk
from tests.benchmarks.restart import ACCOUNTS
from tests.benchmarks.tigerbeetle import Replicas, replicas

PIPELINED: Final = LOADS[1].pace
PIPELINED_REQUESTS: Final = 400_000
SUSTAINED_REQUESTS: Final = 10_000_000
SINGLE_REQUESTS: Final = {1: 1_000, 32: 4_000, 256: 8_000}
"""By the number of clients that send one request at a time."""
PEER_CLIENTS: Final = (1, 2, 4)
PEER_SINGLE_CLIENTS: Final = (1, 2, 4, 32)
"""It admits fewer than 256, and can be slower with 32 than with a few. Its best number counts."""
TRIES: Final = 3
PEER_SINGLE_REQUESTS: Final = 1_000
PEER_BATCHES: Final = (32, 256, 1_024, 8_189)
"""Its benchmark cannot send at a fixed rate. Smaller batches give it lower rates."""
PEER_REQUESTS_A_POINT: Final = 200
SHARES_OF_CAPACITY: Final = (0.1, 0.5, 0.8)
OPEN_LOOP_SECONDS: Final = 2
ACCEPTED_SHARE_MIN: Final = 0.9
_NS_PER_MS: Final = 1_000_000
Replay = Callable[[int, LoadOptions], ReplayResult]


class Point(NamedTuple):
    """The latency at one rate, in milliseconds. The peer prints no p99.9."""

    program: str
    per_second: float
    p50: float
    p99: float
    p999: float | None


def main(program: Path) -> None:
    """Compare, and print the ratios and the latencies."""
    if os.environ.get("SUSTAINED"):
        _sustained(program, int(os.environ.get("ROUNDS") or 2))
        return
    rounds = max(2, int(os.environ.get("ROUNDS") or 6))
    flow = generate_flow(PIPELINED_REQUESTS)
    gc.freeze()  # A scan of the flow would stop the load generator, and count as latency.
    if os.environ.get("QUICK"):
        _main_ratios(program, flow, rounds)
        return
    clients = _best(PEER_CLIENTS, lambda one: _new_peer(program, one).per_second)
    ratios = _pipelined(program, clients, flow, rounds)
    rates = [int(one * ratios[0].this) for one in SHARES_OF_CAPACITY]
    points = [_median_point(flow, rate) for rate in rates]
    points += [_peer_point(program, clients, one) for one in PEER_BATCHES]
    with replicas(program) as peer, _new_cluster(flow) as replay:
        peer.run(PEER_SINGLE_REQUESTS, 1, 1)  # The first run after a start is slower.
        best = _best(PEER_SINGLE_CLIENTS, lambda one: _single_peer(peer, one))
        ratios += [_single(peer, min(one, best), replay, one, rounds) for one in SINGLE_REQUESTS]
    _print(ratios, points)
    if file := os.environ.get("CHART"):
        Path(file).write_text(chart(_lines(points)))
    latencies = [one._asdict() for one in points]
    print(json.dumps({"ratios": [one._asdict() for one in ratios], "latencies": latencies}))


def _sustained(program: Path, rounds: int) -> None:
    """Measure new clusters of both in the order A B B A, and print the ratio of each pair."""
    clients = _best(PEER_CLIENTS, lambda one: _new_peer(program, one).per_second)
    _say(f"TigerBeetle gets {clients} clients")

    def theirs() -> int:
        await_quiet_disk()
        with replicas(program) as peer:
            return peer.run(SUSTAINED_REQUESTS, clients, accounts=ACCOUNTS).per_second

    def ours() -> int:
        with large_book(THIS) as book:
            parts = book.encode(SUSTAINED_REQUESTS)
            await_quiet_disk()
            return per_second(book.send(parts))

    pairs = []
    for number in range(rounds):
        rates = {side: side() for side in ((ours, theirs) if number % 2 else (theirs, ours))}
        pairs.append((rates[theirs], rates[ours], round(rates[ours] / rates[theirs], 2)))
        _say(f"round {number + 1} of {rounds}: {pairs[-1]}")
    columns = ("TigerBeetle", "Quorumbook", "ratio")
    print_table(f"requests a second, over {SUSTAINED_REQUESTS:,} requests", columns, pairs)
    print(json.dumps({"sustained": [dict(zip(columns, one, strict=True)) for one in pairs]}))


def _main_ratios(program: Path, flow: Flow, rounds: int) -> None:
    ratios = _pipelined(program, PEER_CLIENTS[-1], flow, rounds)
    with replicas(program) as peer, _new_cluster(flow) as replay:
        ratios.append(_single(peer, 1, replay, 1, 2 * rounds))
    print_ratios(ratios, "TigerBeetle", "Quorumbook")
    print(json.dumps({"ratios": [one._asdict() for one in ratios]}))


def _best(clients: tuple[int, ...], rate: Callable[[int], int]) -> int:
    """Return the number of clients whose median rate is the highest."""
    tries = [{one: rate(one) for one in clients} for _ in range(TRIES)]
    rates = {one: median(found[one] for found in tries) for one in clients}
    _say(f"TigerBeetle's transfers a second, by its clients: {rates}")
    return max(rates, key=rates.__getitem__)


def _new_peer(program: Path, clients: int) -> tigerbeetle.Figures:
    """Measure new replicas, because they get slower as their tables grow."""
    with replicas(program) as peer:
        return peer.run(PIPELINED_REQUESTS, clients)


@contextmanager
def _new_cluster(flow: Flow) -> Iterator[Replay]:
    def replay(rows: int, pace: LoadOptions) -> ReplayResult:
        part = Flow(flow.name, flow.runners, flow.rows[:rows])
        result = uvloop.run(replay_flow(deployment, part, pace))
        # A rejection is less work than an order.
        assert result.codes["OK"] >= ACCEPTED_SHARE_MIN * result.commands, result.codes
        return result

    await_quiet_disk()
    with temporary_cluster() as deployment:
        yield replay


def _pipelined(program: Path, clients: int, flow: Flow, rounds: int) -> list[Ratio]:
    """Return the ratios of the rates, and of p50 at the peer's rate."""
    rate = f"pipelined, a second (the peer's clients: {clients})"
    p50 = "p50 at the peer's pipelined rate, ms"
    peer_rates = []

    def theirs() -> Figures:
        await_quiet_disk()
        found = _new_peer(program, clients)
        peer_rates.append(found.per_second)
        _say(f"pipelined, a second: TigerBeetle {found.per_second:,}")
        return {rate: found.per_second, p50: found.p50_ms}

    def ours() -> Figures:
        with _new_cluster(flow) as replay:
            per_second = replay(PIPELINED_REQUESTS, PIPELINED).per_second
            _say(f"pipelined, a second: Quorumbook {per_second:,}")
            return {rate: per_second, p50: _our_point(replay, peer_rates[-1]).p50}

    rates, latencies = ratios_of(take_turns(theirs, ours, rounds))
    if rates.this < rates.other:  # The queue then grows for as long as the run lasts.
        _say("no p50 at the peer's pipelined rate: Quorumbook does not reach that rate")
        return [rates]
    return [rates, latencies]


def _single_peer(peer: Replicas, clients: int) -> int:
    return peer.run(PEER_SINGLE_REQUESTS, clients, 1).per_second


def _single(peer: Replicas, theirs: int, replay: Replay, ours: int, rounds: int) -> Ratio:
    note = "" if theirs == ours else f" (the peer's clients: {theirs})"
    name = f"clients with one request at a time: {ours}{note}, a second"
    _say(name)
    pairs = take_turns(
        lambda: {name: _single_peer(peer, theirs)},
        lambda: {name: replay(SINGLE_REQUESTS[ours], LoadOptions(ours, window=1)).per_second},
        rounds,
    )
    return ratios_of(pairs)[0]


def _our_point(replay: Replay, rate: int) -> Point:
    pace = LoadOptions(PIPELINED.connections, rate, PIPELINED.window)
    found = replay(rate * OPEN_LOOP_SECONDS, pace).latency
    percentiles = (found.p50_ns, found.p99_ns, found.p999_ns)
    return Point("Quorumbook", rate, *(one / _NS_PER_MS for one in percentiles))


def _peer_point(program: Path, clients: int, batch: int) -> Point:
    await_quiet_disk()
    with replicas(program) as peer:
        found = peer.run(min(batch * PEER_REQUESTS_A_POINT, PIPELINED_REQUESTS), clients, batch)
    return Point("TigerBeetle", *found, None)


def _median_point(flow: Flow, rate: int) -> Point:
    """Return the run with the median p99, because one pause of the machine sets that figure."""
    points = []
    for _ in range(TRIES):
        with _new_cluster(flow) as replay:
            points.append(_our_point(replay, rate))
    points.sort(key=lambda one: one.p99)
    _say(f"p99 of each run at {rate:,} a second, ms: {[round(one.p99) for one in points]}")
    return points[TRIES // 2]


def _lines(points: list[Point]) -> list[Line]:
    return [
        Line(
            f"{program}, {name}",
            color,
            name != "p50",
            [(one.per_second, getattr(one, name)) for one in points if one.program == program],
        )
        for program, color in (("Quorumbook", "#1a56db"), ("TigerBeetle", "#c2410c"))
        for name in ("p50", "p99")
    ]


def _print(ratios: list[Ratio], points: list[Point]) -> None:
    print_ratios(ratios, "TigerBeetle", "Quorumbook")
    print_table(
        "latency in ms; Quorumbook's from when a command was due, at 10%, 50% and 80% of capacity",
        ("program", "a second", "p50", "p99", "p99.9"),
        [
            (program, f"{rate:,.0f}", *("" if ms is None else f"{ms:.1f}" for ms in latencies))
            for program, rate, *latencies in points
        ],
    )


def _say(text: str) -> None:
    print(text, file=sys.stderr)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
