"""Limits what one owner may cost all others.

Some commands cost their owner nothing but use up venue resources permanently. Replaced keys
use up numbers, which are never given again. A conversion changes hundreds of positions, which the
vault has to be told about. An owner may send them once a second.

A work quota limits the rest. One command may look at a thousand orders and be rejected, or change
hundreds of positions and change them back. A log entry full of such commands would stop all
replicas for a second, and a trader with a cent can send it. So an owner who has used up the quota
of an entry waits for the next one.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.token_bucket import TOKEN, RateLimit
from quorumbook.node.engine.risk.command_kinds import is_emergency_command, is_rate_limit_exempt
from quorumbook.node.engine.state.state import State

MOST_AT_ONCE: Final = 16 * TOKEN
"""An owner gets a token a second, and may have 16."""
POSITIONS_PER_TOKEN: Final = 100


def charge_owner_quota(state: State, number: i64, cost: i64) -> i64:
    """Charge the owner of an account; return 0, or the time to wait in ns."""
    owner = state.owner(number)
    assert owner is not None
    restrictions = state.restrictions_of_account(owner)
    rate_limit = RateLimit(1, MOST_AT_ONCE, TOKEN)
    wait_ns = restrictions.quota_bucket.wait_ns(state.stamp_ns, rate_limit, cost)
    if wait_ns == 0:
        state.touch(restrictions.page)
        restrictions.quota_bucket.consume(state.stamp_ns, rate_limit, cost)
    return wait_ns


MANY_KEY_NUMBERS: Final = 1 << 24
LAST_REPLACED_KEY: Final = 1 << 30
DAY_NS: Final = 86_400_000_000_000


def charge_key_replacement(state: State, number: i64) -> i64:
    """Charge an owner for a key that replaces an ended one; return 0, or the time to wait in ns.

    Each key uses up a number of 31 bits permanently. Since rules 6, a replacement costs the whole
    quota once many numbers are used, and half of all numbers are kept for keys that replace none.
    """
    if state.rules_version < since.KEY_NUMBERS_ARE_RATIONED or state.key_count < MANY_KEY_NUMBERS:
        return charge_owner_quota(state, number, TOKEN)
    if state.key_count >= LAST_REPLACED_KEY:
        return DAY_NS
    return charge_owner_quota(state, number, MOST_AT_ONCE)


MAX_WORK_PER_ENTRY: Final = 5_000
"""Orders that an owner's commands may look at or close in an entry, and positions they change."""
WORTH_NOTING: Final = 4
"""Work below this is not counted.

Nearly every command has less, and an entry full of them takes little time.
"""


def is_over_work_quota(state: State, number: i64, kind: i64) -> bool:
    """Return whether the owner of an account has used its work quota in this entry."""
    if (
        state.work_done <= MAX_WORK_PER_ENTRY
        or is_rate_limit_exempt(kind)
        or is_emergency_command(kind)
    ):
        return False
    account = state.account(number)
    return account is not None and has_used_work_quota(state, account)


def has_used_work_quota(state: State, account: Account) -> bool:
    """Return whether an account's owner has caused as much in this entry as it may."""
    if state.work_done <= MAX_WORK_PER_ENTRY:  # All together: mostly so.
        return False
    owner = state.owner(account.number)
    assert owner is not None
    return owner.work_log_index == state.log_index and owner.work_done > MAX_WORK_PER_ENTRY


def add_work(state: State, number: i64, effort: i64) -> None:
    """Count the work that a command for an account has caused."""
    owner = state.owner(number)
    assert owner is not None  # Without an owner, the command was rejected before.
    if owner.work_log_index != state.log_index:
        owner.work_log_index = state.log_index
        owner.work_done = 0
    owner.work_done += effort
