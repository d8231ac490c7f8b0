"""Answers each bid for a parlay, and each offer to cash one out.

The house keeps no file. After a start or an error, it reads its open parlays from the exchange, and
then follows its account's events. It decides one bid at a time, and sends its answers side by side.
"""

import asyncio
import time
from collections.abc import Iterable
from contextlib import closing, suppress
from typing import Final

import structlog

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.errors import LegRejectedError, NotConfirmedError
from quorumbook.client.event_types.private_events import ParlayChanged
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    Bet,
    Leg,
    ParlayRefusedError,
    Reason,
    cash_out_price,
    check_bet,
    price_of,
)
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.services.markets.maker.house.cash import CashError, move_cash, moved_cash
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.losses import RecentLosses, within_limits
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.house.publishing import OfferPublisher
from quorumbook.cluster.services.markets.maker.house.restrictions import (
    Restrictions,
    read_restrictions,
)
from quorumbook.cluster.services.markets.maker.house.status import HouseStatus
from quorumbook.cluster.services.markets.maker.leg_values import LegValue, LegValues
from quorumbook.cluster.services.markets.sports.parlay_settings import ParlaySettings
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PARLAY_OFFER_NS, DeclineReason, LegResult, ParlayState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_LOOK_SECONDS: Final = 1.0
_TERMS_NS: Final = 15 * NANOSECONDS_PER_SECOND
"""So long after its last answer from the nodes, the house counts as off."""
_NOT_NAMED: Final = "the operators have not named this wallet's subaccount as the house"
_DECLINED: Final = {
    **dict.fromkeys((Reason.STALE, Reason.PRICE_CHANGED), DeclineReason.STALE_PRICE),
    **dict.fromkeys((Reason.OFF, Reason.HOUSE_FULL), DeclineReason.UNAVAILABLE),
    **dict.fromkeys((Reason.NOT_OFFERED, Reason.WORTHLESS), DeclineReason.NOT_OFFERED),
    Reason.STARTED: DeclineReason.STARTED,
    Reason.SAME_MATCH: DeclineReason.SAME_MATCH,
}
"""All other reasons are limits."""
_OF_A_LEG: Final = {
    Code.MARKET_NOT_OPEN: Reason.STARTED,
    Code.POSITION_LIMIT_EXCEEDED: Reason.LEG_LIMIT,
    Code.ORDER_TOO_LARGE: Reason.LEG_LIMIT,
}
_NEED_HELP: Final = frozenset(Code) - {Code.UNKNOWN_ORDER, Code.INSUFFICIENT_FUNDS}
"""Orders expire or are cancelled, and a lack of cash has an alert of its own."""
_REJECTED_SECONDS: Final = 90.0
"""For so long a rejection is reported. A single one ends before the alert fires."""
_VALUES: Final = {LegResult.WON: PRICE_SCALE, LegResult.LOST: 0}
_log = structlog.get_logger()


class House:
    """Trades for a subaccount of the maker, once the operators have named it as the house."""

    def __init__(
        self,
        client: Client,
        settings: ParlaySettings,
        values: LegValues,
        database: str,
        status: HouseStatus,
    ) -> None:
        """`client` has the maker's key, and its own session, so no answer waits behind quotes."""
        self._client, self._settings, self._values, self._status = client, settings, values, status
        self._publisher = OfferPublisher(database)
        self._exposure = Exposure()
        self._recent = RecentLosses()
        self._has_started = False
        self._restrictions = Restrictions()
        self._terms: HouseTerms | None = None
        """Its `places` are those of a house without open parlays. Its `cash` is a second old."""
        self._promised: dict[int, int] = {}
        """By parlay, the cash for accepted bids that the terms may still show as free."""
        self._filled: set[int] = set()
        """Those of these parlays whose acceptance the exchange has executed."""
        self._accepted_ns = 0
        """The log's time of the last bid that it has decided to accept."""
        self._unsure_ns = 0
        """Until this time of the log, an acceptance from before an error may still be executed."""
        self._rejection, self._rejected_at = "", 0.0
        """Why the exchange has rejected the last acceptance, if somebody must help."""
        status.trouble = "starting"

    async def run(self) -> None:
        """Work until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._publisher.run(self._whole_offer))
            while True:
                try:
                    await self._serve()
                except* ClientError as errors:
                    self._note(str(errors.exceptions[0]))
                    self._unsure_ns = self._accepted_ns + PARLAY_OFFER_NS
                await asyncio.sleep(_LOOK_SECONDS)

    async def _serve(self) -> None:
        client = await self._client.open()
        house, own = await client.queries.house(), await client.queries.subaccounts()
        if house is None or house.account not in {one.account for one in own if one.owner}:
            self._terms = None
            raise ClientError(_NOT_NAMED)
        # Events come first, so none is missed. Each has the whole parlay, so none counts twice.
        with closing(await client.market_data.executions(house.account)) as events:
            parlays = await client.queries.parlays(house.account)
            # Some may have ended while no events arrived.
            missed = self._exposure.most_lost_on_others({one.parlay for one in parlays})
            self._recent.add(missed, time.time_ns())
            self._exposure.clear()
            self._filled = set(self._promised)  # The next look at the account decides.
            while parlays:
                one = parlays.pop()
                self._exposure.add(one.parlay, one.owner, _bet(one))
            await self._count_earlier_losses(house.account)
            await self._look(house.account)
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._keep_looking(house.account))
                async for event in events:
                    if isinstance(event, ParlayChanged) and event.house == house.account:
                        self._take(event, tasks)
                raise ClientError("the events of its account have ended")

    async def _count_earlier_losses(self, number: int) -> None:
        """At the start, count all cash that is lost as lost today. No file says when it was."""
        if self._has_started or not self._settings.total_loss:
            return
        _, moved = await moved_cash(self._client)
        account = await self._client.queries.account(number)
        held = account.cash_free + account.cash_locked if account else 0
        at_risk = self._exposure.payout - self._exposure.stakes
        self._recent.add(max(0, moved - held - at_risk), time.time_ns())
        self._has_started = True

    def _take(self, event: ParlayChanged, tasks: asyncio.TaskGroup) -> None:
        """Count an event, and decide on its order. Nothing here waits, so limits are exact."""
        exposure, bet, is_bid = self._exposure, _bet(event), event.state == ParlayState.BID
        if event.state == ParlayState.OPEN:
            exposure.add(event.parlay, event.owner, bet)
        elif not is_bid:
            if event.state != ParlayState.UNSOLD and event.parlay in exposure:
                self._recent.add(event.final_price * bet.lots - bet.stake, time.time_ns())
            exposure.remove(event.parlay)
            at_old_odds = price_of(one.price for one in bet.legs)
            if event.state == ParlayState.CASHED_OUT and event.final_price > at_old_odds:
                exposure.keep_legs(bet)
            return
        if not event.order_id or (is_bid and event.parlay in exposure):
            return
        now_ns = max(time.time_ns(), event.header.stamp_ns)
        offer = self._offer(filter(None, (self._values.of(one.market, now_ns) for one in bet.legs)))
        if event.header.stamp_ns <= self._unsure_ns:
            offer = Offer()
        try:
            if is_bid:
                check_bet(offer, bet, now_ns, exposure.of_owner(event.owner))
                exposure.add(event.parlay, event.owner, bet)
                self._promised[event.parlay] = bet.payout - bet.stake
                self._accepted_ns = event.header.stamp_ns
            else:
                _check_sale(offer, bet, event.order_price, now_ns)
        except ParlayRefusedError as refusal:
            tasks.create_task(self._decline(event, refusal))
        else:
            tasks.create_task(self._accept(event))

    async def _accept(self, one: ParlayChanged) -> None:
        is_bid = one.state == ParlayState.BID
        if (refusal := await self._fill(one)) is None:
            self._status.sold += is_bid
            self._status.bought_back += not is_bid
            if is_bid:
                self._filled.add(one.parlay)
            return
        if is_bid:
            self._promised.pop(one.parlay, None)
            self._exposure.remove(one.parlay)
        await self._decline(one, refusal)

    async def _fill(self, one: ParlayChanged) -> ParlayRefusedError | None:
        """Fill an order, or return why it is certainly not filled. Raises ClientError if unsure."""
        try:
            # One node has sent the event, and an acceptance names no price. Two answer this query.
            if await self._client.queries.parlay(one.parlay, one.house) != tuple(one[1:]):
                return ParlayRefusedError(Reason.PRICE_CHANGED)
        except NotConfirmedError:
            return ParlayRefusedError(Reason.OFF)
        try:
            await self._client.parlays.accept(one.parlay, one.order_id, account=one.house)
        except LegRejectedError as error:
            reason = _OF_A_LEG.get(error.code, Reason.NOT_OFFERED)
            return ParlayRefusedError(reason, one.legs[error.leg - 1].market)
        except RejectedError as error:
            _log.info("parlay_rejected", parlay=one.parlay, code=error.code.name)
            if error.code in _NEED_HELP:
                self._rejection = f"its acceptances are rejected with {error.code.name}"
                self._rejected_at = time.monotonic()
            return ParlayRefusedError(Reason.HOUSE_FULL)
        self._rejection = ""
        return None

    async def _decline(self, one: ParlayChanged, refusal: ParlayRefusedError) -> None:
        self._status.refusals[refusal.reason.value] += 1
        reason = _DECLINED.get(refusal.reason, DeclineReason.LIMIT)
        with suppress(RejectedError):  # The order has ended, or will expire.
            await self._client.parlays.decline(
                one.parlay, one.order_id, reason, refusal.market, account=one.house
            )

    def _offer(self, values: Iterable[LegValue]) -> Offer:
        if (terms := self._terms) is None:
            return Offer()
        allowed = list(map(self._restrictions.applied_to, values))
        legs = {one.market: offered_leg(one, self._settings, self._exposure) for one in allowed}
        cash = max(0, terms.cash - sum(self._promised.values()))
        places = max(0, terms.places - len(self._exposure))
        offer = Offer(terms._replace(cash=cash, places=places), legs)
        lost, event_of = self._recent.largest(time.time_ns()), self._values.event_of
        beside = {value.market: [markets[0] for markets in value.beside] for value in allowed}
        return within_limits(offer, self._settings, self._exposure.losses, lost, event_of, beside)

    def _whole_offer(self) -> Offer:
        values = self._values.all(time.time_ns())
        self._exposure.forget_legs_outside({one.market for one in values})
        offer = self._offer(values)
        self._status.legs = sum(one.expires_ns > 0 for one in offer.legs.values())
        return offer

    async def _keep_looking(self, number: int) -> None:
        while True:
            await asyncio.sleep(_LOOK_SECONDS)
            with watched_step("a round of the house"):
                await self._look(number)

    async def _look(self, number: int) -> None:
        """Move cash if the settings ask for that, and renew the terms and the status."""
        client, settings = await self._client.open(), self._settings  # It may have been evicted.
        trouble = ""
        try:
            await move_cash(client, number, settings.cash)
        except CashError as error:
            trouble = str(error)
        house, paid_for = await client.queries.house(), set(self._filled)
        account = await client.queries.account(number)
        if house is None or account is None or house.account != number:
            raise ClientError(_NOT_NAMED)
        self._restrictions = await read_restrictions(client.queries)
        if settings.open_parlays and not house.most_open:
            trouble = "the operators' vote allows no new parlays"
        if time.monotonic() < self._rejected_at + _REJECTED_SECONDS:
            trouble = trouble or self._rejection
        self._note(trouble or self._publisher.trouble)
        places = min(house.most_open, settings.open_parlays) if settings.cash else 0
        status, exposure = self._status, self._exposure
        at_risk = exposure.payout - exposure.stakes
        self._filled -= paid_for
        self._promised = {one: cash for one, cash in self._promised.items() if one not in paid_for}
        self._terms = HouseTerms(
            account=number,
            bet_payout=settings.bet_payout,
            owner_payout=settings.owner_payout,
            owner_parlays=settings.owner_parlays,
            cash=account.cash_free,
            places=places,
            expires_ns=time.time_ns() + _TERMS_NS,
            reserved_room=settings.leg_payout // 2,
            reserved_cash=(account.cash_free - sum(self._promised.values()) + at_risk) // 2,
        )
        status.parlays, status.cash_free = len(exposure), account.cash_free
        status.payout, status.at_risk = exposure.payout, at_risk
        status.largest_leg = exposure.largest_leg()
        status.used = places and max(1 - account.cash_free / settings.cash, len(exposure) / places)
        status.possible_loss = exposure.losses.total(self._values.event_of)
        if places and settings.total_loss:
            loss = status.possible_loss + self._recent.largest(time.time_ns())
            status.used = max(status.used, loss / settings.total_loss)

    def _note(self, trouble: str) -> None:
        if trouble and trouble != self._status.trouble:
            _log.warning("house_needs_help", reason=trouble)
        self._status.trouble = trouble


def _bet(parlay: ParlayRecord | ParlayChanged) -> Bet:
    legs = (
        Leg(
            one.market, one.is_yes, _VALUES.get(one.result, one.price), one.result != LegResult.OPEN
        )
        for one in parlay.legs
    )
    return Bet(tuple(legs), parlay.price, parlay.lots)


def _check_sale(offer: Offer, bet: Bet, price: int, now_ns: int) -> None:
    if price > cash_out_price(offer, bet.legs, now_ns):
        raise ParlayRefusedError(Reason.PRICE_CHANGED)
