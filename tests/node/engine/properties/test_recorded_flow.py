"""The engine and the reference model on recorded order flow."""

from collections import Counter
from itertools import islice
from pathlib import Path

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import AccountMode
from tests.support.commands import basic as c
from tests.support.engine.comparison import VenuePair, check_book, check_conserved
from tests.support.engine.venue_driver import address_of, key_of
from tests.support.flows.recorded import ACCOUNTS, CASH, commands_of, market_count, recorded_files
from tests.support.reference_model.records import Fact, Fill

pytestmark = pytest.mark.slow

GROUP = 500
COMMANDS = 10_000
"""Commands compared per file. A whole file takes a minute and finds nothing more."""

FILES = recorded_files()
NO_FILES = pytest.param(
    None, id="none", marks=pytest.mark.skip("no recorded flow: set QUORUMBOOK_FLOW_DIR")
)
RECORDED = [pytest.param(path, id=path.name) for path in FILES] or [NO_FILES]


def prepared(markets: int, exclusive: int) -> VenuePair:
    """Return a pair with funded accounts and the markets of one event, open."""
    pair = VenuePair()
    for number in range(1, ACCOUNTS + 1):
        pair.execute(c.AccountOpen(address_of(number), key_of(number), AccountMode.NET))
        pair.execute(c.Deposit(number, CASH, number))
    pair.execute(c.EventCreate(exclusive=exclusive))
    for _ in range(markets):
        pair.execute(c.MarketCreate(1))
    for market in range(1, markets + 1):
        pair.execute(c.MarketOpen(market))
    return pair


@pytest.mark.parametrize("path", RECORDED)
def test_engine_agrees_with_the_reference_model_on_recorded_flow(path: Path) -> None:
    pair = prepared(market_count(path), exclusive=1)
    engine, model = pair.engine, pair.model
    commands = islice(commands_of(path), COMMANDS)
    codes: Counter[tuple[str, Code]] = Counter()
    while group := list(islice(commands, GROUP)):
        applied = engine.apply_commands(group)
        facts: list[Fact] = []
        fills: list[Fill] = []
        for command, reply in zip(group, applied.replies, strict=True):
            expected = model.apply(command)
            assert (reply.code, reply.result, reply.filled) == expected, command
            codes[type(command).__name__, reply.code] += 1
            facts += model.facts
            fills += model.fills
        assert applied.facts == facts
        assert applied.fills == fills
        check_conserved(engine)
        for market in model.markets:
            check_book(engine, market)
    pair.check()
    # The only expected rejection is the reduction of an order that was already filled.
    explained = {("Place", Code.OK), ("Reduce", Code.OK), ("Reduce", Code.UNKNOWN_ORDER)}
    assert set(codes) <= explained, codes


@pytest.mark.parametrize("path", RECORDED)
def test_resolving_a_recorded_event_turns_all_collateral_into_cash(path: Path) -> None:
    pair = prepared(market_count(path), exclusive=1)
    for command in islice(commands_of(path), 3_000):
        pair.engine.execute(command) if isinstance(command, c.Place) else pair.engine.try_execute(
            command
        )
    driver = pair.engine
    driver.execute(c.Configure(0, 16))
    for market in pair.model.markets:
        driver.execute(c.MarketClose(market))
    while driver.venue.work_pending:
        driver.apply_records([])
    assert all(driver.depth(market) == {} for market in pair.model.markets)
    driver.execute(c.MarketResolve(1, 10_000))
    check_conserved(driver)
    while driver.venue.work_pending:
        driver.apply_records([])
        check_conserved(driver)
    assert driver.venue.state.treasury.collateral == 0
    assert sum(driver.cash(number)[0] for number in pair.model.accounts) == CASH * ACCOUNTS
