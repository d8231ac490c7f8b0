"""What an account has: balances, open orders, trades."""

from collections.abc import Collection
from typing import Annotated, Final, Literal, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.client.history.paging import cursor_of
from quorumbook.client.history.records import FillRecord
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.runtime.venue.live_orders import live_order, newest_live_orders
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import (
    OrderView,
    Owner,
    TradeView,
    open_order,
    past_order,
    trade_view,
    waiting_order,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import (
    LIMIT,
    Listed,
    read_cursor,
    read_number,
    write_cursor,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.fills import (
    SEARCHED_MAX,
    origins_of,
    recorded_matches,
    wait_for_account,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    read_condition,
    read_order,
    read_token,
    token_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    known_market,
    load_outcome_names,
    outcome_names,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import (
    EXCHANGES,
    read_address,
)
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

operations: Final = Operations("Polymarket: account")
MILLIONTHS_A_LOT: Final = 10_000
_ALLOWANCE: Final = str((1 << 256) - 1)
_FOREVER: Final = 1 << 33
Seconds = Annotated[int, Meta(ge=0, le=_FOREVER)]


class BalanceQuery(msgspec.Struct, frozen=True):
    """USDC, or the shares of a token. A wallet has one account, whatever its signature type."""

    asset_type: Literal["COLLATERAL", "CONDITIONAL", "CONDITIONAL-V2"]
    token_id: str = ""
    signature_type: int = 0


class Balance(msgspec.Struct, frozen=True):
    """An amount in millionths, with what open orders have set aside.

    The allowance is always unlimited: a client that saw less would send a transaction to Polygon.
    """

    balance: str
    allowance: str = _ALLOWANCE
    allowances: dict[str, str] = msgspec.field(
        default_factory=lambda: dict.fromkeys(EXCHANGES, _ALLOWANCE)
    )


class OrdersQuery(msgspec.Struct, frozen=True):
    """Which open orders."""

    id: str = ""
    market: str = ""
    asset_id: str = ""
    next_cursor: str = ""


class TradesQuery(OrdersQuery, frozen=True):
    """Which trades: `after` and `before` are in seconds."""

    after: Seconds = 0
    before: Seconds = _FOREVER
    maker_address: str = ""


class _Filter(NamedTuple):
    """The market and the token that a list is about; 0 and None for all."""

    market: int
    token: Token | None

    def has(self, one: OrderRecord | FillRecord) -> bool:
        """Return whether the account's own order is for this token. Parlays have no tokens."""
        if is_parlay(one.market):
            return False
        return self.token is None or token_of(one.intent, one.market) == self.token


@operations.get("/polymarket/balance-allowance", Access.READ)
async def get_balance(call: Call, query: BalanceQuery) -> Balance:
    """Get the USDC of the account, or its shares of a token."""
    queries = call.services.exchange.client.queries
    if query.asset_type == "COLLATERAL":
        record = await queries.account(call.account)
        return Balance(str(record.cash_free + record.cash_locked) if record else "0")
    token = read_token(call.services.key, query.token_id)
    found = await queries.positions(call.account, market=token.market)
    lots = sum(
        one.yes_free + one.yes_locked if token.is_yes else one.no_free + one.no_locked
        for one in found
    )
    return Balance(str(lots * MILLIONTHS_A_LOT))


@operations.get("/polymarket/balance-allowance/update", Access.READ)
async def update_balance(call: Call, query: BalanceQuery) -> Balance:
    """Get the same. There is nothing to update: balances are those of the exchange."""
    return await get_balance(call, query)


@operations.get("/polymarket/data/orders", Access.READ)
async def list_orders(call: Call, query: OrdersQuery) -> Listed[OrderView]:
    """List open orders, the newest first."""
    wanted = _filter_of(call, query)
    queries = call.services.exchange.client.queries
    name, before = read_order(query.id), read_number(query.next_cursor)
    if not query.id:
        found, waiting = await newest_live_orders(
            queries, call.account, wanted.market, LIMIT + 1, before=before, is_wanted=wanted.has
        )
    else:
        named, until_ns = await live_order(queries, call.account, *name) if name else (None, 0)
        found = [
            one
            for one in filter(None, [named])
            if wanted.has(one) and wanted.market in {0, one.market}
            if not before or one.order_id < before
        ]
        waiting = {one.order_id: until_ns for one in found if until_ns}
    shown = found[:LIMIT]
    cursor = str(shown[-1].order_id) if len(found) > len(shown) else ""
    return Listed.of(await _open_orders(call, shown, waiting), write_cursor(cursor))


@operations.get("/polymarket/data/order/{order}", Access.READ)
async def get_order(call: Call) -> OrderView:
    """Get an order, by its id or by the hash of what was signed. Old ones need the history."""
    services = call.services
    name, queries = read_order(call.path["order"]), services.exchange.client.queries
    if name is not None:
        record, until_ns = await live_order(queries, call.account, **name._asdict())
        if record is not None:
            return (await _open_orders(call, [record], [record.order_id] if until_ns else []))[0]
    if name is not None and name.order_id:
        await services.history_lag.require_account(call.account)
        page = await services.past.ask_if_recorded(
            lambda history: history.orders(call.account, cursor=str(name.order_id + 1), limit=1)
        )
        if page and page.items and page.items[0].order_id == name.order_id:
            past = page.items[0]
            origins = await origins_of(services, call.account, {past.order_id: past.filled})
            await load_outcome_names(services, [past.market])
            trades, names = origins[past.order_id].trades, outcome_names(services, past.market)
            return past_order(services.key, _owner(call), past, trades, names)
    raise Problem(404, "not_found", "order not found")


@operations.get("/polymarket/data/trades", Access.READ)
async def list_trades(call: Call, query: TradesQuery) -> Listed[TradeView]:
    """List the account's trades, the newest first. `asset_id` is that of its own order."""
    services, wanted = call.services, _filter_of(call, query)
    if query.maker_address and read_address(query.maker_address) != call.caller.address:
        return Listed.of([], write_cursor(""))
    await services.history_lag.require_account(call.account)
    await wait_for_account(services, call.account)  # The other sides are in the public feed.
    fills, cursor = await services.past.ask(
        lambda history: _find_fills(history, call.account, wanted, query)
    )
    matches = await services.past.ask(lambda history: recorded_matches(history, fills))
    key, owner = services.key, _owner(call)
    await load_outcome_names(services, (one.market for one in fills))

    async def view(fill: FillRecord) -> TradeView:
        known = await known_market(services, fill.market)
        names = outcome_names(services, fill.market)
        return trade_view(key, owner, known, fill, matches.get(fill.fill_id), names)

    found = await gather_in_parts(view, fills)
    return Listed.of(found, write_cursor(cursor))


def _find_fills(
    history: History, account: int, wanted: _Filter, query: TradesQuery
) -> tuple[list[FillRecord], str]:
    """Return a page of fills, and the cursor after it.

    A search for one trade reads further, because clients look only at its first page.
    """
    page = history.fills(
        account,
        market=wanted.market,
        since_ns=query.after * NANOSECONDS_PER_SECOND,
        until_ns=query.before * NANOSECONDS_PER_SECOND,
        limit=SEARCHED_MAX if query.id or wanted.token else LIMIT,
        cursor=read_cursor(query.next_cursor),
    )
    found = [one for one in page.items if wanted.has(one) and query.id in {"", str(one.fill_id)}]
    if len(found) > LIMIT:
        last = found[LIMIT - 1]
        return found[:LIMIT], cursor_of([last.stamp_ns, last.log_index, last.ordinal])
    return found, "" if query.id and found else page.cursor


def _filter_of(call: Call, query: OrdersQuery) -> _Filter:
    token = read_token(call.services.key, query.asset_id) if query.asset_id else None
    market = read_condition(query.market)
    if query.market and not market:
        raise Problem(400, "market_invalid", "there is no market with this condition id")
    # A token of another market matches nothing.
    return _Filter(market or (token.market if token else 0), token)


async def _open_orders(
    call: Call, orders: list[OrderRecord], waiting: Collection[int]
) -> list[OrderView]:
    filled = {one.order_id: one.lots - one.leaves for one in orders}
    origins = await origins_of(call.services, call.account, filled)
    await load_outcome_names(call.services, (one.market for one in orders))
    return [
        (waiting_order if one.order_id in waiting else open_order)(
            call.services.key,
            _owner(call),
            one,
            origins[one.order_id],
            outcome_names(call.services, one.market),
        )
        for one in orders
    ]


def _owner(call: Call) -> Owner:
    return Owner(call.caller.key, call.caller.address)
