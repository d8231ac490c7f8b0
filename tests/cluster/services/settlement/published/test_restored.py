"""An engine that lacks the vault's last batch is found out, with the balances that differ."""

from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.procedures.restored import (
    UnknownBatch,
    compare_with_vault,
    require_current,
)
from quorumbook.cluster.services.settlement.reconciling import Difference, compare_with_published
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks
from tests.support.settlement.root_settlers import RootSettlers, quiet_chain

pytestmark = [pytest.mark.integration, pytest.mark.slow]


class EarlierExchange:
    """The answers that an engine gave at some point."""

    def __init__(self, state: Any, books: VenueBooks, batches: dict[int, Any]) -> None:
        self.record, self._books, self.batches = state, books, batches

    async def state(self) -> Any:
        return self.record

    async def books(self) -> VenueBooks:
        return self._books

    async def batch(self, sequence: int) -> Any:
        return self.batches.get(sequence)


def test_exchange_of_an_earlier_point_differs_from_the_vault(tmp_path: Path) -> None:
    async def work(chain: Web3Chain) -> None:
        exchange = world.exchanges[0]
        async with world.running(0, 1):
            assert await compare_with_vault(chain, exchange) is None
            await world.settle(1)
            first = {1: await exchange.batch(1)}
            earlier: Any = EarlierExchange(await exchange.state(), await exchange.books(), first)
            assert await compare_with_vault(chain, earlier) is None
            await world.settle(2)
        world.trade(3)
        assert world.close_batch() == 3
        assert await compare_with_vault(chain, exchange) is None

        assert await compare_with_vault(chain, earlier) == UnknownBatch(2, 1)
        found = await compare_with_published(chain, earlier)
        assert [one for one in found if one.asset] == [
            Difference("venue", 2, 2, 5, 0),
            Difference("venue", 3, 2, -5, 0),
        ]
        cash = [(one.account, one.by_batches - one.found) for one in found if not one.asset]
        assert cash == [(2, -30_000), (3, -20_000)]

        # A restored exchange soon seals a batch of its own with the vault's number.
        earlier.record = earlier.record._replace(sequence=2)
        earlier.batches[2] = await exchange.batch(3)
        assert await compare_with_vault(chain, earlier) == UnknownBatch(2, 2)

        earlier.record = earlier.record._replace(sequence=3, posted=3)
        with pytest.raises(ChainError, match="it is behind"):
            await compare_with_vault(chain, earlier)

        block_time = await chain.block_time()
        require_current(block_time, (block_time + 60) * 10**9)
        with pytest.raises(ChainError, match="3600 s older than the restore: it is behind"):
            require_current(block_time, (block_time + 3_600) * 10**9)

    with quiet_chain() as url:
        world = RootSettlers(url, tmp_path)
        world.chain.run(work)
