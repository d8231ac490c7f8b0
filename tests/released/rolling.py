"""Upgrades a cluster of version 0.1.0 while clients of both versions trade.

`python -m tests.released.rolling --rate 3000` builds that version from this repository's history,
creates a cluster with it, and restarts it node by node with `quorumbook upgrade`. It prints JSON:
what was lost or executed twice, the longest pause, and whether all nodes reach the same state, also
in offline replays of the whole log by both versions. Exit code 1 if anything was not as it must be.
"""

import argparse
import json
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path
from typing import Any, Final

from tests.released.installed import BrokenError, Cluster, Installed, await_end, replayed
from tests.released.release import upgraded_release
from tests.support.paths import ROOT

_TRADER: Final = Path(__file__).with_name("steady_orders.py")
_MARKET: Final = 1
_LOTS: Final = 100
"""One share. Many orders rest, and since rules 6 an owner may have only 100 smaller ones."""
_SIDES: Final = {"alice": "BUY_YES", "bob": "BUY_NO"}


class UnavailableError(Exception):
    """A released version cannot run here. The message says why."""


def sources_of(commit: str, folder: Path) -> Path | None:
    """Put the sources of a commit into a new folder; None if a shallow clone does not have it."""
    words = ["git", "-C", str(ROOT), "archive", "--format=tar", commit]
    done = subprocess.run(words, capture_output=True, check=False)
    if done.returncode:
        return None
    with tarfile.open(fileobj=BytesIO(done.stdout)) as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)  # Debian 12 lacks it.
        packed.extractall(folder)  # noqa: S202 - this project's own sources
    return folder


def runnable_sources(commit: str, folder: Path) -> Path:
    """Put the sources of a release into a new folder, to run them. Raises UnavailableError."""
    if sources_of(commit, folder) is None:
        raise UnavailableError(f"this clone lacks the commit {commit}")
    return folder


@contextmanager
def trading(
    cluster: Cluster, installed: Installed, account: str, rate: int, lots: int = 1
) -> Iterator[Any]:
    """Place orders with the client of an installed version; return a list for its report."""
    words = [str(cluster.data), account, str(_MARKET), _SIDES[account], str(rate), str(lots)]
    report: list[dict[str, Any]] = []
    with subprocess.Popen(
        [installed.commands / "python", _TRADER, *words],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        cwd=installed.commands,
        text=True,
    ) as process:
        try:
            yield report
        finally:
            printed = await_end(process, f"the client of {account}")
    if process.returncode:
        raise BrokenError(f"the client of {installed.sources} ended with {process.returncode}")
    report.append(json.loads(printed))


def open_market(cluster: Cluster) -> None:
    """Create the accounts and the market that `trading` needs."""
    for account in _SIDES:
        cluster.quorumbook("account", "create", account, "--deposit", "1000000")
    cluster.quorumbook("event", "create", "Weather", "--independent")
    cluster.quorumbook("market", "create", "1", "Rain")
    cluster.quorumbook("market", "open", str(_MARKET))


def balance_of(
    cluster: Cluster, reports: dict[str, dict[str, Any]], lots: int = 1
) -> dict[str, int]:
    """Compare the orders that clients saw accepted with those that the exchange has."""
    differences = [
        lots_of(cluster, name) // lots - report["accepted"] for name, report in reports.items()
    ]
    return {
        "lost": sum(max(0, -one) for one in differences),
        "executed_twice": sum(max(0, one) for one in differences),
        "pause_ms": max(report["pause_ms"] for report in reports.values()),
    }


def upgrade_under_load(old: Installed, new: Installed, data: Path, rate: int) -> dict[str, Any]:
    """Upgrade a cluster while orders arrive, and return what happened."""
    with Cluster(old, data) as cluster:
        cluster.create("--chain", "none")
        open_market(cluster)
        each = rate // 2
        with (
            trading(cluster, old, "alice", each, _LOTS) as alice,
            trading(cluster, new, "bob", each, _LOTS) as bob,
        ):
            began = time.monotonic()
            cluster.installed = new
            restarted = cluster.ask("upgrade", "--keep-rules")["restarted"]
            seconds = time.monotonic() - began
        cluster.ask("upgrade", "--check")
        reports = {"alice": alice[0], "bob": bob[0]}
        balance = balance_of(cluster, reports, _LOTS)
    nodes = sorted(data.glob("node-*"))
    ends = [node["end"] for one in (old, new) for node in replayed(one, *nodes)]
    is_exact = not balance["lost"] and not balance["executed_twice"]
    unexpected = [error for report in reports.values() for error in report["errors"]]
    same = all(end == ends[0] for end in ends)
    return {
        "ok": same and is_exact and not unexpected and len(restarted) == 3,
        "restarted": restarted,
        "upgrade_seconds": round(seconds, 1),
        **balance,
        "same_digests": same,
        "clients": reports,
    }


def lots_of(cluster: Cluster, account: str) -> int:
    """Return how many lots an account has bought or still bids for."""
    held = cluster.ask("account", "show", account)["positions"]
    orders = cluster.ask("order", "list", account)
    bought: int = sum(one["yes_free"] + one["no_free"] for one in held)
    open_lots: int = sum(one["leaves"] for one in orders)
    return bought + open_lots


def main() -> int:
    """Run an upgrade and print the result."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.released.rolling", description=__doc__.partition("\n")[0]
    )
    parser.add_argument("--rate", type=int, default=3_000, help="orders a second")
    rate = parser.parse_args().rate
    with tempfile.TemporaryDirectory(prefix="rolling-") as scratch:
        work = Path(scratch)
        try:
            sources = runnable_sources(upgraded_release().name, work / "sources")
        except UnavailableError as reason:
            print(json.dumps({"ok": True, "skipped": str(reason)}))
            return 0
        old, new = Installed(work / "old", sources), Installed(work / "new")
        result = upgrade_under_load(old, new, work / "cluster", rate)
    print(json.dumps(result))
    return 0 if result["ok"] else 1


if __name__ == "__main__":
    sys.exit(main())
