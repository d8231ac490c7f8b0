"""Answers from the venue as this node has applied it.

Canonical records, cut to the size of one answer.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import Final

from quorumbook.node.domain import limits, records, since, vault_records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import LIMIT_COUNT
from quorumbook.node.engine.accounts.sessions import eviction_candidates
from quorumbook.node.engine.markets.market_terms import terms_in_force
from quorumbook.node.engine.queries import (
    clearing_bytes,
    depth_bytes,
    queue_bytes,
    record_bytes,
    ticker_bytes,
    timers_bytes,
)
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.agent import Agent
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.records.position import OrderList
from quorumbook.node.engine.settlement import withdrawal_limits
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.interfaces import Depth, KeyView, QueryResult, SessionView
from quorumbook.node.gateway.queries.approval_reads import find_approvals
from quorumbook.node.gateway.queries.delay_reads import SUBJECTS as OF_DELAYS
from quorumbook.node.gateway.queries.delay_reads import find_of_delays
from quorumbook.node.gateway.queries.market_reads import SUBJECTS as OF_MARKETS
from quorumbook.node.gateway.queries.market_reads import find_markets
from quorumbook.node.gateway.queries.newest_orders import find_newest_orders
from quorumbook.node.gateway.queries.owner_reads import SUBJECTS as OF_OWNERS
from quorumbook.node.gateway.queries.owner_reads import find_by_address, find_of_owner
from quorumbook.node.gateway.queries.parlay_reads import SUBJECTS as OF_PARLAYS
from quorumbook.node.gateway.queries.parlay_reads import find_of_parlays
from quorumbook.node.gateway.queries.protection_reads import find_of_protection
from quorumbook.node.gateway.queries.rate_reads import find_rate_limits
from quorumbook.node.gateway.queries.restriction_reads import pauses_after, stops_after
from quorumbook.node.gateway.queries.staff_reads import SUBJECTS as OF_STAFF
from quorumbook.node.gateway.queries.staff_reads import find_of_staff
from quorumbook.node.gateway.queries.vault_reads import SUBJECTS, find_of_vault
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_ticker

_CURSOR_SHIFT: Final = 46
"""A cursor over an account's orders has the index of the position among those requested.

The lower bits are the sequence of the last order returned there; it is negative for asks, which
come after bids.
"""
_CURSOR_MASK: Final = (1 << _CURSOR_SHIFT) - 1
_ASKS: Final = -(1 << 63)
_PLACES: Final = 1 << 20
"""More than an account can have positions."""
_GROUPS: Final = limits.LIMIT_RANGES[limits.ORDER_GROUPS_PER_ACCOUNT].most
"""No group of orders has a larger number."""
_VENUE_SIZE: Final = records.VENUE_LIMITS + 8 * LIMIT_COUNT


class VenueReads:
    """The gateway's view of a venue. Nothing here waits, and nothing changes anything."""

    def __init__(
        self, venue: Venue, wall_ns: Callable[[], int], confirmation: Callable[[], bytes]
    ) -> None:
        """Read from `venue`; set `replace` when a snapshot has replaced it.

        `wall_ns` returns the earliest timestamp that the next log entry could have.
        """
        self._venue = venue
        self.confirmation = confirmation
        """Returns the record of that name."""
        self._wall_ns = wall_ns

    def replace(self, venue: Venue) -> None:
        """Read from another venue from now on."""
        self._venue = venue

    @property
    def log_index(self) -> int:
        """Return the last index applied."""
        return self._venue.log_index

    @property
    def stamp_ns(self) -> int:
        """Return the venue's time."""
        return self._venue.stamp_ns

    def key_by_public(self, public_key: bytes) -> KeyView | None:
        """Return the key with these bytes."""
        return self._venue.key_by_public(public_key)

    def session(self, number: int) -> SessionView | None:
        """Return the session with this number."""
        return self._venue.session(number)

    @property
    def disconnect_ms(self) -> int:
        """Return how long a client may be disconnected before its orders are cancelled."""
        return self._venue.state.limits[limits.DISCONNECT_MS]

    @property
    def requires_signatures(self) -> bool:
        """Whether every write must be signed."""
        return self._venue.requires_signatures

    @property
    def resume_seconds(self) -> int:
        """How long only makers may trade after a change of leader; 0 for not at all."""
        return self._venue.state.limits[limits.RESUME_SECONDS]

    @property
    def rules_version(self) -> int:
        """The version of the trading rules that apply."""
        return self._venue.rules_version

    @property
    def has_delays_to_restart(self) -> bool:
        """Whether orders wait for a taker delay that a change of leader must begin again."""
        return (
            self._venue.state.delays.count > 0 and self._venue.rules_version >= since.DELAYS_RESTART
        )

    def watched_sessions(self) -> dict[int, int]:
        """Return the next sequence of each session with cancel on disconnect."""
        watched = self._venue.state.watched_sessions
        return {
            number: session.next_sequence
            for number, session in watched.items()
            if not session.is_disconnected
        }

    def yielding_sessions(self, public_key: bytes) -> dict[int, int]:
        """Return the next sequence of the sessions that may be evicted for a new one of the key.

        They are in the order of eviction. The result is empty while there is room.
        """
        key = self._venue.key_by_public(public_key)
        crowd = [] if key is None else eviction_candidates(self._venue.state, key)
        in_turn = sorted(crowd, key=lambda session: session.last_used_ns)
        return {session.number: session.next_sequence for session in in_turn}

    def acts_for(self, key: KeyView, account: int) -> bool:
        """Return whether a trader's key may read the account: its own, or its subaccount.

        An agent's key may only read the account that it trades for, until it expires.
        """
        owner = self._venue.state.owner(account)
        if owner is None or key.account not in {account, owner.number}:
            return False
        agent = self._agent_of(key)
        return agent is None or (key.account == account and not self.has_expired(key))

    def client_of(self, key: KeyView) -> int:
        """Return the owner of a trader's key, and minus its number for the key of a role."""
        owner = self._venue.state.owner(key.account)
        return -key.number if owner is None else owner.number

    def rate_factor(self, owner: int) -> int:
        """Return what the operators have multiplied an owner's rate by."""
        return self._venue.state.registers.rate_factors.get(owner, 1)

    def has_expired(self, key: KeyView) -> bool:
        """Return whether the key belongs to an expired agent."""
        agent = self._agent_of(key)
        return agent is not None and agent.expiry_ns <= self._venue.stamp_ns

    def _agent_of(self, key: KeyView) -> Agent | None:
        known = self._venue.state.key(key.number)
        return None if known is None else known.agent

    def stream_sequence(self, feed: int, stream: int) -> int | None:
        """Return the newest sequence of a stream, with 0 how many events all streams of a feed had.

        None when there is no such stream.
        """
        writer = self._venue.state.writer
        if feed == messages.VENUE:
            return writer.venue_sequence if stream == 0 else None
        if stream == 0 and feed == messages.TICKERS:
            return writer.public_count - writer.parlay_count
        if stream == 0:
            return writer.private_count if feed == messages.EXECUTIONS else writer.public_count
        # A market's tickers are as of its data.
        owner = (
            self._venue.account(stream)
            if feed == messages.EXECUTIONS
            else self._venue.market(stream)
        )
        return None if owner is None else owner.stream_sequence

    def depth(self, market: int) -> Depth | None:
        """Return every level of a market's book."""
        found = self._venue.market(market)
        if found is None:
            return None
        return Depth(found.stream_sequence, depth_bytes(found, 20_000))

    @property
    def current_markets(self) -> Sequence[int]:
        """The numbers of the markets that are not archived, in ascending order."""
        return self._venue.state.archive.current_markets

    @property
    def archived_sequence(self) -> int:
        """How many events the streams of all archived markets had together."""
        return self._venue.state.archive.stream_events

    def ticker(self, market: int) -> bytes:
        """Return a TICKER of a market as of now; nothing for a deleted parlay."""
        found = self._venue.market(market)
        if found is None:
            return b""
        return encode_ticker(self._venue.log_index, self._venue.stamp_ns, ticker_bytes(found))

    def order_count(self, market: int) -> int:
        """Return how many orders rest in the book of a market that exists."""
        found = self._venue.market(market)
        assert found is not None
        return found.order_count

    def queue(self, market: int) -> bytes:
        """Return BOOKED records of all orders in the book of a market that exists."""
        found = self._venue.market(market)
        assert found is not None
        return queue_bytes(found)

    def find(
        self, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
    ) -> QueryResult | None:
        """Return the records that a query asks for, from `cursor` and up to `most_bytes`.

        None if the subject does not exist.
        """
        if finder := _FINDERS.get(subject):
            return finder(self._venue.state, subject, number, identifier, cursor, most_bytes)
        if subject == messages.CONFIRMATION:
            return QueryResult(messages.CONFIRMATION_SIZE, 1, self.confirmation(), 0)
        if subject in OF_MARKETS:
            return find_markets(self._venue, subject, number, identifier, cursor, most_bytes)
        if subject == messages.APPROVALS:
            now_ns = max(self._venue.stamp_ns, self._wall_ns())
            return find_approvals(self._venue.state, number, now_ns, cursor, most_bytes)
        if subject == messages.RATE_LIMITS:
            now_ns = max(self._venue.stamp_ns, self._wall_ns())
            return find_rate_limits(self._venue.state, number, now_ns, cursor, most_bytes)
        if subject in {messages.PROTECTION, messages.SIGNING, messages.VOTES}:
            return find_of_protection(self._venue.state, subject, number, cursor, most_bytes)
        if subject in _SIZES:
            record = self._one(subject, number, identifier)
            return (
                None if record is None else QueryResult(_SIZES[subject], 1, record_bytes(record), 0)
            )
        if subject == messages.DEPTH:
            return self._depth(number, most_bytes)
        if subject in {messages.CLEARING, messages.MARKET_TIMERS}:
            return self._derived(subject, number)
        if subject == messages.POSITIONS:
            return self._positions(number, identifier, cursor, most_bytes)
        if subject == messages.NEWEST_ORDERS:
            return find_newest_orders(self._venue.state, number, identifier, cursor, most_bytes)
        if subject == messages.OPEN_ORDERS:
            return self._open_orders(number, identifier, cursor, most_bytes)
        if subject == messages.ORDER_GROUPS:
            return self._order_groups(number, cursor, most_bytes)
        if subject in {messages.PAUSES, messages.STOPS}:
            return self._restrictions(subject, number, cursor, most_bytes)
        return self._numbered(subject, identifier, cursor, most_bytes)

    def preview_registration(self, frame: bytes) -> Code:
        """Return the result that a REGISTER or an APPROVE would have now."""
        return self._venue.preview_registration(frame)

    def approval_key(self, frame: bytes) -> KeyView | None:
        """Return the key of an APPROVE that was executed, and not replaced since."""
        return self._venue.approval_key(frame)

    def is_registered(self, frame: bytes) -> bool:
        """Return whether a REGISTER is the last that its owner has signed, and is done."""
        return self._venue.is_registered(frame)

    def preview(self, order: bytes, key: int) -> bytes:
        """Return a preview of the order in a PLACE_WITH_TERMS frame, as a record.

        The order is treated as if the key with this number sent it.
        """
        now_ns = max(self._venue.stamp_ns, self._wall_ns())
        return self._venue.preview(order, 0, key, now_ns).record(now_ns)

    def _one(self, subject: int, number: int, identifier: int) -> Record | None:
        venue = self._venue
        if subject == messages.ACCOUNT:
            return venue.account(number)
        if subject == messages.MARKET:
            return venue.market(number)
        if subject in _OF_MARKETS:
            market = venue.market(number)
            return None if market is None else _OF_MARKETS[subject](market)
        if subject == messages.RESOLUTION:
            market = venue.market(number)
            pending = None if market is None else market.resolution
            return pending and pending.ending_at(venue.state.window_end_ns(pending))
        if subject == messages.MARKET_TERMS:
            market = venue.market(number)
            return None if market is None else terms_in_force(venue.state, market)
        if subject == messages.MARKET_BY_KEY:
            return venue.market(venue.state.life_pages.markets_by_key.first(identifier))
        if subject == messages.EVENT_BY_KEY:
            return venue.event(venue.state.life_pages.events_by_key.first(identifier))
        if subject == messages.EVENT:
            return venue.event(number)
        if subject == messages.SETTLERS:
            return venue.state.vault and venue.state.vault.settlers
        if subject == messages.TREASURY:
            return venue.state.treasury
        if subject == messages.STATUS:
            return venue.state
        if subject == messages.WITHDRAWAL_TERMS:
            return withdrawal_limits.terms_in_force(venue.state)
        if subject == messages.ORDER:
            order = venue.state.orders.get(identifier)
            return order if order is None or number in {0, order.account.number} else None
        account = venue.account(number)
        return None if account is None else account.orders_by_client.get(identifier)

    def _depth(self, market: int, most_bytes: int) -> QueryResult | None:
        found = self._venue.market(market)
        if found is None:
            return None
        # Rounds down: what fits on each side.
        levels = depth_bytes(found, most_bytes // (2 * records.LEVEL_SIZE))
        return QueryResult(records.LEVEL_SIZE, len(levels) // records.LEVEL_SIZE, levels, 0)

    def _derived(self, subject: int, market: int) -> QueryResult | None:
        found = self._venue.market(market)
        if found is None:
            return None
        if subject == messages.MARKET_TIMERS:
            return QueryResult(records.TIMERS_SIZE, 1, timers_bytes(self._venue.state, found), 0)
        record = clearing_bytes(found, self._venue.rules_version)
        return QueryResult(records.CLEARING_SIZE, len(record) // records.CLEARING_SIZE, record, 0)

    def _positions(
        self, number: int, market: int, cursor: int, most_bytes: int
    ) -> QueryResult | None:
        """Return an account's positions, from the last list index down, as `_orders_after` does.

        When a position is paid out, the last one takes its index: it may be returned twice, but is
        never skipped. With a `market`, only the position in it is returned.
        """
        account = self._venue.account(number)
        if account is None or cursor < 0:
            return None
        if market:
            found = [
                record_bytes(one) for one in [account.positions.get(market)] if one is not None
            ]
            return QueryResult(records.POSITION_SIZE, len(found), b"".join(found), 0)
        most = most_bytes // records.POSITION_SIZE  # Rounds down: whole records.
        end = min(cursor or _PLACES, len(account.position_list))
        first = max(end - most, 0)
        chosen = account.position_list[first:end][::-1]
        parts = [record_bytes(position) for position in chosen]
        return QueryResult(records.POSITION_SIZE, len(parts), b"".join(parts), first)

    def _numbered(
        self, subject: int, identifier: int, cursor: int, most_bytes: int
    ) -> QueryResult | None:
        """Return accounts or fee schedules with numbers above `cursor`."""
        state = self._venue.state
        if subject == messages.ACCOUNTS and identifier:
            return find_by_address(state, identifier, cursor, most_bytes)
        listed: Sequence[Record | None]
        if subject == messages.ACCOUNTS:
            listed, size = state.accounts, records.ACCOUNT_SIZE
        elif subject == messages.SCHEDULES:
            listed, size = state.schedules, records.SCHEDULE_SIZE
        else:
            return None
        first = max(cursor, 0) + 1
        after = first + most_bytes // size  # Rounds down: whole records.
        parts = [record_bytes(record) for record in listed[first:after] if record is not None]
        return QueryResult(
            size, len(parts), b"".join(parts), after - 1 if after < len(listed) else 0
        )

    def _open_orders(
        self, number: int, market: int, cursor: int, most_bytes: int
    ) -> QueryResult | None:
        """Return an account's open orders: in each market bids, then asks, oldest first.

        `market` 0 means all.
        """
        account = self._venue.account(number)
        if account is None:
            return None
        most = most_bytes // records.ORDER_SIZE  # Rounds down: whole records.
        parts: list[bytes] = []
        last = cursor
        for place, order in self._orders_after(account, market, cursor):
            if len(parts) == most:
                return QueryResult(records.ORDER_SIZE, most, b"".join(parts), last)
            parts.append(record_bytes(order))
            last = place << _CURSOR_SHIFT | (order.id & _CURSOR_MASK)
            if not order.is_bid:
                last += _ASKS
        return QueryResult(records.ORDER_SIZE, len(parts), b"".join(parts), 0)

    def _order_groups(self, number: int, cursor: int, most_bytes: int) -> QueryResult | None:
        """Return an account's groups of orders with numbers above `cursor`."""
        if self._venue.account(number) is None or cursor < 0:
            return None
        groups = self._venue.state.registers.order_groups
        most = most_bytes // records.GROUP_SIZE  # Rounds down: whole records.
        found = [groups.get(number, one) for one in range(cursor + 1, _GROUPS + 1)]
        listed = [group for group in found if group is not None]
        chosen = listed[:most]
        return QueryResult(
            records.GROUP_SIZE,
            len(chosen),
            b"".join(group.shown() for group in chosen),
            chosen[-1].number if most < len(listed) else 0,
        )

    def _restrictions(
        self, subject: int, account: int, cursor: int, most_bytes: int
    ) -> QueryResult:
        """Return active pauses or kill switches with numbers above `cursor`.

        Either all of them, or those that concern an account.
        """
        of_pauses = subject == messages.PAUSES
        size = records.PAUSE_SIZE if of_pauses else records.STOP_SIZE
        after = pauses_after if of_pauses else stops_after
        # Rounds down: whole records.
        found, cursor = after(self._venue.state, cursor, most_bytes // size, account)
        return QueryResult(size, len(found), b"".join(record_bytes(one) for one in found), cursor)

    def _orders_after(
        self, account: Account, market: int, cursor: int
    ) -> Iterator[tuple[int, Order]]:
        positions = account.position_list
        if market:
            chosen = account.positions.get(market)
            positions = [] if chosen is None else [chosen]
        place = len(positions) - 1
        seen = (cursor - _ASKS if cursor < 0 else cursor) >> _CURSOR_SHIFT if cursor else _PLACES
        if seen <= place:
            place = seen
            after = cursor & _CURSOR_MASK
            if cursor > 0:
                yield from self._listed_after(place, positions[place].bids, after)
                after = 0
            yield from self._listed_after(place, positions[place].asks, after)
            place -= 1
        while place >= 0 and (market or (place := account.place_with_orders(place)) >= 0):
            yield from self._listed_after(place, positions[place].bids, 0)
            yield from self._listed_after(place, positions[place].asks, 0)
            place -= 1

    def _listed_after(
        self, place: int, listed: OrderList, after: int
    ) -> Iterator[tuple[int, Order]]:
        state = self._venue.state
        if after and state.treasury.orders > _CURSOR_MASK:
            # The cursor has only the lower bits of the id. The others are those of a recent order.
            after = state.treasury.orders - ((state.treasury.orders - after) & _CURSOR_MASK)
        seen = state.orders.get(state.id_base | after) if after else None
        goes_on = (
            seen is not None and seen.position is listed.position and seen.is_bid == listed.is_bid
        )
        order = seen.newer if seen and goes_on else listed.behind(state.id_base | after)
        while order is not None:
            yield place, order
            order = order.newer


_FINDERS: Final[dict[int, Callable[..., QueryResult | None]]] = {
    **dict.fromkeys(SUBJECTS, find_of_vault),
    **dict.fromkeys(OF_PARLAYS, find_of_parlays),
    **dict.fromkeys(OF_DELAYS, find_of_delays),
    **dict.fromkeys(OF_OWNERS, find_of_owner),
    **dict.fromkeys(OF_STAFF, find_of_staff),
}
_SIZES: Final = {
    messages.ACCOUNT: records.ACCOUNT_SIZE,
    messages.MARKET: records.MARKET_SIZE,
    messages.RULES: records.RULES_SIZE,
    messages.MARKET_TIMES: records.TIMES_SIZE,
    messages.RESOLUTION: records.RESOLUTION_SIZE,
    messages.EVENT: records.EVENT_SIZE,
    messages.MARKET_TERMS: records.TERMS_SIZE,
    messages.MARKET_BY_KEY: records.MARKET_SIZE,
    messages.EVENT_BY_KEY: records.EVENT_SIZE,
    messages.SETTLERS: vault_records.SETTLERS_SIZE,
    messages.TREASURY: records.TREASURY_SIZE,
    messages.WITHDRAWAL_TERMS: records.WITHDRAWAL_TERMS_SIZE,
    messages.STATUS: _VENUE_SIZE,
    messages.ORDER: records.ORDER_SIZE,
    messages.ORDER_BY_CLIENT_ID: records.ORDER_SIZE,
}
_OF_MARKETS: Final[dict[int, Callable[[Market], Record | None]]] = {
    messages.RULES: lambda market: market.rules,
    messages.MARKET_TIMES: lambda market: market.times,
}
