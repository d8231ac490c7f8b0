"""Compares incremental snapshots with whole ones, after every entry of a log.

If the engine changes a record without marking its page, all nodes save the same stale bytes and
agree on their digests. Only a comparison with all pages shows it.
"""

from collections.abc import Iterable
from typing import Final

from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.snapshot.encoder import page_key, split_key
from quorumbook.node.engine.venue import Venue

_ALL_PAGES: Final = 1 << 30


def first_stale_page(genesis: Genesis, log: Iterable[tuple[int, bytes]]) -> str:
    """Return the first page that an incremental snapshot gets wrong, in a sentence, or "".

    Each snapshot is written only after the next entry, so its old bytes must be saved too.
    """
    incremental, unsaved = Venue(genesis), Venue(genesis)
    saved: dict[bytes, bytes] = {}
    for index, entry in (*log, (0, b"")):
        whole, snapshot = _all_pages(unsaved), incremental.freeze()
        if index != 0:
            incremental.apply(index, entry)
            unsaved.apply(index, entry)
        snapshot.step(_ALL_PAGES)
        saved = {key: value for key, value in (saved | dict(snapshot.changes)).items() if value}
        if saved != whole:
            kind, number = split_key(min(key for key, _ in saved.items() ^ whole.items()))
            return f"page {number} of kind {kind} is wrong in the snapshot at {snapshot.log_index}"
    return ""


def _all_pages(unsaved: Venue) -> dict[bytes, bytes]:
    """Encode a venue that has never taken a snapshot: each page has been dirty since it was new."""
    pages = {page_key(one.kind, one.number): one.encode() for one in unsaved.state.pages.dirty}
    return {key: value for key, value in pages.items() if value}
