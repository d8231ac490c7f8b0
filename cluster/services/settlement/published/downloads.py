"""Downloads the chunks of many batches in few round trips."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Sequence
from functools import partial
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import RootChain
from quorumbook.cluster.services.settlement.published.batches import (
    PublishedBatch,
    Show,
    patiently,
    progress_bar,
    show_nothing,
)

_AT_ONCE: Final = 32
"""Chunks that are on their way at the same time."""
_A_REQUEST: Final = 8


async def with_chunks(
    chain: RootChain, batches: Sequence[PublishedBatch], show: Show = show_nothing
) -> AsyncIterator[tuple[PublishedBatch, list[bytes]]]:
    """Yield each batch with its chunks. Raises ChainError.

    A batch that names a chunk twice gets none. No valid batch does that, and with it one small
    transaction could make every reader download hundreds of megabytes.
    """
    wanted = [one.payload.chunks for one in batches]
    wanted = [one if len(set(one)) == len(one) else () for one in wanted]
    hashes = [digest for one in wanted for digest in one]
    ready: deque[bytes] = deque()
    done = 0
    for batch, own in zip(batches, wanted, strict=True):
        while len(ready) < len(own):
            show(progress_bar("rebuilding the state, chunk", done + 1, len(hashes)))
            some = hashes[done : done + _AT_ONCE]
            ready += await patiently(partial(_download, chain, some), show)
            done += len(some)
        yield batch, [ready.popleft() for _ in own]


async def _download(chain: RootChain, hashes: Sequence[bytes]) -> list[bytes]:
    starts = range(0, len(hashes), _A_REQUEST)
    requests = (chain.chunks(hashes[start : start + _A_REQUEST]) for start in starts)
    chunks: list[bytes] = []
    for answer in await asyncio.gather(*requests, return_exceptions=True):  # None is left running.
        if isinstance(answer, BaseException):
            raise answer
        chunks += answer
    return chunks
