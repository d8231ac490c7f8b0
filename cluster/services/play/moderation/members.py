"""What the granter does to members' accounts: bans and gifts."""

from collections.abc import Mapping
from typing import Final

from quorumbook.client import RejectedError
from quorumbook.cluster.services.play.moderation import payments
from quorumbook.cluster.services.play.moderation.jobs import Action, Job, NotYetError, RequestError
from quorumbook.cluster.services.play.moderation.payments import amount_text
from quorumbook.cluster.services.play.moderation.top_up import top_up
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Scope, StopReason


async def give(job: Job) -> None:
    """Credit an amount to one member."""
    if not payments.is_planned(job):
        amount = job.request.arguments["amount"]
        if not 0 < amount <= (await job.client.queries.status()).limits[Limit.DEPOSIT_AMOUNT]:
            raise RequestError("the amount is above the exchange's limit for one deposit")
        await payments.await_turn(job)
        await payments.plan(job, {await _account(job): amount})
    await payments.pay(job)


async def take_back(job: Job) -> None:
    """Take a gift back, as far as the member's cash, orders and agents still have it."""
    amount, account = job.request.arguments["amount"], await _account(job)
    if not payments.is_planned(job):
        await payments.await_turn(job)
        await payments.plan(job, {account: -amount})
    await payments.pay(job)
    kept = job.request.progress["kept"]
    rest = f"; the other {amount_text(kept)} are spent" if kept else ""
    await job.save(summary=f"took {amount_text(amount - kept)} back from account {account}{rest}")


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
    "take_back": take_back,
    "top_up": top_up,
}


async def _account(job: Job) -> int:
    found = await job.client.queries.account_at(bytes.fromhex(job.request.arguments["address"]))
    if found is None:
        raise RequestError("this member has no account")
    return found.number
