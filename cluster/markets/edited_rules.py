"""Refuses edits of a markets file that would change the result of a market that exists.

Resolvers take a market's rule from their file, so the catalogue keeps the rule that it was listed
with.
"""

import asyncio

import orjson

from quorumbook.client import Client
from quorumbook.cluster.catalogue.tables import Kind, Subjects
from quorumbook.cluster.markets.directory import Directory
from quorumbook.cluster.markets.file import MarketsFile
from quorumbook.cluster.markets.texts import CatalogueAccess, rule_columns


async def refuse_edited_rules(
    client: Client, file: MarketsFile, catalogue: CatalogueAccess
) -> None:
    """Raise MarketsFileError if the file has another rule for a market that is not paid out."""
    if not file.series and not any(one.rule for event in file.events for one in event.markets):
        return
    directory = Directory(file)
    await directory.refresh(client.queries)
    listed = directory.listed.values()
    events = {one.event_number: one.event_record for one in listed}
    subjects = Subjects(client.cluster_id, events, {one.number: one.record for one in listed})
    entries = await asyncio.to_thread(catalogue.entries, subjects)
    for one in listed:
        stored = entries.get((Kind.MARKET.value, one.number), {}).get("resolver_rule")
        if not stored or one.plan.rule is None:
            continue
        first = orjson.loads(stored)
        for column, value in rule_columns(one.plan.rule).items():
            if first[column] != value:
                raise one.plan.place.error(
                    column,
                    f"market {one.number} was listed with {first[column] or 'none'}, and the file "
                    f"says {value or 'none'}. That could change its result: undo the edit, or "
                    "remove the market from the file and resolve it by hand",
                )
