"""Balances and positions can be derived from the event feeds alone."""

from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from quorumbook.client.history.records import EntryType
from quorumbook.cluster.runtime.venue.position_cost import Position
from quorumbook.cluster.services.history.accounting import Accounting, Balance
from quorumbook.cluster.services.history.event_rows import EventRows
from quorumbook.node.domain.terms import NET
from quorumbook.node.engine.venue import Venue
from tests.support.engine.vault_comparison import BoundPair
from tests.support.example_counts import FEWER
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.strategies import Setting, Step, endings, flows, settings_of_flows
from tests.support.history.venue_log import Holdings, feeds_of, holdings_of

FEW = max(1, FEWER // 3)
"""Few examples, because each is a log of a hundred entries."""


class Follower:
    """Follows the events of an engine in memory."""

    def __init__(self) -> None:
        self.accounting = Accounting(
            lambda account: Balance(is_net=self.rows.modes[account] == NET),
            lambda _account, _market: Position(),
        )
        self.rows = EventRows(self.accounting)

    def follow(self, events: bytes) -> None:
        """Take the events of one group."""
        feeds = feeds_of(events)
        self.rows.take_venue(feeds[3])
        self.rows.take_public(feeds[2])
        self.rows.take_private(feeds[1])

    def holdings(self) -> dict[int, Holdings]:
        """Return the cash and shares of each account."""
        found = {account: Holdings(0, {}) for account in self.rows.modes}
        for account, balance in self.accounting.balances.items():
            found[account] = Holdings(balance.cash, {})
        for (account, market), one in self.accounting.positions.items():
            if one.yes or one.no:
                found[account].shares[market] = one.yes, one.no
        return found


def check(pair: Any) -> None:
    """Replay the log of a pair, and compare after each group."""
    follower = Follower()
    venue = Venue(pair.engine.genesis)
    for index, group in pair.engine.log:
        venue.apply(index, group)
        follower.follow(venue.events)
        assert follower.holdings() == holdings_of(venue), index
    check_entries(follower.accounting)


def check_entries(accounting: Accounting) -> None:
    """Check that statement entries add up to the cash, and that no cost is without shares."""
    cash: dict[int, int] = {}
    for account, *_, amount, after, _yes, _no, _yes_cost, _no_cost, _profit in accounting.entries:
        cash[account] = cash.get(account, 0) + amount
        assert cash[account] == after
    for position in accounting.positions.values():
        assert position.yes > 0 or position.yes_cost == 0
        assert position.no > 0 or position.no_cost == 0
    in_all = sum(one.cash - one.deposited for one in accounting.balances.values())
    costs = sum(one.yes_cost + one.no_cost for one in accounting.positions.values())
    assert sum(one.profit for one in accounting.positions.values()) == in_all + costs


@settings(max_examples=FEW)
@given(setting=settings_of_flows, steps=flows, ending=endings)
def test_holdings_derived_from_events_match_the_engine_after_every_log_entry(
    setting: Setting, steps: list[Step], ending: list[Step]
) -> None:
    flow = setting.start()
    for _ in flow.run([*steps, *ending]):
        pass
    check(flow.pair)


@settings(max_examples=FEW)
@given(setting=settings_of_flows, seed=st.integers(0, 2**32), ending=endings)
def test_holdings_derived_from_events_match_the_engine_with_a_vault(
    setting: Setting, seed: int, ending: list[Step]
) -> None:
    flow = setting.start(BoundPair(setting.genesis(), 60, 1_000_000))
    for _ in flow.run([*dense_steps(seed, 100), *ending]):
        pass
    check(flow.pair)


def test_statement_entry_types_are_numbered_1_to_12() -> None:
    """These numbers are stored in the database."""
    assert [int(kind) for kind in EntryType] == list(range(1, 13))
