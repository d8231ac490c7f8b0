"""One volunteer writes everybody's proofs and pays everybody, from the chain alone."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.services.settlement.procedures import (
    paying_everybody,
    payment_plan,
    proof_files,
)
from quorumbook.cluster.services.settlement.published.batches import show_nothing
from quorumbook.cluster.services.settlement.state_tree.leaves import (
    PAIRS_MAX,
    AccountLeaf,
    PoolLeaf,
)
from tests.cluster.services.settlement.published.test_exits import held
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    LATE,
    THIEF,
    A,
    B,
    Exchange,
    T,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_vault_version_2 import balance
from tests.support.settlement.development_chain import running
from tests.support.settlement.rpc_provider import refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]
VOLUNTEER = 0


@pytest.fixture(scope="module")
def anvil_url() -> Iterator[str]:
    # With only its timer, anvil on a busy machine can stop mining. It also stops when a block
    # takes longer than the timer allows.
    with running("anvil", "--prune-history", "2000", "--mixed-mining", block_ms=200) as url:
        yield url


@pytest.fixture
def vault(anvil_url: str, tmp_path: Path) -> Exchange:
    return Exchange(anvil_url, tmp_path)


def rescue(vault: Exchange, *options: str, code: int = 0) -> Any:
    return vault.owner(VOLUNTEER)("rescue", str(vault.folder / "out"), *options, code=code)


def files(vault: Exchange) -> dict[str, Path]:
    return {one.stem.partition("-")[2]: one for one in vault.folder.glob("out/proofs/*.json")}


def test_everybody_is_paid_once_although_the_run_is_interrupted(
    vault: Exchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(paying_everybody, "IN_FLIGHT_MAX", 2)
    vault.settle(trade(1, 2, 3), Payload(withdrawals=((A, 10 * USDC),)))
    vault.owner(GUARDIAN)("guardian pause")
    vault.owner(GUARDIAN)("guardian return", "--after", "0")
    vault.owner(GUARDIAN)("guardian resume")
    vault.settle(Payload(prices=((1, 9_000), (2, 10_000)), withdrawals=((B, 30 * USDC),)))
    vault.deposit(LATE, 5 * USDC)
    assert "the vault is not frozen" in rescue(vault, code=1)
    vault.freeze()
    start = vault.web3.eth.block_number
    offer = rescue(vault, "--cost")
    assert offer["payable"] == {"accounts": 4, "amount": 205 * USDC}
    assert vault.gas_since(start) == 0

    def failing(method: str, _: Any) -> Any:
        if method == "eth_getLogs":
            return refused(-32005, "old events are gone")
        is_cut = method == "eth_estimateGas" and balance(vault, THIEF) > 0
        return refused(-32603, "internal error") if is_cut else None

    with vault.through(failing):
        assert "internal error" in rescue(vault, "--pay", code=1)
    assert [balance(vault, one) for one in (THIEF, LATE, BOB)] == [USDC, 5 * USDC, 0]
    done = rescue(vault, "--pay")

    assert done["cost"]["transactions"] < offer["cost"]["transactions"]
    assert (done["paid"]["amount"], done["open_markets"]) == (199 * USDC, 1)
    paid = [balance(vault, one) for one in (ALICE, BOB, THIEF, LATE)]
    assert paid == [100_700_000, 98_300_000, USDC, 5 * USDC]
    assert vault.gas_since(start) < offer["cost"]["gas"] < 2 * vault.gas_since(start)
    assert rescue(vault, "--pay")["cost"]["transactions"] == 0

    wallet.pass_time(vault.web3, 31 * DAY)
    assert rescue(vault, "--pay")["paid"]["amount"] == 0, "the command splits no market"
    assert [one["paid"] for one in vault.owner(ALICE)("redeem")] == [500_000]
    assert rescue(vault, "--pay")["paid"]["amount"] == USDC
    assert held(vault) == 0


def test_small_amounts_go_first_and_a_blocked_owner_stops_nobody(vault: Exchange) -> None:
    vault.deposit(THIEF, 11 * USDC)
    vault.deposit(LATE, 13 * USDC)
    vault.settle(trade(1))
    vault.freeze(wait_days=3)
    vault.do(0, vault.usdc.functions.blacklist(vault.accounts[THIEF].address, True))
    assert 13 * USDC < vault.call("available") < 25 * USDC, "the limit has room for only one"

    assert rescue(vault, "--cost", "--least", "12.5")["small"] == 1
    first = json.loads(rescue(vault, "--pay", code=1).partition("nothing back\n")[2])

    assert [one["account"] for one in first["refused"]] == [T]
    assert (first["paid"]["amount"], balance(vault, LATE)) == (13 * USDC, 13 * USDC)
    assert first["limited"] == {"accounts": 2, "amount": 199 * USDC}
    wallet.pass_time(vault.web3, first["limit_ends_at"] - vault.call("frozenAt"))
    assert rescue(vault, "--pay", "--least", "12.5")["paid"]["amount"] == 199 * USDC


def test_volunteer_sends_nothing_at_a_higher_price_or_after_another_one(vault: Exchange) -> None:
    vault.settle(trade(1), Payload(prices=((1, 10_000),)))
    vault.freeze()
    with opened(vault.url, vault.deployed.address, None) as own:
        tree = proof_files.frozen_tree(own, vault.folder, show_nothing)
        plan = payment_plan.plan_payments(own, tree, [], show_nothing)
        cost = payment_plan.cost_of(own, tree, plan)
        cheap = cost._replace(wei=cost.wei // 100)

        stopped = paying_everybody.pay(own, tree, plan, cheap, show_nothing)
        assert rescue(vault, "--pay")["paid"]["amount"] == 201 * USDC
        second = paying_everybody.pay(own, tree, plan, cost, show_nothing)

    assert (stopped.wei, stopped.too_expensive) == (0, plan.payable)
    assert second == (0, 0, 0, [], [], {})


def test_vault_accepts_the_written_proofs_and_damaged_files_are_repaired(
    vault: Exchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(proof_files, "POOLS_A_FILE", 100)
    last = PAIRS_MAX + 2
    vault.settle(trade(*range(1, last + 1)))
    vault.settle(Payload(prices=((last, 10_000),), withdrawals=((T, USDC),)))
    vault.freeze()

    assert rescue(vault)["proofs"]["unchanged"] == 0

    written = {name: json.loads(one.read_text()) for name, one in files(vault).items()}
    assert written.keys() == {"0", f"account-{A}", f"account-{B}"}
    assert written["0"]["larger"] == [A, B]
    assert written["0"]["accounts"][str(T)]["withdrawals"] == [1]
    own = written[f"account-{A}"]
    leaves, pool = own["accounts"][str(A)]["leaves"], own["pools"][-1]
    assert (len(leaves), len(own["pools"])) == (2, last)
    for one in leaves:
        digest = AccountLeaf(bytes.fromhex(one["content"][2:])).digest()
        assert vault.vault.functions.verify(digest, one["path"]).call()
    leaf = PoolLeaf(int(pool["locked"]), pool["resolve_by"], pool["markets"], pool["prices"])
    assert vault.vault.functions.verify(leaf.digest(), pool["path"]).call()

    files(vault)["0"].write_text("{")
    next(vault.folder.glob("out/proofs/*state.bin")).write_bytes(b"damaged")
    again = rescue(vault, "--pay")
    assert (again["proofs"]["files"], again["proofs"]["unchanged"]) == (3, 2)
    assert balance(vault, ALICE) == 49 * USDC
    assert rescue(vault, "--cost")["payable"]["accounts"] == 0
