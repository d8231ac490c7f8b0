"""A result keeps its final score or price, and a link or an embed keeps its line or its period."""

import re
import time
from contextlib import closing
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.times import at_text
from tests.cluster.services.markets.sports.test_lines import WITH_LINES, priced
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.markets.test_up_markets import started
from tests.support.league import League
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = [pytest.mark.integration, pytest.mark.slow]
LADDER = """
[[series]]
name = "btc"
title = "Bitcoin price at {end:%H:%M:%S %Z}?"
period = "20s"
challenge = "5s"
ranges = 3
step = "1%"
source = { simulated = "BTC", around = 100000 }
"""
SCORE = {"home": "Owls 1", "away": "Foxes 1", "home_score": 1, "away_score": 0}


def preview(visitor: Browser, path: str) -> dict[str, str]:
    return dict(
        re.findall(r'property="og:(\w+)" content="(.*)"', visitor("GET", path).content.decode())
    )


def test_lines_and_ranges_say_how_they_ended_also_after_a_restart(tmp_path: Path) -> None:
    match = priced(start=at_text(time.time_ns() + 3_600 * 10**9))
    league, file = League(match), tmp_path / "markets.toml"
    league.odds = [match]
    with providing(league) as source:
        file.write_text(LADDER + WITH_LINES.replace("URL", source))
        with started(tmp_path, file, "--web") as terminal:
            visitor = Browser(terminal("status")["web"][0]["url"])

            def get(path: str) -> Any:
                return visitor("GET", path).json

            wait_until(
                lambda: [len(one["lines"]) for one in get("/v1/cards?sports=true")["data"]] == [2],
                90,
            )
            (card,) = get("/v1/cards?sports=true")["data"]
            spread = get(f"/v1/markets/{card['lines'][0]['id']}")
            assert (spread["match_event"], spread["final_score"]) == (card["id"], None)
            of_line = f"/v1/embeds/events/{spread['event']}?market={spread['id']}"
            wait_until(lambda: get("/v1/series/btc").get("current"), 90)
            period = get("/v1/series/btc")["current"]["id"]

            # The provider swaps home and away. The score keeps the order of the title.
            match |= {"teams": match["teams"][::-1], "score": [0, 1], "state": "over"}
            match["start"] = at_text(time.time_ns() - 60 * 10**9)
            wait_until(lambda: get(of_line)["market"]["final_score"] == SCORE, 90)
            wait_until(lambda: get(of_line)["score"], 90)
            wait_until(lambda: get(of_line)["market"]["result"] == "0", 120)
            wait_until(
                lambda: all(one["result"] for one in get(f"/v1/events/{period}")["markets"]), 90
            )

            stop_all(terminal.deployment)
            with (
                closing(open_database(history_address(terminal.data))) as database,
                database.transaction() as transaction,
            ):
                transaction.execute("DELETE FROM web_live_scores")  # As an hour after the match.
            league.games = []
            terminal("up", "--detach")
            wait_until(lambda: "market" in get(of_line), 90)

            embed = get(of_line)
            assert (embed["card"]["id"], embed["market"]["id"]) == (card["id"], spread["id"])
            ended = [*embed["card"]["markets"], *embed["card"]["lines"]]
            assert [one["final_score"] for one in ended] == [SCORE] * 3
            tags = preview(visitor, f"/events/{spread['event']}?market={spread['id']}")
            assert tags["title"] == "Owls 1 v Foxes 1: Spread: Owls 1 -1.5"
            assert tags["url"].endswith(f"?market={spread['id']}")
            assert tags["description"].startswith(
                "Result: Foxes 1 +1.5. Owls 1 1\N{EN DASH}0 Foxes 1."
            )
            assert preview(visitor, f"/events/{spread['event']}")["title"] == "Owls 1 v Foxes 1"

            ranges = get(f"/v1/events/{period}")["markets"]
            (value,) = {Decimal(one["final_value"]) for one in ranges}
            (won,) = (one["range"] for one in ranges if one["result"] == "1")
            assert Decimal(won["low"] or 0) <= value < Decimal(won["high"] or "Infinity")
            assert get(f"/v1/embeds/series/btc?market={ranges[0]['id']}")["card"]["id"] == period
            assert get(f"/v1/embeds/series/btc?market={spread['id']}")["code"] == "not_found"
