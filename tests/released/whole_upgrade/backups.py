"""The backups of an old version: they go on during the upgrade, and are restored."""

import json
import shutil
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

from tests.released import comparison
from tests.released.exchange import stored
from tests.released.installed import Cluster, Installed
from tests.released.report import Report
from tests.released.whole_upgrade import steps, tiny_orders
from tests.released.whole_upgrade.balances import Balances
from tests.released.whole_upgrade.traders import Traders

_FIRST_CLIENT_PORT: Final = 10
"""From the base port."""


def go_on(cluster: Cluster, store: Path, *, is_signed: bool) -> Iterator[str]:
    """Wait until a store has the log up to now, and try its newest backup."""
    index = cluster.ask("upgrade", "--check")["index"]

    def has_the_log() -> bool:
        printed = cluster.quorumbook("backup", "list", store, "--json")
        return any(last >= index for _, last in json.loads(printed)["log"])

    steps.until("the store has a backup", lambda: any(store.glob("backups/*/manifest.json")))
    steps.until("the store has the log", has_the_log)
    cluster.quorumbook("backup", "verify", store)
    trial = cluster.ask("backup", "try", store)
    if trial["log_index"] < index or trial["verified"] != is_signed:
        yield f"the log reaches {index}, and the trial says {trial}"


class OldBackup:
    """A store of the old version, and a copy of the cluster's folder from the same moment.

    The copy has the development chain, so the restored exchange has every batch of its vault.
    """

    def __init__(self, cluster: Cluster, traders: Traders, work: Path) -> None:
        """Stop the exchange, complete its store, and keep both. Nobody may be trading."""
        self._work = work
        self._safe = work / "safe"
        self._store = self._safe / stored.STORE
        self._traders = traders
        self._key = traders.web.key
        self._lots = traders.accepted_lots()
        self._balances = Balances(cluster)
        self._orders = self._open_orders(cluster)
        cluster.quorumbook("down")
        cluster.quorumbook("backup", "run", "1", cluster.data / stored.STORE, "--once")
        shutil.copytree(cluster.data, self._safe)
        copy = Cluster(cluster.installed, self._safe)
        self._point = stored.restored_point(copy, work / "restored-by-old", "--secrets", self._safe)

    @contextmanager
    def restored(self, new: Installed, report: Report, *options: str) -> Iterator[Cluster]:
        """Follow "Back up and restore" of docs/operate/up.md, and yield the trading exchange.

        `options` are those of `up`. The old ports must be free.
        """
        check, traders = report.check, self._traders
        with Cluster(new, self._work / "restored") as cluster:
            check("an old backup restores to the old digests", lambda: self._restore(cluster))
            check("the restored exchange starts", lambda: self._start(cluster, *options))
            check("it has every balance", lambda: self._balances.require_same(cluster))
            check("it has each order once", lambda: steps.executed_once(cluster, self._lots))
            check(
                "its open orders are the same",
                lambda: comparison.state(self._orders, self._open_orders(cluster)),
            )
            if has_vault := steps.has_vault(cluster):
                check("it has the vault's batches, and resumes", lambda: _resume(cluster))
            else:
                cluster.quorumbook("pause", "none")
            traders.web.key = self._key
            with traders.running(new, new):  # The key alone would get no fill, and so no batch.
                check("the old API key trades there", lambda: steps.key_trades(traders))
                yield cluster
                if has_vault:
                    check("a batch settles there", lambda: steps.goes_on(cluster, traders))
            check("no order fails there", traders.errors)
            if has_vault:
                check("it agrees with the vault", lambda: steps.reconciled(cluster))

    def _open_orders(self, cluster: Cluster) -> dict[str, Any]:
        """Leave out the market maker, which replaces its orders at each start."""
        names = (*self._lots, tiny_orders.OWNER)
        return {name: cluster.ask("order", "list", name) for name in names}

    def _restore(self, cluster: Cluster) -> Iterator[str]:
        settings = tomllib.loads((self._safe / "node-1" / "node.toml").read_text())
        base_port = settings["members"][0]["client_port"] - _FIRST_CLIENT_PORT
        # An older release's `--latest` went on to entries that no replica had confirmed yet.
        end = ("--to-index", str(self._point["log_index"]))
        words = (*end, "--secrets", self._safe, "--base-port", str(base_port), "--json")
        printed = cluster.installed.quorumbook(
            "backup", "restore", self._store, cluster.data, *words
        )
        yield from comparison.state(self._point, json.loads(printed))

    def _start(self, cluster: Cluster, *options: str) -> None:
        for folder in (*self._safe.glob("chain"), *self._safe.glob("settler-*")):
            shutil.copytree(folder, cluster.data / folder.name, dirs_exist_ok=True)
        cluster.quorumbook("backup", "restore-database", self._store)
        cluster.up(*options, "--backups", str(self._work / "restored-store"))


def _resume(cluster: Cluster) -> None:
    steps.vote(cluster, "pause", "none")
