"""`reconcile` with a vault of version 3, the real engine and real settlers."""

from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.settlement.chain.web3_chain import Web3Chain
from quorumbook.cluster.settlement.reconciling import reconcile_vault, reconcile_venue
from tests.support.settlement.root_settlers import RootSettlers, quiet_chain

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def test_reconcile_counts_the_pieces_of_the_open_batch_and_finds_a_wrong_balance(
    tmp_path: Path,
) -> None:
    async def work(chain: Web3Chain) -> None:
        async with world.running(0, 1):
            await world.settle(1, 2)
        world.trade(1, 3)
        exchange: Any = world.exchanges[0]
        assert await exchange.pieces(2)
        assert await reconcile_vault(chain) + await reconcile_venue(chain, exchange) == []

        world.vault.accounts[2].cash += 1
        (found,) = await reconcile_venue(chain, exchange)
        assert (found.account, found.found - found.by_batches) == (2, 1)

    with quiet_chain() as url:
        world = RootSettlers(url, tmp_path)
        world.chain.run(work)
