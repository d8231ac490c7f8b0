"""First in, first out: which shares were disposed of, when they were bought, and for how much."""

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Final, NamedTuple

from quorumbook.client.history.records import Disposal, EntryType, StatementEntry
from quorumbook.node.domain.units import PRICE_SCALE

UNKNOWN_NS: Final = -1
"""In place of the time of a purchase that release 0.8 or an earlier one has removed."""


class Purchase(NamedTuple):
    """Shares that were bought at one time, and are still held."""

    lots: int
    cost: int
    stamp_ns: int


Purchases = Mapping[tuple[int, bool], Sequence[Purchase]]
"""By market, and whether they are YES; the oldest first."""


class _Shares:
    """Shares of one kind in one market, the oldest first."""

    def __init__(self, market: int, *, is_yes: bool) -> None:
        self._market = market
        self._is_yes = is_yes
        self.purchases: deque[Purchase] = deque()

    def add(self, lots: int, cost: int, stamp_ns: int) -> None:
        """Add shares."""
        if lots:
            self.purchases.append(Purchase(lots, cost, stamp_ns))

    def remove(self, entry: StatementEntry, lots: int, proceeds: int) -> Iterator[Disposal]:
        """Remove the oldest shares; divisions round down, and the last part has the rest."""
        while lots:
            first = self.purchases.popleft()
            taken = min(lots, first.lots)
            cost = first.cost * taken // first.lots
            part = proceeds * taken // lots
            if taken < first.lots:
                left = Purchase(first.lots - taken, first.cost - cost, first.stamp_ns)
                self.purchases.appendleft(left)
            where = self._market, self._is_yes
            yield Disposal(*where, taken, first.stamp_ns, entry.stamp_ns, entry.kind, cost, part)
            lots -= taken
            proceeds -= part


class _Change(NamedTuple):
    """How many shares an entry has added, or (below 0) removed."""

    entry: StatementEntry
    yes: int
    no: int
    yes_cost: int
    no_cost: int


def disposals_of(entries: Iterable[StatementEntry], carried: Purchases) -> Iterator[Disposal]:
    """Yield the disposals in the statement of one account, which begins with its first entry.

    `carried` has the purchases behind the shares that are brought forward from removed months.
    """
    return _walk(_ByMarket(), entries, carried)


def purchases_after(entries: Iterable[StatementEntry], carried: Purchases) -> Purchases:
    """Return the purchases that are left at the end of such a statement."""
    shares = _ByMarket()
    deque(_walk(shares, entries, carried), maxlen=0)
    return {key: own.purchases for key, own in shares.items() if own.purchases}


def _walk(
    shares: _ByMarket, entries: Iterable[StatementEntry], carried: Purchases
) -> Iterator[Disposal]:
    for _, parts in groupby(_changes(entries), lambda one: one.entry[2:4]):
        changes = list(parts)
        if changes[0].entry.kind == EntryType.CONVERT:
            # The merge of a NET account can follow in the same event.
            converted = [one for one in changes if one.entry.kind == EntryType.CONVERT]
            yield from _convert(shares, converted)
            changes = changes[len(converted) :]
        for change in changes:
            if change.entry.kind == EntryType.BROUGHT_FORWARD:
                _bring_forward(shares, change, carried)
            else:
                yield from _apply(shares, change)


def _bring_forward(shares: _ByMarket, change: _Change, carried: Purchases) -> None:
    for is_yes, lots, cost in (
        (True, change.yes, change.yes_cost),
        (False, change.no, change.no_cost),
    ):
        key = change.entry.market, is_yes
        purchases = carried.get(key, ())
        if sum(purchase.lots for purchase in purchases) != lots:
            purchases = [Purchase(lots, cost, UNKNOWN_NS)]
        for purchase in purchases:
            shares[key].add(*purchase)


class _ByMarket(defaultdict[tuple[int, bool], _Shares]):
    def __missing__(self, key: tuple[int, bool]) -> _Shares:
        found = self[key] = _Shares(key[0], is_yes=key[1])
        return found


def _changes(entries: Iterable[StatementEntry]) -> Iterator[_Change]:
    """Compare each entry with the one before it in the same market."""
    last: dict[int, tuple[int, int, int, int]] = {}
    for entry in entries:
        if entry.market:
            after = entry.yes, entry.no, entry.yes_cost, entry.no_cost
            before = last.get(entry.market, (0, 0, 0, 0))
            last[entry.market] = after
            yield _Change(entry, *(new - old for new, old in zip(after, before, strict=True)))


def _apply(shares: defaultdict[tuple[int, bool], _Shares], change: _Change) -> Iterator[Disposal]:
    entry = change.entry
    for is_yes, lots, cost in (
        (True, change.yes, change.yes_cost),
        (False, change.no, change.no_cost),
    ):
        own = shares[entry.market, is_yes]
        if lots > 0:
            own.add(lots, cost, entry.stamp_ns)
        elif lots < 0 and entry.kind == EntryType.SHARES_MOVED:
            for _ in own.remove(entry, -lots, 0):
                pass  # Another account of the owner has them, and their cost.
        elif lots < 0:
            yield from own.remove(entry, -lots, _proceeds(entry, -lots, is_yes=is_yes))


def _proceeds(entry: StatementEntry, lots: int, *, is_yes: bool) -> int:
    """Return what shares have brought: of a pair that is merged, each half brings half."""
    if entry.kind == EntryType.MERGE:
        return PRICE_SCALE * lots // 2
    if entry.kind == EntryType.REDEEM:
        return lots * (entry.price if is_yes else PRICE_SCALE - entry.price)
    return entry.amount


def _convert(
    shares: defaultdict[tuple[int, bool], _Shares], changes: list[_Change]
) -> Iterator[Disposal]:
    """Exchange NO for cash and YES of other markets: these have cost the rest of what it had cost.

    Only cash beyond the cost of the NO is a gain.
    """
    given = [one for one in changes if one.no < 0]
    taken = [one for one in changes if one.yes > 0]
    cash = sum(one.entry.amount for one in changes)
    disposals: list[Disposal] = []
    for one in given:
        disposals += shares[one.entry.market, False].remove(one.entry, -one.no, 0)
    cost = sum(one.cost for one in disposals)
    kept = max(cost - cash, 0) if taken else 0
    for place, one in enumerate(taken):
        part = kept // len(taken) + (kept % len(taken) if place == 0 else 0)
        shares[one.entry.market, True].add(one.yes, part, one.entry.stamp_ns)
    # What went into the new shares is no loss: the gain is spread over all that were given.
    proceeds, lots = cash + kept, sum(one.lots for one in disposals)
    for disposal in disposals:
        part = proceeds * disposal.lots // lots
        proceeds, lots = proceeds - part, lots - disposal.lots
        yield disposal._replace(proceeds=part)
