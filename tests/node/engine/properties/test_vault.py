"""The vault accepts every batch, and its ledger then matches the venue's."""

from dataclasses import dataclass, replace
from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands.vault import InboxSeen
from tests.support.engine.vault_comparison import BoundPair
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, key_of
from tests.support.example_counts import FEWER
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.strategies import Setting, endings, flows, settings_of_flows
from tests.support.flows.strategies import Step as FlowStep
from tests.support.flows.values import MARKETS
from tests.support.reference_model.vault_contract import Entry

busy_flows = st.builds(dense_steps, st.integers(0, 2**32), st.integers(20, 120))
any_flows = st.one_of(busy_flows, flows)
seconds = st.sampled_from((1, 3, 10, 60, 3_600))
gas = st.sampled_from((1, 100_000, 300_000, 8_000_000, 20_000))
versions = st.sampled_from((1, 3))

# Each flow also runs the vault model, so these tests run half as many flows.


@settings(max_examples=FEWER)
@given(
    setting=settings_of_flows,
    period=seconds,
    most=gas,
    steps=any_flows,
    ending=endings,
    version=versions,
)
def test_vault_accepts_every_batch_and_does_not_change_trading(
    setting: Setting,
    period: int,
    most: int,
    steps: list[FlowStep],
    ending: list[FlowStep],
    *,
    version: int,
) -> None:
    flow = setting.start(BoundPair(setting.genesis(), period, most, version))
    for _ in flow.run(steps + ending):
        pass
    flow.pair.check()


@dataclass(frozen=True)
class Action:
    """An action of an owner, the guardian or a replica. `who` and `size` are its arguments."""

    what: str
    who: int
    size: int


actions = st.lists(
    st.builds(
        Action,
        st.sampled_from(
            ("exit", "deposit", "key", "return", "redeem", "close", "resolve", "lie", "family") * 2
            + ("order",) * 6
            + ("report", "wait", "wait", "restart")
        ),
        st.integers(1, 4),
        st.integers(1, 9),
    ),
    min_size=5,
    max_size=40,
)


class Chain:
    """Performs actions on the chain and the venue after a flow has run."""

    def __init__(self, venue: BoundVenue) -> None:
        """Continue with an existing venue."""
        self.venue = venue
        self.orders = 10**10

    def perform(self, one: Action) -> None:
        """Perform one action, if it is possible."""
        getattr(self, f"_{one.what}")(one.who, one.size)

    @property
    def _vault(self) -> Any:
        return self.venue.vault

    def _is_leaving(self, who: int) -> bool:
        return self._vault.owners.index(address_of(who)) + 1 in self._vault.exits

    def _exit(self, who: int, _: int) -> None:
        if not self._is_leaving(who):
            self.venue.report_entry(self._vault.request_exit(address_of(who)))

    def _deposit(self, who: int, size: int) -> None:
        if not self._is_leaving(who):
            self.venue.deposit(address_of(who), size * 100_000)

    def _key(self, who: int, size: int) -> None:
        key = key_of(who) if size == 1 else size.to_bytes(32, "big")
        self.venue.report_entry(self._vault.bind_key(address_of(who), key))

    def _return(self, _: int, size: int) -> None:
        if len(self._vault.queued) >= size:
            self.venue.report_entry(self._vault.return_withdrawal(size - 1))

    def _redeem(self, who: int, _: int) -> None:
        """Somebody redeems a position on the chain; the venue's batch will find it paid."""
        for market in sorted(self._vault.prices):
            account = self._vault.owners.index(address_of(who)) + 1
            if self._vault.balances[market][account]:
                self._vault.redeem(account, market)

    def _close(self, _: int, size: int) -> None:
        self.venue.try_execute(c.MarketClose(size % MARKETS + 1))

    def _resolve(self, _: int, size: int) -> None:
        self.venue.try_execute(c.MarketResolve(size % MARKETS + 1, (0, 0, 10_000, 3_333)[size % 4]))

    def _lie(self, _: int, size: int) -> None:
        """Report a wrong next inbox entry from one replica."""
        last: Entry = self._vault.inbox[-1]
        lie = last._replace(number=last.number + 1, value=size.to_bytes(32, "big"))
        self.venue.execute(InboxSeen(*lie), self.venue.replicas[2])

    def _order(self, who: int, size: int) -> None:
        self.orders += 1
        order = (who, size % MARKETS + 1, (1, 3)[size % 2], 4_900 + 50 * size, size, self.orders)
        self.venue.try_execute(c.Place(*order))

    def _family(self, who: int, size: int) -> None:
        """Let an owner trade in two accounts, perhaps with itself."""
        self.orders += 1
        account = self.venue.try_execute(a.SubaccountOpen(who, size % 2 + 1))[0].result
        self.venue.try_execute(a.Transfer(who, account, 200_000, self.orders))
        for one, intent in ((who, 3 if size % 2 else 1), (account, 1 if size % 2 else 3)):
            self.orders += 1
            self.venue.try_execute(
                c.Place(one, size % MARKETS + 1, intent, 5_000, size, self.orders)
            )

    def _report(self, _: int, size: int) -> None:
        self.venue.report(max(self._vault.sequence - size + 1, 0))

    def _wait(self, _: int, size: int) -> None:
        stamp = self.venue.venue.stamp_ns + size * 2 * SECOND_NS
        self.venue.apply_group(c.group([], stamp, shard=self.venue.genesis.shard))

    def _restart(self, _: int, __: int) -> None:
        """Go on with a venue that was restored from a snapshot, which must be the same."""
        twin = self.venue.restored()
        assert twin.checkpoint() == self.venue.checkpoint()
        self.venue.venue = twin.venue


@settings(max_examples=FEWER)
@given(setting=settings_of_flows, most=gas, steps=busy_flows, then=actions, version=versions)
def test_ledgers_agree_and_exits_are_paid_after_any_chain_activity(
    setting: Setting, most: int, steps: list[FlowStep], then: list[Action], version: int
) -> None:
    """Exits, wrong reports, returned payments, redemptions and restarts happen during payouts."""
    setting = replace(setting, challenge_seconds=0, called=0, guards=None)
    flow = setting.start(BoundPair(setting.genesis(), 3, most, version))
    for _ in flow.run(steps):
        pass
    engine = flow.pair.engine
    assert isinstance(engine, BoundVenue)
    engine.execute(c.Configure(0, 16))
    chain = Chain(engine)
    for one in then:
        chain.perform(one)
    engine.flush()
    assert engine.vault is not None
    assert engine.vault.exits == []
    assert not first_stale_page(engine.genesis, engine.log)
