"""Refunds markets, a page of accounts at a time.

No other request pays between a refund's first page and its last. So after a restore it can begin
again at the first account, and learn from the history who was paid.
"""

from collections import Counter
from collections.abc import Sequence
from functools import partial
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue import refunds
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    REFUND_FROM,
    REFUND_START,
    find_request,
)
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.play.moderation import payments
from quorumbook.cluster.services.play.moderation.jobs import Job, NotYetError, RequestError
from quorumbook.cluster.services.play.moderation.payments import amount_text
from quorumbook.cluster.services.play.moderation.question import market_of

PAGE: Final = 1_000
"""The positions that one transaction reads."""


async def refund(job: Job, markets: Sequence[int]) -> None:
    """Return each member's loss in some markets, and take gains back as far as cash reaches.

    A market is refunded once, whichever requests ask. Raises NotYetError until all is paid.
    """
    records = [await market_of(job, number) for number in markets]
    if any(one.state not in RESOLVED or one.sweeps for one in records):
        await _drop_plan(job)
        raise NotYetError("the refund follows when the shares are paid out")
    await _begin(job, markets)
    if not job.request.progress["due"] and (first := job.request.progress[REFUND_FROM]):
        await payments.await_history(job)
        note = partial(note_page, markets=records, request=job.request.id, first=first)
        due, following = await job.store.write(note)
        await job.save(due=payments.listed(due), **{REFUND_FROM: following})
    await payments.pay(job)
    progress = job.request.progress
    if progress[REFUND_FROM]:
        raise NotYetError(payments.paid_before(progress[REFUND_FROM]))
    if progress["kept"]:
        kept = f"; gains of {amount_text(progress['kept'])} could not be taken back"
        await job.save(summary=progress.get("summary", "refunded").removesuffix(kept) + kept)


def note_page(
    transaction: Transaction, markets: Sequence[MarketRecord], request: str, first: int
) -> tuple[Counter[int], int]:
    """Record one page. Return what is due, and the first account of the next page or 0."""
    numbers = [one.number for one in markets]
    accounts = refunds.next_traders(transaction, numbers, first, max(1, PAGE // len(numbers)))
    due: Counter[int] = Counter()
    for one in markets:
        due.update(refunds.note_refund(transaction, one, request, accounts))
    return due, 0 if accounts.stop == refunds.ALL_ACCOUNTS.stop else accounts.stop


async def _begin(job: Job, markets: Sequence[int]) -> None:
    """Save where in the log the payments begin, unless the log has the place that is saved."""
    progress = job.request.progress
    if REFUND_FROM not in progress:
        await payments.await_turn(job)
        await job.store.read(partial(_require_no_failed_refund, markets=markets))
        await job.save(**REFUND_START, **await payments.position(job))
        return
    now = await payments.position(job)
    if lost := {name: number for name, number in now.items() if number < progress[name]}:
        await job.save(**REFUND_START, **lost)


async def _drop_plan(job: Job) -> None:
    """Let others pay: a restore to before the payout has undone all payments of this refund."""
    if REFUND_FROM in job.request.progress:
        planned = {*REFUND_START, *await payments.position(job)}
        rest = {name: one for name, one in job.request.progress.items() if name not in planned}
        await job.update(job.request._replace(progress=rest))


def _require_no_failed_refund(transaction: Transaction, markets: Sequence[int]) -> None:
    for market in markets:
        earlier = find_request(transaction, refunds.refunding_request(transaction, market))
        if earlier and earlier.state == "failed":
            raise RequestError("an earlier refund has failed halfway: give what is missing")
