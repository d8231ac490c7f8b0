"""Questions on their way to a node, and what it answers."""

import asyncio
from typing import TYPE_CHECKING, NamedTuple

from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.formats import messages as formats
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.fields import field_i64

if TYPE_CHECKING:
    from quorumbook.client.transport.connection import Connection, RefusedMessage


class Answer(NamedTuple):
    """Records that were true at `log_index`."""

    log_index: int
    record_size: int
    records: bytes
    cursor: int


class Answers:
    """Who waits for the answer to which request."""

    def __init__(self) -> None:
        """Start with nobody."""
        self._waiting: dict[int, asyncio.Future[bytes]] = {}

    def is_waiting(self) -> bool:
        """Return whether any question has no answer yet."""
        return bool(self._waiting)

    async def of(self, connection: Connection, request: int, frame: bytes) -> Answer:
        """Send `frame`, and return the answer to it.

        Raises QueryRefusedError, or ConnectionError when the connection is lost first.
        """
        future = asyncio.get_running_loop().create_future()
        self._waiting[request] = future
        try:
            connection.write(frame)
            answer: bytes = await future
        finally:
            self._waiting.pop(request, None)
            # A refusal refers to this frame. The cycle would need a pause of the garbage collector.
            del future
        _, _, _, size, log_index, next_cursor, _ = formats.ANSWER.unpack_from(answer)
        return Answer(log_index, size, answer[messages.ANSWER_RECORDS :], next_cursor)

    def take(self, frame: bytes) -> None:
        """Hand an ANSWER to who asked."""
        future = self._waiting.get(field_i64(frame, messages.ANSWER_REQUEST))
        if future is not None and not future.done():
            future.set_result(frame)

    def take_refusal(self, refused: RefusedMessage) -> bool:
        """Hand a REFUSED to who asked; tell whether it was about a question."""
        future = self._waiting.get(refused.request)
        if future is None or future.done():
            return False
        future.set_exception(QueryRefusedError(refused.refusal, refused.detail))
        return True

    def drop(self) -> None:
        """Tell all who wait that the connection is lost."""
        for future in self._waiting.values():
            if not future.done():
                future.set_exception(ConnectionError("the connection was lost"))
