"""One chain for all tests of the import."""

from collections.abc import Iterator

import pytest

from tests.cluster.services.balances.world import World, running_world


@pytest.fixture(scope="module")
def shared_world() -> Iterator[World]:
    with running_world() as world:
        yield world


@pytest.fixture
def world(shared_world: World) -> World:
    shared_world.reset(0)
    return shared_world
