"""Delays the signature of a batch until enough replicas have stated the entry that sealed it.

There is no limit on this wait: silence is never consent, because a leader can cause it.
"""

import asyncio
from typing import Final

from quorumbook.client.record_types.confirmation_records import ConfirmationRecord
from quorumbook.client.record_types.vault_records import VaultRecord, WholeBatch
from quorumbook.cluster.services.settlement.alarms import UnconfirmedAlarm
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import VerifiedBatch

ALARM_S: Final = 60.0
"""For a wait for the settler's own node, which runs and may have refused the entry."""
OTHER_REPLICA_ALARM_S: Final = 300.0
"""For a wait for another replica. Its machine may be rebooting, which should wake nobody."""


class ConfirmationWait:
    """Decides whether a batch may be signed now. It asks only the settler's own node."""

    def __init__(self, exchange: VenueClient) -> None:
        """Ask the node of `exchange`."""
        self._exchange: Final = exchange
        self._sequence = 0
        self._since = 0.0
        self._alarm: UnconfirmedAlarm | None = None
        self._alarm_after = ALARM_S
        self.seconds = 0.0
        """How long the next batch has waited; 0 while none does."""

    async def allows(
        self, state: VaultRecord, batch: WholeBatch, judged: VerifiedBatch, last_judged: int
    ) -> bool:
        """Return whether a batch is confirmed, or need not be. Raises ClientError."""
        found, record = await self._exchange.confirmation(), batch.record
        if found.required and found.confirmed_index < record.log_index:
            self._wait(batch, found)
            return False
        self.pass_to(record.sequence)
        if not found.required:
            return True
        # The node's state may have been replaced since the batch was verified, or read.
        header, again = judged.header, await self._exchange.batch(record.sequence)
        return (
            last_judged <= state.sequence
            and (header.log_index, header.state_digest) == (record.log_index, record.state_digest)
            and again is not None
            and again.record._replace(signatures=record.signatures) == record
            and again.payload == batch.payload
        )

    def _wait(self, batch: WholeBatch, found: ConfirmationRecord) -> None:
        now, record = asyncio.get_running_loop().time(), batch.record
        if self._sequence != record.sequence:
            self._sequence, self._since = record.sequence, now
        self.seconds = now - self._since
        slowest = 0 if found.stated_index < record.log_index else found.slowest_key
        self._alarm = UnconfirmedAlarm(record.sequence, found.needed, found.replicas, slowest)
        self._alarm_after = OTHER_REPLICA_ALARM_S if slowest else ALARM_S

    def pass_to(self, sequence: int) -> None:
        """End the wait for a batch that is confirmed, or has settled without this settler."""
        if self._sequence <= sequence:
            self._sequence, self.seconds, self._alarm = 0, 0.0, None

    async def step(self) -> None:
        """Raise an alarm while a batch waits long."""
        if self._alarm is not None and self.seconds >= self._alarm_after:
            raise self._alarm.with_traceback(None)
