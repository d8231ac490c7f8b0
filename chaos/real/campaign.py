"""A run: rounds until the time is over, each checked before the next begins."""

import asyncio
import shutil
import tempfile
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import chain, count
from pathlib import Path
from typing import Final

from quorumbook.chaos.disks.ext4_disk import DiskUnavailableError
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.chaos.real.capabilities import Capabilities
from quorumbook.chaos.real.catalogue import Kind
from quorumbook.chaos.real.clients.trading import TradingFailedError
from quorumbook.chaos.real.cluster_setup import PROFILE, describe
from quorumbook.chaos.real.node_process import NODE_MODULE
from quorumbook.chaos.real.phases import Phase, measure_latencies
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.round import Round, RoundFailedError
from quorumbook.chaos.real.threads import run_in_threads
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.real.tool import ToolFailedError
from quorumbook.chaos.real.verdict import failovers_ms, judge_round
from quorumbook.chaos.report.failure import report_failures
from quorumbook.chaos.report.run_report import Operations, add_counts
from quorumbook.chaos.shutdown import at_first_signal
from quorumbook.cluster.operations.deploy.kinds import Kind as ExchangeKind

ROUND_SECONDS: Final = 110.0
_KNOWN: Final = (RoundFailedError, TradingFailedError, ToolFailedError, DiskUnavailableError)
"""Errors with a sufficient message: this machine cannot run a cluster."""
_LEAST_SECONDS: Final = 20.0
"""A round shorter than this is not worth its start."""


@dataclass(frozen=True)
class Campaign:
    """The options of a run."""

    minutes: float
    nodes: int
    seed: int
    rate: int
    """Commands a second that clients try to send."""
    keep: Path | None
    """Where to keep every round's folder; None: only that of a round with a violation."""
    times: int = 0
    """Inject one fault at a time, until each kind has taken effect this often.

    0: several at once.
    """
    module: str = NODE_MODULE
    """The module that nodes run."""
    exchange: ExchangeKind = ExchangeKind.TRIAL
    profile: str = PROFILE


@dataclass
class RunState:
    """The progress and the results of a run."""

    campaign: Campaign
    kinds: tuple[Kind, ...]
    capabilities: Capabilities
    resources: Resources
    timeline: Timeline
    say: Callable[[str], None]
    operations: Operations = field(default_factory=Operations)
    failovers_ms: list[float] = field(default_factory=list)
    """Of leaders that were killed while nothing else was broken."""
    silent_failovers_ms: list[float] = field(default_factory=list)
    """Of leaders that were suspended. Only runs with one fault at a time report them."""
    troubled_failovers_ms: list[float] = field(default_factory=list)
    """Of leaders that were killed while other faults were at work."""
    recoveries_ms: list[float] = field(default_factory=list)
    rounds: int = 0
    """Begun."""
    judged: int = 0
    """The number of rounds that were finished and checked."""
    list_checks: int = 0
    checks: dict[str, int] = field(default_factory=dict)
    """How often each invariant was checked."""
    phases: list[Phase] = field(default_factory=list)
    asked_code: int = 0
    """The exit code for the signal that ended the run; 0 without one."""
    failed: bool = False
    """Whether an error ended the run. The results here were checked before that."""

    @property
    def wanted(self) -> set[str]:
        """Return the kinds that have taken effect less often than requested."""
        injected, names = self.timeline.faults, {kind.name for kind in self.kinds}
        return {name for name in names if injected[name] < self.campaign.times}

    @property
    def interrupted(self) -> bool:
        """Whether a signal has ended it."""
        return self.asked_code != 0

    def fail(self, invariant: str, what: str) -> None:
        """Write down the error that ends the run."""
        self.failed = True
        self.timeline.violate(invariant, what)


def run_rounds(run_state: RunState) -> None:
    """Run rounds until the time is over or a signal arrives, then remove everything.

    An error ends the run and counts as a violation: the run state keeps all results from before.
    """
    try:
        with report_failures(run_state.fail, *_KNOWN):
            asyncio.run(_until_signalled(run_state))
    finally:
        at_first_signal(lambda _code: None)  # Further signals do not interrupt the removal.
        for failure in run_state.resources.remove_all():
            run_state.timeline.violate("everything that a run makes is removed", failure)


async def _until_signalled(run_state: RunState) -> None:
    playing = asyncio.create_task(_play(run_state))
    loop = asyncio.get_running_loop()

    def end(code: int) -> None:
        run_state.asked_code = code
        loop.call_soon_threadsafe(playing.cancel)

    at_first_signal(end)
    with suppress(asyncio.CancelledError):
        await playing


async def _play(run_state: RunState) -> None:
    deadline = asyncio.get_running_loop().time() + run_state.campaign.minutes * 60
    with workplace() as home:
        while run_state.rounds == 0 or not run_state.failed:
            left = deadline - asyncio.get_running_loop().time()
            if run_state.rounds and left <= _LEAST_SECONDS:
                return
            if run_state.rounds and run_state.campaign.times and not run_state.wanted:
                return
            await _play_round(run_state, home, min(ROUND_SECONDS, max(1.0, left)))


async def _play_round(run_state: RunState, home: Path, seconds: float) -> None:
    campaign = run_state.campaign
    run_state.rounds += 1
    ticket = run_state.resources.newest
    round_ = Round(
        home / f"round-{run_state.rounds}",
        f"{campaign.seed}/{run_state.rounds}",
        describe(campaign.exchange, campaign.nodes, campaign.profile),
        campaign.rate,
        run_state.capabilities,
        run_state.resources,
        run_state.timeline,
        campaign.module,
    )
    before = len(run_state.timeline.violations)
    try:
        with report_failures(run_state.fail, *_KNOWN):
            wanted = (lambda: run_state.wanted) if campaign.times else None
            await round_.play(run_state.kinds, seconds, wanted)
            await run_in_threads(partial(_judge, run_state, round_))
    finally:
        _tidy(run_state, round_, ticket, violated=len(run_state.timeline.violations) > before)


def _judge(run_state: RunState, round_: Round) -> None:
    recorded = round_.trading.recordings
    began_ms = run_state.timeline.now_ms()
    lost = round_.trading.lost
    judgement = judge_round(round_.folders, recorded, round_.folder, run_state.timeline, lost)
    run_state.timeline.note("verdict", "verdict", "", began_ms, run_state.timeline.now_ms())
    found = judgement.operations
    run_state.operations.add(found)
    kills = round_.context.leader_kills_ns
    run_state.failovers_ms += failovers_ms(recorded, [at for at, alone in kills if alone])
    run_state.troubled_failovers_ms += failovers_ms(
        recorded, [at for at, alone in kills if not alone]
    )
    run_state.silent_failovers_ms += failovers_ms(recorded, round_.context.leader_pauses_ns)
    run_state.recoveries_ms += round_.cluster.recoveries_ms
    if round_.phases:
        measure_latencies(round_.phases, recorded)
        run_state.phases += round_.phases
    add_counts(run_state.checks, judgement.checks)
    run_state.list_checks += round_.list_checks
    run_state.judged += 1
    run_state.say(
        f"round {run_state.rounds}: {found.acknowledged + found.rejected:,} acknowledged, "
        f"{found.unknown:,} unknown, lost {found.lost}, duplicated {found.duplicated}, "
        f"altered {found.altered}, diverged {found.diverged}; so far "
        f"{sum(run_state.timeline.faults.values())} faults "
        f"of {len(run_state.timeline.faults)} kinds, "
        f"{run_state.timeline.accepted} times `node accept`, "
        f"{len(run_state.timeline.violations)} violations"
    )


def _tidy(run_state: RunState, round_: Round, ticket: int, *, violated: bool) -> None:
    """Remove what the round created.

    Keep its folder if requested, or if it has evidence of a violation.
    """
    keep = run_state.campaign.keep
    if keep is None and violated:
        keep = Path(tempfile.mkdtemp(prefix=f"quorumbook-chaos-seed-{run_state.campaign.seed}-"))
    if keep is not None:
        round_.unpack()
    for failure in run_state.resources.remove_all(down_to=ticket):
        run_state.timeline.violate("everything that a run makes is removed", failure)
    if keep is not None:
        keep.mkdir(parents=True, exist_ok=True)
        target = new_folder(keep, round_.folder.name)
        shutil.move(round_.folder, target)
        run_state.say(f"kept {target}")
    else:
        shutil.rmtree(round_.folder)


def new_folder(place: Path, name: str) -> Path:
    """Return a new path in `place`, where earlier runs may have kept rounds of the same name."""
    numbered = (f"{name}-{number}" for number in count(2))
    return next(place / one for one in chain([name], numbered) if not (place / one).exists())
