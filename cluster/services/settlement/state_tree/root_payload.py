"""The payload of a batch for version 3 of the vault: its chunks' hashes, and its withdrawals."""

import struct
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.cluster.services.settlement.state_tree.difference import DataError

_HEAD: Final = Struct(">?I")
_COUNT: Final = Struct(">H")
_HASH: Final = Struct("32s")
_PAYMENT: Final = Struct(">IQ?")
_UNDO: Final = Struct(">QQQ32s")


class Payment(NamedTuple):
    """A withdrawal in micro-USDC. The vault ignores `ends_exit` unless an exit waits for it."""

    account: int
    amount: int
    ends_exit: bool


class Undo(NamedTuple):
    """What only a batch after a theft has: the withdrawals that become void, and their sum."""

    after: int
    up_to: int
    amount: int
    resumes: bytes = bytes(32)
    """The digest that the next batch follows in place of this batch's, unless it is 0."""


class RootPayload(NamedTuple):
    """What the vault reads of a batch besides its header."""

    is_whole: bool
    accounts: int
    chunks: tuple[bytes, ...]
    """Their hashes."""
    payments: tuple[Payment, ...] = ()
    undo: Undo | None = None


def write(payload: RootPayload) -> bytes:
    """Return a payload's bytes."""
    parts = [_HEAD.pack(payload.is_whole, payload.accounts)]
    parts += [_COUNT.pack(len(payload.chunks)), *payload.chunks]
    parts += [_COUNT.pack(len(payload.payments))]
    parts += [_PAYMENT.pack(*payment) for payment in payload.payments]
    if payload.undo is not None:
        parts.append(_UNDO.pack(*payload.undo))
    return b"".join(parts)


def read(content: bytes) -> RootPayload:
    """Return what `write` has written. Raises DataError for other bytes."""
    try:
        is_whole, accounts = _HEAD.unpack_from(content)
        hashes, rest = _rows(_HASH, content[_HEAD.size :])
        rows, rest = _rows(_PAYMENT, rest)
        payload = RootPayload(
            is_whole,
            accounts,
            tuple(one for (one,) in _HASH.iter_unpack(hashes)),
            tuple(map(Payment._make, _PAYMENT.iter_unpack(rows))),
            Undo._make(_UNDO.unpack(rest)) if rest else None,
        )
    except struct.error as error:
        raise DataError("a batch's payload has too few or too many bytes") from error
    if write(payload) != content:
        raise DataError("a batch's payload is malformed")
    return payload


def _rows(layout: Struct, content: bytes) -> tuple[bytes, bytes]:
    """Return the bytes of a counted list, and those after it."""
    (count,) = _COUNT.unpack_from(content)
    end = _COUNT.size + count * layout.size
    return content[_COUNT.size : end], content[end:]
