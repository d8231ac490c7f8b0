"""Answers queries about the rate limits of owners."""

from struct import Struct
from typing import Final

from quorumbook.node.domain import limits, records
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.token_bucket import TOKEN
from quorumbook.node.engine.risk.rate_limits import account_rate_limit, payer_of
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult

_RECORD: Final = Struct("<8i")
assert _RECORD.size == records.RATE_LIMIT_SIZE
_COSTS: Final = (limits.RATE_COST_PLACE, limits.RATE_COST_AMEND, limits.RATE_COST_CANCEL)


def find_rate_limits(
    state: State, number: int, now_ns: int, cursor: int, most_bytes: int
) -> QueryResult:
    """Return the rate limit of an account, or with 0 those of all owners with a raised one."""
    wanted = [number] if number else sorted(state.registers.rate_factors)
    wanted = [one for one in wanted if one > cursor]
    page = wanted[: most_bytes // _RECORD.size]  # Rounds down: whole records.
    found = [
        _record(state, payer_of(state, one), now_ns) for one in map(state.account, page) if one
    ]
    cursor = page[-1] if len(page) < len(wanted) else 0
    return QueryResult(_RECORD.size, len(found), b"".join(found), cursor)


def _record(state: State, owner: Account, now_ns: int) -> bytes:
    factor = state.registers.rate_factors.get(owner.number, 1)
    limit = account_rate_limit(state, factor)
    used = 0
    if limit.per_second and owner.restrictions is not None:
        used = owner.restrictions.rate_bucket.used_at(now_ns, limit)
    tokens = (limit.burst // TOKEN, max(limit.burst - used, 0) // TOKEN)  # Rounds down.
    costs = (state.limits[one] for one in _COSTS)
    return _RECORD.pack(owner.number, factor, limit.per_second, *tokens, *costs)
