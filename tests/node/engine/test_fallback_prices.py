"""Since rules 9, pieces for revision 3 of the vault have what it pays for open markets."""

from itertools import count
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain import vault_records
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import AUGMENTED, EXCLUSIVE, INDEPENDENT, Intent, SelfTrade
from quorumbook.node.engine.records.fallback import MOST_LOTS, NO_FALLBACK, Fallback
from quorumbook.node.engine.settlement.fallback_prices import PERIOD_NS, STEP, divide
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.accounts import SubaccountOpen, Transfer
from tests.support.commands.rules import RulesSet
from tests.support.commands.vault import BatchSign, VaultSeen
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, genesis, key_of

BOUND = 1_000
"""What the manual promises: 0.10 USDC."""
CHALLENGE_SECONDS = 600
HONEST, OTHERS, WASHERS = (1, 2), (1, 3), (4, 5)
ORDER_IDS = count(1)


class Exchange(BoundVenue):
    """Five owners, and one event whose named markets are open."""

    def __init__(
        self,
        named: int = 1,
        kind: int = INDEPENDENT,
        unnamed: int = 0,
        *,
        rules: int = NEWEST_RULES,
        revision: int = 3,
    ) -> None:
        super().__init__(genesis(0, rules, challenge_seconds=CHALLENGE_SECONDS), step_ns=10**6)
        owners = range(1, 6)
        self.apply_commands(c.AccountOpen(address_of(owner), key_of(owner)) for owner in owners)
        self.bind(address_of(1), 3, revision)
        for owner in owners:
            self.deposit(address_of(owner), 10**12)
        self.execute(c.EventCreate(exclusive=kind))
        self.apply_commands([c.MarketCreate(1)] * named + [c.MarketCreate(1, name=b"")] * unnamed)
        self.apply_commands(c.MarketOpen(market) for market in range(1, named + 1))

    def trade(self, pair: tuple[int, int], price: int, lots: int = 1_000, market: int = 1) -> None:
        """Let the first of two owners buy YES from the second."""
        yes = c.Place(pair[0], market, Intent.BUY_YES, price, lots, next(ORDER_IDS))
        no = c.Place(pair[1], market, Intent.BUY_NO, 10_000 - price, lots, next(ORDER_IDS))
        assert len(self.apply_commands([yes, no]).fills) == 1

    def wait(self, nanoseconds: int = PERIOD_NS) -> None:
        self.apply_group(c.group([], self.venue.stamp_ns + nanoseconds))

    def published(self) -> dict[int, int]:
        """Let the next batch settle, and return the fallback prices that the vault has then."""
        assert self.vault is not None
        for session in self.replicas[:2]:
            self.execute(VaultSeen(*[self.vault.sequence] * 3), session)
        self.wait(60 * SECOND_NS)
        return dict(self.vault.fallbacks)

    def paid(self) -> list[int]:
        """Return what a frozen vault would pay for each open outcome of the exclusive event."""
        prices, state = self.published(), self.venue.state
        markets = [market for market in state.markets if market and not market.is_settled]
        return divide(10_000, [prices.get(market.number, NO_FALLBACK) for market in markets])


def established(*prices: int, untraded: int = 0, rules: int = NEWEST_RULES) -> Exchange:
    """Return an exchange whose markets have traded at these prices in an earlier period."""
    markets = len(prices) + untraded
    exchange = Exchange(markets, EXCLUSIVE if markets > 1 else INDEPENDENT, rules=rules)
    for market, price in enumerate(prices, 1):
        exchange.trade(HONEST, price, market=market)
    exchange.wait()
    return exchange


def test_first_period_has_the_average_by_volume() -> None:
    exchange = Exchange()
    exchange.trade(WASHERS, 100, 1)
    exchange.trade(HONEST, 9_800, 9_699)

    assert exchange.published() == {1: 9_799}


def test_average_follows_honest_trades_by_one_step_in_each_period() -> None:
    exchange, seen = established(5_000), []
    for pair in (OTHERS, HONEST, OTHERS, HONEST):
        exchange.trade(pair, 6_000)
        seen.append(exchange.published()[1])
        exchange.wait()

    assert seen == [5_300, 5_600, 5_900, 5_995]


def test_tiny_trades_and_those_of_one_owner_move_nothing() -> None:
    exchange = Exchange()
    exchange.trade(HONEST, 5_000, 10**7)
    exchange.wait()
    exchange.trade(WASHERS, 1, 1)
    subaccount = exchange.execute(SubaccountOpen(3)).result
    exchange.execute(Transfer(3, subaccount, 10**11, 1))
    allowed = SelfTrade.SAME_ACCOUNT_CANCEL_TAKER
    own_orders = [
        c.Place(3, 1, Intent.BUY_YES, 1, 10**6, next(ORDER_IDS)),
        c.PlaceWithTerms(subaccount, 1, Intent.BUY_NO, 9_999, 10**6, 1, self_trade=allowed),
    ]
    assert len(exchange.apply_commands(own_orders).fills) == 1

    assert exchange.published() == {1: 5_000}


def test_two_wallets_move_a_price_by_one_step_however_long_they_trade() -> None:
    exchange = established(9_800)
    for turn in range(48):
        exchange.trade(WASHERS if turn % 2 else (WASHERS[1], WASHERS[0]), 100, 10**6)
        exchange.published()
        exchange.wait()

    assert exchange.published() == {1: 9_800 - STEP}


def test_worst_burst_undoes_one_step_and_adds_two() -> None:
    exchange = established(5_000)
    exchange.trade(OTHERS, 9_000)
    before = exchange.published()[1]
    exchange.wait(PERIOD_NS - 120 * SECOND_NS)
    for _ in range(10):
        for pair in (WASHERS, (3, 4), (3, 5)):
            exchange.trade(pair, 1, 10**6)
        exchange.published()

    assert before - exchange.published()[1] == 3 * STEP <= BOUND


TRADES = st.lists(
    st.tuples(st.integers(1, 5), st.integers(1, 9_999), st.sampled_from((1, 500, 10**6))),
    min_size=1,
    max_size=8,
)


@given(
    before=TRADES,
    attack=TRADES,
    is_burst=st.booleans(),
    untraded=st.integers(0, 2),
    is_proposed=st.booleans(),
)
def test_neither_a_burst_nor_two_wallets_move_an_established_outcome_beyond_the_bound(
    *, before: list[Any], attack: list[Any], is_burst: bool, untraded: int, is_proposed: bool
) -> None:
    exchange, markets = established(7_000, 2_000, 500, untraded=untraded), 3 + untraded
    for market, price, lots in before:
        exchange.trade(OTHERS, price, lots, 1 + market % 3)
    if is_proposed:  # The favourite has lost. Each long wait is an outage, so that never is final.
        exchange.apply_commands([c.MarketClose(1), life.Propose(1, 0)])
    start = exchange.paid()
    exchange.wait(PERIOD_NS - 300 * SECOND_NS)
    for turn, (market, price, lots) in enumerate(attack):
        pair = (3, 4 + turn % 2) if is_burst else WASHERS
        exchange.trade(pair, price, lots, max(1 + is_proposed, 1 + market % markets))
        exchange.wait(100 * SECOND_NS if is_burst else PERIOD_NS)
        assert all(
            abs(now - then) <= BOUND for now, then in zip(exchange.paid(), start, strict=True)
        )


def test_undisputed_proposal_comes_before_the_average() -> None:
    exchange = established(4_000)
    exchange.apply_commands([c.MarketClose(1), life.Propose(1, 10_000)])
    assert exchange.published() == {1: 10_000}

    exchange.execute(life.Dispute(1))
    assert exchange.published() == {1: 4_000}


def test_other_outcomes_make_room_for_a_proposal_until_it_is_disputed() -> None:
    exchange = established(6_000, 3_000, untraded=1)
    exchange.apply_commands([*map(c.MarketClose, (1, 2, 3)), life.Propose(2, 10_000)])
    assert exchange.paid() == [0, 10_000, 0]

    exchange.execute(life.Propose(2, 7_000))
    assert exchange.paid() == [2_572, 7_000, 428]

    exchange.execute(life.Dispute(2))
    assert exchange.published() == {1: 6_000, 2: 3_000, 3: 1_000}


def test_unnamed_and_untraded_outcomes_take_nothing_from_the_others() -> None:
    exchange = Exchange(3, AUGMENTED, unnamed=2)
    exchange.trade(HONEST, 1_000)
    assert exchange.paid() == [1_000, 4_500, 4_500, 0, 0]

    exchange.trade(HONEST, 9_000, market=2)
    exchange.execute(life.OutcomeName(4, b"a latecomer"))
    assert exchange.published() == {1: 1_000, 2: 9_000, 3: 0, 4: 0, 5: 0}
    assert exchange.paid() == [1_000, 9_000, 0, 0, 0]


def eliminate(exchange: Exchange, market: int) -> None:
    exchange.apply_commands([c.MarketClose(market), life.Propose(market, 0)])
    exchange.run_until(exchange.venue.stamp_ns + (CHALLENGE_SECONDS + 1) * SECOND_NS)


def test_untraded_outcome_inherits_nothing_from_a_favourite_that_has_lost() -> None:
    exchange = established(9_000, 500, 500, untraded=1)
    eliminate(exchange, 1)
    assert exchange.paid() == [5_000, 5_000, 0]

    exchange.trade(WASHERS, 10, market=4)
    assert exchange.paid()[2] <= 10


def test_dispute_brings_back_the_favourite_after_later_periods() -> None:
    exchange = established(9_600, 200, 200)
    exchange.apply_commands([c.MarketClose(1), life.Propose(1, 0)])
    for pair in (OTHERS, WASHERS):
        exchange.trade(pair, 5_000, 10**6, market=2)
        assert exchange.paid() == [0, 5_000, 5_000]
        exchange.wait()

    exchange.execute(life.Dispute(1))
    assert exchange.published() == {1: 9_600, 2: 200 + STEP, 3: 200}


@given(attack=TRADES, proposed=st.sampled_from((0, 3_000, 6_100, 9_900, 10_000)))
def test_two_wallets_stay_within_the_bound_during_a_proposal_that_is_disputed(
    attack: list[Any], proposed: int
) -> None:
    # Since rules 10, only a proposal of 0 leaves the rivals trading.
    exchange = established(6_000, 3_900, 100, untraded=1, rules=9 if proposed else NEWEST_RULES)
    start = exchange.paid()
    exchange.apply_commands([c.MarketClose(1), life.Propose(1, proposed)])
    for market, price, lots in attack:
        exchange.trade(WASHERS, price, lots, 2 + market % 3)
        exchange.wait()
    exchange.execute(life.Dispute(1))

    assert all(abs(now - then) <= BOUND for now, then in zip(exchange.paid(), start, strict=True))


@pytest.mark.parametrize("proposed", [9_900, 10_000])
def test_dust_trades_during_a_proposed_win_rewrite_no_price(proposed: int) -> None:
    exchange = established(6_000, 3_900, 100, rules=9)  # Since rules 10, the rivals are halted.
    exchange.trade(OTHERS, 6_000)
    exchange.apply_commands([c.MarketClose(1), life.Propose(1, proposed)])
    exchange.trade(WASHERS, 9_000, 10**4, market=3)
    exchange.wait()
    exchange.trade(WASHERS, 100, 1, market=3)
    exchange.execute(life.Dispute(1))

    assert exchange.paid() == [6_000, 3_900, 100]


@pytest.mark.parametrize("is_final", [False, True])
def test_outcomes_that_have_lost_before_the_first_trade_inflate_no_price(*, is_final: bool) -> None:
    exchange = Exchange(4, EXCLUSIVE)
    lose(exchange, 1, 2, is_final=is_final)
    exchange.trade(HONEST, 5_000, market=3)

    assert exchange.paid()[-2:] == [5_000, 5_000]


@pytest.mark.parametrize("is_final", [False, True])
def test_trades_after_a_loss_in_the_first_period_are_not_scaled_up(*, is_final: bool) -> None:
    exchange = Exchange(3, EXCLUSIVE)
    exchange.trade(HONEST, 9_000)
    exchange.trade(HONEST, 500, market=2)
    lose(exchange, 1, is_final=is_final)
    exchange.trade(HONEST, 5_000, 10**5, market=2)

    assert exchange.paid()[-2:] == [5_000, 5_000]
    assert exchange.restored().checkpoint() == exchange.checkpoint()


@pytest.mark.parametrize("is_final", [False, True])
def test_unnamed_outcomes_weigh_nothing_when_all_traded_ones_have_lost(*, is_final: bool) -> None:
    exchange = Exchange(3, AUGMENTED, unnamed=3)
    exchange.trade(HONEST, 9_000)
    exchange.trade(HONEST, 1_000, market=2)
    lose(exchange, 1, 2, is_final=is_final)

    assert exchange.paid()[-4:] == [10_000, 0, 0, 0]


def lose(exchange: Exchange, *markets: int, is_final: bool) -> None:
    """Propose that outcomes have lost, and let that become final or not."""
    for market in markets:
        if is_final:
            exchange.published()  # The model of the vault sees no batch during a challenge window.
            eliminate(exchange, market)
        else:
            exchange.apply_commands([c.MarketClose(market), life.Propose(market, 0)])


def test_eliminations_give_two_wallets_no_further_steps() -> None:
    exchange = established(6_000, 4_000, untraded=4)
    for market in (3, 4, 5, 6):
        exchange.trade(WASHERS, 1, 10**6)
        eliminate(exchange, market)

    assert 0 < 6_000 - exchange.paid()[0] <= STEP


def test_steps_are_not_scaled_up_when_the_favourite_has_lost() -> None:
    exchange = established(9_000, 500, 500)
    eliminate(exchange, 1)
    assert exchange.paid() == [5_000, 5_000]

    exchange.trade(OTHERS, 1, 10**6, market=2)
    assert 0 < 5_000 - exchange.paid()[0] <= STEP


@pytest.mark.parametrize(
    ("left", "prices", "paid"),
    [
        (8_000, [1_000, 3_000], [2_000, 6_000]),
        (10_000, [NO_FALLBACK, 7_200, 3_000, 0], [0, 7_059, 2_941, 0]),
        (10_000, [NO_FALLBACK, 1_000, NO_FALLBACK, 0], [4_500, 1_000, 4_500, 0]),
        (10_000, [0, 0, 0], [3_334, 3_333, 3_333]),
    ],
)
def test_engine_divides_as_the_contract_does(left: int, prices: list[int], paid: list[int]) -> None:
    """The examples are those of FallbackPricesV3.t.sol."""
    assert divide(left, prices) == paid


def test_sums_stay_within_64_bits_however_much_is_traded() -> None:
    fallback = Fallback(1)
    fallback.add_trade(9_999 * MOST_LOTS, MOST_LOTS)
    for _ in range(20_000):
        fallback.add_trade(9_999 * 10**10, 10**10)

    assert (fallback.average(), fallback.lots <= MOST_LOTS + 10**10) == (9_999, True)


@pytest.mark.parametrize(("rules", "revision"), [(8, 3), (NEWEST_RULES, 0), (NEWEST_RULES, 2)])
def test_older_rules_and_vaults_get_the_same_batches_as_before(rules: int, revision: int) -> None:
    def batches(exchange: Exchange) -> list[bytes]:
        exchange.trade(HONEST, 9_800)
        exchange.wait(60 * SECOND_NS)
        exchange.report()
        exchange.apply_commands([c.MarketClose(1), life.Propose(1, 0)])
        assert exchange.published() == {}
        vault: Any = exchange.venue.state.vault
        return [batch.payload.payload for batch in vault.batches.values()]

    assert batches(Exchange(rules=rules, revision=revision)) == batches(
        Exchange(rules=8, revision=0)
    )


def test_revision_is_learned_from_a_majority_after_a_switch_of_rules() -> None:
    exchange = Exchange(rules=8)
    exchange.trade(HONEST, 4_000)
    assert exchange.published() == {}
    exchange.execute(RulesSet(NEWEST_RULES))

    seen = []
    for session in exchange.replicas[:2]:
        exchange.execute(BatchSign(1, vault_version=3, vault_revision=3), session)
        assert exchange.restored().checkpoint() == exchange.checkpoint()
        exchange.trade(HONEST, 7_000)
        exchange.wait(60 * SECOND_NS)
        assert exchange.vault is not None
        seen.append(bool(exchange.venue.state.vault and exchange.venue.state.vault.has_fallbacks))

    assert seen == [False, True]
    assert exchange.published() == {1: 7_000}


def test_restored_venue_continues_with_the_same_prices() -> None:
    exchange = established(6_000, 3_000, untraded=1)
    for pair, market in ((OTHERS, 1), (WASHERS, 3), (HONEST, 2)):
        exchange.trade(pair, 5_000, market=market)
        twin = exchange.restored()
        group = c.group([], exchange.venue.stamp_ns + PERIOD_NS)
        assert twin.apply_group(group) == exchange.apply_group(group)
        assert twin.checkpoint() == exchange.checkpoint()
        exchange.published()


def test_snapshot_whose_fallback_price_has_no_pool_is_refused() -> None:
    exchange, pools = established(6_000), vault_records.POOL.to_bytes(2, "big")
    pages = [page for page in exchange.checkpoint().values.items() if page[0][:2] != pools]

    with pytest.raises(SnapshotError, match="in no pool"):
        restore(exchange.genesis, pages)
