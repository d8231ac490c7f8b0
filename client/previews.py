"""Previews show what an order would do, without placing it."""

import struct
from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import member_of
from quorumbook.client.formats import records as formats
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MatchKind

_FILL = struct.Struct("<iiq")


class PreviewFill(NamedTuple):
    """Lots that would fill at one price, which is that of the order's outcome."""

    price: int
    kind: MatchKind
    lots: int


class Preview(NamedTuple):
    """What an order would do at `log_index`. Money is in micro-USDC."""

    log_index: int
    stamp_ns: int
    code: Code
    """OK, or why the order would be rejected."""
    filled: int
    rested: int
    value: int
    """What the fills would cost a buyer, or bring a seller, without the fee."""
    fee: int
    cash_free: int
    """The account's free cash behind it."""
    fills: list[PreviewFill]

    @property
    def average_price(self) -> Decimal | None:
        """The average price of the fills in USDC per share, or None if nothing would fill."""
        if not self.filled:
            return None
        return Decimal(self.value) / self.filled / 10_000


def parse_preview(log_index: int, record: bytes) -> Preview:
    """Read the record of a preview."""
    code, count, stamp_ns, filled, rested, value, fee, cash_free = formats.PREVIEWED.unpack_from(
        record
    )
    fills = [
        PreviewFill(price, member_of(MatchKind, kind), lots)
        for price, kind, lots in _FILL.iter_unpack(record[formats.PREVIEWED.size :])
    ]
    assert len(fills) == count
    return Preview(
        log_index, stamp_ns, member_of(Code, code), filled, rested, value, fee, cash_free, fills
    )
