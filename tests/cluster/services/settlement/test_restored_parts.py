"""A restored exchange is compared with a vault of version 2 that has parts of a batch."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.cluster.services.settlement.procedures.restored import UnknownBatch, unknown_batch


def answering(value: object) -> Any:
    return lambda *_: asyncio.sleep(0, value)


@pytest.mark.parametrize(
    ("sealed_at", "expected"), [(None, UnknownBatch(1, 0)), (51, UnknownBatch(1, 1)), (50, None)]
)
@pytest.mark.integration
def test_parts_belong_only_to_a_batch_that_was_sealed_before_the_restored_point(
    sealed_at: int | None, expected: UnknownBatch | None
) -> None:
    batch = sealed_at and SimpleNamespace(record=SimpleNamespace(log_index=sealed_at))
    chain: Any = SimpleNamespace(
        progress=answering(SimpleNamespace(sequence=0)), part_numbers=answering(range(1, 2))
    )
    exchange: Any = SimpleNamespace(
        state=answering(SimpleNamespace(sequence=1 if batch else 0)), batch=answering(batch)
    )

    assert asyncio.run(unknown_batch(chain, exchange, 50)) == expected
