"""Events and markets as Polymarket's Gamma API writes them."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal
from functools import partial
from math import isfinite
from typing import Any

import msgspec

from quorumbook.cluster.runtime.catalogue.lines import LineKind
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_rows import Row
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.market_routes import (
    moment_text,
    outcome_price,
    picture_url,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    SHARE,
    TAKES_ORDERS,
    gamma_rewards,
    known_market,
    outcome_name,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.price_routes import (
    best_prices,
    last_trade,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.views.about import MatchLine
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.node.domain.units import PRICE_SCALE

Json = dict[str, Any]


async def event_view(services: Services, row: Row) -> Json:
    """Return an event with its markets, after `load_days`. Raises ClientError."""
    await row.load_details()
    markets = [Row(services, services.markets.markets[one]) for one in row.markets]
    return {
        **_common(services, row),
        "ticker": row.about.slug,
        "title": row.about.title,
        "volume": row.lots / SHARE,
        "liquidity": float(money_text(row.liquidity)),
        **_price_to_beat(services, row),
        "startTime": moment_text(row.starts_at_ns),
        "markets": await gather_in_parts(partial(market_view, services), markets),
    }


async def market_view(services: Services, row: Row) -> Json:
    """Return a market, after `load_days`. Raises ClientError."""
    await row.load_details()
    known = await known_market(services, row.number)
    tokens = [Token(row.number, is_yes=True), Token(row.number, is_yes=False)]
    last_price = (services.markets.tickers.get(row.number) or known.record).last_price
    change = services.past.change_to(row.number, last_price) if row.lots else None
    bid, ask = best_prices(services, tokens[0])
    return {
        **_common(services, row),
        **gamma_rewards(services.rewards.terms.pools.get(row.number)),
        "version": "v1",  # It tells programs that the tokens are in `clobTokenIds`.
        "conditionId": condition_text(row.number),
        "questionID": condition_text(row.number),
        "marketMakerAddress": "",  # @polymarket/client requires it.
        "question": row.about.title,
        "groupItemTitle": row.about.title,
        **_line(row.about.line),
        "events": [_event_link(row.event) | _price_to_beat(services, row)] if row.event else [],
        # These three are texts with JSON in them.
        "outcomes": _text([outcome_name(services, one) for one in tokens]),
        "outcomePrices": _text([f"{outcome_price(services, known, one):g}" for one in tokens]),
        "clobTokenIds": _text([token_text(services.key, one) for one in tokens]),
        "acceptingOrders": row.states[0] in TAKES_ORDERS,
        "umaResolutionStatus": row.resolution_status,
        "orderPriceMinTickSize": float(known.tick_text),
        "orderMinSize": known.least_lots / SHARE,
        "secondsDelay": known.delay_seconds,
        "takerDelayMs": known.delay_ms,
        "bestBid": bid / PRICE_SCALE,
        "bestAsk": ask / PRICE_SCALE,
        "spread": (ask - bid) / PRICE_SCALE,
        "lastTradePrice": float(last_trade(services, known, tokens[0])[0]),
        **({} if change is None else {"oneDayPriceChange": change / PRICE_SCALE}),
        "volume": shares_text(row.lots),
        "volumeNum": row.lots / SHARE,
        "liquidity": money_text(row.liquidity),
        "liquidityNum": float(money_text(row.liquidity)),
        "gameStartTime": moment_text(row.starts_at_ns),
        "makerBaseFee": known.fee_of(is_maker=True),
        "takerBaseFee": known.fee_bps,
        "feesEnabled": bool(known.fee_bps or known.fee_of(is_maker=True)),
        "feeSchedule": {
            "rate": known.fee_bps / 10_000,
            "exponent": int(known.fee_is_shaped),
            "takerOnly": not known.fee_of(is_maker=True),
            "rebateRate": known.schedule.rebate_bps / 10_000 if known.schedule else 0,
        },
    }


def _line(line: MatchLine | None) -> Json:
    """Return the fields by which programs recognise a spread, a total or a map."""
    if line is None:
        return {}
    teams, number = f"{line.home} vs. {line.away}", Decimal(line.number)
    kind, question = {
        LineKind.SPREAD: ("spreads", f"Spread: {line.home} ({number:+})"),
        LineKind.TOTAL: ("totals", f"{teams}: O/U {number}"),
        LineKind.MAP: ("child_moneyline", f"{teams} - Map {number} Winner"),
    }[LineKind(line.kind)]
    fields = {"sportsMarketType": kind, "question": question}
    return fields if line.kind == LineKind.MAP else {**fields, "line": float(number)}


def _common(services: Services, row: Row) -> Json:
    about = row.about
    day_lots = (
        services.past.day_lots(_traded(services, [row])) if row.day_lots is None else row.day_lots
    )
    return {
        "id": str(row.number),
        "slug": about.slug,
        "description": about.rules or about.description,
        "resolutionSource": about.source_url or about.source,
        "category": row.tags[0].label if row.tags else "",
        "tags": [one._asdict() for one in row.tags],
        "image": picture_url(services, about),
        "icon": picture_url(services, about),
        "startDate": moment_text(row.opens_at_ns),
        "endDate": moment_text(row.closes_at_ns),
        "active": row.is_active,
        "closed": row.is_closed,
        "archived": False,
        "enableOrderBook": True,
        "negRisk": False,
        **({} if day_lots is None else {"volume24hr": day_lots / SHARE}),
    }


async def load_days(services: Services, rows: Sequence[Row]) -> None:
    """Read the last day's volume and price change, if the history gives them at once."""
    if traded := _traded(services, rows):
        await asyncio.gather(services.past.changes(traded), services.past.load_day_lots(traded))


def _traded(services: Services, rows: Sequence[Row]) -> list[int]:
    known = services.markets
    markets = (one for row in rows for one in row.markets if one in known.markets)
    return [one for one in markets if (known.tickers.get(one) or known.markets[one]).volume]


def _price_to_beat(services: Services, row: Row) -> Json:
    """Return the field in which Polymarket's events have it, if the row is one such market."""
    if len(row.markets) != 1 or (record := services.markets.markets.get(row.markets[0])) is None:
        return {}
    with suppress(ValueError):  # An operator may have written any text.
        price = float(Row(services, record).about.price_to_beat or "")
        return {"eventMetadata": {"priceToBeat": price}} if isfinite(price) else {}
    return {}


def _event_link(event: Row) -> Json:
    slug = event.about.slug
    return {"id": str(event.number), "slug": slug, "ticker": slug, "title": event.about.title}


def _text(items: list[str]) -> str:
    return msgspec.json.encode(items).decode()
