"""Finds the orders that replaced others, from commands and replies alone."""

from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol.fields import field_i64

_TYPE = slice(4, 6)
_REPLACE = commands.REPLACE.to_bytes(2, "little")


def replacements_of(applied: Applied) -> dict[int, int]:
    """Return by order id the size that was asked for, of all that replaced one in this entry.

    0 asks for that of the old order, which the venue tells of right before it tells of the new one.
    """
    sizes = {
        (record.session, record.sequence): field_i64(record.frame, commands.REPLACE_LOTS)
        for record in records_of(applied.entry)
        if record.frame[_TYPE] == _REPLACE and len(record.frame) == commands.REPLACE_SIZE
    }
    if not sizes:
        return {}
    return {
        reply.result: sizes[reply.session, reply.sequence]
        for reply in replies_of(applied.replies)
        if reply.code == Code.OK and (reply.session, reply.sequence) in sizes
    }
