"""The upgrade from 4a616d81, which also has protection, a markets file, an agent and backups."""

from collections.abc import Iterator
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final

from tests.released.exchange import stored
from tests.released.installed import Cluster, Installed
from tests.released.report import Report
from tests.released.web.callers import KeyCaller
from tests.released.web.databases import web_address
from tests.released.whole_upgrade import backups, markets, steps
from tests.released.whole_upgrade.traders import ORDER, Traders
from tests.support.paths import ROOT

_RULES: Final = 3
_PROCESSES: Final = steps.PROCESSES | markets.PROCESSES
_SIGNING_CHECK: Final = "signed commands"


def run(old: Installed, new: Installed, work: Path, rate: int, report: Report) -> None:
    """Upgrade, restore an old backup, and print each promise with its result."""
    with Cluster(old, work / "cluster") as cluster:
        exchange = _Exchange(cluster, work, rate, report)
        backup = exchange.trade_and_back_up()
        with exchange.traders.running(old, new):
            exchange.upgrade(new)
            exchange.follow_changelog()
            exchange.switch_rules()
        exchange.sign_commands()
        steps.check_after_trading(cluster, exchange.traders, report)
    steps.check_logs(cluster, work, report)
    print(exchange.traders)
    options = ("--protect", "--web", "--markets", str(markets.write_file(work)))
    with backup.restored(new, report, *options) as copy:
        report.check("the old agent trades there", lambda: markets.agent_buys(copy, exchange.agent))
        report.check("its series goes on", lambda: markets.series_goes_on(copy, after_outage=True))


class _Exchange:
    """An exchange that the old version creates. Its operator calls the methods in this order."""

    def __init__(self, cluster: Cluster, work: Path, rate: int, report: Report) -> None:
        self._cluster = cluster
        self._work = work
        self._check = report.check
        self._old_store, self._new_store = cluster.data / stored.STORE, work / "signed-store"
        self._file = markets.write_file(work)
        cluster.create("--protect", "--web")
        steps.vote(cluster, *steps.BATCH_SECONDS)
        steps.open_accounts(cluster)
        cluster.up("--web", "--markets", str(self._file))
        self._wallet = cluster.data / "chain" / "carol.key"
        cluster.quorumbook("keys", "approve", "--wallet", self._wallet, "--spend", "100000")
        self.agent: dict[str, Any] = stored.new_agent(cluster, "scout")
        self.traders = Traders(cluster, rate)

    def trade_and_back_up(self) -> backups.OldBackup:
        """Use the old version, and keep a backup for a later restore."""
        cluster, old = self._cluster, self._cluster.installed
        with backups.running(cluster, self._old_store), self.traders.running(old, old):
            self._check_all("with the old version")
        backup = backups.OldBackup(cluster, self.traders, self._work)
        cluster.up("--web")
        return backup

    def upgrade(self, new: Installed) -> None:
        """Upgrade, go back and upgrade again."""
        cluster, check = self._cluster, self._check
        upgrade = partial(steps.upgrade, cluster, _PROCESSES, _RULES)
        with backups.running(cluster, self._old_store):
            cluster.installed = new
            check("the new version reads the markets file", self._show_series)
            check("`upgrade` restarts every process", upgrade)
            self._check_all("after the upgrade")
            check(
                "`upgrade --back` returns every process",
                lambda: steps.move(cluster, _PROCESSES, "upgrade", "--back"),
            )
            self._check_all("after the way back")
            check("`upgrade` works again", upgrade)
            check(
                "the old version's backups go on, and pass a trial",
                lambda: backups.go_on(cluster, self._old_store, is_signed=False),
            )

    def follow_changelog(self) -> None:
        """Do what the changelog of 0.4 says under "You must"."""
        cluster, check = self._cluster, self._check
        check("the limits are raised", self._raise_limits)
        check("the backups get a key", lambda: backups.add_key(cluster, self._new_store))
        backups.let_settlers_wait(cluster)
        check(
            "all restarts, with settlers that wait for the backups",
            lambda: steps.move(cluster, _PROCESSES | {"backup"}, "restart"),
        )

    def switch_rules(self) -> None:
        """Switch to the newest rules, and use everything."""
        cluster, check = self._cluster, self._check
        check(
            "two operators switch to the newest rules",
            lambda: steps.switch_rules(cluster, partial(steps.vote, cluster)),
        )
        check("`doctor` finds no error", lambda: steps.errors(steps.doctor(cluster)))
        self._check_all("under the newest rules")
        check("money enters and leaves the old vault", lambda: steps.money_moves(cluster))
        check("signed backups go on, and pass a trial", self._signed_backups)

    def sign_commands(self) -> None:
        """Follow "Turn them on" of docs/exchange/signed-commands.md, while new clients trade."""
        cluster, check, new = self._cluster, self._check, self._cluster.installed
        old_key = self.traders.web.key
        check("a wallet renews its API key", self._renew_key)
        with self.traders.running(new, new):
            check("two operators turn on signed commands", self._require_signatures)
            check(
                "new clients trade, and a batch settles",
                lambda: steps.goes_on(cluster, self.traders),
            )
            check("the series goes on", lambda: markets.series_goes_on(cluster))
        check("the old API key has ended", lambda: _is_refused(cluster, old_key))
        check("the backups pass a trial with the replicas' keys", self._signed_backups)

    def _check_all(self, when: str) -> None:
        cluster, check = self._cluster, self._check
        check(f"{when}, the series goes on", lambda: markets.series_goes_on(cluster))
        check(f"{when}, trading and settlement go on", lambda: steps.goes_on(cluster, self.traders))
        check(
            f"{when}, the old agent buys from the market maker",
            lambda: markets.agent_buys(cluster, self.agent),
        )

    def _show_series(self) -> None:
        self._cluster.installed.quorumbook("series", "show", self._file)

    def _raise_limits(self) -> None:
        steps.vote(self._cluster, "config", "limit", "accounts", "4000000")
        steps.vote(self._cluster, "config", "limit", "keys", "8000000")

    def _signed_backups(self) -> Iterator[str]:
        return backups.go_on(self._cluster, self._new_store, is_signed=True)

    def _renew_key(self) -> None:
        example = ROOT / "docs" / "examples" / "api_key.py"
        url = f"http://{web_address(self._cluster.data)}"
        name, secret = self._cluster.run(example, url, self._wallet).split()
        self.traders.web.key = {"id": name, "secret": secret}

    def _require_signatures(self) -> Iterator[str]:
        cluster = self._cluster
        cluster.quorumbook("verify")
        steps.vote(cluster, "require-signatures")
        cluster.quorumbook("require-signatures")
        checks = steps.doctor(cluster)
        yield from steps.errors(checks)
        if not any(one["check"] == _SIGNING_CHECK for one in checks):
            yield "`doctor` does not see the switch"


def _is_refused(cluster: Cluster, key: dict[str, str]) -> Iterator[str]:
    answer = KeyCaller(web_address(cluster.data), key).send("POST", "/v1/orders", ORDER)
    if answer.status != HTTPStatus.UNAUTHORIZED:
        yield f"an order gets {answer.status} {answer.body}"
