"""Finds a batch in calldata, and accepts every encoding that the vault accepts.

Whoever sends a batch chooses its encoding. Solidity ignores padding, allows none at all, and
follows any offset that stays within the calldata. ABI libraries are stricter, so with one of them
a sender could make the vault's history unreadable.
"""

from collections.abc import Iterator
from typing import Final

from quorumbook.cluster.runtime.chain.typed_data import batch_digest
from quorumbook.cluster.runtime.chain.vault_chain import Batch, Header
from quorumbook.cluster.runtime.chain.vault_interface import SELECTOR_SIZE, vault_interface

_WORD: Final = 32
_HEADER_WORDS: Final = 7


def find_batch(calldata: bytes, domain: bytes, digest: bytes) -> Batch | None:
    """Return the batch with this digest, also if the call is part of a call to another contract.

    The digest covers header and payload, so reading leniently cannot return a wrong batch.
    """
    return next((one for one in possible_batches(calldata, domain) if one.digest == digest), None)


def possible_batches(calldata: bytes, domain: bytes) -> Iterator[Batch]:
    """Yield all that could be a batch. Only a digest from the vault shows which one is."""
    for start in _starts(calldata):
        header, payload = _arguments(memoryview(calldata)[start:])
        yield Batch(header, payload, batch_digest(domain, header, payload))


def _starts(calldata: bytes) -> Iterator[int]:
    """Yield the places at which the arguments of `settle` may begin."""
    yield SELECTOR_SIZE  # Another contract's function may have the same arguments.
    selector = vault_interface().selector("settle")
    place = 0
    while (place := calldata.find(selector, place + 1)) >= 0:
        yield place + SELECTOR_SIZE


def _arguments(data: memoryview) -> tuple[Header, bytes]:
    """Return the header and the payload, or nonsense if `data` has neither."""

    def word(offset: int) -> bytes:
        return bytes(data[offset : offset + _WORD])

    words = [word(place * _WORD) for place in range(_HEADER_WORDS + 1)]
    sequence, log_index, cursor = map(int.from_bytes, words[:3])
    inbox_hash, previous, state_digest, root = words[3:_HEADER_WORDS]
    header = Header(sequence, log_index, cursor, inbox_hash, previous, state_digest, root)
    offset = int.from_bytes(words[_HEADER_WORDS])
    size = int.from_bytes(word(offset))
    return header, bytes(data[offset + _WORD :][:size])
