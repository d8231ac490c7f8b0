"""Checks a release's protected exchange: its backups, markets files, sold markets and agents."""

import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, Final

from tests.released import comparison
from tests.released.exchange import stored, tools
from tests.released.exchange.markets_files import RUNNING
from tests.released.installed import Cluster, Installed, replayed
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web.databases import web_address

_PAID_SECONDS: Final = 180
_AGENT_NS: Final = 360 * 86_400 * 10**9
"""No agent lasts longer than a year."""


class ExchangeChecks:
    """Checks the promises about a whole exchange. `work` is a folder for the data."""

    def __init__(self, release: Release, installed: Installed, work: Path, report: Report) -> None:
        self._release = release
        self._installed = installed
        self._work = work
        self._report = report
        self._expected = release.read("exchange")

    def run(self) -> None:
        """Open the stopped exchange and its store, then start it."""
        expected, check, installed = self._expected, self._report.check, self._installed
        with stored.unpacked(self._release, installed, self._work / "exchange") as cluster:
            check(
                "exchange: an offline replay of all nodes gives the same digests and sums",
                lambda: comparison.state(
                    expected["nodes"], replayed(installed, *sorted(cluster.data.glob("node-*")))
                ),
            )
            check("exchange: a store of backups restores", lambda: self._restore(cluster))
            if check("exchange: all programs start and work", lambda: self._start(cluster)):
                self._running(cluster)

    def _running(self, cluster: Cluster) -> None:
        expected, check = self._expected, self._report.check
        check(
            "exchange: markets keep their terms, and pay the same results",
            lambda: self._until_same_markets(cluster),
        )
        check("exchange: the markets file counts as unchanged", lambda: _imports_nothing(cluster))
        check(
            "exchange: markets files are read in the same way",
            lambda: comparison.state(expected["files"], stored.understood(cluster)),
        )
        check("exchange: MCP tools keep their arguments and fields", lambda: self._tools(cluster))
        check("exchange: backups go on in the same store", lambda: self._back_up(cluster))

    def _restore(self, cluster: Cluster) -> Iterable[str]:
        for command in ("verify", "try"):
            self._installed.quorumbook("backup", command, cluster.data / stored.STORE)
        found = stored.restored_point(cluster, self._work / "exchange-restored")
        return comparison.state(self._expected["point"], found)

    def _start(self, cluster: Cluster) -> None:
        cluster.start(self._expected["made_ns"], "--web")
        stored.until_quoted(cluster)

    def _until_same_markets(self, cluster: Cluster) -> list[str]:
        deadline = time.monotonic() + _PAID_SECONDS
        while True:
            findings = list(comparison.state(self._expected["markets"], stored.markets(cluster)))
            if not self._report.uncorrected(findings) or time.monotonic() > deadline:
                return findings
            time.sleep(1)

    def _tools(self, cluster: Cluster) -> Iterator[str]:
        expected = self._expected["tools"]
        entry = stored.new_agent(cluster, "new")
        found = tools.use_tools(entry)
        yield from tools.changed_arguments(expected["schemas"], found["schemas"])
        yield from comparison.state(expected["fields"], found["fields"])
        if time.time_ns() - self._expected["made_ns"] < _AGENT_NS:
            url = f"http://{web_address(cluster.data)}"
            tools.budget({**entry, "env": {**self._expected["agent"], "QUORUMBOOK_URL": url}})

    def _back_up(self, cluster: Cluster) -> Iterator[str]:
        store = cluster.data / stored.STORE
        cluster.quorumbook("backup", "run", "1", store, "--once")
        self._installed.quorumbook("backup", "try", store)
        point = stored.restored_point(cluster, self._work / "exchange-later")
        if point["log_index"] <= self._expected["point"]["log_index"]:
            yield "the store has no new entries"


def _imports_nothing(cluster: Cluster) -> Iterable[str]:
    found: dict[str, Any] = cluster.ask("market", "import", cluster.data / RUNNING, "--dry-run")
    return comparison.state({"new": 0}, found)
