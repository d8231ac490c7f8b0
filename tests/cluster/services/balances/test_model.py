"""Random runs and faults on the real import and a real EVM: each wallet gets its amount once.

Runs overlap, with two wallets and with files that were sorted, extended, shortened and corrected.
`IMPORT_SEEDS=500` takes more walks.
"""

import asyncio
import os
from collections import Counter
from contextlib import suppress
from typing import Any, Final

import pytest

from quorumbook.cluster.services.balances.importer import ImportStoppedError
from quorumbook.cluster.services.rewards.vault_payer import MARK as REWARD
from quorumbook.contracts.json_rpc import NodeError
from tests.cluster.services.balances.world import FIRST, GUARDIAN, SECOND, USDC, Killed, World

pytestmark = [pytest.mark.integration, pytest.mark.slow]
SEEDS: Final = int(os.environ.get("IMPORT_SEEDS") or 40)
_REQUESTS: Final = 700
_REWARD: Final = 1_000 * USDC
"""Rewards and balances can be told apart in an owner's sum."""
_WEIGHTS: Final = {
    "nothing": 400,
    "execute": 300,
    "finalize": 50,
    "reorganise": 25,
    "lag": 10,
    "catch_up": 50,
    "lose_request": 10,
    "lose_answer": 10,
    "kill": 8,
    "use_wallet": 8,
    "pay_reward": 3,
    "revert": 8,
}


class Walk:
    """One seed's runs and faults."""

    def __init__(self, world: World, seed: int) -> None:
        world.reset(seed)
        self.world, self.random = world, world.random
        self.amounts = {self.random.randbytes(20): (10 + n) * USDC for n in range(9)}
        self.corrected = self.random.choice([*self.amounts])
        self.wallets = (FIRST, SECOND) if seed % 3 == 2 else (FIRST,)
        self.faults: Counter[str] = Counter()

    def fault(self, _: list[Any]) -> None:
        if self.faults.total() >= _REQUESTS:
            raise Killed
        (name,) = self.random.choices([*_WEIGHTS], [*_WEIGHTS.values()])
        self.faults[name] += 1
        world, account = self.world, self.random.choice(self.wallets)
        match name:
            case "execute":
                world.execute(account)
            case "finalize":
                world.finalize()
                self.require_nobody_paid_twice()
            case "reorganise":
                world.reorganise()
            case "lag" | "catch_up":
                world.lag = self.random.randint(1, 6) * (name == "lag")
            case "lose_request":
                raise NodeError("does not answer")
            case "lose_answer":
                world.loses_answer = True
            case "kill":
                raise Killed
            case "use_wallet":
                world.transact(account, world.chain.accounts[0].address)
            case "pay_reward":
                owner = self.random.choice([*self.amounts])
                world.call_vault(account, "deposit", owner, _REWARD, mark=REWARD)
            case "revert":
                world.call_token(GUARDIAN, "blacklist", world.chain.deployed.address, True)
                world.execute(account)
                world.call_token(GUARDIAN, "blacklist", world.chain.deployed.address, False)

    def imported(self) -> dict[bytes, int]:
        return {one: sum_ % _REWARD for one, sum_ in self.world.credited(self.amounts).items()}

    def require_nobody_paid_twice(self) -> None:
        for owner, amount in self.imported().items():
            right = self.amounts[owner]
            assert amount in {0, right, right + (owner == self.corrected)}

    def file(self) -> dict[bytes, int]:
        rows = self.random.sample([*self.amounts.items()], self.random.choice([6, 8, 9, 9, 9]))
        is_corrected = self.random.random() < 0.15
        return {one: n + (is_corrected and one == self.corrected) for one, n in rows}

    async def keep_running(self) -> None:
        while self.faults.total() < _REQUESTS:
            with suppress(Killed, ImportStoppedError):
                await self.world.run(self.file(), self.random.choice(self.wallets))

    async def take(self) -> None:
        world = self.world
        world.fault = self.fault
        await asyncio.gather(*(self.keep_running() for _ in range(self.random.randint(1, 3))))
        world.fault, world.lag, world.loses_answer = None, 0, False
        world.call_token(GUARDIAN, "blacklist", world.chain.deployed.address, False)
        # The operator does what the messages say: finish with each wallet, and accept an amount.
        for account in self.wallets * 3:
            world.settle()
            self.require_nobody_paid_twice()
            self.amounts[self.corrected] = (
                self.imported()[self.corrected] or self.amounts[self.corrected]
            )
            with suppress(ImportStoppedError):
                await world.run(self.amounts, account)
        world.settle()
        assert self.imported() == self.amounts


def _walk(world: World, seed: int) -> None:
    asyncio.run(Walk(world, seed).take())


@pytest.mark.parametrize("seed", range(3))
def test_each_wallet_is_credited_its_amount_once(world: World, seed: int) -> None:
    _walk(world, seed)


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(3, SEEDS))
def test_that_holds_on_more_walks(world: World, seed: int) -> None:
    _walk(world, seed)
