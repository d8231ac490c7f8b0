"""`make bench PART=peer TIGERBEETLE=PATH`: compares Quorumbook with TigerBeetle, by turns.

Both run three replicas with default settings, and each has its own load generator. `ROUNDS=4` sets
the pairs of rounds, and `CHART=file.svg` draws latency against load. The last line is everything as
JSON.
"""

import json
import os
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from statistics import median
from typing import Final, NamedTuple

import uvloop

from quorumbook.cluster.commands.bench import describe
from quorumbook.cluster.load.benchmark import LOADS, machine, temporary_cluster
from quorumbook.cluster.load.flow import Flow
from quorumbook.cluster.load.flow_generator import generate_flow
from quorumbook.cluster.load.replaying import LoadOptions, ReplayResult, replay_flow
from quorumbook.cluster.output.console import print_table
from tests.benchmarks.by_turns import Ratio, ratios_of, take_turns
from tests.benchmarks.latency_chart import Line, chart
from tests.benchmarks.tigerbeetle import Replicas, replicas

PIPELINED: Final = LOADS[1].pace
PIPELINED_REQUESTS: Final = 400_000
SINGLE_REQUESTS: Final = {1: 1_000, 32: 5_000, 256: 10_000}
"""By the number of clients that send one request at a time."""
PEER_CLIENTS: Final = (1, 2, 3, 4, 8)
PEER_SINGLE_CLIENTS: Final = (1, 2, 4, 32)
"""It admits fewer than 256, and can be slower with 32 than with a few. Its best number counts."""
PEER_SINGLE_REQUESTS: Final = 1_000
PEER_BATCHES: Final = (32, 256, 1_024, 4_096)
"""Its benchmark cannot send at a fixed rate. Smaller batches give it lower rates."""
SHARES_OF_CAPACITY: Final = (0.1, 0.5, 0.8)
OPEN_LOOP_SECONDS: Final = 2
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
    rounds = max(2, int(os.environ.get("ROUNDS") or 8))
    flow = generate_flow(2 * PIPELINED_REQUESTS)
    with replicas(program) as peer:
        clients = best_clients(peer, PEER_CLIENTS, PIPELINED_REQUESTS)
        ratios = [_fresh(flow, partial(_pipelined, peer, clients, rounds))]
        ratios += [_fresh(flow, partial(_at_rate, peer, clients, rounds, int(ratios[0].other)))]
        points = [
            *(_our_point(flow, int(share * ratios[0].this)) for share in SHARES_OF_CAPACITY),
            *(_peer_point(peer, clients, batch) for batch in PEER_BATCHES),
        ]
    with replicas(program) as peer:  # New ones, which have no large tables to compact.
        best = best_clients(peer, PEER_SINGLE_CLIENTS, PEER_SINGLE_REQUESTS, batch=1)
        for ours in SINGLE_REQUESTS:
            ratios.append(_fresh(flow, partial(_single, peer, min(ours, best), ours, rounds)))
    _print(ratios, points)
    if file := os.environ.get("CHART"):
        Path(file).write_text(chart(_lines(points)))
    latencies = [one._asdict() for one in points]
    print(json.dumps({"ratios": [one._asdict() for one in ratios], "latencies": latencies}))


def best_clients(
    peer: Replicas, choices: Sequence[int], transfers: int, batch: int | None = None
) -> int:
    """Return the number of clients with which the peer is fastest."""
    rates: dict[int, list[int]] = {one: [] for one in choices}
    for clients in [*choices] * 3:
        rates[clients].append(peer.run(transfers, clients, batch).per_second)
    _say(f"TigerBeetle's transfers a second, by its clients: {rates}")
    return max(rates, key=lambda one: median(rates[one]))


def _fresh(flow: Flow, measure: Callable[[Replay], Ratio]) -> Ratio:
    with temporary_cluster() as deployment:
        found = measure(
            lambda rows, pace: uvloop.run(replay_flow(deployment, _first(flow, rows), pace))
        )
    _say(f"{found.figure}: {found.ratio:.2f}")
    return found


def _first(flow: Flow, rows: int) -> Flow:
    return Flow(flow.name, flow.runners, flow.rows[:rows])


def _ratio(name: str, theirs: Callable[[], float], ours: Callable[[], float], rounds: int) -> Ratio:
    return ratios_of(take_turns(lambda: {name: theirs()}, lambda: {name: ours()}, rounds))[0]


def _pipelined(peer: Replicas, clients: int, rounds: int, replay: Replay) -> Ratio:
    return _ratio(
        f"pipelined, a second (the peer's clients: {clients})",
        lambda: peer.run(PIPELINED_REQUESTS, clients).per_second,
        lambda: replay(PIPELINED_REQUESTS, PIPELINED).per_second,
        rounds,
    )


def _at_rate(peer: Replicas, clients: int, rounds: int, rate: int, replay: Replay) -> Ratio:
    return _ratio(
        "p50 at the peer's pipelined rate, ms",
        lambda: peer.run(PIPELINED_REQUESTS, clients).p50_ms,
        lambda: replay(PIPELINED_REQUESTS, _open_loop(rate)).latency.p50_ns / _NS_PER_MS,
        rounds,
    )


def _single(peer: Replicas, theirs: int, clients: int, rounds: int, replay: Replay) -> Ratio:
    note = "" if theirs == clients else f" (the peer's clients: {theirs})"
    return _ratio(
        f"clients with one request at a time: {clients}{note}, a second",
        lambda: peer.run(PEER_SINGLE_REQUESTS, theirs, 1).per_second,
        lambda: replay(SINGLE_REQUESTS[clients], LoadOptions(clients, window=1)).per_second,
        rounds,
    )


def _open_loop(rate: int) -> LoadOptions:
    return LoadOptions(PIPELINED.connections, rate, PIPELINED.window)


def _our_point(flow: Flow, rate: int) -> Point:
    sent = _first(flow, rate * OPEN_LOOP_SECONDS)
    with temporary_cluster() as deployment:
        runs = [uvloop.run(replay_flow(deployment, sent, _open_loop(rate))) for _ in range(3)]
    figures = [(one.latency.p50_ns, one.latency.p99_ns, one.latency.p999_ns) for one in runs]
    return Point("Quorumbook", rate, *(median(n) / _NS_PER_MS for n in zip(*figures, strict=True)))


def _peer_point(peer: Replicas, clients: int, batch: int) -> Point:
    runs = [peer.run(min(batch * 500, PIPELINED_REQUESTS), clients, batch) for _ in range(3)]
    rate, p50, p99 = (median(one) for one in zip(*runs, strict=True))
    return Point("TigerBeetle", rate, p50, p99, None)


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
    print_table(
        describe(machine()),
        ("load", "TigerBeetle", "Quorumbook", "median ratio", "middle half"),
        [
            (figure, f"{theirs:,.0f}", f"{ours:,.0f}", f"{ratio:.2f}", f"{low:.2f} to {high:.2f}")
            for figure, theirs, ours, ratio, low, high in ratios
        ],
    )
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
