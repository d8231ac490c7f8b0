"""A match on a real exchange, as `up` runs it: its odds, its score, and its quotes in play."""

import json
import time
from pathlib import Path

import pytest
from click.testing import CliRunner
from websockets.sync.client import connect

from quorumbook.cluster.cli.commands.maker import odds
from quorumbook.cluster.runtime.output.times import at_text
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.markets.test_up_markets import started
from tests.support.league import ODDS, SOURCE, League, game
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def test_running_match_has_a_score_and_quotes(tmp_path: Path) -> None:
    match = game(1, 0, start=at_text((int(time.time()) + 3_600) * 10**9), odds=[1.25, 3.75])
    league, file = League(match), tmp_path / "markets.toml"
    league.odds = [match]
    with providing(league) as source:
        file.write_text((SOURCE + ODDS).replace("URL", source))
        with started(tmp_path, file, "--web") as terminal:
            (pairing,) = json.loads(CliRunner().invoke(odds, [str(file), "--json"]).stdout)
            assert [one["chance"] for one in pairing["sides"]] == [0.75, 0.25]
            visitor = Browser(terminal("status")["web"][0]["url"])

            def has_best_bid(price: str) -> bool:
                match["odds"][0] += 1e-6  # Odds that stand still count as frozen.
                bids = visitor("GET", "/v1/markets/1/book").json.get("bids")
                return bool(bids) and bids[0][0] == price

            wait_until(lambda: has_best_bid("0.73"), 90)
            assert visitor("GET", "/v1/scores").json["data"] == []

            # The provider swaps home and away. The score keeps the order of the title.
            match |= {"teams": match["teams"][::-1], "odds": [3.75, 1.25]}
            match |= {"state": "live", "score": [0, 2], "clock": "67'"}
            with connect(visitor.url.replace("http", "ws") + "/v1/stream", proxy=None) as stream:
                stream.send(json.dumps({"op": "subscribe", "channel": "scores"}))
                messages = (json.loads(stream.recv(60)) for _ in range(90))
                (streamed,) = next(one["data"] for one in messages if one.get("data"))
            (listed,) = visitor("GET", "/v1/scores?event=1").json["data"]
            for one in (streamed, listed):
                shown = [
                    one[key] for key in ("status", "home", "home_score", "away_score", "clock")
                ]
                assert shown == ["playing", "Owls 1", 2, 0, "67'"]
                assert one["time"] <= one["time"] + one["age_ms"] <= time.time() * 1_000
            assert visitor("GET", "/v1/scores?event=2").json["data"] == []
            wait_until(lambda: has_best_bid("0.71"), 90)
