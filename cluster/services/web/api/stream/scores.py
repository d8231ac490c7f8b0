"""The stream of the scores of all running matches."""

import asyncio
from contextlib import suppress

from msgspec.structs import replace

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.api.routes.scores import Score, current_scores
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.live_prices import READ_SECONDS
from quorumbook.cluster.services.web.api.stream.messages import ScoresMessage, encode
from quorumbook.cluster.services.web.api.stream.topics import Topic
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task


class ScoresTopic(Topic):
    """Reads the table once for all followers. While the database fails, the scores grow old."""

    def __init__(self, services: Services) -> None:
        """Begin to read."""
        super().__init__()
        self._services = services
        self._scores: list[Score] = []
        self._sequence = 0
        self._reading = shared_task(self._run())

    def close(self) -> None:
        """Stop."""
        super().close()
        self._reading.cancel()

    async def _run(self) -> None:
        while True:
            with suppress(DatabaseError):  # The database has its own alert.
                await self._read()
            self._snapshot = None  # Its ages are out of date.
            await asyncio.sleep(READ_SECONDS)

    async def _read(self) -> None:
        sent = {one.event: one.time for one in self._scores}
        self._scores = await current_scores(self._services)
        if changed := [one for one in self._scores if one.time != sent.get(one.event)]:
            previous, self._sequence = self._sequence, self._sequence + 1
            self.publish(encode(ScoresMessage("update", self._sequence, previous, changed)))

    def _write_snapshot(self) -> bytes:
        scores = [replace(one, age_ms=max(0, now_ms() - one.time)) for one in self._scores]
        return encode(ScoresMessage("snapshot", self._sequence, self._sequence, scores))
