"""The changed pages of a checkpoint."""

from quorumbook.node.storage.changed_pages import ChangedPages


def test_changed_pages_can_be_read_repeatedly_in_insertion_order() -> None:
    some = [(b"key-%06d" % number, bytes([number % 251]) * number) for number in range(3_000)]
    large = [(b"large", bytes(9 << 20)), (b"deleted", b""), (b"last", b"x")]
    changes = ChangedPages()
    assert list(changes) == []

    changes.extend(some)
    changes.extend(large)

    assert list(changes) == some + large
    assert list(changes) == some + large
