"""The kill switch of a key, an account, a market or the whole venue.

It cancels working orders and rejects commands that add risk. Cancels are never rejected. An
operator's kill switch on an owner's account also covers its subaccounts. A stopper's counts as an
operator's.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import events, rights, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import Account, owner_of, subaccounts_of
from quorumbook.node.engine.records.background_job import (
    PURGE_ACCOUNT,
    PURGE_KEY,
    STOP_MARKET,
    STOP_VENUE,
    BackgroundJob,
)
from quorumbook.node.engine.records.fields import number_in, scope_of, subject_of
from quorumbook.node.engine.records.restrictions import KillSwitch
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.order_purge import purge_account, purge_key
from quorumbook.node.engine.risk.trading_pauses import check_halt
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.owner_agents import granted_by
from quorumbook.node.engine.state.state import State


def activate_kill_switch(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Activate the kill switch of a key, an account, a market or the venue.

    `result` is the number of active kill switches.
    """
    account = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    scope = (read_i64_le(frame, offset + layout.ACCOUNT) >> 32) & 0xFFFFFFFF
    word = read_i64_le(frame, offset + layout.STOP_SUBJECT)
    subject = word & 0xFFFFFFFF
    reason = (word >> 32) & 0xFFFFFFFF
    code = check_stop(state, sender, account, scope, subject)
    if code is not Code.OK:
        return code
    if scope == terms.SCOPE_KEY and not may_stop_key(state, sender, subject):
        return Code.NOT_PERMITTED
    if is_stopped_by_another(sender):
        return Code.KEY_STOPPED
    if reason < terms.STOP_ON_REQUEST or reason > terms.STOP_BY_RULE:
        return Code.STOP_INVALID
    number = number_in(scope, subject)
    stop = state.registers.stops.get(number)
    if stop is None:
        code = check_subject(state, scope, subject)
        if code is not Code.OK:
            return code
        stop = KillSwitch(number)
        state.add_kill_switch(stop)
    elif not may_take_over(state, sender, stop):
        return Code.ALREADY_STOPPED
    state.touch(stop.page)
    stop.reason = reason
    stop.by = sender.number
    stop.reference = read_i64_le(frame, offset + layout.STOP_REFERENCE)
    if scope == terms.SCOPE_KEY and is_voters_key(state, subject):
        state.protection.votes.drop_key(subject)
    stop.job = cancel_stopped_orders(state, scope, subject, was_operators(state, stop))
    state.writer.stopped(events.STOPPED, number, reason, stop.by, stop.reference)
    publish_kill_switch(state, stop, reason)
    result.value = len(state.registers.stops)
    return Code.OK


def lift_kill_switch(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Lift a kill switch, once its orders are closed. Only an operator may lift an operator's."""
    account = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    scope = (read_i64_le(frame, offset + layout.ACCOUNT) >> 32) & 0xFFFFFFFF
    word = read_i64_le(frame, offset + layout.STOP_SUBJECT)
    subject = word & 0xFFFFFFFF
    reason = (word >> 32) & 0xFFFFFFFF
    code = check_stop(state, sender, account, scope, subject)
    if code is not Code.OK:
        return code
    stop = state.registers.stops.get(number_in(scope, subject))
    if stop is not None and sender.role != terms.OPERATOR and was_operators(state, stop):
        return Code.NOT_PERMITTED
    if stop is not None and sender.rights == rights.TRADE and stop.by != sender.number:
        return Code.NOT_PERMITTED  # The owner may have activated it because of this very key.
    if is_stopped_by_another(sender):
        return Code.KEY_STOPPED
    if reason < terms.STOP_ON_REQUEST or reason > terms.STOP_BY_RULE:
        return Code.STOP_INVALID
    if stop is None:
        return Code.NOT_STOPPED
    if stop.job != 0:
        return Code.STOP_SWEEPING
    reference = read_i64_le(frame, offset + layout.STOP_REFERENCE)
    remove_kill_switch(state, stop, reason, sender.number, reference)
    result.value = len(state.registers.stops)
    return Code.OK


def remove_kill_switch(
    state: State, stop: KillSwitch, reason: i64, by: i64, reference: i64
) -> None:
    """Lift a kill switch in the name of a key, or of a wallet (0)."""
    state.drop_kill_switch(stop)
    state.writer.stopped(events.STOP_LIFTED, stop.number, reason, by, reference)
    publish_kill_switch(state, stop, 0)


def publish_kill_switch(state: State, stop: KillSwitch, reason: i64) -> None:
    """Publish in a market's feed why its kill switch is active, or 0 once it is lifted."""
    if scope_of(stop.number) == terms.SCOPE_MARKET:
        market = state.market(subject_of(stop.number))
        assert market is not None
        state.touch(market.page)
        state.writer.market_stop_set(market, reason)


def may_stop_key(state: State, sender: Key, subject: i64) -> bool:
    """Return whether a sender may activate the kill switch of a key.

    A key that may only trade may do so for itself and for agents. Otherwise, a stolen key could
    first block those with which its owner would block it.
    """
    if sender.rights != rights.TRADE or subject == sender.number:
        return True
    key = state.key(subject)
    return key is not None and key.agent is not None


def is_stopped_by_another(sender: Key) -> bool:
    """Return whether somebody else has activated the key's kill switch.

    The key may be stolen, so it decides nothing.
    """
    stop = sender.kill_switch
    return stop is not None and stop.by != sender.number


def may_take_over(state: State, sender: Key, stop: KillSwitch) -> bool:
    """Return whether a sender's kill switch replaces one that somebody could lift.

    An operator's replaces an owner's, and an owner's replaces the one that a key has activated for
    itself. In a protected exchange an owner's stays, because operators could lift their own.
    """
    if stop.number == number_in(terms.SCOPE_KEY, stop.by):
        return stop.by != sender.number
    if stops_for_venue(sender):
        return not state.is_protected and not was_operators(state, stop)
    # Otherwise a key that may only trade could activate it first, and lift it against its owner's
    # will.
    by = state.keys[stop.by]
    return sender.rights != rights.TRADE and (by is None or by.rights == rights.TRADE)


def was_operators(state: State, stop: KillSwitch) -> bool:
    """Return whether an operator or a stopper has activated it."""
    key = state.keys[stop.by]
    return key is not None and stops_for_venue(key)


def stops_for_venue(key: Key) -> bool:
    """Return whether a key's kill switches are the venue's, and not an owner's."""
    return key.role == terms.OPERATOR or key.role == terms.STOPPER


def is_voters_key(state: State, number: i64) -> bool:
    """Return whether the key with this number is an operator's, or one of staff."""
    key = state.key(number)
    return key is not None and (key.role == terms.OPERATOR or key.role == terms.STAFF)


def kill_switch_of(state: State, account: Account) -> KillSwitch | None:
    """Return the kill switch of an account.

    It is the owner's if an operator has activated that one, else the account's own.
    """
    if account.subaccount_link is None:
        return account.kill_switch
    owner = owner_of(account)
    if (
        owner is not None
        and owner.kill_switch is not None
        and was_operators(state, owner.kill_switch)
    ):
        return owner.kill_switch
    return account.kill_switch


def check_stop(state: State, sender: Key, account: i64, scope: i64, subject: i64) -> Code:
    """Check that the sender may use this kill switch.

    An owner may for its account and keys, an agent for itself.
    """
    if not stops_for_venue(sender):
        if scope == terms.SCOPE_ACCOUNT:
            if subject != account:
                return Code.NOT_PERMITTED
        elif scope == terms.SCOPE_KEY:
            key = state.key(subject)
            if key is None or key.account != account:
                return Code.NOT_PERMITTED
        else:
            return Code.NOT_PERMITTED
    if sender.agent is not None and (scope != terms.SCOPE_KEY or subject != sender.number):
        return Code.AGENT_ACTION_NOT_ALLOWED
    if scope < terms.SCOPE_KEY or scope > terms.SCOPE_VENUE:
        return Code.STOP_INVALID
    return Code.OK


def check_subject(state: State, scope: i64, subject: i64) -> Code:
    """Check that the subject of a kill switch exists; the venue has number 0."""
    if scope == terms.SCOPE_KEY:
        return Code.UNKNOWN_KEY if state.key(subject) is None else Code.OK
    if scope == terms.SCOPE_ACCOUNT:
        return Code.UNKNOWN_ACCOUNT if state.account(subject) is None else Code.OK
    if scope == terms.SCOPE_MARKET:
        is_there = state.market(subject) is not None
        return Code.OK if is_there else state.no_market(subject, Code.MARKET_STATE_INVALID)
    return Code.OK if subject == 0 else Code.STOP_INVALID


def cancel_stopped_orders(state: State, scope: i64, subject: i64, by_operator: bool) -> i64:
    """Cancel the open orders of a subject; return the number of the last job that closes them."""
    if scope == terms.SCOPE_KEY:
        key = state.key(subject)
        assert key is not None
        for agent in granted_by(state, key):
            if agent.has_orders:
                purge_key(state, agent, terms.CLOSE_BY_KEY_STOP)
        return purge_key(state, key, terms.CLOSE_BY_KEY_STOP).number
    if scope == terms.SCOPE_ACCOUNT:
        account = state.account(subject)
        assert account is not None
        # Each may join a queued job, so the last job is not always the account's own.
        last = purge_account(state, account, terms.CLOSE_BY_ACCOUNT_STOP).number
        if by_operator:
            for subaccount in subaccounts_of(account):
                job = purge_account(state, subaccount, terms.CLOSE_BY_ACCOUNT_STOP)
                last = max(last, job.number)
        return last
    if scope == terms.SCOPE_MARKET:
        return state.jobs.add(STOP_MARKET, 0, subject).number
    require(scope == terms.SCOPE_VENUE, "a stop of no known scope")
    # No orders can trade while the venue's kill switch is active, so none must be marked.
    return state.jobs.add(STOP_VENUE, 0, 0).number


def finish_closing(state: State, job: BackgroundJob) -> None:
    """Record that the orders of a kill switch are closed, so that it may be lifted."""
    scope: i64 = terms.SCOPE_VENUE
    subject = job.account
    if job.kind == PURGE_KEY:
        scope = terms.SCOPE_KEY
    elif job.kind == PURGE_ACCOUNT:
        scope = terms.SCOPE_ACCOUNT
        account = state.account(subject)
        owner = None if account is None else owner_of(account)
        if owner is not None:  # The job may belong to the owner's kill switch.
            end_wait(state, owner.kill_switch, job)
    elif job.kind == STOP_MARKET:
        scope = terms.SCOPE_MARKET
        subject = job.market
    end_wait(state, state.registers.stops.get(number_in(scope, subject)), job)


def end_wait(state: State, stop: KillSwitch | None, job: BackgroundJob) -> None:
    """Allow a kill switch to be lifted if this was its job.

    The dead man's switch has such jobs too.
    """
    if stop is not None and stop.job == job.number:
        state.touch(stop.page)
        stop.job = 0


def check_withdrawal_allowed(state: State, account: Account) -> Code:
    """Return what blocks withdrawals from an account, or OK.

    An operator's kill switch or a halt does. The owner's own kill switch does not.
    """
    stop = kill_switch_of(state, account)
    if stop is not None and was_operators(state, stop):
        return Code.ACCOUNT_STOPPED
    return check_halt(state, account, None)
