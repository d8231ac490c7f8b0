"""Databases for the tests of the history: SQLite, and PostgreSQL and Citus where they are."""

from collections.abc import Iterator
from itertools import count
from pathlib import Path

import pytest

from tests.support.history.citus import distributed_history
from tests.support.history.postgresql_server import PostgresqlServer

_KINDS = ("sqlite", "postgresql", "citus")
_numbers = count(1)


@pytest.fixture(scope="session")
def postgresql() -> Iterator[PostgresqlServer]:
    """Return a running server."""
    server = PostgresqlServer()
    try:
        server.start()
        yield server
    finally:
        server.remove()


@pytest.fixture(params=_KINDS)
def address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """Return the address of a database of each kind, without events."""
    yield from _address(request, tmp_path)


@pytest.fixture(params=_KINDS[:2])
def empty_address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """Return the address of a database without tables. On Citus, they would exist already."""
    yield from _address(request, tmp_path)


@pytest.fixture(scope="module", params=_KINDS)
def shared_address(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[str]:
    """Return the address of a database of each kind, shared by all tests of a module."""
    yield from _address(request, tmp_path_factory.mktemp("shared"))


def _address(request: pytest.FixtureRequest, folder: Path) -> Iterator[str]:
    if request.param == "sqlite":
        yield str(folder / "history.db")
    elif request.param == "citus":
        with distributed_history() as distributed:
            yield distributed
    else:
        server = request.getfixturevalue("postgresql")
        assert isinstance(server, PostgresqlServer)
        yield server.create_database(f"history_{next(_numbers)}")
