"""Pays members play money, or takes it back, exactly once.

A request first saves what is due, with the log's index. What the history has after that index is
paid. Only one request pays at a time, so none takes another's payment for its own.
"""

import asyncio
from collections.abc import Mapping
from decimal import Decimal
from functools import partial
from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import time_before
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.source import read_source, require_readable
from quorumbook.cluster.runtime.catalogue.moderation_tables import REFUND_FROM, waiting_requests
from quorumbook.cluster.services.play.moderation.collecting import collect, release_member
from quorumbook.cluster.services.play.moderation.jobs import Job, NotYetError, RequestError
from quorumbook.node.protocol.messages import EXECUTIONS

AT_ONCE: Final = 50
"""Then grants and other requests have their turn."""
_LOOK_SECONDS: Final = 0.05
_LOOKS: Final = 100
_BEHIND: Final = "the history is behind: `quorumbook status` shows whether its recorder runs"


def is_planned(job: Job) -> bool:
    """Return whether a request has saved what is due."""
    return "due" in job.request.progress


async def await_turn(job: Job) -> None:
    """Return if no request pays, and the history has all payments. Raises NotYetError."""
    waiting = await job.store.read(waiting_requests)
    if any(one.progress.get("due") or one.progress.get(REFUND_FROM) for one in waiting):
        raise NotYetError("another payment comes first")
    await await_history(job)


async def plan(job: Job, due: Mapping[int, int], **progress: int) -> None:
    """Save amounts by account, after `await_turn`. Those below 0 are taken back."""
    await job.save(due=listed(due), **await position(job), **progress)


def listed(due: Mapping[int, int]) -> list[list[int]]:
    """Return amounts as a request saves them.

    Credits come first, so that the returned loss of an agent can cover the gain of its owner.
    """
    ordered = sorted(due.items(), key=lambda one: (one[1] < 0, one[0]))
    return [[account, amount] for account, amount in ordered if amount]


async def position(job: Job) -> dict[str, int]:
    """Return how far the log is, as a request saves it."""
    queries = job.client.queries
    return {
        "after_index": (await queries.status(linearizable=True)).log_index,
        "after_withdrawal": (await queries.treasury()).withdrawals,
    }


async def pay(job: Job) -> None:
    """Pay the next part of the plan. Raises NotYetError until all is paid."""
    await release_member(job)  # After a crash.
    client, progress = job.client, job.request.progress
    if not progress["due"]:
        return
    # The number of deposits is read before the history. So if a deposit from before a crash
    # arrives after that reading, the engine rejects the next one, and the history is read again.
    treasury = await client.queries.treasury()
    log_index = await await_history(job)
    if log_index < progress["after_index"] or treasury.withdrawals < progress["after_withdrawal"]:
        raise RequestError("the exchange was restored to a time before this payment")
    cursor, kept = treasury.deposit_cursor, progress.get("kept", 0)
    try:
        for account, amount in progress["due"][:AT_ONCE]:
            sent = await job.store.read(
                partial(_sent, account=account, amount=amount, after=progress["after_index"])
            )
            if amount < 0:
                kept += -amount - (sent or await collect(job, account, -amount))
                await _confirm_one(client, account, progress["after_withdrawal"])
                await release_member(job)
            elif not sent:
                cursor += 1
                await client.admin.deposit(account, amount, cursor)
    except RejectedError as error:  # To fail would leave some members paid, and others not.
        await release_member(job)
        raise NotYetError(error.explanation) from error
    rest = progress["due"][AT_ONCE:]
    await job.save(due=rest, kept=kept)
    if rest:
        raise NotYetError(paid_before(rest[0][0]))


def amount_text(micro: int) -> str:
    """Return an amount for the record, with two decimals."""
    return f"{Decimal(micro).scaleb(-6):,.2f}"


def paid_before(account: int) -> str:
    """Return what a long payment waits for."""
    return f"the payments have reached account {account:,}"


async def _confirm_one(client: Client, account: int, after: int) -> None:
    """Complete a withdrawal. If one from before a crash arrived late, there are two."""
    found = await client.queries.withdrawals(account)
    numbers = sorted(one.number for one in found if one.number > after)
    for number in numbers[1:]:
        await client.admin.reject_withdrawal(number)
    if numbers:
        await client.admin.confirm_withdrawal(numbers[0])


def _sent(transaction: Transaction, account: int, amount: int, after: int) -> int:
    kind, most = (EntryType.DEPOSIT, amount) if amount > 0 else (EntryType.WITHDRAWAL, -1)
    query = (
        "SELECT amount FROM history_entries WHERE account = ? AND market = 0 AND log_index > ? "
        "AND stamp_ns >= ? AND kind = ? AND amount BETWEEN ? AND ? LIMIT 1"
    )
    since_ns = time_before(transaction, after)
    row = transaction.row(query, (account, after, since_ns, int(kind), amount, most))
    return abs(int(row[0])) if row else 0


async def await_history(job: Job) -> int:
    """Return the log's index once the history has it. Raises NotYetError."""
    log_index = (await job.client.queries.status(linearizable=True)).log_index
    for _ in range(_LOOKS):
        if await job.store.read(_complete_index) >= log_index:
            return log_index
        await asyncio.sleep(_LOOK_SECONDS)
    raise NotYetError(_BEHIND)


def _complete_index(transaction: Transaction) -> int:
    if not read_source(transaction).is_current:  # New members must not wait for the recorder.
        raise NotYetError(_BEHIND)
    require_readable(transaction)
    indexes: dict[int, int] = dict(
        transaction.rows("SELECT feed, complete_index FROM history_streams")
    )
    return int(min(indexes.values())) if EXECUTIONS in indexes else 0
