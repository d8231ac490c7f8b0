"""The upgrade of a play exchange, in its one checkout, with bets on a match."""

import shutil
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tests.released import comparison
from tests.released.exchange.stored import STORE
from tests.released.installed import Cluster, Installed
from tests.released.kinds.football import FILE, Match, shipped_settings
from tests.released.kinds.member import buy, log_in, new_key, until_answered, with_key
from tests.released.report import Report
from tests.released.web.callers import Caller, login
from tests.released.web.databases import web_address
from tests.released.whole_upgrade import backups, markets, rate_factors, steps, tiny_orders
from tests.released.whole_upgrade.balances import Balances
from tests.released.whole_upgrade.traders import Traders
from tests.support.installations import write_version
from tests.support.web.browser import Wallet
from tests.support.web.play_exchange import CURRENCY, await_grant

_PROCESSES: Final = markets.PROCESSES | {
    *("node-1", "node-2", "node-3", "history", "web-1", "granter", "payer", "backup")
}
_OPTIONS: Final = ("--play", CURRENCY, "--payer")
_WINNER, _LOSER, _GUEST = (Wallet(bytes([number]) * 32) for number in (1, 2, 3))
_HOME, _FIRST_QUESTION = markets.QUOTED + 1, markets.QUOTED + 4
"""The first of the match's three markets, and the market after them."""


def run(old: Installed, new: Installed, work: Path, rate: int, report: Report) -> None:
    """Upgrade, restore an old backup, and print each promise with its result."""
    check, file, match = report.check, work / FILE, Match(int(time.time()) + 3_600)
    file.write_text(markets.QUOTED_ROW + shipped_settings(old.sources))
    # The checkout changes during the upgrade, and alice's client must stay old.
    checkout = shutil.copytree(old.sources, work / "checkout", symlinks=True)
    with match.served(file):
        with Cluster(Installed(work / "server", checkout), work / "cluster") as cluster:
            cluster.create(*_OPTIONS, "--backups", str(cluster.data / STORE))
            steps.open_accounts(cluster)
            tiny_orders.place(cluster)
            cluster.up("--markets", str(file))
            community, traders = _Community(cluster, match), Traders(cluster, rate)
            with traders.running(old, old):
                check("the old version trades", lambda: steps.key_trades(traders))
            backup = backups.OldBackup(cluster, traders, work)
            cluster.up()
            balances = Balances(cluster, at_cost=True)
            with traders.running(old, new):
                steps.name_proxy(cluster)
                _pull(checkout, new.sources)
                write_version(work / "server", new.sources)
                _upgrade(cluster, report)
                check("the old API key trades", lambda: steps.key_trades(traders))
            check("every account has what it had", lambda: balances.require_same(cluster))
            check("a member is still logged in", community.use_login)
            community.check(cluster, report)
            check("a typo in the markets file stops no program", lambda: _mistype(cluster, file))
            check(
                "the old store gets backups, which pass a trial",
                lambda: backups.go_on(cluster, cluster.data / STORE, is_signed=True),
            )
            steps.check_after_trading(cluster, traders, report)
        steps.check_logs(cluster, work, report)
        print(traders)
        match.starts, match.is_finished = int(time.time()) + 3_600, False
        with backup.restored(new, report, *_OPTIONS, "--markets", str(file)) as copy:
            community.check(copy, report)
            _switch_rules(copy, report)


def _pull(checkout: Path, sources: Path) -> None:
    """Leave the files that `git pull && make server` would, without compiling again."""
    for name in ("chaos", "client", "cluster", "config", "contracts", "node", "quorumbook"):
        (checkout / name).rename(checkout / f"{name}.old")
        shutil.copytree(
            sources / name,
            checkout / name,
            symlinks=True,
            ignore=shutil.ignore_patterns("node_modules", "__pycache__"),
            copy_function=shutil.copy,
        )
    for library in sources.glob("*.so"):
        shutil.copy(library, checkout)
    for module in checkout.glob("node/**/*.so"):
        module.touch()


def _upgrade(cluster: Cluster, report: Report) -> None:
    check = report.check
    check(
        "`upgrade` restarts every process",
        lambda: steps.upgrade(cluster, _PROCESSES),
    )
    check("commands name the play money", lambda: _names_currency(cluster))
    _switch_rules(cluster, report)


def _switch_rules(cluster: Cluster, report: Report) -> None:
    check = report.check
    check("the newest rules apply", lambda: steps.switch_rules(cluster, cluster.quorumbook))
    check("an owner gets a rate factor", lambda: rate_factors.applies(cluster, cluster.quorumbook))
    check(
        "old tiny orders stay, and no more are accepted",
        lambda: tiny_orders.are_limited(cluster),
    )


def _names_currency(cluster: Cluster) -> Iterator[str]:
    printed = cluster.quorumbook("account", "list")
    if CURRENCY not in printed or "USDC" in printed:
        yield from printed.splitlines()


def _mistype(cluster: Cluster, file: Path) -> Iterator[str]:
    """The copy of the accepted file must serve."""
    text = file.read_text()
    file.write_text(f"{text}\n[[markets")
    cluster.quorumbook("down")
    programs = cluster.up()["programs"]
    file.write_text(text)
    yield from (f"{one} does not run" for one in sorted(markets.PROCESSES) if not programs[one])


class _Community:
    """Two members who have bet on a match with the old version, an invitation and a season."""

    def __init__(self, cluster: Cluster, match: Match) -> None:
        self._match = match
        self._browser, other = (log_in(cluster, one) for one in (_WINNER, _LOSER))
        for browser in (self._browser, other):
            await_grant(browser)
        self._winner, loser = (with_key(cluster, new_key(one)) for one in (self._browser, other))
        (self._invitation,) = cluster.ask("play", "invite")["codes"]
        cluster.quorumbook("play", "season", "First season")
        until_answered(loser, {f"/v1/markets/{_HOME}": {"state": "open"}})
        buy(self._winner, "yes", "0.4", _HOME)
        buy(loser, "no", "0.6", _HOME)
        markets.await_quotes(cluster, member=loser)
        buy(loser, "yes", "0.9", markets.QUOTED)
        _ask(_become_founder(cluster), "Will it rain on Thursday?")
        markets.await_quotes(cluster, _FIRST_QUESTION, loser)
        self._shown = cluster.ask("play", "show")

    def use_login(self) -> Iterator[str]:
        """Read a balance with the cookie of the old version."""
        return comparison.state({"cash": "996"}, self._browser("GET", "/v1/balances").json)

    def check(self, cluster: Cluster, report: Report) -> None:
        """Go on with the new version."""
        report.check(
            "members, invitations and seasons are the same",
            lambda: comparison.state(self._shown, cluster.ask("play", "show")),
        )
        report.check(
            "an old invitation admits a member",
            lambda: await_grant(log_in(cluster, _GUEST), self._invitation),
        )
        report.check("an old member asks a question as the founder", lambda: self._ask(cluster))
        report.check("the old football settings pay the winner", self._finish_match)

    def _ask(self, cluster: Cluster) -> None:
        """A founder of the old version must keep that role without a new link."""
        _ask(founder := _log_in_loser(cluster), "Will it rain on Friday?")
        markets.await_quotes(cluster, _FIRST_QUESTION, founder)
        markets.await_quotes(cluster, _FIRST_QUESTION + 1, founder)

    def _finish_match(self) -> None:
        self._match.starts, self._match.is_finished = int(time.time()), True
        until_answered(self._winner, {"/v1/balances": {"cash": "1006"}})


def _become_founder(cluster: Cluster) -> Caller:
    return _log_in_loser(cluster, link=cluster.ask("play", "founder")["link"].partition("#")[2])


def _log_in_loser(cluster: Cluster, **more: str) -> Caller:
    address = web_address(cluster.data)
    text = Caller(address)("POST", "/v1/login/challenge", {"address": _LOSER.address})["message"]
    body = {"message": text, "signature": _LOSER.sign(text), **more}
    return Caller(address, login(address, "/v1/login", body))


def _ask(founder: Caller, title: str) -> None:
    founder("POST", "/v1/moderation/questions", {"title": title})
