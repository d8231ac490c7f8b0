"""Verifies the signatures of a log entry before the engine needs them, on several cores.

The engine finds a verdict by key, statement and signature, and verifies what is missing. So nothing
here can change an outcome.
"""

import os
from collections import deque
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain
from typing import Final

from quorumbook.node.consensus.log_group import group_stamp_ns
from quorumbook.node.domain.commands import SIGNED_SIZE
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.signatures import is_signed_by

Signature = tuple[bytes, bytes, bytes]
"""The arguments of `is_signed_by`."""

THREADS_MOST: Final = 8
SIGNATURES_A_THREAD: Final = 4
"""Waking a thread costs about as much as one verification."""


class EarlyVerification:
    """The verdicts for the entries that are about to be applied."""

    def __init__(self, threads: int | None = None) -> None:
        """Use so many threads, the caller's included; by default one for each core."""
        self._threads = threads or min(THREADS_MOST, len(os.sched_getaffinity(0)))
        self._pool = ThreadPoolExecutor(self._threads, "verifier")
        self._proposed: deque[tuple[int, dict[Signature, bool]]] = deque()
        """By the timestamp of their entries."""

    def proposed(self, venue: Venue, group: bytes) -> None:
        """Verify an entry that the leader has sent, while the disks store it."""
        self._proposed.append((group_stamp_ns(group), self._verify(venue, group)))

    def committed(self, venue: Venue, group: bytes) -> None:
        """Give the engine the verdicts for the entry that it applies next."""
        stamp_ns, verdicts = group_stamp_ns(group), None
        while self._proposed and self._proposed[0][0] <= stamp_ns:
            proposed_ns, found = self._proposed.popleft()
            if proposed_ns == stamp_ns:
                verdicts = found
                break
        if verdicts is None:
            may_share = self._threads > 1 and len(group) > 2 * SIGNATURES_A_THREAD * SIGNED_SIZE
            verdicts = self._verify(venue, group) if may_share else {}
        venue.verifier.verdicts = verdicts

    def _verify(self, venue: Venue, group: bytes) -> dict[Signature, bool]:
        """Share the work, and wait for it.

        A thread needs the interpreter's lock after each signature. Beside a busy event loop, it
        would get that only every few milliseconds.
        """
        signatures = venue.verifier.signatures_in(group)
        threads = max(1, min(self._threads, len(signatures) // SIGNATURES_A_THREAD))
        parts = [signatures[first::threads] for first in range(threads)]
        others = [self._pool.submit(_verdicts, part) for part in parts[1:]]
        own = _verdicts(parts[0])
        return dict(chain(own, *(one.result() for one in others)))


def _verdicts(signatures: Sequence[Signature]) -> list[tuple[Signature, bool]]:
    return [(one, is_signed_by(*one)) for one in signatures]
