"""`quorumbook order`: places, changes and lists orders by hand."""

from pathlib import Path
from secrets import randbits
from typing import Any

import click

from quorumbook.client import Client, ClientError, Reply
from quorumbook.client.commands.batch import QuoteLeg
from quorumbook.client.record_types.records import OrderRecord, WaitingOrderRecord
from quorumbook.client.wide_numbers import ID_BITS
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET, MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.order_options import (
    accept_by_option,
    group_option,
    of_all,
    order_of,
    order_options,
)
from quorumbook.cluster.cli.commands.options.values import (
    NUMBER_OR_ALL,
    ORDER_ID,
    PRICE,
    SHARES,
    owner_of,
)
from quorumbook.cluster.cli.commands.reporting.currency import currency, money
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, Side
from quorumbook.node.domain.units import PRICE_SCALE


@click.group("order", short_help="place, preview, amend, cancel and list orders")
def command() -> None:
    """Place, preview, amend, cancel and list orders.

    ACCOUNT is the name of a key in the cluster's folder, or an account's number; then the
    operator's key is used.

    Example: quorumbook order place alice --market 1 --buy yes --price 0.4 --shares 10
    """


@command.command("place", short_help="place a limit order")
@click.argument("account")
@order_options
@click.option(
    "--client-order-id", type=ORDER_ID, help="Your own id for the order. Default: a random one."
)
@data_option
@prints_result
def place(
    account: str,
    client_order_id: int | None,
    *,
    data: Path,
    **said: Any,  # noqa: ANN401 - the options of `order_options`
) -> Result:
    """Place a limit order for ACCOUNT.

    Example: quorumbook order place alice --market 1 --buy yes --price 0.4 --shares 10
    """
    order = order_of(**said)
    owner = owner_of(account)

    async def work(client: Client) -> tuple[Reply, int | None]:
        reply = await client.orders.place(
            **order, client_order_id=client_order_id, account=owner.account
        )
        try:
            resting = await client.queries.order(reply.result, owner.number)
        except ClientError:  # The order was accepted, even if this query failed.
            return reply, None
        return reply, resting.leaves if resting else 0

    reply, rests = trade(data, work, owner.key)
    known = {"order": reply.result, "filled_lots": reply.filled, "log_index": reply.log_index}
    filled = of_all(reply.filled, order["lots"])
    rest = f", {shares(rests)} rest" if rests else ", nothing rests"
    return Result(
        {**known, "resting_lots": rests},
        f"order {reply.result}: {filled} shares filled at once{'' if rests is None else rest}",
    )


@command.command("preview", short_help="show how an order would fill now")
@click.argument("account")
@order_options
@data_option
@prints_result
def preview(
    account: str,
    *,
    data: Path,
    **said: Any,  # noqa: ANN401 - the options of `order_options`
) -> Result:
    """Show how an order of ACCOUNT would fill now. Nothing is changed.

    Example: quorumbook order preview alice --market 1 --buy yes --price 0.4 --shares 10
    """
    order = order_of(**said)
    owner = owner_of(account)
    seen = read(
        data, lambda client: client.queries.preview(**order, account=owner.number), owner.key
    )
    record = {
        **seen._asdict(),
        "average_price": None if seen.average_price is None else str(seen.average_price),
        "code": seen.code.name,
        "fills": [{**fill._asdict(), "kind": fill.kind.name} for fill in seen.fills],
    }
    if seen.code != Code.OK:
        return Result(record, f"rejected: {seen.code.name} (at log index {seen.log_index})")
    each = "" if seen.average_price is None else f" ({seen.average_price:.4f} a share)"
    rows = [(fill.kind.name, price(fill.price), shares(fill.lots)) for fill in seen.fills]
    return Result(
        record,
        f"fills at once: {of_all(seen.filled, order['lots'])} shares for {usdc(seen.value)} "
        f"{currency()}{each}, fee {money(seen.fee)}",
        f"rests in the book: {shares(seen.rested)} shares",
        f"free balance afterwards: {money(seen.cash_free)} (at log index {seen.log_index})",
        *([Table(("kind", "price", "shares"), rows, "fills")] if rows else []),
    )


@command.command("quote", short_help="place both sides of a quote, or one")
@click.argument("account")
@click.option("--market", type=MARKET, required=True, help="Market of the quote.")
@click.option(
    "--bid",
    type=(PRICE, SHARES),
    help="Buy YES at this price; the second value is the number of shares.",
)
@click.option(
    "--ask",
    type=(PRICE, SHARES),
    help="Sell YES at this price, as an order that buys NO at 1 minus the price.",
)
@click.option("--old-bid", type=ORDER_ID, help="Client order id of the bid to replace.")
@click.option("--old-ask", type=ORDER_ID, help="Client order id of the ask to replace.")
@group_option
@accept_by_option
@data_option
@prints_result
def quote(
    account: str,
    market: int,
    bid: tuple[int, int] | None,
    ask: tuple[int, int] | None,
    *,
    old_bid: int | None,
    old_ask: int | None,
    group: int,
    accept_by: int | None,
    data: Path,
) -> Result:
    """Place both sides of a quote for ACCOUNT, or one side.

    Either all orders are accepted or none. An order that would trade at once is rejected.

    Example: quorumbook order quote alice --market 1 --bid 0.4 10 --ask 0.45 10
    """
    if bid is None and ask is None:
        raise click.UsageError("give --bid, --ask or both")
    owner = owner_of(account)
    legs = [
        QuoteLeg(
            market=market,
            intent=intent,
            price=limit if intent == Intent.BUY_YES else PRICE_SCALE - limit,
            lots=lots,
            replaces=old or 0,
            group=group,
            client_order_id=randbits(ID_BITS) + 1,
        )
        for intent, side, old in ((Intent.BUY_YES, bid, old_bid), (Intent.BUY_NO, ask, old_ask))
        if side is not None
        for limit, lots in [side]
    ]
    reply = trade(
        data,
        lambda client: client.orders.quote(
            legs, accept_by_ns=accept_by or 0, account=owner.account
        ),
        owner.key,
    )
    orders = [
        {"order_id": reply.result + place, "client_order_id": leg.client_order_id}
        for place, leg in enumerate(legs)
    ]
    return Result(
        {"orders": orders, "log_index": reply.log_index},
        *(f"order {one['order_id']}, client order id {one['client_order_id']}" for one in orders),
    )


@command.command("amend", short_help="change the price or size of an order")
@click.argument("account")
@click.option("--market", type=MARKET, required=True, help="The order's market.")
@click.option("--order", "order_id", type=ORDER_ID, help="The venue's order id.")
@click.option("--client-order-id", type=ORDER_ID, help="Your own id of the order.")
@click.option("--price", "limit", type=PRICE, default=0, help="New price.")
@click.option(
    "--shares",
    "lots",
    type=SHARES,
    default=0,
    help="New total size, in shares, including what has filled.",
)
@accept_by_option
@data_option
@prints_result
def amend(
    account: str,
    market: int,
    order_id: int | None,
    client_order_id: int | None,
    limit: int,
    lots: int,
    *,
    accept_by: int | None,
    data: Path,
) -> Result:
    """Change the price or size of an order of ACCOUNT.

    It keeps its time priority if only its size gets smaller.

    Example: quorumbook order amend alice --market 1 --order 17 --shares 5
    """
    if bool(order_id) == bool(client_order_id):
        raise click.UsageError("give either --order or --client-order-id")
    if not limit and not lots:
        raise click.UsageError("give --price, --shares or both")
    owner = owner_of(account)
    terms = {"order_id": order_id or 0, "client_order_id": client_order_id or 0}
    terms["accept_by_ns"] = accept_by or 0
    reply = trade(
        data,
        lambda client: client.orders.amend(
            market, price=limit, lots=lots, account=owner.account, **terms
        ),
        owner.key,
    )
    return Result(
        {"order": reply.result, "filled_lots": reply.filled, "log_index": reply.log_index},
        f"order {reply.result} amended: {shares(reply.filled)} shares filled at once",
    )


@command.command("cancel", short_help="cancel one order or all")
@click.argument("account")
@click.option(
    "--market",
    type=MARKET_OR_ALL,
    default=0,
    help="Market of the order; with --all, cancel only orders in this market.",
)
@click.option("--order", "order_id", type=ORDER_ID, help="The venue's order id.")
@click.option("--client-order-id", type=ORDER_ID, help="Your own id of the order.")
@click.option("--all", "everything", is_flag=True, help="Cancel all orders of the account.")
@click.option(
    "--event", type=NUMBER_OR_ALL, default=0, help="With --all: only in the markets of this event."
)
@click.option(
    "--side",
    type=click.Choice(("bid", "ask")),
    help="With --all: only this side of the YES book. Buying YES and selling NO are bids.",
)
@data_option
@prints_result
def cancel(
    account: str,
    market: int,
    order_id: int | None,
    client_order_id: int | None,
    *,
    everything: bool,
    event: int,
    side: str | None,
    data: Path,
) -> Result:
    """Cancel one order of ACCOUNT, or all: in a market, in an event, or on one side.

    Example: quorumbook order cancel alice --market 1 --order 17
    """
    if everything == bool(order_id or client_order_id):
        raise click.UsageError("give --order, --client-order-id or --all")
    if not everything and (event or side):
        raise click.UsageError("--event and --side need --all")
    if market and event:
        raise click.UsageError("give --market or --event, not both")
    if not everything and not market:
        raise click.UsageError("give the order's --market")
    owner = owner_of(account)
    ids = {"order_id": order_id or 0, "client_order_id": client_order_id or 0}
    if everything:
        chosen = Side[side.upper()] if side else None
        reply = trade(
            data,
            lambda client: client.orders.cancel_all(
                market, event=event, side=chosen, account=owner.account
            ),
            owner.key,
        )
    else:
        reply = trade(
            data,
            lambda client: client.orders.cancel(market, account=owner.account, **ids),
            owner.key,
        )
    what = f"{reply.filled} orders cancelled at once" if everything else "cancelled"
    return Result(
        {"result": reply.result, "closed": reply.filled, "log_index": reply.log_index},
        f"{what} as of log index {reply.log_index}",
    )


@command.command("list", short_help="list an account's open orders")
@click.argument("account")
@click.option("--market", type=MARKET_OR_ALL, default=0, help="Only in this market.")
@wide_option
@data_option
@prints_result
def list_orders(account: str, market: int, *, data: Path) -> Result:
    """List the open orders of ACCOUNT.

    Example: quorumbook order list alice --json
    """
    owner = owner_of(account)

    async def work(client: Client) -> list[OrderRecord | WaitingOrderRecord]:
        # In this order, one that joins the book meanwhile is not missed.
        waiting = await client.queries.waiting_orders(owner.number, market=market)
        resting = await client.queries.open_orders(owner.number, market=market)
        ids = {one.order_id for one in resting}
        return [*resting, *(one for one in waiting if one.order_id not in ids)]

    found = read(data, work, owner.key)
    columns = ("order", "client order id", "market", "wants", "price", "left", "of")
    rows = [
        (
            one.order_id,
            one.client_order_id,
            one.market,
            _words(one.intent) + (" (waits)" if isinstance(one, WaitingOrderRecord) else ""),
            price(one.price),
            shares(one.leaves),
            shares(one.lots),
        )
        for one in found
    ]
    return Result([_as_dict(one) for one in found], Table(columns, rows))


def _words(intent: int) -> str:
    return Intent(intent).name.lower().replace("_", " ")


def _as_dict(order: OrderRecord | WaitingOrderRecord) -> dict[str, Any]:
    return {
        **({"waits_until_ns": order.until_ns} if isinstance(order, WaitingOrderRecord) else {}),
        "order": order.order_id,
        "client_order_id": order.client_order_id,
        "market": order.market,
        "intent": Intent(order.intent).name.lower(),
        "price": order.price,
        "lots": order.lots,
        "leaves": order.leaves,
    }
