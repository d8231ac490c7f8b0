"""What belongs to accounts: keys, budgets of agents, subaccounts, limits, open withdrawals."""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any, Final

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.state.owner_agents import agents_of
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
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
        found, after = _page(state.keys_of(number), attrgetter("number"), cursor, most)
    elif subject == messages.WITHDRAWALS and number:
        own = state.registers.withdrawals.by_account.get(number, [])
        found, after = _page(own, attrgetter("id"), cursor, most)
    elif subject == messages.WITHDRAWALS:
        found, after = _withdrawals_after(state, cursor, most)
    elif subject == messages.BOUNDS and not number and not identifier:
        found, after = bounds_after(state, cursor, most)
    else:
        listed = _listed(state, subject, number, identifier)
        found = listed[cursor : cursor + most]
        after = cursor + len(found)
        after = after if after < len(listed) else 0
    return QueryResult(size, len(found), b"".join(record_bytes(one) for one in found), after)


def find_by_address(state: State, ending: int, cursor: int, most_bytes: int) -> QueryResult:
    """Return the accounts whose address ends with the eight bytes of `ending`, by number."""
    last = ending.to_bytes(8, "little", signed=True)
    # A part has the addresses with one last byte, which is a 256th of them.
    part = state.accounts_by_address.parts[last[-1]]
    owned = [part[address] for address in part if address.endswith(last)]
    owned.sort(key=attrgetter("number"))
    size = records.ACCOUNT_SIZE
    found, after = _page(owned, attrgetter("number"), cursor, most_bytes // size)  # Rounds down.
    return QueryResult(size, len(found), b"".join(map(record_bytes, found)), after)


def _page(
    ordered: Sequence[Record], number_of: Callable[[Any], int], cursor: int, most: int
) -> tuple[list[Record], int]:
    """Return up to `most` records with numbers above `cursor`, and the next cursor or 0."""
    first = bisect_right(ordered, cursor, key=number_of)
    found = list(ordered[first : first + most])
    return found, number_of(found[-1]) if first + most < len(ordered) else 0


def _withdrawals_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return up to `most` open requests of all accounts with ids above `cursor`.

    Also return the cursor after the last request that was checked, 0 at the end.
    """
    requests, newest = state.registers.withdrawals.open, state.treasury.withdrawals
    first = max(cursor + 1, next(iter(requests), newest + 1))
    found: list[Record] = []
    last = newest
    for last in range(first, min(first + SUBJECTS_A_STEP, newest + 1)):
        request = requests.get(last)
        if request is not None:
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
