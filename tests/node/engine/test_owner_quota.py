"""Operations of one owner that are expensive for the venue."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent
from tests.node.engine.test_vault import CASH, bound, wait
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import address_of

OUTCOMES = 200
"""A conversion takes two of an owner's sixteen tokens."""


def test_conversions_and_outcome_merges_are_rate_limited_with_a_vault() -> None:
    """Otherwise one trader could fill the queue of batches, which stops trading for everyone."""
    venue = bound(accounts=3, markets=OUTCOMES, exclusive=True)
    venue.step_ns = 1
    venue.execute(c.Place(1, 1, Intent.BUY_YES, 5_000, 20, 1))
    venue.execute(c.Place(2, 1, Intent.BUY_NO, 5_000, 20, 1))
    replies = [venue.try_execute(life.Convert(2, 1, 2, (0,)))[0] for _ in range(9)]
    assert [reply.code for reply in replies] == [Code.OK] * 8 + [Code.RATE_EXCEEDED]
    assert 0 < replies[-1].result <= 2 * 10**9
    wait(venue, 3)
    venue.execute(life.Convert(2, 1, 4, (0,)))
    venue.execute(c.Place(3, 1, Intent.BUY_NO, 5_000, 20, 1))
    venue.execute(c.Place(2, 1, Intent.BUY_YES, 5_000, 20, 2))
    assert venue.try_execute(life.MergeOutcomes(2, 1, 1))[0].code == Code.RATE_EXCEEDED
    wait(venue, 3)
    venue.execute(life.MergeOutcomes(2, 1, 1))


def test_exit_with_many_empty_positions_withdraws_all_cash() -> None:
    venue = bound(markets=40)
    for market in range(1, 41):
        venue.execute(c.Place(2, market, Intent.BUY_YES, 5_000, 1, market))
    venue.execute(c.CancelAll(2))
    venue.report_entry(venue.vault.request_exit(address_of(2)))
    venue.flush()
    assert venue.vault.queued == [(2, CASH)]
    assert venue.cash(2) == (0, 0)
