"""Queries of the exchange's current state."""

from functools import partial
from typing import Final, NamedTuple

from quorumbook.client.arguments import checked
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.formats.records import TIMES
from quorumbook.client.market_rules import key_number
from quorumbook.client.previews import Preview, parse_preview
from quorumbook.client.record_types import (
    key_records,
    life_records,
    owner_records,
    records,
    staff_records,
)
from quorumbook.client.record_types.key_records import KeyRecord, parse_keys
from quorumbook.client.record_types.member_records import MemberRecord, parse_members
from quorumbook.client.record_types.parlay_records import (
    HouseRecord,
    ParlayRecord,
    parse_house,
    parse_parlays,
)
from quorumbook.client.streams.answers import Answer
from quorumbook.client.streams.book_view import BookView
from quorumbook.client.streams.reader import Reader
from quorumbook.client.units import (
    EventId,
    MarketId,
    Money,
    Price,
    Shares,
    lots_of,
    money_units,
    price_units,
)
from quorumbook.node.domain import since
from quorumbook.node.domain.records import MAKER_SIZE
from quorumbook.node.domain.signing import SIGNING_RULES
from quorumbook.node.domain.terms import Intent, PauseScope, Scope, SelfTrade, TimeInForce
from quorumbook.node.domain.withdrawal_terms import FIRST_RULES
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_preview

_LIMIT_SHIFT: Final = 32
_PAGE_MAX: Final = 1 << 20
_SUBJECT_BITS: Final = 32


class Depth(NamedTuple):
    """A market's depth: bids from the highest price down, asks from the lowest up."""

    log_index: int
    bids: list[records.LevelRecord]
    asks: list[records.LevelRecord]

    @property
    def yes(self) -> BookView:
        """The depth in YES prices: lots by price."""
        return BookView(
            {level.price: level.lots for level in self.bids},
            {level.price: level.lots for level in self.asks},
        )

    @property
    def no(self) -> BookView:
        """The depth in NO prices."""
        return self.yes.other()


@checked
class Queries:
    """Queries of the exchange's state.

    By default, answers are linearizable: they include every command that was acknowledged before
    the query, by whomever it was sent. With `linearizable=False`, any node answers at once with
    what it has executed so far. That includes every command that was acknowledged over five
    seconds ago: a node that is further behind refuses, and the client asks another.
    """

    def __init__(self, reader: Reader) -> None:
        """Ask through `reader`."""
        self._reader = reader

    # Accounts, their orders, and the books.

    async def account(
        self, number: int = 0, *, linearizable: bool = True
    ) -> records.AccountRecord | None:
        """Return an account, by default the key's own, or None if there is none."""
        found = await self._one(messages.ACCOUNT, await self._own(number), 0, linearizable)
        return records.parse_accounts(found)[0] if found else None

    async def accounts(self, *, linearizable: bool = True) -> list[records.AccountRecord]:
        """Return all accounts."""
        answer = await self._reader.ask_all(messages.ACCOUNTS, linearizable=linearizable)
        return records.parse_accounts(answer.records)

    async def account_at(
        self, address: bytes, *, linearizable: bool = True
    ) -> records.AccountRecord | None:
        """Return the account of a wallet, or None. For brokers, operators and readers."""
        ending = int.from_bytes(address[-8:], "little", signed=True)
        answer = await self._reader.ask_all(messages.ACCOUNTS, 0, ending, linearizable=linearizable)
        # The node compares only the last eight bytes of the address.
        found = records.parse_accounts(answer.records)
        return next((one for one in found if one.address == address), None)

    async def positions(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.PositionRecord]:
        """Return an account's positions, in one market or in all."""
        market = await self._reader.names.market(market)
        answer = await self._listed(messages.POSITIONS, account, market, linearizable)
        found = records.parse_positions(answer.records)
        # What moved between two answers came twice.
        return sorted({one.market: one for one in found}.values(), key=lambda one: one.market)

    async def open_orders(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.OrderRecord]:
        """Return an account's open orders, in one market or in all."""
        market = await self._reader.names.market(market)
        answer = await self._listed(messages.OPEN_ORDERS, account, market, linearizable)
        found = records.parse_orders(answer.records)
        return sorted({one.order_id: one for one in found}.values(), key=lambda one: one.market)

    async def newest_orders(
        self,
        account: int = 0,
        *,
        market: MarketId = 0,
        cursor: int = 0,
        limit: int = 100,
        linearizable: bool = True,
    ) -> list[records.OrderRecord]:
        """Return up to `limit` open orders, the newest first; with `cursor`, those with lower IDs.

        Use this instead of `open_orders` to page through an account with very many.
        """
        market, owner = await self._reader.names.market(market), await self._own(account)
        found: list[records.OrderRecord] = []
        while len(found) < limit:
            wanted = min(limit - len(found), _PAGE_MAX) << _LIMIT_SHIFT | market
            answer = await self._reader.ask(
                messages.NEWEST_ORDERS, owner, wanted, cursor=cursor, linearizable=linearizable
            )
            found += records.parse_orders(answer.records)
            if not (cursor := answer.cursor):
                break
        return found

    async def taker_delay(self, market: MarketId, *, linearizable: bool = True) -> int:
        """Return for how many nanoseconds an order waits before it takes; 0 without a delay."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.TAKER_DELAY, market, 0, linearizable)
        return records.parse_taker_delay(found).delay_ns if found else 0

    async def waiting_orders(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.WaitingOrderRecord]:
        """Return an account's orders that wait for a taker delay. `open_orders` lacks them."""
        market = await self._reader.names.market(market)
        answer = await self._listed(messages.WAITING_ORDERS, account, market, linearizable)
        return records.parse_waiting_orders(answer.records)

    async def delay_result(
        self, order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.DelayResultRecord | None:
        """Return what an order did after its taker delay; None before, and once it is forgotten."""
        owner = await self._own(account)
        found = await self._one(messages.DELAY_RESULT, owner, order_id, linearizable)
        return records.parse_delay_result(found) if found else None

    async def parlays(self, account: int = 0, *, linearizable: bool = True) -> list[ParlayRecord]:
        """Return the bids and open parlays of a bettor, or the open parlays of a house."""
        found = (await self._listed(messages.PARLAYS, account, 0, linearizable)).records
        # What moved between two answers came twice.
        return sorted({one.parlay: one for one in parse_parlays(found)}.values())

    async def parlay(
        self, number: int, account: int = 0, *, linearizable: bool = True
    ) -> ParlayRecord | None:
        """Return a parlay of a bettor or a house, or None. It is deleted soon after its end."""
        owner = await self._own(account)
        found = await self._one(messages.PARLAY, owner, number, linearizable)
        return parse_parlays(found)[0] if found else None

    async def house(self, *, linearizable: bool = True) -> HouseRecord | None:
        """Return the account that sells parlays, or None if the operators have named none."""
        found = await self._one(messages.HOUSE, 0, 0, linearizable)
        return parse_house(found) if found else None

    async def rate_limit(
        self, account: int = 0, *, linearizable: bool = True
    ) -> owner_records.RateLimitRecord | None:
        """Return the rate limit of an account's owner, or None if the node knows of none."""
        found = b""
        if owner := await self._own(account):
            found = await self._one(messages.RATE_LIMITS, owner, 0, linearizable)
        return owner_records.parse_rate_limits(found)[0] if found else None

    async def rate_factors(self, *, linearizable: bool = True) -> dict[int, int]:
        """Return the rate factors above 1, by owner. For brokers, operators and readers."""
        answer = await self._reader.ask_all(messages.RATE_LIMITS, linearizable=linearizable)
        return {one.owner: one.factor for one in owner_records.parse_rate_limits(answer.records)}

    async def auction_price(
        self, market: MarketId, *, linearizable: bool = True
    ) -> records.AuctionPriceRecord | None:
        """Return the price at which an auction would trade now, or None if no orders match."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.CLEARING, market, 0, linearizable)
        return records.parse_auction_prices(found)[0] if found else None

    async def order_groups(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[records.OrderGroupRecord]:
        """Return an account's order groups."""
        answer = await self._listed(messages.ORDER_GROUPS, account, 0, linearizable)
        return records.parse_order_groups(answer.records)

    async def order(
        self, order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.OrderRecord | None:
        """Return an open order, or None if it is not in the book."""
        owner = await self._own(account)
        found = await self._one(messages.ORDER, owner, order_id, linearizable)
        return records.parse_orders(found)[0] if found else None

    async def order_by_client_id(
        self, client_order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.OrderRecord | None:
        """Return an open order by its client order ID, or None if it is not in the book.

        To find out what happened to a closed order, follow your executions or read the history.
        """
        subject = messages.ORDER_BY_CLIENT_ID
        owner = await self._own(account)
        found = await self._one(subject, owner, client_order_id, linearizable)
        return records.parse_orders(found)[0] if found else None

    async def preview(  # noqa: PLR0913 - an order has as many terms as it has
        self,
        market: MarketId,
        intent: Intent,
        price: Price,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        time_in_force: TimeInForce = TimeInForce.GTC,
        expiry_ns: int = 0,
        accept_by_ns: int = 0,
        self_trade: SelfTrade = SelfTrade.CANCEL_RESTING,
        spend: Money = 0,
        flags: int = 0,
        group: int = 0,
        account: int = 0,
        slot: int = 0,
        linearizable: bool = True,
    ) -> Preview:
        """Return what an order would do if it were executed now. Nothing changes.

        The arguments are those of `orders.place`. A broker names the approval's `slot`.
        """
        market = await self._reader.names.market(market)
        price = price_units(price)
        lots = lots_of(lots, shares)
        spend = money_units(spend, "spend")
        owner = await self._own(account)
        frames = CommandFrames(1)
        frames.slot = slot
        # A client order id that nobody uses: whose own is in use would be told so.
        terms = (owner, market, (1 << 63) - 1, price, intent, time_in_force, lots)
        more = (expiry_ns, accept_by_ns, self_trade, flags, spend, group)
        frames.place_with_terms(*terms, *more)
        order = frames.take()
        options = messages.LINEARIZABLE if linearizable else 0
        answer = await self._reader.ask_with(
            lambda request: encode_preview(request, options, 0, order)
        )
        return parse_preview(answer.log_index, answer.records)

    async def depth(self, market: MarketId, *, linearizable: bool = True) -> Depth:
        """Return a market's best price levels, up to 2,000 on each side."""
        market = await self._reader.names.market(market)
        answer = await self._reader.ask(messages.DEPTH, market, linearizable=linearizable)
        levels = records.parse_levels(answer.records)
        return Depth(
            answer.log_index,
            [level for level in levels if level.side == 1],
            [level for level in levels if level.side == 2],
        )

    async def treasury(self, *, linearizable: bool = True) -> records.TreasuryRecord:
        """Return the exchange's totals."""
        answer = await self._reader.ask(messages.TREASURY, linearizable=linearizable)
        return records.parse_treasury(answer.records)

    # Events and markets, with their rules, times and restrictions.

    async def market(
        self, number: MarketId, *, linearizable: bool = True
    ) -> records.MarketRecord | None:
        """Return a market by number or name, or None if there is no market with that number."""
        number = await self._reader.names.market(number)
        found = await self._one(messages.MARKET, number, 0, linearizable)
        return records.parse_markets(found)[0] if found else None

    async def markets(
        self, event: EventId = 0, *, archived: bool = True, linearizable: bool = True
    ) -> list[records.MarketRecord]:
        """Return the markets of an event, or all markets.

        `archived=False` leaves out those that are completely paid out, which may be very many.
        """
        event = await self._reader.names.event(event)
        which = 0 if archived else messages.NOT_ARCHIVED
        answer = await self._reader.ask_all(
            messages.MARKETS, event, which, linearizable=linearizable
        )
        return records.parse_markets(answer.records)

    async def event(
        self, number: EventId, *, linearizable: bool = True
    ) -> records.EventRecord | None:
        """Return an event by number or name, or None if there is no event with that number."""
        number = await self._reader.names.event(number)
        found = await self._one(messages.EVENT, number, 0, linearizable)
        return records.parse_events(found)[0] if found else None

    async def events(
        self, *, archived: bool = True, linearizable: bool = True
    ) -> list[records.EventRecord]:
        """Return all events; with `archived=False`, only those that are not archived."""
        which = 0 if archived else messages.NOT_ARCHIVED
        answer = await self._reader.ask_all(messages.EVENTS, 0, which, linearizable=linearizable)
        return records.parse_events(answer.records)

    async def archived_markets(
        self, *, before: int = 0, limit: int = 100, linearizable: bool = True
    ) -> list[records.MarketRecord]:
        """Return up to `limit` archived markets, the newest first, with numbers below `before`."""
        found = await self._archived(messages.ARCHIVED_MARKETS, before, limit, linearizable)
        return records.parse_markets(found)

    async def archived_events(
        self, *, before: int = 0, limit: int = 100, linearizable: bool = True
    ) -> list[records.EventRecord]:
        """Return archived events, as `archived_markets` does."""
        found = await self._archived(messages.ARCHIVED_EVENTS, before, limit, linearizable)
        return records.parse_events(found)

    async def event_by_key(
        self, key: str, *, of_staff: bool = False, linearizable: bool = True
    ) -> records.EventRecord | None:
        """Return the event that was created with a key, or None. Staff have keys of their own."""
        stored = -key_number(key) if of_staff else key_number(key)
        found = await self._one(messages.EVENT_BY_KEY, 0, stored, linearizable)
        return records.parse_events(found)[0] if found else None

    async def market_by_key(
        self, key: str, *, of_staff: bool = False, linearizable: bool = True
    ) -> records.MarketRecord | None:
        """Return the market that was created with a key, or None. Staff have keys of their own."""
        stored = -key_number(key) if of_staff else key_number(key)
        found = await self._one(messages.MARKET_BY_KEY, 0, stored, linearizable)
        return records.parse_markets(found)[0] if found else None

    async def market_terms(
        self, market: MarketId, *, linearizable: bool = True
    ) -> life_records.TermsRecord | None:
        """Return a market's challenge window, quorum and hash of its rules, if it exists."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.MARKET_TERMS, market, 0, linearizable)
        return life_records.parse_terms(found) if found else None

    async def fee_schedules(self, *, linearizable: bool = True) -> list[records.ScheduleRecord]:
        """Return all fee schedules."""
        answer = await self._reader.ask_all(messages.SCHEDULES, linearizable=linearizable)
        return records.parse_schedules(answer.records)

    async def rules(
        self, market: MarketId, *, linearizable: bool = True
    ) -> records.RulesRecord | None:
        """Return the trading rules of a market, or None if there is no such market."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.RULES, market, 0, linearizable)
        return records.parse_rules(found) if found else None

    async def market_times(
        self, market: MarketId, *, linearizable: bool = True
    ) -> life_records.TimesRecord | None:
        """Return when a market opens and closes by itself, or None if it does neither."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.MARKET_TIMES, market, 0, linearizable)
        return life_records.parse_times(found) if found else None

    async def parlay_deadline(self, market: MarketId, *, linearizable: bool = True) -> int | None:
        """Return until when a market's times allow parlays with it, or None if they set no limit.

        It is 0 once the game has started, even if the game has got a new start since.
        """
        market = await self._reader.names.market(market)
        found = await self._one(messages.MARKET_TIMES, market, 0, linearizable)
        if not found:
            return None
        _, _, closes_at_ns, starts_at_ns, watermark = TIMES.unpack_from(found)
        return 0 if watermark else starts_at_ns or closes_at_ns or None

    async def market_timers(
        self, market: MarketId, *, linearizable: bool = True
    ) -> life_records.TimersRecord | None:
        """Return when a halted market opens again and its auction begins; None without a market."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.MARKET_TIMERS, market, 0, linearizable)
        return life_records.parse_timers(found) if found else None

    async def resolution(
        self, market: MarketId, *, linearizable: bool = True
    ) -> life_records.ResolutionRecord | None:
        """Return the pending resolution of a market; None before a proposal and once final."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.RESOLUTION, market, 0, linearizable)
        return life_records.parse_resolution(found) if found else None

    async def pauses(
        self, account: int | None = None, *, linearizable: bool = True
    ) -> list[life_records.PauseRecord]:
        """Return the active pauses of an account, the venue, events and markets.

        Account 0 returns all of them, for operators; so does an operator's key by default.
        """
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(messages.PAUSES, owner, linearizable=linearizable)
        return life_records.parse_pauses(answer.records)

    async def kill_switches(
        self, account: int | None = None, *, linearizable: bool = True
    ) -> list[life_records.KillSwitchRecord]:
        """Return the active kill switches of an account, its keys, the venue and the markets.

        Account 0 is as in `pauses`.
        """
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(messages.STOPS, owner, linearizable=linearizable)
        return life_records.parse_kill_switches(answer.records)

    async def market_restrictions(
        self, *, linearizable: bool = True
    ) -> tuple[list[life_records.PauseRecord], list[life_records.KillSwitchRecord]]:
        """Return the pauses and kill switches of the venue, of events and of markets.

        Unlike `pauses` and `kill_switches`, it takes no longer where many accounts have them.
        """
        read = partial(self._scopes, linearizable=linearizable)
        paused = await read(messages.PAUSES, 0, PauseScope.MARKET)
        stopped = await read(messages.STOPS, Scope.MARKET, Scope.VENUE)
        return (
            [one for one in life_records.parse_pauses(paused) if one.scope != PauseScope.ACCOUNT],
            life_records.parse_kill_switches(stopped),
        )

    async def _scopes(self, subject: int, first: int, last: int, *, linearizable: bool) -> bytes:
        """Return the records from one scope to at least another. A cursor begins with its scope."""
        owner, cursor, parts = await self._own(0), first << _SUBJECT_BITS, []
        while True:
            answer = await self._reader.ask(
                subject, owner, linearizable=linearizable, cursor=cursor
            )
            parts.append(answer.records)
            cursor = answer.cursor
            if not cursor or cursor >> _SUBJECT_BITS > last:
                return b"".join(parts)

    async def _archived(
        self,
        subject: int,
        cursor: int,
        limit: int,
        linearizable: bool,  # noqa: FBT001
    ) -> bytes:
        parts = []
        while limit > 0:
            answer = await self._reader.ask(
                subject, 0, limit, cursor=cursor, linearizable=linearizable
            )
            parts.append(answer.records)
            cursor = answer.cursor
            limit = limit - len(answer.records) // answer.record_size if cursor else 0
        return b"".join(parts)

    # Keys, members, votes, withdrawals, and the limits that owners have set.

    async def keys(self, account: int = 0, *, linearizable: bool = True) -> list[KeyRecord]:
        """Return the keys of an account, including those of agents and revoked ones."""
        answer = await self._listed(messages.KEYS, account, 0, linearizable)
        return parse_keys(answer.records)

    async def own_key(self) -> int:
        """Return the number of this client's key, as the node that answers queries has it."""
        await self._reader.connected()
        return self._reader.key_number

    async def protection(self, *, linearizable: bool = True) -> key_records.ProtectionRecord:
        """Return how many operators must agree; 0 if the exchange is not protected."""
        answer = await self._reader.ask(messages.PROTECTION, linearizable=linearizable)
        return key_records.parse_protection(answer.records)

    async def signing(self, *, linearizable: bool = True) -> key_records.SigningRecord:
        """Return whether every write must be signed, and since when. The client signs by itself."""
        if (await self.status(linearizable=linearizable)).rules_version < SIGNING_RULES:
            return key_records.SigningRecord(required=False, since_index=0, since_ns=0)
        answer = await self._reader.ask(messages.SIGNING, linearizable=linearizable)
        return key_records.parse_signing(answer.records)

    async def members(self, *, linearizable: bool = True) -> list[MemberRecord]:
        """Return the nodes of the cluster. Only the leader knows how far each one is."""
        answer = await self._reader.ask(messages.MEMBERS, linearizable=linearizable)
        return parse_members(answer.records)

    async def votes(self, *, linearizable: bool = True) -> list[key_records.VoteRecord]:
        """Return the votes of operators that wait for a quorum."""
        if (await self.status(linearizable=linearizable)).rules_version < since.WHOLE_EVENTS:
            answer = await self._reader.ask_all(messages.VOTES, 0, linearizable=linearizable)
            return key_records.parse_votes(answer.records)
        answer = await self._reader.ask_all(messages.VOTES, 1, linearizable=linearizable)
        return list(map(key_records.VoteRecord._make, key_records.parse_long_votes(answer.records)))

    # Market staff, notes on rules, and the exchange's maker. Before rules 9, all lists are empty.

    async def staff_limits(self, *, linearizable: bool = True) -> staff_records.StaffLimitsRecord:
        """Return what staff may do in 24 hours, and what they have used. Traders cannot ask."""
        answer = await self._reader.ask(messages.STAFF_LIMITS, linearizable=linearizable)
        return staff_records.parse_staff_limits(answer.records)

    async def staff_members(
        self, *, linearizable: bool = True
    ) -> list[staff_records.StaffMemberRecord]:
        """Return everybody who was ever appointed as staff. Traders cannot ask."""
        found = await self._of_rules_9(messages.STAFF_MEMBERS, 0, 0, linearizable)
        return staff_records.parse_staff_members(found)

    async def staff_votes(self, *, linearizable: bool = True) -> list[key_records.VoteRecord]:
        """Return the waiting votes about events of staff. Traders cannot ask."""
        found = await self._of_rules_9(messages.STAFF_VOTES, 0, 0, linearizable)
        return list(map(key_records.VoteRecord._make, key_records.parse_long_votes(found)))

    async def staff_acts(
        self, limit: int = 0, *, linearizable: bool = True
    ) -> list[staff_records.StaffActRecord]:
        """Return the last things that staff have done, the oldest first. Traders cannot ask."""
        found = await self._of_rules_9(messages.STAFF_ACTS, 0, limit, linearizable)
        return staff_records.parse_staff_acts(found)

    async def staff_markets(
        self, event: EventId = 0, *, linearizable: bool = True
    ) -> list[staff_records.StaffMarketRecord]:
        """Return who has halted and decided the markets of staff. Traders cannot ask."""
        event = await self._reader.names.event(event)
        found = await self._of_rules_9(messages.STAFF_MARKETS, event, 0, linearizable)
        return staff_records.parse_staff_markets(found)

    async def staff_events(self, *, linearizable: bool = True) -> set[int]:
        """Return the events that staff have listed, without archived ones. No feed decides them."""
        found = await self._of_rules_9(messages.STAFF_EVENTS, 0, 0, linearizable)
        return {record.event for record in staff_records.parse_staff_events(found)}

    async def maker(self, *, linearizable: bool = True) -> staff_records.MakerRecord:
        """Return the exchange's own market maker. Its address is zeros until operators name it."""
        found = await self._of_rules_9(messages.MAKER, 0, 0, linearizable)
        return staff_records.parse_maker(found or bytes(MAKER_SIZE))

    async def fundings(
        self, event: EventId = 0, *, linearizable: bool = True
    ) -> list[staff_records.FundingRecord]:
        """Return that maker's terms and pauses, in the markets of an event or in all."""
        event = await self._reader.names.event(event)
        found = await self._of_rules_9(messages.FUNDINGS, event, 0, linearizable)
        return staff_records.parse_fundings(found)

    async def notes(
        self, event: EventId = 0, *, after: int = 0, linearizable: bool = True
    ) -> list[staff_records.NoteRecord]:
        """Return the notes on the rules of an event, or of all, with numbers above `after`."""
        event = await self._reader.names.event(event)
        found = await self._of_rules_9(messages.NOTES, event, after, linearizable)
        return staff_records.parse_notes(found)

    async def _of_rules_9(
        self,
        subject: int,
        number: int,
        identifier: int,
        linearizable: bool,  # noqa: FBT001
    ) -> bytes:
        try:
            answer = await self._reader.ask_all(
                subject, number, identifier, linearizable=linearizable
            )
        except QueryRefusedError as error:
            if error.reason == refusals.SUBJECT_UNKNOWN:  # A node that is not upgraded yet.
                return b""
            raise
        return answer.records

    async def withdrawals(
        self, account: int | None = None, *, linearizable: bool = True
    ) -> list[owner_records.WithdrawalRecord]:
        """Return the pending withdrawals of an account; 0 returns all, for operators."""
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(messages.WITHDRAWALS, owner, linearizable=linearizable)
        return owner_records.parse_withdrawals(answer.records)

    async def withdrawal_terms(
        self, *, linearizable: bool = True
    ) -> owner_records.WithdrawalTermsRecord:
        """Return the minimum, the fee and the daily limit of withdrawals; 0 before rules 4."""
        if (await self.status(linearizable=linearizable)).rules_version < FIRST_RULES:
            return owner_records.WithdrawalTermsRecord(0, 0, 0)
        answer = await self._reader.ask(messages.WITHDRAWAL_TERMS, linearizable=linearizable)
        return owner_records.parse_withdrawal_terms(answer.records)

    async def trading_limits(
        self, account: int | None = None, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[owner_records.TradingLimitsRecord]:
        """Return the trading limits of an account, or of everybody in a market, if any are set.

        Account 0 without a market returns all that are set, for operators.
        """
        market = await self._reader.names.market(market)
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(
            messages.BOUNDS, owner, market, linearizable=linearizable
        )
        return owner_records.parse_trading_limits(answer.records)

    async def agents(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.AgentRecord]:
        """Return the budgets of an account's agents; `keys` has their public keys."""
        answer = await self._listed(messages.AGENTS, account, 0, linearizable)
        return owner_records.parse_agents(answer.records)

    async def approvals(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.ApprovalRecord]:
        """Return what an account and its subaccounts have allowed brokers, also what has ended."""
        answer = await self._listed(messages.APPROVALS, account, 0, linearizable)
        return owner_records.parse_approvals(answer.records)

    async def subaccounts(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.SubaccountRecord]:
        """Return an owner and its subaccounts, or nothing if it has none."""
        answer = await self._listed(messages.SUBACCOUNTS, account, 0, linearizable)
        return owner_records.parse_subaccounts(answer.records)

    # What the queries share.

    async def status(self, *, linearizable: bool = False) -> records.StatusRecord:
        """Return the exchange's own record, as a node has executed it."""
        answer = await self._reader.ask(messages.STATUS, linearizable=linearizable)
        return records.parse_status(answer.records)

    async def _own(self, account: int) -> int:
        """Return `account`, or the key's own when it is 0."""
        if not account:
            await self._reader.connected()
            account = self._reader.account
        return account

    async def _listed(
        self,
        subject: int,
        account: int,
        identifier: int,
        linearizable: bool,  # noqa: FBT001
    ) -> Answer:
        owner = await self._own(account)
        return await self._reader.ask_all(subject, owner, identifier, linearizable=linearizable)

    async def _one(
        self,
        subject: int,
        number: int,
        identifier: int,
        linearizable: bool,  # noqa: FBT001
    ) -> bytes:
        try:
            answer = await self._reader.ask(subject, number, identifier, linearizable=linearizable)
        except QueryRefusedError as error:
            if error.reason == refusals.NOT_FOUND:
                return b""
            raise
        return answer.records
