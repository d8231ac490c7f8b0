"""Whether a leader could have chosen an entry with hindsight, or has moved time ahead."""

import struct
from typing import Final

from quorumbook.node.domain import commands, events, terms, vault_events
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE
from quorumbook.node.engine.venue import Venue

TIME_LIMIT_NS: Final = 5_000_000_000
"""How far log time may be from a node's clock, either way."""
_RECORD: Final = struct.Struct("<I4xIH")
"""A record's session, and the length and type of its frame."""
_FRAME: Final = struct.Struct("<IH")
_OF_SETTLEMENT: Final = frozenset(
    {vault_events.BATCH_CUT, vault_events.BATCHES_SETTLED, events.CHECKPOINT_TAKEN}
)


def is_in_time(venue: Venue, entry: bytes, wall_ns: int) -> bool:
    """Return whether the entry that `venue` has just applied needs no closer look.

    Lateness does not matter in an entry that only seals batches or reports on them: nobody can
    gain by it. Such entries are what is on its way when an exchange without traders crashes.
    `late_effects` examines all other late entries.
    """
    late_ns = wall_ns - venue.stamp_ns
    if late_ns <= TIME_LIMIT_NS:
        return late_ns >= -TIME_LIMIT_NS
    return _is_of_settlers(venue, entry) and _only_settles(venue.events) and not venue.work_pending


def _is_of_settlers(venue: Venue, entry: bytes) -> bool:
    at = ENTRY_HEADER_SIZE
    while at + _RECORD.size <= len(entry):
        number, length, kind = _RECORD.unpack_from(entry, at)
        if number != 0 or kind != commands.SIGNED:
            session = venue.session(number)
            if session is None or session.key.role != terms.REPLICA:
                return False
        at += commands.RECORD_FRAME + length
    return True


def _only_settles(published: bytes) -> bool:
    at = 0
    while at < len(published):
        length, kind = _FRAME.unpack_from(published, at)
        if kind not in _OF_SETTLEMENT:
            return False
        at += length
    return True
