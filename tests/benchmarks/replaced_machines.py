"""Replaces every node of a cluster of five, one by one, while two clients trade.

`python -m tests.benchmarks.replaced_machines --rate 3000` prints JSON: what was lost or executed
twice, the longest pause, and whether the new nodes have the same state. The clients know only the
first five addresses. Exit code 1 if anything was lost, or if a pause was longer than a second.
"""

import argparse
import json
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, Final

from tests.released.installed import Cluster, Installed
from tests.released.rolling import balance_of, open_market, trading

PAUSE_MS_MAX: Final = 1_000
_FIRST: Final = ("1", "2", "3", "4", "5")


def replace_under_load(cluster: Cluster, rate: int, *, kills: bool) -> dict[str, Any]:
    """Replace all nodes while orders arrive, and return what happened."""
    cluster.create("--nodes", "5", "--chain", "none")
    open_market(cluster)
    seconds = []
    with (
        trading(cluster, cluster.installed, "alice", rate // 2) as alice,
        trading(cluster, cluster.installed, "bob", rate // 2) as bob,
    ):
        for number in _FIRST:
            cluster.ask("leader", "transfer", number)  # The leader is the hardest one to replace.
            began = time.monotonic()
            if kills:
                cluster.ask("node", "kill", number)
            cluster.ask("members", "replace", number)
            seconds.append(round(time.monotonic() - began, 1))
            print(f"node {number} was replaced in {seconds[-1]} s", file=sys.stderr)
    cluster.ask("upgrade", "--check")
    reports = {"alice": alice[0], "bob": bob[0]}
    balance = balance_of(cluster, reports)
    listed = cluster.ask("members", "list")
    cluster.ask("down")
    is_sound = cluster.ask("verify")["ok"]
    members = [one["node"] for one in listed["members"]]
    has_errors = any(report["errors"] for report in reports.values())
    is_exact = not (balance["lost"] or balance["executed_twice"] or has_errors)
    return {
        "ok": is_exact and is_sound and min(members) > 5 and balance["pause_ms"] <= PAUSE_MS_MAX,
        "members": members,
        "replace_seconds": seconds,
        "orders_a_second": sum(report["orders_a_second"] for report in reports.values()),
        **balance,
        "same_digests": is_sound,
        "clients": reports,
    }


def main() -> int:
    """Replace the nodes and print the result."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.benchmarks.replaced_machines", description=__doc__.partition("\n")[0]
    )
    parser.add_argument("--rate", type=int, default=3_000, help="orders a second")
    parser.add_argument("--kill", action="store_true", help="kill each node before it is replaced")
    options = parser.parse_args()
    with (
        tempfile.TemporaryDirectory(prefix="replaced-") as scratch,
        Cluster(Installed(Path(scratch) / "version"), Path(scratch) / "cluster") as cluster,
    ):
        result = replace_under_load(cluster, options.rate, kills=options.kill)
    print(json.dumps(result))
    return 0 if result["ok"] else 1


if __name__ == "__main__":
    sys.exit(main())
