"""Raises every member to the grant, a page of accounts at a time."""

from collections import Counter
from functools import partial
from typing import Final, NamedTuple

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.member_tables import inactive_members
from quorumbook.cluster.runtime.catalogue.play_tables import read_settings
from quorumbook.cluster.runtime.catalogue.top_ups import PAID
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.play.moderation import payments
from quorumbook.cluster.services.play.moderation.jobs import Job, NotYetError
from quorumbook.cluster.services.play.moderation.question import market_of
from quorumbook.node.domain.units import PRICE_SCALE

PAGE: Final = 1_000
"""Other requests may pay between two pages."""


class Holdings(NamedTuple):
    """What the members of one page have, with their agents."""

    missing: Counter[int]
    """By how much each member's cash is below the grant."""
    shares: list[Row]
    """Member, market, lots of YES and of NO."""
    following: int
    """The first account of the next page; 0 if there is none."""


async def top_up(job: Job) -> None:
    """Raise every member to the grant. Orders, agents, and shares at their last price count."""
    first = job.request.progress.get("top_up_from", 1)
    if first and not job.request.progress.get("due"):
        await payments.await_turn(job)
        missing, shares, following = await job.store.read(partial(read_holdings, first=first))
        prices = {one: _price(await market_of(job, one)) for one in {row[1] for row in shares}}
        for owner, market, yes, no in shares:
            missing[owner] -= yes * prices[market] + no * (PRICE_SCALE - prices[market])
        await payments.plan(job, +missing, top_up_from=following)
    is_due = bool(job.request.progress["due"])
    await payments.pay(job)
    if is_due:  # So that a member's History can say what this deposit was.
        page = [job.request.progress["after_index"], (await payments.position(job))["after_index"]]
        await job.save(**{PAID: [*job.request.progress.get(PAID, ()), page]})
    if following := job.request.progress["top_up_from"]:
        raise NotYetError(payments.paid_before(following))


def read_holdings(transaction: Transaction, first: int) -> Holdings:
    """Return the page that begins with an account."""
    end, grant = first + PAGE, read_settings(transaction).grant
    owners = _owners(transaction, first, end)
    missing = Counter(dict.fromkeys(owners.values(), grant))
    shares: list[Row] = []
    for places, some in in_lists([*owners]):
        query = f"SELECT account, cash FROM history_balances WHERE account IN ({places})"  # noqa: S608 - only placeholders
        for account, cash in transaction.rows(query, tuple(some)):
            missing[owners[account]] -= cash
        positions = transaction.rows(
            "SELECT account, market, yes, no FROM history_positions "  # noqa: S608
            f"WHERE account IN ({places}) AND (yes > 0 OR no > 0)",
            tuple(some),
        )
        shares += [(owners[account], *rest) for account, *rest in positions]
    ((last,),) = transaction.rows("SELECT COALESCE(MAX(account), 0) FROM history_accounts")
    return Holdings(missing, shares, end if end <= last else 0)


def _owners(transaction: Transaction, first: int, end: int) -> dict[int, int]:
    """Return the accounts of a page's active members and of their agents, each with its member."""
    members = transaction.rows(
        "SELECT account, address FROM history_accounts a "
        "WHERE account >= ? AND account < ? AND owner = 0 "
        "AND (SELECT waits_since FROM web_play_users WHERE address = a.address) = 0 "
        # Without a balance, the history has a new member's account but not yet the grant.
        "AND account IN (SELECT account FROM history_balances WHERE account >= ? AND account < ?)",
        (first, end, first, end),
    )
    inactive = inactive_members(transaction, [bytes(address) for _, address in members])
    owners = {account: account for account, address in members if bytes(address) not in inactive}
    agents = transaction.rows(
        "SELECT account, owner FROM history_accounts WHERE owner BETWEEN ? AND ? AND owner > 0",
        (first, end - 1),
    )
    return owners | {account: owner for account, owner in agents if owner in owners}


def _price(market: MarketRecord) -> int:
    return market.price if market.state in RESOLVED else market.last_price or PRICE_SCALE // 2
