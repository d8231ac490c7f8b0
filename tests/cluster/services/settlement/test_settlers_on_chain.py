"""Settlers between a venue and a real chain with the committed vault."""

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault, reconcile_venue
from quorumbook.cluster.services.settlement.settler import settler as settler_module
from quorumbook.cluster.services.settlement.settler.metrics import SettlerMetrics
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals
from quorumbook.cluster.services.settlement.signers.key_signers import open_signer
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_rpc_nodes import FaultyNode, chain_through
from tests.support.reference_model.settlement import ModelExchange, ModelVenue
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler
from tests.support.settlement.signer_process import started
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

PACE = PollIntervals(every_s=0.05, every_s_max=0.2, turn_s=2.0)
DEADLINE_S = 300


async def settle(development: Development) -> None:
    """Run two of three settlers until deposits are credited and three batches are final."""
    async with AsyncExitStack() as ending, asyncio.timeout(DEADLINE_S):
        chains = []
        for number in range(2):
            chains.append(Web3Chain(development.settings(), development_keys()[number]))
            ending.push_async_callback(chains[-1].close)
        venue = ModelVenue(3, await chains[0].terms())
        exchanges = [ModelExchange(venue, number) for number in range(2)]
        settlers = [
            plain_settler(chain, exchange, [signer], pace=PACE)
            for chain, exchange, signer in zip(
                chains, exchanges, development.signers[:2], strict=True
            )
        ]
        tasks = [asyncio.create_task(settler.run()) for settler in settlers]
        await eventually(lambda: venue.ledger.inbox_count == 2, every=0.02)
        for sequence in range(1, 4):
            venue.seal_batch()
            await eventually(lambda sequence=sequence: venue.settled()[0] == sequence, every=0.02)  # type: ignore[misc]
        await eventually(lambda: venue.settled() == (3, 3, 3), every=0.02)

        assert [settler.alarms for settler in settlers] == [{}, {}]
        for task in tasks:  # First, because their polls keep a slow chain busy.
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        assert await reconcile_vault(chains[0]) == []
        assert await reconcile_venue(chains[1], exchanges[1]) == []


def test_settlers_settle_on_a_real_chain(chain_url: str) -> None:
    """`test_root_settlers.py` does the same with the newest vault."""
    development = Development(chain_url, version=1)
    development.deposit(4, 5_000_000)
    development.deposit(5, 7_000_000)
    asyncio.run(settle(development))

    assert development.vault.functions.progress().call()[0] == 3
    assert development.run(lambda chain: chain.terms()).version == 1
    root = development.vault.events.BatchSettled().get_logs(from_block=0)[-1]["args"]
    assert root["liabilitiesRoot"] != bytes(32)


def test_idle_settler_is_not_ready_while_its_signer_cannot_sign(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No batch waits, so only the health check asks the signer."""
    monkeypatch.setattr(settler_module, "_SIGNER_S", 0.05)
    development = Development(chain_url)
    (tmp_path / "key").touch(0o600)
    (tmp_path / "key").write_text(development_keys()[1].hex())

    async def main() -> None:
        async with AsyncExitStack() as ending, asyncio.timeout(DEADLINE_S):
            chain = Web3Chain(development.settings(), development_keys()[0])
            ending.push_async_callback(chain.close)
            exchange = ModelExchange(ModelVenue(1, await chain.terms()), 0)
            with started(tmp_path):
                signer = await open_signer(f"unix:{tmp_path / 'signer.sock'}")
                settler = plain_settler(chain, exchange, [signer], pace=PACE)
                ending.callback(asyncio.create_task(settler.run()).cancel)
                trouble = SettlerMetrics(settler).trouble

                (tmp_path / "signed").rename(tmp_path / "moved")
                await eventually(lambda: trouble().endswith(": signer"), every=0.02)
                (tmp_path / "moved").rename(tmp_path / "signed")
                await eventually(lambda: not trouble(), every=0.02)
            await eventually(lambda: trouble().endswith(": signer"), every=0.02)
            with started(tmp_path):
                await eventually(lambda: not trouble(), every=0.02)

    asyncio.run(main())


def test_idle_settler_makes_at_most_four_rpc_calls_per_poll(chain_url: str) -> None:
    """Providers limit calls per second and per month."""
    development = Development(chain_url)

    async def main() -> None:
        node = FaultyNode(development.url)
        async with (
            node.running(),
            chain_through(development, node.address) as chain,
            asyncio.timeout(DEADLINE_S),
        ):
            venue = ModelVenue(1, await chain.terms())
            settler = plain_settler(chain, ModelExchange(venue, 0), development.signers[:1])
            await settler._watch()
            await settler._sign()
            node.asked.clear()
            for _ in range(10):
                await settler._watch()
                for _ in range(5):
                    await settler._sign()
                    await settler.submitter.step()
            assert len(node.asked) <= 10 * 4

    asyncio.run(main())
