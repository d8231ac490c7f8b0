"""With real money, no request of a moderator is stored or executed."""

import asyncio
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client import Client
from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    FOUNDER,
    add_request,
    waiting_requests,
)
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.play.granter import Granter, GranterStatus
from tests.cluster.services.play.moderation.test_questions import statuses_of_all_operations
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration


def test_not_even_the_operator_may_moderate(venue: Venue) -> None:
    operator, token = Browser(venue.url), venue.terminal("web", "login")["url"].partition("#")[2]
    login = operator("POST", "/v1/operator/login", {"token": token})
    operator.cookie = login.headers["set-cookie"].partition(";")[0]
    operator.token = login.json["csrf_token"]

    assert statuses_of_all_operations(operator) == {404}


def test_granter_ends_before_it_executes_a_request(venue: Venue, tmp_path: Path) -> None:
    async def run(store: Store) -> None:
        async with Client.local(venue.terminal.data) as operator:
            await Granter(operator, store, GranterStatus()).run()

    with closing(Store(open_database(tmp_path / "web.db"))) as store:
        store.migrate()
        with store.database.transaction() as one:
            request = add_request(one, FOUNDER, "ask", "", {"body": {"title": "For real?"}})
        with pytest.raises(DeploymentError, match="no play money"):
            asyncio.run(run(store))

        assert asyncio.run(store.read(waiting_requests)) == [request]
