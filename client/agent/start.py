"""Starts the MCP server. This module loads without the packages of the extra `agent`."""

import asyncio
import os
import re
import socket
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from typing import Final

from quorumbook.client.web.addresses import origin_of
from quorumbook.config.outgoing.messages import RequestError, shown

URL_VARIABLE: Final = "QUORUMBOOK_URL"
KEY_VARIABLE: Final = "QUORUMBOOK_AGENT_KEY"
DEFAULT_URL: Final = "http://127.0.0.1:7500"
SKILL_FOLDER: Final = Path(__file__).parent / "skill"
URL_HELP: Final = f"Address of the exchange's web API. Default: ${URL_VARIABLE}, or {DEFAULT_URL}."
HTTP_HELP: Final = "Serve streamable HTTP at this address, instead of standard input and output."
REAL_MONEY_HELP: Final = "Allow orders on an exchange with real money."
CONFIRM_HELP: Final = "Ask the owner before each order. Orders fail if the MCP client cannot ask."
ORIGIN_HELP: Final = "With --http, also serve requests with this Origin header. Can be repeated."


class StartError(Exception):
    """The server cannot start. The text says what to change."""


def _print_addresses(exchange: str, own: str) -> None:
    sys.stderr.write(f"MCP server for {exchange}: {own}\n")


def serve(
    url: str | None,
    http: str | None,
    *,
    real_money: bool,
    confirm: bool,
    origins: Sequence[str] = (),
    announce: Callable[[str, str], object] = _print_addresses,
) -> None:
    """Run until standard input ends, or with `http` until a signal comes. Raises StartError.

    With `http`, `announce` gets the exchange's address and the server's own.
    """
    address = _web_address(url or os.environ.get(URL_VARIABLE) or DEFAULT_URL)
    if origins and not http:
        raise StartError("--allow-origin needs --http")
    allowed = [_origin(one) for one in origins]
    if not (find_spec("mcp") and find_spec("prometheus_client")):
        raise StartError(
            "the MCP server needs more packages: install quorumbook-client[agent] as the "
            "exchange's page shows under Agents, or '.[agent]' for the whole project"
        )
    with suppress(KeyboardInterrupt):
        asyncio.run(
            _serve(address, http, allowed, announce, real_money=real_money, confirm=confirm)
        )


async def _serve(
    url: str,
    http: str | None,
    origins: list[str],
    announce: Callable[[str, str], object],
    *,
    real_money: bool,
    confirm: bool,
) -> None:
    from quorumbook.client.agent import exchange, http_server, server  # noqa: PLC0415
    from quorumbook.client.web import requests  # noqa: PLC0415

    try:
        key = None if http else requests.ApiKey.parse(os.environ.get(KEY_VARIABLE, ""))
    except ValueError as error:
        advice = f"set {KEY_VARIABLE} to what `quorumbook agent create` or the page has shown"
        raise StartError(f"{advice}: {error}") from None
    try:
        pool = requests.connect(url)
    except RequestError as error:
        raise StartError(f"{shown(url)} {error}") from None
    async with pool as connections:
        reached = exchange.Exchange(connections, key, real_money, confirm)
        if not http:
            await server.AgentServer(reached).run_stdio_async()
            return
        with _listen(http) as listener:
            host = http.rpartition(":")[0] or "127.0.0.1"
            announce(shown(url), f"http://{host}:{listener.getsockname()[1]}/mcp")
            await http_server.serve_http(reached, listener, origins)


def _web_address(text: str) -> str:
    if origin := origin_of(text):
        return origin
    raise StartError(f"{text!r} is not the address of a web API, such as {DEFAULT_URL}")


def _origin(text: str) -> str:
    origin = text.strip().removesuffix("/")
    if not re.fullmatch(r"[A-Za-z][\w+.-]*://[^/?#@*\s]+", origin):
        raise StartError(f"--allow-origin takes an origin such as https://example.com: {text!r}")
    # A browser leaves out the default port.
    return origin.removesuffix({"http": ":80", "https": ":443"}.get(origin.split(":")[0], ""))


def _listen(address: str) -> socket.socket:
    host, _, port = address.rpartition(":")
    if not port.isdecimal() or int(port) > 65_535:
        raise StartError(f"--http takes PORT or HOST:PORT, not {address!r}")
    host = host.strip("[]") or "127.0.0.1"
    try:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        return socket.create_server((host, int(port)), family=family)
    except OSError as error:
        raise StartError(f"cannot listen at {address}: {error.strerror}") from None
