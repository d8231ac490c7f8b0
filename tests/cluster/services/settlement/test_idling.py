"""A settler on a development chain sleeps only while there is nothing to do."""

import asyncio
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.services.settlement.settler.idling import Idling


@pytest.mark.parametrize(
    ("changes", "on_chain", "is_idle"),
    [
        pytest.param({}, (3, 7), True, id="nothing"),
        pytest.param({"gas": 1}, (3, 7), False, id="a trade"),
        pytest.param({"sequence": 4}, (3, 7), False, id="a sealed batch"),
        pytest.param({}, (3, 8), False, id="a deposit"),
        pytest.param({}, (3, 6), False, id="a removed deposit"),
        pytest.param({}, (4, 7), False, id="a foreign batch"),
        pytest.param({}, ChainError(), False, id="an outage"),
    ],
)
def test_any_news_wakes_the_tasks(
    changes: dict[str, int], on_chain: object, *, is_idle: bool
) -> None:
    inbox, exchange = AsyncMock(), AsyncMock()
    state = {"gas": 0, "lanes": 0, "sequence": 3, "final": 3, "inbox_cursor": 7, **changes}
    exchange.state.return_value = SimpleNamespace(**state)
    inbox.peek_progress.side_effect = [on_chain]
    assert asyncio.run(Idling(inbox, exchange, lambda batch: batch == 3)._is_idle()) == is_idle
