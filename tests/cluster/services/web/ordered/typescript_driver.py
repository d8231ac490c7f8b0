"""Makes the calls of a walk with the TypeScript client, in a process of its own."""

import asyncio
import json
from asyncio.subprocess import PIPE
from functools import partial

from tests.cluster.services.web.test_typescript_client import (
    PROGRAMS,
    compile_program,
    new_package,
    new_project,
)


def new_driver(folder):
    """Install the client in a folder, and return a function like `python_driver.drive`."""
    package = new_package(folder)
    text = (PROGRAMS / "walk.ts").read_text()
    return partial(_drive, compile_program(package, new_project(package), text))


async def _drive(program, url, key, retry_seconds, steps):
    walk = {"url": url, "key": key, "retrySeconds": retry_seconds, "steps": steps}
    node = await asyncio.create_subprocess_exec("node", program, stdin=PIPE, stdout=PIPE)
    try:
        printed, _ = await node.communicate(json.dumps(walk).encode())
    finally:
        if node.returncode is None:
            node.kill()
    assert node.returncode == 0
    return json.loads(printed)
