"""How long a client of the web API waits while `quorumbook upgrade` restarts every program.

The client trades through Caddy, which has the same settings as in a launched exchange.
"""

import argparse
import tempfile
import time
from pathlib import Path

from quorumbook.cluster.services.web.settings import load_settings
from tests.released.installed import Cluster, Installed
from tests.released.kinds.member import approved_key
from tests.released.rolling import open_market
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.web.balancing_proxy import balancing_proxy, steady_trading


def measure(cluster: Cluster, port: int, key: dict[str, str]) -> None:
    """Upgrade once, and print the longest waits with the step in which each began."""
    with steady_trading(port, key) as seen:
        steps = [(0.0, "before the first restart")]
        with cluster.installed.start("upgrade", "--all", "--data", str(cluster.data)) as command:
            steps += [(time.monotonic(), line.strip()) for line in command.stdout or ()]
        assert command.returncode == 0, steps[-1][1]
        time.sleep(3)  # The proxy returns to the process that has restarted last.
    waits = sorted(seen.waits, reverse=True)
    median = waits[len(waits) // 2][0]
    print(f"{len(waits):,} requests, median {median:.3f} s, failed: {dict(seen.failures) or 0}")
    for seconds, began in waits[:4]:
        print(f"  {seconds:.2f} s at {max(one for one in steps if one[0] < began)[1][:50]}")


def main() -> None:
    """Start a `real` exchange, and upgrade it several times."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--old", type=Path, default=ROOT, help="a checkout for the first run")
    parser.add_argument("--web-processes", type=int, default=2)
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="web-upgrade-") as scratch:
        work, (port,) = Path(scratch), free_ports(1)
        with Cluster(Installed(work / "old", options.old.resolve()), work / "data") as cluster:
            cluster.create("--kind", "real", "--web")
            open_market(cluster)
            key = approved_key(cluster, "alice", "--spend", "100000")
            cluster.up("--url", "https://localhost", "--backups", "none")
            cluster.installed = Installed(work / "new")
            cluster.up("--web-processes", str(options.web_processes))
            first = load_settings(cluster.data / "web-1/web.toml").own.port
            with balancing_proxy(work, port, range(first, first + options.web_processes)):
                for _ in range(options.runs):
                    measure(cluster, port, key)


if __name__ == "__main__":
    main()
