"""JSON-RPC over HTTP on the loopback, and a block at every interval."""

import asyncio
import signal
from collections.abc import Callable
from pathlib import Path
from typing import Any, Final, NamedTuple

from aiohttp import web
from eth_keys.datatypes import PrivateKey

from quorumbook.config.json_text import decode_json, encode_json
from quorumbook.contracts.devchain.accounts import WEI, development_keys
from quorumbook.contracts.devchain.blocks import Blocks
from quorumbook.contracts.devchain.kept_blocks import KeptBlocks
from quorumbook.contracts.devchain.methods import Depths, Methods, RpcError

HOST: Final = "127.0.0.1"
_REQUEST_BYTES_MAX: Final = 16 << 20
_NO_REQUEST: Final = -32600
_FOR_BROWSERS: Final = {
    "Access-Control-Allow-Origin": "*",
    "Access-Control-Allow-Headers": "*",
    "Access-Control-Allow-Methods": "POST",
}
"""Web pages under development ask the chain directly, as they do with other chains of the kind."""


class Settings(NamedTuple):
    """What a development chain is to be."""

    port: int
    """0 takes one that is free."""
    chain_id: int
    block_ms: int
    """0 makes blocks only when `evm_mine` asks for them."""
    depths: Depths
    file: Path | None = None
    """Where blocks are kept for the next start; without it they are in memory alone."""


def run(settings: Settings, ready: Callable[[str], None]) -> None:
    """Run a chain until it is stopped; call `ready` with its address once it answers."""
    asyncio.run(serve(settings, ready))


async def serve(settings: Settings, ready: Callable[[str], None]) -> None:
    """Run the chain until SIGTERM or SIGINT; call `ready` with its address once it answers."""
    owners = [PrivateKey(key).public_key.to_canonical_address() for key in development_keys()]
    blocks = Blocks(settings.chain_id, dict.fromkeys(owners, WEI))
    kept = KeptBlocks(settings.file, blocks) if settings.file else None
    if kept:
        for _ in range(settings.depths.finalized):
            blocks.mine()  # What was final is so from the first answer on.
    methods = Methods(blocks, settings.depths)
    application = web.Application(client_max_size=_REQUEST_BYTES_MAX)
    application.router.add_post("/", lambda request: _respond(methods, request))
    application.router.add_options("/", _allow)
    runner = web.AppRunner(application, access_log=None, shutdown_timeout=1)
    await runner.setup()
    site = web.TCPSite(runner, HOST, settings.port)
    await site.start()
    stop = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    port = runner.addresses[0][1]
    ready(f"http://{HOST}:{port}")
    try:
        await _make_blocks(blocks, methods, settings.block_ms, stop, kept)
    finally:
        await runner.cleanup()


async def _make_blocks(
    blocks: Blocks,
    methods: Methods,
    block_ms: int,
    stop: asyncio.Event,
    kept: KeptBlocks | None,
) -> None:
    while not stop.is_set():
        try:
            await asyncio.wait_for(stop.wait(), block_ms / 1000 if block_ms else None)
        except TimeoutError:
            if methods.mines_by_itself:
                blocks.mine()
        if kept is not None:
            kept.save()


async def _respond(methods: Methods, request: web.Request) -> web.Response:
    try:
        asked = decode_json(await request.read())
    except ValueError:
        return web.Response(status=400, text="this is not JSON\n")
    answered = (
        [_one(methods, one) for one in asked] if isinstance(asked, list) else _one(methods, asked)
    )
    body = encode_json(answered)
    return web.Response(body=body, content_type="application/json", headers=_FOR_BROWSERS)


async def _allow(_: web.Request) -> web.Response:
    """Answer a browser, which asks before a page of another address may send anything."""
    return web.Response(status=204, headers=_FOR_BROWSERS)


def _one(methods: Methods, asked: Any) -> dict[str, Any]:  # noqa: ANN401 - whatever JSON can hold
    number = asked.get("id") if isinstance(asked, dict) else None
    answer = {"jsonrpc": "2.0", "id": number}
    try:
        return {**answer, "result": methods.answer(*_call(asked))}
    except RpcError as error:
        described: dict[str, Any] = {"code": error.code, "message": str(error)}
        if error.data is not None:
            described["data"] = error.data
        return {**answer, "error": described}


def _call(asked: Any) -> tuple[str, list[Any]]:  # noqa: ANN401 - whatever JSON can hold
    """Return a method and its parameters. Raises RpcError."""
    if isinstance(asked, dict) and "method" in asked:
        parameters = asked.get("params") or []
        if isinstance(parameters, list):
            return asked["method"], parameters
    raise RpcError(_NO_REQUEST, "this is no request: it needs a method and a list of params")
