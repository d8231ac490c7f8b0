"""Reads the commands of a page of the docs, and checks the exchange that they have started."""

import asyncio
import json
import re
import socket
import ssl
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlsplit

from websockets.asyncio.client import connect

from tests.support.namespaces.network import Machine
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

WAIT_SECONDS: Final = 600.0


def step[**P](function: Callable[P, None]) -> Callable[P, None]:
    """Print when a step of a long test begins and ends. `pytest -s` shows that at once."""

    def report(text: str) -> None:
        sys.stdout.write(f"{time.strftime('%X')} {function.__name__} {text}\n")
        sys.stdout.flush()

    @wraps(function)
    def reporting(*arguments: P.args, **options: P.kwargs) -> None:
        start = time.monotonic()
        report("begins")
        function(*arguments, **options)
        report(f"took {time.monotonic() - start:.0f} s")

    return reporting


def blocks_of(page: str) -> list[str]:
    """Return the blocks marked `bash`. Those marked `sh` install packages or hold secrets."""
    text = (ROOT / "docs" / "operate" / page).read_text()
    return re.findall(r"```bash\n(.*?)```", text, re.DOTALL)


def first_book(url: str, address: str, authority: Path) -> Any:
    """Return the snapshot of market 1 from a WebSocket through the proxy at `address`."""
    # The threaded client uses one TLS socket from two threads, and sometimes hangs as it connects.
    return asyncio.run(asyncio.wait_for(_first_book(url, address, authority), WAIT_SECONDS))


async def _first_book(url: str, address: str, authority: Path) -> Any:
    parts = urlsplit(url)
    async with connect(
        f"wss://{parts.netloc}/v1/stream",
        sock=socket.create_connection((address, parts.port or 443)),
        ssl=ssl.create_default_context(cafile=authority),
        additional_headers={"Origin": url},
        open_timeout=None,
    ) as stream:
        await stream.send(json.dumps({"op": "subscribe", "channel": "book", "market": 1}))
        while (message := json.loads(await stream.recv()))["type"] != "snapshot":
            assert message["type"] != "error", message
        return message


@step
def await_targets(machine: Machine, expected: dict[str, int]) -> None:
    """Wait until the Prometheus on a machine has scraped so many targets of each job, and rules."""

    def ask(path: str) -> Any:
        return json.loads(machine.run(f"curl -fsS http://127.0.0.1:9090/api/v1/{path}"))["data"]

    def scraped() -> list[Any]:
        """Return the targets. Alertmanager runs only in an exchange with [alerts]."""
        unused = {"quorumbook-alertmanager"} - expected.keys()
        return [
            one for one in ask("targets")["activeTargets"] if one["labels"]["job"] not in unused
        ]

    def are_up() -> bool:
        time.sleep(1)
        with suppress(AssertionError):  # It is starting.
            targets = scraped()
            return bool(targets) and all(target["health"] == "up" for target in targets)
        return False

    with suppress(AssertionError):  # The comparison below says which target is down.
        wait_until(are_up, WAIT_SECONDS)
    found = [(one["labels"]["job"], one["lastError"]) for one in scraped()]
    assert sorted(found) == sorted((job, "") for job, n in expected.items() for _ in range(n)), (
        found
    )
    rules = {rule["name"] for group in ask("rules")["groups"] for rule in group["rules"]}
    assert "QuorumbookNoLeader" in rules
