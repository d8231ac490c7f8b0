"""The fixture `exchange`, and a runner for the async tests that use a test exchange."""

from collections.abc import Iterator
from inspect import iscoroutinefunction, signature, unwrap

import pytest

from quorumbook.cluster.testing.exchange import Exchange


@pytest.fixture
def exchange() -> Iterator[Exchange]:
    """Yield a new test exchange."""
    with Exchange() as running:
        yield running


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    """Run an async test in the loop of its exchange, which any of its fixtures may have made."""
    test, fixtures = pyfuncitem.obj, pyfuncitem.funcargs
    if pyfuncitem.get_closest_marker("asyncio"):  # pytest-asyncio would run it in a real loop.
        test = unwrap(test, stop=iscoroutinefunction)
    running = next((value for value in fixtures.values() if isinstance(value, Exchange)), None)
    if running is None or not iscoroutinefunction(test):
        return None
    named = signature(test).parameters
    running.run(test(**{name: value for name, value in fixtures.items() if name in named}))
    return True
