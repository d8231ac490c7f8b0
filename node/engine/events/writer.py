"""Writes all events, each with its header and its number in its stream.

In the engine, only this module knows how an event is laid out.
"""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands, since, vault_events
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.engine.records.account import Account, SubaccountLink
from quorumbook.node.engine.records.agent import Agent, Approval
from quorumbook.node.engine.records.fields import scope_of, subject_of, write_pair
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_group import OrderGroup
from quorumbook.node.engine.records.parlay import House, Parlay
from quorumbook.node.engine.records.replica_report import ReportedEntry
from quorumbook.node.engine.records.resolution import Resolution
from quorumbook.node.engine.records.restrictions import TradingLimits
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.treasury import Treasury
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_batch import Batch
from quorumbook.node.engine.records.withdrawal import Withdrawal, WithdrawalTerms


class EventWriter:
    """Appends events to one buffer, numbered within their log entry and their streams."""

    def __init__(self) -> None:
        """Start with an empty buffer before the first log entry."""
        self.out: Final[BytesWriter] = BytesWriter()
        self.log_index: i64 = 0
        self.stamp_ns: i64 = 0
        self.ordinal: i64 = 0
        self.venue_sequence: i64 = 0
        # Events of all accounts, and of all markets: the sums of their sequences, in no page.
        self.private_count: i64 = 0
        self.public_count: i64 = 0
        # Of the public events, those of parlays.
        self.parlay_count: i64 = 0

    def begin(self, log_index: i64, stamp_ns: i64) -> None:
        """Empty the buffer for the events of the entry at `log_index`."""
        self.out.truncate(0)
        self.log_index = log_index
        self.stamp_ns = stamp_ns
        self.ordinal = 0

    def _header(self, size: i64, kind: i64, stream: i64, sequence: i64) -> BytesWriter:
        out = self.out
        write_i64_le(out, size | (kind << 32))
        write_i64_le(out, self.log_index)
        write_i64_le(out, self.ordinal | (stream << 32))
        write_i64_le(out, sequence)
        write_i64_le(out, self.stamp_ns)
        self.ordinal += 1
        return out

    def _private(self, size: i64, kind: i64, account: Account) -> BytesWriter:
        account.stream_sequence += 1
        self.private_count += 1
        return self._header(size, kind, account.number, account.stream_sequence)

    def _public(self, size: i64, kind: i64, market: Market) -> BytesWriter:
        market.stream_sequence += 1
        self.public_count += 1
        if market.number >= FIRST_PARLAY:
            self.parlay_count += 1
        return self._header(size, kind, market.number, market.stream_sequence)

    def _venue(self, size: i64, kind: i64) -> BytesWriter:
        self.venue_sequence += 1
        return self._header(size, kind, 0, self.venue_sequence)

    # An account's executions.

    def order_rested(self, order: Order) -> None:
        """Report that an order joined the book."""
        out = self._private(layout.RESTED_SIZE, layout.ORDER_RESTED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, order.price)
        write_i64_le(out, order.leaves)
        write_i64_le(out, i64(order.intent))

    def order_filled(
        self,
        order: Order,
        price: i64,
        lots: i64,
        fill_id: i64,
        fee: i64,
        liquidity: i64,
        rules: i64,
    ) -> None:
        """Report a fill at YES `price` to the order's owner, in the terms of its order."""
        out = self._private(layout.FILLED_SIZE, layout.ORDER_FILLED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, order.own_price(price))
        write_i64_le(out, lots)
        write_i64_le(out, order.leaves)
        write_i64_le(out, fill_id)
        write_i64_le(out, fee)
        limit: i64 = 0
        if rules >= since.FILLS_NAME_THE_LIMIT:  # mypyc would box a conditional expression.
            limit = order.price
        write_pair(out, i64(order.intent) | limit << 16, liquidity)

    def order_reduced(self, order: Order, lots: i64) -> None:
        """Report that `lots` of an order were cancelled on request."""
        out = self._private(layout.REDUCED_SIZE, layout.ORDER_REDUCED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_i64_le(out, order.position.market.number)
        write_i64_le(out, lots)
        write_i64_le(out, order.leaves)

    def order_amended(self, order: Order, keeps_place: bool) -> None:
        """Report an order's new terms.

        An order that lost its time priority may fill next, and then rest.
        """
        out = self._private(layout.AMENDED_SIZE, layout.ORDER_AMENDED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, order.price)
        write_i64_le(out, order.lots)
        write_i64_le(out, order.leaves)
        write_i64_le(out, 1 if keeps_place else 0)

    def order_closed(self, order: Order, leaves: i64, reason: i64) -> None:
        """Report that an order ended with `leaves` unfilled."""
        out = self._private(layout.CLOSED_SIZE, layout.ORDER_CLOSED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, reason)
        write_i64_le(out, leaves)

    def order_delayed(self, order: Order, until_ns: i64) -> None:
        """Report that an order waits for its market's taker delay."""
        out = self._private(layout.DELAYED_SIZE, layout.ORDER_DELAYED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, order.price)
        write_i64_le(out, order.lots)
        write_i64_le(out, until_ns)
        write_i64_le(out, i64(order.intent) | (i64(order.time_in_force) << 16))

    def delay_ended(self, order: Order, reason: i64, filled: i64) -> None:
        """Report what an order did after its wait."""
        out = self._private(layout.DELAY_ENDED_SIZE, layout.DELAY_ENDED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, reason)
        write_i64_le(out, filled)
        write_i64_le(out, order.leaves)

    def deposited(self, account: Account, amount: i64, treasury: Treasury) -> None:
        """Report a credited deposit."""
        out = self._private(layout.DEPOSITED_SIZE, layout.DEPOSITED, account)
        write_i64_le(out, amount)
        write_i64_le(out, account.cash_free)
        write_i64_le(out, treasury.deposit_cursor)

    def sets_changed(self, account: Account, market: Market, lots: i64) -> None:
        """Report complete sets that were split (lots > 0) or merged on request (lots < 0)."""
        out = self._private(layout.SETS_CHANGED_SIZE, layout.SETS_CHANGED, account)
        write_i64_le(out, market.number)
        write_i64_le(out, lots)
        write_i64_le(out, account.cash_free)

    def redeemed(self, account: Account, market: Market, yes: i64, no: i64, amount: i64) -> None:
        """Report the payout of a resolved position."""
        out = self._private(layout.REDEEMED_SIZE, layout.REDEEMED, account)
        write_pair(out, market.number, market.price)
        write_i64_le(out, yes)
        write_i64_le(out, no)
        write_i64_le(out, amount)

    def rebate_received(self, order: Order, fill_id: i64, amount: i64) -> None:
        """Report to a maker its share of the taker's fee."""
        out = self._private(layout.FEE_RECEIVED_SIZE, layout.FEE_RECEIVED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_i64_le(out, order.position.market.number)
        write_i64_le(out, fill_id)
        write_i64_le(out, amount)

    def fees_received(self, account: Account, market: i64, fill_id: i64, amount: i64) -> None:
        """Report fees to the fee account: of one fill, or (0) all that were collected before."""
        out = self._private(layout.FEE_RECEIVED_SIZE, layout.FEE_RECEIVED, account)
        write_i64_le(out, 0)
        write_i64_le(out, 0)
        write_i64_le(out, market)
        write_i64_le(out, fill_id)
        write_i64_le(out, amount)

    def order_group_changed(self, group: OrderGroup) -> None:
        """Report an order group's state and the lots that it has filled within its window."""
        out = self._private(layout.ORDER_GROUP_SIZE, layout.ORDER_GROUP_CHANGED, group.account)
        write_pair(out, group.number, group.state)
        write_i64_le(out, group.limit)
        write_i64_le(out, group.fills.total(self.stamp_ns))

    def transferred(self, account: Account, peer: i64, amount: i64, transfer: i64) -> None:
        """Report cash that came from (amount > 0) or went to another account of the owner."""
        out = self._private(layout.TRANSFERRED_SIZE, layout.TRANSFERRED, account)
        write_i64_le(out, peer)
        write_i64_le(out, amount)
        write_i64_le(out, account.cash_free)
        write_i64_le(out, transfer)

    def withdrawal(self, withdrawal: Withdrawal, state: i64) -> None:
        """Report the new state of a withdrawal."""
        account = withdrawal.account
        out = self._private(layout.WITHDRAWAL_SIZE, layout.WITHDRAWAL, account)
        write_i64_le(out, withdrawal.id)
        write_i64_le(out, withdrawal.amount)
        write_i64_le(out, account.cash_free)
        write_pair(out, state, withdrawal.fee)

    def converted(
        self, account: Account, event: Event, lots: i64, cash: i64, outcomes: bytes
    ) -> None:
        """Report that NO of the given outcomes became cash and YES of the others."""
        out = self._private(layout.CONVERTED_SIZE, layout.CONVERTED, account)
        write_i64_le(out, event.number)
        write_i64_le(out, lots)
        write_i64_le(out, cash)
        write_i64_le(out, account.cash_free)
        out.write(outcomes)

    def outcomes_left_out(self, account: Account, event: Event, outcomes: bytes) -> None:
        """Report which outcomes the conversion or merge in the next event does not change."""
        out = self._private(layout.OUTCOMES_LEFT_OUT_SIZE, layout.OUTCOMES_LEFT_OUT, account)
        write_pair(out, event.number, 0)
        out.write(outcomes)

    def outcomes_merged(self, account: Account, event: Event, lots: i64) -> None:
        """Report that YES of all outcomes became cash."""
        out = self._private(layout.OUTCOMES_MERGED_SIZE, layout.OUTCOMES_MERGED, account)
        write_i64_le(out, event.number)
        write_i64_le(out, lots)
        write_i64_le(out, account.cash_free)

    def parlay_changed(self, account: Account, parlay: Parlay) -> None:
        """Report a parlay to its bettor or its house."""
        parlay.encode(self._private(layout.PARLAY_CHANGED_SIZE, layout.PARLAY_CHANGED, account))

    def parlay_declined(self, order: Order, reason: i64, leg: i64) -> None:
        """Report why the house has declined a bid or a sale."""
        out = self._private(layout.PARLAY_DECLINED_SIZE, layout.PARLAY_DECLINED, order.account)
        write_i64_le(out, order.id)
        write_i64_le(out, order.client_order_id)
        write_pair(out, order.position.market.number, reason)
        write_i64_le(out, leg)

    def house_changed(self, account: Account, house: House) -> None:
        """Report to the house its terms."""
        out = self._private(layout.HOUSE_CHANGED_SIZE, layout.HOUSE_CHANGED, account)
        write_pair(out, house.schedule, house.most_open)

    def rate_changed(self, owner: Account, factor: i64) -> None:
        """Report to an owner its rate factor."""
        write_i64_le(self._private(layout.RATE_CHANGED_SIZE, layout.RATE_CHANGED, owner), factor)

    # A market's public feed.

    def fill(
        self, fill_id: i64, price: i64, kind: i64, lots: i64, maker: Order, taker: Order, side: i64
    ) -> None:
        """Publish a fill at YES `price`; `side` is the taker's."""
        out = self._public(layout.FILL_SIZE, layout.FILL, maker.position.market)
        write_i64_le(out, fill_id)
        write_pair(out, price, kind)
        write_i64_le(out, lots)
        write_i64_le(out, side)
        write_i64_le(out, maker.id)
        write_i64_le(out, taker.id)

    def depth(self, market: Market, price: i64, side: i64, lots: i64) -> None:
        """Publish the new total at a price level; 0 if the level is empty."""
        out = self._public(layout.DEPTH_SIZE, layout.DEPTH, market)
        write_pair(out, price, side)
        write_i64_le(out, lots)

    def market_state(self, market: Market) -> None:
        """Publish the market's state and resolution price."""
        out = self._public(layout.MARKET_STATE_SIZE, layout.MARKET_STATE, market)
        write_pair(out, market.state, market.price)

    def market_created(self, market: Market) -> None:
        """Publish a new market."""
        out = self._public(layout.MARKET_CREATED_SIZE, layout.MARKET_CREATED, market)
        write_pair(out, market.event.number, market.tick)
        schedule = market.rules.schedule
        write_pair(out, schedule.taker_bps, schedule.maker_bps)
        out.write(market.name)

    def schedule_changed(self, market: Market) -> None:
        """Publish the fees for orders that arrive from now on."""
        out = self._public(layout.SCHEDULE_CHANGED_SIZE, layout.SCHEDULE_CHANGED, market)
        schedule = market.rules.schedule
        write_pair(out, schedule.number, schedule.shape)
        write_pair(out, schedule.taker_bps, schedule.maker_bps)
        write_i64_le(out, schedule.rebate_bps)
        write_i64_le(out, schedule.cap)

    def grid_changed(self, market: Market) -> None:
        """Publish which prices and sizes orders may have."""
        out = self._public(layout.GRID_CHANGED_SIZE, layout.GRID_CHANGED, market)
        rules = market.rules
        write_pair(out, market.tick, rules.edge)
        write_i64_le(out, rules.edge_tick)
        write_i64_le(out, rules.min_lots)
        write_i64_le(out, rules.min_value)

    def market_paused(self, market: Market, price: i64, until_ns: i64) -> None:
        """Publish that the circuit breaker stopped a fill at YES `price`.

        The event has the time at which the market reopens.
        """
        out = self._public(layout.MARKET_PAUSED_SIZE, layout.MARKET_PAUSED, market)
        write_i64_le(out, price)
        write_i64_le(out, until_ns)

    def guards_changed(self, market: Market) -> None:
        """Publish how far orders and fills may be from the prices before them."""
        out = self._public(layout.GUARDS_CHANGED_SIZE, layout.GUARDS_CHANGED, market)
        rules = market.rules
        watch = market.price_window
        write_pair(out, 0 if watch is None else watch.reference, rules.band)
        write_i64_le(out, rules.move)
        write_i64_le(out, rules.window_ns)
        write_i64_le(out, rules.pause_ns)

    def taker_delay_changed(self, market: Market, delay_ns: i64) -> None:
        """Publish how long orders wait before they take."""
        out = self._public(layout.TAKER_DELAY_CHANGED_SIZE, layout.TAKER_DELAY_CHANGED, market)
        write_i64_le(out, delay_ns)

    def market_pause_set(self, market: Market, scope: i64, level: i64) -> None:
        """Publish the pause level of a market, or of its event."""
        out = self._public(layout.MARKET_PAUSE_SET_SIZE, layout.MARKET_PAUSE_SET, market)
        write_pair(out, scope, level)

    def market_stop_set(self, market: Market, reason: i64) -> None:
        """Publish why the market's own kill switch is active; 0 if it was lifted."""
        out = self._public(layout.MARKET_STOP_SET_SIZE, layout.MARKET_STOP_SET, market)
        write_i64_le(out, reason)

    def market_times_set(
        self, market: Market, opens_at: i64, closes_at: i64, starts_at: i64
    ) -> None:
        """Publish when the market opens and closes automatically, and when its game starts."""
        out = self._public(layout.MARKET_TIMES_SET_SIZE, layout.MARKET_TIMES_SET, market)
        write_i64_le(out, opens_at)
        write_i64_le(out, closes_at)
        write_i64_le(out, starts_at)

    def auction_scheduled(self, market: Market, begins_at: i64) -> None:
        """Publish when the market's auction starts; 0 if none is scheduled."""
        out = self._public(layout.AUCTION_SCHEDULED_SIZE, layout.AUCTION_SCHEDULED, market)
        write_i64_le(out, begins_at)

    def auction_priced(self, market: Market, price: i64, lots: i64, surplus: i64) -> None:
        """Publish the YES price at which an auction trades, with volume and imbalance."""
        out = self._public(layout.AUCTION_PRICED_SIZE, layout.AUCTION_PRICED, market)
        write_i64_le(out, price)
        write_i64_le(out, lots)
        write_i64_le(out, surplus)

    def outcome_named(self, market: Market) -> None:
        """Publish the name that a placeholder was given."""
        out = self._public(layout.OUTCOME_NAMED_SIZE, layout.OUTCOME_NAMED, market)
        out.write(market.name)

    def clarified(self, market: Market, about: i64, text_hash: bytes) -> None:
        """Publish the hash of a note about a market of the pool, or with 0 about the event."""
        out = self._public(layout.CLARIFIED_SIZE, layout.CLARIFIED, market)
        write_pair(out, about, 0)
        out.write(text_hash)

    def market_terms_set(
        self, market: Market, challenge_seconds: i64, quorum: i64, rules_hash: bytes
    ) -> None:
        """Publish a market's own challenge window, quorum and hash of its rules."""
        out = self._public(layout.MARKET_TERMS_SET_SIZE, layout.MARKET_TERMS_SET, market)
        write_pair(out, challenge_seconds & 0xFFFFFFFF, quorum)
        out.write(rules_hash)

    def market_archived(self, market: Market) -> None:
        """Publish the last event of a market."""
        self._public(layout.MARKET_ARCHIVED_SIZE, layout.MARKET_ARCHIVED, market)

    def resolution_proposed(self, market: Market, resolution: Resolution, final_at: i64) -> None:
        """Publish a proposed resolution, and when it becomes final if nobody disputes it."""
        size = layout.RESOLUTION_PROPOSED_SIZE
        out = self._public(size, layout.RESOLUTION_PROPOSED, market)
        write_pair(out, resolution.price, resolution.round)
        write_i64_le(out, final_at)
        out.write(resolution.evidence)

    def resolution_disputed(self, market: Market, key: i64, turn: i64, evidence: bytes) -> None:
        """Publish that a proposal was disputed and must be decided, in a new round."""
        size = layout.RESOLUTION_DISPUTED_SIZE
        out = self._public(size, layout.RESOLUTION_DISPUTED, market)
        write_pair(out, key, turn)
        out.write(evidence)

    def resolution_withdrawn(self, market: Market, key: i64, evidence: bytes) -> None:
        """Publish that a result is deleted."""
        size = layout.RESOLUTION_WITHDRAWN_SIZE
        out = self._public(size, layout.RESOLUTION_WITHDRAWN, market)
        write_pair(out, key, 0)
        out.write(evidence)

    def attested(
        self, market: Market, key: i64, turn: i64, price: i64, agreeing: i64, evidence: bytes
    ) -> None:
        """Publish a resolver's attestation, and how many resolvers agree with it now."""
        out = self._public(layout.ATTESTED_SIZE, layout.ATTESTED, market)
        write_pair(out, key, turn)
        write_pair(out, price, agreeing)
        out.write(evidence)

    # The venue's stream.

    def account_opened(self, account: Account) -> None:
        """Announce an account."""
        out = self._venue(layout.ACCOUNT_OPENED_SIZE, layout.ACCOUNT_OPENED)
        write_pair(out, account.number, account.mode)
        out.write(account.address)
        out.write(b"\x00\x00\x00\x00")

    def subaccount_opened(self, subaccount_link: SubaccountLink) -> None:
        """Announce whose the account is that was just opened."""
        out = self._venue(layout.SUBACCOUNT_OPENED_SIZE, layout.SUBACCOUNT_OPENED)
        write_pair(out, subaccount_link.account.number, subaccount_link.owner)
        write_i64_le(out, subaccount_link.ordinal)

    def stopped(self, kind: i64, number: i64, reason: i64, by: i64, reference: i64) -> None:
        """Announce who activated or lifted a kill switch, and why."""
        out = self._venue(layout.STOPPED_SIZE, kind)
        write_pair(out, scope_of(number), subject_of(number))
        write_pair(out, reason, by)
        write_i64_le(out, reference)

    def agent_changed(self, key: Key, agent: Agent) -> None:
        """Announce the new budget of an agent's key."""
        self._budget(self._venue(layout.AGENT_CHANGED_SIZE, layout.AGENT_CHANGED), key, agent)

    def approval_changed(self, approval: Approval) -> None:
        """Announce the new budget of an approval, or its end."""
        agent = approval.key.agent
        assert agent is not None
        out = self._venue(layout.APPROVAL_CHANGED_SIZE, layout.APPROVAL_CHANGED)
        self._budget(out, approval.key, agent)
        write_pair(out, approval.broker.number, approval.slot)

    def _budget(self, out: BytesWriter, key: Key, agent: Agent) -> None:
        write_pair(out, key.number, key.account)
        write_i64_le(out, agent.order_value)
        write_i64_le(out, agent.spend)
        write_i64_le(out, agent.exposure)
        write_i64_le(out, agent.expiry_ns)

    def bounds_changed(self, bounds: TradingLimits) -> None:
        """Announce the trading limits of an account or a market."""
        out = self._venue(layout.BOUNDS_CHANGED_SIZE, layout.BOUNDS_CHANGED)
        write_pair(out, subject_of(bounds.number), scope_of(bounds.number))
        write_i64_le(out, bounds.reduce_only)

    def event_created(self, event: Event) -> None:
        """Announce an event."""
        out = self._venue(layout.EVENT_CREATED_SIZE, layout.EVENT_CREATED)
        write_pair(out, event.number, event.kind)
        out.write(event.name)

    def key_changed(
        self, kind: i64, number: i64, role: i64, account: i64, public_key: bytes
    ) -> None:
        """Announce that a key was granted or revoked."""
        out = self._venue(layout.KEY_EVENT_SIZE, kind)
        write_pair(out, number, role)
        write_i64_le(out, account)
        out.write(public_key)

    def registration_answer(self, key: i64, code: i64, frame: bytes, offset: i64) -> None:
        """Report the result of a key registration, with all its fields."""
        kind: i64 = layout.KEY_REGISTERED if code == 0 else layout.REGISTRATION_REFUSED
        self._answer(kind, key, code, frame, offset)

    def approval_answer(self, key: i64, code: i64, frame: bytes, offset: i64) -> None:
        """Report the result of a wallet's approval."""
        self._answer(layout.APPROVAL_ANSWERED, key, code, frame, offset)

    def _answer(self, kind: i64, key: i64, code: i64, frame: bytes, offset: i64) -> None:
        out = self._venue(layout.REGISTRATION_SIZE, kind)
        write_pair(out, key, code)
        out.write(frame[offset + commands.REGISTER_OWNER : offset + commands.REGISTER_CHAIN_ID])

    def configured(self, limit: i64, value: i64) -> None:
        """Announce a changed limit."""
        out = self._venue(layout.CONFIGURED_SIZE, layout.CONFIGURED)
        write_i64_le(out, limit)
        write_i64_le(out, value)

    def withdrawal_terms_changed(self, terms: WithdrawalTerms) -> None:
        """Announce the terms of withdrawals."""
        terms.encode(
            self._venue(layout.WITHDRAWAL_TERMS_CHANGED_SIZE, layout.WITHDRAWAL_TERMS_CHANGED)
        )

    def late_limit_changed(self, amount: i64) -> None:
        """Announce the limit on late fills and cancels."""
        write_i64_le(self._venue(layout.LATE_LIMIT_CHANGED_SIZE, layout.LATE_LIMIT_CHANGED), amount)

    def rules_changed(self, version: i64) -> None:
        """Announce the rules that apply from the next log entry on."""
        out = self._venue(layout.RULES_CHANGED_SIZE, layout.RULES_CHANGED)
        write_i64_le(out, version)

    def protection_set(self, operators: i64, complete: i64) -> None:
        """Announce the quorum of operators, and whether the protection is complete."""
        out = self._venue(layout.PROTECTION_SET_SIZE, layout.PROTECTION_SET)
        write_pair(out, operators, complete)

    def signatures_required(self, since_index: i64) -> None:
        """Announce from which log entry on writes must be signed."""
        out = self._venue(layout.SIGNATURES_REQUIRED_SIZE, layout.SIGNATURES_REQUIRED)
        write_i64_le(out, since_index)

    def pause_set(self, scope: i64, subject: i64, level: i64) -> None:
        """Announce the pause level of one scope."""
        out = self._venue(layout.PAUSE_SET_SIZE, layout.PAUSE_SET)
        write_pair(out, scope, subject)
        write_i64_le(out, level)

    def session_answer(self, kind: i64, session: i64, code: i64, window: i64, nonce: bytes) -> None:
        """Answer a request to open a session. The nonce tells the gateway which client sent it."""
        out = self._venue(layout.SESSION_EVENT_SIZE, kind)
        write_pair(out, session, code)
        write_i64_le(out, window)
        out.write(nonce)

    def session_evicted(self, session: i64) -> None:
        """Announce that a session was closed.

        It made room for another one, or its key was deleted.
        """
        out = self._venue(layout.SESSION_EVICTED_SIZE, layout.SESSION_EVICTED)
        write_i64_le(out, session)

    def checkpoint_taken(self) -> None:
        """Announce that every node takes a snapshot at this index."""
        self._venue(layout.CHECKPOINT_TAKEN_SIZE, layout.CHECKPOINT_TAKEN)

    # Inbox entries, batches, and the shares of exiting owners.

    def shares_moved(self, account: Account, market: Market, peer: i64, yes: i64, no: i64) -> None:
        """Report shares that came from (above 0) or went to another account of an exiting owner."""
        out = self._private(vault_events.SHARES_MOVED_SIZE, vault_events.SHARES_MOVED, account)
        write_pair(out, market.number, peer)
        write_i64_le(out, yes)
        write_i64_le(out, no)

    def vault_bound(self, vault: Vault, account: i64) -> None:
        """Announce whose money this is from now on, and which account gets the fees."""
        out = self._venue(vault_events.VAULT_BOUND_SIZE, vault_events.VAULT_BOUND)
        write_i64_le(out, vault.chain_id)
        out.write(vault.address)
        out.write(b"\x00" * 4)
        write_i64_le(out, account)

    def inbox_consumed(self, entry: ReportedEntry, account: i64, code: Code) -> None:
        """Announce that an inbox entry was processed, and whether it had an effect."""
        out = self._venue(vault_events.INBOX_CONSUMED_SIZE, vault_events.INBOX_CONSUMED)
        write_i64_le(out, entry.index)
        write_pair(out, entry.kind, entry.vault_account)
        write_pair(out, account, code.value)

    def inbox_disputed(self, index: i64, key: i64, peer: i64) -> None:
        """Announce that two replicas report different entries.

        Peer 0 means that the entry cannot be processed.
        """
        out = self._venue(vault_events.INBOX_DISPUTED_SIZE, vault_events.INBOX_DISPUTED)
        write_i64_le(out, index)
        write_pair(out, key, peer)

    def batch_cut(self, batch: Batch) -> None:
        """Announce a batch, which covers everything before this event."""
        out = self._venue(vault_events.BATCH_CUT_SIZE, vault_events.BATCH_CUT)
        write_i64_le(out, batch.sequence)
        write_i64_le(out, batch.inbox_cursor)
        write_i64_le(out, batch.payload_size)

    def batch_disputed(self, sequence: i64, key: i64, peer: i64) -> None:
        """Announce that two replicas have signed different digests of a batch."""
        out = self._venue(vault_events.BATCH_DISPUTED_SIZE, vault_events.BATCH_DISPUTED)
        write_i64_le(out, sequence)
        write_pair(out, key, peer)

    def batches_settled(self, vault: Vault) -> None:
        """Announce which batches the chain has confirmed."""
        out = self._venue(vault_events.BATCHES_SETTLED_SIZE, vault_events.BATCHES_SETTLED)
        write_i64_le(out, vault.posted)
        write_i64_le(out, vault.safe)
        write_i64_le(out, vault.final)
