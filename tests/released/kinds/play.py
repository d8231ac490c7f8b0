"""An exchange with play money, a paid reward, and bets on a match that has no result yet."""

import json
import re
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.catalogue.reward_earnings import Earning, save_day
from quorumbook.cluster.catalogue.reward_terms import day_of
from tests.released import comparison
from tests.released.exchange.stored import name_markets_file
from tests.released.installed import Cluster, Installed, pack, replayed, unpack_cluster
from tests.released.kinds.member import buy, log_in, new_key, until_answered, with_key
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web import databases
from tests.support.paths import ROOT
from tests.support.web.browser import Wallet
from tests.support.web.play_exchange import await_grant
from tests.support.web_server import answers, web_server

_FILE: Final = "football.toml"
_DAY_NS: Final = 86_400 * 10**9
_WINNER, _LOSER = Wallet(b"\1" * 32), Wallet(b"\2" * 32)
_KICK_OFF_SECONDS: Final = 300
_NO_SCORE: Final[dict[str, object]] = {"fullTime": {"home": None, "away": None}}
_HOME_WIN: Final[dict[str, object]] = {
    "winner": "HOME_TEAM",
    "duration": "REGULAR",
    "fullTime": {"home": 2, "away": 1},
    **{part: {"home": 0, "away": 0} for part in ("regularTime", "extraTime", "penalties")},
}
"""With the provider's placeholder zeros, for which 0.4.0 would have paid a draw."""


def add_play(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `play-data` and `play`."""
    starts = int(time.time()) + _KICK_OFF_SECONDS
    with Cluster(installed, work / "play") as cluster:
        data, file = cluster.data, cluster.data / _FILE
        cluster.create("--play", "acorns", "--payer")
        file.write_text(_shipped_settings())
        with _provider(file, starts, "TIMED", _NO_SCORE):
            cluster.up("--markets", str(file))
            keys = [_join(cluster, wallet) for wallet in (_WINNER, _LOSER)]
            winner, loser = (with_key(cluster, key) for key in keys)
            until_answered(winner, {"/v1/markets/1": {"state": "open"}})
            buy(winner, "yes", "0.4")
            buy(loser, "no", "0.6")
            cluster.quorumbook("rewards", "referrals", "--on")
            _earn_two_acorns(data)
            until_answered(winner, {"/v1/balances": {"cash": "998"}})
            market = winner("GET", "/v1/markets/1")
            kept = {
                "/v1/markets/1": {name: market[name] for name in ("name", "rules", "rules_hash")},
                "/v1/rewards": {"referrals": winner("GET", "/v1/rewards")["referrals"]},
            }
    name_markets_file(data, Path(_FILE))
    databases.use_database(data, databases.SQLITE)
    pack(data, release.archive("play-data"))
    nodes = replayed(installed, *sorted(data.glob("node-*")))
    expected = {"starts": starts, "key": keys[0], "answers": kept, "nodes": nodes}
    release.write("play", {"made_ns": time.time_ns(), **expected})


def check_play(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Start the exchange after the home team has won."""
    expected, check, data = release.read("play"), report.check, work / "play"
    unpack_cluster(release.archive("play-data"), data)
    name_markets_file(data, data / _FILE)
    check(
        "play: an offline replay of all nodes gives the same digests and sums",
        lambda: comparison.state(
            expected["nodes"], replayed(installed, *sorted(data.glob("node-*")))
        ),
    )
    provider = _provider(data / _FILE, expected["starts"], "FINISHED", _HOME_WIN)
    with provider, Cluster(installed, data) as cluster:
        if not check("play: all programs start", lambda: cluster.start(expected["made_ns"])):
            return
        winner = with_key(cluster, expected["key"])
        check(
            "play: the terms of a match and of rewards are unchanged",
            lambda: until_answered(winner, expected["answers"]),
        )
        check(
            "play: a new member gets the grant",
            lambda: await_grant(log_in(cluster, Wallet(b"\3" * 32))),
        )
        check(  # The grant of 1,000, the reward of 2, and 10 for a stake of 4.
            "play: the match pays its winner, and neither grant nor reward is paid again",
            lambda: until_answered(winner, {"/v1/balances": {"cash": "1008"}}),
        )


def _shipped_settings() -> str:
    """Return the example for football, without a token, a maker, fees or long waits."""
    text = (ROOT / "config" / "examples" / _FILE).read_text()
    text = re.sub(r"(?m)^(headers|picture|liquidity|fees|poll) = .*\n", "", text)
    return text.replace("[[matches]]\n", '[[matches]]\npoll = "1s"\nchallenge = "20s"\n')


@contextmanager
def _provider(file: Path, starts: int, status: str, score: dict[str, object]) -> Iterator[None]:
    """Serve one match on this machine, and write that address into the markets file."""
    match = {
        "id": 1,
        "utcDate": f"{datetime.fromtimestamp(starts, UTC):%Y-%m-%dT%H:%M:%SZ}",
        "status": status,
        "homeTeam": {"id": 1, "name": "Harbour City"},
        "awayTeam": {"id": 2, "name": "Mountain United"},
        "score": score,
    }
    with web_server(answers(content=json.dumps({"matches": [match]}).encode())) as server:
        file.write_text(re.sub(r"https?://[\w.:-]+(?=/v4/)", server.url, file.read_text()))
        yield


def _join(cluster: Cluster, wallet: Wallet) -> dict[str, str]:
    browser = log_in(cluster, wallet)
    await_grant(browser)
    return new_key(browser)


def _earn_two_acorns(data: Path) -> None:
    """Make yesterday final, because nobody can wait for midnight."""
    today = day_of(time.time_ns())
    earning = Earning(bytes.fromhex(_WINNER.address[2:]), "refund", 0, 2_000_000)
    with closing(open_database(history_address(data))) as database, database.transaction() as rows:
        save_day(rows, today - _DAY_NS, today, [])
        save_day(rows, today - 2 * _DAY_NS, today - _DAY_NS, [earning])
