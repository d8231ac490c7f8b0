"""A program waits for its address, and says whether it is ready."""

import asyncio
import json
import logging
import socket
from collections.abc import Iterator

import pytest
import structlog
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service import running
from quorumbook.cluster.runtime.service.logs import log_to_output
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, ask_health
from quorumbook.config import Endpoint
from quorumbook.node.passing_errors import WAIT_VARIABLE

pytestmark = pytest.mark.integration


class Failing:
    """Figures of a program that is never ready."""

    def collect(self) -> Iterator[Metric]:
        return iter(())

    def trouble(self) -> str:
        return "no \x1b[2Jdatabase"


async def nothing() -> None:
    pass


def test_port_that_is_still_in_use_is_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv(WAIT_VARIABLE, raising=False)
    answers = []

    async def work() -> None:
        answers.append(await asyncio.to_thread(ask_health, address))

    with socket.create_server(("127.0.0.1", 0)) as other:
        address = Endpoint(*other.getsockname())
        monkeypatch.setattr("time.sleep", lambda _: other.close())
        asyncio.run(running.until_stopped(work, Failing(), address))

    assert answers == ["no \\x1b[2Jdatabase"]
    assert ask_health(address) == NO_ANSWER


def test_limited_wait_ends_with_the_address(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(WAIT_VARIABLE, "0")
    with socket.create_server(("127.0.0.1", 0)) as other:
        address = Endpoint(*other.getsockname())
        with pytest.raises(OSError, match=str(address)):
            asyncio.run(running.until_stopped(nothing, Failing(), address))


def test_what_a_library_logs_is_json_too(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    before, library = structlog.get_config(), logging.Logger("library")  # noqa: LOG001 - without pytest's handlers
    monkeypatch.setattr(logging, "lastResort", None)
    try:
        log_to_output(as_json=True)
        library.error("task %d failed", 7, exc_info=ValueError("why"))
    finally:
        structlog.configure(**before)

    line = json.loads(capsys.readouterr().out)
    assert (line["level"], line["event"]) == ("error", "task 7 failed")
    assert "ValueError: why" in line["exception"]
