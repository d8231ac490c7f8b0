"""Trades, positions and activity, as versions 1 and 2 of Polymarket's Data API have them.

There everybody can see the positions of all wallets, so clients sign nothing. Here they are
private: clients send their key and its passphrase in the address, or as two fixed headers.
An owner can make the positions public instead.
"""

from base64 import b64decode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from quorumbook.client.history.own_trading import MARKETS_SORTED, ClosedQuery, Place
from quorumbook.client.history.paging import cursor_of
from quorumbook.cluster.runtime.catalogue.public_accounts import is_public
from quorumbook.cluster.services.web.api.adapters.polymarket import data_queries as queries
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import ANONYMOUS
from quorumbook.cluster.services.web.api.adapters.polymarket.credentials import identify_holder
from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import (
    data_page,
    read_number,
    read_numbers,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.data_activity import (
    KEY_SIZE,
    Activity,
    Search,
    own_activity,
    public_trades,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.data_positions import (
    Holding,
    Json,
    camel_case,
    closed_position,
    first_position,
    read_holdings,
    second_position,
    token_labels,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.endpoint import ClobEndpoint
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    read_condition,
    read_token,
    split_names,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    OVER,
    SETTLED,
    SHARE,
    USDC,
    known_market,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import read_address
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Caller, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import (
    gather_in_parts,
    map_in_parts,
)
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, refused
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Polymarket: data")
_SORTS: Final = {
    **dict.fromkeys(("CURRENT", "CURRENT_VALUE"), "value"),
    **dict.fromkeys(("CASHPNL", "UNREALIZED_PNL"), "unrealized"),
    "INITIAL": "cost",
    "TOKENS": "size",
    "PERCENTPNL": "percent",
    "TITLE": "title",
    "RESOLVING": "closes_at_ns",
    "PRICE": "price",
    "AVGPRICE": "average_price",
    "REALIZED_PNL": "realized",
    "TOTAL_PNL": "total",
}
_TRANSFERS: Final = frozenset({"DEPOSIT", "WITHDRAWAL"})


class DataEndpoint(ClobEndpoint):
    """Serves one operation to whoever knows a key's passphrase."""

    async def identify(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> Caller:
        """Return who sends a request."""
        del target, body
        if self.operation.access is Access.PUBLIC and not _key_of(headers)[0]:
            return Caller()
        return await _identify(self.services, headers, peer)


@operations.get("/polymarket/data-api/positions", knows_caller=True)
async def list_positions(call: Call, query: queries.FirstPositions) -> list[Json] | Json:
    """List the shares of the caller, or of a wallet that has made them public.

    The answer is a list, as at Polymarket. ccxt sends the two headers, and needs it in `data`.
    """
    account, wallet = await _holder(call, query.user)
    found = [
        one
        for one in await _holdings(call, account, query, query.title)
        if one.size >= query.size_threshold
        and not query.redeemable
        and (one.is_mergeable or not query.mergeable)
    ]
    shown = _sorted(found, query)[query.offset :][: query.limit]
    rows = await map_in_parts(partial(first_position, call.services, wallet), shown, 20)
    return {"data": rows} if b"poly_api_key" in call.headers else rows


@operations.get("/polymarket/data-api/v2/positions", knows_caller=True)
async def page_positions(call: Call, query: queries.SecondPositions) -> Json:
    """List the same in pages. It needs the history, for what the shares have cost."""
    if not query.user and query.market:
        raise _private()
    account, wallet = await _holder(call, query.user)
    if query.status == "CLOSED":
        return await _closed_page(call, account, wallet, query)
    found = [
        one
        for one in await _holdings(call, account, query, query.title)
        if (one.value if query.filter_type == "CASH" else one.size) >= query.filter_amount
        and (query.status == "OPEN" or (query.status == "MERGEABLE" and one.is_mergeable))
    ]
    if any(one.cost is None for one in found):
        raise refused("history_unavailable", "the history does not have the cost of these shares")
    begin = read_number(query.cursor)
    end = begin + query.limit
    rows = await map_in_parts(
        partial(second_position, call.services, wallet), _sorted(found, query)[begin:end], 20
    )
    return data_page(rows, str(end) if end < len(found) else "")


@operations.get("/polymarket/data-api/value", knows_caller=True)
async def list_value(call: Call, query: queries.FirstValue) -> list[Json]:
    """Get what these shares are worth."""
    account, wallet = await _holder(call, query.user)
    return [{"user": wallet, "value": _value(await _holdings(call, account, query))}]


@operations.get("/polymarket/data-api/v2/value", knows_caller=True)
async def get_value(call: Call, query: queries.SecondValue) -> Json:
    """Get the same."""
    account, wallet = await _holder(call, query.user)
    return {
        "data": {"proxy_wallet": wallet, "value": _value(await _holdings(call, account, query))}
    }


@operations.get("/polymarket/data-api/trades")
async def list_trades(call: Call, query: queries.FirstTrades) -> list[Json]:
    """List trades, the newest first."""
    wallet, found = await _trades(call, query, query.offset + query.limit, "")
    return await map_in_parts(
        lambda one: camel_case(one.view(call.services, wallet)), found[query.offset :], 20
    )


@operations.get("/polymarket/data-api/v2/trades")
async def page_trades(call: Call, query: queries.SecondTrades) -> Json:
    """List the same in pages."""
    return await _page(
        call, *await _trades(call, query, query.limit + 1, query.cursor), query.limit
    )


@operations.get("/polymarket/data-api/activity", Access.READ)
async def list_activity(call: Call, query: queries.FirstActivity) -> list[Json]:
    """List the caller's trades, splits, merges, payouts, deposits and withdrawals."""
    wallet, found = await _activity(call, query, query.offset + query.limit, "")
    return await map_in_parts(
        lambda one: camel_case(one.view(call.services, wallet)), found[query.offset :], 20
    )


@operations.get("/polymarket/data-api/v2/activity", Access.READ)
async def page_activity(call: Call, query: queries.SecondActivity) -> Json:
    """List the same in pages."""
    return await _page(
        call, *await _activity(call, query, query.limit + 1, query.cursor), query.limit
    )


@operations.get("/polymarket/data-api/oi")
async def list_interest(call: Call, query: queries.FirstQuery) -> list[Json]:
    """Get the USDC in the complete sets of some markets, or in all together."""
    return [{"market": name, "value": value} for name, value in await _interest(call, query)]


@operations.get("/polymarket/data-api/v2/oi")
async def get_interest(call: Call, query: queries.SecondQuery) -> Json:
    """Get the same."""
    found = await _interest(call, query)
    return {"data": [{"condition_id": name, "value": value} for name, value in found]}


@operations.get("/polymarket/data-api/live-volume")
async def list_volume(call: Call, query: queries.FirstVolume) -> list[Json]:
    """Get the traded shares of an event's markets."""
    lots = await _volumes(call.services, [query.id])
    markets = [{"market": name, "value": one / SHARE} for name, one in lots.items()]
    return [{"total": sum(lots.values()) / SHARE, "markets": markets}]


@operations.get("/polymarket/data-api/v2/live-volume")
async def get_volume(call: Call, query: queries.SecondVolume) -> Json:
    """Get the same for several events."""
    lots = await _volumes(call.services, query.event_id)
    markets = [{"condition_id": name, "taker_volume": one / SHARE} for name, one in lots.items()]
    return {"data": {"taker_volume_total": sum(lots.values()) / SHARE, "conditions": markets}}


@operations.get("/polymarket/data-api/v2/tokens")
async def list_tokens(call: Call, query: queries.TokensQuery) -> Json:
    """List tokens with their markets and results."""
    services = call.services
    if bool(query.token_id) is bool(query.condition):
        raise invalid("token_id", "name either token_id or condition")
    markets = await _markets(services, query.condition, ()) or ()
    tokens = [read_token(services.key, one) for one in split_names(query.token_id)]
    tokens += [Token(one, is_yes) for one in sorted(markets) for is_yes in (True, False)]
    await services.load(Kind.MARKET, [one.market for one in tokens])
    known = [one for one in dict.fromkeys(tokens) if one.market in services.markets.markets]
    return {"data": await gather_in_parts(partial(_token, services), known)}


def _key_of(headers: Mapping[bytes, bytes]) -> tuple[bytes, bytes]:
    """Return the API key and the passphrase of a request; they are empty if it has none."""
    name, passphrase = headers.get(b"poly_api_key", b""), headers.get(b"poly_passphrase", b"")
    scheme, _, encoded = headers.get(b"authorization", b"").partition(b" ")
    if not name and scheme.lower() == b"basic":
        with suppress(ValueError):
            name, _, passphrase = b64decode(encoded).partition(b":")
    return name, passphrase


async def _identify(services: Services, headers: Mapping[bytes, bytes], peer: str) -> Caller:
    name, passphrase = _key_of(headers)
    if not name:
        message = "Unauthorized: put KEY:PASSPHRASE@ before the host in the address of this API"
        raise Problem(401, "key_invalid", message)
    return await identify_holder(
        services, name.decode("latin-1"), passphrase.decode("latin-1"), peer
    )


async def _holder(call: Call, user: str) -> tuple[int, str]:
    """Return account and wallet of `user`. Raises Problem unless the caller may see its shares."""
    services, own = call.services, call.caller.account
    wallet = await _wallet(services, own, "") if own else ""
    if own and user.lower() in {"", wallet.lower()}:
        return own, wallet
    address = read_address(user) if user else b""
    if await services.store.read(partial(is_public, address)):
        return await services.owners.account_of(address), checksummed(address)
    if own:
        raise _private()
    message = (
        "Unauthorized: these positions are not public. Their owner can make them so under "
        "Your account, or put KEY:PASSPHRASE@ before the host in the address of this API"
    )
    raise Problem(401, "key_invalid", message)


async def _wallet(services: Services, account: int, user: str) -> str:
    """Return the wallet of an account. Raises Problem if `user` is another one."""
    record = await services.exchange.client.queries.account(account, linearizable=False)
    wallet = checksummed(record.address) if record else ""
    if user and user.lower() != wallet.lower():
        raise _private()
    return wallet


def _private() -> Problem:
    return Problem(403, "user_invalid", "positions and activity of other wallets are not public")


async def _markets(
    services: Services, conditions: Sequence[str], events: Sequence[str]
) -> frozenset[int] | None:
    """Return the markets that both filters allow; None without a filter. Raises Problem."""
    await services.fresh()
    named = [frozenset(map(read_condition, split_names(conditions)))] if conditions else []
    if named and (not named[0] or 0 in named[0]):
        raise Problem(404, "not_found", "market not found")
    await services.load(Kind.MARKET, named[0] if named else ())
    if events:
        if not all(
            one.isascii() and one.isdigit() and len(one) < 11 for one in split_names(events)
        ):
            raise invalid("eventId", "an event ID is a number")
        await services.load(Kind.EVENT, map(int, split_names(events)))
        of_event = services.markets.of_event
        named.append(
            frozenset(one for id_ in split_names(events) for one in of_event.get(int(id_), ()))
        )
    return frozenset.intersection(*named) if named else None


async def _holdings(
    call: Call, account: int, query: queries.FirstQuery | queries.SecondQuery, title: str = ""
) -> list[Holding]:
    markets = await _markets(call.services, query.market, query.event_id)
    return [
        one
        for one in await read_holdings(call.services, account)
        if (markets is None or one.token.market in markets)
        and title.casefold() in call.services.catalogue.title(one.known.record).casefold()
    ]


async def _closed_page(
    call: Call, account: int, wallet: str, query: queries.SecondPositions
) -> Json:
    """Return positions without shares. Only the markets of the page are read from the nodes."""
    services = call.services
    if account != call.caller.account:  # Owners have agreed to show only what they hold.
        raise Problem(403, "user_invalid", "closed positions are private: send their owner's key")
    if query.title or query.sort_by == "PRICE":
        field = "title" if query.title else "sort_by"
        raise invalid(field, "closed positions cannot be found by title or sorted by price")
    markets = await _markets(services, query.market, query.event_id)
    await services.history_lag.require_account(account)
    by_lots, descending = query.sort_by == "TOKENS", query.sort_direction == "DESC"
    wanted = ClosedQuery(account, markets, by_lots, descending, query.limit)
    below, skipped = divmod(read_number(query.cursor), MARKETS_SORTED)
    place = Place(below or FIRST_PARLAY, skipped)
    page, following = await services.past.read(partial(wanted.page, place))
    found = [
        one
        for one in page
        if (one.cost / USDC if query.filter_type == "CASH" else one.lots / SHARE)
        >= query.filter_amount
    ]
    await services.load(Kind.MARKET, [one.market for one in found])
    rows = await gather_in_parts(partial(closed_position, services, wallet), found)
    if following is None:
        return data_page(rows, "")
    return data_page(rows, str(following.below * MARKETS_SORTED + following.skipped))


def _sorted(
    found: list[Holding], query: queries.FirstPositions | queries.SecondPositions
) -> list[Holding]:
    field = _SORTS[query.sort_by]
    return sorted(
        found,
        key=lambda one: (0 if (value := getattr(one, field)) is None else value, one.token),
        reverse=query.sort_direction == "DESC",
    )


def _value(holdings: list[Holding]) -> float:
    return round(sum(one.value for one in holdings), 6)


async def _trades(
    call: Call, query: queries.FirstTrades | queries.SecondTrades, count: int, cursor: str
) -> tuple[str, list[Activity]]:
    """Return whose trades they are, and the trades."""

    def accepts(one: Activity) -> bool:
        amount = one.money / USDC if query.filter_type == "CASH" else one.lots / SHARE
        return (
            one.type == "TRADE"
            and (one.is_taker or not query.taker_only)
            and query.side in {None, one.side}
            and amount >= query.filter_amount
        )

    services = call.services
    markets = await _markets(services, query.market, query.event_id)
    search = Search(count, markets, query.start, query.end, accepts, read_numbers(cursor, KEY_SIZE))
    if not query.user:
        return checksummed(ANONYMOUS.address), await public_trades(services, search)
    account = (await _identify(services, call.headers, call.peer)).account
    wallet = await _wallet(services, account, query.user)
    return wallet, await _with_markets(services, await own_activity(services, account, search))


async def _activity(
    call: Call, query: queries.FirstActivity | queries.SecondActivity, count: int, cursor: str
) -> tuple[str, list[Activity]]:
    """Return the caller's wallet, and its activity."""
    types = split_names(query.type)

    def accepts(one: Activity) -> bool:
        is_hidden = query.exclude_deposits_withdrawals and one.type in _TRANSFERS
        return (one.type in types if types else not is_hidden) and query.side in {None, one.side}

    wallet = await _wallet(call.services, call.account, query.user)
    markets = await _markets(call.services, query.market, query.event_id)
    after, oldest_first = read_numbers(cursor, KEY_SIZE), query.sort_direction == "ASC"
    search = Search(count, markets, query.start, query.end, accepts, after, oldest_first)
    found = await own_activity(call.services, call.account, search)
    return wallet, await _with_markets(call.services, found)


async def _with_markets(services: Services, found: list[Activity]) -> list[Activity]:
    """Return activities once their markets are held, which may be archived."""
    await services.load(Kind.MARKET, {one.market for one in found})
    return found


async def _page(call: Call, wallet: str, found: list[Activity], limit: int) -> Json:
    cursor = cursor_of(found[limit - 1].key) if len(found) > limit else ""
    return data_page(
        await map_in_parts(lambda one: one.view(call.services, wallet), found[:limit], 20), cursor
    )


async def _interest(
    call: Call, query: queries.FirstQuery | queries.SecondQuery
) -> list[tuple[str, float]]:
    markets = await _markets(call.services, query.market, query.event_id)
    known = call.services.markets

    def lots(market: int) -> int:
        return (known.tickers.get(market) or known.markets[market]).open_interest

    async def total() -> int:
        return sum(map(lots, known.markets))

    if markets is None:
        return [("GLOBAL", await call.services.kept_lists.get("open interest", total) / SHARE)]
    held = sorted(one for one in markets if one in known.markets)
    return [(condition_text(one), lots(one) / SHARE) for one in held]


async def _volumes(services: Services, events: Sequence[str]) -> dict[str, int]:
    markets, known = await _markets(services, (), events) or (), services.markets
    lots = {one: (known.tickers.get(one) or known.markets[one]).volume for one in markets}
    return {condition_text(one): lots[one] for one in sorted(lots, key=lambda one: -lots[one])}


async def _token(services: Services, token: Token) -> Json:
    record, labels = (
        (await known_market(services, token.market)).record,
        token_labels(services, token),
    )
    is_settled = record.state in SETTLED
    return {
        **labels,
        "market_slug": labels["slug"],
        "module": "v1_ctf",
        "clob_index": labels["outcome_index"],
        "opposite_token_id": token_text(services.key, Token(token.market, not token.is_yes)),
        "resolved": is_settled,
        "final_price": token.price(record.price) / PRICE_SCALE if is_settled else None,
        "closed": record.state in OVER,
        "neg_risk": False,
        **dict.fromkeys(("structural_condition_id", "neg_risk_market_id", "question_index")),
    }
