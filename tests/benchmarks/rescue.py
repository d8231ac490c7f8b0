"""Time and memory for the proofs of a large frozen vault, and the gas for paying one account.

`ACCOUNTS=100000` sets its size.

Each account has cash and four of 1,000 markets, and every fifth also a parlay against the house.
The state is published and signed on anvil. Only four accounts have deposited: the vault's counts
for the others are written into its storage. Exits with 1 above ten minutes or 2 GB.
"""

import json
import os
import subprocess
import sys
import time
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from msgspec.structs import astuple, replace

from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.services.settlement.procedures import paying_everybody, payment_plan
from quorumbook.cluster.services.settlement.published.batches import show_nothing
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload, write
from quorumbook.cluster.services.settlement.state_tree.state import PoolState, State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree
from quorumbook.contracts import artefacts
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.wallet.keccak import keccak
from tests.benchmarks.figures import setting
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    LATE,
    THIEF,
    A,
    B,
    Exchange,
    T,
)
from tests.support.settlement.development_chain import running

MARKETS: Final = 1_000
SECONDS_MAX, BYTES_MAX = 600, 2 * 10**9
HOUSE, FIRST_TRADER = 5, 6
_LOTS, _SHARE = 100, 10**6


def large_state(accounts: int) -> State:
    """Return a state in which Alice has four winning positions, and the thief only cash."""
    state, random = State(), Random(1)
    state.sequence, state.accounts = 1, {one: {0: 0} for one in range(1, accounts + 1)}
    trades = [(A, B, market) for market in range(1, 5)]
    for long in range(FIRST_TRADER, accounts, 2):
        trades += [(long, long + 1, one) for one in random.sample(range(1, MARKETS + 1), 4)]
    trades += [(one, HOUSE, FIRST_PARLAY + one) for one in range(FIRST_TRADER, accounts, 5)]
    for long, short, market in trades:
        state.accounts[long][market], state.accounts[short][market] = _LOTS, -_LOTS
        locked = state.pools[market].locked if market in state.pools else 0
        state.pools[market] = PoolState((market,), locked=locked + _SHARE)
    for one in range(FIRST_TRADER, accounts + 1):
        state.accounts[one][0] = random.randrange(10**9)
    state.prices = dict.fromkeys(range(1, 5), 10_000)
    return State.load(state.dump())


def settle_and_freeze(vault: Exchange, state: State) -> StateTree:
    """Give the vault a whole state as its only batch."""
    vault.deposit(LATE, 1)
    layout = json.loads(artefacts.committed("VaultV3Revision3").read_text())["storage"]
    (slot,) = (one["slot"] for one in layout if one["name"] == "_totals")
    totals = len(state.accounts) << 192 | 10**15
    vault.ask("anvil_setStorageAt", vault.deployed.address, hex(slot), f"0x{totals:064x}")
    chunks, tree = encode(state.whole()), StateTree.of(state)
    payload = write(RootPayload(True, len(state.accounts), tuple(map(keccak, chunks))))
    header = replace(vault.next_header(), liabilities_root=tree.root())
    with opened(vault.url, vault.deployed.address, None) as own:
        for chunk in chunks:
            own.transact("publish", chunk)
        fields = astuple(header)
        own.transact("settle", fields, payload, vault.sign(header, payload))
    vault.owner(BOB)("exit")
    pass_time(vault.web3, 15 * 86_400)
    vault.owner(BOB)("freeze")
    return tree


def gas_for(vault: Exchange, tree: StateTree, account: int) -> int:
    """Pay one account as `rescue --pay` does, and return the gas."""
    start, prices = vault.web3.eth.block_number, tree.state.prices
    with opened(vault.url, vault.deployed.address, None) as own:
        nothing = payment_plan.Owed(account, 0, (), (), (), ())
        owed = payment_plan.owed_now(own, tree, [nothing], prices)
        plan = payment_plan.Plan(owed, [], 0, prices, set(), 0)
        cost = payment_plan.cost_of(own, tree, plan)
        paid = paying_everybody.pay(own, tree, plan, cost, show_nothing)
    assert paid.amount == owed[0].amount
    return vault.gas_since(start)


def main() -> int:
    """Print the figures, and fail unless they are within the limits."""
    accounts = setting("ACCOUNTS", 100_000)
    with running("anvil", "--prune-history", "2000") as url, TemporaryDirectory() as scratch:
        vault = Exchange(url, Path(scratch))
        vault.ask("evm_setIntervalMining", 1)  # With many blocks, anvil falls behind.
        tree = settle_and_freeze(vault, large_state(accounts))
        place = ("--rpc", url, "--vault", vault.deployed.address, "--data", f"{scratch}/none")
        words = ("settlement", "rescue", f"{scratch}/out", *place)
        began = time.monotonic()
        command = subprocess.Popen([Path(sys.executable).with_name("quorumbook"), *words])
        _, status, usage = os.wait4(command.pid, 0)
        seconds, memory = time.monotonic() - began, usage.ru_maxrss * 1_024
        assert status == 0
        sizes = sorted(one.stat().st_size for one in Path(scratch).glob("out/proofs/*.json"))
        print_lines(
            f"{accounts:,} accounts and {len(tree.state.pools):,} pools: {seconds:.0f} s "
            f"({usage.ru_utime + usage.ru_stime:.0f} s of a core), {memory / 1e6:.0f} MB of memory",
            f"{len(sizes):,} files with {sum(sizes) / 1e6:.0f} MB; the median has "
            f"{sizes[len(sizes) // 2] / 1e3:.0f} kB, and the largest {sizes[-1] / 1e6:.1f} MB",
        )
        print_lines(
            f"gas for an account with only cash: {gas_for(vault, tree, T):,}",
            f"gas with four positions, whose pools nobody has proven: {gas_for(vault, tree, A):,}",
        )
        assert all(
            vault.usdc.functions.balanceOf(vault.accounts[one].address).call()
            for one in (ALICE, THIEF)
        )
    return int(seconds > SECONDS_MAX or memory > BYTES_MAX)
