"""Checks the frames that carry a wallet's signature: key registrations and approvals."""

from typing import Final

from quorumbook.node.domain import commands
from quorumbook.node.wallet.approval import read_approval
from quorumbook.node.wallet.registration import (
    has_signature,
    is_signed_by_owner,
    read_registration,
)
from quorumbook.node.wallet.signature import SIGNATURE_SIZE

SIZES: Final = {
    commands.KEY_REGISTER: commands.REGISTER_SIZE,
    commands.BROKER_APPROVE: commands.APPROVE_SIZE,
}
"""By command. The messages that they come from have the same sizes."""


def is_well_formed(frame: bytes) -> bool:
    """Return whether a frame has no bytes that its signature does not cover."""
    signature = frame[commands.REGISTER_SIGNATURE :][:SIGNATURE_SIZE]
    if len(frame) == commands.APPROVE_SIZE:
        body = read_approval(frame).body(signature)
    else:
        body = read_registration(frame).said() + signature
    fields = frame[commands.REGISTER_OWNER :]
    return fields == body.ljust(len(fields), b"\0")


def is_authorised(frame: bytes) -> bool:
    """Return whether the owner in a frame has signed it.

    An approval may have no signature at all. The engine then accepts it only if the owner has bound
    its hash on the chain.
    """
    if len(frame) != commands.APPROVE_SIZE:
        return is_signed_by_owner(frame)
    is_unsigned = not any(frame[commands.REGISTER_SIGNATURE : commands.APPROVE_SLOT])
    return is_unsigned or has_signature(frame, read_approval(frame).digest())
