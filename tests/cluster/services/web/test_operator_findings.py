"""The operator's page asks the settlers itself, and reports what it cannot see."""

import asyncio

import pytest

from quorumbook.cluster.runtime.service.probe import NO_CHAIN_YET
from quorumbook.cluster.services.web.api.routes.operator_findings import (
    batch_findings,
    settler_findings,
)
from quorumbook.config import Endpoint
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web_server import Act, answers, sends, web_server

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(
    ("act", "name", "words"),
    [
        (answers(200, b"ok\n"), None, ""),
        (answers(503, b"foreign_batch\n"), "SettlerAlarm", "Alarm: foreign_batch, at 1 of 1"),
        (answers(200, b"<html>another program"), "SettlerSilent", "alarms are unknown"),
        (answers(503, NO_CHAIN_YET.encode()), "SettlerSilent", "alarms are unknown"),
        (sends(b""), "SettlerSilent", "alarms are unknown"),
    ],
)
def test_settler_is_healthy_only_if_it_says_so(act: Act, name: str | None, words: str) -> None:
    with web_server(act) as settler:
        found = asyncio.run(settler_findings([Endpoint("127.0.0.1", settler.port)]))
    assert [(one.name, words in one.summary) for one in found] == ([(name, True)] if name else [])


def test_batch_that_waits_for_long_is_a_finding() -> None:
    assert batch_findings(7, 2) == []
    assert "Batch 7 has waited 12 minutes" in batch_findings(7, 12.2)[0].summary


def test_settlers_of_up_are_found_without_a_setting(venue: Venue) -> None:
    operator = Browser(venue.url)
    token = venue.terminal("web", "login")["url"].partition("#")[2]
    login = operator("POST", "/v1/operator/login", {"token": token})
    operator.cookie = login.headers["set-cookie"].partition(";")[0]
    # On a busy machine, a settler that answers late is a finding for a moment.
    wait_until(lambda: operator("GET", "/v1/operator").json["findings"] == [])
