"""The record of what has happened to an account, of which the page's History is a view."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.history import History, paging
from quorumbook.client.history.queries.activity import Happening
from quorumbook.client.history.records import EntryType, PastOrder, StatementEntry
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.runtime.catalogue.top_ups import seasons_of
from quorumbook.cluster.services.web.api.routes.past_operations import PastQuery
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.api.trading.agents import AgentNames, agent_accounts, names_of
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.account_events import reason_name
from quorumbook.cluster.services.web.views.amounts import (
    money_text,
    optional_price,
    price_text,
    shares_text,
)
from quorumbook.cluster.services.web.views.order_views import SIDES, Outcome, Side, liquidity_name
from quorumbook.cluster.services.web.views.without_parlays import without_parlays

operations: Final = Operations("History")
EVERYTHING_MAX: Final = 100
"""The longest page of `everything`: it reads that many rows for each of up to 64 agents."""
_PARLAY_KINDS: Final = {Side.BUY: "parlay_bet", Side.SELL: "parlay_cash_out", None: "parlay_payout"}
_ENTRY_TYPES: Final[dict[str, int]] = {
    "all": 0,
    "redeem": EntryType.REDEEM,
    "payout": EntryType.REDEEM,
    "deposit": EntryType.DEPOSIT,
    "withdrawal": EntryType.WITHDRAWAL,
}
_KINDS: Final = (
    "`all` has each change of the account's cash and shares. `everything` adds the orders that the "
    "exchange has ended, and what its agents have done. `redeem` has the payouts of markets, and "
    "`payout` those of parlays too"
)


class ActivityQuery(PastQuery, frozen=True, rename={"since": "from", "until": "to"}):
    """Which page, of all markets or of one, of all times or of a period, and of which `kind`."""

    kind: Annotated[
        Literal["all", "everything", "redeem", "payout", "deposit", "withdrawal"],
        Meta(description=_KINDS),
    ] = "all"


class AgentName(msgspec.Struct, frozen=True):
    """An agent's subaccount, and the label that its key had at the time."""

    account: int
    name: str


class Activity(msgspec.Struct, frozen=True):
    """Something that has happened to the account. `amount` is what the cash changed by.

    With `agent`, it happened in that agent's subaccount. Of a sale, a merge or a payout, `stake` is
    what those shares had cost with fees, and `profit` is `amount` less that.

    The kind `order_ended` has the order's limit as `price`, its unfilled `shares`, and a `reason`.
    A deposit with the reason `top_up` came with the `season`. The kinds `parlay_bet`,
    `parlay_cash_out` and `parlay_payout` have a `parlay` and no `market`.
    """

    kind: str
    time: int
    log_index: int | None
    market: int | None
    side: Side | None
    outcome: Outcome | None
    price: str | None
    shares: str | None
    fee: str | None
    amount: str
    order_id: str | None = None
    parlay: int | msgspec.UnsetType = msgspec.UNSET
    id: str = ""
    liquidity: str | None = None
    stake: str | None = None
    profit: str | None = None
    reason: str | None = None
    season: str | None = None
    agent: AgentName | None = None


@operations.get("/v1/activity", Access.READ, for_play_money=True)
async def list_activity(call: Call, query: ActivityQuery) -> Page[Activity]:
    """List what has happened to the account.

    The newest is first. `from` and `to` select a period, which includes `from` and excludes `to`.
    To miss nothing, ask with the newest `time` that you have as `from`, and skip each `id` that you
    have. A page can be short or empty although there are more: go on until `next_cursor` is null.
    """
    services, own = call.services, call.account
    agents = await agent_accounts(call) if query.kind == "everything" else []
    await services.history_lag.require_accounts([own, *agents])

    def read(history: History) -> tuple[Sequence[Happening], str, dict[StatementEntry, int]]:
        items, cursor = _read_page(history, query, own, agents)
        return items, cursor, history.stakes(_entries_among(items))

    items, cursor, stakes = await services.past.ask(read)
    # The owner's half of a transfer tells it.
    items = [one for one in items if one.account == own or not _is_transfer(one)]
    names = await names_of(services, {one.account for one in items} - {own})
    deposits = [one for one in _entries_among(items) if one.kind == EntryType.DEPOSIT]
    seasons = {}
    if deposits and await services.play_currency():
        seasons = await services.play.read(partial(seasons_of, deposits=deposits))
    views = await map_in_parts(partial(_view, stakes, seasons, names), items)
    return Page(views, cursor or None)


def _read_page(
    history: History, query: ActivityQuery, account: int, agents: Sequence[int]
) -> paging.Page[Happening] | paging.Page[StatementEntry]:
    (since_ns, until_ns), market = query.period(), query.market or 0
    if query.kind == "everything":
        return history.activity(
            [account, *agents],
            market=market,
            since_ns=since_ns,
            until_ns=until_ns,
            limit=min(query.limit, EVERYTHING_MAX),
            cursor=query.cursor,
        )
    entries = partial(
        history.entries,
        account,
        kind=_ENTRY_TYPES[query.kind],
        market=market,
        since_ns=since_ns,
        until_ns=until_ns,
    )
    if query.kind == "redeem":
        return without_parlays(entries, query.cursor, query.limit)
    return entries(cursor=query.cursor, limit=query.limit)


def _entries_among(items: Sequence[Happening]) -> list[StatementEntry]:
    return [one for one in items if isinstance(one, StatementEntry)]


def _is_transfer(one: Happening) -> bool:
    return isinstance(one, StatementEntry) and one.kind == EntryType.TRANSFER


def _view(
    stakes: Mapping[StatementEntry, int],
    seasons: Mapping[StatementEntry, str],
    names: Mapping[int, AgentNames],
    one: Happening,
) -> Activity:
    if isinstance(one, PastOrder):
        shown = _ended_order(one)
    else:
        shown = _entry(one, stakes.get(one), seasons.get(one))
    if one.account not in names:
        return shown
    agent = AgentName(one.account, names[one.account].at(shown.time))
    return msgspec.structs.replace(shown, agent=agent)


def _ended_order(one: PastOrder) -> Activity:
    side, outcome = SIDES.get(one.intent, (None, None))
    return Activity(
        id=f"order-{one.order_id}",
        kind="order_ended",
        time=one.changed_ns // MS,
        log_index=None,
        market=one.market,
        side=side,
        outcome=outcome,
        price=optional_price(one.price),
        shares=shares_text(one.leaves),
        fee=None,
        amount=money_text(0),
        order_id=str(one.order_id),
        reason=reason_name(one.reason),
    )


def _entry(one: StatementEntry, stake: int | None, season: str | None) -> Activity:
    side, outcome = SIDES.get(one.intent, (None, None))
    is_known, is_fill = one.kind in EntryType.__members__.values(), one.kind == EntryType.FILL
    shown = Activity(
        id=f"{one.log_index}-{one.ordinal}-{one.part}",
        kind=EntryType(one.kind).name.lower() if is_known else "other",
        time=one.stamp_ns // MS,
        log_index=one.log_index,
        market=one.market or None,
        side=side,
        outcome=outcome,
        price=price_text(one.price) if one.kind == EntryType.REDEEM else optional_price(one.price),
        shares=shares_text(one.lots) if one.lots else None,
        fee=money_text(one.fee) if one.fee else None,
        amount=money_text(one.amount),
        order_id=str(one.order_id) if is_fill else None,
        liquidity=liquidity_name(one.liquidity) if is_fill else None,
        stake=None if stake is None else money_text(stake),
        profit=None if stake is None else money_text(one.amount - stake),
        reason=None if season is None else "top_up",
        season=season,
    )
    if not is_parlay(one.market):
        return shown
    kind = _PARLAY_KINDS[side] if shown.kind in {"fill", "redeem"} else shown.kind
    return msgspec.structs.replace(shown, kind=kind, market=None, parlay=one.market)
