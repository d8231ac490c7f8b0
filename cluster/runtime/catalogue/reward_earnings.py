"""What owners have earned, by day, and what they were paid."""

from collections import Counter
from collections.abc import Sequence
from typing import Final, Literal, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.catalogue.reward_tables import LOCK
from quorumbook.cluster.runtime.catalogue.reward_terms import LEAST, Settings, read_settings

Kind = Literal["liquidity", "referral", "refund"]
_IS_FINAL: Final = f"until_ns = day_ns + {DAY_NS}"
_EARNING: Final = ("address", "kind", "market", "amount", "pool")


class Earning(NamedTuple):
    """What an owner has earned in a day. Only liquidity has a market, and the day's pool."""

    address: bytes
    kind: Kind
    market: int
    amount: int
    pool: int = 0


class Cost(NamedTuple):
    """What all have earned. `referrals` includes the friends' refunds."""

    liquidity: int = 0
    referrals: int = 0


class Totals(NamedTuple):
    """What an owner has earned on final days, and has been paid."""

    earned: int
    paid: int

    @property
    def owed(self) -> int:
        """Below 0 while a restored database has not calculated all paid days again."""
        return self.earned - self.paid


def first_open_day(transaction: Transaction, settings: Settings) -> int:
    """Return the first day that is not final."""
    row = transaction.row(
        f"SELECT until_ns FROM web_reward_days WHERE {_IS_FINAL} ORDER BY day_ns DESC LIMIT 1"  # noqa: S608
    )
    return int(row[0]) if row else settings.first_day_ns


def save_day(
    transaction: Transaction,
    day_ns: int,
    until_ns: int,
    earnings: Sequence[Earning],
    statement: bytes = b"",
) -> None:
    """Replace what a day has earned, unless the day is final. Its end makes it so."""
    transaction.lock(LOCK)
    if transaction.row(
        f"SELECT 1 FROM web_reward_days WHERE day_ns = ? AND {_IS_FINAL}",  # noqa: S608
        (day_ns,),
    ):
        return
    is_final = until_ns == day_ns + DAY_NS
    transaction.execute("DELETE FROM web_reward_earnings WHERE day_ns = ?", (day_ns,))
    rows = [(*one, day_ns, int(is_final)) for one in earnings]
    transaction.insert("web_reward_earnings", (*_EARNING, "day_ns", "is_final"), rows)
    transaction.upsert(
        "web_reward_days",
        ("day_ns", "until_ns", "liquidity", "referrals", "statement"),
        [(day_ns, until_ns, *cost_of(earnings), statement)],
        key=("day_ns",),
    )
    if is_final:
        sums: Counter[bytes] = Counter()
        for one in earnings:
            sums[one.address] += one.amount
        transaction.execute_many(
            "INSERT INTO web_reward_due VALUES (?, ?, 0) ON CONFLICT (address) "
            "DO UPDATE SET amount = web_reward_due.amount + excluded.amount",
            list(sums.items()),
        )


def cost_of(earnings: Sequence[Earning]) -> Cost:
    """Return the sums of some earnings."""
    liquidity = sum(one.amount for one in earnings if one.kind == "liquidity")
    return Cost(liquidity, sum(one.amount for one in earnings) - liquidity)


def costs_by_day(transaction: Transaction, since_ns: int, until_ns: int) -> dict[int, Cost] | None:
    """Return what the days that begin in a period have cost; None if rewards were never on."""
    if read_settings(transaction) is None:
        return None
    rows = transaction.rows(
        "SELECT day_ns, liquidity, referrals FROM web_reward_days "
        "WHERE day_ns >= ? AND day_ns < ? AND liquidity + referrals > 0",
        (since_ns, until_ns),
    )
    return {day_ns: Cost(*sums) for day_ns, *sums in rows}


def statement_of(transaction: Transaction, day_ns: int) -> bytes:
    """Return the statement of a final day, as JSON; nothing for another day."""
    row = transaction.row("SELECT statement FROM web_reward_days WHERE day_ns = ?", (day_ns,))
    return bytes(row[0]) if row else b""


def earnings_of(transaction: Transaction, address: bytes, day_ns: int) -> list[Earning]:
    """Return what an owner has earned in a day, which may not be final."""
    rows = transaction.rows(
        "SELECT kind, market, amount, pool FROM web_reward_earnings "
        "WHERE address = ? AND day_ns = ? ORDER BY kind, market",
        (address, day_ns),
    )
    return [Earning(address, *row) for row in rows]


def sums_by_day(
    transaction: Transaction, address: bytes, since_ns: int
) -> dict[tuple[int, bool], dict[Kind, int]]:
    """Return an owner's earnings by day, the newest first, and whether the day is final."""
    found: dict[tuple[int, bool], dict[Kind, int]] = {}
    for day_ns, is_final, kind, amount in transaction.rows(
        "SELECT day_ns, is_final, kind, SUM(amount) FROM web_reward_earnings "
        "WHERE address = ? AND day_ns >= ? GROUP BY day_ns, is_final, kind ORDER BY day_ns DESC",
        (address, since_ns),
    ):
        found.setdefault((day_ns, bool(is_final)), {})[kind] = int(amount)
    return found


def totals_of(transaction: Transaction, address: bytes) -> Totals:
    """Return an owner's totals."""
    ((earned, paid),) = transaction.rows(
        "SELECT (SELECT SUM(amount) FROM web_reward_earnings WHERE address = ? AND is_final = 1), "
        "(SELECT SUM(amount) FROM web_reward_payments WHERE address = ?)",
        (address, address),
    )
    return Totals(int(earned or 0), int(paid or 0))


def total_due(transaction: Transaction) -> tuple[int, int]:
    """Return how many owners wait for a payment, and the sum."""
    ((owners, amount),) = transaction.rows(
        "SELECT COUNT(*), SUM(amount) FROM web_reward_due WHERE amount >= ? "
        "AND address NOT IN (SELECT address FROM web_reward_excluded)",
        (LEAST,),
    )
    return owners, int(amount or 0)
