"""More expensive public reads than a web process with a history can answer."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager
from itertools import count
from threading import Event
from typing import Final
from urllib.parse import urlsplit

from tests.support.web.browser import Answer

_ADDRESSES: Final = 100
_CHART: Final = "/v1/candles?markets=" + ",".join(map(str, range(1, 201)))


@contextmanager
def flood(url: str) -> Iterator[Future[Answer]]:
    """Ask for different charts from many addresses of this machine; yield the first refusal."""
    refusal, ended, times = Future[Answer](), Event(), count()

    all_connected = asyncio.Barrier(2 * _ADDRESSES)

    async def ask(address: int) -> None:
        place, own = ("127.0.0.1", urlsplit(url).port), (f"127.0.1.{address}", 0)
        reader, writer = await asyncio.open_connection(*place, local_addr=own)
        with closing(writer):
            # Else the reads could wait in the kernel, where the process does not see them.
            await _get(reader, writer, "/livez")
            await all_connected.wait()
            while True:
                answer = await _get(reader, writer, f"{_CHART}&to={next(times)}")
                if b'"overloaded"' in answer.content:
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
        running.add_done_callback(
            lambda done: None if refusal.done() else refusal.set_exception(done.exception())
        )
        try:
            yield refusal
        finally:
            ended.set()
        running.result()


async def _get(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, path: str) -> Answer:
    writer.write(f"GET {path} HTTP/1.1\r\nHost: exchange\r\n\r\n".encode())
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
    headers = {name.lower(): value for name, _, value in (one.partition(": ") for one in lines)}
    content = await reader.readexactly(int(headers["content-length"]))
    return Answer(int(first.split()[1]), headers, content)
