"""Brings the maker's orders in line with its positions.

Orders fill at any moment, also while this reads and writes. Three rules keep the bound on the loss:

1. Orders are read before positions. A fill in between then looks like an order too many.
2. Where an order has to go, none is placed until the state was read again.
3. None is placed while one waits for a taker delay: that one cannot be cancelled.

So all that can still fill is part of one ladder, which was computed for a position that existed.
"""

import asyncio
import math
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from quorumbook.client import Client, ClientError, RejectedError, Reply
from quorumbook.client.commands.batch import NewOrder, run_all
from quorumbook.client.record_types.life_records import TimesRecord
from quorumbook.client.record_types.records import MarketRecord, OrderRecord, PositionRecord
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.maker.blocking import behind, outbid_orders
from quorumbook.cluster.services.markets.maker.changes import Changes, Placement, Wanted, changes
from quorumbook.cluster.services.markets.maker.curves import (
    Basis,
    exclusive_bases,
    exclusive_curves,
    single_basis,
    single_curve,
)
from quorumbook.cluster.services.markets.maker.fundings import Fundings
from quorumbook.cluster.services.markets.maker.ladder import Curve, Grid
from quorumbook.cluster.services.markets.maker.late_teams import Pool
from quorumbook.cluster.services.markets.maker.memory import LATE_TEAM, Memory
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.model import Terms
from quorumbook.cluster.services.markets.sports.match_starts import MatchStarts
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Intent, MarketState
from quorumbook.node.domain.units import LOTS_PER_SHARE, PRICE_SCALE

_SETTLED: Final = (MarketState.RESOLVED, MarketState.VOIDED)
_OVER: Final = (MarketState.CLOSED, *_SETTLED)
_NO_POSITION: Final = PositionRecord(*[0] * len(PositionRecord._fields))


@dataclass(slots=True)
class Outcome:
    """What one pass over a group of markets did and saw."""

    changed: bool = False
    """Whether a command had an effect, so that another pass is needed."""
    is_over: bool = False
    quoted: int = 0
    """Markets that should have a ladder now."""
    waiting: int = 0
    """Markets whose next state will change a ladder."""
    next_ns: int = 0
    """When the first of them opens by itself."""
    rejections: Counter[Code] = field(default_factory=Counter)
    is_edited: bool = False
    """Whether the file has other terms than those with which the markets have traded."""
    parlays_until_ns: int = 0
    """Until when the engine takes a quoted market of a match as a leg."""


class Group(NamedTuple):
    """Markets that share one bound: a single market, or the outcomes of an exclusive event."""

    members: tuple[Listed, ...]

    @property
    def is_exclusive(self) -> bool:
        """Whether they are the outcomes of an exclusive event."""
        return self.members[0].event.exclusive


class _Prices(NamedTuple):
    """A group's markets, and the curves and bases of those that can have a ladder."""

    markets: dict[int, MarketRecord]
    curves: dict[int, Curve]
    bases: dict[int, Basis]
    asking: Mapping[int, Curve] = {}
    """The curves without the outcomes that do not trade, if there are any."""
    yes_cash: float = math.inf
    """The most that the bids for YES may cost in each market."""
    least_yes: Mapping[int, int] = {}
    least_no: Mapping[int, int] = {}
    is_unknown: bool = False
    """Whether the curve on which the markets have traded is lost."""


class Quoter:
    """Reads and changes the orders of one account. Every call may raise ClientError."""

    def __init__(
        self,
        client: Client,
        settings: MakerSettings,
        matches: MatchStarts | None = None,
        memory: Memory | None = None,
        fundings: Fundings | None = None,
    ) -> None:
        """Trade with `client`, which is open. Markets of matches need `matches`."""
        self._matches = matches
        self._client = client
        self._queries = client.queries
        self._settings = settings
        self._not_freed: set[int] = set()
        """Events that refuse conversions, as those of old vaults do after an elimination."""
        self._fundings = fundings or Fundings()
        self._memory = memory or Memory()
        self._delayed: set[int] = set()
        """Markets in which an order waited when this pass began."""
        self.placed = 0
        self.is_stopped = False
        """Whether no market should have a ladder."""

    async def requote(self, groups: Sequence[Group]) -> list[Outcome]:
        """Make one pass over each group."""
        numbers = [one.number for group in groups for one in group.members]
        self._delayed = {one.market for one in await self._queries.waiting_orders()}
        found = await asyncio.gather(*(self._queries.open_orders(market=one) for one in numbers))
        orders = dict(zip(numbers, found, strict=True))
        positions = {one.market: one for one in await self._queries.positions()}
        await self._fundings.refresh(self._queries)  # A pause may have cancelled those orders.
        now_ns = (await self._queries.status(linearizable=True)).stamp_ns
        passes = (self._pass(group, orders, positions, now_ns) for group in groups)
        # All passes end before an error is raised: none may send orders during the next one.
        outcomes = await asyncio.gather(*passes, return_exceptions=True)
        for error in outcomes:
            if isinstance(error, BaseException):
                raise error
        return [one for one in outcomes if isinstance(one, Outcome)]

    async def send_together(self, todo: Changes, outcome: Outcome) -> None:
        """Cancel and place without a wait in between, so that the book is never empty."""
        work = [self._cancel(todo.cancels, outcome)] if todo.cancels else []
        work += [self._place(todo.placements, outcome)] if todo.placements else []
        for error in await asyncio.gather(*work, return_exceptions=True):
            if error is not None:
                raise error

    async def send_without_gap(
        self, todo: Changes, resting: Sequence[OrderRecord], tick: int, outcome: Outcome
    ) -> None:
        """Do the same with the bids of one market with a taker delay, whatever is in their way."""
        staying = outbid_orders(todo, resting)
        later = [one.order_id for one in staying]
        now = [one for one in todo.cancels if one not in later]
        work = (
            self._cancel(now, outcome),
            self._place_behind(todo.placements, staying, tick, outcome),
        )
        for error in await asyncio.gather(*work, return_exceptions=True):
            if error is not None:
                raise error
        await self._cancel(later, outcome)

    async def _place_behind(
        self, placements: list[Placement], staying: list[OrderRecord], tick: int, outcome: Outcome
    ) -> None:
        blocked = await self._post(placements, outcome)
        for is_last in (False, True):
            if not blocked:
                return
            depth, moved = await self._queries.depth(blocked[0].order.market), []
            for one in blocked:
                offers = [level.price for level in depth.asks]
                if one.order.intent == Intent.BUY_NO:
                    offers = [PRICE_SCALE - level.price for level in depth.bids]
                own = [old.price for old in staying if old.intent == one.order.intent]
                if is_last and own:  # The offer keeps moving, but it cannot pass the old bid.
                    offers.append(max(own) + tick)
                moved.append(behind(one, min(offers, default=PRICE_SCALE), tick))
            bids = [Placement(one.order, None) for one in moved if one.order.price]
            blocked = await self._post(bids, outcome)
            await self._take_all(moved, outcome)

    async def _pass(
        self,
        group: Group,
        orders: Mapping[int, list[OrderRecord]],
        positions: Mapping[int, PositionRecord],
        now_ns: int,
    ) -> Outcome:
        numbers = {one.number for one in group.members}
        is_quiet = not self._delayed & numbers and not any(orders[number] for number in numbers)
        prices = await self._curves(group, positions, is_quiet=is_quiet)
        markets, curves = prices.markets, prices.curves
        states = [markets[one.number].state for one in group.members if one.number in markets]
        outcome = Outcome(is_over=all(state in _OVER for state in states))
        # No event tells the maker when an elimination is final, which raises its other bids.
        outcome.waiting = states.count(MarketState.CLOSED)
        if outcome.is_over:
            self._memory.forget(markets)
            self._not_freed.discard(group.members[0].event_number)
            return outcome
        if prices.is_unknown or not self._memory.accept(markets.values(), prices.bases):
            curves, outcome.is_edited = {}, True
        await self._memory.save_new_bases()
        if group.is_exclusive and await self._free_collateral(group, markets, positions):
            return Outcome(changed=True)
        todo = Changes([], [])
        for listed in group.members:
            market, resting = markets.get(listed.number), orders[listed.number]
            wanted = None
            if market is not None and market.number in curves and market.state not in _OVER:
                wanted = await self._wanted(listed, market, curves[market.number], now_ns, outcome)
            if wanted is None:
                todo.cancels.extend(one.order_id for one in resting)
                continue
            held = positions.get(listed.number, _NO_POSITION)
            wanted = wanted._replace(
                asking=prices.asking.get(listed.number),
                yes_cash=prices.yes_cash,
                least_yes=prices.least_yes.get(listed.number, 0),
                least_no=prices.least_no.get(listed.number, 0),
            )
            cancels, placements = changes(wanted, resting, held.yes_free, held.no_free)
            todo.cancels.extend(cancels)
            todo.placements.extend(placements)
        if todo.cancels:
            await self._cancel(todo.cancels, outcome)
        elif self._delayed & markets.keys():
            outcome.waiting += 1
        elif todo.placements:
            await self._place(todo.placements, outcome)
        return outcome

    async def _curves(
        self, group: Group, positions: Mapping[int, PositionRecord], *, is_quiet: bool
    ) -> _Prices:
        first = group.members[0]
        if not group.is_exclusive:
            market = await self._queries.market(first.number)
            curve = single_curve(first.plan.terms, _sold(positions, first.number))
            found = {first.number: market} if market else {}
            basis = single_basis(first.plan.terms)
            return _Prices(found, {first.number: curve}, {first.number: basis})
        # All outcomes count, also those that the file lacks: one of them may win.
        markets = await self._queries.markets(first.event_number)
        by_number = {one.number: one for one in markets}
        if any(one.state in _SETTLED and one.price for one in markets):
            return _Prices(by_number, {}, {})  # The others no longer add up to 1.
        teams = self._fundings.first_teams.get(first.event_number)
        # An earlier release may have quoted all outcomes on one curve, which then stays.
        if (
            teams
            and self._fundings.has(first)
            and not any(
                self._memory.has_first_curve(one) for one in markets if one.number not in teams
            )
        ):
            return self._of_tournament(group, by_number, positions, is_quiet=is_quiet)
        plans = first.event.markets
        outcomes = [one.terms for one in plans] + [Terms()] * (len(markets) - len(plans))
        named = {plans.index(one.plan): one.number for one in group.members}
        places = {number: place for place, number in named.items()}
        spare = (place for place in reversed(range(len(outcomes))) if place not in named)
        alive = {
            places[one.number] if one.number in places else next(spare): one.number
            for one in markets
            if one.state not in _SETTLED
        }
        sold = {place: _sold(positions, number) for place, number in alive.items()}
        curves, bases = exclusive_curves(outcomes, sold), exclusive_bases(outcomes)
        # An outcome that does not trade may be out. So the maker buys YES as if that could still
        # win, and sells YES as if it could not. Neither way is cheaper than the true prices.
        trading = {
            place: lots
            for place, lots in sold.items()
            if by_number[alive[place]].state == MarketState.OPEN
        }
        asking = exclusive_curves(outcomes, trading) if trading != sold else curves
        return _Prices(
            by_number,
            {alive[place]: curves[place] for place in (asking if len(trading) == 1 else curves)},
            {number: bases[place] for place, number in alive.items()},
            {alive[place]: curve for place, curve in asking.items()},
        )

    def _of_tournament(
        self,
        group: Group,
        markets: dict[int, MarketRecord],
        positions: Mapping[int, PositionRecord],
        *,
        is_quiet: bool,
    ) -> _Prices:
        """Return the prices of a tournament. `is_quiet` says that no order of ours can fill."""
        event, memory = group.members[0].event_number, self._memory
        terms = {int(plan.name): plan.terms for plan in group.members[0].event.markets}
        teams = self._fundings.first_teams[event]
        sold = {key: _sold(positions, key) for key in markets if markets[key].state not in _SETTLED}
        bases = dict(zip(teams, exclusive_bases([terms[key] for key in teams]), strict=True))
        noted = memory.pool_of(markets.values())
        pool = noted or Pool.first(bases, sum(terms[key].liquidity for key in teams))
        if not sold.keys() & pool.starts.keys():
            return _Prices(markets, {}, {})
        # One person can fund a spare place, but it takes two to name it.
        named = {number for number in sold if markets[number].name}
        if late := sorted(named & terms.keys() - pool.starts.keys()):
            if any(sold.values()) and not any(map(memory.knows, markets.values())):
                return _Prices(markets, {}, {}, is_unknown=True)
            if not is_quiet:  # An order of the old curve could fill while the new one is laid.
                return _Prices(markets, {}, {})
            for number in late:
                noted = pool = pool.joined(sold, number, terms[number])
        memory.note_pool(event, noted)
        priced = [number for number in sold if number in pool.starts]
        trading = [number for number in priced if markets[number].state == MarketState.OPEN]
        # As in any exclusive event, it sells YES as if what does not trade could not win. A sale
        # of all other teams buys back a late one, so that must not count either if it is held.
        asking = pool.curves(sold, trading)
        rivals = [number for number in trading if number not in pool.held]
        asking |= pool.curves(sold, rivals)
        least_no = {}
        if len(rivals) == 1:  # Its NO is YES of the held teams, and only one of those has a price.
            floors = [*pool.floors(trading).values()]
            least_no[rivals[0]] = PRICE_SCALE if len(floors) > 1 else sum(floors)
        rooms = [pool.room(sold, number) for number in sold if number not in pool.starts]
        return _Prices(
            markets,
            pool.curves(sold, priced) if asking else {},
            {number: bases.get(number, LATE_TEAM) for number in priced},
            asking,
            min(rooms, default=math.inf) * PRICE_SCALE / len(priced),
            pool.floors(priced),
            least_no,
        )

    async def _wanted(
        self, listed: Listed, market: MarketRecord, curve: Curve, now_ns: int, outcome: Outcome
    ) -> Wanted | None:
        """Return the ladder that a market should have now, if any, and count it in `outcome`."""
        plan = listed.plan
        if not plan.terms.liquidity or self.is_stopped or market.number in self._fundings.paused:
            return None
        times = await self._queries.market_times(market.number)
        expiry_ns = self._settings.leaves_at(plan, times.closes_at_ns if times else 0)
        if plan.match is not None:
            assert self._matches is not None
            # The engine's start is 0 once it has passed, and while a match is postponed.
            starts_ns = (times and times.starts_at_ns) or 1
            expiry_ns = min(expiry_ns, starts_ns, await self._matches.start_of(listed)) or 1
        elif starts_ns := await self._start(listed, times):
            expiry_ns = min(expiry_ns or starts_ns, starts_ns)
        rules = None
        if market.state == MarketState.OPEN and not 0 < expiry_ns <= now_ns:
            rules = await self._queries.rules(market.number)
        if rules is None:
            outcome.waiting += 1
            if times and market.state != MarketState.OPEN and times.opens_at_ns > now_ns:
                outcome.next_ns = min(outcome.next_ns or times.opens_at_ns, times.opens_at_ns)
            return None
        outcome.quoted += 1
        fees = (market.maker_fee_bps, market.taker_fee_bps)
        grid = Grid(market.tick, *fees, rules.min_lots, rules.min_value)
        wanted = Wanted(market.number, curve, grid, rules.schedule, expiry_ns, self._settings.steps)
        # Each ladder of a large event is deep enough to lock the liquidity of all of them.
        return wanted._replace(cash=plan.terms.liquidity) if listed.event.exclusive else wanted

    async def _start(self, listed: Listed, times: TimesRecord | None) -> int:
        """Return when the game of a market starts: 0 if it has none, 1 if it has started."""
        plan = listed.plan
        if plan.rule is not None and plan.rule.above is None:
            return 0  # Here, `starts` is the first of two times whose values are compared.
        if times is not None and times.starts_at_ns:
            return times.starts_at_ns
        # The log drops a start when it has passed, but remembers that the game has begun.
        if times is not None and await self._queries.parlay_deadline(listed.number) == 0:
            return 1
        return plan.starts_ns if times is None or plan.starts_ns in {0, plan.closes_ns} else 1

    async def _cancel(self, order_ids: list[int], outcome: Outcome) -> None:
        for reply in await self._client.orders.cancel_many(order_ids) if order_ids else ():
            if _count(reply, outcome) is Code.UNKNOWN_ORDER:
                del outcome.rejections[Code.UNKNOWN_ORDER]  # It has just filled or expired.
                outcome.changed = True
            outcome.changed |= isinstance(reply, Reply)

    async def _place(self, placements: list[Placement], outcome: Outcome) -> None:
        # Otherwise one order on the wrong side of the curve would keep a side of the book empty.
        await self._take_all(await self._post(placements, outcome), outcome)

    async def _post(self, placements: list[Placement], outcome: Outcome) -> list[Placement]:
        """Send the post-only orders, and return those that would have crossed."""
        paused = self._fundings.paused
        placements = [placement for placement in placements if placement.order.market not in paused]
        if not placements:
            return []
        replies = await self._client.orders.place_many(one.order for one in placements)
        codes = [_count(reply, outcome) for reply in replies]
        self.placed += codes.count(Code.OK)
        outcome.changed |= Code.OK in codes
        pairs = zip(placements, codes, strict=True)
        return [one for one, code in pairs if code is Code.WOULD_CROSS]

    async def _take_all(self, placements: list[Placement], outcome: Outcome) -> None:
        taking = [one.taking for one in placements if one.taking]
        for reply in await run_all(map(self._take, taking)) if taking else ():
            _count(reply, outcome)
            outcome.changed |= isinstance(reply, Reply) and reply.filled > 0

    async def _take(self, one: NewOrder) -> Reply:
        """Send an order that may take. Waiting for its delay would hold up other quotes."""
        return await self._client.orders.place(
            *(one.market, one.intent, one.price, one.lots),
            time_in_force=one.time_in_force,
            expiry_ns=one.expiry_ns,
            wait=False,
        )

    async def _free_collateral(
        self,
        group: Group,
        markets: Mapping[int, MarketRecord],
        positions: Mapping[int, PositionRecord],
    ) -> bool:
        """Turn NO of several outcomes, or YES of all, into cash. Return whether it did.

        That changes every outcome's position by the same amount, and so no price.
        """
        event = group.members[0].event_number
        left = {
            number: market for number, market in markets.items() if market.state not in _SETTLED
        }
        states = {market.state for market in left.values() if market.name}
        if event in self._not_freed or states != {MarketState.OPEN}:
            return False
        liquidity = sum(one.plan.terms.liquidity for one in group.members)
        least = max(LOTS_PER_SHARE, liquidity // len(markets) // PRICE_SCALE)
        sold = {
            ordinal: _sold(positions, number)
            for ordinal, number in enumerate(sorted(markets))
            if number in left
        }
        ordinals = [ordinal for ordinal, lots in sold.items() if lots >= least]
        merges = -max(sold.values()) >= least
        if not merges and (
            len(ordinals) < 2 or (await self._queries.status()).limits[Limit.CONVERSION_FEE_BPS]
        ):
            return False  # A fee for converting is not part of the bound.
        orders = self._client.orders
        try:
            await orders.cancel_all(event=event)  # Sales have locked the shares.
            if merges:
                await orders.merge_outcomes(event, -max(sold.values()))
            else:
                await orders.convert(event, min(sold[place] for place in ordinals), ordinals)
        except RejectedError as error:
            # With too few shares, some have just filled, or orders are still being cancelled.
            if error.code is not Code.INSUFFICIENT_SHARES:
                self._not_freed.add(event)
        return True


def _sold(positions: Mapping[int, PositionRecord], market: int) -> int:
    """Return how many more lots of NO than of YES the maker holds."""
    held = positions.get(market, _NO_POSITION)
    return held.no_free + held.no_locked - held.yes_free - held.yes_locked


def _count(reply: Reply | ClientError, outcome: Outcome) -> Code:
    """Return the code of a reply and count a rejection. Raises what is not a rejection."""
    if isinstance(reply, Reply):
        return Code.OK
    if not isinstance(reply, RejectedError):
        raise reply
    outcome.rejections[reply.code] += 1
    return reply.code
