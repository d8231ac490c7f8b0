"""Reports a violation with the smallest case that shows it, and its timeline."""

from collections.abc import Callable
from typing import Final

from quorumbook.chaos.report.run_report import RunReport, Violation
from quorumbook.chaos.simulation.seed_run import SeedResult
from quorumbook.chaos.simulation.shrink import Shrinker
from quorumbook.chaos.simulation.timeline import lines, run_recorded

_SHRINK_RUNS: Final = 200


class ViolationReporter:
    """Completes the violations of one report, in the order in which they are found."""

    def __init__(
        self,
        report: RunReport,
        say: Callable[[str], None],
        *,
        shrink: bool,
        wanted: Callable[[], bool] = lambda: True,
    ) -> None:
        """Fill `report`; with `shrink`, make each case small first, for as long as `wanted()`."""
        self._report = report
        self._print_progress = say
        self._shrink = shrink
        self._wanted = wanted

    def report(self, found: SeedResult, violation: Violation) -> SeedResult:
        """Run `found` again, complete `violation`, and return the run that shows it best."""
        self._print_progress(f"\nseed {found.case.seed}: {found.invariant}: {found.what}")
        result = run_recorded(found.case)
        if (result.trace_hash, result.invariant) != (found.trace_hash, found.invariant):
            what = f"run again, it ends with {result.invariant or 'no violation'!r}: {result.what}"
            command, seed = found.case.command(), found.case.seed
            self._report.violations.append(
                Violation("one seed is one run", what, command, seed, lines(result.timeline))
            )
        elif self._shrink:
            shrinker = Shrinker(result, _SHRINK_RUNS, self._wanted)
            smallest = shrinker.shrink().case
            self._print_progress(f"shrunk in {shrinker.runs} runs to {len(smallest.plan())} faults")
            result = run_recorded(smallest)
            violation.what = result.what
        violation.reproduce = result.case.command()
        violation.timeline = lines(result.timeline)
        return result
