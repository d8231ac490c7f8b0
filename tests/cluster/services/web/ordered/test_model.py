"""Random calls of the web clients keep the manual's promises about their order."""

import asyncio

import pytest

from tests.cluster.services.web.ordered.walks import LANES, new_driver, new_stage, run_walks
from tests.support.web.public_clients.environment import needs_clients

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("ordered commands")]


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    with new_stage(tmp_path_factory.mktemp("ordered")) as found:
        yield found


@pytest.fixture(scope="module", params=["python", pytest.param("typescript", marks=needs_clients)])
def drive(request, tmp_path_factory):
    return new_driver(request.param, tmp_path_factory.mktemp(request.param))


def test_every_call_gets_through_the_rate_limit_in_its_order(stage, drive):
    seen = asyncio.run(run_walks(stage, range(LANES), drive, is_calm=True))
    assert seen["walks"] == LANES
    assert seen["accepted"]
    assert seen["cancelled_unsent"]


def test_promises_hold_under_faults(stage, drive):
    seen = asyncio.run(run_walks(stage, range(100, 100 + 3 * LANES), drive))
    assert seen["walks"] == 3 * LANES
    assert seen["killed web process"]
