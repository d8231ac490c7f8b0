"""The history knows each parlay's legs and money, and lists none among the markets."""

import asyncio
import csv
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.history import History, all_items
from quorumbook.client.history.database import Database, open_database
from quorumbook.client.history.parlays import TABLES
from quorumbook.client.history.records import PastLeg
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.cluster.services.history.export import CsvOutput, Selection, export
from quorumbook.cluster.services.history.publisher import message_of
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.cluster.services.markets.maker.house.report import read_house
from quorumbook.config.json_text import decode_json
from quorumbook.node.domain.terms import FIRST_PARLAY, DeclineReason, LegResult, ParlayState
from quorumbook.node.protocol.messages import MARKET_DATA
from tests.support.history.venue_log import feeds_of
from tests.support.markets import USDC, file_of, nodes_in_process

pytestmark = pytest.mark.integration

MAKER, ALICE, HOUSE = 1, 2, 3
WALLET = b"m" * 20
Log = list[tuple[int, bytes]]
PROFIT = (40 - 10) + (0 - 10) + (15 - 10)


async def play() -> Log:
    """Alice stakes 10 USDC for 50: she wins, loses, cashes out, waits, and is declined."""
    async with nodes_in_process(1) as exchange:
        client, log = exchange.operator, exchange.nodes[0].history.groups
        for address in (WALLET, b"a" * 20):
            await exchange.trader(1_000 * USDC, address)
        await exchange.create(
            file_of("".join(f'[[markets]]\nevent = "{one}"\nmarket = "{one}"\n' for one in "ABCD"))
        )
        await client.admin.set_house(WALLET, 10)
        await client.accounts.transfer(HOUSE, 500 * USDC, 1, account=MAKER)
        for place, first in enumerate((1, -1, 1, 4, 4)):
            prices = {first: 5_000, 2: 5_000, 3: 8_000}
            legs = [ParlayLeg(abs(one), one > 0, price) for one, price in prices.items()]
            number = (await client.parlays.place(legs, 2_000, 5_000, account=ALICE)).result
            (bid,) = await client.queries.open_orders(ALICE)
            if place < 4:
                await client.parlays.accept(number, bid.order_id, account=HOUSE)
            else:
                await client.parlays.decline(
                    number, bid.order_id, DeclineReason.LIMIT, account=HOUSE
                )
        sale = await client.parlays.cash_out(FIRST_PARLAY + 2, 3_000, account=ALICE)
        await client.parlays.accept(FIRST_PARLAY + 2, sale.result, account=HOUSE)
        for market, price in ((1, 10_000), (2, 10_000), (3, 3_333)):
            await client.admin.close_market(market)
            await client.admin.resolve_market(market, price)
        for _ in range(3):
            exchange.ahead_ns += 100 * 10**9
            exchange.tick()
        assert await client.queries.market(FIRST_PARLAY) is None
        return log


@pytest.fixture(scope="module")
def log() -> Log:
    return asyncio.run(play())


@pytest.fixture
def database(address: str, log: Log) -> Iterator[Database]:
    """Return a history that a new recorder has continued every few entries."""
    with closing(open_database(address)) as opened:
        for start in range(0, len(log), 7):
            indexes, events = zip(*log[start : start + 7], strict=True)
            frames = feeds_of(b"".join(events))
            HistoryWriter(opened).write(frames, dict.fromkeys(frames, indexes[-1]))
        yield opened


def test_deleted_parlays_keep_their_legs_and_their_money(database: Database) -> None:
    history = History(database)
    parlays = list(all_items(history.parlays, ALICE, limit=3, oldest_first=True))
    assert [(ParlayState(one.state).name, one.returned // USDC) for one in parlays] == [
        ("WON", 40),
        ("LOST", 0),
        ("CASHED_OUT", 15),
        ("OPEN", 0),
    ]
    assert [one.result for one in parlays[0].legs] == [*[LegResult.WON] * 2, LegResult.DROPPED]
    assert history.parlay_legs([FIRST_PARLAY, FIRST_PARLAY + 4]) == {FIRST_PARLAY: parlays[0].legs}
    assert history.parlays(MAKER, parlay=FIRST_PARLAY).items == []
    assert history.balance(ALICE).cash == (1_000 + PROFIT - 10) * USDC
    assert [one[:2] for one in history.leaders()] == [
        (ALICE, PROFIT * USDC),
        (HOUSE, -PROFIT * USDC),
    ]
    assert sum(one.gain for one in history.disposals(ALICE)) == PROFIT * USDC
    waiting = 20 * USDC  # One leg has won, one has dropped out at 0.80, and one is at 0.50.
    assert [one.value for one in history.positions(ALICE)] == [0, 0, 0, waiting]
    assert [one.market for one in history.markets()] == [*sorted(history.closing_times()), 4]
    house = read_house(database, MAKER)
    assert house is not None
    assert house[:-1] == (HOUSE, 435 * USDC, -PROFIT * USDC, -10 * USDC, 1, 50 * USDC, 40 * USDC)
    assert [tuple(one) for one in house.legs] == [(4, "D", "yes", 1, 50 * USDC)]


def test_revenue_has_one_row_for_all_parlays_also_when_it_is_summed_again(
    database: Database,
) -> None:
    revenue = History(database).revenue(maker=WALLET)
    ((_, name, _, figures),) = revenue.markets
    assert (name, figures.maker, figures.trades, figures.users) == ("parlays", -PROFIT * USDC, 5, 1)
    with database.transaction() as transaction:
        transaction.execute("DELETE FROM history_summed")
        transaction.execute("DELETE FROM history_totaled")
    HistoryWriter(database)
    assert History(database).revenue(maker=WALLET) == revenue


def test_rewind_takes_later_parlays_and_results_out(database: Database) -> None:
    history = History(database)
    (first,) = history.fills(ALICE, market=FIRST_PARLAY).items
    rewind(database, lambda: first.log_index, lambda _: None)
    (parlay,) = history.parlays(ALICE).items
    assert (parlay.state, {one.result for one in parlay.legs}) == (ParlayState.OPEN, {0})


def test_history_of_an_older_recorder_is_read_and_then_gets_the_tables(database: Database) -> None:
    with database.transaction() as transaction:
        for table in TABLES:
            transaction.execute(f"DROP TABLE {table}")
        transaction.execute("DELETE FROM schema_versions WHERE name = 'history_parlays'")
    assert (History(database).parlays(ALICE).items, read_house(database, MAKER)) == ([], None)
    HistoryWriter(database)
    assert read_house(database, MAKER) is not None


def test_legs_are_exported(database: Database, tmp_path: Path) -> None:
    file, selection = tmp_path / "legs.csv", Selection("parlay-legs", ALICE, 0, 0, 1 << 62, "csv")
    *_, last = export(
        History(database),
        selection,
        file,
        lambda state: CsvOutput(file, PastLeg, state, decimal_comma=False),
        5,
    )
    third = list(csv.DictReader(file.read_text("utf-8-sig").splitlines()))[2]
    assert (last.rows, third["leg"], third["price"], third["result"]) == (
        12,
        "3",
        "0.8000",
        "dropped",
    )


def test_published_parlays_share_a_topic_and_have_readable_legs(log: Log) -> None:
    events = b"".join(one for _, one in log)
    topics = {
        message_of("markets", one).topic[1] for one in iterate_events(feeds_of(events)[MARKET_DATA])
    }
    assert topics == {*"1234", "parlays"}
    bodies = (decode_json(message_of("executions", one).body) for one in iterate_events(events))
    first = next(one for one in bodies if one["type"] == "parlay_changed")
    assert first["legs"][0] == {"market": 1, "is_yes": True, "price": 5_000, "result": 0}
