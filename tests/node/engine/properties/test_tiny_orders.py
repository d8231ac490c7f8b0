"""The limit on tiny orders under random commands, with sizes around the threshold."""

from collections import Counter
from random import Random

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands.accounts import SubaccountOpen, Transfer
from tests.support.engine.comparison import VenuePair
from tests.support.engine.venue_driver import genesis

LIMIT = 2
CASH = 10**9
SIZES = (1, 60, 99, 100, 130, 210, 1_000, 1_050)
PRICES = (100, 400, 4_900, 5_000, 5_100, 9_600, 9_900)


def draw(random: Random, pair: VenuePair, name: int) -> c.Command:
    """Return a new order, or a change of one that rests."""
    price, lots = random.choice(PRICES), random.choice(SIZES)
    resting = list(pair.model.orders.values())
    if not resting or random.random() < 0.5:
        intent = random.choice((Intent.BUY_YES, Intent.BUY_NO))
        return c.Place(random.randint(1, 3), 1, intent, price, lots, name)
    old = random.choice(resting)
    legs = (
        o.Leg(1, old.intent, old.price, lots, name, 0, old.client_order_id),
        o.Leg(1, old.intent, price, random.choice(SIZES), name + 1),
    )
    return random.choice(
        (
            c.Reduce(old.account, 0, order_id=old.order_id, lots=lots),
            o.Amend(old.account, 0, random.choice((0, price)), lots, old.order_id),
            o.Replace(old.account, 0, price, lots, old.order_id, 0, 0, name),
            o.Quote(old.account, legs),
        )
    )


@given(seed=st.integers(0, 2**32))
def test_no_owner_rests_more_tiny_orders_than_the_limit_also_after_a_snapshot(seed: int) -> None:
    random = Random(seed)
    pair = VenuePair(genesis(0, NEWEST_RULES, fills_per_order=10 * LIMIT))
    for _ in range(2):
        pair.open_account(AccountMode.NET, CASH)
    pair.execute(SubaccountOpen(1))
    pair.execute(Transfer(1, 3, CASH // 2, 1))
    pair.open_market(pair.execute(c.EventCreate()).result)
    run(random, pair, range(1, 40))
    restored, known = pair.engine.restored(), len(pair.engine.log)
    run(random, pair, range(40, 61))
    for entry in pair.engine.log[known:]:
        restored.venue.apply(*entry)
    assert restored.checkpoint() == pair.engine.checkpoint()


def run(random: Random, pair: VenuePair, steps: range) -> None:
    """Execute commands, and check the model and the limit after each."""
    for step in steps:
        pair.try_execute(draw(random, pair, 2 * step))
        pair.check()
        tiny = [one for one in pair.model.orders.values() if one.is_tiny]
        counts = Counter((one.account == 2, one.side) for one in tiny)
        assert max(counts.values(), default=0) <= LIMIT
