"""No batch needs more gas than the engine has estimated for it.

Hypothesis searches for the batch that comes closest to its estimate. Run it longer with
HYPOTHESIS_PROFILE=soak.
"""

from typing import Any, Final, Protocol

import pytest
from hypothesis import HealthCheck, given, settings, target
from hypothesis import strategies as st

from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.terms import AccountMode, Intent
from quorumbook.node.engine.settlement.gas_budget import FIXED_GAS, PAYMENT_GAS
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import OPERATOR_KEY, SECOND_NS, address_of, genesis
from tests.support.example_counts import FEWER
from tests.support.settlement.gas_meter import GasMeter

pytestmark = pytest.mark.integration

OWNERS: Final = range(1, 14)
"""Vault accounts. Four accounts share a storage word."""
OUTCOMES: Final = range(1, 7)
SINGLES: Final = range(7, 13)
CASH: Final = 10**9


class Meter(Protocol):
    """A second vault that settles the same batches."""

    def settle(self, payload: bytes) -> int:
        """Settle a batch; return the gas that it needs."""


class MeteredVenue(BoundVenue):
    """A venue under rules 2 whose batches also settle elsewhere, such as in the contract."""

    def __init__(self, meter: Meter) -> None:
        """Open the accounts that the contract has, and their markets."""
        self.needed: list[int] = []
        self._meter: Meter | None = None
        super().__init__(Genesis(bytes(16), 0, OPERATOR_KEY, genesis().limits, 2), step_ns=10**6)
        self.bind(address_of(OWNERS[0]), version=2)
        for number in OWNERS:
            self.deposit(address_of(number), CASH)
        self._meter = meter
        self.names = 0
        self.accounts = [one.account.number for one in self.state.vault.accounts[1:]]
        # A subaccount in hold mode can convert positions that the vault has never seen.
        self.execute(a.SubaccountOpen(self.accounts[4], AccountMode.HOLD))
        self.holder = len(self.state.accounts) - 1
        self.execute(a.Transfer(self.accounts[4], self.holder, CASH // 2, 1))
        self.execute(c.EventCreate(exclusive=1))
        self.apply_commands(c.MarketCreate(1) for _ in OUTCOMES)
        for number in range(len(SINGLES)):
            self.execute(c.EventCreate())
            self.execute(c.MarketCreate(2 + number))
        self.apply_commands(c.MarketOpen(market) for market in (*OUTCOMES, *SINGLES))

    @property
    def state(self) -> Any:
        """The engine's state."""
        return self.venue.state

    def settle(self, sequence: int) -> None:
        """Have both vaults settle a batch, and note what the contract needed."""
        super().settle(sequence)
        if self._meter is not None:
            batch = self.state.vault.batches[sequence]
            self.needed.append(self._meter.settle(batch.payload.payload))

    def trade(self, market: int, buyer: int, seller: int) -> None:
        """Match a YES buyer with a NO buyer."""
        for who, intent in ((buyer, Intent.BUY_YES), (seller, Intent.BUY_NO)):
            self.names += 1
            self.try_execute(
                c.Place(self.accounts[who], market, intent, 5_000, 1 + who, self.names)
            )

    def convert(self, market: int) -> None:
        """Convert NO of one outcome of the event."""
        self.try_execute(c.Split(self.holder, market, 1))
        self.try_execute(life.Convert(self.holder, 1, 1, (market - 1,)))

    def resolve(self, market: int) -> None:
        """Close and resolve a market, or all markets of its exclusive event."""
        family = OUTCOMES if market in OUTCOMES else [market]
        self.apply_commands(c.MarketClose(one) for one in family)
        self.apply_records([])
        for one in sorted(family, key=lambda one: one == market):
            self.try_execute(c.MarketResolve(one, 10_000 if one == market else 0))

    def postpone(self, market: int) -> None:
        """Move a market's closing time later."""
        self.names += 1
        later = self.venue.stamp_ns + self.names * 1_000 * SECOND_NS
        self.try_execute(life.MarketTimes(market, closes_at_ns=later))

    def withdraw(self, who: int) -> None:
        """Request a small withdrawal."""
        self.try_execute(a.WithdrawRequest(self.accounts[who], 1_000))

    def seal(self) -> float:
        """Advance time to seal a batch; return its gas as a fraction of the estimate."""
        while self.venue.work_pending:
            self.apply_records([])
        counted, before = self.state.vault.gas, len(self.needed)
        self.apply_group(c.group([], self.venue.stamp_ns + 61 * SECOND_NS))
        if len(self.needed) == before:
            return 0.0
        (needed,) = self.needed[before:]
        payload = read(self.state.vault.batches[self.state.vault.sequence].payload.payload)
        counted += FIXED_GAS_OF_TWO + PAYMENT_GAS * len(payload.withdrawals)
        assert needed <= counted, payload
        self.report()
        return float(needed / counted)


FIXED_GAS_OF_TWO: Final = FIXED_GAS - 30 * 7_200
"""The engine counts 32 signatures, and two sign here."""

markets = st.sampled_from((*OUTCOMES, *SINGLES))
people = st.integers(0, len(OWNERS) - 1)
steps = st.one_of(
    st.tuples(st.just("trade"), markets, people, people),
    st.tuples(st.just("trade"), markets, people, people),
    st.tuples(st.just("convert"), st.sampled_from(OUTCOMES)),
    st.tuples(st.just("resolve"), markets),
    st.tuples(st.just("postpone"), markets),
    st.tuples(st.just("withdraw"), people),
    st.just(("seal",)),
)


@pytest.fixture(scope="module")
def meter() -> GasMeter:
    """Return a vault whose accounts have money."""
    meter = GasMeter(address_of(OWNERS[0]))
    for number in OWNERS:
        meter.deposit(address_of(number), CASH)
    return meter


@settings(max_examples=max(5, FEWER // 5), suppress_health_check=list(HealthCheck), deadline=None)
@given(flow=st.lists(steps, min_size=5, max_size=40))
def test_no_batch_needs_more_gas_than_the_engine_estimates(
    meter: GasMeter, flow: list[Any]
) -> None:
    """The engine relies on the estimate to seal a batch before it is too large."""
    with meter.undone():
        venue = MeteredVenue(meter)
        shares = [0.0]
        for what, *subjects in (*flow, ("seal",)):
            share = getattr(venue, what)(*subjects)
            shares.append(share or 0.0)
        target(max(shares))
