"""Markets, as clients list and look them up."""

from bisect import bisect_right
from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial
from itertools import islice
from typing import Any, Final

import msgspec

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
    read_token,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    OVER,
    SETTLED,
    SHARE,
    TAKES_ORDERS,
    KnownMarket,
    clob_rewards,
    known_market,
    load_outcome_names,
    outcome_name,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.price_routes import (
    best_prices,
    last_trade,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.views.about import About
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

operations: Final = Operations("Polymarket: markets")
Json = dict[str, Any]
_SIMPLE: Final = ("condition_id", "tokens", "rewards", "active", "closed", "archived")


class MarketsQuery(msgspec.Struct, frozen=True):
    """Which page."""

    next_cursor: str = ""


@operations.get("/polymarket/markets")
async def list_markets(call: Call, query: MarketsQuery) -> Listed[Json]:
    """List all markets, the oldest first."""
    return await _listed(call.services, query.next_cursor, only_open=False)


@operations.get("/polymarket/simplified-markets")
async def list_simplified_markets(call: Call, query: MarketsQuery) -> Listed[Json]:
    """List all markets with fewer fields."""
    return _simplified(await list_markets(call, query))


@operations.get("/polymarket/sampling-markets")
async def list_sampling_markets(call: Call, query: MarketsQuery) -> Listed[Json]:
    """List the markets that take orders."""
    return await _listed(call.services, query.next_cursor, only_open=True)


@operations.get("/polymarket/sampling-simplified-markets")
async def list_sampling_simplified_markets(call: Call, query: MarketsQuery) -> Listed[Json]:
    """List the markets that take orders with fewer fields."""
    return _simplified(await list_sampling_markets(call, query))


@operations.get("/polymarket/markets/{condition}")
async def get_market(call: Call) -> Json:
    """Get a market."""
    return await _market(call.services, _number(call))


@operations.get("/polymarket/clob-markets/{condition}", skips_queue=True)
async def get_clob_market(call: Call) -> Json:
    """Get what a client needs to sign an order, in short names."""
    number = _number(call)
    known, key = await known_market(call.services, number), call.services.key
    await load_outcome_names(call.services, [number])
    return {
        "c": condition_text(number),
        "t": [
            {"t": token_text(key, one), "o": outcome_name(call.services, one)}
            for one in (Token(number, is_yes=True), Token(number, is_yes=False))
        ],
        "mts": known.tick / PRICE_SCALE,
        "mos": known.least_lots / SHARE,
        "nr": False,
        "ao": state_of(call.services, known) in TAKES_ORDERS,
        "mbf": known.fee_of(is_maker=True),
        "tbf": known.fee_bps,
        "fd": {
            "r": known.fee_bps / 10_000,
            "e": int(known.fee_is_shaped),
            "to": not known.fee_of(is_maker=True),
        },
    }


@operations.get("/polymarket/markets-by-token/{token}", skips_queue=True)
async def get_market_by_token(call: Call) -> Json:
    """Get the market that a token belongs to."""
    number = read_token(call.services.key, call.path["token"]).market
    await known_market(call.services, number)
    yes, no = (token_text(call.services.key, Token(number, one)) for one in (True, False))
    return {
        "condition_id": condition_text(number),
        "primary_token_id": yes,
        "secondary_token_id": no,
    }


def state_of(services: Services, known: KnownMarket) -> int:
    """Return the newest state of a market."""
    ticker = services.markets.tickers.get(known.record.number)
    return ticker.state if ticker else known.record.state


def moment_text(time_ns: int) -> str | None:
    """Return a time of the log as ISO 8601 has it; None for 0, which means never."""
    if not time_ns:
        return None
    moment = datetime.fromtimestamp(time_ns // NANOSECONDS_PER_SECOND, UTC)
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")


def picture_url(services: Services, about: About) -> str:
    """Return the whole address of a picture; "" for none."""
    return services.settings.url + about.picture if about.picture else ""


def outcome_price(services: Services, known: KnownMarket, token: Token) -> float:
    """Return what a share of a token is worth: the result, the middle of the book, or the last."""
    if state_of(services, known) in SETTLED:
        return token.price(known.record.price) / PRICE_SCALE
    bid, ask = best_prices(services, token)
    last, _ = last_trade(services, known, token)
    if last != "0" and (not bid or ask == PRICE_SCALE):
        return float(last)
    return (bid + ask) / 2 / PRICE_SCALE


async def _market(services: Services, number: int) -> Json:
    known = await known_market(services, number)
    await services.catalogue.fresh()
    await load_outcome_names(services, [number])
    record, times = known.record, known.details.times
    about = services.catalogue.about(Kind.MARKET, number, record.name)
    state = state_of(services, known)
    is_settled = state == MarketState.RESOLVED
    tokens = [
        {
            "token_id": token_text(services.key, token),
            "outcome": outcome_name(services, token),
            "price": outcome_price(services, known, token),
            "winner": is_settled and token.price(record.price) == PRICE_SCALE,
        }
        for token in (Token(number, is_yes=True), Token(number, is_yes=False))
    ]
    opens_at = moment_text(times.opens_at_ns) if times else None
    return {
        "condition_id": condition_text(number),
        "question_id": condition_text(number),
        "question": about.title,
        "market_slug": about.slug,
        "description": about.rules or about.description,
        "tokens": tokens,
        "active": state != MarketState.CREATED,
        "closed": state in OVER,
        "archived": False,
        "accepting_orders": state in TAKES_ORDERS,
        "accepting_order_timestamp": opens_at,
        "enable_order_book": True,
        "end_date_iso": moment_text(times.closes_at_ns) if times else None,
        "game_start_time": moment_text((times.starts_at_ns if times else 0) or about.game_start_ns),
        "seconds_delay": known.delay_seconds,
        "minimum_order_size": known.least_lots / SHARE,
        "minimum_tick_size": known.tick / PRICE_SCALE,
        "maker_base_fee": known.fee_of(is_maker=True),
        "taker_base_fee": known.fee_bps,
        "neg_risk": False,
        "neg_risk_market_id": "",
        "neg_risk_request_id": "",
        "is_50_50_outcome": state in SETTLED and 2 * record.price == PRICE_SCALE,
        "notifications_enabled": False,
        "fpmm": "",
        "icon": picture_url(services, about),
        "image": picture_url(services, about),
        "rewards": clob_rewards(services.rewards.terms.pools.get(number)),
        "tags": [about.category] if about.category else [],
    }


async def _listed(services: Services, cursor: str, *, only_open: bool) -> Listed[Json]:
    await services.markets.fresh()
    after = read_number(cursor)
    numbers: Sequence[int] = range(after + 1, services.markets.last_market + 1)
    if only_open:
        held, archived = services.markets.lists.numbers, services.markets.lists.archived
        later = map(held.__getitem__, range(bisect_right(held, after), len(held)))
        numbers = list(islice((one for one in later if one not in archived), LIMIT + 1))
    page = numbers[:LIMIT]
    await services.markets.load_markets(page)
    found = await gather_in_parts(partial(_market, services), page)
    wanted = [one for one in found if one["accepting_orders"] or not only_open]
    return Listed.of(wanted, write_cursor(str(page[-1]) if len(numbers) > len(page) else ""))


def _simplified(page: Listed[Json]) -> Listed[Json]:
    data = [{name: one[name] for name in (*_SIMPLE, "accepting_orders")} for one in page.data]
    return msgspec.structs.replace(page, data=data)


def _number(call: Call) -> int:
    number = read_condition(call.path["condition"])
    if not number:
        raise Problem(404, "not_found", "market not found")
    return number
