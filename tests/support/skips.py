"""One line for each reason to skip tests, and the pytest option `--strict-skips`."""

from collections import Counter

import pytest

from tests.support.suites import is_expected_skip


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option."""
    text = "fail after a skip whose reason is not under `expected_skips` in tests/suites.toml"
    parser.addoption("--strict-skips", action="store_true", help=text)


def pytest_configure(config: pytest.Config) -> None:
    """Count in the process that receives the reports of all workers."""
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(_Skips(is_strict=config.getoption("strict_skips")))


class _Skips:
    def __init__(self, *, is_strict: bool) -> None:
        self._is_strict = is_strict
        self._counts: Counter[str] = Counter()
        self._unexpected: dict[str, str] = {}
        """The first test for each unexpected reason."""

    def pytest_runtest_logreport(self, report: pytest.TestReport | pytest.CollectReport) -> None:
        if report.skipped and isinstance(report.longrepr, tuple):  # An xfail has a traceback.
            reason = report.longrepr[2].removeprefix("Skipped: ")
            self._counts[reason] += 1
            if self._is_strict and not is_expected_skip(reason):
                self._unexpected.setdefault(reason, report.nodeid)

    pytest_collectreport = pytest_runtest_logreport

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._unexpected and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        for reason, count in self._counts.most_common():
            terminalreporter.write_line(f"skipped {count}: {reason}", yellow=True)
        for reason, test in self._unexpected.items():
            terminalreporter.write_line(f"FAILED {test} - unexpected skip: {reason}", red=True)
