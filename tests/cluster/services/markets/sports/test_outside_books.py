"""The maker follows an outside order book, unless that is stale, silent, thin or crossed."""

import re
import time
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
from aiohttp import web

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.match_odds import read_odds
from quorumbook.cluster.services.markets.sports.odds_feed import current_pairings
from quorumbook.cluster.services.markets.sports.outside_books import OutsideBooks
from quorumbook.config.json_text import encode_json
from tests.cluster.services.markets.house.running_house import RunningHouse
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, at, now, with_world
from tests.cluster.services.markets.sports.test_outside_odds import best, document
from tests.support.league import SOURCE
from tests.support.sports import EXAMPLES

SHIPPED = EXAMPLES / "mlb-live.toml"
ODDS = "[matches.odds]" + SHIPPED.read_text().partition("\n[matches.odds]")[2]
TOKEN = "7" * 77
MARKET = {
    "sportsMarketType": "moneyline",
    "closed": False,
    "acceptingOrders": True,
    "outcomes": '["Foxes 1", "Owls 1"]',
    "clobTokenIds": encode_json([TOKEN, "8"]).decode(),
}


def book(bids: dict[str, int], asks: dict[str, int], stamp: float = BEGINS) -> dict[str, Any]:
    sides = {
        name: [{"price": price, "size": str(size)} for price, size in levels.items()]
        for name, levels in (("bids", bids), ("asks", asks))
    }
    return {"asset_id": TOKEN, "timestamp": str(int(stamp * 1_000)), **sides}


@pytest.mark.parametrize(
    ("given", "outcome"),
    [
        (book({"0.01": 900, "0.29": 300}, {"0.99": 900, "0.31": 300}), 0.3),
        (book({"0.29": 300, "0.01": 900}, {"0.31": 300, "0.99": 900}), 0.3),
        (book({"0.25": 300, "0.34": 5}, {"0.35": 300}), 0.3),
        (book({"0.01": 900, "0.29": 199}, {"0.31": 300}), "thin"),
        (book({}, {"0.31": 300}), "thin"),
        (book({"0.29": 300, "0.31": 1}, {"0.31": 300}), "crossed"),
        (book({"29": 300}, {"31": 300}), "impossible price"),
        ({"error": "No orderbook exists"}, "has nothing at /bids"),
        (None, "no order book"),
    ],
)
def test_book_gives_the_middle_at_its_depth_or_a_reason(given: object, outcome: object) -> None:
    odds = read_markets_file(SHIPPED).matches[0].odds
    assert odds is not None
    (line,) = read_odds([document({"markets": [MARKET | {"gameStartTime": at(9)}]})], odds)
    line = OutsideBooks(Sources(), odds).with_book(line, document(given), BEGINS * 10**9)
    assert str(outcome) in line.fault if isinstance(outcome, str) else line.chances[0] == outcome


@pytest.mark.parametrize("name", ["mlb", "mlb-live", "riot"])
def test_shipped_feed_and_an_earlier_copy_ask_for_both_versions(name: str, tmp_path: Path) -> None:
    shipped = re.sub(r"(?m)^picture .*", "", (EXAMPLES / f"{name}.toml").read_text())
    for text in (shipped, shipped.replace("&version=v1&version=v2", "")):
        (file := tmp_path / "feed.toml").write_text(text)
        odds = read_markets_file(file).matches[0].odds
        assert odds is not None
        query = parse_qs(urlsplit(odds.provider.page_address(odds.provider.list_url, 1).url).query)
        assert (query["version"], query["limit"]) == (["v1", "v2"], ["100"])


def test_book_of_version_2_is_under_its_position_and_a_twin_counts_once() -> None:
    odds = read_markets_file(SHIPPED).matches[0].odds
    assert odds is not None
    first = MARKET | {"gameStartTime": at(9)}
    second = first | {"version": "v2", "positionIds": ["901", "902"]}
    for listed, tokens in (
        ([second], ["901"]),
        ([second, first], [TOKEN]),
        ([second, first | {"gameStartTime": at(99_999)}], ["901", TOKEN]),
    ):
        assert [line.token for line in read_odds([document({"markets": listed})], odds)] == tokens


def test_twin_with_odds_is_preferred() -> None:
    odds = read_markets_file(EXAMPLES / "mlb.toml").matches[0].odds
    assert odds is not None
    empty = MARKET | {"gameStartTime": at(9), "outcomePrices": '["0.5", "0.5"]'}
    quoted = {"version": "v2", "outcomePrices": '["0.7", "0.3"]', "bestBid": 0.69, "bestAsk": 0.71}
    (line,) = read_odds([document({"markets": [empty, empty | quoted]})], odds)
    assert line.chances == pytest.approx((0.7, 0.3))


def test_notes_have_the_credits_that_were_left_at_the_last_answer() -> None:
    notes = AnswerNotes()
    for headers in ({"x-requests-remaining": "3"}, {"x-requests-remaining": "0"}, {}):
        notes.take(headers)
    assert notes.credits_left == 0


def recorded(bids: str, asks: str, tick: str, last: str) -> dict[str, Any]:
    """Return a book with all fields of a real answer, from levels like `0.07:182528.55`."""
    sides = {
        name: [dict(zip(("price", "size"), one.split(":"), strict=True)) for one in text.split()]
        for name, text in (("bids", bids), ("asks", asks))
    }
    rest = {"min_order_size": "5", "tick_size": tick, "neg_risk": False, "last_trade_price": last}
    return {"market": "0x" + "6b" * 32, "hash": "ed" * 20} | book({}, {}) | sides | rest


# Levels of two answers that nautechsystems/nautilus_trader recorded in August 2026, the first one
# shortened. Both sides end with their best price, and the last trade may be the other token's.
DEEP = recorded(
    "0.01:3149725.72 0.06:219685.67 0.07:182528.55",
    "0.99:156606.14 0.94:9.37 0.1:93315.63 0.09:153220.41 0.08:228198.28",
    "0.01",
    "0.920",
)
ONE_SIDED = recorded("0.001:667.12 0.002:6.99", "", "0.001", "")


@pytest.mark.integration
@with_world
async def test_recorded_books_give_their_middle_or_no_odds(world: World) -> None:
    odds = world.file(SOURCE + re.sub(r"https://[\w.-]+", "URL", ODDS)).matches[0].odds
    assert odds is not None
    listed = [
        MARKET | {"gameStartTime": "2036-04-05 15:10:00+00", "clobTokenIds": f'["{one}", "8"]'}
        for one in (1, 2, 3)
    ]
    # The answer has another order than the question, and leaves out a market that has ended.
    world.answer = lambda _: [ONE_SIDED | {"asset_id": "2"}, DEEP | {"asset_id": "1"}]
    lines, books = read_odds([document({"markets": listed})], odds), OutsideBooks(Sources(), odds)
    wanted = {one.token for one in lines}
    deep, one_sided, ended = await books.priced(lines, wanted, time.time_ns(), AnswerNotes())
    assert (deep.fault, deep.chances, deep.width) == ("", (0.075, 0.925), 0.01)
    assert deep.updated_ns >= BEGINS * 10**9
    assert "thin" in one_sided.fault
    assert "no order book" in ended.fault


def test_older_copy_of_a_book_gives_no_odds_before_the_match() -> None:
    odds = read_markets_file(SHIPPED).matches[0].odds
    assert odds is not None
    (line,) = read_odds([document({"markets": [MARKET | {"gameStartTime": at(900)}]})], odds)
    books, are_old = OutsideBooks(Sources(), odds), []
    for second, stamp in enumerate((-10, -60, -30, -10, 86_400, 5)):
        given = document(book({"0.29": 300}, {"0.31": 300}, BEGINS + stamp))
        are_old.append("older" in books.with_book(line, given, (BEGINS + second) * 10**9).fault)
    assert are_old == [False, True, True, False, False, False]


@pytest.mark.slow
@with_world
async def test_quotes_follow_the_book_into_the_match_and_parlays_end_at_its_start(
    world: World, tmp_path: Path
) -> None:
    text = (
        SOURCE.replace('"60s"', '"1d"') + re.sub(r"https://[\w.-]+", "URL", ODDS) + 'pause = "2s"\n'
    )
    house = RunningHouse(world, tmp_path, text)
    del house.league.games[1:]
    match = house.league.games[0]
    match["start"] = at(25)
    source: dict[str, Any] = {"bid": "0.29", "ask": "0.31", "size": lambda: 300, "lag": 0}

    def answer(request: web.Request) -> object:
        if request.path == "/markets/keyset":
            listed = {"markets": [MARKET | {"gameStartTime": at(25)}]}
            return web.json_response(listed, headers={"Cache-Control": "max-age=300", "Age": "200"})
        if request.path != "/books":
            return house.league.answer(request)
        bids, asks = ({source[one]: source["size"]()} for one in ("bid", "ask"))
        return source.get("answer") or [book(bids, asks, time.time() - source["lag"])]

    world.answer = answer
    await house.open("cash = 1000")
    for second in (10, 22):  # A book that stands still before the match keeps its price.
        assert await best(world, second) == [6_800, 7_200]
        assert house.offer.legs[1].yes_price == 7_384
    (pairing,) = await current_pairings(world.file(text).matches[0])
    assert pairing.odds is not None
    assert (pairing.doubt, pairing.odds.chances) == ("", (0.7, 0.3))
    await world.until(25)
    match["state"], source["size"] = "live", lambda: 300 + int(now())
    await world.until(29)
    source |= {"bid": "0.34", "ask": "0.36"}
    sound = dict(source)
    for fault, seconds in (
        ({"size": lambda: 300}, 12),
        ({"lag": 60}, 12),
        ({"answer": {"error": "down"}}, 12),
        ({"bid": "0.37"}, 2),
        ({"size": lambda: 10}, 2),
    ):
        assert await best(world, now() + 4) == [6_100, 6_900]
        assert not house.offer.legs[1].yes_price
        source |= fault
        assert await best(world, now() + seconds) == []
        source.clear()
        source |= sound
