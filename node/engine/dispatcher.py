"""Finds the handler of each command, and checks the role of the key that sent it."""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import command_senders, rights, role_table, since, terms, vault_commands
from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.engine import venue_settings
from quorumbook.node.engine.accounts import (
    accounts,
    agents,
    approvals,
    cancel_on_disconnect,
    heartbeats,
    keys,
)
from quorumbook.node.engine.accounts.accounts import deposit, open_account
from quorumbook.node.engine.authority import (
    limited_commands,
    protection,
    result_votes,
    staff_limits,
    votes,
)
from quorumbook.node.engine.markets import (
    attestations,
    auction,
    complete_sets,
    creation,
    event_commands,
    known_results,
    lifecycle,
    maker_terms,
    market_terms,
    opening,
    outcome_conversion,
    outcomes,
    payouts,
    resolution,
    signatures,
    staff_powers,
    trading_hours,
    trading_rules,
)
from quorumbook.node.engine.markets.whole_event import Deciders
from quorumbook.node.engine.matching import circuit_breaker, order_groups
from quorumbook.node.engine.orders import cancel, quote
from quorumbook.node.engine.orders.amend import amend
from quorumbook.node.engine.orders.approved_commands import check_approved, find_approval
from quorumbook.node.engine.orders.cancel_all import cancel_all, cancel_makers_orders
from quorumbook.node.engine.orders.place import place
from quorumbook.node.engine.orders.replace import replace
from quorumbook.node.engine.parlays import house, offers
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.session import Key, Session
from quorumbook.node.engine.risk import kill_switch, trading_limits, trading_pauses, work_quotas
from quorumbook.node.engine.risk.command_kinds import only_takes_out
from quorumbook.node.engine.risk.permissions import check_permission, needs_admission
from quorumbook.node.engine.risk.waiting_cancels import (
    cancel_restricted,
)
from quorumbook.node.engine.settlement import batch_confirmations, withdrawal_limits, withdrawals
from quorumbook.node.engine.settlement.exits import check_vault_permission
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State


class Dispatcher:
    """Executes the commands of clients. Their type and size were checked before.

    A command's frame begins at `offset` in `frame`, here and in every handler.
    """

    def __init__(self, state: State, result: CommandResult) -> None:
        """Execute on `state`, and write results into `result`, which the caller clears."""
        # mypyc passes a final attribute on without counting a reference.
        self.state: Final[State] = state
        self.result: Final[CommandResult] = result
        self.request: Final[OrderRequest] = OrderRequest()

    def execute(self, session: Session, kind: i64, frame: bytes, offset: i64) -> Code:
        """Check the sender's key and role, and execute the command."""
        key = session.key
        # If too many timers are due at once, a key's expiry timer may run some entries late.
        if key.revoked != 0 or 0 < key.expiry_ns <= self.state.stamp_ns:
            return Code.KEY_REVOKED
        granter = None if key.agent is None else key.agent.granter
        if granter is not None and 0 < granter.expiry_ns <= self.state.stamp_ns:
            return Code.KEY_REVOKED
        cell: i64 = self.state.role_cells[kind << role_table.ROLE_BITS | key.role]
        if cell == role_table.YES:
            if kind <= layout.MERGE_OUTCOMES:  # Orders have these numbers, and skip the look-up.
                return self.act_for_account(kind, session, key, frame, offset)
            return self.route(kind, session, frame, offset)
        if cell == role_table.APPROVED:
            return self.act_as_approved(kind, session, 0, frame, offset)
        if cell == role_table.NO:
            return Code.NOT_PERMITTED
        if key.kill_switch is not None:
            return Code.KEY_STOPPED
        if cell == role_table.VOTE:
            return self.vote(kind, key, frame, offset)
        if cell == role_table.AS_STAFF:
            return self.act_as_staff(kind, key, frame, offset)
        code = limited_commands.check_limited(self.state, key, kind, frame, offset)
        if cell == role_table.LIMITED_OR_VOTE and limited_commands.needs_quorum(code):
            return self.vote(kind, key, frame, offset)
        if code is Code.OK:
            code = self.administer(kind, key, frame, offset)
        if code is Code.OK and kind == layout.PAUSE:
            limited_commands.cancel_halted_orders(self.state, frame, offset)
        return code

    def execute_in_slot(
        self, session: Session, kind: i64, slot: i64, frame: bytes, offset: i64
    ) -> Code:
        """Execute a command that names a slot above 0, as if the exchange were protected."""
        key = session.key
        if key.role != terms.BROKER:
            return Code.NOT_PERMITTED
        cell: i64 = role_table.PROTECTED_CELLS[kind << role_table.ROLE_BITS | terms.BROKER]
        is_limited = self.state.rules_version >= since.CANCELS_USE_APPROVALS and only_takes_out(
            kind
        )
        if (cell != role_table.APPROVED and not is_limited) or key.revoked != 0:
            return self.execute(session, kind, frame, offset)
        return self.act_as_approved(kind, session, slot, frame, offset)

    def act_as_approved(
        self, kind: i64, session: Session, slot: i64, frame: bytes, offset: i64
    ) -> Code:
        """Execute a broker's command in the name of the approval in a slot."""
        state = self.state
        account = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
        approval = find_approval(state, session.key, account, slot)
        if approval is None:
            return (
                Code.APPROVAL_MISSING
                if state.rules_version >= since.APPROVALS
                else Code.NOT_PERMITTED
            )
        code = check_approved(state, approval, kind, frame, offset)
        if code is not Code.OK:
            return code
        return self.act_for_account(kind, session, approval.key, frame, offset)

    def route(self, kind: i64, session: Session, frame: bytes, offset: i64) -> Code:
        """Execute a command that the key's role may send."""
        key = session.key
        sender: i64 = command_senders.COMMAND_SENDERS[kind]
        if sender == command_senders.ACCOUNT:
            return self.act_for_account(kind, session, key, frame, offset)
        if key.kill_switch is not None:
            return Code.KEY_STOPPED
        if sender == command_senders.REPLICA:
            return batch_confirmations.execute_replica_command(
                self.state, kind, key, frame, offset, self.result
            )
        if kind == layout.DISPUTE:
            return resolution.dispute(self.state, key, frame, offset)
        if kind == layout.ATTEST or kind == layout.ATTEST_WITH_TERMS:
            code = attestations.check_origin(self.state, key, kind, frame, offset)
            return resolution.attest(self.state, frame, offset) if code is Code.OK else code
        code = self.administer(kind, key, frame, offset)
        if code is Code.OK and staff_powers.may_take_two(kind):  # Staff may have voted for it.
            votes.use_up(self.state, kind, votes.body_of(frame, offset), code)
        return code

    def vote(self, kind: i64, key: Key, frame: bytes, offset: i64) -> Code:
        """Count an operator's vote for a command, and execute it if the quorum is complete.

        Without a quorum, the operator can still be the second person for a member of staff.
        """
        state = self.state
        body = votes.body_of(frame, offset)
        if kind in event_commands.KINDS:
            code = event_commands.check(state, kind, body)
        else:
            code = protection.check_vote(state, kind, frame, offset)
        if code is not Code.OK:
            return code
        voters = votes.other_voters(state, key, kind, body)
        staff = [voter for voter in voters if voter.role == terms.STAFF]
        lacks_quorum = len(voters) - len(staff) + 1 < state.protection.quorum
        helps_staff = len(staff) > 0 and lacks_quorum
        if helps_staff and staff_powers.check_together(state, kind, body) is Code.OK:
            return self.act_together(kind, staff[0], key, frame, offset)
        code = votes.cast(state, key, kind, frame, offset, self.result)
        if code is Code.OK:
            code = self.administer(kind, key, frame, offset)
            votes.use_up(state, kind, body, code)
        return self.note_signature(kind, key, body, code)

    def note_signature(self, kind: i64, key: Key, body: bytes, code: Code) -> Code:
        """Stop what could exploit a vote that has to wait, and return `code`."""
        state = self.state
        if code is Code.VOTES_MISSING and state.rules_version >= since.SIGNED_RESULTS_HALT:
            self.take_maker_out(signatures.take_precautions(state, key, kind, body))
        return code

    def take_maker_out(self, halted: list[Market]) -> None:
        """Cancel the maker's orders in the pools of halted markets, where its prices are old."""
        exclusive: dict[int, Event] = {}
        for market in halted:
            if market.event.is_exclusive:
                exclusive[market.event.number] = market.event
            else:
                cancel_makers_orders(self.state, [market])
        for event in exclusive.values():
            cancel_makers_orders(self.state, event.markets)

    def act_as_staff(self, kind: i64, key: Key, frame: bytes, offset: i64) -> Code:
        """Execute a command of one member of staff, or keep it until a second person agrees."""
        state = self.state
        if staff_powers.needs_two(state, kind, frame, offset):
            body = votes.body_of(frame, offset)
            code = staff_powers.check_together(state, kind, body)
            if code is not Code.OK:
                return code
            voters = votes.seconders(state, key, kind, body)
            if len(voters) == 0:
                code = votes.store(state, key, kind, frame, offset, 1, self.result)
                return self.note_signature(kind, key, body, code)
            return self.act_together(kind, key, voters[0], frame, offset)
        code = staff_powers.check_alone(state, key, kind, frame, offset)
        if code is Code.OK and kind == layout.DISPUTE:
            code = resolution.dispute(state, key, frame, offset)
        elif code is Code.OK:
            code = self.administer(kind, key, frame, offset)
        if code is Code.OK and kind not in staff_powers.SET_UP:
            self.record_act(kind, key.number, 0, frame, offset)
        return code

    def act_together(self, kind: i64, staff: Key, second: Key, frame: bytes, offset: i64) -> Code:
        """Execute what a member of staff and a second person agree on, once it is checked."""
        if kind in event_commands.KINDS:
            code = self.change_event(kind, Deciders(staff.number, second.number), frame, offset)
        else:
            code = self.administer(kind, staff, frame, offset)
        votes.use_up(self.state, kind, votes.body_of(frame, offset), code)
        if code is Code.OK:
            for its_kind, body in parts_of(kind, votes.body_of(frame, offset)):
                part = result_votes.frame_of(body)
                self.record_act(its_kind, staff.number, second.number, part, 0)
        return code

    def record_act(self, kind: i64, key: i64, second_key: i64, frame: bytes, offset: i64) -> None:
        """Keep who has sent a command of staff that has succeeded."""
        state, result = self.state, self.result
        if kind == layout.EVENT_CREATE_ONCE:
            if result.filled == 0:
                staff_limits.record_act(state, kind, result.value, 0, key, 0)
        elif kind == layout.MARKET_CREATE_ONCE:
            if result.filled == 0:
                number = i32_at(frame, offset + layout.MARKET_CREATE_EVENT)
                staff_limits.record_act(state, kind, number, result.value, key, 0)
        else:
            event = staff_powers.event_of(state, kind, frame, offset)
            market = staff_powers.market_of(state, kind, frame, offset)
            assert event is not None
            number = 0 if market is None else market.number
            staff_limits.record_act(state, kind, event.number, number, key, second_key)

    def change_event(self, kind: i64, deciders: Deciders, frame: bytes, offset: i64) -> Code:
        """Execute a command for several markets of an event."""
        state = self.state
        body = votes.body_of(frame, offset)
        code = event_commands.execute(state, kind, deciders, body, self.result)
        if code is not Code.OK:
            return code
        for its_kind, its_body in parts_of(kind, body):
            part = result_votes.frame_of(its_body)
            event = staff_powers.event_of(state, its_kind, part, 0)
            assert event is not None
            if its_kind == layout.EVENT_HALT:
                self.take_maker_out(known_results.halted_by(state, part, 0))
            elif its_kind == layout.MARKETS_PROPOSE and event.is_exclusive:
                # An elimination changes the price of every other outcome.
                cancel_makers_orders(state, event.markets)
        return code

    def give_result(self, kind: i64, key: Key, frame: bytes, offset: i64) -> Code:
        """Execute an operator's command about the result of one market, or of its winner."""
        state = self.state
        prices: dict[int, int] = {}
        if state.rules_version >= since.SIGNATURES_END_BY_MARKET:
            prices = result_votes.results_in(state, kind, votes.body_of(frame, offset))
        older = result_votes.signatures_about(state, prices)  # While the markets are unsettled.
        if kind == layout.MARKET_RESOLVE:
            code = resolution.resolve_market(state, frame, offset)
        elif kind == layout.MARKET_VOID:
            code = lifecycle.void_market(state, frame, offset)
        elif kind == layout.EVENT_RESOLVE:
            code = outcomes.resolve_event(state, frame, offset)
        elif kind == layout.PROPOSE:
            code = resolution.propose(state, key, frame, offset)
        else:
            require(kind == layout.DECIDE, "an operator's command without a handler")
            code = resolution.decide(state, key, frame, offset)
        if code is Code.OK:
            result_votes.end_votes(state, older, key.number)
        return code

    def halt_market(self, key: Key, frame: bytes, offset: i64) -> Code:
        """Halt a market. Staff do that first when an outcome is eliminated."""
        state = self.state
        code = lifecycle.halt_market(state, key.number, frame, offset)
        market = staff_powers.market_of(state, layout.MARKET_HALT, frame, offset)
        if code is Code.OK and market is not None and market.event.is_of_staff:
            cancel_makers_orders(state, market.pool())
        return code

    def pause_maker(self, key: Key, frame: bytes, offset: i64) -> Code:
        """Take the exchange's maker out of markets at once, or let it quote again."""
        state = self.state
        code = maker_terms.set_pause(state, key, frame, offset)
        event = staff_powers.event_of(state, layout.MAKER_PAUSE, frame, offset)
        is_paused = i32_at(frame, offset + layout.MAKER_PAUSE_PAUSED) == 1
        if code is Code.OK and event is not None and is_paused:
            number = i32_at(frame, offset + layout.MAKER_PAUSE_MARKET)
            cancel_makers_orders(state, maker_terms.markets_meant(state, event, number))
        return code

    def act_for_account(
        self, kind: i64, session: Session, actor: Key, frame: bytes, offset: i64
    ) -> Code:
        """Execute a command for an account, if the sender may act for it now.

        `actor` is the key whose budget counts: the sender's, or that of its approval.
        """
        state = self.state
        key = session.key
        account = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
        if account != key.account and not accounts.acts_for(state, key, account):
            return Code.NOT_PERMITTED
        if kind == layout.WITHDRAW_REQUEST and 0 < key.rights < rights.WITHDRAW:
            return Code.NOT_PERMITTED
        if needs_admission(state, key):
            # Permission is checked before the rate limit; `check_permission` rejects agents.
            moves = kind == layout.TRANSFER and key.agent is None
            if moves and not accounts.may_receive(state, key, frame, offset):
                return Code.NOT_PERMITTED
            items = quote.legs_of(frame, offset) if kind == layout.QUOTE else 1
            code = check_permission(state, key, kind, items, account, self.result)
            if code is not Code.OK:
                return code
        vault = state.vault
        if vault is not None:
            code = check_vault_permission(state, vault, state.account(account), kind)
            if code is not Code.OK:
                return code
        before = state.work_done
        if work_quotas.is_over_work_quota(state, account, kind):
            self.result.value = 1  # The client may retry in the next log entry.
            return Code.RATE_EXCEEDED
        code = self.trade(kind, session, actor, frame, offset)
        if state.work_done - before >= work_quotas.WORTH_NOTING:
            work_quotas.add_work(state, account, state.work_done - before)
        return code

    def trade(self, kind: i64, session: Session, key: Key, frame: bytes, offset: i64) -> Code:
        """Find the handler of a command about orders: these few come first, as nearly all are."""
        state = self.state
        result = self.result
        request = self.request
        request.entered_by = key
        if kind == layout.PLACE:
            request.read(frame, offset)
            return place(state, request, result)
        if kind == layout.PLACE_WITH_TERMS:
            request.read_terms(frame, offset)
            return place(state, request, result)
        if kind == layout.CANCEL:
            return cancel.cancel(state, key, frame, offset, result)
        if kind == layout.AMEND:
            return amend(state, request, frame, offset, result)
        if kind == layout.REPLACE:
            return replace(state, request, frame, offset, result)
        if kind == layout.REDUCE:
            return cancel.reduce(state, key, frame, offset, result)
        if kind == layout.QUOTE:
            return quote.quote(state, key, frame, offset, result)
        if kind == layout.CANCEL_ALL:
            return cancel_all(state, key, frame, offset, result)
        if kind == layout.AMEND_WITH_EXPIRY:
            expiry_ns = read_i64_le(frame, offset + layout.AMEND_WITH_EXPIRY_EXPIRY)
            return amend(state, request, frame, offset, result, expiry_ns)
        return self.manage_account(kind, session, key, frame, offset)

    def manage_account(
        self, kind: i64, session: Session, key: Key, frame: bytes, offset: i64
    ) -> Code:
        """Find the handler of an account's other commands."""
        state = self.state
        result = self.result
        if kind == layout.KEEP_ALIVE:
            return heartbeats.keep_alive(state, key, frame, offset, result)
        if kind == layout.PARLAY_PLACE:
            return offers.place_parlay(state, key, frame, offset, result)
        if kind == layout.PARLAY_CASH_OUT:
            return offers.cash_out(state, key, frame, offset, result)
        if kind == layout.PARLAY_ACCEPT or kind == layout.PARLAY_DECLINE:
            return house.answer(state, kind, key, frame, offset, result)
        if kind == layout.ORDER_GROUP_SET:
            return order_groups.set_group(state, key, frame, offset, result)
        if kind == layout.ORDER_GROUP_RESET:
            return order_groups.reset_group(state, key, frame, offset, result)
        if kind == layout.ORDER_GROUP_TRIGGER:
            return order_groups.trigger_group(state, key, frame, offset, result)
        if kind == layout.SPLIT:
            return complete_sets.split(state, frame, offset)
        if kind == layout.MERGE_SETS:
            return complete_sets.merge(state, key, frame, offset)
        if kind == layout.REDEEM:
            return payouts.redeem(state, frame, offset, result)
        if kind == layout.CONVERT:
            return outcome_conversion.convert(state, key, frame, offset, result)
        if kind == layout.MERGE_OUTCOMES:
            return outcome_conversion.merge_outcomes(state, key, frame, offset, result)
        if kind == layout.ON_DISCONNECT:
            return cancel_on_disconnect.set_cancel_on_disconnect(state, session, frame, offset)
        if kind == layout.SUBACCOUNT_OPEN:
            return accounts.open_subaccount(state, frame, offset, result)
        if kind == layout.TRANSFER:
            return accounts.transfer(state, key, frame, offset, result)
        if kind == layout.WITHDRAW_REQUEST:
            return withdrawals.request_withdrawal(state, frame, offset, result)
        if kind == layout.AGENT_SET:
            return agents.set_agent(state, key, frame, offset, result)
        if kind == layout.AGENT_REVOKE:
            return agents.revoke_agent(state, key, frame, offset, result)
        if kind == layout.APPROVAL_SET:
            return approvals.set_approval(state, key, frame, offset, result)
        if kind == layout.APPROVAL_END:
            return approvals.end_approval(state, key, frame, offset)
        if kind == layout.APPROVAL_TIGHTEN:
            return approvals.tighten(state, key, frame, offset)
        if kind == layout.STOP or kind == layout.STOP_LIFT:
            return self.restrict(kind, key, frame, offset)
        require(kind == layout.DEADLINE_SET, "an account's command without a handler")
        return cancel_on_disconnect.set_dead_mans_switch(state, frame, offset, result)

    def restrict(self, kind: i64, key: Key, frame: bytes, offset: i64) -> Code:
        """Find the handler of a kill switch, a pause or a halt."""
        state = self.state
        if kind == layout.STOP_LIFT:
            code = kill_switch.lift_kill_switch(state, key, frame, offset, self.result)
            if code is Code.OK and key.role == terms.OPERATOR:
                batch_confirmations.count_anew(state)  # Replicas report everything only once.
            return code
        if kind == layout.STOP:
            code = kill_switch.activate_kill_switch(state, key, frame, offset, self.result)
        elif kind == layout.PAUSE:
            code = trading_pauses.set_pause(state, frame, offset)
        else:
            code = self.halt_market(key, frame, offset)
        if code is Code.OK and kill_switch.stops_for_venue(key):
            cancel_restricted(state)
        return votes.forget_older(state, kind, frame, offset, code)

    def administer(self, kind: i64, key: Key, frame: bytes, offset: i64) -> Code:
        """Find the handler of an operator's command. A bound vault replaces some of them."""
        if self.state.vault is not None and batch_confirmations.is_vaults(kind):
            return Code.VAULT_BOUND
        state = self.state
        result = self.result
        if kind == layout.ACCOUNT_OPEN:
            return open_account(state, frame, offset, result)
        if kind == layout.DEPOSIT:
            return deposit(state, frame, offset, result)
        if kind == layout.WITHDRAW_CONFIRM:
            return withdrawals.confirm_withdrawal(state, frame, offset, result)
        if kind == layout.WITHDRAW_REJECT:
            return withdrawals.reject_withdrawal(state, frame, offset, result)
        if kind == layout.WITHDRAWAL_TERMS_SET:
            return withdrawal_limits.set_withdrawal_terms(state, frame, offset)
        if kind == layout.BOUNDS_SET:
            return trading_limits.set_trading_limits(state, frame, offset, result)
        if kind == layout.RATE_SET:
            return venue_settings.set_rate_factor(state, frame, offset, result)
        if kind == layout.HOUSE_SET:
            return house.set_house(state, frame, offset, result)
        if kind == layout.FEE_ACCOUNT_NAME:
            return venue_settings.name_fee_account(state, frame, offset, result)
        if kind == layout.KEY_GRANT:
            return keys.grant_key(state, frame, offset, result)
        if kind == layout.KEY_REVOKE:
            code = keys.revoke_key(state, frame, offset, result)
            batch_confirmations.count_anew(state)
            return code
        if kind == layout.EVENT_CREATE:
            return creation.create_event(state, frame, offset, result)
        if kind == layout.MARKET_CREATE:
            return creation.create_market(state, frame, offset, result)
        if kind == layout.EVENT_CREATE_ONCE:
            return creation.create_event_once(state, key, frame, offset, result)
        if kind == layout.MARKET_CREATE_ONCE:
            return creation.create_market_once(state, key, frame, offset, result)
        if kind == layout.MARKET_TERMS:
            return market_terms.set_terms(state, frame, offset)
        if kind == layout.SCHEDULE_CREATE:
            return trading_rules.create_schedule(state, frame, offset, result)
        if kind == layout.SCHEDULE_ASSIGN:
            return trading_rules.assign_schedule(state, frame, offset, result)
        if kind == layout.GRID_SET:
            return trading_rules.set_grid(state, frame, offset, result)
        if kind == layout.GUARDS_SET:
            return circuit_breaker.set_circuit_breaker(state, frame, offset, result)
        if kind == layout.TAKER_DELAY_SET:
            return trading_rules.set_taker_delay(state, frame, offset)
        if kind == layout.LATE_LIMIT_SET:
            return venue_settings.set_late_limit(state, frame, offset)
        if kind == layout.CONFIGURE:
            return venue_settings.configure(state, frame, offset, result)
        if kind == layout.RULES_SET:
            return venue_settings.set_rules(state, frame, offset, result)
        if kind == layout.PROTECT:
            return protection.protect(state, frame, offset, result)
        if kind == layout.SIGNATURES_REQUIRE:
            return protection.require_signatures(state, result)
        if kind == layout.VOTES_WITHDRAW:
            result.value = state.protection.votes.drop_key(key.number)
            return Code.OK
        if kind == layout.VOTE_END:
            return signatures.end_vote(state, key, frame, offset)
        if kind == vault_commands.VAULT_BIND:
            return batch_confirmations.bind(state, frame, offset, result)
        if kind == layout.CHECKPOINT:
            state.snapshot_due = True
            result.value = state.log_index
            return Code.OK
        if kind == layout.MARKET_OPEN:
            return opening.open_market(state, frame, offset)
        if kind == layout.MARKET_HALT or kind == layout.PAUSE:
            return self.restrict(kind, key, frame, offset)
        if kind == layout.STOP or kind == layout.STOP_LIFT:
            return self.restrict(kind, key, frame, offset)
        if kind == layout.MARKET_CLOSE:
            return lifecycle.close_market(state, frame, offset, result)
        if kind == layout.AUCTION_CALL:
            return auction.schedule_auction(state, frame, offset)
        if kind == layout.MARKET_TIMES:
            return trading_hours.set_market_times(state, frame, offset)
        if kind == layout.OUTCOME_NAME:
            return outcomes.name_outcome(state, frame, offset)
        if kind in event_commands.KINDS or kind == layout.EVENT_HALT:
            return self.change_event(kind, Deciders(key.number, 0), frame, offset)
        if kind == layout.STAFF_APPOINT:
            return staff_limits.appoint(state, frame, offset, result)
        if kind == layout.STAFF_LIMITS_SET:
            return staff_limits.set_limits(state, frame, offset)
        if kind == layout.MAKER_SET:
            return maker_terms.set_maker(state, frame, offset)
        if kind == layout.MAKER_FUND:
            return maker_terms.fund(state, key, frame, offset)
        if kind == layout.MAKER_PAUSE:
            return self.pause_maker(key, frame, offset)
        return self.give_result(kind, key, frame, offset)
