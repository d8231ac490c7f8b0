"""Refuses edits of a markets file that would change the result of a market that exists.

Resolvers take a market's rule from their file. The catalogue keeps the rule that it was listed
with, and for a market with safeguards the log has a digest of it.
"""

import asyncio
from collections.abc import Collection
from dataclasses import replace
from functools import partial
from typing import Final

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number
from quorumbook.client.pipelining import each
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import MarketsFileError, Place, Rule
from quorumbook.cluster.services.markets.safeguards import (
    is_sold_with,
    key_with_rule,
    rule_columns,
    safeguarded,
)
from quorumbook.cluster.services.markets.secret_addresses import comparable
from quorumbook.cluster.services.markets.sports.false_matches import listed_rules
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.config.json_text import decode_json

_ADVICE: Final = (
    "That could change its result: undo the edit, or remove the market from the file and resolve "
    "it by hand. A source that is broken takes its new keys in `repair`"
)


async def refuse_edited_rules(
    client: Client, file: MarketsFile, catalogue: CatalogueAccess | None
) -> list[Listed]:
    """Return the file's markets that have a rule and are not paid out.

    Raises MarketsFileError if the file has another rule for one of them, and DatabaseError.
    """
    rows = (one.rule for event in file.events for one in event.markets)
    if not file.templates and not any(rows):
        return []
    directory = Directory(file)
    await directory.refresh(client.queries)
    listed = [one for one in directory.listed.values() if one.plan.rule]
    unedited: list[Place] = []
    if catalogue is not None:
        unedited = await check_catalogue(client, listed, catalogue)
        matches = [one for one in directory.listed.values() if one.plan.match]
        await _check_matches(client, matches, catalogue)
    # Where the catalogue agrees with the file, a market that differs is false, and stops no other.
    unchecked = (one for one in listed if one.plan.place not in unedited)
    await each(partial(sold_rule, client), unchecked)
    return listed


async def _check_matches(client: Client, listed: list[Listed], catalogue: CatalogueAccess) -> None:
    rules = await listed_rules(client.cluster_id, listed, catalogue)
    for one in listed:
        match = one.plan.match
        if match is not None and (sold := rules.get(one.number, match.rule)) != match.rule:
            raise one.plan.place.error(
                "source",
                f"market {one.number} was listed with {sold}, and the file says {match.rule}. That "
                "could change its result: undo the edit until its markets are paid out",
            )


async def sold_rule(client: Client, listed: Listed) -> Rule:
    """Return the file's rule with the terms that the market was sold with.

    Raises MarketsFileError if the log has another rule.
    """
    rule, key = await _rule_and_key(client, listed)
    names = listed.event_record.name, listed.record.name
    if rule.has_safeguards and key != key_number(key_with_rule(*names, rule)):
        place = listed.plan.place
        raise MarketsFileError(
            f"{place.file}, line {place.line}: market {listed.number} was listed with another "
            f"source, above, ties, starts or closes. {_ADVICE}"
        )
    return rule


async def check_catalogue(
    client: Client, listed: Collection[Listed], catalogue: CatalogueAccess
) -> list[Place]:
    """Return the series whose rule the catalogue has too.

    Raises MarketsFileError if it has another rule for a market, and DatabaseError.
    """
    events = {one.event_number: one.event_record for one in listed}
    subjects = Subjects(client.cluster_id, events, {one.number: one.record for one in listed})
    entries = await asyncio.to_thread(catalogue.entries, subjects)
    agreeing = []
    for one in listed:
        stored = entries.get((Kind.MARKET.value, one.number), {}).get("resolver_rule")
        if not stored:
            continue
        first = decode_json(stored)
        first["source"] = comparable(first["source"])  # An earlier version has kept its secrets.
        rule, _ = await _rule_and_key(client, one)
        for column, value in rule_columns(rule).items():
            if first[column] != value:
                raise one.plan.place.error(
                    column,
                    f"market {one.number} was listed with {first[column] or 'none'}, and the file "
                    f"says {value or 'none'}. {_ADVICE}",
                )
        if one.event.period and one.plan.place not in agreeing:
            agreeing.append(one.plan.place)
    return agreeing


async def _rule_and_key(client: Client, listed: Listed) -> tuple[Rule, int]:
    rule, event = listed.plan.rule, listed.event_record
    assert rule is not None
    terms = await client.queries.market_terms(listed.number)
    key = terms.key if terms else 0
    if is_sold_with(key, event.name, listed.record.name):
        rule = safeguarded(rule, is_exclusive=bool(event.exclusive))
    elif rule.earlier_end_ns:
        rule = replace(rule, end_ns=rule.earlier_end_ns)
    return rule, key
