"""Creates the event and the markets of one match, or completes those of an interrupted run."""

import asyncio
import time
from collections.abc import Callable
from dataclasses import replace
from typing import Final

import structlog

from quorumbook.client import Client
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects
from quorumbook.cluster.runtime.catalogue.team_names import names_digest
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets import listing as steps
from quorumbook.cluster.services.markets.changed_markets import (
    ChangedMarketError,
    verify_delay,
    verify_terms,
)
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.importing import check_terms
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import EventPlan
from quorumbook.cluster.services.markets.resolvers.reading import ContradictionError, NotYetError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.false_matches import (
    ForeignMarketError,
    verify_listing,
)
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.left_out import LeftOut
from quorumbook.cluster.services.markets.sports.payouts import is_without_result
from quorumbook.cluster.services.markets.sports.second_provider import SecondProvider
from quorumbook.cluster.services.markets.sports.stale_answers import BelievedFixtures
from quorumbook.cluster.services.markets.sports.table import LISTINGS_MAX, Matches
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.terms import MarketState

SETTLED: Final = (MarketState.RESOLVED, MarketState.VOIDED)
CLOSED_EARLY: Final = "it is still to be played, but its markets were closed"
_log = structlog.get_logger()


class MatchLister:
    """Lists the matches that the scheduler of one table has chosen."""

    def __init__(
        self,
        table: Matches,
        sources: Sources,
        answers: BelievedFixtures,
        left_out: LeftOut,
        describe: Callable[[Listing], None],
    ) -> None:
        """`describe` writes the texts of new markets; it blocks, and raises DatabaseError."""
        self._table = table
        self._second = SecondProvider(sources, table) if table.provider.second else None
        self._answers = answers
        self._left_out = left_out
        self._describe = describe
        self.created = 0
        """The number of markets that it has created."""

    async def list_match(self, client: Client, fixture: Fixture) -> None:
        """Create the markets of a match. They open once they have their titles."""
        if (plan := await self._plan(client, fixture)) is None:
            self._left_out.say(fixture, CLOSED_EARLY, alerts=True)
            return
        try:
            if self._second:
                await self._second.verify_listed(fixture)
        except ContradictionError as error:
            self._left_out.say(fixture, str(error), alerts=True)
            return
        self._left_out.listed(fixture.id)
        await self.sell(client, plan)
        _log.info("match_listed", name=plan.name, title=plan.title)
        if self._table.has_odds and not fixture.chances:
            _log.warning("match_without_odds", name=plan.name, effect="the maker stays out")

    async def sell(self, client: Client, plan: EventPlan) -> None:
        """Create what a plan lacks, check it, and open it. Raises DeploymentError."""
        listing = await steps.survey(client, plan)
        if missing := listing.missing:
            await check_terms(client, missing, await client.queries.status())
            await steps.create(client, listing)
            self.created += len(missing)
        await _require_unchanged(client, listing)
        await asyncio.to_thread(self._describe, listing)
        await steps.finish(client, listing)

    async def _plan(self, client: Client, fixture: Fixture) -> EventPlan | None:
        """Return the event to create or complete; None if the match must not be listed again."""
        for listing in range(1, LISTINGS_MAX + 1):
            plan = self._table.event(fixture, listing)
            event = await client.queries.event_by_key(steps.event_key(plan))
            records = await client.queries.markets(event.number) if event else []
            if event is None or not records:
                return plan
            if any(one.state not in {MarketState.CLOSED, *SETTLED} for one in records):
                terms = await client.queries.market_terms(records[0].number)
                return self._begun(fixture, event.name, records[0].name, terms and terms.rules_hash)
            believed = self._answers.believed.get(fixture.id)
            if believed is None or believed.status is not Status.UPCOMING:
                raise NotYetError  # This answer may be from before the cancellation.
            # What an operator has voided stays so, and a match that has a winner was played.
            paid = (one.state == MarketState.RESOLVED and one.price for one in records)
            if not all(map(is_without_result, paid)):
                break
        return None

    def _begun(self, fixture: Fixture, event: str, market: str, sold: bytes | None) -> EventPlan:
        """Return the plan of an event that has markets, if an earlier process may have made it."""
        named = self._table.event_named(event, market)
        match = named.markets[0].match if named else None
        earliest_ns = time.time_ns() + self._table.wait_ns // 2
        latest_ns = time.time_ns() + self._table.ahead_ns + self._table.wait_ns
        if (
            match is None
            or not fixture.has_teams(match.teams)
            or not earliest_ns <= match.deadline_ns <= latest_ns
        ):
            raise DeploymentError(
                "it has a market with another name, other teams or another deadline"
            )
        names = {one.digest: one.name for one in fixture.teams}
        if match.names_digest not in {"", names_digest(*(names[one] for one in match.teams))}:
            raise DeploymentError("it has a market in which a team has another name")
        old = self._table.event_of(replace(match, has_old_wording=True), fixture)
        return old if sold == rules_hash(old.texts.rules) else self._table.event_of(match, fixture)


async def as_described(
    table: Matches, cluster_id: bytes, listed: Listed, catalogue: CatalogueAccess
) -> EventPlan:
    """Return the plan with the wording that the catalogue has. Raises DatabaseError.

    Release 0.7.0 may have written the texts, and stopped before it gave the market their hash.
    """
    assert listed.plan.match is not None
    old = table.event_of(replace(listed.plan.match, has_old_wording=True))
    events, markets = {listed.event_number: listed.event_record}, {listed.number: listed.record}
    entries = await asyncio.to_thread(catalogue.entries, Subjects(cluster_id, events, markets))
    entry = entries.get((Kind.MARKET.value, listed.number))
    return old if entry and entry["rules"] == old.texts.rules else listed.event


async def _require_unchanged(client: Client, one: Listing) -> None:
    """Raise DeploymentError unless the markets are as planned: somebody else may have made them."""
    assert one.event is not None
    for plan in one.plan.markets:
        record = one.markets[plan.name]
        listed = Listed(record.number, record.event, plan, one.plan, record, one.event)
        try:
            await _verify_market(client, listed, is_finished=plan.name not in one.unfinished)
        except (ForeignMarketError, ChangedMarketError) as error:
            raise DeploymentError(f"market {record.number} is not used: {error}") from error


async def _verify_market(client: Client, listed: Listed, *, is_finished: bool) -> None:
    record, plan = listed.record, listed.plan
    await verify_listing(client, listed)
    await verify_terms(client, record, plan, is_finished=is_finished)
    if not is_finished:
        return
    await verify_delay(client, record, plan)
    terms = await client.queries.market_terms(record.number)
    if terms is not None and terms.rules_hash != rules_hash(plan.texts.rules):
        raise ChangedMarketError("it has other rules")
    times = await client.queries.market_times(record.number)
    if not (times and 0 < times.closes_at_ns <= plan.closes_ns):
        raise ChangedMarketError("it does not close by its deadline")
