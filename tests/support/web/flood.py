"""More expensive public reads than a web process with a history can answer."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager
from http.client import HTTPResponse
from io import BytesIO
from itertools import count
from threading import Event
from types import SimpleNamespace
from typing import Any, Final
from urllib.parse import urlsplit

from tests.support.web.browser import Answer

_ADDRESSES: Final = 200
_CHART: Final = "/v1/candles?markets=" + ",".join(map(str, range(1, 201)))


@contextmanager
def flood(url: str) -> Iterator["Future[Answer]"]:
    """Ask for different charts from many addresses of this machine; yield the first refusal."""
    refusal, ended, times = Future[Answer](), Event(), count()

    async def ask(address: int) -> None:
        place = ("127.0.0.1", urlsplit(url).port)
        while True:
            reader, writer = await asyncio.open_connection(
                *place, local_addr=(f"127.0.1.{address}", 0)
            )
            with closing(writer):
                head = f"GET {_CHART}&to={next(times)} HTTP/1.1\r\nConnection: close\r\n\r\n"
                writer.write(head.encode())
                answer = _parsed(await reader.read())
            if answer.status != 200:
                if not refusal.done():
                    refusal.set_result(answer)
                await asyncio.sleep(1)

    async def run() -> None:
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(ask(1 + one % _ADDRESSES)) for one in range(2 * _ADDRESSES)]
            await asyncio.to_thread(ended.wait)
            for task in tasks:
                task.cancel()

    with ThreadPoolExecutor(1) as thread:
        running = thread.submit(asyncio.run, run())
        try:
            yield refusal
        finally:
            ended.set()
        running.result()


def _parsed(raw: bytes) -> Answer:
    source: Any = SimpleNamespace(makefile=lambda _: BytesIO(raw))
    with HTTPResponse(source) as response:
        response.begin()
        headers = {name.lower(): value for name, value in response.getheaders()}
        return Answer(response.status, headers, response.read())
