"""A running program returns the memory that it no longer uses."""

import asyncio
import gc
import platform
import subprocess
import sys

import pytest

from quorumbook.cluster.runtime.service import memory

pytestmark = pytest.mark.integration

PROGRAM = """
import asyncio, gc, pathlib
from quorumbook.cluster.runtime.service import memory, running

def megabytes():
    status = pathlib.Path("/proc/self/status").read_text()
    return sum(int(status.split(one)[1].split()[0]) for one in ("RssAnon:", "VmSwap:")) >> 10

async def work():
    cycle = [b"x" * size for size in [50_000] * 2_000]
    in_use = cycle[99::100]  # They keep the C library from shortening its heap.
    cycle.append(cycle)
    gc.collect()  # Now it is in the oldest generation.
    before = megabytes()
    del cycle
    for _ in range(10):
        await asyncio.sleep(0)
    assert before - megabytes() > 50

memory.EVERY_SECONDS = 0
asyncio.run(running.until_stopped(work, None, None))
"""


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="needs glibc")
def test_old_garbage_between_used_blocks_goes_back_to_the_system() -> None:
    subprocess.run([sys.executable, "-c", PROGRAM], check=True)


def test_program_with_many_objects_is_not_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    collections: list[None] = []
    gc.collect()
    monkeypatch.setattr(gc, "collect", lambda: collections.append(None))
    monkeypatch.setattr(memory, "EVERY_SECONDS", 0)

    async def run() -> None:
        task = asyncio.create_task(memory.keep_freeing_memory())
        await asyncio.sleep(0)
        objects = [object() for _ in range(2 * memory.NEW_OBJECTS_MAX)]
        await asyncio.sleep(0)
        assert not collections
        objects.clear()
        await asyncio.sleep(0)
        assert collections
        task.cancel()

    asyncio.run(run())
