"""Runs the publisher against a NATS server, and reads what it has sent."""

import asyncio
import json
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any, Final

from tests.released.installed import BrokenError, Cluster

_STREAMS: Final = ("quorumbook-executions", "quorumbook-markets", "quorumbook-venue")
_HEADERS: Final = ("Nats-Msg-Id", "Quorumbook-Version")
_SECONDS_MAX: Final = 90
_ALL_SECONDS: Final = 15
Messages = dict[str, list[dict[str, Any]]]


def publish(cluster: Cluster, server: str, counts: dict[str, int], sent: Messages) -> Messages:
    """Publish until each stream has as many messages as `counts` says, and return them.

    The streams begin with the messages `sent`, as an older publisher has left them.
    """
    asyncio.run(_reset(server, sent))
    words = ("history", "publish", server, "--data", str(cluster.data))
    with cluster.installed.start(*words) as publisher:
        try:
            found = asyncio.run(_read(server, counts, publisher))
        finally:
            publisher.terminate()
        if any(len(found[name]) < count for name, count in counts.items()):
            raise BrokenError(f"messages are missing:\n{publisher.communicate()[0][-1_000:]}")
    return found


def publish_all(cluster: Cluster, server: str) -> Messages:
    """Return the messages that the publisher sends to empty streams within some seconds."""
    words = ("history", "publish", server, "--data", str(cluster.data))
    with cluster.installed.start(*words) as publisher:
        time.sleep(_ALL_SECONDS)
        publisher.terminate()
    return asyncio.run(_read(server, dict.fromkeys(_STREAMS, sys.maxsize), publisher))


async def _reset(server: str, sent: Messages) -> None:
    import nats  # noqa: PLC0415 - optional

    async with await nats.connect(server) as client:
        streams = client.jetstream()
        for stream in await streams.streams_info():
            await streams.delete_stream(str(stream.config.name))
        for name, messages in sent.items():
            await streams.add_stream(name=name, subjects=[f"{name.replace('-', '.')}.>"])
            for one in messages:
                body = json.dumps(one["body"]).encode()
                await streams.publish(one["subject"], body, headers=one["headers"])


async def _read(server: str, counts: dict[str, int], publisher: subprocess.Popen[str]) -> Messages:
    import nats  # noqa: PLC0415 - optional
    from nats.js.errors import NotFoundError  # noqa: PLC0415 - optional

    found: Messages = {name: [] for name in counts}
    deadline = time.monotonic() + _SECONDS_MAX
    async with await nats.connect(server) as client:
        streams = client.jetstream()
        for name, messages in found.items():
            while len(messages) < counts[name]:
                with suppress(NotFoundError):
                    # nats-server 2.9 can crash if `get_msg` meets a stream that is being created.
                    if (await streams.stream_info(name)).state.last_seq > len(messages):
                        messages.append(_described(await streams.get_msg(name, len(messages) + 1)))
                        continue
                if publisher.poll() is not None or time.monotonic() > deadline:
                    break
                await asyncio.sleep(0.1)
    return found


def _described(message: Any) -> dict[str, Any]:
    headers = {name: message.headers.get(name) for name in _HEADERS}
    return {"subject": message.subject, "headers": headers, "body": json.loads(message.data)}
