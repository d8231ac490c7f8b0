"""An account's cash and shares for its stream. Only what events may have changed is read again.

The amounts always come from a node. Events only say which of them to ask for.

Events do not say how much cash an order locks, so computing balances would repeat the engine's
rules for fees.
"""

import asyncio
from collections.abc import Collection, Sequence
from typing import Final

from quorumbook.client.event_types import private_events as private
from quorumbook.client.event_types.events import Event
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.owner_records import parse_withdrawals
from quorumbook.client.record_types.records import PositionRecord, parse_accounts, parse_positions
from quorumbook.client.streams.reader import Answer
from quorumbook.cluster.services.web.api.routes.account import (
    Holdings,
    Position,
    Valuer,
    balances_of,
    is_listed,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.position_costs import PositionCosts
from quorumbook.node.domain.terms import BUY_NO, BUY_YES
from quorumbook.node.protocol.messages import ACCOUNT, POSITIONS, WITHDRAWALS

_MARKETS_MAX: Final = 4
"""If more have changed, one query reads all positions."""
_ONLY_CASH = (
    private.Deposited
    | private.FeeReceived
    | private.Transferred
    | private.WithdrawalChanged
    | private.OrderGroupChanged
    | private.ParlayChanged
    | private.ParlayDeclined
)
_NEW_ORDER = private.OrderRested | private.OrderDelayed
_CHANGED_ORDER = (
    private.OrderClosed | private.OrderReduced | private.OrderAmended | private.DelayEnded
)


class KeptHoldings:
    """What one stream has last sent of its account."""

    def __init__(self, services: Services, feed: AccountFeed, valuer: Valuer) -> None:
        """Begin with nothing known. Call `read_all` first."""
        self._services = services
        self._feed = feed
        self._valuer = valuer
        self._costs = PositionCosts(services.past, services.history_lag, feed.account, feed)
        self._held: dict[int, tuple[PositionRecord, int | None]] = {}
        """Each position with its cost, by market."""
        self._withdrawing = 0
        self._log_index = max(feed.log_index, services.acknowledged_index)
        """No answer may be older, so that it includes all events that the stream has sent."""
        self.without_cost: set[int] = set()

    async def read_all(self) -> Holdings:
        """Return cash and all positions. Raises ClientError."""
        await self._read_withdrawals()
        return await self._read(None, (), changes_only=False)

    async def read_after(self, events: Sequence[Event], *, changes_only: bool) -> Holdings:
        """Return cash and positions after the next events. Raises ClientError."""
        if events:
            self._log_index = max(self._log_index, events[-1].header.log_index)
        self._costs.take(events)
        if any(isinstance(one, private.WithdrawalChanged) for one in events):
            await self._read_withdrawals()
        paid = {one.market for one in events if isinstance(one, private.Redeemed)}
        return await self._read(self._markets_of(events), paid, changes_only=changes_only)

    def _markets_of(self, events: Sequence[Event]) -> set[int] | None:
        """Return the markets whose positions must be read again; None for all."""
        markets = set()
        for event in events:
            if isinstance(event, _NEW_ORDER):
                if event.intent not in {BUY_YES, BUY_NO}:  # Only a sale locks shares.
                    markets.add(event.market)
            elif isinstance(event, _CHANGED_ORDER):
                held = self._held.get(event.market)
                if held and (held[0].yes_locked or held[0].no_locked):
                    markets.add(event.market)
            elif isinstance(event, private.OrderFilled | private.SetsChanged):
                markets.add(event.market)
            elif not isinstance(event, _ONLY_CASH | private.Redeemed):
                return None
        markets = {one for one in markets if not is_parlay(one)}
        return markets if len(markets) <= _MARKETS_MAX else None

    async def _read(
        self, markets: set[int] | None, paid: Collection[int], *, changes_only: bool
    ) -> Holdings:
        positions = [self._ask(POSITIONS, one) for one in ({0} if markets is None else markets)]
        cash = self._ask(ACCOUNT)
        account, *answers = await asyncio.gather(cash, *positions) if positions else [await cash]
        found = {one.market: one for some in answers for one in parse_positions(some.records)}
        found = {market: one for market, one in found.items() if is_listed(one)}
        asked = {*(self._held if markets is None else markets), *paid}
        gone = sorted((asked - found.keys()) & self._held.keys())
        for market in asked - found.keys():
            self._held.pop(market, None)
            self._costs.forget(market)
        if answers:  # The node may already have applied later fills.
            upto, later = answers[-1].log_index, self._feed.after(self._costs.sequence)
            self._costs.take(one for one in later if one.header.log_index <= upto)
        changed = await self._keep(found)
        wanted = [self._held[market] for market in sorted(changed if changes_only else self._held)]
        shown = await self._valuer.positions(wanted, linearizable=False)
        if changes_only:
            shown += [Position(market, "0", "0", "0", "0", "0") for market in gone]
        return Holdings(balances_of(parse_accounts(account.records)[0], self._withdrawing), shown)

    async def _keep(self, found: dict[int, PositionRecord]) -> list[int]:
        """Store positions with their costs, and return the markets in which either has changed."""
        held = self._held
        found = {one: held[one][0] for one in self.without_cost if one in held} | found
        costs = await self._costs.of(list(found.values()))
        self.without_cost = {market for market, cost in costs.items() if cost is None}
        new = {market: (one, costs[market]) for market, one in found.items()}
        changed = [market for market, one in new.items() if held.get(market) != one]
        held |= new
        return changed

    async def _read_withdrawals(self) -> None:
        answer = await self._ask(WITHDRAWALS)
        self._withdrawing = sum(one.amount for one in parse_withdrawals(answer.records))

    async def _ask(self, subject: int, market: int = 0) -> Answer:
        followers = self._services.followers
        return await followers.ask(self._log_index, subject, self._feed.account, market)
