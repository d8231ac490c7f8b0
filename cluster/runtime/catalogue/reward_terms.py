"""What operators and users have set: pools, the terms of referrals, and who referred whom."""

import hashlib
import hmac
import secrets
from bisect import bisect_right
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Annotated, Final, NamedTuple

from msgspec import Meta, Struct

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.catalogue.migrations import has_group
from quorumbook.node.domain.terms import CLOSED, RESOLVED, VOIDED
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

LEAST: Final = MICRO_USDC_PER_USDC
"""The smallest payment, and the least that an owner's resting orders must earn in a day."""
Hex = Annotated[str, Meta(pattern="^([0-9a-f]{2})+$")]


class Settings(NamedTuple):
    """What is fixed when rewards are first turned on."""

    secret: bytes
    """Each day's secret follows from it, so a restored database samples the same moments."""
    first_day_ns: int
    vault: bytes
    """Empty with play money."""
    inbox_cursor: int
    """No entry of that vault's inbox up to here is a payment of rewards."""

    def secret_of(self, day_ns: int) -> bytes:
        """Return what decides a day's moments. Nobody may see it before the day has ended."""
        return hmac.digest(self.secret, day_text(day_ns).encode(), "sha256")

    def hash_of(self, day_ns: int) -> bytes:
        """Return what is published in advance, so that nobody can choose the moments later."""
        return hashlib.sha256(self.secret_of(day_ns)).digest()


class Pool(Struct, frozen=True, forbid_unknown_fields=True):
    """A market's liquidity rewards from a time on. `daily` is 0 if they end."""

    market: int
    since_ns: int
    daily: int
    min_lots: int
    max_spread: int
    """The distance from the middle at which an order no longer scores, in price units."""


class ReferralTerms(Struct, frozen=True, forbid_unknown_fields=True):
    """What fills earn from a time on. The defaults are Forkast's."""

    since_ns: int
    share_bps: int = 1_000
    share_days: int = 183
    refund_bps: int = 2_500
    refund_days: int = 91
    least_deposit: int = 5 * MICRO_USDC_PER_USDC

    @property
    def is_on(self) -> bool:
        """Whether anybody gets anything."""
        return bool(self.share_bps or self.refund_bps)


class Referral(Struct, frozen=True, forbid_unknown_fields=True):
    """A friend's referrer, and when the friend named them."""

    referrer: Hex
    linked_ns: int


class DayTerms(Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    """All that decides a day's rewards, apart from the log and who referred whom."""

    day_ns: int
    secret: Hex
    pools: list[Pool]
    """The oldest first."""
    referral_terms: list[ReferralTerms]
    excluded: list[Hex]
    pays_by_minute: bool = False
    """Statements of earlier releases lack it. Their minutes with a score shared the whole pool."""

    def secret_hash(self) -> bytes:
        """Return what `Settings.hash_of` has given for the day."""
        return hashlib.sha256(bytes.fromhex(self.secret)).digest()


def day_of(time_ns: int) -> int:
    """Return the beginning of a time's day in UTC."""
    return time_ns - time_ns % DAY_NS


def day_text(time_ns: int) -> str:
    """Return a time's day in UTC, such as 2027-01-31."""
    return datetime.fromtimestamp(time_ns // 10**9, UTC).date().isoformat()


def in_force[Terms: (Pool, ReferralTerms)](changes: Sequence[Terms], time_ns: int) -> Terms | None:
    """Return the last of some changes, the oldest first, that was made up to a time."""
    place = bisect_right(changes, time_ns, key=lambda one: one.since_ns)
    return changes[place - 1] if place else None


def read_settings(transaction: Transaction) -> Settings | None:
    """Return the settings; None if rewards were never turned on."""
    if not has_group(transaction, "web_rewards"):
        return None
    row = transaction.row(
        "SELECT secret, first_day_ns, vault, inbox_cursor FROM web_reward_settings"
    )
    return Settings(bytes(row[0]), row[1], bytes(row[2]), row[3]) if row else None


def begin(transaction: Transaction, now_ns: int, vault: bytes, inbox_cursor: int) -> None:
    """Make the settings, unless there are some."""
    transaction.execute(
        "INSERT INTO web_reward_settings VALUES (1, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        (secrets.token_bytes(32), day_of(now_ns), vault, inbox_cursor),
    )


def set_pool(transaction: Transaction, pool: Pool) -> None:
    """Note a change of a market's pool."""
    transaction.execute(
        "INSERT INTO web_reward_pools VALUES (?, ?, ?, ?, ?)",
        (pool.market, pool.since_ns, pool.daily, pool.min_lots, pool.max_spread),
    )


def pools_between(transaction: Transaction, since_ns: int, until_ns: int) -> list[Pool]:
    """Return the pools at a time and their changes before another, the oldest first.

    Markets that the history knows as over at the first time are left out.
    """
    unless_over = (
        "AND NOT EXISTS (SELECT 1 FROM history_market_states s WHERE s.market = p.market "  # noqa: S608
        f"AND s.stamp_ns < {since_ns:d} AND s.state IN ({CLOSED}, {RESOLVED}, {VOIDED}))"
    ) * transaction.has_table("history_market_states")
    rows = transaction.rows(
        "SELECT market, since_ns, daily, min_lots, max_spread FROM web_reward_pools p "  # noqa: S608
        "WHERE since_ns < ? AND (daily > 0 OR since_ns > ?) AND NOT EXISTS (SELECT 1 FROM "
        "web_reward_pools q WHERE q.market = p.market AND q.since_ns > p.since_ns "
        f"AND q.since_ns <= ?) {unless_over} ORDER BY since_ns, market",
        (until_ns, since_ns, since_ns),
    )
    return [Pool(*row) for row in rows]


def pools_at(transaction: Transaction, time_ns: int) -> dict[int, Pool]:
    """Return the pools at a time, by market in ascending order."""
    pools = pools_between(transaction, time_ns, time_ns + 1)
    return {one.market: one for one in sorted(pools, key=lambda one: one.market)}


def set_referral_terms(transaction: Transaction, terms: ReferralTerms) -> None:
    """Note a change of the terms."""
    transaction.execute(
        "INSERT INTO web_referral_terms VALUES (?, ?, ?, ?, ?, ?)",
        [getattr(terms, name) for name in terms.__struct_fields__],
    )


def referral_terms(transaction: Transaction, until_ns: int) -> list[ReferralTerms]:
    """Return all changes of the terms before a time, the oldest first."""
    rows = transaction.rows(
        f"SELECT {', '.join(ReferralTerms.__struct_fields__)} FROM web_referral_terms "  # noqa: S608
        "WHERE since_ns < ? ORDER BY since_ns",
        (until_ns,),
    )
    return [ReferralTerms(*row) for row in rows]


def referral_terms_at(transaction: Transaction, time_ns: int) -> ReferralTerms | None:
    """Return the terms at a time; None while referrals are off."""
    terms = in_force(referral_terms(transaction, time_ns + 1), time_ns)
    return terms if terms and terms.is_on else None


def exclude(transaction: Transaction, address: bytes, now_ns: int) -> None:
    """Let a wallet earn nothing on any day that is not final, and pay it nothing."""
    transaction.execute(
        "INSERT INTO web_reward_excluded VALUES (?, ?) ON CONFLICT DO NOTHING", (address, now_ns)
    )


def include(transaction: Transaction, address: bytes) -> None:
    """Undo `exclude`."""
    transaction.execute("DELETE FROM web_reward_excluded WHERE address = ?", (address,))


def excluded(transaction: Transaction) -> list[bytes]:
    """Return the wallets that earn nothing."""
    rows = transaction.rows("SELECT address FROM web_reward_excluded ORDER BY address")
    return [bytes(address) for (address,) in rows]


def terms_of_day(transaction: Transaction, settings: Settings, day_ns: int) -> DayTerms:
    """Return a day's terms, as far as they are known."""
    end_ns = day_ns + DAY_NS
    return DayTerms(
        day_ns,
        settings.secret_of(day_ns).hex(),
        pools_between(transaction, day_ns, end_ns),
        referral_terms(transaction, end_ns),
        [one.hex() for one in excluded(transaction)],
        pays_by_minute=True,
    )


def add_referral(transaction: Transaction, friend: bytes, referrer: bytes, now_ns: int) -> None:
    """Note a friend's referrer, unless the friend has one."""
    transaction.execute(
        "INSERT INTO web_referrals VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
        (friend, referrer, now_ns),
    )


def referral_of(transaction: Transaction, friend: bytes) -> Referral | None:
    """Return who has referred a wallet."""
    row = transaction.row(
        "SELECT referrer, linked_ns FROM web_referrals WHERE friend = ?", (friend,)
    )
    return Referral(bytes(row[0]).hex(), row[1]) if row else None


def count_friends(transaction: Transaction, referrer: bytes) -> int:
    """Return how many wallets somebody has referred."""
    rows = transaction.rows("SELECT COUNT(*) FROM web_referrals WHERE referrer = ?", (referrer,))
    return int(rows[0][0])
