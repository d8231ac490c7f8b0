"""Loads a snapshot: turns records into objects, each after those that it refers to."""

from typing import Final

from librt.strings import read_i64_le
from librt.vecs import append, vec
from mypy_extensions import i32, i64

from quorumbook.node.domain import identifiers, limits, records, terms, vault_records
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE
from quorumbook.node.engine.accounts.sessions import add_session, reply_page
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.arrival import Allocation, Arrival
from quorumbook.node.engine.records.background_job import (
    CANCEL_ACCOUNT,
    PURGE_ACCOUNT,
    BackgroundJob,
)
from quorumbook.node.engine.records.fee_schedule import no_fees, read_schedule
from quorumbook.node.engine.records.fields import i16_at, i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules, read_rules
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import OrderBook
from quorumbook.node.engine.records.order_group import Membership, read_group
from quorumbook.node.engine.records.pages import CLEAN
from quorumbook.node.engine.records.parlay import LEGS_SIZE, Parlay, new_parlay_market
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.price_window import read_price_window
from quorumbook.node.engine.records.protection import Vote
from quorumbook.node.engine.records.session import Handover, Key, Session
from quorumbook.node.engine.records.timer import DEAD_MANS_SWITCH, Timer
from quorumbook.node.engine.records.waiting_order import (
    DelayResult,
    WaitingOrder,
)
from quorumbook.node.engine.records.withdrawal import WithdrawalCount, WithdrawalTerms
from quorumbook.node.engine.snapshot.format import RECORD_SIZES, NewerRulesError, SnapshotError
from quorumbook.node.engine.snapshot.load_ahead import BATCH, LoadAhead
from quorumbook.node.engine.snapshot.load_markets import load_life, market_of
from quorumbook.node.engine.snapshot.load_restrictions import (
    load_account_settings,
    load_heartbeats,
    seat_keys,
    seat_order,
)
from quorumbook.node.engine.snapshot.load_staff import load_staff
from quorumbook.node.engine.snapshot.load_vault import (
    is_whole,
    load_payload,
    load_piece,
    load_vault_record,
)
from quorumbook.node.engine.snapshot.load_wide_pages import WidePages
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.ledger import collateral_of, count_held
from quorumbook.node.engine.state.state import State

PAGES_MISSING: Final = "the snapshot's counts and records differ: pages are missing"


class Loader:
    """Reads pages in key order, so that a record comes after those that it refers to."""

    def __init__(self, state: State) -> None:
        """Load into an empty state."""
        self.state: State = state
        self.position_counts: list[int] = [0]
        self.sweep_count: i64 = 0
        self.ahead: LoadAhead = LoadAhead(state)
        self.agreements: Agreements = Agreements(state)
        self.wide_pages: WidePages = WidePages(state)
        # Oldest first, and the number of the key that placed each, because keys are loaded later.
        self.resting: list[Order] = []
        self.key_numbers: vec[i64] = vec[i64]()
        # Whether an order has lost its priority to younger ones.
        self.is_requeued: bool = False
        self.grouped: list[tuple[Order, i64]] = []

    def load(self, kind: i64, number: i64, value: bytes) -> None:
        """Load one page."""
        size = RECORD_SIZES.get(kind)
        if size is None:
            raise SnapshotError(f"no records are of kind {kind}")
        if len(value) == 0 or len(value) % size != 0:
            raise SnapshotError(f"page {number} of kind {kind} has {len(value)} bytes")
        if kind == records.WINDOW:
            load_replies(self.state, number, value)
            return
        if kind == records.RECENT_IDS:
            self.wide_pages.load_recent_ids(number, value)
            return
        if kind == records.HEARTBEAT:
            load_heartbeats(self.state, number, value)
            return
        if kind == vault_records.PAYLOAD:
            load_payload(self.state, number, value)
            return
        if kind == vault_records.PIECE:
            load_piece(self.state, number, value)
            return
        if records.ARCHIVE <= kind <= records.ARCHIVED_MARKET:
            load_archive(self.state, kind, number, value)
            return
        if kind == records.ORDER:
            self.load_orders(number, value)
            return
        offset: i64 = 0
        while offset < len(value):
            self.load_record(kind, value, offset)
            offset += size

    def load_orders(self, number: i64, value: bytes) -> None:
        """Load a page of ORDER records."""
        self.wide_pages.expect_orders(number, value)
        offset: i64 = 0
        while offset < len(value):
            if offset % (BATCH * records.ORDER_SIZE) == 0:
                self.ahead.fetch_owners(value, offset)
            self.load_order(value, offset)
            offset += records.ORDER_SIZE
        page = self.state.orders.table.page(number)
        assert page is not None
        page.tidy()

    def load_record(self, kind: i64, value: bytes, offset: i64) -> None:  # noqa: C901, PLR0912 - kinds
        """Load one record."""
        if kind == records.POSITION:  # Nearly all records are orders and positions.
            self.load_position(value, offset)
        elif kind == records.PAGE_MOVE:
            self.wide_pages.move = value
        elif kind == records.WAITING_ORDER:
            load_waiting_order(self.state, self.read_order(value, offset), value, offset)
        elif kind == records.TAKER_DELAY or kind == records.DELAY_RESULT:
            load_delay(self.state, kind, value, offset)
        elif kind == records.ARRIVAL or kind == records.ALLOCATION:
            load_arrival(self.state, kind, value, offset)
        elif kind == records.PARLAY:
            load_parlay(self.state, value, offset)
        elif kind == records.HOUSE:
            load_house(self.state, value)
        elif kind == records.HANDOVER:
            load_handover(self.state, value, offset)
        elif kind == records.LATE_LIMIT:
            self.state.registers.late_limit.set(read_i64_le(value, offset))
        elif kind in (records.PROTECTION, records.VOTE, records.LONG_VOTE, records.SIGNING):
            load_protection(self.state, kind, value, offset)
        elif kind == records.TERMS or kind == records.EVENT_KEY or kind == records.WINDOW_CLOCK:
            load_life(self.state, kind, value, offset)
        elif records.WITHDRAWAL_TERMS <= kind <= records.WITHDRAWAL_COUNT:
            load_withdrawal_record(self.state, kind, value, offset)
        elif records.STAFF <= kind <= records.NOTE:
            load_staff(self.state, kind, value, offset)
        elif kind >= vault_records.VAULT:
            load_vault_record(self.state, kind, value, offset)
        elif kind >= records.KINSHIP:
            load_account_settings(self.state, kind, value, offset)
        elif kind in records.LEDGER_KINDS:
            self.load_ledger_record(kind, value, offset)
        else:
            self.load_other_record(kind, value, offset)

    def load_ledger_record(self, kind: i64, value: bytes, offset: i64) -> None:
        """Load a record with money or orders."""
        if kind == records.TREASURY:
            self.load_treasury(value)
        elif kind == records.EVENT:
            self.load_event(value, offset)
        elif kind == records.MARKET:
            self.load_market(value, offset)
        elif kind == records.ACCOUNT:
            self.load_account(value, offset)
        elif kind == records.SCHEDULE:
            self.agreements.load_schedule(value, offset)
        else:
            self.agreements.load_rules(value, offset)

    def load_other_record(self, kind: i64, value: bytes, offset: i64) -> None:
        """Load a record without money and orders."""
        if kind == records.VENUE:
            self.load_venue(value)
        elif kind == records.KEY:
            load_key(self.state, value, offset)
        elif kind == records.SESSION:
            load_session(self.state, value, offset)
        elif kind == records.SWEEP:
            self.load_job(value, offset)
        elif kind == records.WATCH:
            self.agreements.load_price_window(value, offset)
        elif kind == records.TIMER:
            self.load_timer(value, offset)
        elif kind == records.GROUP:
            self.load_group(value, offset)
        else:
            load_life(self.state, kind, value, offset)

    def load_venue(self, value: bytes) -> None:
        """Load the VENUE record."""
        state = self.state
        state.chain_digest = value[: identifiers.DIGEST_SIZE]
        state.log_index = read_i64_le(value, records.VENUE_LOG_INDEX)
        state.stamp_ns = read_i64_le(value, records.VENUE_STAMP)
        state.rules_version = i32_at(value, records.VENUE_RULES_VERSION)
        if state.rules_version > NEWEST_RULES:
            raise NewerRulesError(state.rules_version)
        state.next_rules = state.rules_version
        if i32_at(value, records.VENUE_SHARD) != state.shard:
            raise SnapshotError("the snapshot is of another shard than the genesis")
        state.writer.venue_sequence = read_i64_le(value, records.VENUE_STREAM_SEQUENCE)
        state.bytes_since_snapshot = read_i64_le(value, records.VENUE_CHECKPOINT_BYTES)
        state.commands = read_i64_le(value, records.VENUE_COMMANDS)
        state.jobs.head = read_i64_le(value, records.VENUE_SWEEP_HEAD)
        state.jobs.tail = read_i64_le(value, records.VENUE_SWEEP_TAIL)
        state.key_count = read_i64_le(value, records.VENUE_KEYS)
        state.session_count = read_i64_le(value, records.VENUE_SESSIONS)
        for number in range(limits.LIMIT_COUNT):
            state.limits[number] = read_i64_le(value, records.VENUE_LIMITS + 8 * number)

    def load_treasury(self, value: bytes) -> None:
        """Load the TREASURY record."""
        treasury = self.state.treasury
        treasury.deposits = read_i64_le(value, records.TREASURY_DEPOSITS)
        treasury.fees = read_i64_le(value, records.TREASURY_FEES)
        treasury.deposit_cursor = read_i64_le(value, records.TREASURY_DEPOSIT_CURSOR)
        treasury.collateral = read_i64_le(value, records.TREASURY_COLLATERAL)
        treasury.orders = read_i64_le(value, records.TREASURY_ORDERS)
        treasury.fills = read_i64_le(value, records.TREASURY_FILLS)
        treasury.accounts = i32_at(value, records.TREASURY_ACCOUNTS)
        treasury.events = i32_at(value, records.TREASURY_EVENTS)
        treasury.markets = i32_at(value, records.TREASURY_MARKETS)
        self.agreements.fee_account = i32_at(value, records.TREASURY_FEE_ACCOUNT)
        treasury.schedules = i32_at(value, records.TREASURY_SCHEDULES)
        treasury.withdrawn = read_i64_le(value, records.TREASURY_WITHDRAWN)
        treasury.pending = read_i64_le(value, records.TREASURY_PENDING)
        treasury.withdrawals = read_i64_le(value, records.TREASURY_WITHDRAWALS)
        treasury.positions = read_i64_le(value, records.TREASURY_POSITIONS)
        if max(treasury.events, treasury.markets) > self.state.commands:  # Each took a command.
            raise SnapshotError(PAGES_MISSING)
        # Archived events and markets leave gaps.
        self.state.events.extend([None] * treasury.events)
        self.state.markets.extend([None] * treasury.markets)

    def load_event(self, value: bytes, offset: i64) -> None:
        """Load an EVENT record; its markets are added when they are loaded."""
        start = offset + records.EVENT_NAME
        event = Event(
            i32_at(value, offset + records.EVENT_NUMBER),
            i32_at(value, offset + records.EVENT_EXCLUSIVE),
            value[start : start + identifiers.NAME_SIZE],
        )
        event.settled = i32_at(value, offset + records.EVENT_SETTLED)
        event.price_sum = i32_at(value, offset + records.EVENT_PRICE_SUM)
        event.started = i32_at(value, offset + records.EVENT_STARTED)
        event.collateral = read_i64_le(value, offset + records.EVENT_COLLATERAL)
        if not 0 < event.number < len(self.state.events):
            raise SnapshotError(PAGES_MISSING)
        self.state.add_event(event)

    def add_market(self, value: bytes, offset: i64) -> Market:
        """Create and index the market of a MARKET record."""
        number = i32_at(value, offset + records.MARKET_NUMBER)
        if number >= FIRST_PARLAY:
            market = new_parlay_market(number, no_fees())
            self.state.add_parlay_market(market)
            return market
        event = self.state.event(i32_at(value, offset + records.MARKET_EVENT))
        if event is None:
            raise SnapshotError("a market's event is missing")
        start = offset + records.MARKET_NAME
        if not 0 < number < len(self.state.markets):
            raise SnapshotError(PAGES_MISSING)
        market = Market(
            number,
            event,
            i32_at(value, offset + records.MARKET_TICK),
            MarketRules(number, no_fees()),
            value[start : start + identifiers.NAME_SIZE],
        )
        self.state.add_market(market)
        return market

    def load_market(self, value: bytes, offset: i64) -> None:
        """Load a MARKET record; its book fills when orders are loaded."""
        market = self.add_market(value, offset)
        market.state = i32_at(value, offset + records.MARKET_STATE)
        market.price = i32_at(value, offset + records.MARKET_PRICE)
        market.jobs = i32_at(value, offset + records.MARKET_SWEEPS)
        market.collateral = read_i64_le(value, offset + records.MARKET_COLLATERAL)
        market.stream_sequence = read_i64_le(value, offset + records.MARKET_STREAM_SEQUENCE)
        self.state.writer.public_count += market.stream_sequence
        market.order_count = read_i64_le(value, offset + records.MARKET_ORDERS)
        market.volume = read_i64_le(value, offset + records.MARKET_VOLUME)
        market.last_price = i32_at(value, offset + records.MARKET_LAST_PRICE)
        market.last_side = i32_at(value, offset + records.MARKET_LAST_SIDE)
        market.low = i32_at(value, offset + records.MARKET_LOW)
        market.high = i32_at(value, offset + records.MARKET_HIGH)
        market.last_lots = read_i64_le(value, offset + records.MARKET_LAST_LOTS)
        market.last_fill = read_i64_le(value, offset + records.MARKET_LAST_FILL)
        market.open_interest = read_i64_le(value, offset + records.MARKET_OPEN_INTEREST)

    def load_account(self, value: bytes, offset: i64) -> None:
        """Load an ACCOUNT record."""
        start = offset + records.ACCOUNT_ADDRESS
        account = Account(
            i32_at(value, offset + records.ACCOUNT_NUMBER),
            i32_at(value, offset + records.ACCOUNT_MODE),
            value[start : start + identifiers.ADDRESS_SIZE],
        )
        self.position_counts.append(i32_at(value, offset + records.ACCOUNT_POSITIONS))
        account.cash_free = read_i64_le(value, offset + records.ACCOUNT_CASH_FREE)
        account.cash_locked = read_i64_le(value, offset + records.ACCOUNT_CASH_LOCKED)
        account.stream_sequence = read_i64_le(value, offset + records.ACCOUNT_STREAM_SEQUENCE)
        self.state.writer.private_count += account.stream_sequence
        account.order_count = read_i64_le(value, offset + records.ACCOUNT_ORDERS)
        account.bid_watermark = read_i64_le(value, offset + records.ACCOUNT_BID_WATERMARK)
        account.ask_watermark = read_i64_le(value, offset + records.ACCOUNT_ASK_WATERMARK)
        self.state.add_account(account)

    def load_position(self, value: bytes, offset: i64) -> None:
        """Load a POSITION record."""
        account, market = self.owner(value, offset + records.POSITION_ACCOUNT)
        position = Position(read_i64_le(value, offset + records.POSITION_NUMBER), account, market)
        self.state.add_position(position)
        position.place = i32(read_i64_le(value, offset + records.POSITION_PLACE))
        position.yes_free = read_i64_le(value, offset + records.POSITION_YES_FREE)
        position.yes_locked = read_i64_le(value, offset + records.POSITION_YES_LOCKED)
        position.no_free = read_i64_le(value, offset + records.POSITION_NO_FREE)
        position.no_locked = read_i64_le(value, offset + records.POSITION_NO_LOCKED)
        position.bid_watermark = read_i64_le(value, offset + records.POSITION_BID_WATERMARK)
        position.ask_watermark = read_i64_le(value, offset + records.POSITION_ASK_WATERMARK)

    def owner(self, value: bytes, offset: i64) -> tuple[Account, Market]:
        """Return the account and market that two neighbouring i32 fields name."""
        account = self.state.account(i32_at(value, offset))
        market = self.state.market_or_parlay(i32_at(value, offset + 4))
        if account is None or market is None:
            raise SnapshotError("a record's account or market is missing")
        return account, market

    def read_order(self, value: bytes, offset: i64) -> Order:
        """Return the order in a record, without its key, group and fee schedule."""
        account, market = self.owner(value, offset + records.ORDER_ACCOUNT)
        position = account.find_position(market.number)
        if position is None:
            raise SnapshotError("an order's position is missing")
        if not MIN_PRICE <= i32_at(value, offset + records.ORDER_PRICE) <= MAX_PRICE:
            raise SnapshotError("an order's price is none")
        order = Order(
            read_i64_le(value, offset + records.ORDER_ID),
            read_i64_le(value, offset + records.ORDER_CLIENT_ORDER_ID),
            account,
            position,
            i16_at(value, offset + records.ORDER_INTENT),
            i16_at(value, offset + records.ORDER_TIME_IN_FORCE),
            i32_at(value, offset + records.ORDER_PRICE),
            read_i64_le(value, offset + records.ORDER_LOTS),
        )
        order.leaves = read_i64_le(value, offset + records.ORDER_LEAVES)
        order.fee_whole = read_i64_le(value, offset + records.ORDER_FEE_WHOLE)
        order.fee_rest = i32_at(value, offset + records.ORDER_FEE_REST)
        order.rebate_rest = i32(i32_at(value, offset + records.ORDER_REBATE_REST))
        order.due_ns = read_i64_le(value, offset + records.ORDER_EXPIRY)
        order.flags = i32(i32_at(value, offset + records.ORDER_FLAGS))
        return order

    def load_order(self, value: bytes, offset: i64) -> None:
        """Load an ORDER record; it joins its book with the others, in the order of priority."""
        order = self.read_order(value, offset)
        if order.position.market.is_parlay:
            order.position.market.book = OrderBook()
        group = i32_at(value, offset + records.ORDER_GROUP)
        if group != 0:
            self.grouped.append((order, group))
        self.agreements.add_order(i32_at(value, offset + records.ORDER_SCHEDULE))
        order.priority = read_i64_le(value, offset + records.ORDER_PRIORITY)
        self.is_requeued = self.is_requeued or order.priority != order.id
        self.state.orders.add(order)
        self.resting.append(order)
        self.key_numbers = append(self.key_numbers, i32_at(value, offset + records.ORDER_KEY))

    def load_job(self, value: bytes, offset: i64) -> None:
        """Load a SWEEP record."""
        job = BackgroundJob(
            read_i64_le(value, offset + records.SWEEP_NUMBER),
            i32_at(value, offset + records.SWEEP_KIND),
            i32_at(value, offset + records.SWEEP_ACCOUNT),
            read_i64_le(value, offset + records.SWEEP_MARKET),
        )
        job.cursor = read_i64_le(value, offset + records.SWEEP_CURSOR)
        job.until = read_i64_le(value, offset + records.SWEEP_UNTIL)
        self.state.jobs.keep(job)
        self.sweep_count += 1
        account = self.state.account(job.account)
        if job.kind == CANCEL_ACCOUNT and account is not None:
            account.cancel_job = max(account.cancel_job, job.number)
        elif job.kind == PURGE_ACCOUNT and account is not None:
            account.purge_job = max(account.purge_job, job.number)

    def load_timer(self, value: bytes, offset: i64) -> None:
        """Load a TIMER record."""
        number = read_i64_le(value, offset + records.TIMER_NUMBER)
        timer = Timer(number, read_i64_le(value, offset + records.TIMER_DUE))
        self.state.timers.add(timer)
        if timer.kind == DEAD_MANS_SWITCH:
            account = self.state.account(timer.subject)
            if account is None:
                raise SnapshotError("a deadline's account is missing")
            self.state.restrictions_of_account(account).switch_due_ns = timer.due_ns

    def load_group(self, value: bytes, offset: i64) -> None:
        """Load a GROUP record; its orders join it when all is there."""
        account = self.state.account(i32_at(value, offset + records.GROUP_ACCOUNT))
        if account is None:
            raise SnapshotError("a group's account is missing")
        self.state.registers.order_groups.add(read_group(value, offset, account))

    def seat_in_groups(self) -> None:
        """Add orders to their groups, oldest first."""
        for order, number in self.grouped:
            group = self.state.registers.order_groups.get(order.account.number, number)
            if group is None:
                raise SnapshotError("an order's group is missing")
            order.membership = Membership(group)
            group.append(order.membership, order)
            order.recount_tiny()

    def finish(self) -> None:
        """Check the counts and declare every page clean: it equals the snapshot."""
        state = self.state
        self.agreements.keep()
        self.wide_pages.finish()
        # The newest keys may be deleted, however many, since each took a command.
        newest = state.key_count - len(state.keys) + 1
        if not 0 <= newest <= state.commands or not self.has_all():
            raise SnapshotError(PAGES_MISSING)
        counted = self.seat_orders()
        counted = is_whole(state) and seat_keys(state) and counted
        self.seat_in_groups()
        for market in state.markets:
            if market is not None and market.is_settled:
                market.positions.reverse()
        for number, count in enumerate(self.position_counts):
            counted = counted and self.seat_positions(number, count)
        if not counted:
            raise SnapshotError(PAGES_MISSING)
        while newest > 0:
            state.keys.append(None)
            newest -= 1
        for page in state.pages.freeze():
            page.era = CLEAN

    def seat_orders(self) -> bool:
        """Add the orders to their keys and books, by priority; return whether all keys exist.

        In one pass, because memory access takes most of the time.
        """
        resting = self.resting
        places: list[int] = []
        if self.is_requeued:
            places = sorted(range(len(resting)), key=lambda place: resting[place].priority)
        queue = [resting[place] for place in places] if self.is_requeued else resting
        counted = True
        number: i64 = 0
        while number < len(resting):
            if number % BATCH == 0:
                self.ahead.fetch_levels(queue[number : number + BATCH])
            place = places[number] if self.is_requeued else number
            order = queue[number]
            self.agreements.agree(order, place)
            counted = seat_order(self.state, order, self.key_numbers[place]) and counted
            order.position.market.book.rest(order)
            number += 1
        return counted

    def has_all(self) -> bool:
        """Return whether there are as many records of each kind as the venue counts."""
        state = self.state
        treasury = state.treasury
        return (
            len(state.accounts) - 1 == treasury.accounts
            and len(state.archive.current_events) + state.archive.events.count == treasury.events
            and len(state.archive.current_markets) + state.archive.markets.count == treasury.markets
            and state.market_pages.count - state.parlays.table.count
            == len(state.archive.current_markets)
            and len(state.schedules) - 1 == treasury.schedules
            and self.sweep_count == state.jobs.tail - state.jobs.head
            and None not in state.jobs.all()
            and self.has_markets_of_staff()
        )

    def has_markets_of_staff(self) -> bool:
        """Return whether each market in an event of staff has its STAFF_MARKET record."""
        staff = self.state.staff
        for number in staff.events:
            event = self.state.event(number)
            assert event is not None
            if any(market.number not in staff.markets for market in event.markets):
                return False
        return True

    def seat_positions(self, number: i64, count: i64) -> bool:
        """Put an account's positions in their places; return whether each has one of its own."""
        account = self.state.account(number)
        if account is None:
            return count == 0
        account.position_list.sort(key=place_of)
        place: i64 = 0
        for position in account.position_list:
            if i64(position.place) != place:
                return False
            count_held(position)
            place += 1
        return place == count


def place_of(position: Position) -> int:
    """Return the index of a position among its account's."""
    return position.place


def load_key(state: State, value: bytes, offset: i64) -> None:
    """Load a KEY record."""
    start = offset + records.KEY_PUBLIC_KEY
    key = Key(
        i32_at(value, offset + records.KEY_NUMBER),
        i32_at(value, offset + records.KEY_ROLE),
        i32_at(value, offset + records.KEY_ACCOUNT),
        value[start : start + identifiers.PUBLIC_KEY_SIZE],
    )
    key.revoked = i32_at(value, offset + records.KEY_REVOKED)
    key.rights = read_i64_le(value, offset + records.KEY_RIGHTS)
    key.expiry_ns = read_i64_le(value, offset + records.KEY_EXPIRY)
    if not len(state.keys) <= key.number <= state.key_count:
        raise SnapshotError(f"key {key.number} is out of order")
    while len(state.keys) < key.number:
        state.keys.append(None)  # A deleted key.
    if key.role == terms.OPERATOR and key.revoked == 0:
        state.operator_count += 1
    if key.role == terms.REPLICA and key.revoked == 0:
        state.registers.replica_count += 1
    state.add_key(key)


def load_session(state: State, value: bytes, offset: i64) -> None:
    """Load a SESSION record; its replies follow."""
    key = state.key(i32_at(value, offset + records.SESSION_KEY))
    if key is None:
        raise SnapshotError("a session's key is missing")
    window = i32_at(value, offset + records.SESSION_WINDOW)
    if not 0 < window <= limits.LIMIT_RANGES[limits.REPLIES_PER_SESSION].most:
        raise SnapshotError(f"a session has a window of {window} replies")
    session = Session(
        i32_at(value, offset + records.SESSION_NUMBER),
        key,
        window,
    )
    session.on_disconnect = i32_at(value, offset + records.SESSION_ON_DISCONNECT)
    session.next_sequence = read_i64_le(value, offset + records.SESSION_NEXT_SEQUENCE)
    session.last_used_ns = read_i64_le(value, offset + records.SESSION_LAST_USED)
    add_session(state, session)


def load_replies(state: State, number: i64, value: bytes) -> None:
    """Load a page of a session's window."""
    session = state.sessions.get(number >> records.WINDOW_PAGE_SHIFT)
    if session is None:
        raise SnapshotError("a window's session is missing")
    place = number & ((1 << records.WINDOW_PAGE_SHIFT) - 1)
    if place >= len(session.reply_pages):
        raise SnapshotError("a page of replies lies outside its session's window")
    page = reply_page(state, session, place * records.PAGE_SLOTS)
    if len(value) != page.slots * records.STORED_SIZE:
        raise SnapshotError("a page of replies does not fit its session's window")
    offset: i64 = 0
    while offset < len(value):
        page.words[offset >> 3] = read_i64_le(value, offset)
        offset += 8


def load_handover(state: State, value: bytes, offset: i64) -> None:
    """Load a HANDOVER record."""
    handover = Handover(
        read_i64_le(value, offset + records.HANDOVER_SESSION),
        read_i64_le(value, offset + records.HANDOVER_SEQUENCE),
        read_i64_le(value, offset + records.HANDOVER_WATERMARK),
        read_i64_le(value, offset + records.HANDOVER_UNTIL),
    )
    state.registers.handovers.put(handover.session, handover)


class Agreements:
    """Which fee schedule each order has, and which account the fees: numbers, until `keep`."""

    def __init__(self, state: State) -> None:
        """Start with no agreement."""
        self.state: State = state
        self.fee_account: i64 = 0
        self.schedule_numbers: vec[i64] = vec[i64]()

    def load_schedule(self, value: bytes, offset: i64) -> None:
        """Load a SCHEDULE record."""
        self.state.add_schedule(read_schedule(value, offset))

    def load_rules(self, value: bytes, offset: i64) -> None:
        """Load a RULES record. Its schedule was loaded before."""
        market = self.state.market_or_parlay(i32_at(value, offset + records.RULES_MARKET))
        schedule = self.state.schedule(i32_at(value, offset + records.RULES_SCHEDULE))
        if market is None or schedule is None:
            raise SnapshotError("the market or the fee schedule of a market's rules is missing")
        market.rules.schedule = schedule
        read_rules(value, offset, market.rules)

    def load_price_window(self, value: bytes, offset: i64) -> None:
        """Load a WATCH record. The rules of its market were loaded before."""
        market = self.state.market(i32_at(value, offset + records.WATCH_MARKET))
        if market is None:
            raise SnapshotError("the market of a price watch is missing")
        self.state.add_price_window(market, read_price_window(value, offset, market.rules))

    def add_order(self, schedule_number: i64) -> None:
        """Remember the schedule number of the next order."""
        self.schedule_numbers = append(self.schedule_numbers, schedule_number)

    def agree(self, order: Order, place: i64) -> None:
        """Set the schedule and the locked amount of the order that was loaded as number `place`."""
        schedule = self.state.schedule(self.schedule_numbers[place])
        if schedule is None:
            raise SnapshotError("an order's fee schedule is missing")
        order.schedule = schedule
        order.cash_locked = collateral_of(order)

    def keep(self) -> None:
        """Check the rules of the markets, and set the fee account."""
        for market in self.state.markets:
            if market is not None and market.rules.schedule.number == 0:
                raise SnapshotError("a market's rules are missing")
            if market is not None and market.rules.has_guards() != (
                market.price_window is not None
            ):
                raise SnapshotError("a market has guards and no price watch, or the reverse")
        account = self.state.account(self.fee_account)
        if account is None and self.fee_account != 0:
            raise SnapshotError("the fee account is missing")
        self.state.treasury.fee_account = account


def load_protection(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load a PROTECTION, a SIGNING, a VOTE or a LONG_VOTE record."""
    if kind == records.SIGNING:
        state.signing.require(
            read_i64_le(value, offset + records.SIGNING_SINCE_INDEX),
            read_i64_le(value, offset + records.SIGNING_SINCE),
        )
        return
    protection = state.protection
    if kind == records.PROTECTION:
        state.set_protected()
        protection.quorum = i32_at(value, offset + records.PROTECTION_OPERATORS)
        protection.complete = i32_at(value, offset + records.PROTECTION_COMPLETE)
        return
    start = offset + records.VOTE_BODY
    room: i64 = records.VOTE_BODY_MOST if kind == records.VOTE else records.LONG_VOTE_BODY_MOST
    length = min(i32_at(value, offset + records.VOTE_LENGTH), room)
    vote = Vote(
        read_i64_le(value, offset + records.VOTE_NUMBER),
        i32_at(value, offset + records.VOTE_COMMAND) & 0xFF,
        value[start : start + length],
        read_i64_le(value, offset + records.VOTE_TOPIC),
        read_i64_le(value, offset + records.VOTE_EXPIRY),
    )
    vote.is_overtaken = i32_at(value, offset + records.VOTE_OVERTAKEN) == 1
    protection.votes.add(vote)


def load_withdrawal_record(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record."""
    withdrawals = state.registers.withdrawals
    if kind == records.WITHDRAWAL_TERMS:
        withdrawals.set_terms(
            WithdrawalTerms(
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_MINIMUM),
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_FEE),
                read_i64_le(value, offset + records.WITHDRAWAL_TERMS_PER_DAY),
            )
        )
    elif kind == records.WITHDRAWAL_FEE:
        request = withdrawals.get(read_i64_le(value, offset + records.WITHDRAWAL_FEE_WITHDRAWAL))
        if request is None:
            raise SnapshotError("a fee's withdrawal is missing")
        withdrawals.add_fee(request, read_i64_le(value, offset + records.WITHDRAWAL_FEE_AMOUNT))
    else:
        withdrawals.set_count(
            WithdrawalCount(
                read_i64_le(value, offset + records.WITHDRAWAL_COUNT_ACCOUNT),
                i32_at(value, offset + records.WITHDRAWAL_COUNT_DAY),
                i32_at(value, offset + records.WITHDRAWAL_COUNT_REQUESTS),
            )
        )


def load_delay(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load a TAKER_DELAY or a DELAY_RESULT record."""
    if kind == records.DELAY_RESULT:
        state.delays.add_result(DelayResult(value[offset : offset + records.RESULT_SIZE]))
        return
    market = market_of(state, i32_at(value, offset + records.TAKER_DELAY_MARKET))
    state.delays.of_market(market).delay_ns = read_i64_le(value, offset + records.TAKER_DELAY_DELAY)


def load_waiting_order(state: State, order: Order, value: bytes, offset: i64) -> None:
    """Load the WAITING_ORDER record that `order` was read from."""
    key = state.key(i32_at(value, offset + records.ORDER_KEY))
    schedule = state.schedule(i32_at(value, offset + records.ORDER_SCHEDULE))
    if key is None or schedule is None or order.position.market.taker_delay is None:
        raise SnapshotError("a waiting order's key, fee schedule or delay is missing")
    order.entered_by = key
    order.schedule = schedule
    spend = read_i64_le(value, offset + records.WAITING_SPEND)
    if spend != 0:
        order.budget = spend
    order.cash_locked = ledger.collateral_of(order)
    ledger.change_open(order, order.leaves)
    ledger.change_exposure(order, order.cash_locked)
    until_ns = read_i64_le(value, offset + records.WAITING_UNTIL)
    waiting = WaitingOrder(order, until_ns, i32_at(value, offset + records.WAITING_SIZING))
    waiting.reason = i32_at(value, offset + records.WAITING_REASON)
    state.delays.add(waiting)


def load_arrival(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load an ARRIVAL or an ALLOCATION record. Both begin with the id of their order."""
    waiting = state.delays.orders.get(read_i64_le(value, offset + records.ARRIVAL_ORDER))
    if not isinstance(waiting, WaitingOrder):
        raise SnapshotError("a record refers to a waiting order that is missing")
    if kind == records.ARRIVAL:
        arrival = Arrival(waiting.id)
        arrival.due_ns = read_i64_le(value, offset + records.ARRIVAL_DUE)
        arrival.lowest = i32_at(value, offset + records.ARRIVAL_LOWEST)
        arrival.highest = i32_at(value, offset + records.ARRIVAL_HIGHEST)
        arrival.halt_price = i32_at(value, offset + records.ARRIVAL_HALT_PRICE)
        arrival.reason = i32_at(value, offset + records.ARRIVAL_REASON)
        state.delays.set_arrival(waiting, arrival)
        return
    owner = state.account(i32_at(value, offset + records.ALLOCATION_OWNER))
    if owner is None or waiting.arrival is None:
        raise SnapshotError("the allocation of a waiting order lacks its owner or its arrival")
    waiting.arrival.allocations.by_owner[owner.number] = Allocation(
        owner,
        i32_at(value, offset + records.ALLOCATION_FILLS),
        read_i64_le(value, offset + records.ALLOCATION_LOTS),
        read_i64_le(value, offset + records.ALLOCATION_CASH),
    )


def load_house(state: State, value: bytes) -> None:
    """Load the HOUSE record."""
    house = state.parlays.house
    house.account = i32_at(value, records.HOUSE_ACCOUNT)
    house.schedule = i32_at(value, records.HOUSE_SCHEDULE)
    house.most_open = i32_at(value, records.HOUSE_MOST_OPEN)
    house.open = i32_at(value, records.HOUSE_OPEN)
    house.created = read_i64_le(value, records.HOUSE_CREATED)
    house.deleted_events = read_i64_le(value, records.HOUSE_DELETED_EVENTS)
    if state.account(house.account) is None or state.schedule(house.schedule) is None:
        raise SnapshotError("the house's account or fee schedule is missing")
    house.page = state.parlays.house_table.put(0, house)
    state.writer.public_count += house.deleted_events
    state.writer.parlay_count += house.deleted_events


def load_parlay(state: State, value: bytes, offset: i64) -> None:
    """Load a PARLAY record."""
    market = market_of(state, i32_at(value, offset + records.PARLAY_PARLAY))
    account = state.account(i32_at(value, offset + records.PARLAY_ACCOUNT))
    house = state.account(i32_at(value, offset + records.PARLAY_HOUSE))
    is_counted = 0 <= market.number - terms.FIRST_PARLAY < state.parlays.house.created
    if account is None or house is None or not is_counted or market.rules.schedule.number == 0:
        raise SnapshotError("a parlay's account, house or rules are missing")
    start = offset + records.PARLAY_LEGS
    parlay = Parlay(market, account, house, value[start : start + LEGS_SIZE])
    parlay.state = i32_at(value, offset + records.PARLAY_STATE)
    parlay.price = i32_at(value, offset + records.PARLAY_PRICE)
    parlay.lots = read_i64_le(value, offset + records.PARLAY_LOTS)
    parlay.placed_ns = read_i64_le(value, offset + records.PARLAY_PLACED)
    parlay.order_id = read_i64_le(value, offset + records.PARLAY_ORDER_ID)
    parlay.order_price = i32_at(value, offset + records.PARLAY_ORDER_PRICE)
    parlay.final_price = i32_at(value, offset + records.PARLAY_FINAL_PRICE)
    state.parlays.add(parlay)
    state.writer.parlay_count += market.stream_sequence
    if market.is_settled:
        market.positions.reverse()


def load_archive(state: State, kind: i64, page: i64, value: bytes) -> None:
    """Load one page; the markets and events that are not archived were loaded before."""
    archive = state.archive
    if kind == records.ARCHIVE:
        state.registers.widest_event = read_i64_le(value, records.ARCHIVE_WIDEST_EVENT)
        archive.note_widest(state.registers.widest_event)
        return
    table = archive.events if kind == records.ARCHIVED_EVENT else archive.markets
    last: i64 = 0
    offset: i64 = 0
    while offset < len(value):
        number = i32_at(value, offset)
        if number <= last or number >> records.PAGE_SHIFT != page:
            raise SnapshotError("an archived record is not in its place")
        if kind == records.ARCHIVED_EVENT:
            index_event(state, number, value, offset)
        else:
            index_market(state, number, value, offset)
        last = number
        offset += table.size
    table.put(last, value)


def index_event(state: State, number: i64, value: bytes, offset: i64) -> None:
    """Index an ARCHIVED_EVENT record."""
    if number > state.treasury.events or state.event(number) is not None:
        raise SnapshotError("an archived event has no number of its own")
    key = read_i64_le(value, offset + records.ARCHIVED_EVENT_KEY)
    if key != 0:
        state.life_pages.events_by_key.add(key, number)


def index_market(state: State, number: i64, value: bytes, offset: i64) -> None:
    """Index an ARCHIVED_MARKET record."""
    if number > state.treasury.markets or state.market(number) is not None:
        raise SnapshotError("an archived market has no number of its own")
    if state.schedule(i32_at(value, offset + records.ARCHIVED_MARKET_SCHEDULE)) is None:
        raise SnapshotError("an archived market's fee schedule is missing")
    of_event = i32_at(value, offset + records.ARCHIVED_MARKET_EVENT)
    state.archive.markets_by_event.add(of_event, number)
    event = state.event(of_event)
    if event is not None:  # Its record counts the archived markets as settled.
        event.archived += 1
        event.settled -= 1
    key = read_i64_le(value, offset + records.ARCHIVED_MARKET_KEY)
    if key != 0:
        state.life_pages.markets_by_key.add(key, number)
    sequence = read_i64_le(value, offset + records.ARCHIVED_MARKET_STREAM_SEQUENCE)
    state.writer.public_count += sequence
    state.archive.stream_events += sequence
