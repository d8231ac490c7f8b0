"""One valid command of every kind, so that no rule is compared only by its rejections."""

import pytest

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.node.domain.command_sizes import COMMAND_SIZES
from quorumbook.node.domain.commands import SESSION_OPEN, SIGNED
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    EventKind,
    Intent,
    PauseLevel,
    PauseScope,
    Role,
    Scope,
    TimeInForce,
)
from quorumbook.node.domain.vault_commands import VAULT_BIND, VAULT_SEEN
from tests.support.commands import accounts as a
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import parlays as bets
from tests.support.commands import rules as r
from tests.support.commands import staff
from tests.support.engine.comparison import Sender, VenuePair
from tests.support.engine.venue_driver import SECOND_NS, USDC, address_of, genesis

BOT, LAPTOP, RUTH = (name.ljust(32, b".") for name in (b"bot", b"laptop", b"ruth"))
SOON = 10**6 * SECOND_NS
OF_STAFF = (
    *(staff.StaffAppoint, staff.StaffLimitsSet, staff.MakerSet, staff.MakerFund, staff.MakerPause),
    *(
        staff.MarketsPropose,
        staff.EventClarify,
        staff.EventReopen,
        staff.EventTimes,
        staff.OutcomeAdd,
    ),
    *(staff.EventHalt, staff.ResultsWithdraw, staff.VoteEnd, staff.EventStep),
)


class Tour:
    """Sends commands to the engine and the reference model, and records the accepted kinds."""

    def __init__(self, rules: int = NEWEST_RULES) -> None:
        """Open an account that holds pairs, and one that nets them."""
        self.pair = VenuePair(genesis(rules_version=rules))
        self.accepted: set[int] = {SESSION_OPEN, c.AccountOpen.kind, c.Deposit.kind}
        self.alice = self.pair.open_account(AccountMode.HOLD, 10**9)
        self.bob = self.pair.open_account(AccountMode.NET, 10**9)

    def execute(self, *commands: c.Command, by: Sender | None = None) -> int:
        """Execute commands that must succeed. Return the last one's result."""
        result = 0
        for command in commands:
            reply = self.pair.try_execute(command, by)
            assert reply.code == 0, (command, reply)
            self.accepted.add(command.kind)
            result = reply.result
        return result

    def need_rules(self, rules: int) -> None:
        """Switch to these rules, unless the venue has them or newer ones."""
        if self.pair.model.rules < rules:
            self.execute(r.RulesSet(rules))

    def apply_leader_command(self, command: c.Command, key: int) -> None:
        """Apply a command that only the leader can log."""
        self.pair.apply_leader_command(command, key)
        self.accepted.add(command.kind)

    def trade(self) -> None:
        """Send every command for orders, order groups and complete sets."""
        self.execute(c.EventCreate(exclusive=EventKind.INDEPENDENT), c.MarketCreate(1, 100))
        self.execute(r.ScheduleAssign(1, self.execute(r.ScheduleCreate(100, 10))))
        self.execute(r.GridSet(1, 100), r.GuardsSet(1, 5_000, 3_000), r.FeeAccountName(1))
        self.execute(life.MarketTimes(1, closes_at_ns=SOON), c.MarketOpen(1))
        buy = (1, 1, Intent.BUY_YES)
        self.execute(
            c.Place(*buy, 4_000, 10, 1), c.PlaceWithTerms(*buy, 4_000, 10, 2), by=self.alice
        )
        self.need_rules(2)
        self.execute(
            c.PlaceWithTerms(*buy, 4_000, 10, 9, TimeInForce.POST_ONLY),
            o.AmendWithExpiry(1, 1, 0, 0, client_order_id=9, expiry_ns=SOON),
            c.Cancel(1, 1, client_order_id=1),
            c.Reduce(1, 1, 2, client_order_id=2),
            o.Amend(1, 1, 4_100, 6, client_order_id=2),
            o.Replace(1, 1, 4_200, 6, client_order_id=2, new_client_order_id=3),
            o.Quote(1, (o.Leg(1, Intent.BUY_NO, 4_000, 5, 4),)),
            o.OrderGroupSet(1, 1, 100),
            o.OrderGroupTrigger(1, 1),
            o.OrderGroupReset(1, 1),
            c.Split(1, 1, 20),
            c.Merge(1, 1, 5),
            c.CancelAll(1),
            by=self.alice,
        )

    def own(self) -> None:
        """Send every command for accounts, money and keys."""
        self.execute(
            a.SubaccountOpen(1),
            a.Transfer(1, 3, 1_000, 1),
            a.WithdrawRequest(1, USDC),
            a.WithdrawRequest(1, 2 * USDC),
            a.AgentSet(1, BOT),
            a.AgentRevoke(1, BOT),
            a.Stop(1, Scope.ACCOUNT, 1),
            by=self.alice,
        )
        self.execute(a.StopLift(1, Scope.ACCOUNT, 1), a.DeadlineSet(1, SOON), by=self.alice)
        self.execute(a.WithdrawConfirm(1), a.WithdrawReject(2), a.BoundsSet(Scope.ACCOUNT, 2))
        self.execute(c.KeyGrant(LAPTOP, Role.TRADER, 1), c.KeyRevoke(LAPTOP), c.Checkpoint())
        self.execute(c.Configure(Limit.RESUME_SECONDS, 1), life.Pause(PauseScope.VENUE))
        self.apply_leader_command(a.KeyRegister(address_of(2), b"phone".ljust(32, b"."), 1), 0)
        self.apply_leader_command(a.Resume(), 0)
        self.execute(life.Pause(PauseScope.ACCOUNT, 2, PauseLevel.POST_ONLY))
        self.execute(a.OnDisconnect(2, Scope.KEY), by=self.bob)
        sequence = self.pair.engine.next_sequence[self.bob.session]
        self.apply_leader_command(a.SessionGone(self.bob.session, sequence), self.bob.key)

    def end(self) -> None:
        """Resolve an exclusive event and several markets, with every resolution command."""
        self.execute(c.EventCreate(exclusive=EventKind.AUGMENTED), c.MarketCreate(2, 100))
        self.execute(c.MarketCreate(2, 100, name=b""), life.OutcomeName(3, b"snow"))
        self.execute(life.AuctionCall(2), c.MarketOpen(2), c.MarketOpen(3))
        self.execute(c.Split(1, 2, 5), by=self.alice)
        self.execute(life.Convert(1, 2, 3, (0,)), life.MergeOutcomes(1, 2, 2), by=self.alice)
        self.execute(c.MarketHalt(2), c.MarketClose(2), c.MarketClose(3), life.EventResolve(2, 3))
        self.pair.grant_resolver(RUTH)
        ruth = self.pair.sender(RUTH, 0)._replace(role=Role.RESOLVER)
        self.execute(c.Configure(Limit.CHALLENGE_SECONDS, 5), c.MarketClose(1), life.Propose(1, 0))
        self.execute(life.Dispute(1), by=ruth)
        self.execute(life.Attest(1, 0, RUTH, turn=1), by=ruth)
        self.pair.pass_time(10 * SECOND_NS)
        self.execute(life.Decide(1, 10_000))
        self.execute(c.Configure(Limit.CHALLENGE_SECONDS, 0), c.MarketCreate(1, 100))
        self.execute(c.MarketClose(4), c.MarketResolve(4, 0), c.MarketCreate(1, 100))
        self.execute(c.MarketClose(5), c.MarketVoid(5))
        self.need_rules(3)
        event = self.execute(life.EventCreateOnce(key=7), life.EventCreateOnce(key=7))
        market = self.execute(life.MarketCreateOnce(event), life.MarketCreateOnce(event))
        self.execute(life.MarketTerms(market, 60, 1))
        self.need_rules(4)
        self.execute(a.WithdrawalTermsSet(minimum=2_000, fee=100, per_day=1))
        self.need_rules(5)
        self.execute(r.TakerDelaySet(market, SECOND_NS))

    def bet(self) -> None:
        """Send every command of rules 7."""
        self.need_rules(7)
        self.execute(life.Pause(PauseScope.ACCOUNT, 2), a.RateSet(address_of(1), 5))
        self.execute(a.KeepAlive(1, 9 * SECOND_NS), by=self.alice)
        legs = ((self.pair.open_market(1), 5_000), (-self.pair.open_market(1), 5_000))
        house = self.execute(bets.HouseSet(address_of(2)))
        self.execute(a.Transfer(2, house, 10**8, 1))
        parlay = self.execute(bets.ParlayPlace(1, legs, 2_500, 400, 70))
        self.execute(bets.ParlayAccept(house, parlay, self.pair.model.parlays[parlay].order_id, 1))
        sale = self.execute(bets.ParlayCashOut(1, parlay, 2_000, 71))
        self.execute(bets.ParlayDecline(house, parlay, sale))

    def end_whole_event(self) -> None:
        """Send every command of rules 9."""
        self.need_rules(9)
        event = self.execute(c.EventCreate(exclusive=EventKind.INDEPENDENT))
        last = self.execute(c.MarketCreate(event, 100), c.MarketCreate(event, 100))
        self.execute(life.EventClose(event, last), life.EventPropose(event, last, 2, (1,)))


@pytest.mark.parametrize("rules", [1, NEWEST_RULES])
def test_engine_and_reference_model_accept_a_command_of_every_kind(rules: int) -> None:
    """Vault commands are left out because they have their own model.

    Approvals and the commands that came with staff have their own tests. Protection needs a vault.
    REDEEM is left out because payouts are never delayed here.
    """
    tour = Tour(rules)
    tour.trade()
    tour.own()
    tour.end()
    tour.bet()
    tour.end_whole_event()
    tour.pair.check()
    assert not first_stale_page(tour.pair.engine.genesis, tour.pair.engine.log)
    others = {c.Redeem.kind, r.Protect.kind, r.SignaturesRequire.kind, r.VotesWithdraw.kind}
    others |= {p.BrokerApprove.kind, p.ApprovalSet.kind, p.ApprovalEnd.kind, p.ApprovalTighten.kind}
    others |= {*range(VAULT_BIND, VAULT_SEEN + 1), SIGNED, r.LateLimitSet.kind}
    others |= {life.AttestWithTerms.kind}  # The model has no signatures.
    others |= {command.kind for command in OF_STAFF}
    others |= {r.RulesSet.kind} if rules == NEWEST_RULES else set()
    assert set(COMMAND_SIZES) - others == tour.accepted
