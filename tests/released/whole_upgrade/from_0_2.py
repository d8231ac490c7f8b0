"""The upgrade from 12dd9f1, which has a vault, a history and a web process."""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tests.released.installed import Cluster, Installed
from tests.released.report import Report
from tests.released.web.callers import KeyCaller
from tests.released.web.databases import web_address
from tests.released.whole_upgrade import steps
from tests.released.whole_upgrade.traders import ORDER, Traders

_RULES: Final = 2
_WITHOUT_WEB: Final = steps.PROCESSES - {"web-1"}
_LINE_MAX: Final = 200


def run(old: Installed, new: Installed, work: Path, rate: int, report: Report) -> None:
    """Upgrade, and print each promise with its result."""
    check = report.check
    with Cluster(old, work / "cluster") as cluster:
        cluster.create("--chain", "dev", "--history", "--web")
        cluster.quorumbook(*steps.BATCH_SECONDS)
        steps.open_accounts(cluster)
        traders = Traders(cluster, rate)

        def goes_on() -> None:
            steps.goes_on(cluster, traders)

        with traders.running(old, new):
            check("the old version trades and settles", goes_on)
            cluster.installed = new
            check(
                "`upgrade` restarts every process",
                lambda: steps.upgrade(cluster, steps.PROCESSES, _RULES),
            )
            check("the old API key trades, and settlement goes on", goes_on)
            check("`upgrade --back` leaves only the web process", lambda: _go_back(cluster))
            check("trading and settlement go on with the old nodes", goes_on)
            check("`upgrade` works again", lambda: steps.upgrade(cluster, _WITHOUT_WEB, _RULES))
            check(
                "the cluster switches to the newest rules",
                lambda: steps.switch_rules(cluster, cluster.quorumbook),
            )
            check("a fourth node joins and leaves", lambda: _change_members(cluster))
            check("trading and settlement go on under them", goes_on)
            check("money enters and leaves the old vault", lambda: steps.money_moves(cluster))
            check("a new agent trades", lambda: _agent_trades(cluster))
        steps.check_after_trading(cluster, traders, report)
    steps.check_logs(cluster, work, report)
    print(traders)


def _go_back(cluster: Cluster) -> Iterator[str]:
    """The old web process refuses the migrated database, so the new one serves the old nodes."""
    yield from steps.move(cluster, _WITHOUT_WEB, "upgrade", "--back")
    if any(len(one) > _LINE_MAX for one in cluster.ask("status")["settler_health"].values()):
        yield "`status` shows more than a line as an old settler's health"


def _agent_trades(cluster: Cluster) -> None:
    """Use approvals, which need rules 3, through a web process that started under rules 2."""
    (server,) = cluster.ask("agent", "create", "dave", "scout", "--spend", "10")[
        "mcpServers"
    ].values()
    name, _, secret = server["env"]["QUORUMBOOK_AGENT_KEY"].partition(":")
    caller = KeyCaller(web_address(cluster.data), {"id": name, "secret": secret})
    caller("POST", "/v1/orders", ORDER)


def _change_members(cluster: Cluster) -> None:
    """Add a node and remove it again, which puts the first list of members into the log."""
    cluster.quorumbook("members", "add")
    cluster.quorumbook("upgrade", "--check")
    cluster.quorumbook("members", "remove", "4")
