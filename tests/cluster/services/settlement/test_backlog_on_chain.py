"""Settlers send a backlog to both versions of the vault on the development chain."""

import asyncio
from contextlib import AsyncExitStack

import pytest

from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.reference_model.settlement import ModelExchange, ModelVenue
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler

pytestmark = pytest.mark.integration

BACKLOG = 4
DEADLINE_S = 90
PACE = PollIntervals(every_s=0.3, every_s_max=1.0, turn_s=30.0)
"""The time slots are long, so that a slow machine does not make a second settler send."""


async def settle_backlog(development: Development) -> list[int]:
    """Run settlers 1 and 2; return how many transactions each has sent."""
    async with AsyncExitStack() as ending, asyncio.timeout(DEADLINE_S):
        chains = [Web3Chain(development.settings(), development_keys()[n]) for n in (1, 2)]
        for chain in chains:
            ending.push_async_callback(chain.close)
        venue = ModelVenue(3, await chains[0].terms())
        settlers = [
            plain_settler(chain, ModelExchange(venue, n), [development.signers[n]], pace=PACE)
            for n, chain in enumerate(chains, 1)
        ]
        tasks = [asyncio.create_task(settler.run()) for settler in settlers]
        while venue.ledger.inbox_count < 1:
            await asyncio.sleep(0.02)
        for _ in range(BACKLOG):
            venue.seal_batch()
        while venue.settled()[0] < BACKLOG:
            await asyncio.sleep(0.02)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        assert [settler.alarms for settler in settlers] == [{}, {}]
        assert await reconcile_vault(chains[0]) == []
        return [settler.submitter.sent for settler in settlers]


@pytest.mark.parametrize("version", [1, 2])
def test_one_settler_sends_the_backlog_while_another_is_dead(chain_url: str, version: int) -> None:
    development = Development(chain_url, version)
    development.deposit(4, 5_000_000)

    assert asyncio.run(settle_backlog(development)) == [BACKLOG, 0]


def test_receipt_lookup_distinguishes_successful_reverted_and_unmined_transactions(
    development: Development,
) -> None:
    sender = development.accounts[5]
    call = development.usdc.functions.mint(sender.address, 1)
    succeeded = development.do(5, call)["transactionHash"]
    reverting = call.build_transaction({"from": sender.address, "gas": 100_000}) | {
        "to": development.deployed.address,  # The vault has no such function.
        "nonce": development.web3.eth.get_transaction_count(sender.address),
    }
    eth = development.web3.eth
    reverted = eth.send_raw_transaction(sender.sign_transaction(reverting).raw_transaction)
    eth.wait_for_transaction_receipt(reverted, poll_latency=0.01)

    async def outcomes(chain: Web3Chain) -> list[bool | None]:
        return [await chain.succeeded(one) for one in (succeeded, reverted, bytes(32))]

    assert development.run(outcomes, sender=5) == [True, False, None]
