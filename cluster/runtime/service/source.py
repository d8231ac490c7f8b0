"""Finds the cluster that a program works with."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from nacl.signing import SigningKey

from quorumbook.client.local_cluster import find_cluster
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.transport.tls import client_context
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.config import chance

SILENCE_SECONDS: float = 60.0
"""Without a byte from a node: while a transaction takes long, nothing is read."""
_TIMING: Final = ClientTiming(silence=SILENCE_SECONDS)


class Source(NamedTuple):
    """An exchange: any of its nodes, and the key that a program logs in with."""

    nodes: Sequence[Address]
    key: SigningKey
    authorities: Path | None

    def reader(self, timing: ClientTiming = _TIMING) -> Reader:
        """Return a new reader of the exchange."""
        return Reader(
            self.nodes, self.key, timing=timing, random=chance.source(), tls=self.authorities
        )

    def ask[T](self, work: Callable[[Reader], Awaitable[T]], timing: ClientTiming = _TIMING) -> T:
        """Return what `work` finds out with a reader of its own."""

        async def with_reader() -> T:
            reader = self.reader(timing)
            try:
                return await work(reader)
            finally:
                await reader.close()

        return asyncio.run(with_reader())


def find_source(
    data: Path,
    nodes: Sequence[Address] = (),
    key: Path | None = None,
    authorities: Path | None = None,
) -> Source:
    """Return the exchange; what is not given comes from the cluster in `data`."""
    if not nodes:
        cluster = find_cluster(data)
        nodes, authorities = [Address(*address) for address in cluster.addresses], cluster.tls
    if authorities is not None:
        client_context(authorities)  # A file that cannot be used is a mistake now.
    return Source(KnownNodes.of(nodes), read_key(key or data / "keys" / "history.key"), authorities)
