"""Databases for the tests of the history: SQLite, and PostgreSQL where it is installed."""

from collections.abc import Iterator
from itertools import count
from pathlib import Path

import pytest

from tests.support.history.postgresql_server import PostgresqlServer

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


@pytest.fixture(params=["sqlite", "postgresql"])
def address(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """Return the address of an empty database of each kind."""
    return _address(request, tmp_path)


@pytest.fixture(scope="module", params=["sqlite", "postgresql"])
def shared_address(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return the address of a database of each kind, shared by all tests of a module."""
    return _address(request, tmp_path_factory.mktemp("shared"))


def _address(request: pytest.FixtureRequest, folder: Path) -> str:
    if request.param == "sqlite":
        return str(folder / "history.db")
    server = request.getfixturevalue("postgresql")
    assert isinstance(server, PostgresqlServer)
    return server.create_database(f"history_{next(_numbers)}")
