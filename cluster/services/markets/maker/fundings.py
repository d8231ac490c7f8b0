"""Follows what the log says about the maker: where it is funded, and where it must stay out."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.client.record_types.staff_records import FundingRecord, MakerRecord
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.maker.log_terms import first_teams
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan, Terms
from quorumbook.node.domain.terms import MarketState

_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)


class Fundings:
    """Every maker obeys the pauses. Only the one that the operators have named takes the terms."""

    def __init__(self, wallet: bytes = b"") -> None:
        """Start empty; `refresh` reads."""
        self.listed: Final[dict[int, Listed]] = {}
        self.paused: frozenset[int] = frozenset()
        self.first_teams: Final[dict[int, list[int]]] = {}
        """By event, for the tournaments whose other teams get their terms when they are added."""
        self._wallet = wallet
        self._seen: MakerRecord | None = None
        self._terms: dict[int, dict[int, Terms]] = {}
        """By event and market."""

    async def refresh(self, queries: Queries) -> None:
        """Read what has changed. If nothing has, that is one query. Raises ClientError."""
        maker = await queries.maker()
        if maker == self._seen:
            return
        records = await queries.fundings()
        self.paused = frozenset(record.market for record in records if record.paused_by)
        terms = _by_event(records) if maker.address == self._wallet else {}
        for number in [
            key for key, listed in self.listed.items() if listed.event_number not in terms
        ]:
            del self.listed[number]
        for number in self.first_teams.keys() - terms.keys():
            del self.first_teams[number]
        for number, of_markets in terms.items():
            if of_markets != self._terms.get(number) and (event := await queries.event(number)):
                markets = await queries.markets(number)
                prices = {market: own.price or 0 for market, own in of_markets.items()}
                teams = first_teams(prices) if event.exclusive else []
                has_places = bool(teams) and max(one.number for one in markets) > max(teams)
                self.first_teams[number] = teams if has_places else []
                unfunded = [market for market in markets if market.number not in of_markets]
                # Exclusive outcomes share a curve, so it waits for all of them.
                if has_places or not event.exclusive or all(one.state in _OVER for one in unfunded):
                    self.listed.update(_listed(event, markets, of_markets))
        self._terms, self._seen = terms, maker

    def has(self, listed: Listed) -> bool:
        """Return whether a market's terms come from the log, and not from a file."""
        return listed.plan.name == str(listed.number) and not listed.plan.title

    def forget(self, number: int) -> None:
        """Drop a market that will never trade again."""
        self.listed.pop(number, None)


def _by_event(records: list[FundingRecord]) -> dict[int, dict[int, Terms]]:
    terms: dict[int, dict[int, Terms]] = defaultdict(dict)
    for record in records:
        if record.price:
            terms[record.event][record.market] = Terms(
                price=record.price, liquidity=record.liquidity
            )
    return dict(terms)


def _listed(
    event: EventRecord, markets: list[MarketRecord], terms: Mapping[int, Terms]
) -> dict[int, Listed]:
    """Return the funded markets."""
    funded = [market for market in markets if market.number in terms]
    # The name of a placeholder changes, so the number tells the plans apart.
    plans = tuple(MarketPlan(str(market.number), "", terms[market.number]) for market in funded)
    plan = EventPlan(event.name, "", bool(event.exclusive), plans)
    return {
        market.number: Listed(market.number, event.number, own, plan, market, event)
        for market, own in zip(funded, plans, strict=True)
    }
