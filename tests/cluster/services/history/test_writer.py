"""The recorded history equals the engine's state."""

from random import Random

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.services.history import writer as history_writer
from quorumbook.cluster.services.history.writer import HistoryWriter
from tests.support.commands import basic as c
from tests.support.flows.strategies import Step
from tests.support.history.venue_log import Holdings, VenueLog, feeds_of, holdings_of

pytestmark = pytest.mark.integration

ENDING = (
    Step(c.CancelAll(1, 0, 0, 0)),
    Step(c.MarketClose(1)),
    Step(c.MarketClose(2)),
    Step(c.MarketClose(3)),
    Step(c.MarketVoid(3)),
    Step(c.MarketResolve(1, 10_000)),
    Step(c.MarketResolve(2, 0)),
    Step(c.Cancel(1, 1)),
)


def recorded_holdings(database: Database) -> dict[int, Holdings]:
    """Return what each account has according to the tables."""
    with database.transaction(read_only=True) as transaction:
        found = {
            account: Holdings(cash, {})
            for account, cash in transaction.rows("SELECT account, cash FROM history_balances")
        }
        for account, market, yes, no in transaction.rows(
            "SELECT account, market, yes, no FROM history_positions WHERE yes + no > 0"
        ):
            found[account].shares[market] = yes, no
    return found


@pytest.mark.parametrize(("seed", "known_most"), [(0, 1_000), (1, 5)])
def test_recorded_holdings_match_the_engine(
    address: str, seed: int, known_most: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Holdings match for any transaction size, after restarts, and when the cache overflows."""
    monkeypatch.setattr(history_writer, "KNOWN_MOST", known_most)
    database = open_database(address)
    random = Random(seed)
    writer = HistoryWriter(database)
    waiting: dict[int, bytes] = {}
    checks = 0
    for index, events, venue in VenueLog(seed, 600, ENDING).replay():
        for feed, frames in feeds_of(events).items():
            waiting[feed] = waiting.get(feed, b"") + frames
        if random.random() < 0.1 or index == 1:
            writer.write(waiting, dict.fromkeys(waiting, index))
            waiting = {}
            assert recorded_holdings(database) == with_money(holdings_of(venue))
            checks += 1
            if random.random() < 0.2:
                writer = HistoryWriter(database)
    assert checks > 20
    database.close()


def with_money(holdings: dict[int, Holdings]) -> dict[int, Holdings]:
    """Return the accounts that have cash or shares."""
    return {account: one for account, one in holdings.items() if one.cash or one.shares}


def test_costs_are_those_of_the_positions_in_the_markets_that_are_named(address: str) -> None:
    database = open_database(address)
    writer = HistoryWriter(database)
    *_, (index, _, _) = log = [*VenueLog(2, 300, ENDING).replay()]
    frames = feeds_of(b"".join(events for _, events, _ in log))
    writer.write(frames, dict.fromkeys(frames, index))
    with History(database) as history:
        assert any(len(history.positions(account)) > 1 for account in (1, 2, 3))
        for account in (1, 2, 3):
            positions = [one[1:7] for one in history.positions(account) if one.market]
            assert history.costs(account, range(1_200, 0, -1)) == positions
            assert history.costs(account, [positions[-1][0]] * 2) == positions[-1:]
        assert history.costs(1, []) == history.costs(99, [1]) == []
