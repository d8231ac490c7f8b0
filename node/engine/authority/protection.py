"""Protects an exchange permanently, and keeps its quorums from falling to one key.

See `quorumbook.node.domain.role_table` for what changes with it.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.engine.accounts import keys
from quorumbook.node.engine.authority.staff_limits import check_appointment
from quorumbook.node.engine.records.background_job import REVOKE_GRANTED, BackgroundJob
from quorumbook.node.engine.records.fields import i32_at, number_in
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.kill_switch import was_operators
from quorumbook.node.engine.risk.order_purge import purge_key
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.owner_agents import agents_of, granted_by
from quorumbook.node.engine.state.state import State

LEAST_QUORUM: Final = 2
"""Of operators, of resolvers and of replicas."""


def check_vote(state: State, kind: i64, frame: bytes, offset: i64) -> Code:
    """Check what no quorum of operators may do. It is checked again with every vote."""
    if kind == layout.PROTECT:
        return check_protect(state, i32_at(frame, offset + layout.PROTECT_OPERATORS))
    if kind == layout.SIGNATURES_REQUIRE:
        return Code.OK if state.is_protected else Code.NOT_PROTECTED
    if kind == layout.KEY_GRANT or kind == layout.KEY_REVOKE:
        start = offset + layout.KEY_PUBLIC_KEY
        key = state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])
        if kind == layout.KEY_REVOKE:
            return check_revocation(state, key)
        if key is not None:
            return Code.KEY_EXISTS
        is_traders = i32_at(frame, offset + layout.KEY_ROLE) == terms.TRADER
        return Code.NOT_PERMITTED if is_traders else Code.OK
    if kind == layout.STAFF_APPOINT:
        return check_appointment(state, frame, offset)
    if kind == layout.STOP:  # Other kill switches than a key's need no votes.
        key = state.key(i32_at(frame, offset + layout.STOP_SUBJECT))
        assert key is not None
        return Code.TOO_FEW_OPERATORS if is_needed_operator(state, key) else Code.OK
    if kind == layout.STOP_LIFT:
        return check_lift(state, frame, offset)
    if kind == layout.MARKET_TERMS and i32_at(frame, offset + layout.MARKET_TERMS_QUORUM) == 1:
        return Code.QUORUM_TOO_SMALL
    if kind == layout.CONFIGURE:
        is_quorum = i32_at(frame, offset + layout.CONFIGURE_LIMIT) == limits.RESOLVER_QUORUM
        if is_quorum and read_i64_le(frame, offset + layout.CONFIGURE_VALUE) < LEAST_QUORUM:
            return Code.QUORUM_TOO_SMALL
    return Code.OK


def check_protect(state: State, quorum: i64) -> Code:
    """Check that no single key decides anything, and that one operator's key may be lost."""
    if quorum < LEAST_QUORUM or state.limits[limits.RESOLVER_QUORUM] < LEAST_QUORUM:
        return Code.QUORUM_TOO_SMALL
    if state.operator_count <= quorum:
        return Code.TOO_FEW_OPERATORS
    if state.vault is None:
        return Code.VAULT_NOT_BOUND
    return Code.TOO_FEW_REPLICAS if state.registers.replica_count < LEAST_QUORUM else Code.OK


def check_revocation(state: State, key: Key | None) -> Code:
    """Check that enough operators and replicas are left without a key."""
    if key is None:
        return Code.UNKNOWN_KEY
    if key.revoked != 0:
        return Code.KEY_REVOKED
    if is_needed_operator(state, key):
        return Code.TOO_FEW_OPERATORS
    if key.role == terms.REPLICA and state.registers.replica_count <= LEAST_QUORUM:
        return Code.TOO_FEW_REPLICAS
    return Code.OK


def is_needed_operator(state: State, key: Key) -> bool:
    """Return whether the operators could never reach their quorum again without this key."""
    is_voter = key.role == terms.OPERATOR and key.counts_for_quorum
    return is_voter and state.operator_count <= state.protection.quorum


def check_lift(state: State, frame: bytes, offset: i64) -> Code:
    """Check that a kill switch is active, and that it is not an owner's."""
    scope = i32_at(frame, offset + layout.STOP_SCOPE)
    if scope < terms.SCOPE_KEY or scope > terms.SCOPE_VENUE:
        return Code.STOP_INVALID
    stop = state.registers.stops.get(number_in(scope, i32_at(frame, offset + layout.STOP_SUBJECT)))
    if stop is None:
        return Code.NOT_STOPPED
    return Code.OK if was_operators(state, stop) else Code.NOT_PERMITTED


def protect(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Protect the exchange, or change its quorum. `check_protect` has passed."""
    protection = state.protection
    if not state.is_protected:
        state.set_protected()
        state.jobs.add(REVOKE_GRANTED, 0, 0)
    state.touch(protection.page)
    protection.quorum = i32_at(frame, offset + layout.PROTECT_OPERATORS)
    state.writer.protection_set(protection.quorum, protection.complete)
    result.value = protection.quorum
    return Code.OK


def require_signatures(state: State, result: CommandResult) -> Code:
    """Require signatures from the next log entry on; `result` is the first such entry's index."""
    signing = state.signing
    if signing.since_index == 0:
        signing.require(state.log_index + 1, state.stamp_ns)
        state.writer.signatures_required(signing.since_index)
    result.value = signing.since_index
    return Code.OK


def process_granted_keys(state: State, job: BackgroundJob, budget: i64) -> i64:
    """End every right to trade that no wallet has given; return the rest of the budget."""
    while budget > 0 and job.cursor < state.key_count:
        job.cursor += 1
        budget -= 1
        key = state.key(job.cursor)
        if key is not None and is_granted_by_operator(state, key):
            budget -= end_trading(state, key)
    if budget <= 0:
        return 0
    protection = state.protection
    state.touch(protection.page)
    protection.complete = 1
    state.writer.protection_set(protection.quorum, 1)
    return budget


def is_granted_by_operator(state: State, key: Key) -> bool:
    """Return whether a key has its rights from an operator, and not from an owner's wallet."""
    if key.agent is not None:
        return key.agent.granter is None and key.approval is None
    if key.role != terms.TRADER:
        return True
    account = state.account(key.account)
    assert account is not None
    is_bound = account.vault_account is not None and account.vault_account.key == key.number
    return key.rights == 0 and not is_bound


def end_trading(state: State, key: Key) -> i64:
    """Cancel the orders of a key and its agents, and revoke a trader's; return the extra work."""
    for ended in [key, *granted_by(state, key)]:
        if ended.has_orders:
            purge_key(state, ended, terms.CLOSE_BY_KEY_STOP)
    if key.role == terms.TRADER and key.revoked == 0:
        keys.revoke(state, key)
    return len(agents_of(state, key.account))
