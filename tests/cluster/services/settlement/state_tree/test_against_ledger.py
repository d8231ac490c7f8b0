"""With batches of the real engine, the published data gives exactly the ledger's state."""

from collections import Counter
from random import Random
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.payload import (
    MarketMoved,
    Payload,
    Payout,
    PoolBegun,
    PoolMoved,
    read,
)
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, RETURNED, RefusedError
from quorumbook.cluster.services.settlement.state_tree.encoding import decode, encode
from quorumbook.cluster.services.settlement.state_tree.netting import Netting
from quorumbook.cluster.services.settlement.state_tree.solvency import check_solvency
from quorumbook.cluster.services.settlement.state_tree.tree import rebuild
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.settlement.state_tree.reference import root_of
from tests.support.commands import basic as c
from tests.support.commands.accounts import WithdrawRequest
from tests.support.commands.lifecycle import Convert, EventResolve
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import address_of, genesis, key_of
from tests.support.settlement.publisher import Publisher

EVENT = (1, 2, 3)
MARKETS = (*EVENT, 4, 5, 6)


class Exchange(BoundVenue):
    """The engine with an exclusive event and three single markets, and random users."""

    def __init__(self, seed: int) -> None:
        self.random, self.publisher = Random(seed), Publisher()
        self.payloads: list[Payload] = []
        self.credited: Counter[int] = Counter()
        self.roots: list[bytes] = []
        self.accounts, self.orders = 1, 0
        super().__init__(genesis(0, NEWEST_RULES, challenge_seconds=0))
        self.execute(c.Configure(Limit.BATCH_SECONDS, 4))
        self.execute(c.AccountOpen(address_of(1), key_of(1)))
        self.bind(address_of(1), version=2)
        for _ in range(3):
            self.add_account()
        self.apply_commands([c.EventCreate(exclusive=1), c.EventCreate(b"another")])
        self.apply_commands(c.MarketCreate(1 if m in EVENT else 2, 1, 30, 10) for m in MARKETS)
        self.apply_commands(c.MarketOpen(market) for market in MARKETS)

    def add_account(self) -> None:
        self.accounts += 1
        self.execute(c.AccountOpen(address_of(self.accounts), key_of(self.accounts)))
        self.deposit(address_of(self.accounts), 10**8)

    def act(self, steps: int) -> None:
        """Trade, convert, withdraw and deposit. The engine may reject some of it."""
        random, vault = self.random, self.vault
        assert vault is not None
        for _ in range(steps):
            one, other = random.sample(range(2, self.accounts + 1), 2)
            chance, lots = random.random(), random.randint(1, 300)
            if chance < 0.6:
                self.trade(random.choice(MARKETS), one, other, lots)
            elif chance < 0.7:
                self.trade(1, one, other, lots)
                self.try_execute(Convert(other, 1, lots, (0,)))
            elif chance < 0.8:
                self.try_execute(WithdrawRequest(one, 10**6 + lots))
            elif chance < 0.87 and vault.queued:
                self.report_entry(vault.return_withdrawal(0))
            elif chance < 0.95:
                self.deposit(address_of(one), lots)
            else:
                self.add_account()

    def trade(self, market: int, yes: int, no: int, lots: int) -> None:
        price = self.random.randint(1, 9_999)
        self.orders += 1
        self.apply_commands(
            [
                c.Place(yes, market, Intent.BUY_YES, price, lots, self.orders),
                c.Place(no, market, Intent.BUY_NO, 10_000 - price, lots, self.orders),
            ]
        )

    def resolve(self, market: int, price: int) -> None:
        self.execute(c.MarketClose(market))
        self.execute(c.MarketResolve(market, price))

    def settle(self, sequence: int) -> None:
        """Net the engine's batch. On average, every second one ends a published batch."""
        super().settle(sequence)
        state: Any = self.venue.state
        batch, publisher = state.vault.batches[sequence], self.publisher
        assert self.vault is not None
        for entry in self.vault.inbox[publisher.ledger.inbox_count : batch.inbox_cursor]:
            amount = int.from_bytes(entry.value, "big")
            publisher.enter(entry.account, amount, entry.kind)
            self.credited[entry.account] += amount if entry.kind in {DEPOSITED, RETURNED} else 0
        self.payloads.append(read(batch.payload.payload))
        publisher.netting.apply_payload(self.payloads[-1])
        if self.random.random() < 0.5:
            self.publish_and_check()

    def publish_and_check(self) -> None:
        ledger, tree = self.publisher.ledger, self.publisher.tree
        root = self.publisher.publish()
        self.roots.append(root)
        assert root == root_of(ledger, self.credited)
        assert rebuild([encode(tree.state.whole())], root).state.accounts == tree.state.accounts
        withdrawn = sum(amount for one in self.payloads for _, amount in one.withdrawals)
        owed = check_solvency(tree.state, self.credited, withdrawn)
        assert owed == (ledger.totals.cash, ledger.totals.locked)
        proofs = [proof for one in tree.state.accounts for proof in tree.prove_account(one)]
        proofs += map(tree.prove_pool, tree.state.pools)
        assert all(proof.is_valid(root) for proof in proofs)
        if self.random.random() < 0.3:  # A settler that restarts goes on from its saved credits.
            self.publisher.netting = Netting(ledger, self.publisher.netting.credited)


@pytest.mark.parametrize("seed", range(5))
def test_every_batch_of_the_engine_gives_the_root_and_totals_of_the_ledger(seed: int) -> None:
    exchange = Exchange(seed)
    exchange.act(40)
    exchange.resolve(4, 3_333)
    exchange.resolve(2, 0)
    exchange.act(20)
    exchange.apply_commands([c.MarketClose(1), c.MarketClose(3)])
    exchange.execute(EventResolve(1, 3))
    exchange.trade(6, 2, 3, 7)
    exchange.flush()
    exchange.publish_and_check()

    batches, state = exchange.publisher.batches, exchange.publisher.tree.state
    for count in (1, len(batches) // 2, len(batches)):
        assert rebuild(batches[:count], exchange.roots[count - 1]).state.sequence == count
    assert all(encode(decode(chunks)) == chunks for chunks in batches)
    assert 6 in state.pools
    assert not {1, 2, 3, 4} & (state.pool_of.keys() | state.prices.keys() | state.holders.keys())
    assert any(pool.sets for one in exchange.payloads for pool in one.moved)
    assert any(one.payouts for one in exchange.payloads)
    assert any(one.withdrawals for one in exchange.payloads)


def test_deposit_into_a_known_account_leaves_the_root_unchanged() -> None:
    publisher = Publisher()
    publisher.enter(2, 500)
    root = publisher.publish()
    publisher.enter(2, 700)

    assert publisher.publish() == root


def test_postponing_the_date_of_a_collateral_pool_changes_the_state_root() -> None:
    publisher = Publisher()
    publisher.netting.apply_payload(Payload(begun=(PoolBegun(1_000, (7,)),)))
    before = publisher.publish()
    publisher.netting.apply_payload(Payload(dates=((7, 2_000),)))

    assert before != publisher.publish() == root_of(publisher.ledger, {})


def test_pool_that_begins_and_ends_in_one_batch_is_never_published() -> None:
    publisher = Publisher()
    root = publisher.publish()
    publisher.netting.apply_payload(Payload(begun=(PoolBegun(1_000, (7,)),), prices=((7, 0),)))

    assert publisher.publish() == root


def test_payload_that_the_ledger_refuses_is_not_published() -> None:
    publisher = Publisher()
    root = publisher.publish()

    with pytest.raises(RefusedError, match="NotConserved"):
        publisher.netting.apply_payload(Payload(begun=(PoolBegun(1, (7,)),), cash=((1, 5),)))

    assert publisher.publish() == root


def test_pool_stays_in_the_tree_until_its_last_position_is_paid() -> None:
    # The last position has lost, so the pool is empty one batch before it leaves.
    publisher, credited = Publisher(), {2: 10**6, 3: 10**6}
    for account, amount in credited.items():
        publisher.enter(account, amount)
    moved = (PoolMoved(7, 0, (MarketMoved(7, ((2, 10), (3, -10))),)),)
    for payload, pools in (
        (Payload((PoolBegun(1_000, (7,)),), moved, cash=((2, -60_000), (3, -40_000))), [7]),
        (Payload(prices=((7, 10_000),)), [7]),
        (Payload(payouts=(Payout(7, (2,)),)), [7]),
        (Payload(payouts=(Payout(7, (3,)),)), []),
    ):
        publisher.netting.apply_payload(payload)

        assert publisher.publish() == root_of(publisher.ledger, credited)
        assert list(publisher.tree.state.pools) == pools
        assert sum(check_solvency(publisher.tree.state, credited, 0)) == 2 * 10**6
    assert publisher.ledger.pools.markets == {}
