"""What support asks about a user, for the operator's page."""

import asyncio
import re
from functools import partial
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.records import EntryType, PastOrder, StatementEntry
from quorumbook.cluster.services.web.api.routes.past_operations import OwnFill, fill_view
from quorumbook.cluster.services.web.api.routes.past_orders import RecordedOrder, recorded_order
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.flagged_volume import maker_wallet
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found
from quorumbook.cluster.services.web.users.support.funds import Funds, find_funds
from quorumbook.cluster.services.web.users.support.orders import explain_order
from quorumbook.cluster.services.web.users.support.search import FoundBy, find_users
from quorumbook.cluster.services.web.users.support.titles import read_titles
from quorumbook.cluster.services.web.users.support.users import (
    Counterparties,
    User,
    counterparties_of,
    user_at,
    users_of,
)
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import MS, Level
from quorumbook.contracts.addresses import checksummed

operations: Final = Operations("Operator")
ROWS_SHOWN: Final = 10
_POSITIONS_SHOWN: Final = 100
_WALLET: Final = re.compile(r"0x[0-9a-fA-F]{40}")


class UserSearch(msgspec.Struct, frozen=True):
    """A name or its beginning, a wallet, an account's or order's number, or a transaction hash."""

    text: Annotated[str, Meta(min_length=1, max_length=100)]


class UserView(msgspec.Struct, frozen=True):
    """The owner of a wallet. `account` is null before the first deposit."""

    account: int | None
    wallet: str
    name: str | None


class UserMatch(msgspec.Struct, frozen=True):
    """A user whom the text may mean. `detail` says what a transaction has done for them."""

    by: FoundBy
    user: UserView
    order_id: str | None
    detail: str | None


class UserMatches(msgspec.Struct, frozen=True):
    """All matches. `notes` say what was not searched, or why a transaction is unknown."""

    data: list[UserMatch]
    notes: list[str]


class PairView(msgspec.Struct, frozen=True):
    """What two users have traded with each other, also as a percentage of each one's volume."""

    owner: UserView
    peer: UserView
    volume: str
    trades: int
    last_at: int
    owner_percent: int
    peer_percent: int
    is_flagged: bool


class MoneyMove(msgspec.Struct, frozen=True):
    """A deposit or a withdrawal, with its stage and its latest transaction."""

    what: str
    amount: str
    stage: str
    transaction: str | None
    payable_at: int | None


class TitledOrder(msgspec.Struct, frozen=True):
    """An order, with the title of its market."""

    order: RecordedOrder
    title: str


class UserPosition(msgspec.Struct, frozen=True):
    """The shares that a user holds in a market, what they have cost, and what they are worth."""

    title: str
    yes: str
    no: str
    cost: str
    value: str


class CashChange(msgspec.Struct, frozen=True):
    """A fill, a payout or another entry of the statement, with the cash that it has left."""

    time: int
    what: str
    title: str | None
    amount: str
    cash: str


class UserReport(msgspec.Struct, frozen=True):
    """Where a user's money is, the main account's newest orders, and the largest counterparties.

    `in_wallet` is USDC that the user has not deposited, and is no part of the total in `funds`.
    `positions` are the main account's 100 largest, and `payouts` and `changes` its newest.
    """

    user: UserView
    funds: dict[str, str]
    in_wallet: str | None
    transfers: list[MoneyMove]
    positions: list[UserPosition]
    payouts: list[CashChange]
    changes: list[CashChange]
    orders: list[TitledOrder]
    counterparties: list[PairView]
    notes: list[str]


class MetBookView(msgspec.Struct, frozen=True):
    """The best levels just before an order traded or rested, at the prices of `outcome`."""

    outcome: str
    bids: list[Level]
    asks: list[Level]


class OrderReport(TitledOrder, frozen=True):
    """An order with its first fills, and the book that it met. `notes` say what is missing."""

    user: UserView
    fills: list[OwnFill]
    book: MetBookView | None
    notes: list[str]


@operations.get("/v1/operator/users", Access.OPERATOR, for_play_money=True)
async def search_users(call: Call, query: UserSearch) -> UserMatches:
    """Find a user by name, wallet, account, order or transaction hash."""
    services = call.services
    await services.history_lag.require_totals()
    found = await find_users(
        query.text, services.past.read, services.exchange.client, services.chain
    )
    matches = [
        UserMatch(by, user_view(user), str(order_id) if order_id else None, detail or None)
        for by, user, order_id, detail in found.matches
    ]
    return UserMatches(matches, found.notes)


@operations.get("/v1/operator/users/{wallet}", Access.OPERATOR, for_play_money=True)
async def get_user(call: Call) -> UserReport:
    """Get a user's money, deposits, withdrawals, positions, payouts, orders and counterparties."""
    if not _WALLET.fullmatch(call.path["wallet"]):
        raise invalid("wallet", "a wallet is 0x and 40 hexadecimal digits")
    services, wallet = call.services, bytes.fromhex(call.path["wallet"][2:])
    # The nodes know an account before the history does.
    account = await services.owners.account_of(wallet)
    maker = await asyncio.to_thread(maker_wallet, services.settings)
    await services.history_lag.require_totals()
    funds, user, pairs, orders = await asyncio.gather(
        find_funds(services.exchange.client, services.chain, account, wallet),
        services.past.read(partial(user_at, wallet=wallet)),
        services.past.read(
            partial(counterparties_of, account=account, maker=maker, limit=ROWS_SHOWN)
        ),
        services.past.ask(lambda history: history.orders(account, limit=ROWS_SHOWN)),
    )
    return UserReport(
        user_view(user._replace(account=account)),
        {place: money_text(amount) for place, amount in funds.sums().items()},
        None if funds.in_wallet is None else money_text(funds.in_wallet),
        _moves(funds),
        *await _bets(services, account),
        await _titled(services, [*orders.items]),
        [*map(pair_view, pairs)],
        funds.warnings,
    )


@operations.get("/v1/operator/orders/{order_id:int}", Access.OPERATOR, for_play_money=True)
async def get_any_order(call: Call) -> OrderReport:
    """Get any account's order with its limit, its fills, and the book at that moment."""
    services, order_id = call.services, call.path["order_id"]
    await services.history_lag.require_totals()
    (order,) = await services.past.ask(lambda history: [history.find_order(order_id)])
    if order is None:
        raise not_found("order")
    story, users, (titled,) = await asyncio.gather(
        services.past.ask(partial(explain_order, order=order)),
        services.past.read(partial(users_of, accounts=[order.account])),
        _titled(services, [order]),
    )
    book = story.book and MetBookView(story.book.outcome, *map(_levels, story.book[1:]))
    user, fills = user_view(users[order.account]), [*map(fill_view, story.fills)]
    is_whole = sum(fill.lots for fill in story.fills) == order.filled
    notes = story.notes if is_whole else [*story.notes, "some of its fills are not shown"]
    return OrderReport(titled.order, titled.title, user, fills, book, notes)


def user_view(user: User) -> UserView:
    """Return a user as the API shows one."""
    return UserView(user.account or None, checksummed(user.wallet), user.name or None)


def pair_view(found: Counterparties) -> PairView:
    """Return two counterparties as the API shows them."""
    pair = found.pair
    return PairView(
        user_view(found.owner),
        user_view(found.peer),
        money_text(pair.volume),
        pair.trades,
        pair.stamp_ns // MS,
        *pair.percentages,
        is_flagged=found.is_flagged,
    )


def _moves(funds: Funds) -> list[MoneyMove]:
    return [
        MoneyMove(
            transfer.what,
            money_text(transfer.amount),
            transfer.stage,
            transfer.transaction,
            transfer.payable_at and transfer.payable_at * 1_000,
        )
        for transfer in funds.transfers
    ]


async def _bets(
    services: Services, account: int
) -> tuple[list[UserPosition], list[CashChange], list[CashChange]]:
    """Return an account's positions, its payouts, and all changes of its cash."""
    held, paid, changed = await asyncio.gather(
        services.past.ask(lambda history: history.positions(account, with_closed=False)),
        services.past.ask(
            lambda history: history.entries(account, kind=EntryType.REDEEM, limit=ROWS_SHOWN)
        ),
        services.past.ask(lambda history: history.entries(account, limit=2 * ROWS_SHOWN)),
    )
    held = sorted(held, key=lambda position: -position.value)[:_POSITIONS_SHOWN]
    markets = {one.market for one in held} | {one.market for one in (*paid.items, *changed.items)}
    titles = await services.past.read(partial(read_titles, markets=[*markets]))
    names = {market: title.whole for market, title in titles.items()}

    def change(entry: StatementEntry) -> CashChange:
        kind = EntryType(entry.kind)
        what = "payout" if kind is EntryType.REDEEM else kind.name.lower().replace("_", " ")
        amounts = money_text(entry.amount), money_text(entry.cash)
        return CashChange(entry.stamp_ns // MS, what, names.get(entry.market), *amounts)

    positions = [
        UserPosition(
            names.get(one.market, "parlay"),
            shares_text(one.yes),
            shares_text(one.no),
            money_text(one.yes_cost + one.no_cost),
            money_text(one.value),
        )
        for one in held
    ]
    return positions, [*map(change, paid.items)], [*map(change, changed.items)]


async def _titled(services: Services, orders: list[PastOrder]) -> list[TitledOrder]:
    markets = [*{order.market for order in orders}]
    titles = await services.past.read(partial(read_titles, markets=markets))
    names = {market: title.whole for market, title in titles.items()}
    return [
        TitledOrder(recorded_order(order), names.get(order.market, "parlay")) for order in orders
    ]


def _levels(levels: list[tuple[int, int]]) -> list[Level]:
    return [(price_text(price), shares_text(lots)) for price, lots in levels]
