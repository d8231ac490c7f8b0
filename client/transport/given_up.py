"""Keeps the client from resending risky commands after their caller has stopped waiting.

This covers orders, payments, grants, and opening or resolving markets. The client sends a no-op in
place of each abandoned command, with the same sequence number, so later commands still run once and
in order. Cancels and other commands that only reduce risk are always sent. A grant that lowers a
budget cannot be told from one that raises it, so it is dropped too, and its caller must repeat it.
"""

from typing import TYPE_CHECKING, Final

from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import PauseLevel
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.fields import field_i32

if TYPE_CHECKING:
    from quorumbook.client.transport.resend import ResendQueue

UNSIGNED_SECONDS: Final = 20.0
"""An unsigned command is still sent for so long. A signature is itself valid for 30 seconds."""
_DROPPED: Final = frozenset(
    {
        *(commands.PLACE, commands.PLACE_WITH_TERMS, commands.REPLACE, commands.QUOTE),
        *(commands.AMEND, commands.AMEND_WITH_EXPIRY, commands.ORDER_GROUP_RESET),
        *(commands.SPLIT, commands.MERGE_SETS, commands.CONVERT, commands.MERGE_OUTCOMES),
        *(commands.PARLAY_PLACE, commands.PARLAY_CASH_OUT, commands.PARLAY_ACCEPT),
        *(commands.TRANSFER, commands.WITHDRAW_REQUEST, commands.STOP_LIFT),
        *(commands.MARKET_OPEN, commands.MARKET_RESOLVE, commands.MARKET_VOID),
        *(commands.EVENT_RESOLVE, commands.PROPOSE, commands.DECIDE, commands.AUCTION_CALL),
        *(commands.APPROVAL_SET, commands.AGENT_SET, commands.KEY_GRANT, commands.EVENT_PROPOSE),
        *(commands.MARKETS_PROPOSE, commands.EVENT_REOPEN, commands.OUTCOME_ADD),
        *(commands.RESULTS_WITHDRAW, commands.EVENT_STEP),
        *(commands.EVENT_TIMES, commands.STAFF_APPOINT, commands.MAKER_FUND),
    }
)


def drop_given_up(queue: ResendQueue, given_up: dict[int, float], before: float) -> None:
    """Replace the commands that are to be sent, and were given up by a time.

    `given_up` has the times by sequence. Those that are answered or replaced are removed from it.
    """
    due = {one for one, at in given_up.items() if at <= before and one >= queue.sent}
    for one in [one for one in given_up if one < queue.base or one in due]:
        del given_up[one]
    if due:
        queue.change_waiting(due, _harmless)


def _harmless(sequence: int, frame: bytes) -> bytes:
    at = commands.FRAME_TYPE
    kind = int.from_bytes(frame[at : at + 2], "little")
    resumes = kind == commands.PAUSE and field_i32(frame, commands.PAUSE_LEVEL) == PauseLevel.NONE
    return no_op(sequence, frame) if kind in _DROPPED or resumes else frame


def no_op(sequence: int, _replaced: bytes) -> bytes:
    """Return a command that the exchange rejects, to send in the place of another."""
    nothing = CommandFrames(sequence)
    nothing.cancel(0, 0, 0, 0)
    return nothing.take()
