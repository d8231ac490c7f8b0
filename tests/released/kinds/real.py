"""An exchange with signed commands, sealed API keys, and backups with the nodes' statements."""

import time
from functools import partial
from pathlib import Path
from typing import Any, Final

from tests.released import comparison
from tests.released.exchange.stored import STORE, restored_point, shorten_store_path
from tests.released.installed import Cluster, Installed, pack, replayed, unpack_cluster, until_final
from tests.released.kinds.member import (
    approved_key,
    buy,
    log_in,
    until,
    until_answered,
    wallet_of,
    with_key,
)
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web import databases
from tests.released.whole_upgrade.steps import vote

_NAMES: Final = ("alice", "bob")


def add_real(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `real-data` and `real`."""
    with Cluster(installed, work / "real") as cluster:
        run, data, keys = cluster.quorumbook, cluster.data, {}
        cluster.create("--signed-commands", "--web")
        run("event", "create", "Weather", "--independent")
        run("market", "create", "1", "Rain", "--open")
        for name in _NAMES:
            run("account", "create", name, "--deposit", "1000")
            keys[name] = approved_key(cluster, name, "--days", "3650")
        _trade_and_settle(cluster, keys)
        vote(cluster, "config", "late-limit", "1000")
        answers = _quote_and_take_a_break(cluster, keys)
        run("snapshot", "create")
        _trade_and_settle(cluster, keys)
        until_final(cluster)
        run("backup", "run", "1", data / STORE, "--once")
    databases.use_database(data, databases.SQLITE)
    shorten_store_path(data)
    pack(data, release.archive("real-data"))
    expected = {
        "made_ns": time.time_ns(),
        "keys": keys,
        "answers": answers,
        "nodes": replayed(installed, *sorted(data.glob("node-*"))),
        "point": restored_point(cluster, work / "real-restored", "--secrets", data),
    }
    release.write("real", expected)


def check_real(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Open the stopped exchange and its store, then trade and settle."""
    expected, check, data = release.read("real"), report.check, work / "real"
    unpack_cluster(release.archive("real-data"), data)
    with Cluster(installed, data) as cluster:
        check(
            "real: an offline replay verifies the signatures, and gives the same digests and sums",
            lambda: comparison.state(
                expected["nodes"], replayed(installed, *sorted(data.glob("node-*")))
            ),
        )
        check(
            "real: a store of backups restores",
            lambda: comparison.state(
                expected["point"],
                restored_point(
                    cluster,
                    work / "real-restored",
                    "--to-index",
                    str(expected["point"]["log_index"]),
                ),
            ),
        )
        if not check("real: all programs start", lambda: cluster.start(expected["made_ns"])):
            return
        check(
            "real: commands must still be signed",
            lambda: comparison.state(
                {"required": True}, cluster.ask("require-signatures", "--show")
            ),
        )
        alice = with_key(cluster, expected["keys"]["alice"])
        check(
            "real: a sealed API key reads its balance",
            lambda: until_answered(alice, {"/v1/balances": {"cash": "992"}}),
        )
        for name, answers in expected.get("answers", {}).items():
            if "/v1/break" in answers and answers["/v1/break"]["ends_at"] < _in_years(0):
                continue  # No break lasts longer than five years.
            check(
                f"real: {name} gets the same answers from {', '.join(answers)}",
                partial(until_answered, with_key(cluster, expected["keys"][name]), answers),
            )
        check(
            "real: sealed API keys trade, and the batch is confirmed and posted",
            lambda: _trade_and_settle(cluster, expected["keys"]),
        )


def _quote_and_take_a_break(cluster: Cluster, keys: dict[str, dict[str, str]]) -> dict[str, Any]:
    """Add the keys of two more users, and return the answers that each must keep getting."""
    for name in ("maker", "resting"):
        number = cluster.ask("account", "create", name, "--deposit", "100")["account"]
        vote(cluster, "risk", "limits", "account", str(number), "--rate-factor", "3")
        keys[name] = approved_key(cluster, name, "--days", "3650")
    maker, resting = with_key(cluster, keys["maker"]), with_key(cluster, keys["resting"])
    leg = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "10"}
    maker("POST", "/v1/quotes", {"orders": [leg], "expires_at": _in_years(9)})
    taken = log_in(cluster, wallet_of(cluster, "resting"))(
        "PUT", "/v1/break", {"ends_at": _in_years(4)}
    )
    assert taken.status == 200, taken.json
    return {
        "maker": {"/v1/orders": {"data": maker("GET", "/v1/orders")["data"]}},
        "resting": {"/v1/break": resting("GET", "/v1/break")},
    }


def _in_years(years: int) -> int:
    return (int(time.time()) + years * 365 * 86_400) * 1_000


def _trade_and_settle(cluster: Cluster, keys: dict[str, dict[str, str]]) -> None:
    def vault() -> Any:
        return cluster.ask("settlement", "status")["vault"]

    before = vault()["sequence"]
    buy(with_key(cluster, keys["alice"]), "yes", "0.4")
    buy(with_key(cluster, keys["bob"]), "no", "0.6")
    until(lambda: [] if vault()["posted"] > before else [f"no batch after {before} is posted"])
