"""A match that an earlier process has left half-listed is completed with the text that it has."""

from contextlib import closing
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.listing import Listing, describe
from quorumbook.cluster.services.markets.sports.match_listing import as_described
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from tests.cluster.services.markets.sports.test_make_up_games import FIRST, NBA
from tests.support.web.event_loop import in_event_loop


@pytest.mark.parametrize("is_old", [True, False])
@in_event_loop
async def test_rules_that_are_hashed_are_those_in_the_catalogue(
    tmp_path: Path, *, is_old: bool
) -> None:
    new, cluster_id = NBA.event(FIRST), bytes(16)
    (market,) = new.markets
    assert market.match is not None
    written = NBA.event_of(replace(market.match, has_old_wording=is_old), FIRST)
    event: Any = SimpleNamespace(number=1, name=new.name)
    record: Any = SimpleNamespace(number=1, event=1, name=market.name)
    with closing(CatalogueAccess(str(tmp_path / "history.db"))) as catalogue:
        with catalogue.writing() as transaction:
            describe(transaction, cluster_id, Listing(written, event, {market.name: record}), {})
        listed = Listed(1, 1, market, new, record, event)
        (found,) = (await as_described(NBA, cluster_id, listed, catalogue)).markets
    assert (found.name, found.texts.rules) == (market.name, written.texts.rules)
    assert (found.texts.rules != new.texts.rules) == is_old
