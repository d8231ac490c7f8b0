"""The changed pages of a checkpoint."""

import ctypes
import os
import time
from pathlib import Path

import pytest

from quorumbook.node.storage.changed_pages import ChangedPages

FEW = [(b"key-%06d" % number, bytes([number % 251]) * number) for number in range(900, 0, -1)]
MANY = [*FEW, (b"large", bytes(9 << 20)), (b"deleted", b""), (b"a last one", b"x")]


def changes_of(pages: list[tuple[bytes, bytes]]) -> ChangedPages:
    changes = ChangedPages()
    for page in pages:
        changes.extend([page])
    return changes


@pytest.mark.parametrize("pages", [[], FEW, MANY], ids=["none", "few", "many"])
def test_pages_can_be_read_repeatedly_in_key_order(pages: list[tuple[bytes, bytes]]) -> None:
    changes = changes_of(pages)

    assert list(changes) == list(changes) == sorted(pages)
    assert (changes.descriptor is not None) == (pages is MANY)


def test_many_pages_can_be_read_through_their_descriptor() -> None:
    changes = changes_of(MANY)
    assert changes.descriptor is not None

    assert list(ChangedPages(os.dup(changes.descriptor))) == sorted(MANY)


def test_system_without_memory_files_gets_a_temporary_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ctypes, "CDLL", lambda _name: object())

    assert list(changes_of(MANY)) == sorted(MANY)


def test_memory_is_freed_and_the_descriptor_closed() -> None:
    changes = changes_of(MANY)
    link = Path(f"/proc/self/fd/{changes.descriptor}")

    changes.release()
    assert link.stat().st_size == 1
    del changes
    assert not link.exists()


@pytest.mark.parametrize("is_urgent", [True, False])
def test_only_urgent_pages_are_read_without_rests(
    monkeypatch: pytest.MonkeyPatch, *, is_urgent: bool
) -> None:
    rests: list[float] = []
    monkeypatch.setattr(time, "sleep", rests.append)
    changes = changes_of(MANY)
    changes.set_urgent(is_urgent=is_urgent)

    assert list(changes) == sorted(MANY)
    assert (rests == []) == is_urgent


def test_more_pages_than_are_sorted_at_once_come_in_key_order() -> None:
    pages = [(b"%010d" % (number * 7_919 % 10_000), bytes(200)) for number in range(10_000)]

    assert list(changes_of(pages)) == sorted(pages)
