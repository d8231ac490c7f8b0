"""A search finds what people type, and the best results lead."""

import secrets
from typing import Any, Final

import pytest

from quorumbook.client.search_words import TERMS_RANKED, telling_terms, words_of
from quorumbook.cluster.services.web.exchange.event_index import EventIndex
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_event_index import Held
from tests.cluster.services.web.test_page_trading import new_market
from tests.support.waiting import wait_until
from tests.support.web.event_loop import in_event_loop

LAKERS, CELTICS = "Los Angeles Lakers v Golden State Warriors", "Boston Celtics v LA Lakers"
FED, CUP = "Will the Fed cut its rate in March?", "Who wins the Confederations Cup?"
GENG, INFLATION, KOREAN = "Gen.G v T1", "Inflation above 3.5%?", "레이커스 대 광주 삼성, 닭갈비"
TITLES: Final = (CUP, LAKERS, CELTICS, FED, GENG, INFLATION, KOREAN, "Netherlands v Türkiye")


def index_of(*titles: str) -> EventIndex:
    held: Any = Held(len(titles))
    for number, title in enumerate(titles, 1):
        held.events[number].name = title
    return EventIndex(held, held, lambda: held.now)


async def ranked(search: str, *titles: str) -> list[str]:
    scores = await index_of(*titles).relevance(range(1, len(titles) + 1), words_of(search))
    return [titles[one - 1] for one in sorted(scores, key=lambda one: -scores[one])]


@pytest.mark.parametrize(
    ("search", "titles"),
    [
        ("lakers vs warriors", [LAKERS]),
        ("Warriors @ Lakers", [LAKERS]),
        ("Lakers - Warriors", [LAKERS]),
        ("Lakers \u2013 Warriors", [LAKERS]),
        ("fed rate cuts", [FED]),
        ("fed cutting rates", [FED]),
        ("geng", [GENG]),
        ("gen.g t1", [GENG]),
        ("turkiye", [TITLES[-1]]),
        ("3.5", [INFLATION]),
        ("35", []),
        ("nets", []),
        *((typed, [KOREAN]) for typed in ("삼ㅅ", "삼서", "레잌", "고", "광ㅈ", "닭", "ㄹ")),
        ("삼ㅈ", []),
    ],
)
@in_event_loop
async def test_all_words_are_found_as_people_type_them(search: str, titles: list[str]) -> None:
    found = await index_of(*TITLES).with_words(range(1, len(TITLES) + 1), words_of(search))
    assert [TITLES[one - 1] for one in found] == titles


@in_event_loop
async def test_other_names_of_a_coin_or_a_sport_find_it() -> None:
    titles = ("Bitcoin up or down?", "ETH above 5,000?", "Football cup", "Ethics prize")
    for search, title in zip(("BTC", "ethereum", "soccer"), titles, strict=False):
        assert await index_of(*titles).with_words(range(1, 5), words_of(search)) == [
            titles.index(title) + 1
        ]
        assert await ranked(search, *titles) == [title]


@in_event_loop
async def test_more_words_and_rarer_words_rank_higher() -> None:
    assert await ranked("celtics lakers tonight", *TITLES) == [CELTICS, LAKERS]
    assert await ranked("lakers t1", *TITLES) == [GENG, LAKERS, CELTICS]


@in_event_loop
async def test_filler_words_and_the_middles_of_words_do_not_rank() -> None:
    assert await ranked("will the fed hike", *TITLES) == [FED]
    assert await ranked("who will be the pope", *TITLES) == []


def test_long_search_ranks_by_a_limited_number_of_words() -> None:
    assert len(telling_terms(f"w{one}" for one in range(100))) == TERMS_RANKED


@pytest.mark.integration
def test_cards_fall_back_to_some_words_and_bots_must_ask_for_that(venue: Venue) -> None:
    owls, foxes, hares = (secrets.token_hex(5) for _ in range(3))
    both, one = f"{owls} v {foxes}", f"{hares} v {owls}"
    for title in (both, one):
        new_market(venue, title)

    def names(query: str) -> list[str]:
        return [event["name"] for event in venue.reader("GET", f"/v1/{query}").json["data"]]

    wait_until(lambda: len(names(f"cards?search={owls}")) == 2)
    assert names(f"cards?search={foxes}+vs+{owls}") == [both]
    search = f"search={foxes}+{owls}+zyzzyva"
    assert names(f"events?{search}") == []
    for query in (f"cards?{search}", f"cards?{search}&state=all", f"events?{search}&match=most"):
        assert names(query) == [both, one]
    assert names(f"cards?{search}&limit=1&cursor=1") == [one]
    assert names(f"cards?{search}&sports=true") == []
