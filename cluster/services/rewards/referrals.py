"""Forkast's rule for referrals: a part of a friend's fees for the referrer, and one refunded."""

from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import opened_ns
from quorumbook.client.history.moved_months import enter_if_moved
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, Kind
from quorumbook.cluster.runtime.catalogue.reward_terms import (
    DayTerms,
    Referral,
    ReferralTerms,
    in_force,
)
from quorumbook.node.domain.units import BPS_SCALE

FindReferral = Callable[[Transaction, bytes], Referral | None]


class Owner(NamedTuple):
    """A wallet, and its main account."""

    address: bytes
    account: int


class _Part(NamedTuple):
    address: bytes
    kind: Kind
    bps: int


class ReferralDay:
    """The fills of one day. Parts are of the fee less the maker's rebate: what the exchange keeps.

    So no set of wallets gets back more than it has paid.
    """

    def __init__(self, terms: DayTerms, find: FindReferral) -> None:
        """Ask `find` for a wallet's referrer, once."""
        self._terms = terms.referral_terms
        self._excluded = set(map(bytes.fromhex, terms.excluded))
        self._find = find
        self._referrals: dict[bytes, Referral | None] = {}
        self._deposited: dict[int, dict[int, int | None]] = {}
        """By account and amount: when its deposits reached that."""
        self._sums: Counter[tuple[bytes, Kind]] = Counter()
        self._last_parts: list[_Part] = []

    @property
    def is_on(self) -> bool:
        """Whether any fill of the day may earn."""
        return any(one.is_on for one in self._terms)

    @property
    def used(self) -> dict[str, Referral]:
        """The referrals of those who have traded, by friend."""
        return {friend.hex(): one for friend, one in sorted(self._referrals.items()) if one}

    def add_fill(self, transaction: Transaction, at_ns: int, *sides: tuple[Owner, int]) -> None:
        """Count the fees of a fill's maker and taker."""
        self._last_parts = []
        terms, ((maker, _), (taker, _)) = in_force(self._terms, at_ns), sides
        if terms is None or self._are_related(transaction, maker.address, taker.address):
            return
        for owner, fee in sides:
            self._last_parts = self._parts(transaction, owner, terms, at_ns) if fee else []
            self._add(fee)

    def add_rebate(self, amount: int) -> None:
        """Take off what the maker got of the last taker's fee."""
        self._add(-amount)

    def note_deposit(self, account: int) -> None:
        """Look at an account's deposits again."""
        self._deposited.pop(account, None)

    def earnings(self) -> Iterator[Earning]:
        """Yield what referrers and friends get. It rounds down."""
        for (address, kind), total in self._sums.items():
            yield Earning(address, kind, 0, total // BPS_SCALE)

    def _add(self, fee: int) -> None:
        for address, kind, bps in self._last_parts:
            self._sums[address, kind] += fee * bps

    def _referral(self, transaction: Transaction, friend: bytes) -> Referral | None:
        if friend not in self._referrals:
            self._referrals[friend] = self._find(transaction, friend)
        return self._referrals[friend]

    def _are_related(self, transaction: Transaction, *addresses: bytes) -> bool:
        """Return whether two sides are one owner, a friend and the referrer, or friends of one."""
        first, second = (
            {one.hex(), *([found.referrer] if (found := self._referral(transaction, one)) else ())}
            for one in addresses
        )
        return not first.isdisjoint(second)

    def _parts(
        self, transaction: Transaction, owner: Owner, terms: ReferralTerms, at_ns: int
    ) -> list[_Part]:
        referral = self._referral(transaction, owner.address)
        if referral is None or owner.address in self._excluded:
            return []
        known, least = self._deposited.setdefault(owner.account, {}), terms.least_deposit
        if least not in known:
            known[least] = _deposited_at(transaction, owner.account, least)
        if (deposited_ns := known[least]) is None:
            return []
        age_ns = at_ns - max(referral.linked_ns, deposited_ns)
        parts = (
            (
                _Part(bytes.fromhex(referral.referrer), "referral", terms.share_bps),
                terms.share_days,
            ),
            (_Part(owner.address, "refund", terms.refund_bps), terms.refund_days),
        )
        return [
            part
            for part, days in parts
            if 0 <= age_ns < days * DAY_NS and part.address not in self._excluded
        ]


def _deposited_at(transaction: Transaction, account: int, least: int) -> int | None:
    """Return when an account's deposits reached an amount; None if they have not.

    An account with removed entries counts as having reached it.
    """
    total, after = 0, [opened_ns(transaction, account), 0, 0]
    enter_if_moved(transaction, after[0])
    while row := transaction.row(
        "SELECT stamp_ns, log_index, ordinal, kind, amount FROM history_entries WHERE account = ? "
        "AND market = 0 AND stamp_ns >= ? AND (stamp_ns, log_index, ordinal) > (?, ?, ?) "
        "AND kind IN (?, ?) ORDER BY stamp_ns, log_index, ordinal LIMIT 1",
        (account, after[0], *after, int(EntryType.DEPOSIT), int(EntryType.BROUGHT_FORWARD)),
    ):
        *after, kind, amount = row
        total += amount
        if kind == EntryType.BROUGHT_FORWARD:
            return 0
        if total >= least:
            return after[0]
    return None
