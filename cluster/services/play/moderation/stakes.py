"""Records what a moderator holds in a question. A person's agents count as that person."""

from collections import Counter

from quorumbook.client import Client
from quorumbook.cluster.runtime.output.console import shares
from quorumbook.cluster.services.play.moderation.jobs import Job
from quorumbook.cluster.services.play.moderation.question import Question


async def accounts_of_person(client: Client, account: int) -> list[int]:
    """Return an account first, and then the other accounts of its owner, such as agents."""
    links = await client.queries.subaccounts(account)
    if owner := next((one.owner for one in links if one.account == account), 0):
        links = await client.queries.subaccounts(owner)
    return [account, *(one.account for one in links if one.account != account)]


async def note_stake(job: Job, question: Question) -> str:
    """Save the moderator's shares for the public history, and return them in words.

    The progress gets `held`: a list of market, outcome and lots. A question that was paid before a
    repeated run has no shares any more, so the largest holding that any run has seen is kept.
    A parlay counts with all its shares in each leg.
    """
    who, queries = job.request.asked_by, job.client.queries
    titles = {one.number: question.title_of(one) for one in question.markets}
    owner = await queries.account_at(who) if who else None
    held: Counter[tuple[int, str]] = Counter()
    for account in await accounts_of_person(job.client, owner.number) if owner else ():
        for one in await queries.positions(account):
            if one.market in titles:
                held[one.market, "yes"] += one.yes_free + one.yes_locked
                held[one.market, "no"] += one.no_free + one.no_locked
        for parlay in await queries.parlays(account):
            for leg in (leg for leg in parlay.legs if leg.market in titles):
                held[leg.market, "yes" if leg.is_yes else "no"] += parlay.lots
    saved = job.request.progress.get("held")
    held |= Counter({(market, outcome): lots for market, outcome, lots in saved or ()})
    if (rows := [[*key, lots] for key, lots in held.items()]) != saved:
        await job.save(held=rows)
    words = [
        f"{shares(lots)} {outcome.upper()}" + (f" of {titles[market]}" if len(titles) > 1 else "")
        for (market, outcome), lots in held.items()
    ]
    return f", while holding {' and '.join(words)}" if words else ""
