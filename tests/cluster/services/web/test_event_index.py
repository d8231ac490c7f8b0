"""The index of events follows changes, and a quiet market's trades come from the history."""

from types import SimpleNamespace
from typing import Any

from quorumbook.client.history.records import TradeRecord
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.event_index import (
    EVENTS_SORTED_EACH_TIME,
    KEPT_SECONDS,
    EventIndex,
)
from quorumbook.cluster.services.web.exchange.venue.past_events import recorded_fills
from quorumbook.cluster.services.web.views.about import About
from quorumbook.node.domain.terms import MarketState
from tests.support.web.event_loop import in_event_loop


class Held:
    """What a process holds: events with one market each, which has the same number."""

    def __init__(self, count: int) -> None:
        self.now = 0.0
        self.events: dict[int, Any] = {}
        self.markets: dict[int, Any] = {}
        self.tickers: dict[int, Any] = {}
        self.of_event: dict[int, list[int]] = {}
        self.moved: set[int] = set()
        self.lists = SimpleNamespace(archived_events=set())
        self.categories: dict[int, str] = {}
        self.read: list[int] = []
        for number in range(1, count + 1):
            self.add(number)

    def add(self, number: int) -> None:
        self.events[number] = SimpleNamespace(number=number, name="")
        self.markets[number] = SimpleNamespace(
            event=number, volume=0, name="", state=MarketState.OPEN
        )
        self.of_event[number] = [number]

    def state(self, number: int) -> int:
        return int(self.markets[number].state)

    def title(self, market: Any) -> str:
        return str(market.name)

    def about(self, _: Kind, number: int, name: str) -> About:
        self.read.append(number)
        return About("", name, self.categories.get(number, ""))


def test_only_the_rows_of_changed_events_are_made_again() -> None:
    count = EVENTS_SORTED_EACH_TIME + 10
    held: Any = Held(count)
    index = EventIndex(held, held, lambda: held.now)
    assert index.rows()[0].number == count

    held.read.clear()
    held.markets[3].volume, held.categories[4] = 100, "Sports"
    held.moved.add(3)
    held.on_change((Kind.EVENT.value, 4))
    held.lists.archived_events.add(count)
    held.add(count + 1)
    held.now += KEPT_SECONDS

    assert [one.number for one in index.rows()[:3]] == [3, count + 1, count - 1]
    assert index.categories() == {"Sports": 1}
    assert sorted(set(held.read)) == [3, 4, count + 1]


def test_small_exchange_shows_unreported_changes_at_once_and_keeps_the_other_rows() -> None:
    held: Any = Held(10)
    index = EventIndex(held, held, lambda: held.now)
    assert index.rows()[0].number == 10
    assert "draw" not in index.text(5)

    held.read.clear()
    held.tickers[3] = SimpleNamespace(volume=100, state=MarketState.OPEN)
    held.markets[4].state = MarketState.CLOSED
    held.markets[11] = SimpleNamespace(event=5, volume=0, name="Draw", state=MarketState.OPEN)
    held.of_event[5].append(11)

    assert index.rows()[0].number == 3
    assert [one.number for one in index.rows() if one.stage == "closed"] == [4]
    assert "draw" in index.text(5)
    assert sorted(set(held.read)) == [3, 4, 5]


def test_text_of_an_archived_event_follows_corrections_and_is_dropped_with_it() -> None:
    held: Any = Held(1)
    held.lists.archived_events.add(1)
    index = EventIndex(held, held, lambda: held.now)
    assert not index.rows()
    assert "sports" not in index.text(1)

    held.categories[1] = "Sports"
    held.on_change((Kind.EVENT.value, 1))

    assert "sports" in index.text(1)

    del held.events[1]
    assert not index.rows()
    assert index.text(1) == ""


@in_event_loop
async def test_recorded_trades_count_only_if_they_reach_the_last_one() -> None:
    newest_first = [TradeRecord(1, 10 * one, one, 0, one, 50, 7, 1, 2, 3, 4) for one in (9, 6, 2)]

    async def try_ask(_: object) -> object:
        return SimpleNamespace(items=newest_first)

    async def fills_up_to(last: int) -> list[tuple[int, int, int]] | None:
        past: Any = SimpleNamespace(try_ask=try_ask)
        ticker: Any = SimpleNamespace(market=1, last_fill_id=last)
        found = await recorded_fills(past, ticker, 100)
        return None if found is None else [(one.fill_id, one.price, one.lots) for one in found]

    assert await fills_up_to(6) == [(2, 50, 7), (6, 50, 7)]
    assert [await fills_up_to(0), await fills_up_to(10)] == [[], None]
