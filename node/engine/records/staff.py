"""The records of market staff, the notes on rules, and the terms of the exchange's own maker."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record
from quorumbook.node.engine.records.rolling_sum import RollingSum

DAY_NS: Final[i64] = 86_400 * NANOSECONDS_PER_SECOND
NO_MAKER: Final = bytes(ADDRESS_SIZE)


class StaffName(Record):
    """The name of the person who has a key of staff."""

    def __init__(self, key: i64, name: bytes) -> None:
        """Store a name of 64 bytes."""
        self.key: i64 = key
        self.name: bytes = name

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.key)
        out.write(self.name)


class StaffMarket(Record):
    """Who has halted a market of staff and given its result, and what counts against the limit."""

    def __init__(self, market: i64) -> None:
        """Create the record of a new market, on no page yet."""
        self.market: i64 = market
        self.halted_by: i64 = 0
        # The two people who have given the pending result; 0 if operators have given it.
        self.key: i64 = 0
        self.second_key: i64 = 0
        # Only in the first market of a pool.
        self.counted: i64 = 0
        self.counted_at: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market, self.halted_by)
        write_pair(out, self.key, self.second_key)
        write_i64_le(out, self.counted)
        write_i64_le(out, self.counted_at)


class StaffAct(Record):
    """A command that staff have sent with success, or several of one kind in a row."""

    def __init__(self, number: i64, at_ns: i64, log_index: i64) -> None:
        """Create a record whose other fields the caller sets."""
        self.number: i64 = number
        self.at_ns: i64 = at_ns
        self.log_index: i64 = log_index
        self.command: i64 = 0
        self.event: i64 = 0
        self.market: i64 = 0
        self.count: i64 = 1
        self.key: i64 = 0
        self.second_key: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_i64_le(out, self.at_ns)
        write_i64_le(out, self.log_index)
        write_pair(out, self.command, self.event)
        write_pair(out, self.market, self.count)
        write_pair(out, self.key, self.second_key)


class Funding(Record):
    """How the exchange's maker quotes in a market. The engine only stores it for the maker."""

    def __init__(self, market: i64, event: i64) -> None:
        """Create a record without terms, on no page yet."""
        self.market: i64 = market
        self.event: i64 = event
        self.price: i64 = 0
        self.paused_by: i64 = 0
        self.liquidity: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market, self.event)
        write_pair(out, self.price, self.paused_by)
        write_i64_le(out, self.liquidity)


class Note(Record):
    """The hash and the date of a clarification."""

    def __init__(self, number: i64, event: i64, market: i64, at_ns: i64, text_hash: bytes) -> None:
        """Create a note about a market, or with 0 about the whole event."""
        self.number: i64 = number
        self.event: i64 = event
        self.market: i64 = market
        self.at_ns: i64 = at_ns
        self.text_hash: bytes = text_hash

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_pair(out, self.event, self.market)
        write_i64_le(out, self.at_ns)
        out.write(self.text_hash)


class Staff(Record):
    """All records of this module. As a record it is the STAFF one, on no page until it changes."""

    def __init__(self, pages: Pages) -> None:
        """Start without staff, and with limits of 0."""
        self.collateral: i64 = 0
        self.maker_budget: i64 = 0
        self.maker: bytes = NO_MAKER
        self.fundings_changed: i64 = 0
        self.act_count: i64 = 0
        self.decided: RollingSum = RollingSum(DAY_NS)
        self.funded: RollingSum = RollingSum(DAY_NS)
        self.page: Page | None = None
        self.table: PageTable = PageTable(pages, records.STAFF)
        self.name_table: PageTable = PageTable(pages, records.STAFF_NAME)
        self.market_table: PageTable = PageTable(pages, records.STAFF_MARKET)
        self.act_table: PageTable = PageTable(pages, records.STAFF_ACT)
        self.funding_table: PageTable = PageTable(pages, records.FUNDING)
        self.note_table: PageTable = PageTable(pages, records.NOTE)
        self.names: list[StaffName] = []
        self.markets: dict[int, StaffMarket] = {}
        self.fundings: dict[int, Funding] = {}
        self.notes: list[Note] = []
        self.notes_by_event: dict[int, list[Note]] = {}
        # Derived: the events of staff that are not archived, in rising order.
        self.events: list[int] = []

    def encode(self, out: BytesWriter) -> None:
        """Append the STAFF record's bytes."""
        write_i64_le(out, self.collateral)
        write_i64_le(out, self.maker_budget)
        out.write(self.maker)
        out.write(bytes(4))
        write_i64_le(out, self.fundings_changed)
        write_i64_le(out, self.act_count)
        self.decided.encode(out)
        self.funded.encode(out)

    def touch(self) -> None:
        """Note that the STAFF record is about to change."""
        page, pages = self.page, self.table.pages
        if page is None:
            self.page = self.table.put(0, self)
        elif page.era != pages.era:
            pages.touch(page)

    def add_name(self, name: StaffName) -> None:
        """Index the name of the newest key of staff."""
        self.name_table.put(name.key, name)
        self.names.append(name)

    def add_market(self, market: StaffMarket) -> None:
        """Index the record of a market."""
        market.page = self.market_table.put(market.market, market)
        self.markets[market.market] = market

    def add_funding(self, funding: Funding) -> None:
        """Index the maker's terms in a market."""
        funding.page = self.funding_table.put(funding.market, funding)
        self.fundings[funding.market] = funding

    def add_note(self, note: Note) -> None:
        """Index the newest note."""
        self.note_table.put(note.number, note)
        self.notes.append(note)
        self.notes_by_event.setdefault(note.event, []).append(note)

    def drop_market(self, number: i64) -> None:
        """Delete the records of a market that is being archived."""
        if number in self.markets:
            self.market_table.drop(number)
            del self.markets[number]
        if number in self.fundings:
            self.funding_table.drop(number)
            del self.fundings[number]
            self.touch()
            self.fundings_changed += 1
