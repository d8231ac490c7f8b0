"""Creates a release's protected exchange, and records how it goes on after a restart."""

import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.released.exchange import markets_files, stored, tools
from tests.released.exchange.markets_files import PERIOD_SECONDS, RUNNING
from tests.released.installed import BrokenError, Cluster, Installed, pack, replayed
from tests.released.release import Release
from tests.released.web import databases
from tests.support import protect_option

_SERIES_SECONDS: Final = 36 * PERIOD_SECONDS
"""Long enough that the exchange stops with periods that are paid out, sold, and not open yet."""
_YEAR_HOURS: Final = 366 * 24


def add_exchange(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `exchange-data` and `exchange`."""
    last = int(time.time()) + _SERIES_SECONDS
    agent = _create(release, Cluster(installed, work / "exchange"), last)
    time.sleep(max(0, last + PERIOD_SECONDS - time.time()))
    with stored.unpacked(release, installed, work / "exchange-again") as cluster:
        expected: dict[str, Any] = {
            "made_ns": time.time_ns(),
            "agent": agent,
            "nodes": replayed(installed, *sorted(cluster.data.glob("node-*"))),
            "point": stored.restored_point(cluster, work / "exchange-restored"),
        }
        cluster.up("--web")
        stored.until_quoted(cluster)
        _until_paid(cluster, share=1)
        time.sleep(5)  # The web process reads the last evidence.
        expected["markets"] = stored.markets(cluster)
        expected["files"] = stored.understood(cluster)
        expected["tools"] = tools.use_tools(stored.new_agent(cluster, "new"))
    release.write("exchange", expected)


def _create(release: Release, cluster: Cluster, last: int) -> dict[str, str]:
    """Store the exchange, and return the variables of its agent."""
    data, run = cluster.data, cluster.quorumbook
    store = data / stored.STORE
    with cluster:
        options = "--detach", "--protect", "--web", "--base-port", str(free_base_port())
        cluster.run(Path(protect_option.__file__), "up", *options)
        run("account", "create", "alice", "--deposit", "1000")
        cluster.up("--web", "--markets", str(markets_files.write_running(data, last)))
        stored.until_quoted(cluster)
        run("keys", "approve", "--wallet", data / "chain" / "alice.key", "--days", "3650")
        agent = stored.new_agent(cluster, "scout", _YEAR_HOURS)
        tools.use_tools(agent)
        _until_paid(cluster, share=0.1)
        run("backup", "run", "1", store, "--once")
        with suppress(BrokenError):  # The command waits for a second operator's vote.
            run("config", "limit", "challenge_seconds", "1")
        run("snapshot", "create")
        run("backup", "run", "1", store, "--once")
    if time.time() > last - PERIOD_SECONDS:
        raise BrokenError("this machine is too slow: no period was left for a later version")
    cluster.installed.quorumbook("backup", "try", store)
    markets_files.write_others(data / stored.OTHER_FILES)
    stored.name_markets_file(data, Path(RUNNING))
    databases.use_database(data, databases.SQLITE)  # `up` has written an absolute path.
    stored.shorten_store_path(data)
    pack(data, release.archive("exchange-data"))
    variables: dict[str, str] = agent["env"]
    return variables


def _until_paid(cluster: Cluster, share: float) -> None:
    """Wait until this share of the series' markets has a final result."""
    for _ in range(_SERIES_SECONDS):
        periods = [one for one in stored.markets(cluster).values() if one["series"]]
        if sum(one["result"] is not None for one in periods) >= share * len(periods):
            return
        time.sleep(1)
    raise BrokenError("the periods of the series are not paid out")
