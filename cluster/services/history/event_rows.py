"""Rows for the tables of the history, made of the events of the exchange.

Each method takes whole frames in log order. Reading them here takes most of a recorder's time, so
there are no objects for single events.
"""

from collections import defaultdict
from collections.abc import Callable
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.private_events import ParlayChanged
from quorumbook.client.formats import events as formats
from quorumbook.client.history.books import Levels
from quorumbook.client.history.parlays import LEGS, PARLAY_COLUMNS, PARLAYS
from quorumbook.client.history.records import EntryType, OrderState, PastLeg
from quorumbook.client.names import text_of
from quorumbook.cluster.services.history.accounting import Accounting, Event
from quorumbook.cluster.services.history.batch import Batch
from quorumbook.node.domain import events as layout
from quorumbook.node.domain import vault_events
from quorumbook.node.domain.events import PARLAY_CHANGED_SIZE
from quorumbook.node.domain.terms import (
    FIRST_PARLAY,
    NET,
    REJECTED,
    REQUESTED,
    RESOLVED,
    SELL_NO,
    SELL_YES,
    EntryKind,
    ParlayState,
)

# Most public events change a depth, and most private ones rest or close an order. So each is first
# read as such, with its header.
_ENDS_PROPOSAL: Final = (layout.RESOLUTION_DISPUTED, layout.RESOLUTION_WITHDRAWN)
_AS_DEPTH: Final = Struct("<ih14xi16xiiq")
_AS_ORDER: Final = Struct("<ihxxqii8xqqqiiqh")
_PADDING: Final = bytes(_AS_ORDER.size)
"""Behind the last event, which may be shorter."""
MINUTE_NS: Final = 60 * 10**9
HOUR_NS: Final = 60 * MINUTE_NS


_SALES: Final = frozenset({SELL_YES, SELL_NO})
_NOT_BOUGHT: Final = frozenset({ParlayState.BID, ParlayState.UNSOLD})


class Market(NamedTuple):
    """Where a market belongs, and since when."""

    event: int
    stamp_ns: int
    log_index: int


OrderRow = list[int]
"""What happened to an order since its row was written, in the order of ORDER_COLUMNS."""


class Candle:
    """Trades of one market in one interval."""

    __slots__ = ("close", "high", "lots", "low", "open", "trades", "value")

    def __init__(self, price: int) -> None:
        self.open = self.high = self.low = self.close = price
        self.lots = self.value = self.trades = 0


class EventRows:
    """Collects rows until they are written, and knows accounts and markets."""

    def __init__(self, accounting: Accounting) -> None:
        """Begin without accounts and markets."""
        self.accounting = accounting
        self.modes: dict[int, int] = {}
        self.owners: dict[int, int] = {}
        """Of the subaccounts."""
        self.markets: dict[int, Market] = {}
        self._of_event: dict[int, list[int]] = {}
        self._left_out = 0
        """One bit for each eliminated outcome, which the next conversion or merge leaves out."""
        self.orders: dict[int, OrderRow] = {}
        self.depths: defaultdict[int, Levels] = defaultdict(dict)
        """The last size of each level that has changed, by market."""
        self.trades: list[tuple[int, ...]] = []
        self.candles: dict[tuple[int, int, int], Candle] = {}
        self.market_states: list[tuple[int, ...]] = []
        self.proposals: list[tuple[int, ...]] = []
        self.new_accounts: dict[int, tuple[object, ...]] = {}
        self.new_markets: dict[int, tuple[object, ...]] = {}
        self.new_events: list[tuple[object, ...]] = []
        self.parlays = ParlayRows()
        self._returned: set[int] = set()
        """The entries of the vault's inbox that return a withdrawal, until each is credited."""
        self._private: dict[int, Callable[[Event, int, bytes, int], None]] = {
            layout.ORDER_AMENDED: self._amended,
            layout.ORDER_DELAYED: self._delayed,
            layout.FEE_RECEIVED: self._fee_received,
            layout.DEPOSITED: self._deposited,
            layout.SETS_CHANGED: self._sets_changed,
            layout.REDEEMED: self._redeemed,
            layout.OUTCOMES_LEFT_OUT: self._outcomes_left_out,
            layout.CONVERTED: self._converted,
            layout.OUTCOMES_MERGED: self._outcomes_merged,
            layout.TRANSFERRED: self._transferred,
            layout.WITHDRAWAL: self._withdrawal,
            layout.PARLAY_CHANGED: self.parlays.take,
            vault_events.SHARES_MOVED: self._shares_moved,
        }

    # Private events: whole log entries only.

    def take_private(self, frames: bytes) -> None:
        """Take the private events of whole log entries."""
        size, offset, last_index = len(frames), 0, 0
        accounting, orders = self.accounting, self.orders
        offers = accounting.offers
        frames, read = frames + _PADDING, _AS_ORDER.unpack_from
        while offset < size:
            (
                length, kind, log_index, ordinal, account, stamp_ns,
                order_id, own_id, market, detail, leaves, intent,
            ) = read(frames, offset)  # fmt: skip
            if log_index != last_index:
                accounting.end_group()
                last_index = log_index
            start = offset
            offset += length
            if kind == layout.ORDER_RESTED:
                order, price = orders.get(order_id), detail
                if order is None:
                    orders[order_id] = [
                        account, order_id, own_id, market, intent, price, leaves,
                        0, 0, 0, _OPEN, 0, stamp_ns, stamp_ns,
                    ]  # fmt: skip
                else:
                    order[_AT_INTENT : _AT_LEAVES + 1] = intent, price, leaves
                    order[_AT_STATE] = _OPEN
                    order[_AT_CHANGED] = stamp_ns
                if intent in _SALES and self.is_net(account):
                    accounting.offer(account, market, order_id, intent, leaves)
            elif kind == layout.ORDER_CLOSED:
                order, reason = orders.get(order_id), detail
                if order is None:
                    orders[order_id] = [
                        account, order_id, own_id, market, 0, 0, leaves,
                        0, 0, 0, _ENDED, reason, stamp_ns, stamp_ns,
                    ]  # fmt: skip
                else:
                    order[_AT_LEAVES] = leaves
                    order[_AT_STATE], order[_AT_REASON], order[_AT_CHANGED] = (
                        _ENDED,
                        reason,
                        stamp_ns,
                    )
                if order_id in offers:
                    accounting.change_offer(Event(stamp_ns, log_index, ordinal), order_id, 0)
            elif kind == layout.ORDER_REDUCED:
                order_id, own_id, market, _, leaves = formats.ORDER_REDUCED.unpack_from(
                    frames, start
                )
                self._order(account, order_id, own_id, market, stamp_ns)[_AT_LEAVES] = leaves
                if order_id in offers:
                    accounting.change_offer(Event(stamp_ns, log_index, ordinal), order_id, leaves)
            elif kind == layout.ORDER_FILLED:
                event = Event(stamp_ns, log_index, ordinal)
                self._filled(event, account, *formats.ORDER_FILLED.unpack_from(frames, start))
            else:
                take = self._private.get(kind)
                if take is not None:
                    take(Event(stamp_ns, log_index, ordinal), account, frames, start)
        accounting.end_group()

    def _order(
        self, account: int, order_id: int, own_id: int, market: int, stamp_ns: int
    ) -> OrderRow:
        order = self.orders.get(order_id)
        if order is None:
            order = [account, order_id, own_id, market, *[0] * 8, stamp_ns, stamp_ns]
            self.orders[order_id] = order
        else:
            order[_AT_CHANGED] = stamp_ns
        return order

    def _filled(  # noqa: PLR0913, PLR0917 - the fields of the event
        self,
        event: Event,
        account: int,
        order_id: int,
        own_id: int,
        market: int,
        price: int,
        lots: int,
        leaves: int,
        fill_id: int,
        fee: int,
        intent: int,
        limit: int,
        liquidity: int,
    ) -> None:
        order = self._order(account, order_id, own_id, market, event.stamp_ns)
        order[_AT_INTENT] = intent
        order[_AT_PRICE] = limit or order[_AT_PRICE]
        order[_AT_LEAVES] = leaves
        order[_AT_FILLED] += lots
        order[_AT_VALUE] += price * lots
        order[_AT_FEE] += fee
        order[_AT_STATE] = _OPEN if leaves else _FILLED_STATE
        if order_id in self.accounting.offers:
            self.accounting.change_offer(event, order_id, leaves)
        self.accounting.fill(
            event,
            *(account, market, order_id, own_id, fill_id, intent, liquidity, price, lots, fee),
        )

    def _amended(self, event: Event, account: int, frames: bytes, start: int) -> None:
        order_id, own_id, market, price, _, leaves, _ = formats.ORDER_AMENDED.unpack_from(
            frames, start
        )
        order = self._order(account, order_id, own_id, market, event.stamp_ns)
        order[_AT_PRICE : _AT_LEAVES + 1] = price, leaves
        self.accounting.change_offer(event, order_id, leaves)

    def _delayed(self, event: Event, account: int, frames: bytes, start: int) -> None:
        """Record a waiting order as open. A sale has locked its shares, like a resting one."""
        fields = formats.ORDER_DELAYED.unpack_from(frames, start)
        order_id, own_id, market, price, lots, _, intent, _ = fields
        order = self._order(account, order_id, own_id, market, event.stamp_ns)
        order[_AT_INTENT : _AT_LEAVES + 1] = intent, price, lots
        order[_AT_STATE] = _OPEN
        if intent in _SALES and self.is_net(account):
            self.accounting.offer(account, market, order_id, intent, lots)

    def _fee_received(self, event: Event, account: int, frames: bytes, start: int) -> None:
        order_id, _, market, fill_id, amount = formats.FEE_RECEIVED.unpack_from(frames, start)
        self.accounting.fee_received(event, account, market, order_id, fill_id, amount)

    def _deposited(self, event: Event, account: int, frames: bytes, start: int) -> None:
        amount, _, entry = formats.DEPOSITED.unpack_from(frames, start)
        kind = EntryType.WITHDRAWAL if entry in self._returned else EntryType.DEPOSIT
        self._returned.discard(entry)
        self.accounting.move_cash(event, account, kind, amount)

    def _sets_changed(self, event: Event, account: int, frames: bytes, start: int) -> None:
        market, lots, _ = formats.SETS_CHANGED.unpack_from(frames, start)
        if lots > 0:
            self.accounting.split(event, account, market, lots)
        else:
            self.accounting.merge(event, account, market, -lots)

    def _redeemed(self, event: Event, account: int, frames: bytes, start: int) -> None:
        self.accounting.redeem(event, account, *formats.REDEEMED.unpack_from(frames, start))

    def _outcomes_left_out(self, _: Event, __: int, frames: bytes, start: int) -> None:
        _number, bits = formats.OUTCOMES_LEFT_OUT.unpack_from(frames, start)
        self._left_out = int.from_bytes(bits, "little")

    def _converted(self, event: Event, account: int, frames: bytes, start: int) -> None:
        number, lots, cash, _, bits = formats.CONVERTED.unpack_from(frames, start)
        chosen = int.from_bytes(bits, "little")
        markets = self._remaining_outcomes(number, event.log_index)
        named = [market for place, market in markets.items() if chosen >> place & 1]
        others = [market for place, market in markets.items() if not chosen >> place & 1]
        self.accounting.convert(event, account, named, others, lots, cash)

    def _outcomes_merged(self, event: Event, account: int, frames: bytes, start: int) -> None:
        number, lots, _ = formats.OUTCOMES_MERGED.unpack_from(frames, start)
        markets = self._remaining_outcomes(number, event.log_index)
        self.accounting.merge_outcomes(event, account, list(markets.values()), lots)

    def _remaining_outcomes(self, event: int, log_index: int) -> dict[int, int]:
        """Return the markets that a conversion or a merge changes, by their place in the event."""
        left_out, self._left_out = self._left_out, 0
        markets = enumerate(self._markets_of(event, log_index))
        return {place: market for place, market in markets if not left_out >> place & 1}

    def _markets_of(self, event: int, log_index: int) -> list[int]:
        """Return the markets that an event had at a log index, in their order."""
        numbers = self._of_event.get(event, ())
        return sorted(one for one in numbers if self.markets[one].log_index <= log_index)

    def add_market(self, number: int, market: Market) -> None:
        """Remember a market that is new, or recorded already."""
        if number not in self.markets:
            self._of_event.setdefault(market.event, []).append(number)
        self.markets[number] = market

    def _transferred(self, event: Event, account: int, frames: bytes, start: int) -> None:
        _, amount, _, _ = formats.TRANSFERRED.unpack_from(frames, start)
        self.accounting.move_cash(event, account, EntryType.TRANSFER, amount)

    def _withdrawal(self, event: Event, account: int, frames: bytes, start: int) -> None:
        _, amount, _, state, fee = formats.WITHDRAWAL.unpack_from(frames, start)
        amount += fee
        if state == REQUESTED:
            self.accounting.move_cash(event, account, EntryType.WITHDRAWAL, -amount)
        elif state == REJECTED:
            self.accounting.move_cash(event, account, EntryType.WITHDRAWAL, amount)

    def _shares_moved(self, event: Event, account: int, frames: bytes, start: int) -> None:
        fields = formats.SHARES_MOVED.unpack_from(frames, start)
        self.accounting.move_shares(event, account, *fields)

    # Public events.

    def take_public(self, frames: bytes) -> None:
        """Take events of markets. Of a parlay, only its trades and its final price are kept."""
        size, offset, header = len(frames), 0, formats.HEADER.unpack_from
        frames, read, depths = frames + _PADDING, _AS_DEPTH.unpack_from, self.depths
        while offset < size:
            length, kind, market, price, side, lots = read(frames, offset)
            start = offset
            offset += length
            if kind == layout.DEPTH:
                if market < FIRST_PARLAY:
                    depths[market][side, price] = lots
                continue
            _, _, log_index, ordinal, market, _, stamp_ns = header(frames, start)
            if kind == layout.FILL:
                fields = formats.FILL.unpack_from(frames, start)
                fill_id, price, match, lots, side, maker, taker = fields
                self.trades.append(
                    (
                        *(market, stamp_ns, log_index, ordinal, fill_id, price, lots),
                        *(match, side, maker, taker),
                    )
                )
                if market < FIRST_PARLAY:
                    self._count_trade(market, stamp_ns, price, lots)
            elif kind == layout.MARKET_STATE:
                state, price = formats.MARKET_STATE.unpack_from(frames, start)
                if market < FIRST_PARLAY or state == RESOLVED:
                    self.market_states.append((market, stamp_ns, log_index, ordinal, state, price))
            elif kind == layout.RESOLUTION_PROPOSED:
                price, *_ = formats.RESOLUTION_PROPOSED.unpack_from(frames, start)
                self.proposals.append((market, stamp_ns, log_index, ordinal, 0, price))
            elif kind in _ENDS_PROPOSAL:
                self.proposals.append((market, stamp_ns, log_index, ordinal, 1, 0))
            elif kind == layout.MARKET_CREATED and market < FIRST_PARLAY:
                event, _, _, _, name = formats.MARKET_CREATED.unpack_from(frames, start)
                self.add_market(market, created := Market(event, stamp_ns, log_index))
                self.new_markets[market] = market, _text(name), *created
            elif kind == layout.OUTCOME_NAMED:
                (name,) = formats.OUTCOME_NAMED.unpack_from(frames, start)
                self.new_markets[market] = market, _text(name), *self.markets[market]

    def _count_trade(self, market: int, stamp_ns: int, price: int, lots: int) -> None:
        value = price * lots
        for width in (MINUTE_NS, HOUR_NS):
            key = market, width, stamp_ns - stamp_ns % width
            candle = self.candles.get(key)
            if candle is None:
                candle = self.candles[key] = Candle(price)
            elif price > candle.high:
                candle.high = price
            elif price < candle.low:
                candle.low = price
            candle.close = price
            candle.lots += lots
            candle.value += value
            candle.trades += 1

    # Events of the exchange itself.

    def take_venue(self, frames: bytes) -> None:
        """Take the events of whole log entries about the exchange itself."""
        size, offset = len(frames), 0
        while offset < size:
            length, kind, log_index, _, _, _, stamp_ns = formats.HEADER.unpack_from(frames, offset)
            start = offset
            offset += length
            if kind == layout.ACCOUNT_OPENED:
                account, mode, address = formats.ACCOUNT_OPENED.unpack_from(frames, start)
                self.modes[account] = mode
                self.new_accounts[account] = account, mode, 0, address, stamp_ns, log_index
            elif kind == layout.SUBACCOUNT_OPENED:
                account, owner, _ = formats.SUBACCOUNT_OPENED.unpack_from(frames, start)
                self.owners[account] = owner
                opened = self.new_accounts[account]  # By the event before.
                self.new_accounts[account] = *opened[:2], owner, *opened[3:]
            elif kind == layout.EVENT_CREATED:
                event, exclusive, name = formats.EVENT_CREATED.unpack_from(frames, start)
                self.new_events.append((event, exclusive, _text(name), stamp_ns, log_index))
            elif kind == vault_events.INBOX_CONSUMED:
                self.take_inbox(*formats.INBOX_CONSUMED.unpack_from(frames, start)[:2])

    def take_inbox(self, entry: int, kind: int) -> None:
        """Note what an entry of the vault's inbox is. Its private event always says "deposited"."""
        if kind == EntryKind.RETURNED:
            self._returned.add(entry)

    def is_net(self, account: int) -> bool:
        """Return whether an account merges its pairs by itself."""
        return self.modes[account] == NET


def _text(name: bytes) -> str:
    """Return a name as text that every database takes."""
    return text_of(name).replace("\0", "\N{REPLACEMENT CHARACTER}")


ORDER_COLUMNS: Final = (
    *("account", "order_id", "client_order_id", "market", "intent", "price", "leaves"),
    *("filled", "value", "fee", "state", "reason", "opened_ns", "changed_ns"),
)
_AT_INTENT, _AT_PRICE, _AT_LEAVES, _AT_FILLED, _AT_VALUE, _AT_FEE, _AT_STATE = range(4, 11)
_AT_REASON, _AT_CHANGED = 11, 13
_OPEN: Final = int(OrderState.OPEN)
_FILLED_STATE: Final = int(OrderState.FILLED)
_ENDED: Final = int(OrderState.CLOSED)


class ParlayRows:
    """Keeps the last event of each parlay until it is written. That event has all of the parlay."""

    def __init__(self) -> None:
        """Begin without events."""
        self._changed: dict[int, ParlayChanged] = {}

    def take(self, _: Event, account: int, frames: bytes, start: int) -> None:
        """Take an event of an account's stream. The house's copy is left out."""
        (one,) = iterate_events(frames[start : start + PARLAY_CHANGED_SIZE])
        assert isinstance(one, ParlayChanged)
        if one.account == account and one.state not in _NOT_BOUGHT:
            self._changed[one.parlay] = one

    def write(self, batch: Batch) -> None:
        """Write what has changed, and forget it."""
        if not self._changed:
            return
        parlays, legs = [], []
        for one in self._changed.values():
            key, times = (one.account, one.parlay), (one.placed_ns, one.header.stamp_ns)
            parlays.append(
                (*key, one.house, *times, int(one.state), one.price, one.lots, one.final_price)
            )
            legs += [
                (*key, leg.market, one.placed_ns, int(leg.is_yes), leg.price, int(leg.result))
                for leg in one.legs
            ]
        batch.upsert(PARLAYS, PARLAY_COLUMNS, parlays, key=PARLAY_COLUMNS[:2])
        batch.upsert(LEGS, PastLeg._fields, legs, key=PastLeg._fields[:3])
        self._changed.clear()
