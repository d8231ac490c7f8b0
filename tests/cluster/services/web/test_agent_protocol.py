"""The server for agents follows the MCP specification."""

import asyncio
import json
from collections.abc import Iterator
from typing import Any

import httpx2
import pytest
from starlette.responses import Response

from quorumbook.client.agent.request_limits import BODY_BYTES_MAX, OF_KEY_MAX, RequestLimits
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from tests.cluster.services.web.conftest import Venue
from tests.support.agents.conversation import http_server, in_process
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration

HELLO = {"capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
VERSION = "2025-11-25"


class Endpoint:
    """Sends single messages to a server over HTTP."""

    def __init__(self, url: str, key: str) -> None:
        self.url, self.key = url, key

    def post(self, method: str, params: Any, **headers: str) -> tuple[int, Any]:
        """Return the status and the message of the answer."""
        usual = {"accept": "application/json, text/event-stream"}
        usual["authorization"] = f"Bearer {self.key}"
        answer = httpx2.post(
            f"{self.url}/mcp",
            json={"jsonrpc": "2.0", "id": 1, "method": method, "params": params},
            headers=usual | {name.replace("_", "-"): one for name, one in headers.items()},
            timeout=60,
        )
        _, brace, rest = answer.text.partition("{")
        return answer.status_code, json.loads(brace + rest) if brace else None

    def initialize(self, version: str = VERSION, **headers: str) -> tuple[int, Any]:
        """Begin as a client of this version does."""
        return self.post("initialize", {**HELLO, "protocolVersion": version}, **headers)


@pytest.fixture(scope="module")
def key(venue: Venue) -> str:
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    slot = approve(owner, wallet, slot="new", budget="5", deposit="5").json["slot"]
    return ":".join(new_program(owner, slot=slot).key or ())


@pytest.fixture(scope="module")
def endpoint(venue: Venue, key: str) -> Iterator[Endpoint]:
    with http_server(venue.url, 0, "--allow-origin", "https://desk.example:443/") as url:
        yield Endpoint(url, key)


def test_foreign_origin_gets_403_with_and_without_a_key(endpoint: Endpoint) -> None:
    for origin in ("http://other.example", "null", "http://localhost.other.example"):
        assert endpoint.initialize(origin=origin)[0] == 403
        assert endpoint.initialize(origin=origin, authorization="none")[0] == 403
    for origin in (endpoint.url, "http://localhost:6274", "https://desk.example"):
        assert endpoint.initialize(origin=origin)[0] == 200
    assert endpoint.initialize(host="agents.example")[0] == 200


def test_call_needs_no_session_so_it_outlasts_a_restart(endpoint: Endpoint) -> None:
    headers = {"mcp_session_id": "from-before-the-restart", "mcp_protocol_version": VERSION}
    _, message = endpoint.post("tools/call", {"name": "cancel_all", "arguments": {}}, **headers)
    assert "cancelled_orders" in message["result"]["content"][0]["text"]


def test_unknown_tool_is_an_error_of_the_protocol(endpoint: Endpoint) -> None:
    _, message = endpoint.post("tools/call", {"name": "withdraw", "arguments": {}})
    assert message["error"]["code"] == -32602
    assert "close_position" in message["error"]["message"]


def test_versions_are_negotiated_or_refused(endpoint: Endpoint) -> None:
    for asked in ("2024-11-05", "2025-03-26", "2025-06-18", VERSION, "1999-01-01"):
        result = endpoint.initialize(asked)[1]["result"]
        assert result["protocolVersion"] == (VERSION if asked < "2024" else asked)
        assert result["serverInfo"]["version"]
    for version in ("1999-01-01", "2099-01-01", "nonsense"):
        assert endpoint.post("tools/list", {}, mcp_protocol_version=version)[0] == 400
    meta = {"protocolVersion": "2099-01-01", "clientCapabilities": {}}
    params = {"_meta": {f"io.modelcontextprotocol/{name}": one for name, one in meta.items()}}
    headers = {"mcp_protocol_version": "2099-01-01", "mcp_method": "tools/list"}
    status, message = endpoint.post("tools/list", params, **headers)
    assert (status, message["error"]["code"]) == (400, -32022)
    assert "2026-07-28" in message["error"]["data"]["supported"]


def test_schemas_say_what_the_tools_take(venue: Venue, key: str) -> None:
    market = venue.open_market("Fog")

    async def converse() -> None:
        async with in_process({URL_VARIABLE: venue.url, KEY_VARIABLE: key}) as tools:
            schemas = {
                one.name: one.input_schema for one in (await tools.client.list_tools()).tools
            }
            assert all(one["additionalProperties"] is False for one in schemas.values())
            order = {"market": market, "side": "buy", "outcome": "yes"}
            forms = schemas["cancel"]["properties"]["order_id"]["anyOf"]
            assert [one["type"] for one in forms] == ["string", "integer"]
            for form in (str, int):
                order_id = form((await tools.order(**order, price=0.01, shares=1))["order_id"])
                assert await tools("cancel", order_id=order_id) == {"cancelled": str(order_id)}
            assert "market" in await tools.error("cancel_all", market=True)
            assert "cursor" in await tools.error("list_positions", cursor="next")

    asyncio.run(converse())


def test_long_input_is_rejected_before_it_is_used(endpoint: Endpoint) -> None:
    def search(words: str) -> tuple[int, Any]:
        return endpoint.post("tools/call", {"name": "search_events", "arguments": {"words": words}})

    assert search("a" * BODY_BYTES_MAX)[0] == 413
    assert "Longer than" in search("a " * 600)[1]["result"]["content"][0]["text"]


def test_one_key_has_few_requests_in_flight_and_others_go_on() -> None:
    async def work() -> None:
        release = asyncio.Event()

        async def slow(scope: Any, receive: Any, send: Any) -> None:
            if scope["path"] == "/slow":
                await release.wait()
            await Response()(scope, receive, send)

        transport = httpx2.ASGITransport(RequestLimits(slow))
        async with httpx2.AsyncClient(transport=transport, base_url="http://127.0.0.1") as http:

            async def status(path: str, key: str) -> int:
                return (await http.get(path, headers={"Authorization": key})).status_code

            running = [asyncio.create_task(status("/slow", "eve")) for _ in range(OF_KEY_MAX + 1)]
            assert await next(asyncio.as_completed(running)) == 429
            assert await status("/", "alice") == 200
            release.set()
            assert (await asyncio.gather(*running)).count(200) == OF_KEY_MAX
            assert await status("/", "eve") == 200

    asyncio.run(work())
