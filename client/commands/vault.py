"""Commands and queries about the vault that holds the users' USDC."""

from enum import IntEnum

from quorumbook.client.arguments import checked
from quorumbook.client.commands.order_entry import CommandSender
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.record_types import vault_records
from quorumbook.client.record_types.confirmation_records import (
    ConfirmationRecord,
    parse_confirmation,
)
from quorumbook.client.replies import Reply
from quorumbook.client.streams.reader import Reader
from quorumbook.node.protocol import messages, refusals


class Stage(IntEnum):
    """How far a change has been settled on the chain. In the log it is final from the start."""

    COMMITTED = 0
    """Stored by a majority of the nodes, in no batch yet."""
    BATCHED = 1
    POSTED = 2
    """In a block that the chain may still revert. Then the same batch is posted again."""
    SAFE = 3
    FINAL = 4


@checked
class Vault:
    """Commands of settlers and of the operator who binds a vault, and queries about both.

    By default any node answers a query at once, from what it has applied.
    """

    def __init__(self, sender: CommandSender, reader: Reader) -> None:
        """Send with `sender` and ask through `reader`."""
        self._sender = sender
        self._reader = reader

    async def bind(
        self, chain_id: int, vault: bytes, fee_owner: bytes, version: int = 0, revision: int = 0
    ) -> Reply:
        """Bind the venue to a vault, for all deposits and withdrawals. Only before any deposit.

        `version` is that of the vault's contract. With 0, and before rules 3, the venue learns it
        from the first signatures. The same holds for its `revision` since rules 9. Trades count
        towards fallback prices only once the venue knows both.
        """
        bound = (chain_id, vault, fee_owner, version, revision)
        return await self._sender.execute(lambda f: f.vault_bind(*bound))

    async def report_inbox_entry(
        self, index: int, kind: int, holder: int, owner: bytes, value: bytes, entry_hash: bytes
    ) -> Reply:
        """Report an entry of the vault's inbox; `result` is the last entry that was processed."""
        seen = (index, kind, holder, owner, value, entry_hash)
        return await self._sender.execute(lambda f: f.inbox_seen(*seen))

    async def sign_batch(
        self,
        sequence: int,
        digest: bytes,
        signature: bytes,
        vault_version: int = 0,
        vault_revision: int = 0,
    ) -> Reply:
        """Add a signature to a batch; `result` is how many keys have signed this digest.

        `vault_version` is that of the vault's contract, 0 if you do not know it. Under rules 2,
        batches for version 2 also carry new closing times of markets. Under rules 9, those for
        version 3 carry fallback prices from `vault_revision` 3 on.
        """
        signed = (sequence, digest, signature, vault_version, vault_revision)
        return await self._sender.execute(lambda f: f.batch_sign(*signed))

    async def report_progress(self, posted: int, safe: int, final: int) -> Reply:
        """Report the vault's last batch: newest, newest safe and newest final."""
        return await self._sender.execute(lambda f: f.vault_seen(posted, safe, final))

    async def state(self, *, linearizable: bool = False) -> vault_records.VaultRecord | None:
        """Return the vault's record, or None if the venue has no vault."""
        found = await self._found(messages.VAULT, 0, linearizable=linearizable)
        return vault_records.parse_vault(found) if found else None

    async def silent_at_ns(self, *, linearizable: bool = False) -> int:
        """Return when new orders are refused unless a settler reports; 0 if they never are."""
        try:
            found = await self._found(messages.SETTLERS, 0, linearizable=linearizable)
        except QueryRefusedError as error:
            if error.reason != refusals.SUBJECT_UNKNOWN:
                raise
            return 0  # A node without rules 9.
        return vault_records.parse_settlers(found).silent_at_ns if found else 0

    async def batch(self, sequence: int) -> vault_records.WholeBatch | None:
        """Return a batch with its signatures and payload, or None if it is not stored."""
        found = await self._found(messages.BATCH, sequence, linearizable=False)
        return vault_records.parse_batch(found) if found else None

    async def pieces(self, sequence: int) -> list[bytes] | None:
        """Return the payloads that come before a batch's own, with version 3 of the vault.

        None if they are not stored: they are deleted once the batch is posted.
        """
        payloads: list[bytes] = []
        while found := await self._found(
            messages.PIECE, sequence, linearizable=False, number=len(payloads)
        ):
            record, payload = vault_records.parse_piece(found)
            if record.deleted:
                break
            if payload:
                payloads.append(payload)
            if len(payloads) >= record.pieces:
                return payloads
        return None

    async def batches(self) -> list[vault_records.BatchRecord]:
        """Return the sealed batches that are not final yet, and the last final one."""
        return vault_records.parse_batches(await self._all(messages.BATCHES))

    async def stage(self, log_index: int) -> Stage:
        """Return how far what happened at a log index, such as a fill, has been settled.

        If a batch was sealed within the same log entry, it counts only when no change waits for the
        next batch. So the answer may be too low for a while, but never too high.
        """
        state = await self.state(linearizable=True)
        batches = await self.batches()
        covering = next((one for one in batches if one.log_index > log_index), None)
        if state is None or not batches:
            return Stage.COMMITTED
        if covering is None and state.lanes == 0:
            covering = batches[-1]
        if covering is None:
            return Stage.COMMITTED
        reached = (state.posted, state.safe, state.final)
        return Stage(1 + sum(covering.sequence <= sequence for sequence in reached))

    async def accounts(self) -> list[vault_records.VaultAccountRecord]:
        """Return the vault's accounts."""
        return vault_records.parse_vault_accounts(await self._all(messages.HOLDERS))

    async def account(self, account: int) -> vault_records.VaultAccountRecord | None:
        """Return the vault's record of an account of the exchange.

        None before its owner's first deposit, and for a subaccount.
        """
        if not account:
            return None
        found = vault_records.parse_vault_accounts(await self._all(messages.HOLDERS, account))
        return next(iter(found), None)

    async def position_changes(self) -> list[vault_records.PositionChangeRecord]:
        """Return the net positions of the vault's accounts, and their changes since the batch."""
        return vault_records.parse_position_changes(await self._all(messages.LANES))

    async def reported_entries(self, key: int) -> list[vault_records.ReportedEntryRecord]:
        """Return the inbox entries that the replica with this key has reported."""
        return vault_records.parse_reported_entries(await self._all(messages.SIGHTINGS, key))

    async def replicas(self) -> list[vault_records.ReplicaRecord]:
        """Return which batches each replica has seen in the vault."""
        return vault_records.parse_replicas(await self._all(messages.REPLICAS))

    async def confirmation(self) -> ConfirmationRecord:
        """Return how far the replicas have confirmed the history of the node that answers."""
        answer = await self._reader.ask(messages.CONFIRMATION, linearizable=False)
        return parse_confirmation(answer.records)

    async def _all(self, subject: int, number: int = 0) -> bytes:
        return (await self._reader.ask_all(subject, number, linearizable=False)).records

    async def _found(
        self, subject: int, identifier: int, *, linearizable: bool, number: int = 0
    ) -> bytes:
        try:
            answer = await self._reader.ask(subject, number, identifier, linearizable=linearizable)
        except QueryRefusedError as error:
            if error.reason == refusals.NOT_FOUND:
                return b""
            raise
        return answer.records
