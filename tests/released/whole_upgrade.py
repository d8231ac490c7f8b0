"""Upgrades a whole exchange of 12dd9f1 under load, and switches it to the newest rules.

`python -m tests.released.whole_upgrade` starts that version with vault, history and web process,
and types the commands of docs/exchange/upgrades.md, `--back` too, while clients of both versions
and an API key trade. Exit code 1 if a promise is broken.
"""

import argparse
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from http.client import HTTPException
from pathlib import Path
from threading import Event, Thread
from typing import Any, Final

from quorumbook.client.history.database import open_database
from quorumbook.cluster.history.rebuild import rebuild
from quorumbook.node.domain.groups import NEWEST_RULES
from tests.cluster.history.kills import TABLES, counts, digest
from tests.released.installed import SECONDS_MAX, BrokenError, Cluster, Installed, replayed
from tests.released.report import Report
from tests.released.rolling import lots_of, open_market, sources_of, trading
from tests.released.web.callers import KeyCaller

RELEASE: Final = "12dd9f1"
_PROCESSES: Final = {
    *(f"{kind}-{number}" for kind in ("node", "settler") for number in (1, 2, 3)),
    *("chain", "history", "web-1"),
}
_ORDER: Final = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.5", "shares": "1"}
_LOTS_A_SHARE: Final = 100
_USDC: Final = 1_000_000
_LINE_MAX: Final = 200


class WebTrader:
    """Orders through the web API, one at a time, and repeats each until it has an answer."""

    def __init__(self, address: str, key: dict[str, str]) -> None:
        """Use an API key at `address`, which is host:port."""
        self._address = address
        self._key = key
        self._ending = Event()
        self.accepted = 0
        self.refusals: list[str] = []
        self.pause = 0.0
        """The longest wait for one order, in seconds."""

    @contextmanager
    def running(self) -> Iterator[None]:
        """Trade during a block."""
        thread = Thread(target=self._trade)
        thread.start()
        try:
            yield
        finally:
            self._ending.set()
            thread.join()

    def _trade(self) -> None:
        while not self._ending.wait(0.2) and not self.refusals:
            began = time.monotonic()
            self._order(began + SECONDS_MAX)
            self.pause = max(self.pause, time.monotonic() - began)

    def _order(self, deadline: float) -> None:
        caller = KeyCaller(self._address, self._key, {"Idempotency-Key": f"n{self.accepted}"})
        while time.monotonic() < deadline:
            try:
                answer = caller.send("POST", "/v1/orders", _ORDER)
            except (OSError, HTTPException):
                answer = None  # The web process restarts.
            if answer and answer.status == 200:
                self.accepted += 1
                return
            if answer and answer.status not in {503, 504}:
                self.refusals.append(f"{answer.status} {answer.body}")
                return
            time.sleep(0.1)
        self.refusals.append(f"no answer in {SECONDS_MAX} s")


def _until(what: str, is_true: Callable[[], object]) -> None:
    deadline = time.monotonic() + SECONDS_MAX
    while not is_true():
        if time.monotonic() > deadline:
            raise BrokenError(f"not within {SECONDS_MAX} s: {what}")
        time.sleep(1)


def _vault(cluster: Cluster) -> dict[str, Any]:
    state: dict[str, Any] = cluster.ask("settlement", "status")["vault"]
    return state


def _goes_on(cluster: Cluster, web: WebTrader) -> None:
    """Wait until the API key has traded again, and a batch that is cut from now on is final."""
    accepted, sequence = web.accepted, _vault(cluster)["sequence"]
    _until("the API key trades", lambda: web.accepted > accepted + 1 or web.refusals)
    if web.refusals:
        raise BrokenError(web.refusals[0])
    _until("a new batch is final", lambda: _vault(cluster)["final"] > sequence)


def _move(cluster: Cluster, expected: set[str], *options: str) -> Iterator[str]:
    restarted = set(cluster.ask("upgrade", *options)["restarted"])
    if restarted != expected:
        yield f"not restarted, or not expected: {sorted(restarted ^ expected)}"


def _go_back(cluster: Cluster) -> Iterator[str]:
    """The old web process refuses the migrated database, so the new one serves the old nodes."""
    yield from _move(cluster, _PROCESSES - {"web-1"}, "--back")
    if any(len(one) > _LINE_MAX for one in cluster.ask("status")["settler_health"].values()):
        yield "`status` shows more than a line as an old settler's health"


def _upgrade(cluster: Cluster, expected: set[str]) -> Iterator[str]:
    yield from _move(cluster, expected)
    rules = cluster.ask("config", "rules")
    if rules != {"rules": 2, "newest": dict.fromkeys("123", NEWEST_RULES)}:
        yield f"`config rules` says {rules}"


def _switch(cluster: Cluster) -> None:
    cluster.quorumbook("config", "rules", str(NEWEST_RULES))
    _until(
        "the newest rules apply", lambda: cluster.ask("config", "rules")["rules"] == NEWEST_RULES
    )


def _money_moves(cluster: Cluster) -> None:
    """Deposit and withdraw with a wallet of the old version."""

    def cash() -> int:
        account = cluster.ask("account", "show", "dave")
        return int(account["cash_free"] + account["cash_locked"])

    cluster.quorumbook("account", "deposit", "dave", "30")
    _until("the deposit arrives", lambda: cash() == 130 * _USDC)
    cluster.quorumbook("account", "withdraw", "dave", "50")
    _until("the withdrawal leaves", lambda: cash() == 80 * _USDC)


def _agent_trades(cluster: Cluster, address: str) -> None:
    """Use approvals, which need rules 3, through a web process that started under rules 2."""
    (server,) = cluster.ask("agent", "create", "dave", "scout", "--spend", "10")[
        "mcpServers"
    ].values()
    name, _, secret = server["env"]["QUORUMBOOK_AGENT_KEY"].partition(":")
    KeyCaller(address, {"id": name, "secret": secret})("POST", "/v1/orders", _ORDER)


def _change_members(cluster: Cluster) -> None:
    """Add a node and remove it again, which puts the first list of members into the log."""
    cluster.quorumbook("members", "add")
    cluster.quorumbook("upgrade", "--check")
    cluster.quorumbook("members", "remove", "4")


def _executed_once(cluster: Cluster, accepted: dict[str, int]) -> Iterator[str]:
    for account, lots in accepted.items():
        if (found := lots_of(cluster, account)) != lots or not lots:
            yield f"{account} ordered {lots} lots, and has or bids for {found}"


def _reconciled(cluster: Cluster) -> None:
    def is_settled() -> bool:
        vault = _vault(cluster)
        return bool(vault["final"] == vault["sequence"] and not vault["lanes"])

    _until("all batches are final", is_settled)
    for number in (1, 2, 3):
        settings = cluster.data / f"settler-{number}" / "settler.toml"
        cluster.installed.quorumbook("settlement", "reconcile", "--config", settings)


def _await_history(cluster: Cluster) -> None:
    index = cluster.ask("upgrade", "--check")["index"]
    _until(
        "the recorder catches up",
        lambda: cluster.ask("history", "status")["recorded_index"] >= index,
    )


def _history_differences(data: Path, scratch: Path) -> Iterator[str]:
    """Compare the history with one that is built from a node's whole log."""
    with (
        closing(open_database(data / "history" / "history.db", create=False)) as recorded,
        closing(open_database(scratch)) as expected,
    ):
        for _ in rebuild(expected, [data / "node-1"]):
            pass
        for table in TABLES:
            found, wanted = digest(recorded, table), digest(expected, table)
            if found != wanted or not found[0]:
                yield f"{table}: {found[0]} rows differ from the {wanted[0]} that the log gives"
        if counts(recorded) != counts(expected):
            yield f"events by feed: {counts(recorded)}, and in the log {counts(expected)}"


def _replay(new: Installed, data: Path) -> None:
    replayed(new, *sorted(data.glob("node-[123]")))


def upgrade_whole_exchange(old: Installed, new: Installed, work: Path, rate: int) -> Report:
    """Upgrade, and print each promise with its result."""
    report = Report({})
    check = report.check
    with Cluster(old, work / "cluster") as cluster:
        cluster.create("--chain", "dev", "--history", "--web")
        cluster.quorumbook("account", "create", "carol", "--deposit", "100000")
        cluster.quorumbook("account", "create", "dave", "--deposit", "100")
        open_market(cluster)
        address = cluster.ask("status")["web"][0]["url"].removeprefix("http://")
        web = WebTrader(address, cluster.ask("web", "key", "carol"))
        with (
            trading(cluster, old, "alice", rate // 2) as alice,
            trading(cluster, new, "bob", rate // 2) as bob,
            web.running(),
        ):
            check(f"{RELEASE} trades and settles", lambda: _goes_on(cluster, web))
            cluster.installed = new
            if not check("`upgrade` restarts every process", lambda: _upgrade(cluster, _PROCESSES)):
                return report
            check("the old API key trades, and settlement goes on", lambda: _goes_on(cluster, web))
            check("`upgrade --back` leaves only the web process", lambda: _go_back(cluster))
            check("trading and settlement go on with the old nodes", lambda: _goes_on(cluster, web))
            check("`upgrade` works again", lambda: _upgrade(cluster, _PROCESSES - {"web-1"}))
            check("the cluster switches to the newest rules", lambda: _switch(cluster))
            check("a fourth node joins and leaves", lambda: _change_members(cluster))
            check("trading and settlement go on under them", lambda: _goes_on(cluster, web))
            check("money enters and leaves the old vault", lambda: _money_moves(cluster))
            check("a new agent trades", lambda: _agent_trades(cluster, address))
        clients = {"alice": alice[0], "bob": bob[0]}
        errors = [*web.refusals, *(one for sent in clients.values() for one in sent["errors"])]
        check("no order fails", lambda: errors)
        accepted = {name: sent["accepted"] for name, sent in clients.items()}
        accepted["carol"] = web.accepted * _LOTS_A_SHARE
        check("every order is executed once", lambda: _executed_once(cluster, accepted))
        check("exchange and vault agree account by account", lambda: _reconciled(cluster))
        check("the recorder is up to date", lambda: _await_history(cluster))
    data, scratch = cluster.data, work / "expected.db"
    check("the history equals a replay of the log", lambda: _history_differences(data, scratch))
    check("all nodes' logs replay to the same state", lambda: _replay(new, data))
    for name, sent in clients.items():
        print(f"{name}: {sent['accepted']:,} orders, longest pause {sent['pause_ms']:,} ms")
    print(f"web API: {web.accepted:,} orders, longest pause {web.pause * 1_000:,.0f} ms")
    return report


def main() -> int:
    """Run the upgrade."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.released.whole_upgrade", description=__doc__.partition("\n")[0]
    )
    parser.add_argument("--rate", type=int, default=500, help="orders a second")
    parser.add_argument("--keep", type=Path, help="a new folder that keeps data and logs")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="upgrade-") as scratch:
        work = (given.keep or Path(scratch)).absolute()
        sources = sources_of(RELEASE, work / "sources")
        if sources is None:
            print(f"skipped: {RELEASE} is not in this clone")
            return 0
        old, new = Installed(work / "old", sources), Installed(work / "new")
        report = upgrade_whole_exchange(old, new, work, given.rate)
    print(report)
    return 1 if report.broken else 0


if __name__ == "__main__":
    sys.exit(main())
