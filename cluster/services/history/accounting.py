"""What accounts have, and what it has cost them, from their events alone.

The average cost method: a sale of n of N shares takes n/N of what all N have cost. Fees belong to
the cost of a purchase, and are taken off what a sale brings. Divisions round down, and the rest
stays with the shares that are left, so that nothing is lost in the end.
"""

from collections.abc import Callable
from typing import Final, NamedTuple

from quorumbook.client.history.records import EntryType
from quorumbook.cluster.runtime.venue.position_cost import Position
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, SELL_YES
from quorumbook.node.domain.units import PRICE_SCALE

MERGE_PART: Final = 1 << 20
"""The first `part` of the entries about pairs that became cash by themselves after an event."""


class Balance:
    """An account's cash, free or locked, and how much of it was deposited."""

    __slots__ = ("cash", "deposited", "is_net")

    def __init__(self, cash: int = 0, deposited: int = 0, *, is_net: bool) -> None:
        self.is_net = is_net
        self.cash = cash
        self.deposited = deposited


class Event(NamedTuple):
    """What every entry says about the event that caused it."""

    stamp_ns: int
    log_index: int
    ordinal: int


PositionKey = tuple[int, int]
"""Account and market."""
Entry = tuple[int, ...]


class Accounting:
    """Applies changes in log order, and collects an entry for each.

    Call `end_group` after the events of each log entry.
    """

    def __init__(
        self,
        load_balance: Callable[[int], Balance],
        load_position: Callable[[int, int], Position],
    ) -> None:
        """Begin with what the callbacks return for accounts and positions."""
        self._load_balance = load_balance
        self._load_position = load_position
        self.balances: dict[int, Balance] = {}
        self.positions: dict[PositionKey, Position] = {}
        self.entries: list[Entry] = []
        self.changed_balances: set[int] = set()
        self.changed_positions: set[PositionKey] = set()
        self.offers: dict[int, tuple[PositionKey, bool, int]] = {}
        """Resting sales of NET accounts by order id: whose, whether of YES, and how many lots."""
        self._offered: dict[tuple[PositionKey, bool], int] = {}
        """Lots in these, which cannot be merged."""
        self._pairs: dict[PositionKey, Event] = {}
        """Positions of NET accounts that may have free pairs."""

    def balance(self, account: int) -> Balance:
        """Return an account's balance."""
        found = self.balances.get(account)
        if found is None:
            found = self.balances[account] = self._load_balance(account)
        return found

    def position(self, account: int, market: int) -> Position:
        """Return an account's position, which the caller may change."""
        key = account, market
        self.changed_positions.add(key)
        found = self.positions.get(key)
        if found is None:
            found = self.positions[key] = self._load_position(account, market)
        return found

    # Orders: a NET account keeps YES and NO side by side only while one of them is offered.

    def offer(self, account: int, market: int, order_id: int, intent: int, lots: int) -> None:
        """Note that a sale of a NET account rests with so many lots."""
        self._set_offer(order_id, (account, market), lots, is_yes=intent == SELL_YES)

    def change_offer(self, event: Event, order_id: int, lots: int) -> None:
        """Note how many lots an order has left, if it is a sale that rests."""
        offer = self.offers.get(order_id)
        if offer is not None:
            self._set_offer(order_id, offer[0], lots, is_yes=offer[1])
            self._pairs[offer[0]] = event

    def _set_offer(self, order_id: int, key: PositionKey, lots: int, *, is_yes: bool) -> None:
        before = self.offers.pop(order_id, (key, is_yes, 0))[2]
        if lots:
            self.offers[order_id] = key, is_yes, lots
        offered = self._offered.get((key, is_yes), 0) + lots - before
        if offered:
            self._offered[key, is_yes] = offered
        else:
            self._offered.pop((key, is_yes), None)

    # Changes.

    def fill(  # noqa: PLR0913, PLR0917 - a fill has as many fields as it has
        self,
        event: Event,
        account: int,
        market: int,
        order_id: int,
        client_order_id: int,
        fill_id: int,
        intent: int,
        liquidity: int,
        price: int,
        lots: int,
        fee: int,
    ) -> None:
        """Exchange cash for shares or back."""
        balance = self.balance(account)
        position = self.position(account, market)
        value = price * lots
        if intent in _BUYS:
            amount = -value - fee
            if intent == BUY_YES:
                position.yes += lots
                position.yes_cost -= amount
            else:
                position.no += lots
                position.no_cost -= amount
            if balance.is_net and position.yes and position.no:
                self._pairs[account, market] = event
        else:
            amount = value - fee
            remove = position.remove_yes if intent == SELL_YES else position.remove_no
            position.profit += amount - remove(lots)
        position.fees += fee
        position.volume += value
        balance.cash += amount
        self.changed_balances.add(account)
        self.entries.append(
            (
                *(account, *event, 0, _FILL, market, order_id, client_order_id, fill_id, intent),
                *(liquidity, price, lots, fee, amount, balance.cash, position.yes, position.no),
                *(position.yes_cost, position.no_cost, position.profit),
            )
        )

    def fee_received(
        self, event: Event, account: int, market: int, order_id: int, fill_id: int, amount: int
    ) -> None:
        """Credit a rebate, or the fee account; it is profit in the market, 0 for none."""
        self.position(account, market).profit += amount
        self._enter(
            event, account, EntryType.FEE_RECEIVED, amount, market, order_id=order_id, fill=fill_id
        )

    def move_cash(self, event: Event, account: int, kind: EntryType, amount: int) -> None:
        """Add cash (above 0) or take it (below) without a trade."""
        self.balance(account).deposited += amount
        self._enter(event, account, kind, amount)

    def split(self, event: Event, account: int, market: int, lots: int) -> None:
        """Turn cash into complete sets: half of the cost is that of YES, half that of NO."""
        half = PRICE_SCALE * lots // 2
        self.position(account, market).add(lots, lots, half, half)
        self._enter(event, account, EntryType.SPLIT, -2 * half, market, lots=lots)

    def merge(self, event: Event, account: int, market: int, lots: int, part: int = 0) -> None:
        """Turn complete sets into cash."""
        position = self.position(account, market)
        amount = PRICE_SCALE * lots
        position.profit += amount - position.remove_yes(lots) - position.remove_no(lots)
        self._enter(event, account, EntryType.MERGE, amount, market, lots=lots, part=part)

    def redeem(
        self, event: Event, account: int, market: int, price: int, yes: int, no: int, amount: int
    ) -> None:
        """Pay for the shares of a resolved or voided market."""
        position = self.position(account, market)
        position.profit += amount - position.remove_yes(yes) - position.remove_no(no)
        self._enter(
            event, account, EntryType.REDEEM, amount, market, price=price, lots=max(yes, no)
        )

    def convert(
        self, event: Event, account: int, named: list[int], others: list[int], lots: int, cash: int
    ) -> None:
        """Turn NO of the `named` markets into cash and YES of the `others`.

        The YES has cost what the NO had, less the cash. Cash beyond that is profit.
        """
        cost = 0
        for market in named:
            cost += self.position(account, market).remove_no(lots)
        kept = max(cost - cash, 0) if others else 0
        for market, share in _shared(others, kept):
            self.position(account, market).add(lots, 0, share, 0)
            if self.balance(account).is_net:
                self._pairs[account, market] = event
        for market, share in _shared(named, cash - cost + kept):
            self.position(account, market).profit += share
        amounts = dict(_shared(named, cash))
        for part, market in enumerate([*named, *others]):
            amount = amounts.get(market, 0)
            self._enter(event, account, EntryType.CONVERT, amount, market, lots=lots, part=part)

    def merge_outcomes(self, event: Event, account: int, markets: list[int], lots: int) -> None:
        """Turn YES of all outcomes into cash, of which each outcome brings the same part."""
        for part, (market, amount) in enumerate(_shared(markets, PRICE_SCALE * lots)):
            position = self.position(account, market)
            position.profit += amount - position.remove_yes(lots)
            kind = EntryType.MERGE_OUTCOMES
            self._enter(event, account, kind, amount, market, lots=lots, part=part)

    def move_shares(
        self, event: Event, account: int, market: int, peer: int, yes: int, no: int
    ) -> None:
        """Give shares (below 0) to `peer`, with their cost; the other half of it changes nothing.

        The giver's event comes first, and the taker's directly after it.
        """
        if yes > 0 or no > 0:
            self._enter(event, account, EntryType.SHARES_MOVED, 0, market, lots=max(yes, no))
            return
        position = self.position(account, market)
        costs = position.remove_yes(-yes), position.remove_no(-no)
        self.position(peer, market).add(-yes, -no, *costs)
        self._enter(event, account, EntryType.SHARES_MOVED, 0, market, lots=max(-yes, -no))

    def end_group(self) -> None:
        """Merge the free pairs of NET accounts, as the exchange does without an event.

        Within a log entry it can merge earlier, but the result at its end is the same.
        """
        if not self._pairs:
            return
        merges: dict[Event, int] = {}  # A conversion makes pairs in several markets.
        for key, event in self._pairs.items():
            position = self.position(*key)
            yes = position.yes - self._offered.get((key, True), 0)
            pairs = min(yes, position.no - self._offered.get((key, False), 0))
            if pairs > 0:
                earlier = merges.get(event, 0)
                merges[event] = earlier + 1
                self.merge(event, *key, pairs, MERGE_PART + earlier)
        self._pairs.clear()

    def _enter(
        self,
        event: Event,
        account: int,
        kind: EntryType,
        amount: int,
        market: int = 0,
        *,
        part: int = 0,
        order_id: int = 0,
        fill: int = 0,
        price: int = 0,
        lots: int = 0,
    ) -> None:
        balance = self.balance(account)
        balance.cash += amount
        self.changed_balances.add(account)
        position = self.position(account, market)
        self.entries.append(
            (
                *(account, *event, part, int(kind), market, order_id, 0, fill, 0),
                *(0, price, lots, 0, amount, balance.cash, position.yes, position.no),
                *(position.yes_cost, position.no_cost, position.profit),
            )
        )


def _shared(markets: list[int], amount: int) -> list[tuple[int, int]]:
    """Return equal parts of an amount by market; the first one has what cannot be shared."""
    if not markets:
        return []
    each = amount // len(markets)  # Rounds down.
    rest = amount - each * len(markets)
    return [(market, each + (rest if place == 0 else 0)) for place, market in enumerate(markets)]


_FILL: Final = int(EntryType.FILL)
_BUYS: Final = frozenset({BUY_YES, BUY_NO})
