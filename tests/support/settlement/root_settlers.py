"""The real engine and three real settlers, with a vault of version 3 on a development chain."""

import asyncio
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from itertools import count
from pathlib import Path
from typing import Any, Final

from web3 import HTTPProvider
from web3.types import RPCEndpoint

from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.reconciling import compare_venue
from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals, Settler
from quorumbook.cluster.services.settlement.signers.signers import Signer
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.commands.vault import VaultBind
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, genesis
from tests.support.settlement.development_chain import DEVCHAIN, Development, running
from tests.support.settlement.engine_exchange import EngineExchange
from tests.support.settlement.plain_settler import plain_settler
from tests.support.waiting import eventually

FINAL_DEPTH: Final = 12
OWNERS: Final = (4, 5)
"""Development accounts; their accounts at the venue and in the vault are 2 and 3."""
_PACE: Final = PollIntervals(every_s=0.1, every_s_max=0.3, turn_s=1.0)
_DEADLINE_S: Final = 240


@contextmanager
def quiet_chain() -> Iterator[str]:
    """Run a chain with a block for each transaction, so that a test decides what is final."""
    depth = str(FINAL_DEPTH)
    with running(DEVCHAIN, "--block-ms", "0", "--safe", depth, "--finalized", depth) as url:
        HTTPProvider(url).make_request(RPCEndpoint("evm_setAutomine"), [True])
        yield url


class RootSettlers:
    """Two funded owners and three markets. Every fill is a piece."""

    def __init__(self, url: str, folder: Path, rules: int = NEWEST_RULES) -> None:
        """Deploy and bind a vault. No settler runs yet."""
        self.chain = Development(url, version=3)
        for owner in OWNERS:
            self.chain.deposit(owner, 10**7)
        self.finalize()
        self.folder = folder
        start = genesis(0, rules, batch_gas=1, challenge_seconds=0)
        self.driver = driver = VenueDriver(start, step_ns=1_000)
        settings = self.chain.settings()
        fee_owner = bytes.fromhex(self.chain.terms.fee_owner[2:])
        driver.execute(VaultBind(settings.chain_id, settings.vault, fee_owner, version=3))
        self.exchanges = [EngineExchange(driver, number) for number in range(3)]
        driver.execute(c.EventCreate())
        for market in (1, 2, 3):
            driver.apply_commands([c.MarketCreate(1), c.MarketOpen(market)])
        self.settlers: dict[int, Settler] = {}
        self._running: dict[int, tuple[asyncio.Task[None], Web3Chain]] = {}
        self._orders = count(1)

    @property
    def vault(self) -> Any:
        """Return the engine's record of the vault."""
        return self.driver.venue.state.vault

    @asynccontextmanager
    async def running(self, *numbers: int, next_keys: Sequence[Signer] = ()) -> AsyncIterator[None]:
        """Run some settlers until the deposits are credited; stop all settlers at the end."""
        try:
            async with asyncio.timeout(_DEADLINE_S):
                self.start(*numbers, next_keys=next_keys)
                await eventually(lambda: self.vault.inbox_cursor >= len(OWNERS), every=0.02)
                yield
        finally:
            await self.kill(*self._running)

    def start(self, *numbers: int, next_keys: Sequence[Signer] = ()) -> None:
        """Start settlers with whatever their folders have."""
        for number in numbers:
            chain = Web3Chain(self.chain.settings(), development_keys()[1 + number])
            keys = [self.chain.signers[number], *next_keys[number : number + 1]]
            resources = Resources(BatchFiles(self.files(number)))
            exchange: Any = self.exchanges[number]
            settler = plain_settler(chain, exchange, keys, resources, depth="latest", pace=_PACE)
            self.settlers[number] = settler
            self._running[number] = asyncio.create_task(settler.run()), chain

    async def kill(self, *numbers: int) -> None:
        """Stop settlers wherever they are. Raises what has ended one before."""
        for number in numbers:
            task, chain = self._running.pop(number)
            del self.settlers[number]
            task.cancel()
            await asyncio.wait([task])
            await chain.close()
            if not task.cancelled():
                task.result()

    def files(self, number: int) -> Path:
        """Return a settler's folder for batches."""
        return self.folder / f"batches-{number}"

    def trade(self, *markets: int) -> None:
        """Make one fill in each market."""
        for market in markets:
            self.driver.execute(c.Place(2, market, Intent.BUY_YES, 6_000, 5, next(self._orders)))
            self.driver.execute(c.Place(3, market, Intent.BUY_NO, 4_000, 5, next(self._orders)))

    def resolve(self, market: int, price: int) -> None:
        """Close a market and pay it out."""
        self.driver.execute(c.MarketClose(market))
        self.driver.execute(c.MarketResolve(market, price))

    def close_batch(self) -> int:
        """Let the timer close a batch, and return the last batch's sequence."""
        self.driver.apply_group(c.group([], self.driver.venue.stamp_ns + 60 * SECOND_NS))
        return int(self.vault.sequence)

    async def settle(self, *markets: int) -> None:
        """Trade, close a batch, and wait until it is posted."""
        self.trade(*markets)
        sequence = self.close_batch()
        await eventually(lambda: self.vault.posted == sequence, every=0.02)

    def finalize(self) -> None:
        """Make all blocks so far final."""
        for _ in range(FINAL_DEPTH):
            self.chain.ask("evm_mine")

    def drop_blocks_after(self, block: int) -> None:
        """Replace the blocks after one with empty blocks."""
        self.chain.ask("anvil_reorg", self.chain.web3.eth.block_number - block, [])

    async def check(self) -> None:
        """Wait until every settler has the last batch and no alarm; compare their ledgers."""
        sequence = self.vault.sequence
        for number, settler in self.settlers.items():
            await eventually(
                lambda one=settler: one.proofs.proven == sequence and not one.alarms,  # type: ignore[misc]
                every=0.02,
            )
            ledger = settler.verifier.ledger
            assert ledger is not None
            assert ledger.last_batch == self.chain.vault.functions.lastBatch().call()
            assert compare_venue(ledger, await self.exchanges[number].books()) == []
        assert self.vault.disputes == 0
