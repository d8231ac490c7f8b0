"""Caddy in front of several web processes, and a client that keeps trading through it."""

import os
import re
import ssl
import subprocess
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from http.client import HTTPSConnection
from pathlib import Path
from threading import Event
from typing import Final

from tests.released.web.callers import KeyCaller
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.web_process import is_ready

PROXY_AUTHORITY: Final = ".local/share/caddy/pki/authorities/local/root.crt"
_ORDER: Final = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.01", "shares": "1"}
_PAUSE_SECONDS: Final = 0.02
_GIVE_UP_SECONDS: Final = 120


def documented_caddyfile() -> str:
    """Return the manual's settings for two web processes."""
    page = (ROOT / "docs/operate/site.md").read_text()
    (found,) = (text for text in re.findall(r"(?s)```caddyfile\n(.*?)```", page) if "(web)" in text)
    return str(found)


@contextmanager
def balancing_proxy(
    folder: Path, port: int, web_ports: Sequence[int], *, with_tls: bool = False
) -> Iterator[int]:
    """Run Caddy with those settings, but on this machine's ports, and yield its process ID.

    With TLS, it serves `localhost` with a certificate of PROXY_AUTHORITY in `folder`.
    """
    servers = " ".join(f"127.0.0.1:{one}" for one in web_ports)
    text = documented_caddyfile().replace("127.0.0.1:7500 127.0.0.1:7501", servers)
    site = f"https://localhost:{port}" if with_tls else f"http://127.0.0.1:{port}"
    text = text.replace("trade.example {", f"{site} {{\nbind 127.0.0.1")
    options = "admin off\nskip_install_trust\nauto_https disable_redirects"
    (folder / "Caddyfile").write_text(text.replace("{\n", f"{{\n{options}\n", 1))

    def answers() -> bool:
        if not with_tls:
            return is_ready(site)
        with suppress(OSError):
            trust = ssl.create_default_context(cafile=folder / PROXY_AUTHORITY)
            with closing(HTTPSConnection("localhost", port, timeout=10, context=trust)) as secure:
                secure.request("GET", "/readyz")
                return secure.getresponse().status == 200
        return False

    variables = {"HOME": str(folder), "PATH": os.environ["PATH"]}
    with (
        (folder / "caddy.log").open("wb") as log,
        subprocess.Popen(["caddy", "run"], cwd=folder, env=variables, stderr=log) as process,
    ):
        try:
            wait_until(answers, 60)
            yield process.pid
        finally:
            process.kill()


@dataclass
class Experience:
    """What a client has seen."""

    orders: int = 0
    failures: Counter[int] = field(default_factory=Counter)
    """By HTTP status."""
    waits: list[tuple[float, float]] = field(default_factory=list)
    """For each request: the seconds until it succeeded, with its retries, and when it began."""


@contextmanager
def steady_trading(port: int, key: dict[str, str]) -> Iterator[Experience]:
    """Order, read the book and cancel in market 1, and retry each request until it succeeds."""
    seen, ending = Experience(), Event()

    def send(method: str, path: str, body: object = None) -> None:
        headers = {"Idempotency-Key": str(time.time_ns())} if body else {}
        caller, began = KeyCaller(f"127.0.0.1:{port}", key, headers), time.monotonic()
        while (answer := caller.send(method, path, body)).status != 200:
            assert answer.status in {502, 503, 504}, answer
            assert time.monotonic() < began + _GIVE_UP_SECONDS, answer
            seen.failures[answer.status] += 1
            time.sleep(_PAUSE_SECONDS)
        seen.waits.append((time.monotonic() - began, began))
        time.sleep(_PAUSE_SECONDS)

    def trade() -> None:
        while not ending.is_set():
            send("POST", "/v1/orders", _ORDER)
            seen.orders += 1
            send("GET", "/v1/markets/1/book")
            send("DELETE", "/v1/orders")

    with ThreadPoolExecutor(1) as pool:
        trading = pool.submit(trade)
        try:
            wait_until(lambda: seen.orders > 1 or trading.done())
            seen.waits.clear()
            yield seen
        finally:
            ending.set()
            trading.result()
