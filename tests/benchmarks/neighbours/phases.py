"""What one greedy client costs two honest ones.

A maker trades with the SDK and a trader through the web API, on a `real` exchange with default
settings. Each greedy client runs beside them in turn, on loopback. Its own process takes processor
time from the exchange too, so its figures are also compared with a process that is equally busy
and sends nothing. `CLIENTS=sessions,pings` chooses clients, and `PHASE_SECONDS` how long each is
measured. The last line is JSON.
"""

import json
import multiprocessing
import os
import sys
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import quantiles
from tempfile import TemporaryDirectory
from typing import Any, Final, NamedTuple

import uvloop

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks.neighbours import node_clients, web_clients
from tests.benchmarks.neighbours.target import Greedy, Samples, Target
from tests.support.signed_exchange import SignedExchange

GREEDY: Final = {**node_clients.GREEDY, **web_clients.GREEDY}
HONEST: Final = {"maker": node_clients.honest_maker, "web": web_clients.honest_web_trader}
LEAD_SECONDS: Final = 2.0
"""A greedy client starts this much before the honest ones, and stops a second after them."""
BUSY_STEPS: Final = 4
"""Comparisons with a busy process are made in quarters of a core."""
_WEB_PORT: Final = 100
_SETTLE_SECONDS: Final = 120


class Phase(NamedTuple):
    """What was measured beside one greedy client, or beside none."""

    p99_ms: dict[str, float]
    refused_cancels: int
    refused_orders: int
    cores: float
    """The processor time of the greedy client's own process, per second."""
    memory_mb: int
    """Of the exchange's largest node or web process."""
    needs_person: bool
    did: str


def _run[T](
    client: Callable[[Target, float], Awaitable[T]], target: Target, seconds: float
) -> tuple[T, float]:
    """Run a client in a worker; return its result and the share of a core that it used."""

    async def run() -> T:
        return await client(target, seconds)

    began, used = time.monotonic(), time.process_time()
    return uvloop.run(run()), (time.process_time() - used) / (time.monotonic() - began)


@dataclass(frozen=True)
class Busy:
    """A client that only uses a share of a core."""

    cores: float

    async def __call__(self, _: Target, seconds: float, /) -> str:
        """Alternate between computing and sleeping."""
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            end = time.process_time() + 0.004 * self.cores
            while time.process_time() < end:
                pass
            time.sleep(0.004 * (1 - self.cores))  # noqa: ASYNC251 - nothing else runs here.
        return "nothing"


class Stage:
    """A running exchange with its honest clients."""

    def __init__(self, qb: SignedExchange, port: int, pool: ProcessPoolExecutor) -> None:
        """Create a market, and the accounts of the honest clients."""
        self._qb, self._port, self._pool, self._accounts = qb, port, pool, 0
        qb("event", "create", "sky", "--independent")
        qb("market", "create", "1", "rain", "--open")
        self._honest = {name: self.target(name) for name in HONEST}

    def target(self, name: str) -> Target:
        """Return a new account with an address of its own, because limits outlast a phase."""
        self._accounts += 1
        self._qb("account", "create", name, "--deposit", "100000")
        source = f"127.0.0.{self._accounts + 1}"
        target = Target(self._qb.data, self._port + _WEB_PORT, source, name, "", "", 1)
        if not name.startswith("web"):
            return target
        key, secret = web_clients.api_key_of(target)
        return replace(target, api_key=key, api_secret=secret)

    def measure(self, greedy: Greedy, target: Target | None, seconds: float) -> Phase:
        """Run the honest clients beside a greedy one."""
        lead = LEAD_SECONDS if target else 0.0
        load = self._pool.submit(_run, greedy, target or self._honest["maker"], seconds + lead + 1)
        time.sleep(lead)
        runs = {
            name: self._pool.submit(_run, client, self._honest[name], seconds)
            for name, client in HONEST.items()
        }
        seen: dict[str, Samples] = {name: run.result()[0] for name, run in runs.items()}
        memory_mb = self._memory_mb()
        did, cores = load.result()
        return Phase(
            {name: _p99_ms(one.seconds) for name, one in seen.items()},
            sum(one.refused_cancels for one in seen.values()),
            sum(one.refused_orders for one in seen.values()),
            cores,
            memory_mb,
            any(self._qb.confirmation(node).waits_for == "late_entry" for node in (1, 2, 3)),
            did,
        )

    def _memory_mb(self) -> int:
        sizes = []
        for process in Path("/proc").glob("[0-9]*"):
            try:
                line = (process / "cmdline").read_text()
                if str(self._qb.data) in line and ("node.toml" in line or "web.toml" in line):
                    sizes.append(int((process / "statm").read_text().split()[1]))
            except OSError:
                continue  # It has ended.
        return max(sizes) * os.sysconf("SC_PAGE_SIZE") >> 20

    def settles(self) -> bool:
        """Return whether a new trade reaches the chain without a person."""
        qb, until = self._qb, time.monotonic() + _SETTLE_SECONDS
        before = qb.vault().sequence
        for name, outcome in zip(HONEST, ("yes", "no"), strict=True):
            order = ("--market", "1", "--price", "0.5", "--shares", "1")
            qb("order", "place", name, "--buy", outcome, *order)
        while qb.vault().posted <= before and time.monotonic() < until:
            time.sleep(0.5)
        return qb.vault().posted > before


def _p99_ms(seconds: list[float]) -> float:
    return 1_000 * quantiles(seconds * 2, n=100, method="inclusive")[98]


def measure(stage: Stage, names: list[str], seconds: float) -> dict[str, Any]:
    """Measure each client and its comparisons, print the table, and return the figures."""
    targets = {name: stage.target(name) for name in names}
    stage.measure(Busy(0), None, 1)  # The workers import their modules.
    busy, rows, found = {0: stage.measure(Busy(0), None, seconds)}, [], {}
    for name, target in targets.items():
        phase = stage.measure(GREEDY[name], target, seconds)
        steps = min(BUSY_STEPS, round(phase.cores * BUSY_STEPS))
        if steps not in busy:
            busy[steps] = stage.measure(Busy(steps / BUSY_STEPS), None, seconds)
        rows.append(_row(name, phase, busy[0], busy[steps]))
        print(*rows[-1], sep="; ", file=sys.stderr)
        found[name] = {**phase._asdict(), "beside_busy_p99_ms": busy[steps].p99_ms}
    columns = ("beside", "maker", "web trader", "cancels refused", "cores", "MB", "person", "did")
    title = "p99 in ms (times that of a quiet exchange / beside an equally busy process)"
    print_table(title, columns, [_row("nobody", *[busy[0]] * 3), *rows])
    settles = stage.settles()
    print(f"A trade afterwards {'settled' if settles else 'DID NOT settle'} without a person.")
    return {"quiet": busy[0]._asdict(), "clients": found, "settles": settles}


def _row(name: str, phase: Phase, quiet: Phase, busy: Phase) -> tuple[object, ...]:
    times = [
        f"{ms:.1f} ({ms / quiet.p99_ms[who]:.1f} / {ms / busy.p99_ms[who]:.1f})"
        for who, ms in phase.p99_ms.items()
    ]
    person = "needed" if phase.needs_person else "no"
    cores = f"{phase.cores:.2f}"
    return name, *times, phase.refused_cancels, cores, phase.memory_mb, person, phase.did


def main() -> None:
    """Run an exchange in a temporary folder, and measure."""
    names = [name for name in os.environ.get("CLIENTS", "").split(",") if name] or list(GREEDY)
    if unknown := set(names) - set(GREEDY):
        sys.exit(f"no client is called {min(unknown)!r}; there are {', '.join(GREEDY)}")
    workers = ProcessPoolExecutor(len(HONEST) + 1, multiprocessing.get_context("spawn"))
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder, workers:
        qb, port = SignedExchange(Path(folder) / "exchange"), free_base_port()
        kind = ("--kind", "real", "--profile", "production", "--web")
        try:
            qb("up", *kind, "--detach", "--base-port", str(port))
            seconds = float(os.environ.get("PHASE_SECONDS", "20"))
            print(json.dumps(measure(Stage(qb, port, workers), names, seconds)))
        finally:
            qb.invoke(["down", "--data", str(qb.data)])
