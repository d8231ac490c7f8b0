"""The list of members, and with whom each of them trades."""

from collections import Counter
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.profits import read_standings
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.catalogue.member_tables import MemberState
from quorumbook.cluster.catalogue.moderation_tables import Role
from quorumbook.cluster.catalogue.refunds import MEMBER_ACCOUNTS, refunded_totals
from quorumbook.cluster.web.leader_names import name_key

PARTNER_MS: Final = 30 * 86_400_000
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
    WHERE a.account < ? AND COALESCE(s.state, '') <> 'forgotten'
        AND (COALESCE(l.name_key, '') LIKE ? ESCAPE '!' OR CAST(a.account AS TEXT) = ?)
    ORDER BY a.account DESC LIMIT ?"""
# With CROSS JOIN, SQLite begins with the members, and never reads the market maker's fills.
_PAIRS: Final = f"""
    SELECT one, other, SUM(lots) FROM (
        SELECT MIN(o.account) AS one, MAX(o.account) AS other, MAX(e.lots) AS lots
        FROM {MEMBER_ACCOUNTS} CROSS JOIN history_entries e
        WHERE e.account = a.account AND e.stamp_ns >= ? AND e.kind = {int(EntryType.FILL)}
        GROUP BY e.fill_id
    ) AS fills GROUP BY one, other ORDER BY 3, 1, 2"""  # noqa: S608 - names from the program


class Member(NamedTuple):
    """Amounts are in micro-units. `cash` includes what orders have set aside."""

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


class Partner(NamedTuple):
    """The member on the other side of `percent` of somebody's traded shares."""

    account: int
    name: str
    percent: int


def list_members(
    transaction: Transaction, search: str = "", before: int | None = None, limit: int = _NO_LIMIT
) -> list[Member]:
    """Return members, the newest first. `search` is a part of a name, or an account's number."""
    require_readable(transaction)
    key = transaction.storable(name_key(search))
    pattern = "%" + "".join(f"!{one}" if one in "!%_" else one for one in key) + "%"
    rows = transaction.rows(_MEMBERS, (min(before or _NO_LIMIT, _NO_LIMIT), pattern, key, limit))
    standings = read_standings(transaction, [row[0] for row in rows])
    profits = {one.account: one.profit for one in standings}
    refunded = refunded_totals(transaction, [bytes(row[1]) for row in rows])
    members = []
    for account, address, *rest in rows:
        profit = profits.get(account, 0) - refunded.get(bytes(address), (0, 0))[0]
        members.append(Member._make((account, bytes(address), *rest, profit)))
    return members


def find_partners(transaction: Transaction, now_ms: int) -> dict[int, Partner]:
    """Return each member's largest counterparty among members, in the last 30 days."""
    totals: Counter[int] = Counter()
    largest: dict[int, tuple[int, int]] = {}
    for one, other, lots in transaction.rows(_PAIRS, ((now_ms - PARTNER_MS) * 10**6,)):
        totals.update(dict.fromkeys((one, other), int(lots)))
        if one != other:  # The largest pairs come last.
            largest[one], largest[other] = (other, int(lots)), (one, int(lots))
    query = "SELECT account, name FROM web_leaderboard JOIN history_accounts USING (address)"
    names: dict[int, str] = dict(transaction.rows(query))
    return {
        account: Partner(other, names.get(other, ""), 100 * lots // totals[account])
        for account, (other, lots) in largest.items()
    }
