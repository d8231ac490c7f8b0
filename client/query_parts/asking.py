"""What all kinds of queries share."""

from __future__ import annotations

from typing import TYPE_CHECKING

from quorumbook.client.arguments import checked
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.record_types import records
from quorumbook.node.protocol import messages, refusals

if TYPE_CHECKING:
    from quorumbook.client.streams.answers import Answer
    from quorumbook.client.streams.reader import Reader


@checked
class Asking:
    """Asks a node for records."""

    def __init__(self, reader: Reader) -> None:
        """Ask through `reader`."""
        self._reader = reader

    async def status(self, *, linearizable: bool = False) -> records.StatusRecord:
        """Return the exchange's own record, as a node has executed it."""
        answer = await self._reader.ask(messages.STATUS, linearizable=linearizable)
        return records.parse_status(answer.records)

    async def _own(self, account: int) -> int:
        """Return `account`, or the key's own when it is 0."""
        if not account:
            await self._reader.connected()
            account = self._reader.account
        return account

    async def _listed(
        self,
        subject: int,
        account: int,
        identifier: int,
        linearizable: bool,  # noqa: FBT001
    ) -> Answer:
        owner = await self._own(account)
        return await self._reader.ask_all(subject, owner, identifier, linearizable=linearizable)

    async def _one(
        self,
        subject: int,
        number: int,
        identifier: int,
        linearizable: bool,  # noqa: FBT001
    ) -> bytes:
        try:
            answer = await self._reader.ask(subject, number, identifier, linearizable=linearizable)
        except QueryRefusedError as error:
            if error.reason == refusals.NOT_FOUND:
                return b""
            raise
        return answer.records
