"""What nodes say to each other: fixed little-endian layouts, one class a message.

Every message starts with its kind (u8). Entries in `Append` are consecutive, so only the first
index is sent.
"""

import struct
from typing import Any, Final, NamedTuple

from quorumbook.node.consensus.errors import WireError
from quorumbook.node.consensus.journal.journal_recovery import Entry
from quorumbook.node.membership.member_list import Membership, decode_membership


class Append(NamedTuple):
    """The leader of `term` sends the entries after (previous_index, previous_term).

    Without entries it is a heartbeat.
    """

    term: int
    probe: int
    """Echoed by the answer: an answer to an older probe cannot move the leader's cursor back."""
    previous_index: int
    previous_term: int
    commit: int
    stamp_ns: int
    entries: list[Entry]


class Appended(NamedTuple):
    """A follower has stored, durably, what the leader of `term` sent before `next_index`.

    Or it requests the entries from there.
    """

    term: int
    probe: int
    next_index: int
    accepted: bool
    recovering: bool


class VoteRequest(NamedTuple):
    """A candidate of `term` asks for a vote."""

    term: int
    last_index: int
    last_term: int


class Vote(NamedTuple):
    """The sender votes for the receiver in `term`."""

    term: int


class DoubtfulVote(NamedTuple):
    """A vote or pre-vote of a node whose journal was truncated.

    The sender may have acknowledged entries that the candidate lacks. So this vote counts only if
    every voter votes for the candidate.
    """

    term: int
    is_pre_vote: bool


class PreVoteRequest(NamedTuple):
    """Asks whether the receiver would vote for the sender in `term`. Terms do not change."""

    term: int
    last_index: int
    last_term: int


class MemberList(NamedTuple):
    """The nodes in the sender's member list; bit 0 is node 1.

    It is the first message on a connection.

    It is a pre-vote request for term 0 that uses a spare byte. Nodes that do not know it answer no.
    """

    bits: int


class KnownMembers(NamedTuple):
    """The newest member list that the sender knows to be committed; of version 0 for none.

    Once members have changed, it is the first message on a connection in place of `MemberList`.
    It is sent again for each newer list.
    """

    committed: Membership


class PreVote(NamedTuple):
    """It would, or not."""

    term: int
    granted: bool


class NewerTerm(NamedTuple):
    """The receiver sent a message with an old term; this is the sender's term."""

    term: int


class TimeoutNow(NamedTuple):
    """The leader of `term` hands leadership to the receiver."""

    term: int


class ReadProbe(NamedTuple):
    """Asks whether the receiver still follows the leader of `term`."""

    term: int
    number: int


class ReadProbed(NamedTuple):
    """It does, as of probe `number` and all before."""

    term: int
    number: int


class SnapshotOffer(NamedTuple):
    """Announces a snapshot that ends at `last_index` or later, and follows in chunks."""

    term: int
    transfer: int
    last_index: int
    size: int
    blake3: bytes


class SnapshotChunk(NamedTuple):
    """The bytes of a snapshot at `offset`."""

    term: int
    transfer: int
    offset: int
    data: bytes


class SnapshotAck(NamedTuple):
    """The receiver has the bytes before `offset`; `state` is one of the constants below."""

    term: int
    transfer: int
    offset: int
    state: int


class Gossip(NamedTuple):
    """What a node tells all others ten times a second.

    The newest rules that it supports and which build of them (0 if they are released), its wall
    clock, and the digest at the last entry that it has applied: 32 bytes, zeros for none.
    """

    rules: int
    build: int
    clock_ns: int
    applied: int
    digest: bytes


class Stated(NamedTuple):
    """A node's signed statement, which may be empty. Only sent once signatures are required.

    `snapshot_at_ns` is 0, or the log time at which the sender asks all nodes to take a snapshot.
    """

    snapshot_at_ns: int
    statement: bytes


class Stalled(NamedTuple):
    """A follower tells the leader for how many thousandths of the time it had no processor."""

    thousandths: int


class RecoveryRequest(NamedTuple):
    """A voter that lost its disk asks the leader how far it must catch up before it may vote."""

    nonce: int


class RecoveryResponse(NamedTuple):
    """The answer: a quorum without the requester still followed the leader of `term` afterwards.

    Everything acknowledged by then is at or before `commit`.
    """

    term: int
    nonce: int
    commit: int


TAKING, INSTALLED, UNWANTED = 0, 1, 2
NO_PROBE: Final = 0
"""In an `Appended` that only says that a long message is still arriving. It asks for entry 1.

Older leaders take it for a late answer, which also shows them that the follower is alive.
"""

Message = (
    Append
    | Appended
    | VoteRequest
    | Vote
    | DoubtfulVote
    | PreVoteRequest
    | MemberList
    | KnownMembers
    | PreVote
    | NewerTerm
    | TimeoutNow
    | ReadProbe
    | ReadProbed
    | SnapshotOffer
    | SnapshotChunk
    | SnapshotAck
    | Gossip
    | Stated
    | Stalled
    | RecoveryRequest
    | RecoveryResponse
)

_new: Final[Any] = tuple.__new__
"""Makes a named tuple without its constructor, which is interpreted."""
_APPEND: Final = 1
_CHUNK: Final = 2
_KNOWN_MEMBERS: Final = 17
_STATED: Final = 18
_STATED_HEAD = struct.Struct("<Bxxxq")
_APPEND_HEAD = struct.Struct("<BxxxIQQQQqQ")
_ENTRY_HEAD = struct.Struct("<QQ")
_CHUNK_HEAD = struct.Struct("<BxxxIQQ")
_FIXED: Final[dict[int, tuple[type, struct.Struct]]] = {
    3: (Appended, struct.Struct("<BxxxQIQ??xx")),
    4: (VoteRequest, struct.Struct("<BxxxQQQ")),
    5: (Vote, struct.Struct("<BxxxQ")),
    6: (PreVoteRequest, struct.Struct("<BxxxQQQ")),
    7: (PreVote, struct.Struct("<BxxxQ?xxx")),
    8: (NewerTerm, struct.Struct("<BxxxQ")),
    9: (TimeoutNow, struct.Struct("<BxxxQ")),
    10: (ReadProbe, struct.Struct("<BxxxQQ")),
    11: (ReadProbed, struct.Struct("<BxxxQQ")),
    12: (SnapshotOffer, struct.Struct("<BxxxQIQQ32s")),
    13: (SnapshotAck, struct.Struct("<BxxxQIQI")),
    14: (Gossip, struct.Struct("<BBHqQ32s")),
    15: (RecoveryRequest, struct.Struct("<BxxxQ")),
    16: (RecoveryResponse, struct.Struct("<BxxxQQQ")),
    19: (DoubtfulVote, struct.Struct("<BxxxQ?xxx")),
    20: (Stalled, struct.Struct("<BxH")),
}
_PRE_VOTE_REQUEST: Final = 6
_MEMBER_LIST = struct.Struct("<BBxx24x")
_KINDS: Final = {
    **{made: (kind, layout) for kind, (made, layout) in _FIXED.items()},
    MemberList: (_PRE_VOTE_REQUEST, _MEMBER_LIST),
}


def encode_message(message: Message) -> list[bytes]:
    """Return the parts of a message; payloads are passed by reference, never copied."""
    if isinstance(message, Append):
        return _encode_append(message)
    if isinstance(message, SnapshotChunk):
        term, transfer, offset, data = message
        return [_CHUNK_HEAD.pack(_CHUNK, transfer, term, offset), data]
    if isinstance(message, KnownMembers):
        return [bytes([_KNOWN_MEMBERS]), message.committed.encode()]
    if isinstance(message, Stated):
        return [_STATED_HEAD.pack(_STATED, message.snapshot_at_ns) + message.statement]
    kind, layout = _KINDS[type(message)]
    return [layout.pack(kind, *message)]


def _encode_append(message: Append) -> list[bytes]:
    term, probe, previous_index, previous_term, commit, stamp_ns, entries = message
    head = _APPEND_HEAD.pack(
        _APPEND, probe, term, previous_index, previous_term, commit, stamp_ns, len(entries)
    )
    parts = [head]
    for payload, _index, entry_term in entries:
        parts.append(_ENTRY_HEAD.pack(entry_term, len(payload)))
        parts.append(payload)
    return parts


def decode_message(body: bytes) -> Message:
    """Return the message in `body`, which must have no other bytes.

    Raises WireError if it is not valid.
    """
    kind = body[0] if body else 0
    if kind == _APPEND:
        return _decode_append(body)
    if kind == _CHUNK:
        if len(body) <= _CHUNK_HEAD.size:
            raise WireError("a snapshot chunk without bytes")
        _, transfer, term, offset = _CHUNK_HEAD.unpack_from(body)
        return SnapshotChunk(term, transfer, offset, body[_CHUNK_HEAD.size :])
    if kind == _KNOWN_MEMBERS:
        try:
            return KnownMembers(decode_membership(body[1:]))
        except ValueError as error:
            raise WireError(str(error)) from error
    if kind == _STATED and len(body) >= _STATED_HEAD.size:
        return Stated(_STATED_HEAD.unpack_from(body)[1], body[_STATED_HEAD.size :])
    known = _FIXED.get(kind)
    if known is None or len(body) != known[1].size:
        raise WireError(f"a message of kind {kind} with {len(body)} bytes")
    if kind == _PRE_VOTE_REQUEST and body[1]:
        return MemberList(body[1])
    made, layout = known
    message: Message = _new(made, layout.unpack(body)[1:])
    return message


def _decode_append(body: bytes) -> Append:
    if len(body) < _APPEND_HEAD.size:
        raise WireError(f"an append message of {len(body)} bytes")
    _, probe, term, previous_index, previous_term, commit, stamp_ns, count = (
        _APPEND_HEAD.unpack_from(body)
    )
    entries: list[Entry] = []
    offset = _APPEND_HEAD.size
    for number in range(count):
        if offset + _ENTRY_HEAD.size > len(body):
            raise WireError(f"an append message ends inside entry {number} of {count}")
        entry_term, size = _ENTRY_HEAD.unpack_from(body, offset)
        offset += _ENTRY_HEAD.size
        payload = body[offset : offset + size]
        if size == 0 or len(payload) != size:
            raise WireError(f"entry {number} has {len(payload)} of {size} bytes")
        offset += size
        entries.append((payload, previous_index + 1 + number, entry_term))
    if offset != len(body):
        raise WireError(f"{len(body) - offset} bytes behind the last entry")
    fields = (term, probe, previous_index, previous_term, commit, stamp_ns, entries)
    message: Append = _new(Append, fields)
    return message
