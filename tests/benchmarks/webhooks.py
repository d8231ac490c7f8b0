"""How fast the sender of webhooks queues fills, and delivers them to one receiver.

The history is in SQLite, and the receiver is on the same machine and answers at once. `FILLS` sets
their number. Each fill gives two events.
"""

import asyncio
import time
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.services.webhooks.collecting import collect
from quorumbook.cluster.services.webhooks.metrics import WebhookStatus
from quorumbook.cluster.services.webhooks.queues import open_queues
from quorumbook.cluster.services.webhooks.sending import Sender
from quorumbook.cluster.services.webhooks.settings import Receiver, Topic, WebhookSettings
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.figures import report, setting
from tests.support.free_ports import free_ports
from tests.support.history.exchange import Exchange


async def _accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with closing(writer):
        while head := await reader.readline():
            if head.lower().startswith(b"content-length:"):
                length = int(head.split(b":")[1])
            elif head == b"\r\n":
                await reader.readexactly(length)
                writer.write(b"HTTP/1.1 204 No Content\r\n\r\n")


async def _delivery_seconds(
    store: Database, settings: WebhookSettings, port: int, events: int
) -> float:
    status = WebhookStatus(settings.receivers)
    async with await asyncio.start_server(_accept, "127.0.0.1", port):
        began = time.monotonic()
        sending = asyncio.create_task(Sender("all", settings, ["c2VjcmV0"], store, status).run())
        while status.delivered["all"] < events and not sending.done():
            await asyncio.wait([sending], timeout=0.01)
        assert not sending.done(), sending.exception()
        sending.cancel()
        return time.monotonic() - began


def main() -> None:
    """Trade, record, queue and deliver."""
    fills, (port,) = setting("FILLS", 5_000), free_ports(1)
    receiver = Receiver(f"http://127.0.0.1:{port}", frozenset({Topic.FILL}))
    settings = WebhookSettings({"all": receiver})
    with TemporaryDirectory() as name:
        exchange = Exchange(folder := Path(name))
        for _ in range(fills):
            exchange.trade(Intent.BUY_YES, 1, 0.5)
        exchange.history().close()
        with (
            closing(open_database(folder / "history.db")) as history,
            closing(open_queues(folder, 0)) as store,
        ):
            began = time.monotonic()
            while collect(history, store, settings):
                pass
            queuing = time.monotonic() - began
            delivery = asyncio.run(_delivery_seconds(store, settings, port, 2 * fills))
    rates = {"queued a second": 2 * fills / queuing, "delivered a second": 2 * fills / delivery}
    report({"this build": [{"events": rates}]})
