"""An exit must end although a delayed order locks cash, or anybody may freeze the vault."""

from typing import Any

import pytest

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import MAY_WAIT
from tests.node.engine.test_vault import VAULTS, bound, wait
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import address_of

SPENDS_ALL, LEAVES_CASH = 5_000, 6_000
"""The limits of an order that fills at 0.50."""


def exit_during_a_delay(price: int, version: int, rules: int = NEWEST_RULES) -> Any:
    """Return a venue in which several batches were sealed during the delay, and some after it."""
    venue = bound(20, rules=rules, version=version, batch_seconds=1, sweep_items_per_group=16)
    venue.execute(c.Place(2, 1, 3, 5_000, 100, 1))
    venue.execute(r.TakerDelaySet(1, 5 * 10**9))
    venue.execute(c.PlaceWithTerms(1, 1, 1, price, 100, 1, flags=MAY_WAIT))
    venue.report_entry(venue.vault.request_exit(address_of(1)))
    assert venue.vault.exits
    settle(venue)
    return venue


def settle(venue: Any) -> None:
    for _ in range(10):
        wait(venue, 2)
        venue.report()


@VAULTS
@pytest.mark.parametrize("price", [SPENDS_ALL, LEAVES_CASH])
def test_exit_ends_although_a_delayed_order_spends_cash_after_the_first_payment(
    price: int, version: int
) -> None:
    assert not exit_during_a_delay(price, version).vault.exits


@VAULTS
def test_payments_stop_when_the_exit_has_ended(version: int) -> None:
    venue = exit_during_a_delay(SPENDS_ALL, version)
    before = venue.venue.state.treasury.withdrawals, venue.venue.state.vault.sequence
    settle(venue)
    assert (venue.venue.state.treasury.withdrawals, venue.venue.state.vault.sequence) == before


def test_released_rules_still_leave_the_exit_open() -> None:
    """Their logs must replay to the same state."""
    assert exit_during_a_delay(SPENDS_ALL, 3, rules=7).vault.exits


@VAULTS
@pytest.mark.parametrize("switches", [(9,), (8, 9)])
def test_switch_to_rules_9_ends_an_exit_that_older_rules_have_left_open(
    version: int, switches: tuple[int, ...]
) -> None:
    venue = exit_during_a_delay(SPENDS_ALL, version, rules=7)
    for rules in switches:
        assert venue.vault.exits
        venue.execute(r.RulesSet(rules))
        settle(venue)
    assert not venue.vault.exits
