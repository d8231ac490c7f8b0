"""`make bench AGAINST=COMMIT`: compares this checkout with another build, in interleaved runs.

A machine's speed can vary by a third within an hour. So both builds run at once, and take short
rounds of the same load in the order A B B A. Each pair of rounds gives one ratio. Two clusters of
one build differ by up to 5% for as long as they run, so both are started three times.

`PART=sdk` selects a comparison, `ROUNDS=50` sets the pairs of each start, and `FLOW=file` takes a
recording in place of the generated flow. The last line is everything as JSON.
"""

import gc
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Coroutine, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from functools import cache
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

import uvloop

from quorumbook.cluster.cli.commands.bench import describe
from quorumbook.cluster.demo.load.benchmark import LOADS, machine
from quorumbook.cluster.demo.load.flow import Flow, read_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import replay_flow
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.settlement.bound_vault import await_settled, bound_vault
from quorumbook.node.domain.codes import Code
from tests.benchmarks import sustained, web
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.engine import LOG_COMMANDS, write_log
from tests.benchmarks.final.__main__ import main as final
from tests.benchmarks.process_usage import processor_seconds

Figures = dict[str, float]
Round = Callable[[], Figures]
WebSend = Callable[[web.Stage, int, int], Coroutine[None, None, object]]
STARTS: Final = 3
IDLE_SECONDS: Final = 5
PIPELINED_ROWS: Final = 150_000
ORDINARY_ROWS: Final = 10_000
WEB_ORDERS: Final = 6_400
WEBSOCKET_FIGURE: Final = "WebSocket orders a processor second, against the other's REST orders"
VAULT_FIGURE: Final = "pipelined with a vault, against this checkout without one"


class Comparison(NamedTuple):
    """A load. `start` prepares a build for it, and yields what measures one round."""

    start: Callable[[Build], AbstractContextManager[Round]]
    rounds: int
    baseline: Callable[[Build], AbstractContextManager[Round]] | None = None
    """Takes the place of `start` for the other build."""


class Ratio(NamedTuple):
    """A figure of both builds, and this one's over the other's: the median and the quartiles."""

    figure: str
    other: float
    this: float
    ratio: float
    low: float
    high: float


def open_market(build: Build, data: Path) -> tuple[int, int]:
    """Return an open market, and alice's account with plenty of cash."""
    account = build.ask(data, "account", "create", "alice", "--deposit", "100000000")["account"]
    event = build.ask(data, "event", "create", "Benchmark", "--independent")["event"]
    return build.ask(data, "market", "create", str(event), "One", "--open")["market"], account


@contextmanager
def sdk(build: Build) -> Iterator[Round]:
    """Send one order after another, with the build's own client."""
    with build.cluster() as deployment:
        market, _ = open_market(build, deployment.root)
        script = Path(__file__).with_name("sdk_orders.py")
        with subprocess.Popen(
            [build.python, "-P", script, deployment.root, str(market)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as client:

            def measure() -> Figures:
                assert client.stdout is not None
                print(file=client.stdin, flush=True)
                return dict(json.loads(client.stdout.readline()))

            yield measure


@contextmanager
def engine(build: Build) -> Iterator[Round]:
    """Apply a flow in full entries, without a cluster."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        write_log(_flow(LOG_COMMANDS), Path(folder))
        command = [
            str(build.python),
            "-P",
            str(Path(__file__).with_name("engine_rounds.py")),
            folder,
        ]
        with subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        ) as child:

            def measure() -> Figures:
                assert child.stdout is not None
                print(file=child.stdin, flush=True)
                return {"the engine, commands a processor second": float(child.stdout.readline())}

            yield measure


@cache
def _flow(rows: int) -> Flow:
    recorded = os.environ.get("FLOW")
    flow = read_flow(Path(recorded)) if recorded else generate_flow(rows)
    gc.freeze()  # A scan of the flow would stop the load generator, and count as latency.
    return flow


@contextmanager
def ordinary(build: Build) -> Iterator[Round]:
    """Send 5,000 commands a second to a cluster without a vault."""
    whole = _flow(ORDINARY_ROWS)
    flow = Flow(whole.name, whole.runners, whole.rows[:ORDINARY_ROWS])
    with build.cluster() as deployment:

        def measure() -> Figures:
            latency = uvloop.run(replay_flow(deployment, flow, LOADS[2].pace)).latency
            return {
                "5,000 commands a second, p50 in us": latency.p50_ns / 1e3,
                "5,000 commands a second, p99 in us": latency.p99_ns / 1e3,
            }

        yield measure


@contextmanager
def _pipelined(build: Build, name: str, *options: str) -> Iterator[Round]:
    """Send orders over eight connections. This checkout makes the load for every build."""
    flow = _flow(PIPELINED_ROWS)
    with build.cluster(*options) as deployment:

        def measure() -> Figures:
            result = uvloop.run(replay_flow(deployment, flow, LOADS[1].pace))
            assert Code.SETTLEMENT_BEHIND.name not in result.codes
            if bound_vault(deployment.root):  # Or its settlers would slow the other's round.
                await_settled(deployment.root)
            return {name: result.per_second}

        yield measure


def pipelined(build: Build) -> AbstractContextManager[Round]:
    """Send the orders of 1,000 accounts in 8 markets to a cluster without a vault."""
    return _pipelined(build, "eight pipelined connections, commands a second")


def with_vault(build: Build) -> AbstractContextManager[Round]:
    """Send them to a cluster whose settlers and development chain run on this machine too."""
    return _pipelined(build, VAULT_FIGURE, "--chain", "dev")


def without_vault(_: Build) -> AbstractContextManager[Round]:
    """Send them to this checkout without a vault, so that the ratio is the vault's cost."""
    return _pipelined(THIS, VAULT_FIGURE)


@contextmanager
def web_stage(build: Build) -> Iterator[web.Stage]:
    """Run a cluster with a web process that limits no rate."""
    with build.cluster("--web", "--chain", "none") as deployment:
        data = deployment.root
        market, account = open_market(build, data)
        key = build.ask(data, "web", "key", "alice")
        build.ask(data, "down")
        with (data / "web-1" / "web.toml").open("a") as settings:
            settings.write(web.NO_RATE_LIMITS)
        build.ask(data, "up", "--detach", "--web")
        host, _, port = build.ask(data, "status")["web"][0]["url"].split("/")[2].partition(":")
        process = running(data / "web-1")
        assert process is not None
        secret = (key["id"], key["secret"])
        yield web.Stage(deployment, host, int(port), process, market, account, secret)


@contextmanager
def _web_orders(build: Build, name: str, send: WebSend) -> Iterator[Round]:
    """Send orders through the web API, 32 at a time."""
    with web_stage(build) as stage:

        def measure() -> Figures:
            began = stage.processor_seconds()
            uvloop.run(send(stage, WEB_ORDERS, web.CONNECTIONS))
            used = stage.processor_seconds() - began
            build.ask(stage.deployment.root, "order", "cancel", "alice", "--all")
            return {name: WEB_ORDERS / used}

        yield measure


def rest(build: Build) -> AbstractContextManager[Round]:
    """Send them as signed requests."""
    return _web_orders(build, "REST orders a processor second", web.send)


def websocket(build: Build) -> AbstractContextManager[Round]:
    """Send them over one WebSocket."""
    return _web_orders(build, WEBSOCKET_FIGURE, web.send_on_stream)


def rest_for_websocket(build: Build) -> AbstractContextManager[Round]:
    """Send them as signed requests, which every build takes."""
    return _web_orders(build, WEBSOCKET_FIGURE, web.send)


@contextmanager
def idle(build: Build) -> Iterator[Round]:
    """Run `up --web` without any client, and count the processor time of all its processes."""
    with build.cluster("--web") as deployment:
        nodes = [deployment.running(member.number) or 0 for member in deployment.members]
        folders = filter(Path.is_dir, deployment.root.iterdir())
        everything = {*nodes, *filter(None, map(running, folders))}
        parts = {"idle exchange": everything, "its nodes": nodes}

        def used() -> Figures:
            return {name: sum(map(processor_seconds, part)) for name, part in parts.items()}

        def measure() -> Figures:
            before = used()
            time.sleep(IDLE_SECONDS)
            return {
                f"{name}, processor ms a second": (seconds - before[name]) / IDLE_SECONDS * 1e3
                for name, seconds in used().items()
            }

        yield measure


COMPARISONS: Final = {
    "idle": Comparison(idle, 2),
    "engine": Comparison(engine, 18),
    "ordinary": Comparison(ordinary, 4),
    "sdk": Comparison(sdk, 40),
    "pipelined": Comparison(pipelined, 10),
    "vault": Comparison(with_vault, 10, without_vault),
    "rest": Comparison(rest, 10),
    "websocket": Comparison(websocket, 10, rest_for_websocket),
}


def take_turns(other: Round, this: Round, rounds: int) -> list[tuple[Figures, Figures]]:
    """Return the figures of each pair. A first round of each warms it up, and does not count."""
    other(), this()
    pairs = []
    for number in range(rounds):
        if number % 2:
            own = this()
            pairs.append((other(), own))
        else:
            pairs.append((other(), this()))
    return pairs


def ratios_of(pairs: Sequence[tuple[Figures, Figures]]) -> list[Ratio]:
    """Return the ratio of each figure."""
    return [_ratio(name, [(one[name], own[name]) for one, own in pairs]) for name in pairs[0][0]]


def _ratio(figure: str, pairs: Sequence[tuple[float, float]]) -> Ratio:
    low, middle, high = quantiles([own / one for one, own in pairs], n=4, method="inclusive")
    other, this = (median(side) for side in zip(*pairs, strict=True))
    return Ratio(figure, other, this, middle, low, high)


def print_ratios(ratios: Sequence[Ratio], other: str, this: str) -> None:
    """Print a table with these names for the two sides."""
    rows = [
        (figure, f"{theirs:,.0f}", f"{ours:,.0f}", f"{ratio:.2f}", f"{low:.2f} to {high:.2f}")
        for figure, theirs, ours, ratio, low, high in ratios
    ]
    columns = ("figure", other, this, "median ratio", "middle half")
    print_table(describe(machine()), columns, rows)


def main(commit: str, names: Sequence[str]) -> None:
    """Compare, and print the ratios."""
    if list(names) == ["sustained"]:  # Its rounds take minutes, so it interleaves them itself.
        sustained.compare(Build.of(commit))
        return
    if list(names) == ["final"]:
        sys.exit(final(Build.of(commit)))
    if unknown := [name for name in names if name not in COMPARISONS]:
        sys.exit(f"no comparison is called {unknown[0]!r}; there are {', '.join(COMPARISONS)}")
    other, ratios = Build.of(commit), []
    for build in (other, THIS):
        print(f"{build.name}: {build.run('--version').strip()}", file=sys.stderr)
    for name in names or COMPARISONS:
        start, rounds, baseline = COMPARISONS[name]
        rounds = max(2, int(os.environ.get("ROUNDS") or rounds))
        pairs = []
        for number in range(1, STARTS + 1):
            print(f"{name}: {rounds} rounds of each build, {number} of {STARTS}", file=sys.stderr)
            with (baseline or start)(other) as theirs, start(THIS) as ours:
                pairs += take_turns(theirs, ours, rounds)
        ratios += ratios_of(pairs)
    print_ratios(ratios, other.name, THIS.name)
    found = [one._asdict() for one in ratios]
    print(json.dumps({"machine": machine(), "against": other.name, "ratios": found}))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
