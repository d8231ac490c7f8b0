"""Tells the markets that the scheduler has listed for a match from those that only look like it.

Whoever has a creator's key can give a market any name. The exchange creates only one event for each
key, so a match has at most one that is unpaid, and each market's key has a digest of its rule.
The catalogue, which that key cannot write, shows that the scheduler has seen the match come.
"""

import asyncio
from dataclasses import replace

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number, rules_hash
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.listing import event_key, market_key
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.config.json_text import decode_json


class ForeignMarketError(Exception):
    """Somebody else than the scheduler may have listed a market; the message says what shows it."""


async def verify_listing(client: Client, listed: Listed) -> None:
    """Raise ForeignMarketError if the log shows a market to be false, or ClientError."""
    queries, plan = client.queries, listed.event
    event = await queries.event_by_key(event_key(plan))
    if event is None or event.number != listed.event_number or event.name != plan.name:
        raise ForeignMarketError("its event is not the one with the match's key")
    if bool(event.exclusive) != plan.exclusive:
        raise ForeignMarketError("its event is of the wrong kind")
    terms = await queries.market_terms(listed.number)
    if terms is None or terms.key != key_number(market_key(plan, listed.plan)):
        raise ForeignMarketError(
            "it was listed with another `winner`, other scores or another `wait`"
        )
    if (match := listed.plan.match) and match.listing > 1:
        name = replace(match, listing=match.listing - 1).winner_event_name
        earlier = await queries.event_by_key(event_key(replace(plan, name=name)))
        if earlier is None or not 0 < earlier.markets == earlier.settled:
            raise ForeignMarketError("the match's earlier markets are not paid out")
    if plan.exclusive:
        names = [one.name for one in await queries.markets(event.number)]
        planned = [one.name for one in plan.markets]
        # Until it opens, the scheduler may still be creating the others.
        if names != (planned if event.started else planned[: len(names)]):
            raise ForeignMarketError("its event has other markets")


async def has_planned_rules(client: Client, listed: Listed) -> bool:
    """Return whether a market was sold with the rules that its file gives now."""
    terms = await client.queries.market_terms(listed.number)
    return terms is not None and terms.rules_hash == rules_hash(listed.plan.texts.rules)


async def listed_rules(
    cluster_id: bytes, listed: list[Listed], catalogue: CatalogueAccess
) -> dict[int, str]:
    """Return the rule of each market that the scheduler has described. Raises DatabaseError."""
    events = {one.event_number: one.event_record for one in listed}
    subjects = Subjects(cluster_id, events, {one.number: one.record for one in listed})
    entries = await asyncio.to_thread(catalogue.entries, subjects) if listed else {}
    rules = {
        number: decode_json(entry["resolver_rule"] or "{}").get("match")
        for (kind, number), entry in entries.items()
        if kind == Kind.MARKET.value
    }
    return {number: rule for number, rule in rules.items() if rule}
