"""With whom members trade. The cost depends only on the members who are asked about."""

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Final, NamedTuple

from quorumbook.client.formats import events as formats
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.event_log import unpack_frames
from quorumbook.client.history.moments import time_before
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import EntryType
from quorumbook.cluster.runtime.catalogue.refunds import MEMBER_ACCOUNTS
from quorumbook.node.domain.events import ORDER_FILLED
from quorumbook.node.protocol.messages import EXECUTIONS

PARTNER_MS: Final = 30 * 86_400_000
FILLS: Final = 20
"""So many of a member's fills count. They are the largest, so small bets hide nothing."""


class Partner(NamedTuple):
    """The member on the other side of `percent` of the shares in somebody's largest fills."""

    account: int
    name: str
    percent: int


def find_partners(
    transaction: Transaction, members: Iterable[int], now_ms: int
) -> dict[int, Partner]:
    """Return the largest counterparty among members, in 30 days, for those who have one."""
    since_ns = (now_ms - PARTNER_MS) * 10**6
    return {one: found for one in members if (found := _partner(transaction, one, since_ns))}


def _partner(transaction: Transaction, member: int, since_ns: int) -> Partner | None:
    fills = _largest_fills(transaction, member, since_ns)
    if not fills:
        return None
    frames = _last_rows(transaction, {row[1] for row in fills})
    by_account: Counter[int] = Counter()
    for lots, log_index, fill in fills:
        sides = _sides_in(frames[log_index], log_index, fill)
        if len(sides) < 2:
            sides = _sides_in(_whole_entry(transaction, log_index), log_index, fill)
        by_account.update(dict.fromkeys(sides, lots))
    by_member: Counter[tuple[int, str]] = Counter()
    for account, owner, name in _members_of(transaction, by_account):
        if owner != member:
            by_member[owner, name] += by_account[account]
    if not by_member:
        return None
    lots, (owner, name) = max((lots, who) for who, lots in by_member.items())
    return Partner(owner, name, 100 * lots // sum(row[0] for row in fills))


def _largest_fills(transaction: Transaction, member: int, since_ns: int) -> list[Row]:
    """Return lots, log index and id. The fills of the member's agents count too."""
    agents = "SELECT account FROM history_accounts WHERE owner > 0 AND owner = ?"
    fills = {
        row
        for (account,) in [(member,), *transaction.rows(agents, (member,))]
        for row in transaction.rows(
            "SELECT lots, log_index, fill_id FROM history_entries "
            "WHERE account = ? AND stamp_ns >= ? AND kind = ? ORDER BY 1 DESC, 3 DESC LIMIT ?",
            (account, since_ns, int(EntryType.FILL), FILLS),
        )
    }
    return sorted(fills)[-FILLS:]


def _last_rows(transaction: Transaction, indexes: Collection[int]) -> dict[int, bytes]:
    """Return the events of the row of `history_log` in which each log entry ends."""
    places = ", ".join(["(CAST(? AS BIGINT))"] * len(indexes))
    rows = transaction.rows(
        "SELECT v.column1, (SELECT frames FROM history_log WHERE feed = ? "  # noqa: S608 - only placeholders
        "AND stamp_ns >= ? AND log_index <= v.column1 "
        f"ORDER BY log_index DESC, ordinal DESC LIMIT 1) FROM (VALUES {places}) AS v",
        (EXECUTIONS, time_before(transaction, min(indexes)), *indexes),
    )
    return {index: unpack_frames(packed) if packed else b"" for index, packed in rows}


def _whole_entry(transaction: Transaction, log_index: int) -> bytes:
    """Return the events of all rows that may have a part of a log entry."""
    rows = transaction.rows(
        "SELECT frames FROM history_log WHERE feed = ? AND log_index = ? AND stamp_ns >= ? "
        "ORDER BY ordinal",
        (EXECUTIONS, log_index, time_before(transaction, log_index)),
    )
    own = (unpack_frames(one) for (one,) in rows)
    return b"".join([*_last_rows(transaction, [log_index - 1]).values(), *own])


def _sides_in(frames: bytes, log_index: int, fill: int) -> list[int]:
    """Return a fill's accounts from its events. An index of fills would slow the recorder."""
    accounts = []
    offset = its_index = 0
    while offset < len(frames) and its_index <= log_index:
        length, kind, its_index, _, account, _, _ = formats.HEADER.unpack_from(frames, offset)
        if its_index == log_index and kind == ORDER_FILLED:
            its_fill = formats.ORDER_FILLED.unpack_from(frames, offset)[6]
            if its_fill == fill:
                accounts.append(account)
        offset += length
    return accounts


def _members_of(transaction: Transaction, accounts: Collection[int]) -> Iterable[Row]:
    for places, some in in_lists([*accounts]):
        yield from transaction.rows(
            f"SELECT a.account, o.account, COALESCE(l.name, '') FROM {MEMBER_ACCOUNTS} "  # noqa: S608 - only placeholders
            f"LEFT JOIN web_leaderboard l ON l.address = o.address WHERE a.account IN ({places})",
            tuple(some),
        )
