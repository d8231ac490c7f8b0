"""MEMBERS_CHANGE and the MEMBER record, for nodes and the command line."""

import hmac
from collections.abc import Mapping, Sequence
from struct import Struct
from typing import Final, NamedTuple

from blake3 import blake3

from quorumbook.node.membership.member_list import MAX_HOST_BYTES, Address, Membership
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.messages import MemberState

MAX_NUMBERS: Final = 4
_CHANGE: Final = Struct(f"<ihhqq4i{MAX_NUMBERS}i{MAX_HOST_BYTES}s")
"""A MEMBERS_CHANGE up to its proof."""
_HEAD: Final = Struct("<ihhq")
_FIELDS_SIZE: Final = _CHANGE.size - _HEAD.size
"""A signed request begins with the same fields."""
_MEMBER: Final = Struct(f"<q10iqq{MAX_HOST_BYTES}s")
_PROOF_CONTEXT: Final = "quorumbook members change 1"


class MembersChange(NamedTuple):
    """The fields of a MEMBERS_CHANGE."""

    action: int
    based_on: int = 0
    numbers: tuple[int, ...] = ()
    address: Address | None = None


def encode_change(
    request: int, change: MembersChange, public_key: bytes, cluster_key: bytes | None
) -> bytes:
    """Return a MEMBERS_CHANGE for a connection of `public_key`; without a cluster key, unproven."""
    host, *ports = change.address or Address("", 0, 0, 0)
    numbers = (*change.numbers, *(0,) * (MAX_NUMBERS - len(change.numbers)))
    header = (messages.MEMBERS_CHANGE_SIZE, messages.MEMBERS_CHANGE, 0)
    fields = (request, change.based_on, change.action, *ports, *numbers, host.encode())
    body = _CHANGE.pack(*header, *fields)
    return body + (_proof(body, public_key, cluster_key) if cluster_key else bytes(32))


def encode_signed_change(
    request: int, signed: bytes, public_key: bytes, cluster_key: bytes
) -> bytes:
    """Return a MEMBERS_CHANGE_SIGNED with what `sign_request` has returned."""
    header = (messages.MEMBERS_CHANGE_SIGNED_SIZE, messages.MEMBERS_CHANGE_SIGNED, 0)
    body = _HEAD.pack(*header, request) + signed[:_FIELDS_SIZE]
    return body + _proof(body, public_key, cluster_key) + signed[_FIELDS_SIZE:]


def signed_request_in(frame: bytes) -> bytes:
    """Return the signed request in a MEMBERS_CHANGE_SIGNED; b"" for a MEMBERS_CHANGE."""
    rest = frame[messages.MEMBERS_CHANGE_SIZE :]
    return frame[_HEAD.size : _CHANGE.size] + rest if rest else b""


def decode_change(frame: bytes) -> tuple[int, MembersChange]:
    """Return the request's number and the change. Nothing is checked."""
    request, based_on, action, client, peer, http, *numbers, raw = _CHANGE.unpack_from(frame)[3:]
    host = raw.rstrip(b"\x00").decode(errors="replace")
    address = Address(host, client, peer, http) if host else None
    return request, MembersChange(action, based_on, tuple(filter(None, numbers)), address)


def is_proven(frame: bytes, public_key: bytes, cluster_keys: Sequence[bytes]) -> bool:
    """Return whether somebody with one of `cluster_keys` has made this frame for `public_key`."""
    body, proof = frame[: _CHANGE.size], frame[_CHANGE.size : messages.MEMBERS_CHANGE_SIZE]
    return any(hmac.compare_digest(proof, _proof(body, public_key, key)) for key in cluster_keys)


def _proof(body: bytes, public_key: bytes, cluster_key: bytes) -> bytes:
    """Return the proof. It covers `based_on`, so it is worthless once the list has changed."""
    key = blake3(cluster_key, derive_key_context=_PROOF_CONTEXT).digest()
    return blake3(public_key + body, key=key).digest()


def member_records(
    listed: Membership, leader: int, progress: Mapping[int, MemberProgress]
) -> list[bytes]:
    """Return a MEMBER record for each member."""
    head = (listed.version, listed.next_number, listed.first_joined)
    records = []
    for number, (host, *ports), votes, wanted in listed.members:
        seen = progress.get(number)
        behind = -1 if seen is None or seen.behind is None else seen.behind
        silent_ms = round(seen.silent_seconds * 1_000) if seen else 0
        place = (number, votes, wanted, number == leader, *ports)
        records.append(_MEMBER.pack(*head, *place, _state(seen), behind, silent_ms, _fitting(host)))
    return records


def public_records(listed: Membership, leader: int) -> list[bytes]:
    """Return what a trader learns: where the voters take clients."""
    return [
        _MEMBER.pack(
            *(listed.version, 0, 0, number, votes, 0, number == leader, address.client_port),
            *(0, 0, MemberState.NOT_KNOWN, -1, 0, _fitting(address.host)),
        )
        for number, address, votes, _ in listed.members
        if votes
    ]


def _fitting(host: str) -> bytes:
    """Return no host for one of `node.toml` that is too long: a part would name another machine."""
    name = host.encode()
    return name if len(name) <= MAX_HOST_BYTES else b""


def _state(seen: MemberProgress | None) -> MemberState:
    if seen is None:
        return MemberState.NOT_KNOWN
    troubles = (
        (not seen.connected, MemberState.NOT_CONNECTED),
        (not seen.knows_rules, MemberState.PROGRAM_TOO_OLD),
        (seen.loading_snapshot, MemberState.LOADING_SNAPSHOT),
        (seen.recovering, MemberState.RECOVERING),
        (not seen.caught_up, MemberState.CATCHING_UP),
    )
    return next((state for applies, state in troubles if applies), MemberState.IN_STEP)
