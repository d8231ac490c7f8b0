"""The upgrade of a `real` exchange of 9f14ec79, with protection and signed commands."""

import json
import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Final

from tests.released import comparison
from tests.released.exchange.stored import STORE
from tests.released.installed import Cluster, Installed
from tests.released.kinds.member import approved_key, buy, with_key
from tests.released.report import Report
from tests.released.whole_upgrade import backups, markets, steps
from tests.released.whole_upgrade.balances import Balances
from tests.released.whole_upgrade.traders import Traders

_RULES: Final = 4
_PROCESSES: Final = steps.PROCESSES | markets.PROCESSES | {"backup", "claimer"}
_OPTIONS: Final = ("--signed-commands", "--web", "--claimer")


def run(old: Installed, new: Installed, work: Path, rate: int, report: Report) -> None:
    """Upgrade, restore an old backup, and print each promise with its result."""
    check, options = report.check, (*_OPTIONS, "--markets", str(markets.write_file(work)))
    with Cluster(old, work / "cluster") as cluster:
        traders = _create(cluster, rate, options)
        with traders.running(old, old):
            check("the old version trades", lambda: steps.key_trades(traders))
        check("it settles", lambda: steps.settled(cluster))
        backup = backups.OldBackup(cluster, traders, work)
        cluster.up()
        balances = Balances(cluster, at_cost=True)
        with traders.running(old, new):
            cluster.installed = new
            _upgrade(cluster, traders, report)
        check("every account has what it had", lambda: balances.require_same(cluster))
        check("money enters and leaves the old vault", lambda: steps.money_moves(cluster))
        check(
            "the old store gets backups, which pass a trial",
            lambda: backups.go_on(cluster, cluster.data / STORE, is_signed=True),
        )
        check("`doctor` finds no error", lambda: steps.errors(steps.doctor(cluster)))
        steps.check_after_trading(cluster, traders, report)
    steps.check_logs(cluster, work, report)
    print(traders)
    with backup.restored(new, report, *options) as copy:
        check("it is real, and switches to the newest rules", lambda: _switch_rules(copy))
        check("its series goes on", lambda: markets.series_goes_on(copy, after_outage=True))


def _create(cluster: Cluster, rate: int, options: tuple[str, ...]) -> Traders:
    cluster.create(*_OPTIONS, "--backups", str(cluster.data / STORE))
    steps.open_accounts(cluster)
    cluster.up(*options)
    markets.await_quotes(cluster)
    buy(with_key(cluster, approved_key(cluster, "dave")), "yes", "0.9", markets.QUOTED)
    return Traders(cluster, rate, approved_key(cluster, "carol", "--spend", "100000"))


def _upgrade(cluster: Cluster, traders: Traders, report: Report) -> None:
    check, goes_on = report.check, partial(steps.goes_on, cluster, traders)
    upgrade = partial(steps.upgrade, cluster, _PROCESSES, _RULES)
    check("`upgrade` restarts every process", upgrade)
    check("trading and settlement go on", goes_on)
    check(
        "`upgrade --back` returns every process",
        lambda: steps.move(cluster, _PROCESSES, "upgrade", "--back"),
    )
    check("trading and settlement go on with the old version", goes_on)
    _name_three_providers(cluster)
    check("`upgrade` works again, with three chain providers", upgrade)
    check("it is real, and switches to the newest rules", lambda: _switch_rules(cluster))
    check("the series goes on under them", lambda: markets.series_goes_on(cluster))
    check("so do trading and settlement", goes_on)


def _name_three_providers(cluster: Cluster) -> None:
    """Follow docs/exchange/chain-providers.md. All three addresses lead to the same chain."""
    for file in (*cluster.data.glob("settler-*/settler.toml"), cluster.data / "web-1" / "web.toml"):
        text = file.read_text()
        found = re.search(r'(?m)^(urls?) = \[?"(.+?)".*', text.partition("[chain]")[2])
        assert found, file
        urls = json.dumps([f"{found[2]}/?key={name}" for name in "abc"])
        file.write_text(text.replace(found[0], f"{found[1]} = {urls}"))


def _switch_rules(cluster: Cluster) -> Iterator[str]:
    steps.switch_rules(cluster, partial(steps.vote, cluster))
    steps.vote(cluster, "config", "late-limit", "1000")
    yield from comparison.state({"kind": {"name": "real"}}, cluster.ask("status"))
