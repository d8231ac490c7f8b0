"""Decides whether a session can go on after a node has accepted a login, or cut a connection."""

from quorumbook.client.errors import LoginRefusedError
from quorumbook.client.explanations import EXPLANATIONS
from quorumbook.client.transport.connection import (
    Accepted,
    Address,
    LoginFailedError,
    RefusedMessage,
)
from quorumbook.client.transport.refused_commands import NOT_TAKEN, RefusedCommands
from quorumbook.client.transport.resend import ResendQueue
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.refusals import Refusal


def check_login(
    address: Address, accepted: Accepted, queue: ResendQueue, commands: RefusedCommands
) -> None:
    """Raise LoginFailedError if another node must be tried, LoginRefusedError if none can help."""
    if accepted.next_sequence < queue.base:
        # It has been deposed and does not know it yet: another leader acknowledged more.
        raise LoginFailedError(
            f"{address} expects sequence {accepted.next_sequence}, "
            f"but {queue.base - 1} was acknowledged"
        )
    if accepted.next_sequence > queue.unsent:
        # Who used it is gone again, but our next commands would get the outcomes of theirs.
        raise LoginRefusedError(Refusal.SESSION_TAKEN_OVER, accepted.session)
    if accepted.signs and commands.unchecked >= queue.base:
        # A node could hide the switch, have a cancel taken out, and get the rest signed.
        raise LoginRefusedError(Refusal.SIGNATURE_REQUIRED, 0)


def reason_to_end(
    refused: RefusedMessage | None,
    queue: ResendQueue,
    commands: RefusedCommands,
    cluster_id: bytes,
    *,
    signs: bool,
) -> str:
    """Note a refusal in `commands`, and return why the session cannot go on; "" if it can."""
    if refused is None:
        return ""
    if refused.reason == refusals.SESSION_TAKEN_OVER:
        return "another client took the session over"
    is_cut = refused.reason in NOT_TAKEN
    if is_cut and not commands.take_cut(queue, refused, cluster_id, signs=signs):
        return f"the node cannot read what was sent ({refused.refusal.name})"
    is_write = refused.reason == refusals.WRITE_REFUSED
    if is_write and not commands.take_refused_write(queue):
        code = next((one for one in EXPLANATIONS if one == refused.detail), Code.MALFORMED)
        return f"the exchange refuses the signed write ({code.name}): {EXPLANATIONS[code]}"
    return ""
