"""Polls of withdrawals share one follower of the chain."""

import asyncio
from types import SimpleNamespace
from typing import Any, Final

import pytest

from quorumbook.cluster.runtime.chain.steps import Steps
from quorumbook.cluster.services.web.exchange.venue import vault_queue
from quorumbook.cluster.services.web.exchange.venue.chain import ChainError
from quorumbook.cluster.services.web.exchange.venue.vault_queue import FollowedQueue

VAULT: Final[Any] = SimpleNamespace(address=bytes(20), version=3)


def test_polls_cause_no_update_and_an_owner_who_claims_waits_for_a_new_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(vault_queue, "EVERY_SECONDS", 0)
    monkeypatch.setattr(vault_queue, "clocks", SimpleNamespace(monotonic=lambda: 0.0))

    async def main() -> None:
        outcomes: asyncio.Queue[Exception | None] = asyncio.Queue()
        updates: list[Steps[None]] = []

        async def update(steps: Steps[None]) -> None:
            updates.append(steps)
            if error := await outcomes.get():
                raise error

        queue = FollowedQueue(update)
        outcomes.put_nowait(ChainError("is down"))
        with pytest.raises(ChainError):
            await queue.of_account(VAULT, 1)
        outcomes.put_nowait(None)
        await queue.of_account(VAULT, 1)
        while len(updates) < 3:
            await asyncio.sleep(0)

        await asyncio.gather(*(queue.of_account(VAULT, account) for account in range(1_000)))
        assert len(updates) == 3

        claiming = asyncio.create_task(queue.of_account(VAULT, 1, is_claiming=True))
        await asyncio.sleep(0)
        for _ in range(2):  # The first has begun before the request.
            outcomes.put_nowait(None)
        await claiming
        assert outcomes.empty()

    asyncio.run(main())
