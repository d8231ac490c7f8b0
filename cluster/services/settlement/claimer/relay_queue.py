"""The payments that wait for the relayer. Request threads add to it, and never ask the chain."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Final

from quorumbook.cluster.runtime.chain.relaying import Progress, SendRequest

OPEN_MAX: Final = 200
OPEN_PER_NETWORK: Final = 5
ANSWER_SECONDS: Final = 60
"""For how long an outcome is kept. After that, the chain is asked again."""
_WAITING: Final = Progress("waiting")


@dataclass
class Job:
    """One payment. Only the relayer's thread changes it."""

    digest: bytes
    request: SendRequest
    due_at: float
    """When to work on it again, or when to forget its outcome."""
    progress: Progress = field(default=_WAITING)
    has_reverted: bool = False

    @property
    def is_open(self) -> bool:
        """Return whether its outcome is not known."""
        return self.progress.state in {"waiting", "sent"}


class RelayQueue:
    """Holds one open payment for each wallet, so that two cannot spend the same USDC."""

    def __init__(self, clock: Callable[[], float]) -> None:
        """Begin empty: after a restart, callers repeat their requests."""
        self._clock: Final = clock
        self._lock: Final = threading.Lock()
        self._jobs: dict[bytes, Job] = {}

    def add(self, digest: bytes, request: SendRequest) -> Progress:
        """Return how far a payment is. Without room it is `waiting`, and its caller asks again."""
        with self._lock:
            if known := self._jobs.get(digest):
                return known.progress
            jobs = [one for one in self._jobs.values() if one.is_open]
            others = [one.request for one in jobs]
            wallet = request.authorization.wallet
            if (
                # The budget bounds those that are sent.
                sum(one.progress.state == "waiting" for one in jobs) < OPEN_MAX
                and sum(one.network == request.network for one in others) < OPEN_PER_NETWORK
                and all(one.authorization.wallet != wallet for one in others)
            ):
                self._jobs[digest] = Job(digest, request, self._clock())
        return _WAITING

    def due(self) -> list[Job]:
        """Return the open payments whose turn it is, the longest waiting first."""
        now = self._clock()
        with self._lock:
            jobs = self._jobs = {
                digest: one for digest, one in self._jobs.items() if one.is_open or one.due_at > now
            }
            found = [one for one in jobs.values() if one.due_at <= now]
        return sorted(found, key=lambda one: one.due_at)

    def finish(self, job: Job, outcome: Progress) -> None:
        """Keep the outcome for the caller's next request."""
        with self._lock:
            job.progress, job.due_at = outcome, self._clock() + ANSWER_SECONDS
