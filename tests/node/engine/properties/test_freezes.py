"""Whenever the vault is frozen, its last batch has the prices and dates of the manual."""

from random import Random

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.engine.settlement.fallback_prices import divide
from tests.support.engine.frozen_story import DAY, OUTCOMES, SINGLES, UNTRADED, Story


@given(seed=st.integers(0, 1 << 32))
def test_every_moment_has_the_promised_prices_and_dates(seed: int) -> None:
    story = Story(Random(seed))
    vault = story.vault
    assert vault is not None
    for _ in range(50):
        story.go_on()
        paid = {market: vault.fallbacks.get(market) for market in SINGLES}
        if 4 in vault.pools:
            outcomes = [*OUTCOMES, UNTRADED]
            shares = divide(10_000, [vault.fallbacks[market] for market in outcomes])
            paid |= dict(zip(outcomes, shares, strict=True))
        for market, price in story.promises.prices.items():
            date = max(vault.pools[vault.pool_of[market]].resolve_by, story.seconds) + 30 * DAY
            assert (paid[market], date) == (price, story.promises.due(market, story.seconds))
            if market in OUTCOMES:  # As the long shots' shares fall, all prices are scaled up.
                assert OUTCOMES[market] - 5 <= price <= 1.7 * OUTCOMES[market]
    assert story.restored().checkpoint() == story.checkpoint()
