"""`make bench`: the main figures of this machine, in about ten minutes.

`make bench PART=latency` measures one part in full: at least five runs. `FLOW=file` takes a
recording for engine and cluster, and `SIZE=0.1` makes the crowd smaller. The last line is
everything as JSON.
"""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.cli.commands.bench import COLUMNS, describe, row
from quorumbook.cluster.demo.load.benchmark import machine, measure_cluster
from quorumbook.cluster.demo.load.flow import Flow, read_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node._pure import build_form
from tests.benchmarks import etcd as etcd_nodes
from tests.benchmarks.fanout import measure as measure_fanout
from tests.benchmarks.fanout import say_fanout
from tests.benchmarks.history import measure as measure_history
from tests.benchmarks.history import say_history
from tests.benchmarks.restart import measure as measure_restart
from tests.benchmarks.restart import say_restart
from tests.benchmarks.settlement import measure as measure_settlement
from tests.benchmarks.settlement import say_settlement
from tests.benchmarks.settlement_runs import FULL, SHORT, say_runs
from tests.benchmarks.web import measure as measure_web
from tests.benchmarks.web import say_web

CLUSTER_ROWS: Final = 300_000
FEW_RUNS: Final = 3
FULL_RUNS: Final = 5
FEW_FAILOVERS: Final = 5
FULL_FAILOVERS: Final = 50


def main(arguments: list[str]) -> int:
    """Measure the parts that are named, or all with fewer runs; return 1 when a part failed."""
    unknown = [name for name in arguments if name not in PARTS]
    if unknown:
        sys.exit(f"no part is called {unknown[0]!r}; there are {', '.join(PARTS)}")
    found = {name: PARTS[name](bool(arguments)) for name in arguments or USUAL}
    print(json.dumps({"machine": machine(), **found}))
    return int(None in found.values())


def engine(full: bool) -> list[dict[str, Any]] | None:
    """Measure the engine alone, compiled and pure; None when they came to different digests."""
    del full  # It always makes five runs.
    named = os.environ.get("FLOW", "")
    forms = ["pure"] if build_form() == "pure" else ["compiled", "pure"]
    engines = [_engine(form, named) for form in forms]
    print_table(describe(machine()), COLUMNS, [_engine_row(one) for one in engines])
    if len({one["chain_digest"] for one in engines}) > 1:
        _say("compiled and pure form came to different digests")
        return None
    return engines


def cluster(full: bool) -> list[dict[str, Any]]:
    """Measure throughput and latency of a cluster of three, with a vault and without."""
    named = os.environ.get("FLOW", "")
    flow = read_flow(Path(named)) if named else generate_flow(CLUSTER_ROWS)
    runs = FULL_RUNS if full else FEW_RUNS
    clusters = [
        one.as_dict()
        for vault in (True, False)
        for one in measure_cluster(_long_enough(flow), runs, _say, vault=vault)
    ]
    print_table(describe(machine()), COLUMNS, [row(build_form(), one) for one in clusters])
    return clusters


def sustained(full: bool) -> dict[str, Any] | None:
    """Measure latency and pauses with a million open orders, through several snapshots."""
    del full
    return _program("tests.benchmarks.sustained")


def final(full: bool) -> dict[str, Any] | None:
    """Measure a crowd of logged-in pages on the exchange that a launch creates."""
    del full
    return _program("tests.benchmarks.final")


def etcd(full: bool) -> dict[str, int]:
    """Measure three etcd nodes for comparison, where etcd is installed."""
    del full
    if not etcd_nodes.is_installed():
        _say("skipped: etcd, which is not installed")
        return {}
    writes = etcd_nodes.measure()
    print(f"etcd, three nodes: {writes:,} writes a second")
    return {"per_second": writes}


def peer(full: bool) -> dict[str, Any] | None:
    """Compare with TigerBeetle in interleaved runs, where the path of its program is given."""
    del full
    program = os.environ.get("TIGERBEETLE", "")
    if not program:
        _say("skipped: TigerBeetle, because TIGERBEETLE does not name its program")
        return {}
    return _program("tests.benchmarks.peer", program)


def latency(full: bool) -> dict[str, Any] | None:
    """Measure one order after another, and where its time goes."""
    return _program("tests.benchmarks.order_latency", *(["20000"] if full else []))


def failover(full: bool) -> dict[str, Any] | None:
    """Kill the leader again and again, and measure how long nobody gets a reply."""
    times = FULL_FAILOVERS if full else FEW_FAILOVERS
    return _program("quorumbook.chaos", "measure", "failover", "--times", str(times))


def launch_failover(full: bool) -> dict[str, Any] | None:
    """Measure the same with a launch's settings, for a killed and for a silent leader."""
    times = FULL_FAILOVERS if full else FEW_FAILOVERS
    return _program("quorumbook.chaos", "measure", "launch-failover", "--times", str(times))


def restart(full: bool) -> list[dict[str, float]]:
    """Restart a node with a large state."""
    found = [measure_restart() for _ in range(FULL_RUNS if full else 1)]
    say_restart(found)
    return found


def fanout(full: bool) -> list[dict[str, Any]]:
    """Measure what followers of a market cost its traders."""
    del full
    found = measure_fanout()
    say_fanout(found)
    return found


def settlement(full: bool) -> list[dict[str, object]] | None:
    """Measure what fills cost to settle; None if a run misses one of its limits."""
    found = measure_settlement()
    say_settlement(found)
    runs = say_runs(FULL if full else SHORT)
    return None if any(one["missed"] for one in runs) else [one._asdict() for one in found] + runs


def history(full: bool) -> dict[str, float]:
    """Measure how fast and how soon events are recorded, and a year of candles."""
    found = measure_history(*([] if full else [100_000]))
    say_history(found)
    return found


def web(full: bool) -> dict[str, Any]:
    """Measure what the web process costs."""
    del full
    found = measure_web()
    say_web(found)
    return found


def crowd(full: bool) -> dict[str, Any] | None:
    """Measure a whole exchange with a million wallets, and one with a tenth of them."""
    del full
    return _program("tests.benchmarks.crowd", "--size", os.environ.get("SIZE", "1"))


def neighbours(full: bool) -> dict[str, Any] | None:
    """Measure what each greedy client costs an honest maker and an honest web trader."""
    del full
    return _program("tests.benchmarks.neighbours")


def routes(full: bool) -> dict[str, Any] | None:
    """Send the largest input to every web route; None if one holds the event loop too long."""
    del full
    return _program("tests.benchmarks.routes")


PARTS: Final[dict[str, Callable[[bool], Any]]] = {
    part.__name__: part
    for part in (
        *(engine, cluster, etcd, peer, latency, failover, launch_failover, restart),
        *(fanout, settlement, history, web, final, sustained, crowd, neighbours, routes),
    )
}
_LONG: Final = ("launch_failover", "final", "sustained", "crowd", "neighbours", "routes")
"""These take longer than all others."""
USUAL: Final = [name for name in PARTS if name not in _LONG]


def _program(module: str, *arguments: str) -> dict[str, Any] | None:
    """Run another program, which prints its own tables; None when it failed.

    The last line is returned if it is JSON.
    """
    command = [sys.executable, "-m", module, *arguments]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    text, _, last = done.stdout.rstrip().rpartition("\n")
    if done.returncode != 0 or not last.startswith("{"):
        print(done.stdout)
        return None if done.returncode != 0 else {}
    print(text)
    loaded: dict[str, Any] = json.loads(last)
    return loaded


def _engine(form: str, flow: str) -> dict[str, Any]:
    """Measure the engine in a process of its own, in one form."""
    environment = {**os.environ, "QUORUMBOOK_PURE": "1" if form == "pure" else "0"}
    command = [sys.executable, "-m", "tests.benchmarks.engine", *([flow] if flow else [])]
    done = subprocess.run(command, env=environment, check=True, capture_output=True, text=True)
    measured: dict[str, Any] = json.loads(done.stdout)
    assert measured["form"] == form  # Otherwise one form would be compared with itself.
    _say(f"engine alone, {form}: {measured['median']:,} a second")
    return measured


def _engine_row(figures: dict[str, Any]) -> tuple[object, ...]:
    speeds = ", ".join(f"{speed:,}" for speed in figures["per_second"])
    name = f"engine alone, {figures['flow']}"
    median, commands = f"{figures['median']:,}", f"{figures['commands']:,}"
    return name, median, "-", "-", "-", figures["form"], commands, speeds


def _long_enough(flow: Flow) -> Flow:
    """Return the flow, or a generated one when a recording is over before throughput settles."""
    return flow if len(flow.rows) >= CLUSTER_ROWS // 5 else generate_flow(CLUSTER_ROWS)


def _say(text: str) -> None:
    print(text, file=sys.stderr)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
