"""Requests with an operator's signature, which the log keeps so that followers can check them."""

from collections.abc import Callable
from struct import Struct
from typing import Final

from nacl.exceptions import CryptoError
from nacl.signing import SigningKey, VerifyKey

from quorumbook.node.domain import since
from quorumbook.node.membership.member_list import (
    MAX_HOST_BYTES,
    SIGNED_REQUEST_SIZE,
    Address,
    Membership,
)
from quorumbook.node.membership.requests import (
    Change,
    ChangeRefusedError,
    MemberRequest,
    requested_list,
)

SIGNED_MEMBER_RULES: Final = since.SIGNED_MEMBER_CHANGES
"""From these rules on, an exchange with signed commands takes only signed requests."""
_DOMAIN: Final = b"quorumbook members change 2"
_BODY: Final = Struct(f"<q4i4i{MAX_HOST_BYTES}sq32s")
"""based_on, change, three ports, four numbers, host, expiry, public key. The signature follows."""
_UNKNOWN: Final = Address("", 0, 0, 0)


def sign_request(
    request: MemberRequest, key: SigningKey, cluster_id: bytes, expiry_ns: int
) -> bytes:
    """Return a signed request. It expires, because a restore counts versions from 0 again."""
    host, *ports = request.address or _UNKNOWN
    numbers = (*request.numbers, *(0,) * (4 - len(request.numbers)))
    fields = (request.based_on, request.change, *ports, *numbers, host.encode())
    body = _BODY.pack(*fields, expiry_ns, bytes(key.verify_key))
    return body + key.sign(_DOMAIN + cluster_id + body).signature


def read_request(
    signed: bytes, cluster_id: bytes, now_ns: int, operator_of: Callable[[bytes], int | None]
) -> MemberRequest | None:
    """Return a request, or None unless an operator has signed it for this cluster and time.

    `operator_of` returns the number of a public key that may change the members.
    """
    if len(signed) != SIGNED_REQUEST_SIZE:
        return None
    body, signature = signed[: _BODY.size], signed[_BODY.size :]
    based_on, change, client, peer, http, *numbers, raw, expiry_ns, public = _BODY.unpack(body)
    key = operator_of(public)
    if key is None or expiry_ns < now_ns:
        return None
    try:
        VerifyKey(public).verify(_DOMAIN + cluster_id + body, signature)
        kind, host = Change(change), raw.rstrip(b"\x00").decode()
    except CryptoError, ValueError:
        return None
    address = Address(host, client, peer, http) if host else None
    return MemberRequest(kind, based_on, tuple(filter(None, numbers)), address, key, signed)


def follows_from(before: Membership, request: MemberRequest, listed: Membership) -> bool:
    """Return whether `request` makes `listed` of `before`."""
    if before.version == 0:
        # The first list has the addresses of the leader's `node.toml`, which may differ from ours.
        moved = request.numbers if request.change is Change.MOVE else ()
        told = {one.number: one.address for one in listed.members if one.number not in moved}
        before = Membership.founding({one: told.get(one, _UNKNOWN) for one in before.numbers})
    try:
        return requested_list(before, request).encode() == listed.encode()
    except ChangeRefusedError:
        return False
