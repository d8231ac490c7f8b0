"""Registers and revokes keys, by an operator's command."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import events, limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.vault_commands import MOST_REPLICAS
from quorumbook.node.engine.accounts.ended_approvals import end
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import KEY_EXPIRY
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.owner_agents import granted_by
from quorumbook.node.engine.state.state import State


def grant_key(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Register a key: a trader's for an existing account, or one of another role."""
    word = read_i64_le(frame, offset + layout.KEY_ROLE)
    role = word & 0xFFFFFFFF
    account = (word >> 32) & 0xFFFFFFFF
    start = offset + layout.KEY_PUBLIC_KEY
    public_key = frame[start : start + PUBLIC_KEY_SIZE]
    if public_key in state.keys_by_public:
        return Code.KEY_EXISTS
    most: i64 = state.limits[limits.KEYS]
    if len(state.keys_by_public) >= most and not is_exempt(state, role):
        return Code.TOO_MANY_KEYS
    if role == terms.REPLICA and state.registers.replica_count >= MOST_REPLICAS:
        return Code.TOO_MANY_KEYS
    last: i64 = terms.CREATOR if state.rules_version >= since.PROTECTION else terms.REPLICA
    if role < terms.TRADER or role > last:
        return Code.ROLE_INVALID
    if role == terms.TRADER:
        if state.account(account) is None:
            return Code.UNKNOWN_ACCOUNT
    else:
        account = 0
    result.value = grant(state, role, account, public_key)
    return Code.OK


def is_exempt(state: State, role: i64) -> bool:
    """Return whether a role gets keys and sessions beyond the venue's limits.

    Anybody can use those up, and a stolen key must be replaced even then.
    """
    return state.rules_version >= since.KEY_LIMITS_ONLY_FOR_TRADERS and role != terms.TRADER


def grant(state: State, role: i64, account: i64, public_key: bytes) -> i64:
    """Give a new key its number, index it, publish the event, and return the number."""
    state.key_count += 1
    if role == terms.OPERATOR:
        state.operator_count += 1
    if role == terms.REPLICA:
        state.registers.replica_count += 1
    key = Key(state.key_count, role, account, public_key)
    state.add_key(key)
    state.writer.key_changed(events.KEY_GRANTED, key.number, role, account, public_key)
    return key.number


def revoke_key(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Revoke a key permanently. The last operator's key cannot be revoked."""
    start = offset + layout.KEY_PUBLIC_KEY
    key = state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])
    if key is None:
        return Code.UNKNOWN_KEY
    if key.revoked != 0:
        return Code.KEY_REVOKED
    if key.role == terms.OPERATOR and key.kill_switch is None and state.operator_count == 1:
        return Code.LAST_OPERATOR_KEY
    revoke(state, key)
    result.value = key.number
    return Code.OK


def revoke(state: State, key: Key) -> None:
    """Remove the rights of a key and of the agents that it has granted, and publish the event.

    An approval only ends, so that its owner can renew it.
    """
    if key.approval is not None:
        end(state, key.approval)
        return
    state.touch(key.page)
    if key.role == terms.OPERATOR and key.kill_switch is None:
        state.operator_count -= 1
    if key.role == terms.OPERATOR or key.role == terms.STAFF:
        state.protection.votes.drop_key(key.number)
    if key.role == terms.REPLICA:
        state.registers.replica_count -= 1
    key.revoked = 1
    if key.expiry_ns != 0:
        state.timers.set(KEY_EXPIRY, key.number, 0)
    state.writer.key_changed(events.KEY_REVOKED, key.number, key.role, key.account, key.public_key)
    if key.agent is not None:
        return  # It has granted none; its owner may have very many.
    for agent in granted_by(state, key):
        if agent.revoked == 0:
            revoke(state, agent)
