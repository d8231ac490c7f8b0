"""Acts of operators, resolvers and brokers, as the log has them: the same lines on every node."""

from struct import Struct
from typing import TYPE_CHECKING, Final

import structlog

from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_senders import ACCOUNT, COMMAND_SENDERS
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.commands import COMMAND_BODY, RECORD_FRAME
from quorumbook.node.domain.replies import REPLY_SIZE
from quorumbook.node.protocol.admin_commands import ActFinder
from quorumbook.node.telemetry.audit_log import LogRateLimit
from quorumbook.node.wallet.registration import read_registration
from quorumbook.node.wallet.signed_frames import SIZES, is_authorised

if TYPE_CHECKING:
    from collections.abc import Mapping

    from quorumbook.node.engine.venue import Venue
    from quorumbook.node.telemetry.audit_log import Note

ACT: Final = "act"
ATTEMPT: Final = "attempt"
REGISTRATION: Final = "registration"
COMPLETE: Final = "acts_complete"
MISSING: Final = "acts_missing"
CARRIED: Final = ("index", "place")
"""The position of the last admin command, because a restarted node applies entries again."""
ACT_ALLOWANCES: Final = {
    ATTEMPT: LogRateLimit(100, 1, ("command", "public_key")),
    REGISTRATION: LogRateLimit(1_000, 1, ("signed", "owner")),
}
_ALL: Final = 1 << 31
"""The position after all records of an entry."""
_NANOSECONDS: Final = 1_000_000
_RECORD: Final = Struct("<iiihhq")
_REPLY: Final = Struct("<8xiiqqqq")
_NOT_RUN: Final = frozenset(
    {Code.UNKNOWN_SESSION, Code.SEQUENCE_GAP, Code.REPLY_FORGOTTEN}
    | {Code.SIGNATURE_MISSING, Code.SIGNATURE_INVALID, Code.WRITE_EXPIRED, Code.WRITE_NOT_CHECKED}
)

log = structlog.get_logger("audit")


class AdminCommandLog:
    """Finds the admin commands in each applied entry, and logs them once.

    Trading commands are not logged here, because they are in the replicated log. A command that its
    key's role does not allow is logged as an *attempt*.
    """

    def __init__(self, note: Note, last: Mapping[str, int]) -> None:
        """Continue after the last logged command.

        `last` has the `CARRIED` fields of the last line.
        """
        self._note = note
        self._index = last.get("index", 0)
        self._place = last.get("place", -1)
        self._finder = ActFinder()

    def begin(self, index: int) -> None:
        """Continue from a state at `index`.

        If it includes entries after the last logged command, log that.
        """
        if index > self._index:
            self._note(MISSING, after=self._index, index=index, place=_ALL)
            self._index, self._place = index, _ALL

    def applied(self, venue: Venue, entry: bytes) -> None:
        """Log the admin commands of the entry that `venue` has just applied."""
        index = venue.log_index
        found = self._finder.find(entry)
        executed: set[tuple[int, int]] = set()
        for place, at in found:
            if (index, place) > (self._index, self._place):
                self._take(venue, entry, place, at, executed)
        if venue.snapshot_due and index >= self._index:
            # A node that starts from the snapshot then knows that nothing was missed.
            self._note(COMPLETE, index=index, place=_ALL)
            self._index, self._place = index, _ALL

    def _take(
        self, venue: Venue, entry: bytes, place: int, at: int, executed: set[tuple[int, int]]
    ) -> None:
        session, _, length, kind, _, sequence = _RECORD.unpack_from(entry, at)
        if session == 0 and kind in SIZES:
            start = at + RECORD_FRAME
            self._take_registration(venue, kind, entry[start : start + length], place)
            return
        _, code, _, index, result, _ = _REPLY.unpack_from(venue.replies, place * REPLY_SIZE)
        if index != venue.log_index or code in _NOT_RUN or (session, sequence) in executed:
            return  # Not executed here: not signed, out of sequence, or sent again.
        executed.add((session, sequence))
        known = venue.state.sessions.get(session)
        key = known.key if known is not None else None
        role = key.role if key is not None else 0  # Its session may be closed by now.
        is_ordinary = role in {terms.TRADER, terms.REPLICA}
        if is_ordinary and COMMAND_SENDERS[kind] == ACCOUNT:
            return
        event = ATTEMPT if is_ordinary or code == Code.NOT_PERMITTED else ACT
        start = at + RECORD_FRAME
        self._note(
            event,
            time_ms=venue.stamp_ns // _NANOSECONDS,
            index=index,
            place=place,
            command=CommandType(kind).name,
            code=Code(code).name,
            result=result,
            role=terms.Role(role).name if role else "",
            public_key=key.public_key.hex() if key is not None else "",
            session=session,
            sequence=sequence,
            body=entry[start + COMMAND_BODY : start + length].hex(),
        )
        self._index, self._place = index, place

    def _take_registration(self, venue: Venue, kind: int, frame: bytes, place: int) -> None:
        """Log a key registration or an approval, and whether the owner's wallet has signed it.

        The leader has verified the signature. If a leader did not, all other nodes detect it here.
        """
        if len(frame) != SIZES[kind]:
            return  # Not executed.
        said = read_registration(frame)
        is_signed = is_authorised(frame)
        _, code, *_ = _REPLY.unpack_from(venue.replies, place * REPLY_SIZE)
        facts = {
            "index": venue.log_index,
            "place": place,
            "command": CommandType(kind).name,
            "code": Code(code).name,
            "owner": said.owner.hex(),
            "public_key": said.public_key.hex(),
            "rights": said.rights,
        }
        if not is_signed:
            log.critical("registration_forged", **facts)
        self._note(REGISTRATION, time_ms=venue.stamp_ns // _NANOSECONDS, signed=is_signed, **facts)
        self._index, self._place = venue.log_index, place
