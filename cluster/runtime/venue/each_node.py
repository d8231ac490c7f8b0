"""Asks each node, where one node's answer must not decide."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue.clients import find_access

_SECONDS: Final = 30


def ask_each_node[T](data: Path, key: str, query: Callable[[Client], Awaitable[T]]) -> list[T]:
    """Return the answers of a majority or more. Raises DeploymentError if fewer answer."""
    nodes, signing, authorities = find_access(data, key, sends=False)
    answers, failures = [], []

    async def ask(node: Address) -> None:
        client = Client([node], signing, tls=authorities)
        try:
            async with asyncio.timeout(_SECONDS):
                answers.append(await query(client))
        except (ClientError, TimeoutError) as error:
            failures.append(f"{node}: {reason_of(error)}")
        finally:
            await client.close()

    async def ask_all() -> None:
        await asyncio.gather(*map(ask, nodes))

    asyncio.run(ask_all())
    if len(answers) <= len(nodes) // 2:
        raise DeploymentError(f"too few nodes answer ({'; '.join(failures)})")
    return answers
