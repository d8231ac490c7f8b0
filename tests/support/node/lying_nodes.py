"""Real nodes behind relays that change what they say, and a cluster whose commands are signed."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from threading import Thread

from quorumbook.client.formats import records
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.fields import field_i16
from tests.support.node.lossy_relay import LossyRelay
from tests.support.terminal import Terminal

Lie = Callable[[bytes], bytes]


@contextmanager
def relays_to(deployment: Deployment) -> Iterator[list[LossyRelay]]:
    """Run a relay to each node's client port, in a thread, so that processes can use them too."""
    loop = asyncio.new_event_loop()
    relays = [LossyRelay(one.client_port) for one in deployment.members]
    servers = [
        loop.run_until_complete(asyncio.start_server(one.serve, "127.0.0.1", 0)) for one in relays
    ]
    for relay, server in zip(relays, servers, strict=True):
        relay.port = server.sockets[0].getsockname()[1]
    thread = Thread(target=loop.run_forever)
    thread.start()

    async def end() -> None:
        for server, relay in zip(servers, relays, strict=True):
            server.close()
            with suppress(OSError):
                await relay.end()

    try:
        yield relays
    finally:
        asyncio.run_coroutine_threadsafe(end(), loop).result(60)
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()


def addresses_of(relays: list[LossyRelay]) -> list[tuple[str, int]]:
    """Return where the relays listen."""
    return [("127.0.0.1", one.port) for one in relays]


def swapping(first: bytes, second: bytes) -> Lie:
    """Return a lie that swaps two byte strings of one length."""
    return lambda frame: second.join(one.replace(second, first) for one in frame.split(first))


def is_answer(frame: bytes, subject: int) -> bool:
    """Return whether a frame answers a query about a subject."""
    is_any = field_i16(frame, 4) == messages.ANSWER
    return is_any and field_i16(frame, messages.ANSWER_SUBJECT) == subject


def denying_the_switch(lie: Lie) -> Lie:
    """Return a lie that also answers that commands need no signatures."""

    def change(frame: bytes) -> bytes:
        if is_answer(frame, messages.SIGNING):
            return frame[: messages.ANSWER_RECORDS] + bytes(records.SIGNING.size)
        return lie(frame)

    return change


def require_signatures(terminal: Terminal) -> None:
    """Let two operators of a protected cluster vote for the switch."""
    terminal("require-signatures", code=3)
    terminal("--as", "operator-2", "require-signatures")
