"""With version 3 of the vault, a batch consists of pieces, which the settlers net.

A piece has the format of a batch's payload. Only its bytes are limited, because the vault never
executes it. Small pieces keep the work in one log entry bounded.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import BATCH_GAS, BATCHES_PENDING
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_batch import Pieces, encode_piece
from quorumbook.node.engine.state.state import State

ROOT_VERSION: Final = 3
"""The first version of the vault that stores a root instead of positions."""
PIECE_BYTES: Final = 45_000
WIDEST_EVENT: Final = 512
"""Most markets of an event.

A conversion in it fits into a piece that is nearly full, and its pool's leaf into a transaction.
"""
PAYMENTS_A_BATCH: Final = 390
"""Vault accounts that one batch pays."""
GAS_A_BYTE: Final = 160
"""A limit `batch_gas` below its default makes pieces smaller, at this rate."""
BYTES_A_PENDING_BATCH: Final = 256 * 1024
"""The default of `batches_pending` allows 256 MiB of pieces."""

BYTES_OF_ENTRY: Final = 12
"""One account's change in a market, or of its cash."""
BYTES_OF_MOVED_MARKET: Final = 6
BYTES_OF_MOVED_POOL: Final = 14
BYTES_OF_NEW_POOL: Final = 7
BYTES_OF_NEW_MARKET: Final = 4
BYTES_OF_PRICE: Final = 6
BYTES_OF_PAYOUT: Final = 10
"""An account, and its market if it is the first one there."""


def has_pieces(state: State, vault: Vault) -> bool:
    """Return whether batches consist of pieces. Once they do, they always will."""
    return vault.version >= ROOT_VERSION and state.rules_version >= since.BATCH_PIECES


def bytes_of_full_piece(state: State) -> i64:
    """Return the estimated size at which a piece is sealed at once."""
    gas: i64 = state.limits[BATCH_GAS]
    return min(PIECE_BYTES, gas // GAS_A_BYTE + 1)  # Rounds down; an empty piece is never full.


def most_piece_bytes(state: State) -> i64:
    """Return the size of all stored pieces above which settlement is behind."""
    batches: i64 = state.limits[BATCHES_PENDING]
    return batches * BYTES_A_PENDING_BATCH


def add_piece(state: State, vault: Vault, payload: bytes, lanes: i64) -> None:
    """Add a piece with so many changed positions to the open batch."""
    pieces = vault.pieces.get(vault.sequence + 1)
    if pieces is None:
        pieces = Pieces(vault.sequence + 1)
        vault.add_pieces(pieces)
    state.touch(pieces.page)
    pieces.count += 1
    pieces.lanes += lanes
    pieces.size += len(payload)
    state.pages.touch(vault.store_piece(pieces, encode_piece(payload)))


def delete_pieces(state: State, vault: Vault, sequence: i64) -> None:
    """Delete the pieces of a posted batch. After a reorganisation, settlers use their files."""
    pieces = vault.pieces.get(sequence)
    if pieces is None:
        return
    state.touch(pieces.page)
    for page in pieces.stored:
        state.touch(page)
        vault.piece_bytes -= len(page.content)
        page.content = b""
    pieces.stored = []
    pieces.is_deleted = True
