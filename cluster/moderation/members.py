"""What the granter does to members' accounts: bans, gifts, top-ups and refunds."""

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from quorumbook.client import RejectedError
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.catalogue.member_tables import inactive_members
from quorumbook.cluster.catalogue.moderation_tables import find_request
from quorumbook.cluster.catalogue.play_tables import read_settings
from quorumbook.cluster.catalogue.refunds import MEMBER_ACCOUNTS, note_refund, refunding_request
from quorumbook.cluster.moderation import payments
from quorumbook.cluster.moderation.jobs import Action, Job, NotYetError, RequestError
from quorumbook.cluster.output.console import usdc
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MarketState, Scope, StopReason
from quorumbook.node.domain.units import PRICE_SCALE

_DECIDED: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})


async def refund(job: Job, markets: Sequence[int]) -> None:
    """Return each member's loss in some markets, and take gains back as far as free cash reaches.

    A market is refunded once, whichever requests ask. Raises NotYetError until all are paid out.
    """
    if not payments.is_planned(job):
        records = [await _market(job, number) for number in markets]
        if any(one.state not in _DECIDED or one.sweeps for one in records):
            raise NotYetError("the refund follows when the shares are paid out")
        await payments.await_turn(job)
        await job.store.write(partial(_require_no_broken_refund, markets=records))
        due: Counter[int] = Counter()
        for one in records:
            note = partial(note_refund, market=one, request=job.request.id)
            due.update(await job.store.write(note))
        await payments.plan(job, due)
    await payments.pay(job)


async def give(job: Job) -> None:
    """Credit an amount to one member."""
    if not payments.is_planned(job):
        amount = job.request.arguments["amount"]
        if not 0 < amount <= (await job.client.queries.status()).limits[Limit.DEPOSIT_AMOUNT]:
            raise RequestError("the amount is above the exchange's limit for one deposit")
        await payments.await_turn(job)
        await payments.plan(job, {await _account(job): amount})
    await payments.pay(job)


async def top_up(job: Job) -> None:
    """Raise every member to the grant. Orders, agents, and shares at their last price count."""
    if not payments.is_planned(job):
        await payments.await_turn(job)
        missing, shares = await job.store.read(_missing_cash)
        prices = {one: _price(await _market(job, one)) for one in {row[1] for row in shares}}
        for owner, market, yes, no in shares:
            missing[owner] -= yes * prices[market] + no * (PRICE_SCALE - prices[market])
        await payments.plan(job, +missing)
    await payments.pay(job)


async def stop(job: Job) -> None:
    """Cancel a member's orders, and refuse new ones, also those of its agents."""
    try:
        switch = job.client.accounts.activate_kill_switch
        await switch(Scope.ACCOUNT, await _account(job), StopReason.RULE)
    except RejectedError as error:
        if error.code is not Code.ALREADY_STOPPED:
            raise


async def resume(job: Job) -> None:
    """Let a member trade again."""
    try:
        await job.client.accounts.lift_kill_switch(Scope.ACCOUNT, await _account(job))
    except RejectedError as error:
        if error.code is Code.STOP_SWEEPING:
            raise NotYetError("the member's orders are still being cancelled") from error
        if error.code is not Code.NOT_STOPPED:
            raise


MEMBER_ACTIONS: Final[Mapping[str, Action]] = {
    "ban": stop,
    "forget": stop,
    "unban": resume,
    "give": give,
    "top_up": top_up,
}


def _require_no_broken_refund(transaction: Transaction, markets: Sequence[MarketRecord]) -> None:
    """Raise RequestError if a restore has ended an earlier refund: it may have paid a part."""
    due: Counter[int] = Counter()
    for market in markets:
        earlier = find_request(transaction, refunding_request(transaction, market.number))
        if earlier and earlier.state == "failed" and earlier.progress.get("due") != []:
            due.update(note_refund(transaction, market, earlier.id))
    if owed := [f"{usdc(amount)} to account {one}" for one, amount in sorted((+due).items())]:
        raise RequestError(
            "an earlier refund was interrupted, and may have paid a part. Give what is missing of: "
            + "; ".join(owed)
        )


def _missing_cash(transaction: Transaction) -> tuple[Counter[int], list[Row]]:
    """Return by how much each member's cash is below the grant, and all shares of members."""
    grant, inactive = read_settings(transaction).grant, inactive_members(transaction)
    balances = transaction.rows(
        f"SELECT o.account, o.address, SUM(b.cash) FROM {MEMBER_ACCOUNTS} "  # noqa: S608 - names from the program
        "JOIN history_balances b ON b.account = a.account "
        "WHERE u.waits_since = 0 GROUP BY o.account, o.address"
    )
    shares = transaction.rows(
        f"SELECT o.account, p.market, p.yes, p.no FROM {MEMBER_ACCOUNTS} "  # noqa: S608
        "JOIN history_positions p ON p.account = a.account WHERE p.yes > 0 OR p.no > 0"
    )
    missing = {
        owner: grant - int(cash)
        for owner, address, cash in balances
        if bytes(address) not in inactive
    }
    return Counter(missing), shares


def _price(market: MarketRecord) -> int:
    return market.price if market.state in _DECIDED else market.last_price or PRICE_SCALE // 2


async def _market(job: Job, number: int) -> MarketRecord:
    found = await job.client.queries.market(number)
    if found is None:
        raise RequestError(f"there is no market {number}")
    return found


async def _account(job: Job) -> int:
    found = await job.client.queries.account_at(bytes.fromhex(job.request.arguments["address"]))
    if found is None:
        raise RequestError("this member has no account")
    return found.number
