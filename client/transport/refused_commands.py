"""Commands whose bytes no node takes, however often they are sent."""

from typing import TYPE_CHECKING, Final

from quorumbook.client.errors import CommandRefusedError
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import ATTEST, FRAME_TYPE
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.attestation import is_attested
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.framing import FrameScanner

if TYPE_CHECKING:
    from quorumbook.client.replies import Reply
    from quorumbook.client.transport.connection import RefusedMessage
    from quorumbook.client.transport.resend import ResendQueue

_MALFORMED = range(refusals.FRAME_LENGTH_INVALID, refusals.STEP_INVALID + 1)
WRONG_BYTES: Final = frozenset({*_MALFORMED, refusals.SIGNATURE_INVALID})
"""Why a node cuts a connection when the same bytes would end the next one, too."""
NOT_TAKEN: Final = WRONG_BYTES | {refusals.RULES_UNSUPPORTED}
"""The same, with commands that the cluster cannot execute as it is now."""
_TRIALS = 3
"""A command is sent so often before it counts as wrong: bytes may be damaged on their way."""


class RefusedCommands:
    """Finds the command for which connections are cut, and takes it out of the way.

    One that asks for nothing goes in its place, under its sequence. Its reply is final: a rejection
    says that the first was not executed. If it was, by another node say, the reply is the first's.
    """

    def __init__(self) -> None:
        """Start with none."""
        self._suspect = 0
        self._cuts = 0
        self._refused_at = 0
        self._refused_writes = 0
        self._reasons: dict[int, refusals.Refusal] = {}
        self.unchecked = 0
        """The highest sequence whose command was taken out on a node's word alone."""

    def take_cut(
        self, queue: ResendQueue, refused: RefusedMessage, cluster_id: bytes, *, signs: bool = False
    ) -> bool:
        """Note that a connection was cut for what was sent; tell whether the session can go on.

        A client that `signs` checks the node's claim. Otherwise a node could have it drop a cancel,
        and run the next order.
        """
        suspect = refused.resend_from
        if not queue.base <= suspect < queue.sent:  # The node does not say which it was.
            suspect = _badly_signed(queue, cluster_id) or queue.base
        if suspect != self._suspect:
            self._suspect, self._cuts = suspect, 0
        self._cuts += 1
        if self._cuts < _TRIALS or not queue.outstanding:
            return True
        if signs and not _may_be_refused(queue.frame(suspect), suspect, cluster_id):
            return False
        if not signs:
            self.unchecked = max(self.unchecked, suspect)
        nothing = CommandFrames(suspect)
        nothing.cancel(0, 0, 0, 0)
        self._reasons[suspect] = refused.refusal
        return queue.substitute(suspect, nothing.take())

    def take_refused_write(self, queue: ResendQueue) -> bool:
        """Note that a signed write was refused; tell whether signing it again may help."""
        if queue.base != self._refused_at:
            self._refused_at, self._refused_writes = queue.base, 0
        self._refused_writes += 1
        return self._refused_writes < _TRIALS

    def accepted(self, reply: Reply) -> Reply:
        """Return `reply` if its command was executed.

        Raises RejectedError, or CommandRefusedError if the venue never got to see it.
        """
        reason = self._reasons.pop(reply.sequence, None)
        if reason is not None and reply.code != Code.OK:
            raise CommandRefusedError(reply.sequence, reason)
        return reply.accepted()


def _may_be_refused(frame: bytes, sequence: int, cluster_id: bytes) -> bool:
    """Tell whether an honest node can have cut the connection for this command."""
    scanner = FrameScanner(messages.MAX_CLIENT_FRAME)
    scanner.open(1, sequence, 1)
    scanner.feed(frame)
    is_forged = not all(is_attested(cluster_id, one) for one in scanner.attestations)
    return scanner.count != 1 or scanner.rules_asked != 0 or is_forged


def _badly_signed(queue: ResendQueue, cluster_id: bytes) -> int:
    """Return the sequence of the first attestation that its resolver has not signed, or 0."""
    for sequence, frame in queue.unanswered():
        kind = int.from_bytes(frame[FRAME_TYPE : FRAME_TYPE + 2], "little")
        if kind == ATTEST and not is_attested(cluster_id, frame):
            return sequence
    return 0
