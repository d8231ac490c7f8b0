"""Prints the result of each compatibility check as soon as it is known."""

import time
from collections.abc import Callable, Iterable, Mapping, Sequence

from tests.released import comparison
from tests.released.installed import BrokenError

_FINDINGS_MAX = 40


class Report:
    """Prints and counts promises."""

    def __init__(self, corrections: Mapping[str, str]) -> None:
        """Expect these changes, each with its reason."""
        self._corrections = corrections
        self.kept = self.corrected = self.broken = 0
        self.skips: list[str] = []
        """The reason for each promise that was not checked."""

    def check(self, promise: str, find: Callable[[], Iterable[str] | None]) -> bool:
        """Print a promise with what breaks it; return whether it is kept."""
        try:
            findings = list(find() or ())
        except BrokenError as error:
            findings = str(error).splitlines()
        except Exception as error:  # noqa: BLE001 - whatever this version answers is a finding
            findings = [f"{type(error).__name__}: {error}"]
        broken = self.uncorrected(findings)
        known = {
            finding: self._corrections[comparison.change(finding)]
            for finding in findings
            if finding not in broken
        }
        if broken:
            self.broken += 1
            _print("BROKEN", promise, broken)
        if known:
            self.corrected += 1
            _print("corrected", promise, [f"{one}: {reason}" for one, reason in known.items()])
        if not findings:
            self.kept += 1
            _print("kept", promise)
        return not broken

    def uncorrected(self, findings: Iterable[str]) -> list[str]:
        """Return the findings that are not listed as corrections."""
        return [one for one in findings if comparison.change(one) not in self._corrections]

    def skip(self, promise: str, reason: str) -> None:
        """Print a promise that cannot be checked here."""
        self.skips.append(reason)
        _print("skipped", f"{promise}: {reason}")

    def __str__(self) -> str:
        """Return the counts."""
        counts = f"{self.kept} promises kept, {self.corrected} corrected, {self.broken} broken"
        return f"{counts}, {len(self.skips)} skipped"


class StepFailedError(Exception):
    """A step has failed, and its findings are printed."""


class StepReport(Report):
    """For steps that build on each other. After a failure, each would wait until its time limit."""

    def __init__(self) -> None:
        """Start the clock."""
        super().__init__({})
        self._began = time.monotonic()

    def check(self, promise: str, find: Callable[[], Iterable[str] | None]) -> bool:
        """Print a promise with the time of its start. Raises StepFailedError if it is broken."""
        if not super().check(f"{time.monotonic() - self._began:4.0f} s  {promise}", find):
            raise StepFailedError(promise)
        return True


def _print(result: str, promise: str, findings: Sequence[str] = ()) -> None:
    lines = [f"{result:9} {promise}"]
    lines += [f"            {finding[:300]}" for finding in findings[:_FINDINGS_MAX]]
    if len(findings) > _FINDINGS_MAX:
        lines.append(f"            and {len(findings) - _FINDINGS_MAX} more")
    print("\n".join(lines), flush=True)
