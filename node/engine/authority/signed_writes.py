"""Reads the signed writes of a log entry, and checks their signatures and those of wallets.

Nothing here changes the state.
"""

from blake3 import blake3
from librt.strings import BytesWriter, read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import entries, signing
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.session import Session
from quorumbook.node.engine.state.state import State
from quorumbook.node.protocol.signatures import is_signed_by
from quorumbook.node.protocol.signed_writes import write_statement
from quorumbook.node.wallet.signed_frames import is_authorised, is_well_formed


class Write:
    """A SIGNED record and the records of its commands, which are from `start` up to `end`."""

    def __init__(self, entry: bytes, frame: i64, end: i64, write_hash: bytes) -> None:
        """Describe the write whose SIGNED frame is at `frame`."""
        self.session: i64 = read_i64_le(entry, frame + layout.SIGNED_SESSION) & 0xFFFFFFFF
        self.time_ns: i64 = read_i64_le(entry, frame + layout.SIGNED_TIME)
        self.start: i64 = frame + layout.SIGNED_SIZE
        self.end: i64 = end
        self.hash: bytes = write_hash
        self.signature: bytes = entry[frame + layout.SIGNED_SIGNATURE : self.start]


def read_run(entry: bytes, offset: i64, end: i64) -> list[Write]:
    """Return the writes from the record at `offset` on that the last one's signature covers.

    They are of one session, and each has the hash of the one before. The list is empty if no whole
    write begins at `offset`.
    """
    run: list[Write] = []
    while is_header(entry, offset, end):
        frame = offset + layout.RECORD_FRAME
        if len(run) > 0 and not continues(run[-1], entry, frame):
            break
        write = read_write(entry, frame, end)
        if write is None:
            break
        run.append(write)
        offset = write.end
    return run


def is_header(entry: bytes, offset: i64, end: i64) -> bool:
    """Return whether the record at `offset` is a SIGNED."""
    frame = offset + layout.RECORD_FRAME
    if frame + layout.SIGNED_SIZE > end or read_i64_le(entry, offset) & 0xFFFFFFFF != 0:
        return False
    return read_i64_le(entry, frame) == layout.SIGNED_SIZE | (layout.SIGNED << 32)


def continues(write: Write, entry: bytes, frame: i64) -> bool:
    """Return whether the SIGNED at `frame` names `write` as the previous one of its session."""
    session = read_i64_le(entry, frame + layout.SIGNED_SESSION) & 0xFFFFFFFF
    previous = entry[frame + layout.SIGNED_PREVIOUS : frame + layout.SIGNED_SIGNATURE]
    return session == write.session and previous == write.hash


def read_write(entry: bytes, frame: i64, end: i64) -> Write | None:
    """Return the write of the SIGNED at `frame`; None unless all its commands follow it."""
    word = read_i64_le(entry, frame + layout.SIGNED_SESSION)
    session = word & 0xFFFFFFFF
    missing = word >> 32
    if session == 0 or missing <= 0 or missing > signing.MAX_WRITE_BYTES:
        return None
    signed = BytesWriter()
    signed.write(entry[frame + layout.SIGNED_SESSION : frame + layout.SIGNED_SIGNATURE])
    offset = frame + layout.SIGNED_SIZE
    while missing > 0:
        command = offset + layout.RECORD_FRAME
        if command + layout.COMMAND_BODY > end:
            return None
        length = read_i64_le(entry, command) & 0xFFFFFFFF
        is_whole = layout.COMMAND_BODY <= length <= missing and command + length <= end
        if not is_whole or read_i64_le(entry, offset) & 0xFFFFFFFF != session:
            return None
        offset = command + length
        signed.write(entry[command:offset])
        missing -= length
    return Write(entry, frame, offset, blake3(signed.getvalue()).digest())


class Verifier:
    """Verifies the signatures of one log entry after another, up to a limit for each."""

    def __init__(self, state: State) -> None:
        """Verify with the keys of `state`."""
        self.state: State = state
        self.left: i64 = 0
        # What `is_signed_by` has returned for these arguments, if the node has asked it already.
        self.verdicts: dict[tuple[bytes, bytes, bytes], bool] = {}

    def signatures_in(self, entry: bytes) -> list[tuple[bytes, bytes, bytes]]:
        """Return the arguments of `is_signed_by` for the writes of an entry, before it is applied.

        A node can verify them on other threads, and put the results into `verdicts`. That changes
        no outcome: what is missing there is verified when the entry is applied.
        """
        found: list[tuple[bytes, bytes, bytes]] = []
        end: i64 = len(entry)
        offset: i64 = entries.ENTRY_HEADER_SIZE
        least: i64 = layout.RECORD_FRAME + layout.COMMAND_BODY
        while offset + least <= end and len(found) < signing.VERIFICATIONS_PER_ENTRY:
            run = read_run(entry, offset, end)
            if len(run) == 0:
                length = read_i64_le(entry, offset + layout.RECORD_FRAME) & 0xFFFFFFFF
                offset += max(least, layout.RECORD_FRAME + length)
                continue
            offset = run[-1].end
            session = self.state.sessions.get(run[-1].session)
            if session is not None:
                found.append(self.signature_of(session, run[-1]))
        return found

    def signature_of(self, session: Session, write: Write) -> tuple[bytes, bytes, bytes]:
        """Return the key, the statement and the signature of a write."""
        statement = write_statement(self.state.cluster_id, write.hash)
        return session.key.public_key, statement, write.signature

    def begin(self, current: bool) -> None:
        """Begin a log entry. Nothing is verified in one for other rules or another shard.

        Otherwise a leader could use up the sequence number of a cancel, and run the next order.
        """
        self.left = signing.VERIFICATIONS_PER_ENTRY if current else 0

    def check_run(self, last: Write) -> Code:
        """Check that the key of the session has signed the last write of a run."""
        session = self.state.sessions.get(last.session)
        if session is None:
            return Code.UNKNOWN_SESSION
        if self.left == 0:
            return Code.WRITE_NOT_CHECKED
        self.left -= 1
        signed = self.signature_of(session, last)
        is_signed = self.verdicts.get(signed)
        if is_signed is None:
            is_signed = is_signed_by(signed[0], signed[1], signed[2])
        return Code.OK if is_signed else Code.SIGNATURE_INVALID

    def check_time(self, write: Write) -> Code:
        """Check that a write is neither too old nor from the future."""
        now_ns = self.state.stamp_ns
        is_timely = (
            now_ns - signing.WRITE_LIFE_NS <= write.time_ns <= now_ns + signing.WRITE_LIFE_NS
        )
        return Code.OK if is_timely else Code.WRITE_EXPIRED

    def check_wallet(self, frame: bytes) -> Code:
        """Check that the owner's wallet has signed a KEY_REGISTER or a BROKER_APPROVE."""
        if self.left == 0:
            return Code.WRITE_NOT_CHECKED
        self.left -= 1
        return Code.OK if is_well_formed(frame) and is_authorised(frame) else Code.SIGNATURE_INVALID
