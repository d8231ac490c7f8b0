"""What belongs to accounts: keys, budgets of agents, subaccounts, limits, open withdrawals."""

from typing import Final

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.state.owner_agents import agents_of
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.gateway.queries.key_reads import keys_after
from quorumbook.node.gateway.queries.restriction_reads import SUBJECTS_A_STEP, bounds_after
from quorumbook.node.protocol import messages

SUBJECTS: Final = {
    messages.KEYS: records.KEY_SIZE,
    messages.WITHDRAWALS: records.WITHDRAWAL_SIZE,
    messages.BOUNDS: records.BOUNDS_SIZE,
    messages.AGENTS: records.AGENT_SIZE,
    messages.SUBACCOUNTS: records.KINSHIP_SIZE,
}


def find_of_owner(
    state: State, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return the records that a query asks for, of account `number` or, if allowed, of all (0)."""
    size = SUBJECTS[subject]
    most = most_bytes // size  # Rounds down: whole records.
    if number and state.account(number) is None:
        return None
    if subject == messages.KEYS:
        found, after = keys_after(state, number, cursor, most)
    elif subject == messages.WITHDRAWALS:
        found, after = withdrawals_after(state, number, cursor, most)
    elif subject == messages.BOUNDS and not number and not identifier:
        found, after = bounds_after(state, cursor, most)
    else:
        listed = _listed(state, subject, number, identifier)
        found = listed[cursor : cursor + most]
        after = cursor + len(found)
        after = after if after < len(listed) else 0
    return QueryResult(size, len(found), b"".join(record_bytes(one) for one in found), after)


def withdrawals_after(
    state: State, account: int, cursor: int, most: int
) -> tuple[list[Record], int]:
    """Return up to `most` open requests with ids above `cursor`, of one account or of all (0).

    Also return the cursor after the last request that was checked, 0 at the end.
    """
    requests, newest = state.registers.withdrawals.open, state.treasury.withdrawals
    first = max(cursor + 1, next(iter(requests), newest + 1))
    found: list[Record] = []
    last = newest
    for last in range(first, min(first + SUBJECTS_A_STEP, newest + 1)):
        request = requests.get(last)
        if request is not None and account in {0, request.account.number}:
            found.append(request)
        if len(found) == most:
            break
    return found, last if last < newest else 0


def _listed(state: State, subject: int, number: int, identifier: int) -> list[Record]:
    """Return the few records that an account has of a subject."""
    if subject == messages.BOUNDS:
        market = state.market(identifier)
        account = state.account(number)
        bounds = None if account is None else account.own_bounds
        if 0 < identifier <= state.treasury.markets:
            bounds = None if market is None else market.trading_limits
        return [] if bounds is None else [bounds]
    if subject == messages.AGENTS:
        keys = agents_of(state, number)
        return [key.agent for key in keys if key.agent is not None and key.account == number]
    account = state.account(number)
    kinship = None if account is None else account.subaccount_link
    if kinship is None:
        return []
    family = [kinship, *(child.subaccount_link for child in kinship.children)]
    return [one for one in family if one is not None]
