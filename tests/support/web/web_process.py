"""Runs an additional web process for a cluster, as if on another machine."""

import json
import secrets
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from quorumbook import Client, SyncClient, usdc
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.support.free_ports import free_ports
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet

STARTED_SECONDS: Final = 120.0


class OtherWeb:
    """A web process with the settings of `web-1`, but a port and a state folder of its own."""

    def __init__(self, data: Path, folder: Path, **changes: object) -> None:
        """Write its settings."""
        first = load_settings(data / "web-1" / "web.toml")
        (self.port,) = free_ports(1)
        self.url = f"http://127.0.0.1:{self.port}"
        self.folder = folder
        self.process: subprocess.Popen[bytes] | None = None
        folder.mkdir(exist_ok=True)
        shutil.copy(first.server_key, folder / "server.key")
        settings = {
            "nodes": first.nodes,
            "key": first.key,
            "server_key": "server.key",
            "database": first.database,
            "listen": f"127.0.0.1:{self.port}",
            **({"authorities": first.authorities} if first.authorities else {}),
            **changes,
        }
        lines = [f"{name} = {json.dumps(value)}\n" for name, value in settings.items()]
        (folder / "web.toml").write_text("".join(lines))

    @contextmanager
    def running(self) -> Iterator[subprocess.Popen[bytes]]:
        """Start the process and wait until it accepts orders."""
        command = [sys.executable, "-m", "quorumbook.cluster", "web", "run", "--json"]
        log = self.folder / "output.log"
        with (
            log.open("ab") as output,
            subprocess.Popen(
                [*command, "--config", self.folder / "web.toml"],
                stdout=output,
                stderr=output,
                # Linux divides the cores among sessions first. In that of the tests, beside all
                # their clients, its imports alone can take minutes.
                start_new_session=True,
            ) as process,
        ):
            try:
                wait_until(
                    lambda: process.poll() is not None or is_ready(self.url), STARTED_SECONDS
                )
                assert process.poll() is None, log.read_text()
                self.process = process
                yield process
            finally:
                process.kill()


def shift_clock(monkeypatch: pytest.MonkeyPatch, folder: Path, seconds: int) -> None:
    """Give the processes that start from now on a clock that is ahead by some seconds."""
    (folder / "sitecustomize.py").write_text(
        "import time\n"
        "right_ns = time.time_ns\n"
        f"time.time_ns = lambda: right_ns() + {seconds} * 10**9\n"
        "time.time = lambda: time.time_ns() / 1e9\n"
    )
    monkeypatch.setenv("PYTHONPATH", str(folder), prepend=":")


def is_ready(url: str) -> bool:
    """Return whether a web process reports that it accepts orders."""
    return status_of(Browser(url), "/readyz") == 200


def status_of(browser: Browser, path: str = "/v1/balances") -> int:
    """Return the HTTP status of a GET, or 0 if the connection fails."""
    try:
        return browser("GET", path).status
    except OSError:
        return 0


def checks_of(url: str) -> Any:
    """Return which parts of a web process work."""
    return Browser(url)("GET", "/readyz").json["checks"]


def fast_requests(url: str) -> int:
    """Return how many requests have taken the fast path of a web process."""
    metrics = Browser(url)("GET", "/metrics").content.decode()
    return int(float(metrics.partition("\nquorumbook_web_fast_path_requests_total ")[2].split()[0]))


def at(url: str, browser: Browser) -> Browser:
    """Return a browser or a program with the same cookie or key, for another process."""
    other = Browser(url)
    other.cookie, other.token, other.key = browser.cookie, browser.token, browser.key
    return other


def program(url: str, name: str, secret: str) -> Browser:
    """Return a program with an API key."""
    found = Browser(url)
    found.key = name, secret
    return found


def new_program(owner: Browser, **terms: object) -> Browser:
    """Return a program with a new API key of a logged-in user."""
    made = owner("POST", "/v1/api-keys", {"scopes": ["read", "trade"], **terms}).json
    return program(owner.url, made["key"]["id"], made["secret"])


def revoke_itself(bot: Browser) -> int:
    """Revoke a program's own API key, and return the HTTP status."""
    assert bot.key is not None
    return bot("DELETE", f"/v1/api-keys/{bot.key[0]}").status


def new_trader(terminal: Terminal, url: str, wallet: Wallet | None = None) -> Browser:
    """Open an account with 1,000 USDC in a cluster without a vault, and log its owner in."""
    wallet = wallet or Wallet(secrets.token_bytes(32))
    with SyncClient(lambda: Client.local(terminal.data)) as operator:
        address = bytes.fromhex(wallet.address[2:])
        account = operator.admin.open_account(address, secrets.token_bytes(32)).result
        operator.admin.deposit(
            account, usdc("1000"), operator.queries.treasury().deposit_cursor + 1
        )
    browser = Browser(url)
    browser.log_in(wallet)
    wait_until(lambda: browser("GET", "/v1/session").json["account"] == account)
    return browser


@contextmanager
def account_stream(browser: Browser, *, subscribes: bool = True) -> Iterator[ClientConnection]:
    """Open /v1/stream with a cookie or a key, and wait for the account's snapshot."""
    headers = {"Cookie": browser.cookie}
    if browser.key:
        headers = browser.signature("GET", "/v1/stream", b"")
    url = browser.url.replace("http", "ws") + "/v1/stream"
    with connect(url, additional_headers=headers, proxy=None, max_queue=None) as socket:
        if subscribes:
            socket.send(json.dumps({"op": "subscribe", "channel": "account"}))
        wanted = "snapshot" if subscribes else "heartbeat"
        while (message := json.loads(socket.recv(30)))["type"] != wanted:
            assert message["type"] == "heartbeat", message
        yield socket


def closing_of(socket: ClientConnection) -> tuple[int, str]:
    """Return code and reason with which the server closes a stream."""
    with pytest.raises(ConnectionClosed) as closed:
        [socket.recv(30) for _ in range(40)]  # The server sends a heartbeat every second.
    assert closed.value.rcvd is not None
    return closed.value.rcvd.code, closed.value.rcvd.reason
