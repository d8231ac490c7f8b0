"""Model of the archive: markets that are paid out leave the exchange a minute later."""

from collections.abc import Callable, Iterable
from functools import partial

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PauseScope
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.lifecycle import Due
from tests.support.reference_model.outcomes import pool_of
from tests.support.reference_model.records import SETTLED, ModelEvent, ModelMarket
from tests.support.reference_model.resolutions import ModelResolutions

MINUTE_NS = 60 * SECOND_NS


class ModelArchive(ModelResolutions):
    """Moves markets and events out of `markets` and `events`."""

    def __init__(self, limits: Iterable[int], shard: int = 0) -> None:
        """Start with an empty archive."""
        super().__init__(limits, shard)
        self.all_markets: dict[int, ModelMarket] = {}
        self.all_events: dict[int, ModelEvent] = {}
        self.archives_at_ns: dict[int, int] = {}
        self.searches_at_ns = 0
        self.waits_for_batch: Callable[[int], bool] = lambda _: False

    def _note_paid(self, market: ModelMarket) -> None:
        pool = pool_of(market)
        if all(one.state in SETTLED for one in pool):
            self.archives_at_ns[pool[0].number] = self.now_ns + MINUTE_NS

    def _search(self) -> None:
        self.searches_at_ns = 0
        for market in self.markets.values():
            if pool_of(market)[0].number not in self.archives_at_ns:
                self._note_paid(market)

    def _due(self) -> list[Due]:
        pools = [
            (due_ns, 14, number, partial(self._archive, number))
            for number, due_ns in self.archives_at_ns.items()
        ]
        return [*super()._due(), *pools, (self.searches_at_ns, 15, 0, self._search)]

    def _archive(self, number: int) -> None:
        del self.archives_at_ns[number]
        if self.waits_for_batch(number):
            return
        event = self.markets[number].event
        for market in list(pool_of(self.markets[number])):
            del self.markets[market.number]
            event.markets = [one for one in event.markets if one is not market]
            event.has_archived = True
        is_paused = self.pauses.get((PauseScope.EVENT, event.number), 0)
        if not event.markets and (event.exclusive or not is_paused):
            del self.events[event.number]

    def _code_if_archived(self, command: c.Command, code: Code) -> Code:
        """Return the reply to a command whose market or event was not found."""
        subject = getattr(command, "subject", 0)
        if code == Code.UNKNOWN_EVENT and getattr(command, "event", subject) in self.all_events:
            return Code.OK if isinstance(command, c.CancelAll) else Code.EVENT_SETTLED
        named = [leg.market for leg in command.legs] if isinstance(command, o.Quote) else []
        missing = [one for one in named if one not in self.markets]
        market = missing[0] if missing else getattr(command, "market", subject)
        if code != Code.UNKNOWN_MARKET or market not in self.all_markets:
            return code
        codes: dict[type, Code] = {
            c.CancelAll: Code.OK,
            c.Redeem: Code.NOTHING_TO_REDEEM,
            life.Dispute: Code.RESOLUTION_NOT_PROPOSED,
            **dict.fromkeys((c.Place, c.PlaceWithTerms, c.Split, o.Quote), Code.MARKET_NOT_OPEN),
        }
        return codes.get(type(command), Code.MARKET_STATE_INVALID)
