"""Runs the simulator against planted bugs."""

import os
import subprocess
import sys
import time
from pathlib import Path
from threading import Lock
from typing import Final, NamedTuple

from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.mutants.planting import planted
from quorumbook.chaos.report.run_report import from_json

_MOST_OTHERS: Final = 10
"""Violations that are passed over: a patch that does not run has one in each seed."""
_REPORT: Final = "report.json"
_GRACE_SECONDS: Final = 60.0
"""Time for the running seed and the report after the time limit."""
_LONGER: Final = ("--seconds", "3")
"""Longer runs than those of a campaign: a bug often needs several faults in a row to show."""


class Verdict(NamedTuple):
    """The result for a mutant."""

    mutant: Mutant | None
    seeds: int
    """Seeds until the first violation, or all that were tried."""
    invariant: str
    """Which of those that it must break saw it; "" when none did."""
    what: str = ""
    reproduce: str = ""
    """The command that shows it again, in a copy with the bug."""
    seed: int = -1
    """The seed that shows it."""
    others: tuple[str, ...] = ()
    """Earlier violations that do not belong to the bug, and do not count."""

    @property
    def caught(self) -> bool:
        """Whether an invariant saw it."""
        return bool(self.invariant)


class InterruptedTrialError(Exception):
    """The trials were stopped."""


class Trials:
    """Runs the same seeds against one mutant after the other; several threads may do so at once."""

    def __init__(self, seeds: range, most_seconds: float) -> None:
        """Try `seeds` against each, for `most_seconds` at most."""
        self._seeds = seeds
        self._most_seconds = most_seconds
        self._running: list[subprocess.Popen[str]] = []
        self._lock = Lock()
        self._stopped = False

    def run(self, mutant: Mutant | None, options: tuple[str, ...] = ()) -> Verdict:
        """Run seeds in a copy with the bug (None: without any) until one detects it.

        The copy runs interpreted, because compiled modules do not have the patch. Raises
        InterruptedTrialError after `stop`.
        """
        with planted(mutant) as root:
            return self.run_in(root, mutant, options)

    def run_in(self, root: Path, mutant: Mutant | None, options: tuple[str, ...] = ()) -> Verdict:
        """Run seeds as `run` does, in an existing copy at `root`."""
        deadline = time.monotonic() + self._most_seconds
        left = self._seeds
        others: tuple[str, ...] = ()
        while True:
            verdict = self._run(root, mutant, left, options, deadline)
            seeds = self._seeds.index(left.start) + verdict.seeds
            if mutant is None or not verdict.caught or verdict.invariant in mutant.breaks:
                return verdict._replace(seeds=seeds, others=others)
            others += (f'seed {verdict.seed} violates "{verdict.invariant}"',)
            left = left[verdict.seeds :]
            if not left or len(others) == _MOST_OTHERS:
                return Verdict(mutant, seeds, "", others=others)

    def _run(
        self,
        root: Path,
        mutant: Mutant | None,
        seeds: range,
        options: tuple[str, ...],
        deadline: float,
    ) -> Verdict:
        """Run `seeds` up to the first violation."""
        words = [
            sys.executable,
            "-m",
            "quorumbook.chaos",
            "sim",
            "--seeds",
            f"{seeds.start}:{seeds.stop}",
        ]
        seconds = max(deadline - time.monotonic(), 1.0)
        words += ["--first", "--processes", "1", "--json", _REPORT]
        words += ["--minutes", f"{seconds / 60:.3f}"]
        asked = mutant.options if mutant is not None else options
        words += asked if "--script" in asked else (*_LONGER, *asked)
        file = root / _REPORT
        file.unlink(missing_ok=True)
        try:
            errors = self._finish(self._start(words, root), seconds + _GRACE_SECONDS)
        except subprocess.TimeoutExpired:
            return Verdict(mutant, 0, "", f"not done in {self._most_seconds:.0f} s")
        if not file.exists():
            return Verdict(mutant, 0, "", errors.strip().rpartition("\n")[2])
        verdict = _judge(mutant, file)
        if not verdict.caught and verdict.seeds < len(seeds):
            what = f"of {len(self._seeds)}: {self._most_seconds:.0f} s were over"
            return verdict._replace(what=what)
        return verdict

    def _start(self, words: list[str], root: Path) -> subprocess.Popen[str]:
        with self._lock:
            if self._stopped:
                raise InterruptedTrialError
            process = subprocess.Popen(
                words,
                cwd=root,
                env={**os.environ, "QUORUMBOOK_PURE": "1", "PYTHONPATH": str(root)},
                stdout=subprocess.DEVNULL,
                stderr=subprocess.PIPE,
                text=True,
            )
            self._running.append(process)
            return process

    def _finish(self, process: subprocess.Popen[str], most_seconds: float) -> str:
        """Wait for a process, whatever happens; return its error messages."""
        try:
            _, errors = process.communicate(timeout=most_seconds)
        finally:
            process.kill()
            process.wait()
            with self._lock:
                self._running.remove(process)
        if self._stopped:
            raise InterruptedTrialError
        return errors

    def stop(self) -> None:
        """End all trials now, and start no new ones."""
        with self._lock:
            self._stopped = True
            for process in self._running:
                process.kill()


def _judge(mutant: Mutant | None, file: Path) -> Verdict:
    report = from_json(file.read_bytes())
    if not report.violations:
        return Verdict(mutant, report.seeds, "")
    first = report.violations[0]
    return Verdict(mutant, report.seeds, first.invariant, first.what, first.reproduce, first.seed)
