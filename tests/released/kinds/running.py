"""An exchange that was stopped with work under way, which a later version must finish.

It has a queue of webhooks, a ladder with an open period, a match with lines, an elimination inside
its challenge window, and a result that waits for its second signature.
"""

import json
import re
import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from http import HTTPStatus
from itertools import count, takewhile
from pathlib import Path
from typing import Any, Final

from standardwebhooks import Webhook

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.released import comparison
from tests.released.exchange.stored import name_markets_file
from tests.released.installed import Cluster, Installed, pack, replayed, unpack_cluster
from tests.released.kinds.football import Match, settings_with_lines
from tests.released.kinds.member import until
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web import databases
from tests.released.web.callers import Caller
from tests.support.web_server import WebServer, answers, web_server

_FILE: Final = "markets.toml"
_MARKETS: Final = """\
[[markets]]
event = "Who wins the cup?"
market = "Owls"
exclusive = true
closes = 2037-01-01T00:00:00Z
challenge = "45s"

[[markets]]
event = "Who wins the cup?"
market = "Bears"
closes = 2037-01-01T00:00:00Z
challenge = "45s"

[[markets]]
event = "Who wins the cup?"
market = "Foxes"
closes = 2037-01-01T00:00:00Z
challenge = "45s"

[[markets]]
event = "Weather"
market = "Rain"
closes = 2037-01-01T00:00:00Z
challenge = "2s"

[[series]]
name = "eth"
title = "Ether price at {end:%H:%M:%S}?"
period = "30s"
ranges = 3
step = "0.5%"
challenge = "2s"
source = { simulated = "ETH", around = 4000 }

"""
_OWLS, _FOXES, _RAIN = 1, 3, 4
_PAID: Final = {"home": "1", "draw": "0", "away": "0", "s-1.5": "0", "o2.5": "1"}
"""The match ends 2:1."""
_KICK_OFF_SECONDS: Final = 240
_DELIVERED: Final = 3
_EVIDENCE: Final = ("--evidence", "The report: https://example.org/report")
_SECOND: Final = ("--as", "operator-2")
_CLOCK: Final = """\
import time
now = time.time_ns
time.time_ns = lambda: now() - {}
time.time = lambda: time.time_ns() / 10**9
"""


def add_running(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `running-data` and `running`."""
    match = Match(int(time.time()) + _KICK_OFF_SECONDS)
    # The receiver accepts some events, and then fails.
    receiver = web_server(*[answers()] * _DELIVERED, answers(HTTPStatus.SERVICE_UNAVAILABLE))
    with receiver as hooks, Cluster(installed, data := work / "running") as cluster:
        (public := work / "running.toml").write_text(
            f'kind = "real"\nbase_port = {free_base_port()}\n'
            f'[webhooks.receivers.backend]\nurl = "{hooks.url}/hook"\n'
        )
        cluster.up(str(public), "--web")
        for name in ("alice", "bob"):
            cluster.quorumbook("account", "create", name, "--deposit", "1000")
        (file := data / _FILE).write_text(_MARKETS + settings_with_lines(installed.sources))
        with match.served(file):
            cluster.up("--markets", str(file))
            until(lambda: sorted(_PAID.keys() - _open(cluster).keys()))
            for market in (_FOXES, _RAIN, *(_open(cluster)[name] for name in _PAID)):
                _trade(cluster, market)
            secret = cluster.quorumbook("webhooks", "secret", "backend").strip()
            vote = _sign(cluster, "Weather", "yes")
            out = _sign(cluster, "Who wins the cup?", "--out", "Foxes")
            cluster.quorumbook(*_SECOND, "confirm", out, "--yes")
            until(lambda: [] if _ladder(cluster) else ["no period is open"])
            ladder = _ladder(cluster)
            assert _markets(cluster)[_FOXES]["result"] is None, "this machine is too slow"
            cluster.quorumbook("down")
    stopped_ns = time.time_ns()
    name_markets_file(data, Path(_FILE))
    databases.use_database(data, databases.SQLITE)
    generated = data / "web-1/generated.json"  # It has this machine's path of the database.
    generated.write_text(generated.read_text().replace(f"{data}/history", "../history"))
    with closing(sqlite3.connect(data / "webhooks/queues.db")) as queues:
        rows = "SELECT id, body FROM webhook_events WHERE state = 'waiting' ORDER BY place"
        queue = [[id_, body.decode()] for id_, body in queues.execute(rows)]
    assert queue
    pack(data, release.archive("running-data"))
    expected = {
        "made_ns": stopped_ns,
        "nodes": replayed(installed, *sorted(data.glob("node-*"))),
        "starts": match.starts,
        "ladder": ladder,
        "vote": vote,
        "secret": secret,
        "queue": queue,
    }
    release.write("running", expected)


def check_running(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Give the second signature within its hour, and start everything else today."""
    expected, check, data = release.read("running"), report.check, work / "running"
    unpack_cluster(release.archive("running-data"), data)
    name_markets_file(data, data / _FILE)
    check(
        "running: an offline replay of all nodes gives the same digests and sums",
        lambda: comparison.state(
            expected["nodes"], replayed(installed, *sorted(data.glob("node-*")))
        ),
    )
    check(
        "running: a second operator confirms the waiting vote",
        partial(_confirm_in_time, installed, data, expected),
    )
    provider = Match(expected["starts"], is_finished=True).served(data / _FILE)
    with provider, web_server(answers()) as hooks, Cluster(installed, data) as cluster:
        saved = data / "exchange.toml"
        saved.write_text(re.sub(r"http://[\d.:]+(?=/hook)", hooks.url, saved.read_text()))
        if not check("running: all programs start", lambda: cluster.start(time.time_ns())):
            return
        for promise, differences in (
            ("the confirmed result and the elimination become final", _cup_and_weather),
            ("the match pays its winner and its lines", _match),
            ("one range of the ladder wins, and new periods open", partial(_ranges, expected)),
        ):
            check(f"running: {promise}", partial(until, partial(differences, cluster)))
        check("running: the other teams trade", lambda: _trade(cluster, _OWLS))
        check(
            "running: the queued webhooks arrive first, with their IDs and the same secret",
            lambda: until(lambda: _webhooks(hooks, expected)),
        )


def _confirm_in_time(installed: Installed, data: Path, expected: dict[str, Any]) -> None:
    """Run only the nodes, on a clock that goes on from the stop: a vote waits for one hour."""
    Cluster(installed, data).renew_certificates(expected["made_ns"])
    earlier = Installed(data.with_name("installed-earlier"), installed.sources)
    (clock := data.with_name("clock")).mkdir()
    (clock / "sitecustomize.py").write_text(_CLOCK.format(time.time_ns() - expected["made_ns"]))
    earlier.path = str(clock)
    with Cluster(earlier, data) as cluster:
        for number in "123":
            cluster.quorumbook("node", "start", number)
        cluster.quorumbook(*_SECOND, "confirm", expected["vote"], "--yes")


def _sign(cluster: Cluster, *words: str) -> str:
    """Give a result as the first operator, and return the ID that the second one confirms."""
    printed = cluster.installed.run(
        *("sh", "-c", 'quorumbook "$@" 2>&1', "sh", "result", *words, *_EVIDENCE),
        *("--data", cluster.data),
        codes=(3,),
    )
    return re.findall(r"quorumbook confirm (\w+)", printed)[0]


def _trade(cluster: Cluster, market: int) -> None:
    for name, side, price in (("alice", "yes", "0.4"), ("bob", "no", "0.6")):
        order = ("--market", str(market), "--buy", side, "--price", price, "--shares", "10")
        cluster.quorumbook("order", "place", name, *order)


def _markets(cluster: Cluster) -> dict[int, Any]:
    nobody = Caller(databases.web_address(cluster.data))
    time.sleep(1)  # Strangers have a rate limit.
    replies = (nobody.send("GET", f"/v1/markets/{number}") for number in count(1))
    found = takewhile(lambda reply: reply.status == HTTPStatus.OK, replies)
    return {reply.body["id"]: reply.body for reply in found}


def _open(cluster: Cluster) -> dict[str, int]:
    markets = _markets(cluster).values()
    return {_part(market): market["id"] for market in markets if market["state"] == "open"}


def _part(market: dict[str, Any]) -> str:
    """Return which market of a match it is."""
    return market["log_name"].split()[0].removeprefix("movable:")


def _ladder(cluster: Cluster) -> dict[str, str]:
    """Return the names of the ranges of the open period, by their numbers."""
    return {
        str(number): market["name"]
        for number, market in _markets(cluster).items()
        if market["log_name"].startswith("eth") and market["state"] == "open"
    }


def _cup_and_weather(cluster: Cluster) -> Iterator[str]:
    expected = {_OWLS: {"state": "open"}, _FOXES: {"result": "0"}, _RAIN: {"result": "1"}}
    return comparison.state(expected, _markets(cluster))


def _match(cluster: Cluster) -> Iterator[str]:
    results = {_part(market): market["result"] for market in _markets(cluster).values()}
    return comparison.state(_PAID, results)


def _ranges(expected: dict[str, Any], cluster: Cluster) -> Iterator[str]:
    markets = {str(number): market for number, market in _markets(cluster).items()}
    ladder = expected["ladder"]
    yield from comparison.state({key: {"name": name} for key, name in ladder.items()}, markets)
    results = sorted(str(markets[key]["result"]) for key in ladder if key in markets)
    if results != ["0", "0", "1"]:
        yield f"the ranges have the results {results}"
    if not _ladder(cluster).keys() - ladder.keys():
        yield "no new period is open"


def _webhooks(hooks: WebServer, expected: dict[str, Any]) -> Iterator[str]:
    queue, verifier = expected["queue"], Webhook(expected["secret"])
    requests = list(hooks.asked)
    arrived = [[request.headers["webhook-id"], request.body.decode()] for request in requests]
    if arrived[: len(queue)] != queue:
        yield f"expected {json.dumps(queue)}, and got {json.dumps(arrived)}"
    events = [verifier.verify(request.body, dict(request.headers)) for request in requests]
    resolved = (event["data"] for event in events if event["type"] == "market.resolved")
    if _FOXES not in {data["market"]["id"] for data in resolved}:
        yield "the elimination's `market.resolved` has not arrived"
