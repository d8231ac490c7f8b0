"""Crowds that trade at a fixed rate while version 3 of the vault settles, in log time.

The engine and three settlers are the real ones. The chain is simulated, and the real contract
measures the gas of each transaction. `ARGS="2 5"` chooses the second and the fifth run, and
`ARGS=short` three short ones. It fails if a run misses a limit.
"""

import asyncio
import gc
import sys
from collections.abc import Callable, Sequence
from random import Random
from time import process_time
from typing import Any, Final, NamedTuple

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.chain.blocks import SimulatedChain
from quorumbook.chaos.simulation.chain.settler_files import SimulatedBatchFiles
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION, Header, VaultSettings
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals, Settler
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop, new_loop
from quorumbook.config.settler import EVERY_MS
from tests.benchmarks import settled_stage as stage
from tests.benchmarks.crowds import HOT, PING_PONG, RETAIL, Crowd
from tests.benchmarks.settler_pace import CHAIN_GAS, FINALITY_S, RemoteNode
from tests.support.settlement.gas_meter import Charge, GasMeter
from tests.support.settlement.plain_settler import plain_settler

_STEPS_A_SECOND: Final = 20
_STEP_NS: Final = 10**9 // _STEPS_A_SECOND
_WHOLE_STATES: Final = 1.1
"""Whole states add up to a tenth to the cost. Most runs end before one is due."""
_MIB: Final = 1 << 20


class Run(NamedTuple):
    """A crowd's rate in fills a second, and the upper limits of some figures."""

    crowd: Crowd
    rate: int
    seconds: int
    limits: dict[str, float]
    settlers: int = 3
    """How many of the three are alive."""


class RunFigures(NamedTuple):
    """What a run has cost. Gas and bytes include a tenth for whole states."""

    gas_a_fill: float
    gas_a_fill_eip_7623: float
    gas_a_second: float
    percent_of_target: float
    bytes_a_fill: float
    kilobytes_a_second: float
    most_mebibytes_of_pieces: float
    longest_seconds_to_post: float
    """From the end of a batch until a majority has seen it on the chain."""
    settler_percent_of_core: float


_RETAIL_LIMITS: Final = {
    "gas_a_fill": 120,
    "percent_of_target": 6,
    "kilobytes_a_second": 23,
    "settler_percent_of_core": 100 / 3,
}
FULL: Final = (
    Run(RETAIL, 500, 600, {"percent_of_target": 1}),
    Run(RETAIL, 5_000, 1_800, _RETAIL_LIMITS),
    Run(HOT, 50_000, 60, {"gas_a_second": 25_000}),
    Run(PING_PONG, 50_000, 60, {"gas_a_second": 25_000}),
    Run(RETAIL, 50_000, 120, {"most_mebibytes_of_pieces": 256}, settlers=0),
    Run(RETAIL, 5_000, 120, _RETAIL_LIMITS, settlers=2),
)
SHORT: Final = (
    Run(RETAIL, 5_000, 120, _RETAIL_LIMITS),
    Run(HOT, 2_000, 60, {"gas_a_second": 25_000}),
    Run(PING_PONG, 2_000, 60, {"gas_a_second": 25_000}),
)


class _MeteredNode(RemoteNode):
    """Has the contract execute every transaction that is sent, also one that a rival has sent."""

    def __init__(self, chain: SimulatedChain, meter: GasMeter, charges: list[Charge]) -> None:
        super().__init__(chain, chain.random)
        self._meter, self._charges = meter, charges

    async def publish(self, chunk: bytes) -> bytes:
        self._charges.append(self._meter.publish(chunk))
        return await super().publish(chunk)

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        transaction = await super().settle(header, payload, signatures)
        self._charges.append(self._meter.settle_root(header, payload))
        return transaction


class _Exchange:
    """A venue, its settlers and their chain, on virtual time."""

    def __init__(self, crowd: Crowd, settlers: int) -> None:
        self.stage: Final = stage.SettledVenue(crowd, ROOT_VERSION)
        self.charges: Final[list[Charge]] = []
        self.settler_s = 0.0
        self.most_piece_bytes = 0
        self.most_unposted_steps = 0
        self._unposted_steps = 0
        self._scheduler: Final = Scheduler(10**9)
        self._errors: Final[list[dict[str, Any]]] = []
        self._settlers: Final[list[Settler]] = []
        self._loops: Final[list[VirtualLoop]] = []
        keys = [KeySigner(bytes([number]) * 32) for number in (1, 2, 3)]
        signers = tuple(sorted(key.address for key in keys))
        terms = VaultSettings(stage.CHAIN, stage.VAULT, stage.owner(1), 2, signers, 1, ROOT_VERSION)
        chain = SimulatedChain(terms, Random(1), self._now, FINALITY_S / 2, FINALITY_S)
        chain.send(lambda vault: _deposit(vault, crowd.accounts), after_s=-FINALITY_S)
        meter = GasMeter(stage.owner(1), ROOT_VERSION)
        for number, key in enumerate(keys[:settlers]):
            self._start(number, key, _MeteredNode(chain, meter, self.charges))

    def _now(self) -> float:
        return self._scheduler.now_ns / 1e9

    def _start(self, number: int, key: KeySigner, node: RemoteNode) -> None:
        settler = plain_settler(
            node,
            self.stage.replica(number),
            [key],
            pace=PollIntervals(every_s=EVERY_MS / 1_000),
            resources=Resources(SimulatedBatchFiles(), self._compute),
        )
        if self._settlers:
            _share_verifier(settler, self._settlers[0])
        network = Network(self._scheduler, Random(1), lambda *_: None)
        loop = new_loop(self._scheduler, network, f"10.0.0.{number}", int, self._errors.append)
        loop.call_soon(lambda: loop.create_task(settler.run()).add_done_callback(self._ended))
        self._settlers.append(settler)
        self._loops.append(loop)

    def _ended(self, task: asyncio.Task[None]) -> None:
        self._errors.append({"exception": task.exception()})

    async def _compute(self, work: Callable[[], Any]) -> Any:
        """Let as much virtual time pass as the work takes on this machine."""
        gc.freeze()  # A settler's garbage collector does not visit the engine's objects.
        start = process_time()
        result = work()
        seconds = process_time() - start
        self.settler_s += seconds
        await asyncio.sleep(seconds)
        return result

    def pass_step(self) -> None:
        """Let the settlers work until the next group."""
        self._scheduler.run_until(self._scheduler.now_ns + _STEP_NS)
        assert self._errors == []
        assert [one.alarms for one in self._settlers if one.alarms] == []
        vault = self.stage.vault
        self._unposted_steps = self._unposted_steps + 1 if vault.posted < vault.sequence else 0
        self.most_unposted_steps = max(self.most_unposted_steps, self._unposted_steps)
        self.most_piece_bytes = max(self.most_piece_bytes, vault.piece_bytes)

    def await_posted(self) -> None:
        """Let time pass until the chain has all changes."""
        for _ in range(FINALITY_S * _STEPS_A_SECOND):
            if not self._settlers or self.stage.is_posted:
                return
            self.stage.make_fills(iter(()), 0, _STEP_NS)
            self.pass_step()
        raise AssertionError("the settlers have not posted the last batch")

    def close(self) -> None:
        """End the settlers."""
        for loop in self._loops:
            loop.release_pending()
        gc.unfreeze()


def _deposit(vault: SimulatedVault, accounts: int) -> None:
    for number in range(1, accounts + 1):
        vault.deposit(stage.owner(number), stage.DEPOSIT_MICRO_USDC)


def _share_verifier(settler: Settler, first: Settler) -> None:
    """Give a settler the batches that the first one has verified: all would compute the same."""

    async def follow(_state: object) -> None:
        settler.verifier._chosen = first.verifier._chosen

    settler.verifier.follow = follow  # type: ignore[assignment,method-assign]


def measure_run(run: Run, show: Callable[[str], None] = lambda _text: None) -> RunFigures:
    """Trade, and wait until all fills are posted. Raises AssertionError if an order is rejected."""
    exchange, flow = _Exchange(run.crowd, run.settlers), run.crowd.fills(Random(1))
    try:
        exchange.stage.make_fills(flow, 1, _STEP_NS)
        exchange.await_posted()  # The first batch also has all new accounts.
        exchange.charges.clear()
        exchange.settler_s = 0.0
        for step in range(1, run.seconds * _STEPS_A_SECOND + 1):
            before, after = (run.rate * one // _STEPS_A_SECOND for one in (step - 1, step))
            exchange.stage.make_fills(flow, after - before, _STEP_NS)
            exchange.pass_step()
            if step % (60 * _STEPS_A_SECOND) == 0:
                show(f"{_name(run)}: {step // _STEPS_A_SECOND} s")
        exchange.await_posted()
    finally:
        exchange.close()
    return _figures(run, exchange)


def _figures(run: Run, exchange: _Exchange) -> RunFigures:
    fills, charges = run.rate * run.seconds, exchange.charges
    gas = _WHOLE_STATES * sum(one.gas for one in charges)
    size = _WHOLE_STATES * sum(one.size for one in charges)
    return RunFigures(
        gas_a_fill=gas / fills,
        gas_a_fill_eip_7623=_WHOLE_STATES * sum(one.gas_eip_7623 for one in charges) / fills,
        gas_a_second=gas / run.seconds,
        percent_of_target=100 * gas / run.seconds / CHAIN_GAS,
        bytes_a_fill=size / fills,
        kilobytes_a_second=size / run.seconds / 1_000,
        most_mebibytes_of_pieces=exchange.most_piece_bytes / _MIB,
        longest_seconds_to_post=exchange.most_unposted_steps / _STEPS_A_SECOND,
        settler_percent_of_core=100 * exchange.settler_s / run.seconds,
    )


def _name(run: Run) -> str:
    rate = f"{run.rate:,} fills a second for {run.seconds:,} s"
    return f"{run.crowd.name}, {rate}, {run.settlers} of 3 settlers"


def missed(run: Run, figures: RunFigures) -> list[str]:
    """Return the names of the figures that are above their limits."""
    return [name for name, most in run.limits.items() if getattr(figures, name) > most]


def say_runs(runs: Sequence[Run]) -> list[dict[str, object]]:
    """Measure runs, print each one's figures beside their limits, and return them."""
    quiet_logs.silence()
    found: list[dict[str, object]] = []
    for run in runs:
        figures = measure_run(run, lambda text: print_lines(text, err=True))
        over = missed(run, figures)
        verdicts = {name: "MISSED" if name in over else "met" for name in run.limits}
        rows = [
            (
                name.replace("_", " "),
                f"{value:,.2f}",
                f"{run.limits[name]:,.0f}: {verdicts[name]}" if name in verdicts else "",
            )
            for name, value in figures._asdict().items()
            if run.settlers or name in verdicts
        ]
        print_table(f"Vault 3: {_name(run)}", ("", "measured", "limit"), rows)
        found.append({"run": _name(run), **figures._asdict(), "missed": over})
    return found


def main() -> int:
    """Measure the runs that the arguments choose, or all."""
    words = sys.argv[1:]
    chosen = SHORT if words == ["short"] else [FULL[int(one) - 1] for one in words] or FULL
    return int(any(one["missed"] for one in say_runs(chosen)))
