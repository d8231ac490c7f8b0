"""A market's depth at any log index: a saved one, and the changes since."""

from struct import Struct
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.event_log import WHOLE_ENTRY, frames_after
from quorumbook.node.domain.events import DEPTH
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import MARKET_DATA

Levels = dict[tuple[int, int], int]
"""Lots by side and YES price."""

ALL_MARKETS: Final = 0
_LEVEL: Final = Struct("<iiq")
_HEAD: Final = Struct("<ihxxqi")
_DEPTH: Final = Struct("<40xiiq")


def pack_levels(levels: Levels) -> bytes:
    """Return a depth as the table has it."""
    return b"".join(_LEVEL.pack(price, side, lots) for (side, price), lots in levels.items())


def unpack_levels(packed: bytes) -> Levels:
    """Return a depth from the table."""
    return {(side, price): lots for price, side, lots in _LEVEL.iter_unpack(packed)}


def saved_levels(transaction: Transaction, market: int, log_index: int, ordinal: int) -> Levels:
    """Return the last saved depth of a market up to a position."""
    row = transaction.row(
        "SELECT levels FROM history_books WHERE market = ? AND (log_index, ordinal) <= (?, ?) "
        "ORDER BY log_index DESC, ordinal DESC LIMIT 1",
        (market, log_index, ordinal),
    )
    return unpack_levels(row[0]) if row else {}


def apply_depth(levels: Levels, frames: bytes, last: tuple[int, int]) -> bool:
    """Apply events of one market up to a position; return whether there were later ones."""
    offset = 0
    while offset < len(frames):
        length, kind, log_index, ordinal = _HEAD.unpack_from(frames, offset)
        if (log_index, ordinal) > last:
            return True
        if kind == DEPTH:
            price, side, lots = _DEPTH.unpack_from(frames, offset)
            if lots:
                levels[side, price] = lots
            else:
                levels.pop((side, price), None)
        offset += length
    return False


def levels_at(
    transaction: Transaction, market: int, log_index: int, ordinal: int = WHOLE_ENTRY
) -> Levels:
    """Return the depth of a market after a log entry, or after one of its events."""
    saved = transaction.row(
        "SELECT log_index, ordinal FROM history_books WHERE market = ? "
        "AND (log_index, ordinal) <= (?, ?) ORDER BY log_index DESC, ordinal DESC LIMIT 1",
        (ALL_MARKETS, log_index, ordinal),
    )
    position = saved or (0, WHOLE_ENTRY)
    levels = saved_levels(transaction, market, *position)
    for frames in frames_after(transaction, MARKET_DATA, *position):
        own = select_events(frames, MARKET_DATA, market, 0)
        if apply_depth(levels, own, (log_index, ordinal)) or _first_index(frames) > log_index:
            break
    return levels


def _first_index(frames: bytes) -> int:
    return int(_HEAD.unpack_from(frames)[2])
