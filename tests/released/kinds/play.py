"""An exchange with play money, a paid reward, and bets on a match that has no result yet."""

import time
from contextlib import closing
from pathlib import Path
from typing import Any, Final

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.moderation_tables import set_role
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, save_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of
from tests.released import comparison
from tests.released.exchange.stored import name_markets_file
from tests.released.installed import Cluster, Installed, pack, replayed, unpack_cluster
from tests.released.kinds.football import FILE, Match, shipped_settings
from tests.released.kinds.member import buy, log_in, new_key, until, until_answered, with_key
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web import databases
from tests.support.paths import ROOT
from tests.support.web.browser import Wallet
from tests.support.web.play_exchange import await_grant

_DAY_NS: Final = 86_400 * 10**9
_WINNER, _LOSER = Wallet(b"\1" * 32), Wallet(b"\2" * 32)
_FOUNDER: Final = Wallet(b"\4" * 32)
_KICK_OFF_SECONDS: Final = 300


def add_play(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `play-data` and `play`."""
    starts = int(time.time()) + _KICK_OFF_SECONDS
    with Cluster(installed, work / "play") as cluster:
        data, file = cluster.data, cluster.data / FILE
        cluster.create("--play", "acorns", "--payer")
        file.write_text(shipped_settings(ROOT))
        with Match(starts).served(file):
            cluster.up("--markets", str(file))
            keys = [_join(cluster, wallet) for wallet in (_WINNER, _LOSER)]
            winner, loser = (with_key(cluster, key) for key in keys)
            until_answered(winner, {"/v1/markets/1": {"state": "open"}})
            buy(winner, "yes", "0.4")
            buy(loser, "no", "0.6")
            cluster.quorumbook("rewards", "referrals", "--on")
            _earn_two_acorns(data)
            until_answered(winner, {"/v1/balances": {"cash": "998"}})
            # The web process reads the terms only every few seconds.
            until(lambda: [] if winner("GET", "/v1/rewards")["referrals"] else ["no referrals"])
            market = winner("GET", "/v1/markets/1")
            kept = {
                "/v1/markets/1": {name: market[name] for name in ("name", "rules", "rules_hash")},
                "/v1/rewards": {"referrals": winner("GET", "/v1/rewards")["referrals"]},
                **_moderate(cluster),
            }
    name_markets_file(data, Path(FILE))
    databases.use_database(data, databases.SQLITE)
    pack(data, release.archive("play-data"))
    nodes = replayed(installed, *sorted(data.glob("node-*")))
    expected = {"starts": starts, "key": keys[0], "answers": kept, "nodes": nodes}
    release.write("play", {"made_ns": time.time_ns(), **expected})


def check_play(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Start the exchange after the home team has won."""
    expected, check, data = release.read("play"), report.check, work / "play"
    unpack_cluster(release.archive("play-data"), data)
    name_markets_file(data, data / FILE)
    check(
        "play: an offline replay of all nodes gives the same digests and sums",
        lambda: comparison.state(
            expected["nodes"], replayed(installed, *sorted(data.glob("node-*")))
        ),
    )
    provider = Match(expected["starts"], is_finished=True).served(data / FILE)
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


def _join(cluster: Cluster, wallet: Wallet) -> dict[str, str]:
    browser = log_in(cluster, wallet)
    await_grant(browser)
    return new_key(browser)


def _moderate(cluster: Cluster) -> dict[str, Any]:
    """Let a founder ask and edit a question, and begin a season. Return the answers that stay."""
    await_grant(founder := log_in(cluster, _FOUNDER))
    address = history_address(cluster.data)
    with closing(open_database(address)) as database, database.transaction() as rows:
        set_role(rows, bytes.fromhex(_FOUNDER.address[2:]), "founder")

    def do(path: str, **body: object) -> Any:
        answer = founder("POST", f"/v1/moderation/{path}", body)
        assert answer.status == 200, answer.json
        request = f"/v1/moderation/requests/{answer.json['id']}"
        until(
            lambda: [] if (one := founder("GET", request).json)["state"] == "done" else [str(one)]
        )
        return founder("GET", request).json

    event = do("questions", title="Will it snow?")["subject"].split()[1]
    do(f"questions/{event}/edit", description="At the town hall.")
    do("seasons", name="Spring")
    kept = {f"/v1/events/{event}": {"name": "Will it snow?", "description": "At the town hall."}}
    until_answered(with_key(cluster, new_key(founder)), kept)
    return kept


def _earn_two_acorns(data: Path) -> None:
    """Make yesterday final, because nobody can wait for midnight."""
    today = day_of(time.time_ns())
    earning = Earning(bytes.fromhex(_WINNER.address[2:]), "refund", 0, 2_000_000)
    with closing(open_database(history_address(data))) as database, database.transaction() as rows:
        save_day(rows, today - _DAY_NS, today, [])
        save_day(rows, today - 2 * _DAY_NS, today - _DAY_NS, [earning])
