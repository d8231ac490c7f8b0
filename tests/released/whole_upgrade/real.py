"""The upgrade of a `real` exchange, with protection and signed commands."""

import json
import re
from collections.abc import Iterator
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Final

from tests.released import comparison
from tests.released.exchange.stored import STORE
from tests.released.installed import Cluster, Installed
from tests.released.kinds.member import approved_key, buy, with_key
from tests.released.report import Report
from tests.released.web.callers import KeyCaller
from tests.released.web.databases import web_address
from tests.released.whole_upgrade import backups, markets, rate_factors, steps, tiny_orders
from tests.released.whole_upgrade.balances import Balances
from tests.released.whole_upgrade.traders import Traders

_PROCESSES: Final = steps.PROCESSES | markets.PROCESSES | {"backup", "claimer"}
_OPTIONS: Final = ("--signed-commands", "--web", "--claimer")


def run(old: Installed, new: Installed, work: Path, rate: int, report: Report) -> None:
    """Upgrade, restore an old backup, and print each promise with its result."""
    check, options = report.check, (*_OPTIONS, "--markets", str(markets.write_file(work)))
    with Cluster(old, work / "cluster") as cluster:
        traders = _create(cluster, rate, options)
        _name_three_providers(cluster)
        steps.vote(cluster, "config", "late-limit", "1000")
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
        _switch_rules(copy, report)
        check("its series goes on", lambda: markets.series_goes_on(copy, after_outage=True))


def _create(cluster: Cluster, rate: int, options: tuple[str, ...]) -> Traders:
    cluster.create(*_OPTIONS, "--backups", str(cluster.data / STORE))
    steps.open_accounts(cluster)
    tiny_orders.place(cluster)
    cluster.up(*options)
    markets.await_quotes(cluster)
    buy(with_key(cluster, approved_key(cluster, "dave")), "yes", "0.9", markets.QUOTED)
    return Traders(cluster, rate, approved_key(cluster, "carol", "--spend", "100000"))


def _upgrade(cluster: Cluster, traders: Traders, report: Report) -> None:
    check, goes_on = report.check, partial(steps.goes_on, cluster, traders)
    upgrade = partial(steps.upgrade, cluster, _PROCESSES)
    add_web_process = partial(_add_web_process, cluster, traders)
    steps.name_proxy(cluster)
    check("a new web process serves beside the old one", add_web_process)
    check("`upgrade` restarts every old process", upgrade)
    check("trading and settlement go on", goes_on)
    check("the second web process stops", lambda: _remove_web_process(cluster))
    check(
        "`upgrade --back` returns every process",
        lambda: steps.move(cluster, _PROCESSES, "upgrade", "--back"),
    )
    check("trading and settlement go on with the old version", goes_on)
    check("the second web process returns", add_web_process)
    check("`upgrade` works again, with three chain providers", upgrade)
    _switch_rules(cluster, report)
    check("the series goes on under them", lambda: markets.series_goes_on(cluster))
    check("so do trading and settlement", goes_on)


def _add_web_process(cluster: Cluster, traders: Traders) -> Iterator[str]:
    """Start a second web process with the new version, and use the old API key at both."""
    cluster.up("--web-processes", "2")
    host, _, port = web_address(cluster.data).rpartition(":")
    answer = KeyCaller(f"{host}:{int(port) + 1}", traders.web.key).send("GET", "/v1/balances")
    if answer.status != HTTPStatus.OK:
        yield f"the second web process answers {answer.status} {answer.body}"
    steps.key_trades(traders)


def _remove_web_process(cluster: Cluster) -> Iterator[str]:
    """It was started by the new version, so it has no old one to go back to."""
    programs = cluster.up("--web-processes", "1")["programs"]
    if programs.get("web-2") or not programs["web-1"]:
        yield f"these programs run: {programs}"


def _name_three_providers(cluster: Cluster) -> None:
    """Follow docs/operate/settlement.md. All three addresses lead to the same chain."""
    for file in (*cluster.data.glob("settler-*/settler.toml"), cluster.data / "web-1" / "web.toml"):
        text = file.read_text()
        found = re.search(r'(?m)^(urls?) = \[?"(.+?)".*', text.partition("[chain]")[2])
        assert found, file
        urls = json.dumps([f"{found[2]}/?key={name}" for name in "abc"])
        file.write_text(text.replace(found[0], f"{found[1]} = {urls}"))


def _switch_rules(cluster: Cluster, report: Report) -> None:
    check, vote = report.check, partial(steps.vote, cluster)
    check("two operators switch to the newest rules", lambda: steps.switch_rules(cluster, vote))
    check("they give an owner a rate factor", lambda: rate_factors.applies(cluster, vote))
    check("it is real", lambda: comparison.state({"kind": {"name": "real"}}, cluster.ask("status")))
    check(
        "old tiny orders stay, and no more are accepted",
        lambda: tiny_orders.are_limited(cluster),
    )
