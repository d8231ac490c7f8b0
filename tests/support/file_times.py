"""The pytest option `--record-times`: saves the seconds of each test file in `tests/times.json`."""

import json
from collections import defaultdict
from typing import Final

import pytest

from tests.support.paths import ROOT

TIMES: Final = ROOT / "tests" / "times.json"
Times = dict[str, dict[str, int]]
"""Seconds by suite (`test`, `slow` or `soak`) and file. Files below a second are left out."""


def read_times() -> Times:
    """Return the recorded times."""
    times: Times = json.loads(TIMES.read_text("utf-8"))
    return times


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option."""
    parser.addoption("--record-times", action="store_true", help=__doc__)


def pytest_configure(config: pytest.Config) -> None:
    """Record in the process that receives the reports of all workers."""
    if config.getoption("record_times") and not hasattr(config, "workerinput"):
        config.pluginmanager.register(_Recorder())


class _Recorder:
    def __init__(self) -> None:
        self._seconds: defaultdict[tuple[str, str], float] = defaultdict(float)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        suite = next((name for name in ("soak", "slow") if name in report.keywords), "test")
        self._seconds[suite, report.nodeid.partition("::")[0]] += report.duration

    def pytest_sessionfinish(self) -> None:
        times = read_times()
        for (suite, file), seconds in self._seconds.items():
            times.setdefault(suite, {})[file] = int(seconds)
        kept = {
            suite: {file: one for file, one in files.items() if one and (ROOT / file).exists()}
            for suite, files in times.items()
        }
        TIMES.write_text(json.dumps(kept, indent=1, sort_keys=True) + "\n", "utf-8")
