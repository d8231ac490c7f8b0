"""An account's positions, as Polymarket's Data API has them: one row for each token."""

import asyncio
from typing import Any, NamedTuple

from quorumbook.client.history.database import DatabaseError
from quorumbook.client.history.own_trading import ClosedPosition
from quorumbook.client.history.records import PositionCost
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.valuation import lots_of, value_of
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
    USDC,
    KnownMarket,
    known_market,
    outcome_name,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.venue.market_prices import read_prices
from quorumbook.cluster.services.web.transport.fairness.long_work import next_turn
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.units import PRICE_SCALE

Json = dict[str, Any]


class Holding(NamedTuple):
    """Shares of one token. Money is in USDC; `cost` includes fees, and needs the history."""

    token: Token
    known: KnownMarket
    size: float
    price: float
    cost: float | None
    realized: float | None
    """None while the history is behind."""
    is_mergeable: bool
    value: float = 0.0

    @property
    def average_price(self) -> float | None:
        """Return what a share has cost."""
        return None if self.cost is None else round(self.cost / (self.size or 1), 6)

    @property
    def unrealized(self) -> float | None:
        """Return the value less the cost."""
        return None if self.cost is None else round(self.value - self.cost, 6)

    @property
    def total(self) -> float | None:
        """Return realized and unrealized profit together."""
        if self.unrealized is None or self.realized is None:
            return None
        return round(self.unrealized + self.realized, 6)

    @property
    def percent(self) -> float | None:
        """Return the unrealized profit in percent of the cost."""
        return self.percent_of(self.unrealized)

    @property
    def closes_at_ns(self) -> int:
        """Return when the market closes; 0 for never."""
        times = self.known.details.times
        return times.closes_at_ns if times else 0

    def percent_of(self, profit: float | None) -> float | None:
        """Return a profit in percent of the cost."""
        if profit is None or self.cost is None:
            return None
        return round(100 * profit / self.cost, 4) if self.cost else 0.0


async def read_holdings(services: Services, account: int) -> list[Holding]:
    """Return the shares that an account holds. Raises ClientError."""
    records, _ = await asyncio.gather(
        services.exchange.client.queries.positions(account), services.fresh()
    )
    records = [one for one in records if not is_parlay(one.market)]
    is_behind = False
    try:
        if records:
            await services.history_lag.require_account(account)
    except Problem, DatabaseError:  # Bots need the sizes to trade, so only costs are left out.
        is_behind = True
    markets = [] if is_behind else [one.market for one in records]
    past, found, nothing = (
        await services.past.costs(account, markets),
        [],
        None if is_behind else 0.0,
    )
    prices = await read_prices(services.markets, [record.market for record in records])
    for record in records:
        await next_turn()
        lots = lots_of(record)
        values = value_of(*lots, prices[record.market])[:2]
        before = past.get(record.market)
        realized = before.profit / USDC if before else nothing
        for is_yes, held, value in zip((True, False), lots, values, strict=True):
            if held:
                token = Token(record.market, is_yes)
                known = await known_market(services, record.market)
                price = token.price(prices[record.market].price) / PRICE_SCALE
                cost = _cost(before, token, held)
                figures = price, cost, realized, all(lots), value / USDC
                found.append(Holding(token, known, held / SHARE, *figures))
                realized = nothing  # It is known for the market, and must count once.
    return found


def first_position(services: Services, wallet: str, one: Holding) -> Json:
    """Return a position for version 1. Clients differ in what they call its price.

    An unknown cost is left out: programs have a default for a missing field, and fail at null.
    """
    row = camel_case(
        {
            **_common(services, wallet, one),
            "size": one.size,
            "cur_price": one.price,
            "initial_value": one.cost,
            "cash_pnl": one.unrealized,
        }
    )
    if one.cost is None:
        return {name: value for name, value in row.items() if value is not None}
    return row


def second_position(services: Services, wallet: str, one: Holding) -> Json:
    """Return a position for version 2."""
    return {
        **_common(services, wallet, one),
        "current_size": one.size,
        "total_size": one.size,
        "entry_cost_usdc": one.cost,
        "entry_fees_usdc": 0,
        "total_cost_usdc": one.cost,
        "unrealized_pnl": one.unrealized,
        "total_pnl": one.total,
        "status": "OPEN",
        "archived": False,
        "verified": False,
    }


async def closed_position(services: Services, wallet: str, one: ClosedPosition) -> Json:
    """Return a position without shares for version 2."""
    token, cost = Token(one.market, one.is_yes), one.cost / USDC
    known = await known_market(services, one.market)
    price = outcome_price(services, known, token)
    bought = Holding(
        token, known, one.lots / SHARE, price, cost, one.profit / USDC, is_mergeable=False
    )
    return second_position(services, wallet, bought) | {
        **dict.fromkeys(("current_size", "current_value", "unrealized_pnl", "percent_pnl"), 0),
        "total_pnl": bought.realized,
        "status": "CLOSED",
        **({"partial": True} if one.is_partial else {}),
    }


def market_labels(services: Services, market: int) -> Json:
    """Return the fields that name a market in each row of this API."""
    record = services.markets.markets.get(market)
    if record is None:
        return {"condition_id": condition_text(market)}
    about = services.catalogue.about(Kind.MARKET, market, record.name)
    event = services.markets.events.get(record.event)
    parent = services.catalogue.about(Kind.EVENT, record.event, event.name if event else "")
    return {
        "condition_id": condition_text(market),
        "title": about.title,
        "slug": about.slug,
        "icon": picture_url(services, about),
        "event_id": str(record.event),
        "event_slug": parent.slug,
    }


def token_labels(services: Services, token: Token) -> Json:
    """Return the fields that name a token, and its market."""
    return {
        **market_labels(services, token.market),
        "token_id": token_text(services.key, token),
        "outcome": outcome_name(services, token),
        "outcome_index": 0 if token.is_yes else 1,
    }


def camel_case(row: Json) -> Json:
    """Return a row of version 2 with the field names of version 1."""
    found = {}
    for name, value in row.items():
        first, *rest = name.replace("token_id", "asset").split("_")
        found[first + "".join(map(str.title, rest))] = value
    return found


def _common(services: Services, wallet: str, one: Holding) -> Json:
    opposite = Token(one.token.market, not one.token.is_yes)
    return {
        **token_labels(services, one.token),
        "proxy_wallet": wallet,
        "avg_price": one.average_price,
        "current_price": one.price,
        "current_value": one.value,
        "realized_pnl": one.realized,
        "percent_pnl": one.percent,
        "percent_realized_pnl": one.percent_of(one.realized),
        "redeemable": False,  # Winnings are paid out without a request.
        "mergeable": one.is_mergeable,
        "negative_risk": False,
        "opposite_outcome": outcome_name(services, opposite),
        "opposite_token_id": token_text(services.key, opposite),
        "end_date": (moment_text(one.closes_at_ns) or "").partition("T")[0],
    }


def _cost(past: PositionCost | None, token: Token, lots: int) -> float | None:
    """Return what shares have cost; None if the history lacks some of their fills."""
    if past is None:
        return None
    recorded, cost = (past.yes, past.yes_cost) if token.is_yes else (past.no, past.no_cost)
    return cost / USDC if recorded == lots else None
