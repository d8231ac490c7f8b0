"""Asks each node for the keys with a role, where one node's answer must not decide."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.record_types.key_records import KeyRecord
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue.clients import OPERATOR, find_access

_SECONDS: Final = 30


def keys_at_each_node(data: Path, key: str = OPERATOR) -> list[list[KeyRecord]]:
    """Return the keys with a role, as each node knows them. Raises as `ask_each_node`."""
    return ask_each_node(data, key, lambda client: client.queries.keys(linearizable=False))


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
