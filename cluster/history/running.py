"""The processes of a recorder and a publisher: what they read, what they serve, and their end."""

from __future__ import annotations

import asyncio
import random
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple, Protocol, TypeVar

import structlog
from nacl.signing import SigningKey

from quorumbook.client.history.database import Database
from quorumbook.client.history.schema import check_recorded
from quorumbook.client.local_cluster import find_cluster
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.transport.tls import client_context
from quorumbook.cluster.history.metrics import PublisherMetrics, RecorderMetrics
from quorumbook.cluster.history.progress import PublisherProgress
from quorumbook.cluster.history.publisher import BrokerSetupError, keep_publishing
from quorumbook.cluster.history.recorder import Recorder
from quorumbook.cluster.local.deployment import read_key
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.settlement.log_rotation import reopen_on_signal
from quorumbook.cluster.settlement.settler.metrics import serve
from quorumbook.node.stop_signals import stopping_with

if TYPE_CHECKING:
    from prometheus_client.core import Metric

    from quorumbook.cluster.history.nats_connection import NatsOptions

SILENCE_SECONDS: float = 60.0
"""Without a byte from a node: while a transaction takes long, nothing is read."""
_TIMING: Final = ClientTiming(silence=SILENCE_SECONDS)
_T = TypeVar("_T")
_log = structlog.get_logger()


class Figures(Protocol):
    """What a long-running program tells Prometheus and health checks."""

    def collect(self) -> Iterator[Metric]:
        """Yield every figure."""

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""


class Source(NamedTuple):
    """The exchange to record: any of its nodes, and the key of a reader or a broker."""

    nodes: Sequence[Address]
    key: SigningKey
    authorities: Path | None

    def reader(self, timing: ClientTiming = _TIMING) -> Reader:
        """Return a new reader of the exchange."""
        return Reader(
            self.nodes, self.key, timing=timing, random=random.SystemRandom(), tls=self.authorities
        )

    def ask(self, work: Callable[[Reader], Awaitable[_T]], timing: ClientTiming = _TIMING) -> _T:
        """Return what `work` finds out with a reader of its own."""

        async def with_reader() -> _T:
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
    """Return the exchange to record; what is not given comes from the cluster in `data`."""
    if not nodes:
        cluster = find_cluster(data)
        nodes, authorities = [Address(*address) for address in cluster.addresses], cluster.tls
    if authorities is not None:
        client_context(authorities)  # A file that cannot be used is a mistake now.
    return Source(KnownNodes.of(nodes), read_key(key or data / "keys" / "history.key"), authorities)


async def run(source: Source, address: str, metrics: Address | None) -> None:
    """Record into the database at `address` until SIGTERM or SIGINT.

    Raises OSError, and DatabaseError if the database is set up wrongly.
    """
    recorder = Recorder(address, source.reader)
    await until_stopped(recorder.run, RecorderMetrics(recorder.progress), metrics)
    _log.info("history_stopped", log_index=recorder.progress.recorded_index)


async def run_publisher(
    database: Database, server: str, options: NatsOptions, metrics: Address | None
) -> None:
    """Publish to NATS until SIGTERM or SIGINT. Raises DatabaseError, OSError, DeploymentError."""
    from quorumbook.cluster.history.nats_broker import NatsBroker  # Its client is optional.

    check_recorded(database)
    progress = PublisherProgress()
    work = partial(keep_publishing, database, partial(NatsBroker.opened, server, options), progress)
    try:
        await until_stopped(work, PublisherMetrics(progress), metrics)
    except BrokerSetupError as error:
        raise DeploymentError(str(error)) from error


async def until_stopped(
    work: Callable[[], Awaitable[None]],
    figures: Figures,
    metrics: Address | None,
) -> None:
    """Do work until SIGTERM or SIGINT, and serve its metrics and health. Raises OSError."""
    with ExitStack() as ending:
        if metrics is not None:
            ending.callback(serve(figures, *metrics, trouble=figures.trouble))
        task = asyncio.ensure_future(work())
        ending.enter_context(stopping_with(task.cancel))
        reopen_on_signal()
        with suppress(asyncio.CancelledError):
            await task
