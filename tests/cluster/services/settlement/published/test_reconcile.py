"""`reconcile` with a vault of version 3, the real engine and real settlers."""

import asyncio
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault, reconcile_venue
from tests.support.settlement.root_settlers import RootSettlers, quiet_chain
from tests.support.waiting import eventually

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


def test_reconcile_reads_batches_from_the_chain_that_the_node_deletes_meanwhile(
    tmp_path: Path,
) -> None:
    async def work(chain: Web3Chain) -> None:
        exchange: Any = world.exchanges[0]
        async with world.running(0, 1, 2):
            await world.settle(1)
            await world.settle(2)
            answers = [await exchange.state()] * 2  # Before and after it reads the accounts.
            world.finalize()
            await eventually(lambda: world.vault.final == 2, every=0.02)
            while await exchange.batch(1) is not None:
                world.close_batch()
                await asyncio.sleep(0.02)
        current = exchange.state

        async def state() -> Any:
            return answers.pop() if answers else await current()

        exchange.state = state
        assert await reconcile_venue(chain, exchange) == []

    with quiet_chain() as url:
        world = RootSettlers(url, tmp_path)
        world.chain.run(work)
