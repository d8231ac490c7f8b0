"""The list of members."""

import re
from collections import Counter
from typing import Final, NamedTuple

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.profits import read_standings
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.catalogue.agent_accounts import AgentAccount, agents_of
from quorumbook.cluster.runtime.catalogue.member_tables import MemberState
from quorumbook.cluster.runtime.catalogue.moderation_tables import Role
from quorumbook.cluster.runtime.catalogue.refunds import refunded_totals
from quorumbook.cluster.services.web.exchange.leader_names import name_key

NAMES_SEARCHED: Final = 10_000
"""Among more names than this, a search is sure to find a name only by its beginning."""
_ACCOUNT: Final = re.compile(r"(?:#|account|.{0,100}\(account)?([0-9]{1,10})\)?")
"""The keys of "8", and of "Account 8" and "Mona (account 8)", as the page names members."""
_NO_LIMIT: Final = 1 << 31
_MEMBERS: Final = """
    SELECT a.account, u.address, COALESCE(l.name, ''), COALESCE(m.role, 'member'),
        COALESCE(s.state, 'active'), COALESCE(NULLIF(i.label, ''), u.invitation), u.joined_at,
        COALESCE(b.cash, 0)
    FROM history_accounts a JOIN web_play_users u ON u.address = a.address
    LEFT JOIN web_leaderboard l ON l.address = u.address
    LEFT JOIN web_moderators m ON m.address = u.address
    LEFT JOIN web_member_states s ON s.address = u.address
    LEFT JOIN web_play_invitations i ON i.code = u.invitation
    LEFT JOIN history_balances b ON b.account = a.account
    WHERE a.account < ? AND COALESCE(s.state, '') <> 'forgotten' {chosen}
    ORDER BY a.account DESC LIMIT ?"""
_NAMED: Final = """
    SELECT (SELECT MIN(account) FROM history_accounts WHERE address = names.address) FROM (
        SELECT address, name_key FROM web_leaderboard WHERE name_key >= ? ORDER BY name_key LIMIT ?
    ) AS names WHERE name_key LIKE ? ESCAPE '!'"""


class Member(NamedTuple):
    """Amounts are in micro-units, and include agents. `cash` includes what orders have locked."""

    account: int
    address: bytes
    name: str
    role: Role
    state: MemberState
    invitation: str
    """Its label, or else its code."""
    joined_at: int
    cash: int
    profit: int


def list_members(
    transaction: Transaction, search: str = "", before: int | None = None, limit: int = _NO_LIMIT
) -> list[Member]:
    """Return members, the newest first. `search` is a part of a name, or an account's number."""
    require_readable(transaction)
    key, before = transaction.storable(name_key(search)), min(before or _NO_LIMIT, _NO_LIMIT)
    if key:
        rows = _search(transaction, key, before, limit)
    else:
        rows = transaction.rows(_MEMBERS.format(chosen=""), (before, limit))
    owners = [AgentAccount(row[0], row[0], bytes(row[1])) for row in rows]
    agents = agents_of(transaction, [one.account for one in owners])
    profits, with_agents = _profits(transaction, owners + agents), _cash(transaction, agents)
    return [
        Member._make(
            (account, bytes(address), *rest, cash + with_agents[account], profits[account])
        )
        for account, address, *rest, cash in rows
    ]


def _profits(transaction: Transaction, accounts: list[AgentAccount]) -> Counter[int]:
    """Return the realized profit by owner, without refunded markets."""
    standings = read_standings(transaction, [one.account for one in accounts])
    profits = {one.account: one.profit for one in standings}
    refunded = refunded_totals(transaction, [one.address for one in accounts])
    found: Counter[int] = Counter()
    for one in accounts:
        found[one.owner] += profits.get(one.account, 0) - refunded.get(one.address, (0, 0))[0]
    return found


def _cash(transaction: Transaction, agents: list[AgentAccount]) -> Counter[int]:
    """Return the cash of some agents, by owner."""
    owners, found = {one.account: one.owner for one in agents}, Counter[int]()
    for places, some in in_lists([*owners]):
        query = f"SELECT account, cash FROM history_balances WHERE account IN ({places})"  # noqa: S608 - only placeholders
        for account, cash in transaction.rows(query, tuple(some)):
            found[owners[account]] += cash
    return found


def _search(transaction: Transaction, key: str, before: int, limit: int) -> list[Row]:
    pattern = "%" + "".join(f"!{one}" if one in "!%_" else one for one in key) + "%"
    accounts = {
        account or 0  # The history may not have a new member yet.
        for start in ("", key)
        for (account,) in transaction.rows(_NAMED, (start, NAMES_SEARCHED, pattern))
    }
    if named := _ACCOUNT.fullmatch(key):
        accounts.add(int(named[1]))
    rows: list[Row] = []
    for places, some in in_lists(sorted((one for one in accounts if one < before), reverse=True)):
        query = _MEMBERS.format(chosen=f"AND a.account IN ({places})")
        rows += transaction.rows(query, (before, *some, limit - len(rows)))
        if len(rows) == limit:
            break
    return rows
