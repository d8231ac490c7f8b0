"""Finds out whether the log has all markets of a markets file."""

from contextlib import closing
from functools import partial
from pathlib import Path

from quorumbook.client import Client
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.history.location import history_address
from quorumbook.client.pipelining import each
from quorumbook.cluster.operations.reconcile.steps import Unknown
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.importing import plan_import
from quorumbook.cluster.services.markets.texts import CatalogueAccess


def count_unlisted(data: Path, file: MarketsFile) -> int | Unknown:
    """Return how many markets of an accepted file are missing, or have no times yet.

    An import that was interrupted leaves such markets, and so does a restore to an earlier point.
    """

    async def count(client: Client) -> int:
        survey = partial(listing.survey, client)
        listings = await each(survey, file.events, listing.SURVEYED_AT_ONCE)
        if any(event.missing for event in listings):  # They may exist under a corrected title.
            with closing(CatalogueAccess(history_address(data))) as catalogue:
                listings = (await plan_import(client, file, catalogue)).listings
        return sum(len(event.missing) + len(event.unfinished) for event in listings)

    try:
        return read(data, count)
    except (DeploymentError, DatabaseError) as error:
        return Unknown(str(error))
