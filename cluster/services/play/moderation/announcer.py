"""Posts new questions, proposals, results and cancellations to the webhook.

It compares the exchange with what it has posted. So it also posts what the command line or a
markets file has done, and after an outage only the newest state. Series are left out.
"""

import asyncio
import time
from collections.abc import AsyncGenerator
from contextlib import aclosing
from functools import partial
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import Client
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    last_requests,
    requests_about,
    requests_after,
)
from quorumbook.cluster.runtime.catalogue.questions import subject_of
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.catalogue.webhook import Webhook, note_posted, read_webhook
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.venue.results import proposed_price
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.cluster.services.play.moderation.chat import post
from quorumbook.cluster.services.play.moderation.question import Question, read_question
from quorumbook.cluster.services.play.moderation.sole_work import SoleWork
from quorumbook.node.domain.terms import MarketState

_LOOK_SECONDS: Final = 3.0
_PAUSE_SECONDS: Final = 1.0
"""Slack takes one message a second."""
_AT_ONCE: Final = 100


class Posted(msgspec.Struct):
    """How far the announcer is."""

    newest_event: int
    cancelled_ns: int
    """Of the last request to cancel that was posted."""
    events: dict[int, dict[int, str]]
    """Of each unsettled event, the last news by market. 0 stands for its opening."""
    has_greeted: bool = False


class Message(NamedTuple):
    """A text, and the event to which it links, if any."""

    text: str
    event: int = 0


class Announcer:
    """A crash just after a message can repeat that message."""

    def __init__(self, client: Client, store: Store) -> None:
        """Read the exchange with `client`."""
        self._client = client
        self._store = store
        self._work = SoleWork("webhook", store, read_webhook)
        self._trouble = ""
        self._again_at = 0.0

    def trouble(self) -> str:
        """Return why messages wait; "" if none does."""
        return self._trouble or self._work.failure

    async def run(self) -> None:
        """Post until cancelled."""
        await self._work.run(self._follow)

    async def _follow(self) -> None:
        while webhook := await self._store.read(read_webhook):
            if not webhook.trouble or time.monotonic() >= self._again_at:
                await self._post_news(webhook)
            self._work.failure = ""
            await asyncio.sleep(_LOOK_SECONDS)
        self._trouble = ""

    async def _post_news(self, webhook: Webhook) -> None:
        saved = webhook.posted
        posted = msgspec.json.decode(saved, type=Posted) if saved else await self._present()
        trouble, waiting = webhook.trouble, ""
        async with aclosing(self._messages(posted)) as messages:
            async for text, event in messages:
                webhook = await self._save(webhook, posted, trouble)
                await asyncio.sleep(self._again_at - time.monotonic() if saved else 0)
                if await self._store.read(read_webhook) != webhook:
                    return
                link = f"{webhook.site}/events/{event}" if event else webhook.site
                reason, again_s = await post(webhook.url, text, link)
                trouble = reason and f"the webhook at {webhook.host} {reason}"
                self._again_at = time.monotonic() + (again_s or _PAUSE_SECONDS)
                if again_s:
                    waiting = trouble
                    break
        self._trouble = waiting
        await self._save(webhook, posted, trouble)

    async def _save(self, before: Webhook, posted: Posted, trouble: str) -> Webhook:
        after = before._replace(posted=msgspec.json.encode(posted).decode(), trouble=trouble)
        if after != before:
            await self._store.write(partial(note_posted, webhook=after))
        return after

    async def _present(self) -> Posted:
        """Return a state in which all that has happened so far counts as posted."""
        newest = (await self._client.queries.treasury()).events
        events = await self._client.queries.events(archived=False)
        last = await self._store.read(partial(last_requests, limit=1))
        known: dict[int, dict[int, str]] = {one.number: {} for one in events}
        posted = Posted(newest, last[0].asked_ns if last else 0, known)
        async for _ in self._of_events(posted):
            pass
        return posted

    async def _messages(self, posted: Posted) -> AsyncGenerator[Message]:
        """Yield what is new. `posted` counts a message when the next one is asked for."""
        if not posted.has_greeted:
            yield Message("New questions and results will appear here.")
            posted.has_greeted = True
        async for message in self._of_events(posted):
            yield message
        after_ns = posted.cancelled_ns
        for one in await self._store.read(
            lambda t: requests_after(t, "cancel", after_ns, _AT_ONCE)
        ):
            if title := one.progress.get("title"):
                yield Message(f"Cancelled, with a refund: {title}", one.arguments["event"])
            elif one.state == "waiting":
                return
            posted.cancelled_ns = one.asked_ns

    async def _of_events(self, posted: Posted) -> AsyncGenerator[Message]:
        queries = self._client.queries
        newest = (await queries.treasury()).events
        for number in range(posted.newest_event + 1, newest + 1):
            posted.events.setdefault(number, {})
        posted.newest_event = newest
        markets = await queries.markets(archived=False)
        unchanged = {one.event for one in markets}
        unchanged -= {one.event for one in markets if one.state != MarketState.OPEN}
        for number, last in list(posted.events.items()):
            if number in unchanged and last.keys() == {0}:
                continue
            event = await queries.event(number)
            if event is None or is_period(event.name):
                del posted.events[number]
                continue
            question = await read_question(self._client, self._store, event)
            if 0 not in last and any(one.state == MarketState.OPEN for one in question.markets):
                if not event.name.endswith(LINES_SUFFIX):  # Its match has been announced.
                    yield Message(f"New question: {question.title}", number)
                last[0] = "open"
            for part in question.parts() if question.markets else ():
                news, market = await self._result(part), part.markets[0].number
                if news and news != last.get(market):
                    yield Message(f"{news} \u2014 {part.title}", number)
                    last[market] = news
            if question.markets and not question.unsettled:
                del posted.events[number]

    async def _result(self, part: Question) -> str:
        """Return what is proposed or paid; "" if nothing is, or if the question is cancelled."""
        if any(market.state == MarketState.OPEN for market in part.markets):
            return ""
        prices = {one.number: one.price for one in part.markets if one.state in RESOLVED}
        for one in part.unsettled:
            price = proposed_price(await self._client.queries.resolution(one.number))
            prices |= {} if price is None else {one.number: price}
        subject, answer = subject_of(part.event, part.markets[0].number), part.answer(prices)
        cancels = await self._store.read(partial(requests_about, subject=subject, action="cancel"))
        if not answer or any(
            one.state != "failed" and one.arguments["name"] == part.event.name for one in cancels
        ):
            return ""
        return f"{'Proposed result' if part.unsettled else 'Result'}: {answer}"
