"""The real engine as a settler's venue, in one process and without a network."""

from typing import Any

from quorumbook.client.record_types import vault_records as records
from quorumbook.client.record_types.confirmation_records import (
    ConfirmationRecord,
    parse_confirmation,
)
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Role
from quorumbook.node.gateway.queries.vault_reads import find_of_vault
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE, Subject
from tests.support.commands import basic as c
from tests.support.commands.vault import BatchSign, InboxSeen, VaultSeen
from tests.support.engine.vault_venue import REPLICAS
from tests.support.engine.venue_driver import VenueDriver


class EngineExchange:
    """Implements `VenueClient` for one replica."""

    def __init__(self, driver: VenueDriver, number: int) -> None:
        """Grant the key of replica 0, 1 or 2."""
        self._driver, self._venue = driver, driver.venue
        self._key = driver.execute(c.KeyGrant(REPLICAS[number], Role.REPLICA)).result
        self._session = driver.open_session(REPLICAS[number])

    def _ask(self, subject: int, number: int = 0, identifier: int = 0) -> bytes:
        found = find_of_vault(self._venue.state, subject, number, identifier, 0, 10**7)
        return b"" if found is None else found.records

    async def key(self) -> int:
        return self._key

    async def state(self) -> records.VaultRecord:
        return records.parse_vault(self._ask(Subject.VAULT))

    async def last_sealed_batch(self) -> int:
        return (await self.state()).sequence

    async def confirmation(self) -> ConfirmationRecord:
        return parse_confirmation(bytes(CONFIRMATION_SIZE))

    async def batch(self, sequence: int) -> records.WholeBatch | None:
        found = self._ask(Subject.BATCH, 0, sequence)
        return records.parse_batch(found) if found else None

    async def pieces(self, sequence: int) -> list[bytes] | None:
        found = self._ask(Subject.PIECE, 0, sequence)
        if not found or (record := records.parse_piece(found)[0]).deleted:
            return None
        answers = (self._ask(Subject.PIECE, index, sequence) for index in range(record.pieces))
        return [records.parse_piece(answer)[1] for answer in answers]

    async def reported_entries(self) -> list[records.ReportedEntryRecord]:
        return records.parse_reported_entries(self._ask(Subject.SIGHTINGS, self._key))

    async def replicas(self) -> list[records.ReplicaRecord]:
        return records.parse_replicas(self._ask(Subject.REPLICAS))

    async def books(self) -> VenueBooks:
        accounts = records.parse_vault_accounts(self._ask(Subject.HOLDERS))
        return VenueBooks(accounts, records.parse_position_changes(self._ask(Subject.LANES)))

    async def report_inbox_entry(self, *seen: Any) -> None:
        self._execute(InboxSeen(*seen))

    async def sign_batch(
        self,
        sequence: int,
        digest: bytes,
        signature: bytes,
        vault_version: int = 1,
        vault_revision: int = 0,
    ) -> None:
        self._execute(BatchSign(sequence, digest, signature, vault_version, vault_revision))

    async def report_progress(self, posted: int, safe: int, final: int) -> None:
        self._execute(VaultSeen(posted, safe, final))

    def _execute(self, command: c.Command) -> None:
        reply, _ = self._driver.try_execute(command, self._session)
        assert reply.code in {Code.OK, Code.INBOX_INDEX_INVALID, Code.UNKNOWN_BATCH}, reply
