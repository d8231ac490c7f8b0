"""Every HTTP client of the product treats proxies, time limits and addresses alike."""

import ast
import asyncio
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPException
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client.web import requests as web_api
from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.service import firing_alerts
from quorumbook.cluster.services.backups import s3
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.markets import pictures
from quorumbook.cluster.services.markets.resolvers.json_address import JsonReader
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.source import JsonAddress
from quorumbook.config.outgoing.asynchronous import Connections
from quorumbook.config.outgoing.messages import Request
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.node_provider import NodeProvider
from quorumbook.node.telemetry.opentelemetry_sender import OpenTelemetrySender
from tests.node.telemetry.test_trace_senders import SPANS
from tests.support.paths import ROOT
from tests.support.web_server import answers, drips, name_proxy, sends, web_server

Ask = Callable[[str, float, pytest.MonkeyPatch], object]
"""Sends a request to an address, with a time limit."""
KEY: Final = "k3y-in-the-path"
LONG: Final = 60.0
ERRORS: Final = (
    *(NodeError, SourceFailedError, StoreError, web_api.ApiError),
    *(OSError, ValueError, HTTPException),
)


def settler(url: str, seconds: float, _: pytest.MonkeyPatch) -> None:
    async def ask() -> None:
        provider = HttpProvider(url, seconds)
        try:
            await provider.ask([("eth_chainId", [])])
        finally:
            await provider.disconnect()

    asyncio.run(ask())


def vault_command(url: str, seconds: float, _: pytest.MonkeyPatch) -> None:
    NodeProvider(url, seconds)._ask([("eth_chainId", [])])


def resolver(url: str, seconds: float, _: pytest.MonkeyPatch) -> None:
    asyncio.run(JsonReader(seconds, 0).read(JsonAddress(url, "/price"), 0))


def picture(url: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    patch.setattr(pictures, "_SECONDS", seconds)
    pictures.load_picture(url)


def prometheus(url: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    patch.setattr(firing_alerts, "_TIMEOUT_SECONDS", seconds)
    firing_alerts.firing_alerts(url)


def opentelemetry(url: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    patch.setenv("OTEL_EXPORTER_OTLP_TIMEOUT", str(seconds))
    with closing(OpenTelemetrySender(url, {})) as sender:
        sender.add(SPANS)
        sender.send()


def mcp_server(url: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    async def ask() -> None:
        async with web_api.connect(url) as http:
            await web_api.WebApi(http, None, retry_seconds=0).get("/v1/time")

    patch.setattr(web_api, "REQUEST_SECONDS", seconds)
    asyncio.run(ask())


def backups(url: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    patch.setattr(s3, "REQUEST_SECONDS", seconds)
    patch.setattr(s3, "RETRY_SECONDS", 0.1)
    keys = dict.fromkeys(("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"), "of-no-service")
    s3.S3Files("s3://bucket", keys | {"AWS_ENDPOINT_URL": url, "AWS_ALLOW_HTTP": "true"}).below(
        "log"
    )


CLIENTS: Final = (
    *(settler, vault_command, resolver, picture, prometheus),
    *(opentelemetry, mcp_server, backups),
)
each_client = pytest.mark.parametrize("ask", CLIENTS, ids=lambda one: one.__name__)


def fails(ask: Ask, server: str, seconds: float, patch: pytest.MonkeyPatch) -> None:
    """Check that a request fails, with a message that does not show the key in its address."""
    with pytest.raises(ERRORS) as raised:
        ask(f"{server}/{KEY}", seconds, patch)
    assert KEY not in str(raised.value)


@each_client
@pytest.mark.integration
def test_other_hosts_are_asked_through_the_proxy_and_this_machine_never(
    ask: Ask, monkeypatch: pytest.MonkeyPatch
) -> None:
    with web_server(answers(404)) as proxy, web_server(answers(404)) as server:
        name_proxy(monkeypatch, proxy.url, no_proxy="other.invalid")
        fails(ask, server.url, LONG, monkeypatch)
        assert (len(server.asked), len(proxy.asked)) == (1, 0)
        fails(ask, "http://elsewhere.invalid", LONG, monkeypatch)
    assert [one.target.split("/")[2] for one in proxy.asked] == ["elsewhere.invalid"]


@each_client
@pytest.mark.integration
def test_answer_without_end_is_given_up(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    with web_server(drips()) as server:
        fails(ask, server.url, 0.3, monkeypatch)


@each_client
@pytest.mark.integration
def test_broken_connection_is_reported(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    with web_server(sends(b"")) as server:
        fails(ask, server.url, 0.3, monkeypatch)


@each_client
@pytest.mark.integration
def test_long_retry_after_is_obeyed(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    if ask is backups:
        pytest.skip("obstore does not read Retry-After")
    with web_server(answers(429, Retry_After="3600")) as server:
        fails(ask, server.url, LONG, monkeypatch)
    assert len(server.asked) == 1


@pytest.mark.integration
def test_request_that_outlives_its_owner_leaves_no_connection_open():
    async def ask_after_closing(url):
        connections = Connections()
        await connections.aclose()
        assert (await connections.fetch(Request(url))).status == 200
        assert connections._session is None

    with web_server(answers()) as server:
        asyncio.run(ask_after_closing(server.url))


_LIBRARIES: Final = {"aiohttp", "httpx2", "obstore", "requests", "urllib3", "urllib.request"}
_CONNECTIONS: Final = {"HTTPConnection", "HTTPSConnection"}
_USERS: Final = (
    "config/outgoing/",
    "contracts/devchain/server.py",  # aiohttp's server
    # Each of these is one of CLIENTS.
    "client/agent/",
    "client/web/",
    "cluster/services/backups/s3",
    "node/telemetry/opentelemetry_sender.py",
)


def imports_client(path: Path) -> bool:
    """Return whether a source imports a library that sends HTTP requests."""
    text = path.read_text()
    if not any(one.partition(".")[0] in text for one in _LIBRARIES | _CONNECTIONS):
        return False  # To parse every file would take many seconds.
    names: set[str] = set()
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.Import):
            names |= {one.name for one in node.names}
        elif isinstance(node, ast.ImportFrom):
            names |= {node.module or "", *(f"{node.module}.{one.name}" for one in node.names)}
            names |= {one.name for one in node.names} & _CONNECTIONS
    return bool((names | {one.partition(".")[0] for one in names}) & (_LIBRARIES | _CONNECTIONS))


def test_no_other_module_has_an_http_client_of_its_own() -> None:
    folders = ("client", "cluster", "config", "contracts", "node")
    sources = [one for name in folders for one in (ROOT / name).rglob("*.py")]
    found = [str(one.relative_to(ROOT)) for one in sources if imports_client(one)]
    assert [one for one in found if not one.startswith(_USERS) and "node_modules" not in one] == []
