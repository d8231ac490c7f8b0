"""`quorumbook history trace`: the stages of one order, up to its transaction."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

import click

from quorumbook.client import ClientError
from quorumbook.client.event_types.vault_events import BatchCut
from quorumbook.cluster.cli.commands.history.recorded_markets import MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.history_lag import partial_option, require_current
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, place_options
from quorumbook.cluster.runtime.output.console import price, print_lines, shares
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.settlement.bound_vault import bound_vault, settlers_providers

if TYPE_CHECKING:
    from quorumbook.client.history import History
    from quorumbook.client.history.records import FillRecord, PastOrder
    from quorumbook.cluster.services.web.users.support.orders import OrderStory

_ID = click.IntRange(1, (1 << 63) - 1)


class _Stage(NamedTuple):
    stamp_ns: int
    stage: str
    detail: str


@click.command("trace", short_help="follow an order or a fill to its transaction")
@click.option("--order", "order_id", type=_ID, help="The ID of an order.")
@click.option("--fill", "fill_id", type=_ID, help="The ID of a fill.")
@click.option(
    "--market", type=MARKET_OR_ALL, default=0, help="The fill's market, to find it faster."
)
@partial_option
@place_options
@prints_result
def trace(*, order_id: int | None, fill_id: int | None, market: int, access: Access) -> Result:
    """Print the stages of an order or a fill, with their times and the settling transaction.

    The order's limit and the book that it met explain its price. It reads the history and the
    chain, so it works for every order, also with tracing off.

    Example: quorumbook history trace --order 17
    """
    from quorumbook.cluster.operations.deploy.history import open_history
    from quorumbook.cluster.services.web.users.support.orders import explain_order

    if (order_id is None) == (fill_id is None):
        raise click.UsageError("give either --order or --fill")
    with failures_explained(ClientError), open_history(access.data) as history:
        require_current(history, access.data)
        orders, fills = _find(history, order_id or 0, fill_id or 0, market)
        story, batches = explain_order(history, orders[-1]), history.batches_of(fills)
        sealed = list(dict.fromkeys(filter(None, batches.values())))
        stages = [*_trading_stages(orders, batches), *_batch_stages(history, sealed)]
    stages.sort(key=lambda one: one.stamp_ns)
    found, began_ns = _transactions(access, sealed) if sealed else [], stages[0].stamp_ns
    rows = [(at_text(at), f"{(at - began_ns) / 1e9:.3f}", *rest) for at, *rest in stages]
    lines = (f"batch {one['batch']}: transaction {one['hash']} {one['url'] or ''}" for one in found)
    book = story.book and story.book._asdict()
    return Result(
        {
            "stages": [one._asdict() for one in stages],
            "transactions": found,
            "limit": story.order.price or None,
            "book": book,
        },
        Table(("time", "seconds", "stage", "detail"), rows),
        *map(str.strip, lines),
        *_book_text(story),
    )


def _book_text(story: OrderStory) -> Iterator[str | Table]:
    if story.book is not None:
        outcome, bids, asks = story.book
        levels = [*(("ask", *level) for level in asks[::-1]), *(("bid", *level) for level in bids)]
        title = f"the book of {outcome.upper()} that order {story.order.order_id} met"
        rows = [(side, price(at), shares(lots)) for side, at, lots in levels]
        yield Table(("", "price", "shares"), rows, title) if rows else f"{title} was empty"
    yield from story.notes


def _find(
    history: History, order_id: int, fill_id: int, market: int
) -> tuple[list[PastOrder], list[FillRecord]]:
    """Return an order with all its fills, or both orders of a fill with only that fill."""
    from quorumbook.client.history import all_items

    trade = history.find_trade(fill_id, market=market) if fill_id else None
    ids = [trade.maker_order_id, trade.taker_order_id] if trade else [order_id]
    if not (orders := list(filter(None, map(history.find_order, ids)))):
        what = f"fill {fill_id}" if fill_id else f"order {order_id}"
        raise DeploymentError(
            f"the history has no {what}, as of log index {history.recorded_index()}"
        )
    fills = all_items(history.fills_of, orders[-1])
    return orders, [one for one in fills if fill_id in {0, one.fill_id}]


def _trading_stages(
    orders: list[PastOrder], batches: dict[FillRecord, BatchCut | None]
) -> Iterator[_Stage]:
    from quorumbook.cluster.runtime.output.csv_text import decimal
    from quorumbook.cluster.runtime.output.history_codes import code_name
    from quorumbook.node.domain.terms import CloseReason

    for order in orders:
        whose = f"order {order.order_id} of account {order.account} in market {order.market}"
        limit = f", limit {price(order.price)}" if order.price else ""
        yield _Stage(order.opened_ns, "placed", whose + limit)
    for fill, batch in batches.items():
        what = f"fill {fill.fill_id}: {decimal(fill.lots, 2)} shares at {decimal(fill.price, 4)}"
        where = f"batch {batch.sequence}" if batch else "no batch"
        yield _Stage(fill.stamp_ns, "filled", f"{what}, log index {fill.log_index}, in {where}")
    for order in orders:
        if reason := code_name(CloseReason, order.reason):
            yield _Stage(order.changed_ns, "closed", f"order {order.order_id}: {reason}")


def _batch_stages(history: History, batches: list[BatchCut]) -> Iterator[_Stage]:
    for batch in batches:
        times = {"sealed": batch.header.stamp_ns, **history.batch_times(batch)._asdict()}
        yield from (_Stage(at, name, f"batch {batch.sequence}") for name, at in times.items() if at)


def _transactions(access: Access, batches: list[BatchCut]) -> list[dict[str, object]]:
    """Ask the chain. If that fails, warn: the stages are useful without the hashes."""
    from quorumbook.cluster.runtime.chain.lookups.batch_transactions import (
        explorer_url,
        find_transactions,
    )
    from quorumbook.cluster.runtime.chain.steps import run
    from quorumbook.cluster.runtime.chain.vault_reader import open_vault
    from quorumbook.contracts.deploy import FAILURES

    try:
        with open_vault(*_completed(access).place) as vault:
            if not vault.contract.has_root:
                print_lines(
                    "warning: with this old vault, see batch_sent in the settlers' logs", err=True
                )
                return []
            sequences = [one.sequence for one in batches]
            found = run(find_transactions(bytes.fromhex(vault.vault[2:]), sequences), vault.web3)
    except (ClientError, DeploymentError, *FAILURES) as error:
        print_lines(f"warning: the transaction is not known: {error}", err=True)
        return []
    return [
        {"batch": one.sequence, "hash": sent.hash, "url": explorer_url(vault.chain_id, sent.hash)}
        for one in batches
        if (sent := found.get(one.sequence)) and sent.log_index == one.header.log_index
    ]


def _completed(access: Access) -> Access:
    """Add the vault and the providers, which only the folder of `up` has on record."""
    access = access._replace(rpc=access.rpc or settlers_providers(access.data)[0])
    if access.vault or bound_vault(access.data):
        return access
    state = read(access.data, lambda client: client.vault.state())
    return access._replace(vault="0x" + state.address.hex() if state else None)
