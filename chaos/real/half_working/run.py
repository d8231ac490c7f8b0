"""Launches an exchange, and checks one fault after the other in it."""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from importlib import import_module
from pathlib import Path
from typing import Final

from quorumbook.chaos.disks.workplace import workplace
from quorumbook.chaos.real.cluster_nodes import UnsuitableError
from quorumbook.chaos.real.context import PromiseBrokenError
from quorumbook.chaos.real.half_working.checker import GOES_ON, NAMED, RECOVERS, Checker
from quorumbook.chaos.real.half_working.faults import ROLLING_RESTART, injected
from quorumbook.chaos.real.half_working.parts import Parts
from quorumbook.chaos.real.half_working.rolling import BRIEF_PAUSE, NOTICE_SECONDS, RollingRestart
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.report.run_report import Figure, RunReport
from quorumbook.client import Client

Launcher = Callable[[Path, Path], AbstractContextManager[Parts]]
"""Runs an exchange in a folder, with the programs of a Python interpreter."""
_WORDS: Final = {NAMED: "named", GOES_ON: "traded and deposited", RECOVERS: "recovered"}


def find_launcher() -> Launcher:
    """Return what starts the tests' reference exchange. Raises ImportError outside a checkout."""
    launcher: Launcher = import_module("tests.support.chaos.launched_parts").launched_parts
    return launcher


class Run:
    """Writes its results into a report."""

    def __init__(self, report: RunReport, tell: Callable[[str], None]) -> None:
        """Show progress with `tell`."""
        self._report, self._tell = report, tell
        self._timeline, self._resources = Timeline(report.command, -1), Resources()
        report.violations, report.timeline = self._timeline.violations, self._timeline.moments

    def check(
        self, faults: Sequence[str], launch: Launcher, python: Path, keep: Path | None
    ) -> None:
        """Check each fault once. With `keep`, the exchange's files stay in a folder there."""
        self._tell("launching an exchange")
        with workplace() as home, launch(keep / home.name if keep else home, python) as parts:
            try:
                asyncio.run(self._check_all(faults, parts))
            except* (PromiseBrokenError, UnsuitableError) as errors:
                self._timeline.violate(RECOVERS, repr(errors.exceptions[0]))
            finally:
                self._resources.remove_all()
                self._report.faults = dict(self._timeline.faults)
                self._report.checks = dict(self._timeline.checks)

    async def _check_all(self, faults: Sequence[str], parts: Parts) -> None:
        timeline = self._timeline
        async with Client.local(parts.data) as reader:
            checker = Checker("before any fault", parts, reader, timeline)
            async with checker.trading():
                self._tell("waiting until everything works")
            for fault in faults:
                if RECOVERS not in checker.seconds:
                    self._report.left_out[fault] = "the exchange was not healthy before it"
                    continue
                self._tell(f"injecting {fault}")
                checker = Checker(fault, parts, reader, timeline)
                began_ms, violations = timeline.now_ms(), len(timeline.violations)
                result = await self._check(fault, checker, parts)
                broken = [one.what for one in timeline.violations[violations:]]
                self._tell("\n".join(f"  {one}" for one in (result, *broken)))
                timeline.faults[fault] += 1
                timeline.note("parts", fault, result, began_ms, timeline.now_ms())
                figure = Figure(fault, result, "no violation", not broken, timeline.reproduce)
                self._report.figures.append(figure)

    async def _check(self, fault: str, checker: Checker, parts: Parts) -> str:
        """Return what was measured."""
        if fault != ROLLING_RESTART:
            await checker.check(injected(fault, parts, self._resources))
            times = [f"{_WORDS[one]} in {taken:.0f} s" for one, taken in checker.seconds.items()]
            return ", ".join([*times, f"slowest answer {checker.users.longest_seconds:.1f} s"])
        async with checker.trading():
            await (restart := RollingRestart(parts)).run()
        self._timeline.checks[BRIEF_PAUSE] += 1
        replays = ", ".join(f"{one:.0f}" for one in restart.replays)
        result = f"longest pause {restart.longest_pause:.2f} s, with replays of {replays} s"
        if restart.longest_pause > parts.election_seconds + NOTICE_SECONDS:
            checker.violate(BRIEF_PAUSE, result)
        return result
