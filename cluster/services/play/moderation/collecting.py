"""Collects a gain or a gift from a member, wherever in their accounts and orders the cash is.

If the free cash is not enough, the member is paused meanwhile, so that no bot can lock it again.
The engine lets no money leave a banned account, so the pause also takes the place of a ban.
"""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import product
from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.services.play.moderation.jobs import Job
from quorumbook.cluster.services.play.moderation.stakes import accounts_of_person
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope, StopReason

_LOOK_SECONDS: Final = 0.05
_LOOKS: Final = 100
_OUT_OF_REACH: Final = (Code.ACCOUNT_STOPPED, Code.TOO_MANY_WITHDRAWALS)
"""The member keeps the money. Waiting would hold up all other payments."""


async def collect(job: Job, account: int, most: int) -> int:
    """Request a withdrawal of up to `most`, and return its amount. Then call `release_member`."""
    client = job.client
    if any(await client.queries.withdrawal_terms()):  # A gain may be below the usual minimum.
        await client.admin.set_withdrawal_terms(minimum=0, fee=0, per_day=0)
    with _ignoring(Code.INSUFFICIENT_FUNDS, *_OUT_OF_REACH):
        await client.accounts.request_withdrawal(most, account=account)
        return most
    accounts = await accounts_of_person(client, account)
    owner = min(accounts)  # It is older than its subaccounts.
    await _pause_member(job, owner)
    cash = await _cash_of(client, account)
    # Orders are cancelled only if the free cash of all accounts is not enough.
    for cancels, source in product((False, True), accounts):
        if cash >= most:
            break
        if cancels:
            await _cancel_orders(client, source)
        if source != account and (amount := min(most - cash, await _cash_of(client, source))):
            last = max(one.last_transfer for one in await client.queries.subaccounts(owner))
            with _ignoring(*_OUT_OF_REACH):
                await client.accounts.transfer(account, amount, last + 1, account=source)
        cash = await _cash_of(client, account)
    with _ignoring(*_OUT_OF_REACH):
        if cash:
            await client.accounts.request_withdrawal(min(most, cash), account=account)
        return min(most, cash)
    return 0


async def release_member(job: Job) -> None:
    """Give the member whom this request has paused, if any, their earlier state back."""
    if paused := job.request.progress.get("paused"):
        owner, level, is_banned = paused
        if is_banned:
            with _ignoring(Code.ALREADY_STOPPED):
                await job.client.accounts.activate_kill_switch(
                    Scope.ACCOUNT, owner, StopReason.RULE
                )
        await job.client.admin.pause(PauseScope.ACCOUNT, PauseLevel(level), owner)
        await job.save(paused=None)


async def _pause_member(job: Job, owner: int) -> None:
    client = job.client
    pauses, stops = await client.queries.pauses(owner), await client.queries.kill_switches(owner)
    levels = (
        one.level for one in pauses if (one.scope, one.subject) == (PauseScope.ACCOUNT, owner)
    )
    level, ban = max(levels, default=0), (Scope.ACCOUNT, owner, StopReason.RULE)
    is_banned = any((one.scope, one.subject, one.reason) == ban for one in stops)
    await job.save(paused=[owner, level, is_banned])
    await client.admin.pause(PauseScope.ACCOUNT, PauseLevel.CANCEL_ONLY, owner)
    if is_banned:
        await client.accounts.lift_kill_switch(Scope.ACCOUNT, owner)


async def _cash_of(client: Client, account: int) -> int:
    record = await client.queries.account(account)
    return record.cash_free if record else 0


async def _cancel_orders(client: Client, account: int) -> None:
    """Cancel the orders of an account that has locked cash, and wait briefly for that cash."""
    for look in range(_LOOKS):
        record = await client.queries.account(account)
        if not (record and record.orders and record.cash_locked):
            return
        await client.orders.cancel_all(account=account)
        await asyncio.sleep(_LOOK_SECONDS if look else 0)


@contextmanager
def _ignoring(*codes: Code) -> Iterator[None]:
    try:
        yield
    except RejectedError as error:
        if error.code not in codes:
            raise
