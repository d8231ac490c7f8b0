"""The processes of a recorder and a publisher."""

import asyncio
import gc
import sys
from functools import partial
from typing import TYPE_CHECKING, Final

import structlog

from quorumbook.client.history.database import Database
from quorumbook.client.history.schema import check_recorded
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.runtime.service.source import Source
from quorumbook.cluster.services.history.day_keeper import DayKeeper
from quorumbook.cluster.services.history.metrics import PublisherMetrics, RecorderMetrics
from quorumbook.cluster.services.history.progress import PublisherProgress
from quorumbook.cluster.services.history.publisher import BrokerSetupError, keep_publishing
from quorumbook.cluster.services.history.recorder import Recorder

if TYPE_CHECKING:
    from quorumbook.cluster.services.history.nats_connection import NatsOptions

_SWITCH_SECONDS: Final = 0.0002
"""After each answer of the database, the writing thread waits so long for the one that decodes.
With Python's 5 ms, the database would be idle for much of a transaction."""
_YOUNG_OBJECTS: Final = 500_000
"""More than the rows of a transaction, so that the garbage collector does not scan those."""
_log = structlog.get_logger()


async def run(source: Source, address: str, metrics: Address | None) -> None:
    """Record into the database at `address` until SIGTERM or SIGINT.

    Raises OSError, and DatabaseError if the database is set up wrongly.
    """
    sys.setswitchinterval(_SWITCH_SECONDS)
    gc.set_threshold(_YOUNG_OBJECTS)
    recorder = Recorder(address, source.reader)
    days = DayKeeper(address, recorder.progress)

    async def work() -> None:
        keeping = asyncio.create_task(days.run())
        try:
            await recorder.run()
        finally:
            keeping.cancel()
            await asyncio.wait([keeping])

    await until_stopped(work, RecorderMetrics(recorder.progress, days), metrics)
    _log.info("history_stopped", log_index=recorder.progress.recorded_index)


async def run_publisher(
    database: Database, server: str, options: NatsOptions, metrics: Address | None
) -> None:
    """Publish to NATS until SIGTERM or SIGINT. Raises DatabaseError, OSError, DeploymentError."""
    from quorumbook.cluster.services.history.nats_broker import (
        NatsBroker,  # Its client is optional.
    )

    check_recorded(database)
    progress = PublisherProgress()
    work = partial(keep_publishing, database, partial(NatsBroker.opened, server, options), progress)
    try:
        await until_stopped(work, PublisherMetrics(progress), metrics)
    except BrokerSetupError as error:
        raise DeploymentError(str(error)) from error
