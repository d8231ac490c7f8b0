"""Keeps what a person was shown until they sign it. The page gets only a ticket that names it."""

import secrets
import time
from collections import Counter
from collections.abc import Awaitable, Callable
from typing import Final, NamedTuple

from quorumbook.cluster.cli.desk.screens import Json, listing_json, review_json, time_json
from quorumbook.cluster.cli.desk.steps import Step
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.life.actions import Action
from quorumbook.cluster.services.markets.life.listings import preview_listing, publish_listing
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.life.reviews import Review, review, staff_window
from quorumbook.cluster.services.markets.life.signing import sign
from quorumbook.cluster.services.markets.life.waiting import find_waiting
from quorumbook.node.domain import commands
from quorumbook.node.domain.limits import Limit

_READING_SECONDS: Final = 900
_KEPT: Final = 16


class _Shown(NamedTuple):
    ends: float
    send: Callable[[Office], Awaitable[Json]]


class Signatures:
    """A ticket works once, so a second click signs nothing."""

    def __init__(self, currency: str) -> None:
        """Name amounts in `currency`."""
        self._currency = currency
        self._shown: dict[str, _Shown] = {}

    async def show_step(self, office: Office, step: Step) -> Json:
        """Plan a step, and return its review."""
        action = await step.plan(office)
        if not action.commands:
            raise RefusedError("nothing is left to do: it is so already")
        shown = await review(office, action)

        async def send(office: Office) -> Json:
            if not step.only_stops:
                await _require_unchanged(office, action, shown)
            return await _signed(office, action)

        kinds = Counter(command.kind for command in action.precautions)
        if not await office.needs_second_person():
            kinds.clear()
        at_once = {"halts": kinds[commands.MARKET_HALT], "disputes": kinds[commands.DISPUTE]}
        return {"ticket": self._keep(send), **review_json(shown), **at_once, "people": []}

    async def show_waiting(self, office: Office, action_id: str) -> Json:
        """Return the review of what somebody else has signed."""
        found = await find_waiting(office, action_id)
        shown = await review(office, found.action)

        async def send(office: Office) -> Json:
            await _require_unchanged(office, found.action, shown)
            return await _signed(office, found.action)

        at_once = {"halts": 0, "disputes": 0}
        return {"ticket": self._keep(send), **review_json(shown), **at_once, "people": found.people}

    async def show_listing(self, office: Office, file: MarketsFile) -> Json:
        """Return what listing a file would create."""
        planned = await preview_listing(office, file, currency=self._currency)
        least = (await office.queries.status()).limits[Limit.CHALLENGE_SECONDS]
        least = await staff_window(office) if office.is_staff else least
        shown = listing_json(planned, self._currency, least)

        async def send(office: Office) -> Json:
            now = await preview_listing(office, file, currency=self._currency)
            if listing_json(now, self._currency, least)["events"] != shown["events"]:
                raise RefusedError("somebody has listed some of these markets meanwhile")
            return {"events": await publish_listing(office, planned)}

        return {"ticket": self._keep(send), **shown}

    async def sign(self, office: Office, ticket: str) -> Json:
        """Send exactly what was shown with a ticket."""
        shown = self._shown.pop(ticket, None)
        if shown is None or shown.ends < time.time():
            raise RefusedError("this is signed already, or was shown too long ago: read it again")
        return await shown.send(office)

    def _keep(self, send: Callable[[Office], Awaitable[Json]]) -> str:
        if len(self._shown) >= _KEPT:
            del self._shown[next(iter(self._shown))]
        ticket = secrets.token_urlsafe(16)
        self._shown[ticket] = _Shown(time.time() + _READING_SECONDS, send)
        return ticket


async def _require_unchanged(office: Office, action: Action, shown: Review) -> None:
    """Refuse if the same commands now mean something else. Amounts move while a market trades."""
    now = await review(office, action)
    is_same = (now.effects, now.rule_texts) == (shown.effects, shown.rule_texts)
    if not is_same or {*now.differences} - {*shown.differences}:
        raise RefusedError("the event has changed while you were reading: read it again")


async def _signed(office: Office, action: Action) -> Json:
    waiting, final_at_ns = await sign(office, action)
    return {
        "missing": waiting.missing if waiting else 0,
        "expires": time_json(waiting.expiry_ns if waiting else 0),
        "final": time_json(final_at_ns),
    }
