"""The pytest option `--resume FILE`: leave out the test files that have passed in an earlier run.

FILE gets a line for each test, with its result and seconds. A test's last line counts. A test file
runs again as a whole, because its tests may build on each other. Skipped tests are tried again.
`--record FILE` writes the same lines to a new file, and leaves nothing out.
"""

from collections import defaultdict
from pathlib import Path

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options."""
    parser.addoption("--resume", type=Path, metavar="FILE", help="record and skip what has passed")
    parser.addoption("--record", type=Path, metavar="FILE", help="write each test's duration")


def pytest_configure(config: pytest.Config) -> None:
    """Record in the process that receives the reports of all workers."""
    if hasattr(config, "workerinput"):
        return
    if file := config.getoption("resume"):
        config.pluginmanager.register(_Recorder(file))
    if file := config.getoption("record"):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        file.with_suffix(".failures").unlink(missing_ok=True)
        config.pluginmanager.register(_Recorder(file))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the passed tests of each file that has run to its end without a failure."""
    if (file := config.getoption("resume")) and file.exists():
        lines = (line.split(" ", 2) for line in file.read_text("utf-8").splitlines())
        recorded = {name: result for result, _, name in lines}
        results = {one: recorded.get(_name(one.nodeid), "failed") for one in items}
        unfinished = {one.path for one in items if results[one] == "failed"}
        done = {one for one in items if results[one] == "passed" and one.path not in unfinished}
        config.hook.pytest_deselected(items=list(done))
        items[:] = [one for one in items if one not in done]


def _name(nodeid: str) -> str:
    """Return a test's name without the group that xdist appends."""
    return nodeid.rpartition("@")[0] if nodeid.rfind("@") > nodeid.rfind("]") else nodeid


class _Recorder:
    def __init__(self, file: Path) -> None:
        self._file = file.absolute()  # Tests change the working directory.
        self._reports: defaultdict[str, list[pytest.TestReport]] = defaultdict(list)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._reports[report.nodeid].append(report)
        if report.failed:  # pytest shows the reason only at the end of a long run.
            with self._file.with_suffix(".failures").open("a", encoding="utf-8") as reasons:
                reasons.write(f"== {report.nodeid}\n{report.longreprtext}\n")
        if report.when == "teardown":
            phases = self._reports.pop(report.nodeid)
            outcomes = {one.outcome for one in phases}
            result = next(one for one in ("failed", "skipped", "passed") if one in outcomes)
            seconds = sum(one.duration for one in phases)
            with self._file.open("a", encoding="utf-8") as record:
                record.write(f"{result} {seconds:.2f} {_name(report.nodeid)}\n")

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and self._file.exists():
            session.exitstatus = pytest.ExitCode.OK
