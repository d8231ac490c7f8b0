"""Writes the pages that have changed, in slices, and computes the digests of the whole state.

The state digest is a hash over shelves. A shelf is 256 neighbouring pages of one kind, and only
shelves with a changed page are hashed again. The ledger digest is the same over the kinds that hold
money and orders. Both can also be computed from pages without a venue.
"""

from bisect import bisect_left, insort
from collections.abc import Iterable
from typing import Final

from blake3 import blake3
from librt.strings import BytesWriter, write_i64_be
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.records import LEDGER_KINDS
from quorumbook.node.engine.records.pages import CLEAN, Page, Pages
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State

SHELF_SHIFT: Final = 8
PAGE_BYTES: Final = 8_192
"""In a step, a page counts once more for each time that it has this many bytes."""
SHELVES_PER_PAGE: Final = 64
"""Digests of nodes that can be added to the root in the time of encoding one page."""


def page_key(kind: int, number: int) -> bytes:
    """Return the 10 bytes that identify a page; they sort by kind, then number."""
    return kind.to_bytes(2, "big") + number.to_bytes(8, "big")


class HashNode:
    """The hashes of up to 256 neighbouring pages of one kind."""

    def __init__(self, kind: i64, number: i64) -> None:
        """Create an empty node."""
        self.kind: i64 = kind
        self.number: i64 = number
        self.hashes: dict[int, bytes] = {}
        self.digest: bytes = b""
        self.changed: bool = False

    def rehash(self) -> None:
        """Update the node's digest from its pages."""
        out = BytesWriter()
        out.write(page_key(self.kind, self.number))
        for number in sorted(self.hashes):
            write_i64_be(out, number)
            out.write(self.hashes[number])
        self.digest = blake3(out.getvalue()).digest()
        self.changed = False


class StateTree:
    """The hashes of all pages that are not empty, at the last completed snapshot."""

    def __init__(self) -> None:
        """Create the tree of an empty state."""
        self.shelves: dict[bytes, HashNode] = {}
        # The keys of the nodes, ascending. Sorting them all at once would take too long.
        self.keys: list[bytes] = []
        self.page_count: i64 = 0
        # Whether a snapshot is still at work: until it is complete, another would mix two
        # indexes.
        self.busy: bool = False

    def set(self, kind: i64, number: i64, value: bytes) -> None:
        """Store a page's new bytes, b"" for a deleted one."""
        self.set_on(self.shelf_of(kind, number), number, value)

    def shelf_of(self, kind: i64, number: i64) -> HashNode:
        """Return the node of a page, and create it if there is none."""
        shelf_number = number >> SHELF_SHIFT
        key = page_key(kind, shelf_number)
        shelf = self.shelves.get(key)
        if shelf is None:
            shelf = HashNode(kind, shelf_number)
            self.shelves[key] = shelf
            insort(self.keys, key)
        return shelf

    def set_on(self, shelf: HashNode, number: i64, value: bytes) -> None:
        """Like `set`, if the caller knows the page's node."""
        shelf.changed = True
        if len(value) > 0:
            if number not in shelf.hashes:
                self.page_count += 1
            shelf.hashes[number] = blake3(value).digest()
        elif number in shelf.hashes:
            self.page_count -= 1
            del shelf.hashes[number]

    def rehash(self, shelf: HashNode) -> None:
        """Update a node; delete it if it has no pages left."""
        if len(shelf.hashes) > 0:
            shelf.rehash()
        else:
            key = page_key(shelf.kind, shelf.number)
            del self.shelves[key]
            del self.keys[bisect_left(self.keys, key)]

    def rehash_all(self) -> None:
        """Update every node at once, for a tree that no venue waits for."""
        for shelf in list(self.shelves.values()):
            self.rehash(shelf)

    def digests(self) -> tuple[bytes, bytes]:
        """Return the (state, ledger) digests at once; every node must be up to date."""
        root = Root(self)
        root.step(len(self.shelves))
        return root.state_digest, root.ledger_digest


class Root:
    """The two digests over all nodes, computed in slices."""

    def __init__(self, tree: StateTree) -> None:
        """Begin with the first node of `tree`, whose nodes must be up to date and stay so."""
        self.tree: StateTree = tree
        self.keys: list[bytes] = tree.keys
        self.hashed: i64 = 0
        self.state: blake3 = blake3(b"quorumbook state 1")
        self.ledger: blake3 = blake3(b"quorumbook ledger 1")
        self.state_digest: bytes = b""
        self.ledger_digest: bytes = b""

    def step(self, shelves: i64) -> bool:
        """Include up to `shelves` nodes; return whether the digests are complete."""
        end = min(self.hashed + shelves, len(self.keys))
        while self.hashed < end:
            key = self.keys[self.hashed]
            shelf = self.tree.shelves[key]
            require(not shelf.changed, "a changed shelf was not hashed")
            self.state.update(key)
            self.state.update(shelf.digest)
            if shelf.kind in LEDGER_KINDS:
                self.ledger.update(key)
                self.ledger.update(shelf.digest)
            self.hashed += 1
        if self.hashed < len(self.keys):
            return False
        self.state_digest = self.state.digest()
        self.ledger_digest = self.ledger.digest()
        return True


class Snapshot:
    """The state at one index.

    Call `step` until it returns True; then `changes` and the digests are complete.
    """

    def __init__(self, state: State, tree: StateTree) -> None:
        """Freeze the dirty pages of `state`.

        The cost does not depend on how many there are.
        """
        require(not tree.busy, "a snapshot began before the last one was complete")
        tree.busy = True
        self.tree: StateTree = tree
        self.log_index: i64 = state.log_index
        self.stamp_ns: i64 = state.stamp_ns
        self.chain_digest: bytes = state.chain_digest
        self.pages: Pages = state.pages
        self.frozen: list[Page] = state.pages.freeze()
        self.encoded: i64 = 0
        self.shelves: list[HashNode] = []
        self.rehashed: i64 = 0
        self.root: Root | None = None
        self.changes: list[tuple[bytes, bytes]] = []
        self.state_digest: bytes = b""
        self.ledger_digest: bytes = b""
        self.page_count: i64 = 0

    def step(self, pages: i64) -> bool:
        """Encode up to `pages` pages, or hash as many nodes; return whether nothing remains."""
        if self.state_digest != b"":
            return True
        left = pages
        while left > 0 and self.encoded < len(self.frozen):
            left -= 1 + self.encode(self.frozen[self.encoded]) // PAGE_BYTES
            self.encoded += 1
        while left > 0 and self.rehashed < len(self.shelves):
            self.tree.rehash(self.shelves[self.rehashed])
            self.rehashed += 1
            left -= 1
        if left <= 0:
            return False
        root = self.root
        if root is None:
            root = Root(self.tree)
            self.root = root
        return root.step(left * SHELVES_PER_PAGE) and self.finish(root)

    def finish(self, root: Root) -> bool:
        """Store the digests and allow the next snapshot; return True."""
        self.frozen = []
        self.shelves = []
        self.encoded = 0
        self.rehashed = 0
        self.state_digest = root.state_digest
        self.ledger_digest = root.ledger_digest
        self.page_count = self.tree.page_count
        self.tree.busy = False
        return True

    def encode(self, page: Page) -> i64:
        """Add the page's bytes at the freeze to the changes, and return how many they are."""
        image = page.image
        has_changed = page.old_records is not None
        if image is None:
            image = page.encode_frozen()
        page.image = None
        if page.era != self.pages.era:
            page.era = CLEAN
            if has_changed:
                self.pages.touch(page)
            else:
                page.tidy()
        self.changes.append((page_key(page.kind, page.number), image))
        shelf = self.tree.shelf_of(page.kind, page.number)
        if not shelf.changed:
            self.shelves.append(shelf)
        self.tree.set_on(shelf, page.number, image)
        return len(image)


def digests(pages: Iterable[tuple[bytes, bytes]]) -> tuple[bytes, bytes]:
    """Return the (state, ledger) digests of pages given as (key, bytes)."""
    tree = StateTree()
    for key, value in pages:
        kind, number = split_key(key)
        tree.set(kind, number, value)
    tree.rehash_all()
    return tree.digests()


def split_key(key: bytes) -> tuple[int, int]:
    """Return a page key's kind and number."""
    if len(key) != records.PAGE_KEY_SIZE:
        raise SnapshotError(f"a page key has {records.PAGE_KEY_SIZE} bytes, not {len(key)}")
    return int.from_bytes(key[:2], "big"), int.from_bytes(key[2:], "big")
