"""Liquidity rewards: pools, what an account has earned, and whether its orders score."""

import datetime as dt
from collections.abc import Mapping
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.runtime.catalogue import reward_earnings, reward_terms
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, day_of
from quorumbook.cluster.runtime.venue.live_orders import live_order
from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import (
    LIMIT,
    Listed,
    read_number,
    write_cursor,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    read_condition,
    read_order,
    token_of,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.market_routes import (
    outcome_price,
    picture_url,
    state_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    REWARD_ASSET,
    USDC,
    Json,
    known_market,
    listed_rewards,
    outcome_name,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.config import clocks
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import MarketState, OrderGroupState

operations: Final = Operations("Polymarket: rewards")
_DAY_NS: Final = 86_400 * 10**9
_EPOCH: Final = dt.date(1970, 1, 1)
_LAST_DAY: Final = 100_000
"""Later days do not fit in the database, and have no earnings."""


class PoolsQuery(msgspec.Struct, frozen=True):
    """Which page. Nobody sponsors rewards here, so `sponsored` adds nothing."""

    next_cursor: str = ""
    sponsored: bool = False


class UserQuery(msgspec.Struct, frozen=True):
    """A wallet has one account, whatever its signature type."""

    signature_type: int = 0


class DayQuery(PoolsQuery, frozen=True, kw_only=True):
    """A day in UTC."""

    date: dt.date
    signature_type: int = 0

    @property
    def day_ns(self) -> int:
        """Its beginning."""
        return min(max(0, (self.date - _EPOCH).days), _LAST_DAY) * _DAY_NS


class UserMarketsQuery(DayQuery, frozen=True, kw_only=True):
    """The markets come by number, and none is left out."""

    order_by: Literal[""] = ""
    position: Literal["", "ASC"] = ""
    no_competition: Literal["", "false", "False"] = ""
    page_size: Annotated[int, Meta(ge=1, le=LIMIT)] = 100


class ScoringQuery(msgspec.Struct, frozen=True):
    """Which order."""

    order_id: str


@operations.get("/polymarket/rewards/markets/current")
async def list_pools(call: Call, query: PoolsQuery) -> Listed[Json]:
    """List the markets that pay for resting orders."""
    pools, cursor = _page(call.services.rewards.terms.pools, query.next_cursor, LIMIT)
    return Listed.of([listed_rewards(one) for one in pools], cursor)


@operations.get("/polymarket/rewards/markets/{condition}")
async def get_pool(call: Call, query: PoolsQuery) -> Listed[Json]:
    """Get a market with its rewards, as a list of one or none."""
    number = read_condition(call.path["condition"])
    if not number:
        raise Problem(404, "not_found", "market not found")
    pool = None if read_number(query.next_cursor) else call.services.rewards.terms.pools.get(number)
    return Listed.of([await _market(call.services, pool)] if pool else [], write_cursor(""))


@operations.get("/polymarket/rewards/user", Access.READ)
async def list_earnings(call: Call, query: DayQuery) -> Listed[Json]:
    """List what resting orders have earned in a day, by market."""
    earnings, after = await _earnings(call, query.day_ns), read_number(query.next_cursor)
    later = [one for market, one in earnings.items() if market > after]
    items = [
        {**_earning(call, query, one.amount), "condition_id": condition_text(one.market)}
        for one in later[:LIMIT]
    ]
    return Listed.of(items, write_cursor(str(later[LIMIT - 1].market) if later[LIMIT:] else ""))


@operations.get("/polymarket/rewards/user/total", Access.READ)
async def get_total_earnings(call: Call, query: DayQuery) -> list[Json]:
    """Get the sum of the same."""
    total = sum(one.amount for one in (await _earnings(call, query.day_ns)).values())
    return [_earning(call, query, total)] if total else []


@operations.get("/polymarket/rewards/user/percentages", Access.READ)
async def get_percentages(call: Call, query: UserQuery) -> dict[str, float]:
    """Get the account's part of each pool today so far."""
    del query
    earnings = await _earnings(call, day_of(clocks.time_ns()))
    return {condition_text(market): _percent(one) for market, one in earnings.items()}


@operations.get("/polymarket/rewards/user/markets", Access.READ)
async def list_user_markets(call: Call, query: UserMarketsQuery) -> Listed[Json]:
    """List the markets that had a pool in a day, each with what the account has earned."""
    services, day_ns, changes = call.services, query.day_ns, []
    if services.rewards.terms.settings:
        changes = await services.store.read(
            lambda one: reward_terms.pools_between(one, day_ns, day_ns + _DAY_NS)
        )
    of_day = {one.market: one for one in changes if one.daily}
    pools, cursor = _page(of_day, query.next_cursor, query.page_size)
    earnings, items = await _earnings(call, day_ns), []
    await services.markets.load_markets([one.market for one in pools])
    for pool in pools:
        earned = earnings.get(pool.market)
        amount = earned.amount / USDC if earned else 0
        own = {
            "maker_address": checksummed(call.caller.address),
            "earning_percentage": _percent(earned) if earned else 0,
            "earnings": [{"asset_address": REWARD_ASSET, "earnings": amount, "asset_rate": 1}],
        }
        items.append(await _market(services, pool) | own)
    return Listed.of(items, cursor)


@operations.get("/polymarket/order-scoring", Access.READ)
async def get_order_scoring(call: Call, query: ScoringQuery) -> dict[str, bool]:
    """Get whether an order is large enough, and near enough to the middle, to score now."""
    return {"scoring": (await get_orders_scoring(call, [query.order_id]))[query.order_id]}


@operations.post("/polymarket/orders-scoring", Access.READ, Weight.READ)
async def get_orders_scoring(
    call: Call, body: Annotated[list[str], Meta(max_length=LIMIT)]
) -> dict[str, bool]:
    """Get the same for several orders. The middle is taken from price levels, not from orders."""
    services, queries = call.services, call.services.exchange.client.queries
    terms = services.rewards.terms
    if not terms.pools or call.caller.address in terms.excluded:
        return dict.fromkeys(body, False)
    now_ns = clocks.time_ns()
    rooms = [
        one.limit - one.filled(now_ns)
        for one in await queries.order_groups(call.account)
        if one.state == OrderGroupState.ACTIVE
    ]

    async def is_scoring(text: str) -> bool:
        name = read_order(text)
        order, waits_until_ns = (
            await live_order(queries, call.account, *name) if name else (None, 0)
        )
        pool = terms.pools.get(order.market) if order and not waits_until_ns else None
        if order and pool and min([order.leaves, *rooms]) >= pool.min_lots:
            return await _is_near(services, order, pool)
        return False

    return dict(zip(body, await gather_in_parts(is_scoring, body, 50), strict=True))


async def _is_near(services: Services, order: OrderRecord, pool: Pool) -> bool:
    if state_of(services, await known_market(services, pool.market)) != MarketState.OPEN:
        return False
    feed = await services.market_feeds.of(pool.market)
    bids, asks = (
        [price for price, lots in side.items() if lots >= pool.min_lots]
        for side in (feed.bids, feed.asks)
    )
    price = token_of(order.intent, order.market).price(order.price)
    return bool(bids and asks) and abs(2 * price - max(bids) - min(asks)) < 2 * pool.max_spread


def _page(pools: Mapping[int, Pool], cursor: str, size: int) -> tuple[list[Pool], str]:
    after = read_number(cursor)
    later = [pools[market] for market in sorted(pools) if market > after]
    return later[:size], write_cursor(str(later[size - 1].market) if later[size:] else "")


async def _earnings(call: Call, day_ns: int) -> dict[int, Earning]:
    if call.services.rewards.terms.settings is None:
        return {}
    found = await call.services.store.read(
        lambda one: reward_earnings.earnings_of(one, call.caller.address, day_ns)
    )
    return {one.market: one for one in found if one.kind == "liquidity"}


def _earning(call: Call, query: DayQuery, amount: int) -> Json:
    return {
        "date": f"{query.date.isoformat()}T00:00:00Z",
        "asset_address": REWARD_ASSET,
        "maker_address": checksummed(call.caller.address),
        "earnings": amount / USDC,
        "asset_rate": 1,
    }


def _percent(earning: Earning) -> float:
    return 100 * earning.amount / earning.pool


async def _market(services: Services, pool: Pool) -> Json:
    known = await known_market(services, pool.market)
    await services.load(Kind.EVENT, [known.record.event])
    about = services.catalogue.about(Kind.MARKET, pool.market, known.record.name)
    event = services.markets.events[known.record.event]
    return {
        **listed_rewards(pool),
        "question": about.title,
        "market_slug": about.slug,
        "event_slug": services.catalogue.about(Kind.EVENT, event.number, event.name).slug,
        "image": picture_url(services, about),
        "market_competitiveness": 0,
        "tokens": [
            {
                "token_id": token_text(services.key, token),
                "outcome": outcome_name(services, token),
                "price": outcome_price(services, known, token),
            }
            for token in (Token(pool.market, is_yes=True), Token(pool.market, is_yes=False))
        ],
    }
