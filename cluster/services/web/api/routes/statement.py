"""A trader's own statement: that of `history export`, without the places in the log."""

import csv
from collections.abc import Iterable
from functools import partial
from io import StringIO
from itertools import compress
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.parlays import read_legs
from quorumbook.client.history.records import StatementEntry
from quorumbook.client.history.source import read_source
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.runtime.output import csv_text
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.api.trading.agents import agent_accounts
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.transport.http.periods import PeriodQuery
from quorumbook.cluster.services.web.transport.http.problems import invalid, refused
from quorumbook.cluster.services.web.users.support.titles import read_titles

operations: Final = Operations("History")
_LINES_MAX: Final = 1_000
_IS_SHOWN: Final = [name not in {"log_index", "ordinal", "part"} for name in StatementEntry._fields]


class StatementQuery(PeriodQuery, frozen=True):
    """Which part of a period. `decimal_comma` writes 0,40, with semicolons between columns."""

    cursor: Annotated[str, Meta(max_length=200)] = ""
    limit: Annotated[int, Meta(ge=1, le=_LINES_MAX)] = _LINES_MAX
    decimal_comma: bool = False


class StatementLines(msgspec.Struct, frozen=True):
    """Lines of a CSV file. `next_cursor` asks for the next ones, and is null at the end."""

    data: list[str]
    next_cursor: str | None


@operations.get("/v1/statement", Access.READ, for_play_money=True)
async def get_statement(call: Call, query: StatementQuery) -> StatementLines:
    """Get every change of the account's cash and shares as CSV, the oldest first.

    The first line names the columns. For a wallet's login, the accounts of its agents follow.
    """
    services, accounts = call.services, await _own_accounts(call)
    since_ns, until_ns = query.period()
    account, _, cursor = (query.cursor or accounts[0]).partition(":")
    if account not in accounts:
        raise invalid("cursor", "this is not a `next_cursor` of this statement")
    if not await services.past.read(lambda one: read_source(one).is_current):
        raise refused("history_unavailable", "the history is behind, so trades would be missing")
    await services.history_lag.require_account(int(account))
    page = await services.past.ask(
        lambda history: history.scan(
            StatementEntry,
            account=int(account),
            since_ns=since_ns,
            until_ns=until_ns,
            limit=query.limit,
            cursor=cursor,
        )
    )
    names = await _names(services, int(account), [*{one.market for one in page.items}])
    comma = query.decimal_comma

    def row_of(entry: StatementEntry) -> list[str]:
        cells = csv_text.cells(entry, decimal_comma=comma)
        return [*compress(cells, _IS_SHOWN), *names.get(entry.market, ("", ""))]

    head = [*compress(csv_text.head(StatementEntry), _IS_SHOWN), "event_name", "market_name"]
    rows = [] if query.cursor else [head]
    rows += await map_in_parts(row_of, page.items, 25)
    following = next(iter(accounts[accounts.index(account) + 1 :]), None)
    return StatementLines(
        await map_in_parts(lambda row: _line(row, ";" if comma else ","), rows),
        f"{account}:{page.cursor}" if page.cursor else following,
    )


async def _own_accounts(call: Call) -> list[str]:
    agents = await agent_accounts(call) if call.caller.session else []
    return [*map(str, (call.account, *agents))]


async def _names(
    services: Services, account: int, markets: list[int]
) -> dict[int, tuple[str, ...]]:
    """Return the names of each market's event and its own. A parlay is named by its legs."""
    parlays = [*filter(is_parlay, markets)]
    legs = (
        await services.store.read(lambda one: read_legs(one, account, parlays)) if parlays else {}
    )
    of_legs = (leg.market for own in legs.values() for leg in own)
    titles = await services.store.read(partial(read_titles, markets=[*{*markets, *of_legs}]))
    names: dict[int, tuple[str, ...]] = {
        market: (csv_text.safe_text(title.event), csv_text.safe_text(title.market))
        for market, title in titles.items()
    }
    for parlay in parlays:
        sides = (
            f"{'YES' if one.is_yes else 'NO'} in {': '.join(dict.fromkeys(names[one.market]))}"
            for one in legs.get(parlay, ())
        )
        names[parlay] = "parlay", " + ".join(sides)
    return names


def _line(cells: Iterable[str], delimiter: str) -> str:
    text = StringIO()
    csv.writer(text, delimiter=delimiter).writerow(cells)
    return text.getvalue().removesuffix("\r\n")
