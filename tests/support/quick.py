"""The pytest option `--quick`: only tests that need no process, socket or chain."""

import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import pytest

_MARKERS: Final = ("integration", "slow", "soak")
_seen: set[str] = set()


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option."""
    parser.addoption("--quick", action="store_true", help=__doc__)


def pytest_configure(config: pytest.Config) -> None:
    """Deselect the marked tests, and record what the others start or open."""
    if config.getoption("quick"):
        config.option.markexpr = " and ".join(f"not {name}" for name in _MARKERS)
        _record_calls(subprocess.Popen, "__init__")
        _record_calls(socket.socket, "bind")
        _record_calls(socket.socket, "connect")


def _record_calls(owner: type, name: str) -> None:
    method = getattr(owner, name)

    def recording(*arguments: Any, **options: Any) -> Any:
        _seen.add(f"{owner.__name__}.{name}")
        return method(*arguments, **options)

    setattr(owner, name, recording)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a file that is marked as a whole: its imports alone can take seconds."""
    if config.getoption("quick") and collection_path.match("test_*.py"):
        text = collection_path.read_text("utf-8")
        if any(f"\npytestmark = pytest.mark.{name}\n" in text for name in _MARKERS):
            return True
    return None


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup() -> Iterator[None]:
    """Attribute the processes and sockets of fixtures to the test that uses them."""
    _seen.clear()
    yield


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call() -> Iterator[None]:
    """Fail a test that lacks its marker, so that the quick tests stay quick."""
    yield
    if _seen:
        pytest.fail(f"it calls {', '.join(sorted(_seen))}: add @pytest.mark.integration")
