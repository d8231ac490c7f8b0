"""The reply to one command."""

from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import lots_in_shares, member_of, prints
from quorumbook.client.errors import RejectedError
from quorumbook.client.formats import messages as formats
from quorumbook.node.domain.codes import Code

REPLY_BYTES = formats.REPLY.size
_new = tuple.__new__
"""Makes a named tuple without its constructor, which is interpreted."""


@prints(code=Code)
class Reply(NamedTuple):
    """The reply to a command that was executed.

    `result` is the number or ID that it created, `filled` the lots that filled at once. For
    an order that still waits for a taker delay, `filled` is below 0: see `is_waiting`.
    """

    session: int
    code: int
    sequence: int
    log_index: int
    result: int
    filled: int

    @property
    def shares_filled(self) -> Decimal:
        """The shares that filled at once."""
        return lots_in_shares(max(self.filled, 0))

    @property
    def is_waiting(self) -> bool:
        """Whether the order waits for its market's taker delay: see `OrderEntry.result_of`."""
        return self.filled < 0 and self.code == Code.OK

    @property
    def delay_ns(self) -> int:
        """How long the order waits, or 0."""
        return max(-self.filled, 0)

    def accepted(self) -> Reply:
        """Return this reply, or raise RejectedError if the command was rejected."""
        if self.code != Code.OK:
            waits = self.code == Code.MARKET_UNCROSSING and self.delay_ns > 0
            code = Code.ORDER_WAITING if waits else member_of(Code, self.code)
            raise RejectedError(code, self.sequence, self.log_index, self.result, self.delay_ns)
        return self


def parse_replies(frames: bytes) -> list[Reply]:
    """Read all reply frames in `frames`."""
    if len(frames) == REPLY_BYTES:
        return [_new(Reply, formats.REPLY.unpack(frames))]
    return [_new(Reply, fields) for fields in formats.REPLY.iter_unpack(frames)]
