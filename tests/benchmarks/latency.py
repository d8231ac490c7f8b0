"""A lone order and a burst, on a small book without a vault or signed commands.

The SDK sends one order after another. Then eight pipelined connections send `COMMANDS=150000`
generated commands, which is too short for a snapshot. Two clusters of one build differ by up to 5%
for as long as they run, so there are `STARTS=3` new ones, each with `ROUNDS=6`. `AGAINST=COMMIT`
interleaves that build.
"""

import gc
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.benchmark import LOADS
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import replay_flow
from tests.benchmarks.builds import Build, chosen_builds
from tests.benchmarks.figures import Results, Runs, by_turns, report, setting
from tests.benchmarks.process_usage import seconds_with_children

_SCRIPT: Final = Path(__file__).with_name("sdk_orders.py")


@contextmanager
def _staged(build: Build, flow: Flow) -> Iterator[Callable[[], Results]]:
    """Start a cluster, warm it up, and yield what measures one round."""
    with build.cluster() as deployment:
        data = deployment.root
        build.ask(data, "account", "create", "alice", "--deposit", "100000000")
        event = build.ask(data, "event", "create", "Benchmark", "--independent")["event"]
        market = build.ask(data, "market", "create", str(event), "One", "--open")["market"]
        nodes = [deployment.running(member.number) or 0 for member in deployment.members]

        def in_nodes() -> float:
            return sum(map(seconds_with_children, nodes))

        def measure() -> Results:
            before = in_nodes()
            lone = sdk.ask()
            lone["an order in the nodes, µs"] = (in_nodes() - before) / lone.pop("orders") * 1e6
            before = in_nodes() + time.process_time()
            result = uvloop.run(replay_flow(deployment, flow, LOADS[1].pace))
            used = in_nodes() + time.process_time() - before
            burst = {
                "commands a second": result.per_second,
                "a command in all programs, µs": used / result.commands * 1e6,
            }
            return {"one order after another": lone, "a burst": burst}

        with build.script(_SCRIPT, data, market) as sdk:
            measure()
            yield measure


def main() -> None:
    """Measure and print."""
    builds, flow = chosen_builds(), generate_flow(setting("COMMANDS", 150_000))
    gc.freeze()  # A scan of the flow would stop the load generator.
    runs: Runs = {build.name: [] for build in builds}
    for _ in range(setting("STARTS", 3)):
        with ExitStack() as stack:
            sides = {build.name: stack.enter_context(_staged(build, flow)) for build in builds}
            for name, some in by_turns(sides, setting("ROUNDS", 6)).items():
                runs[name] += some
    report(runs)
