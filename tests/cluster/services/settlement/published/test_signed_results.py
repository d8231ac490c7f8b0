"""Every way out makes the results final that a frozen vault's signers have proposed."""

from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain import price_proposals, wallet
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    B,
    Exchange,
    T,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_vault_version_2 import balance
from tests.support.settlement.rpc_provider import refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]

OF_OTHERS = Payload(
    begun=(PoolBegun(0, (2,)),),
    moved=(PoolMoved(2, 0, (MarketMoved(2, ((B, 1), (T, -1))),)),),
    cash=((B, -5_000), (T, -5_000)),
)
"""A market in which Alice has nothing, so her proofs lack its pool."""
WON = 100 * USDC + 600_000


def with_signed_results(url: str, folder: Path, revision: int) -> Exchange:
    """Return a frozen vault whose signers have proposed that Alice has won market 1."""
    vault = Exchange(url, folder, revision)
    vault.settle(replace(trade(1), fallbacks=((1, 4_000),)), OF_OTHERS)
    vault.freeze()
    vault.propose({1: "1", 2: "0"})
    return vault


@pytest.mark.parametrize("revision", [1, 2, 3])
def test_each_way_out_pays_the_winner_once_the_delay_is_over(
    chain_url: str, tmp_path: Path, revision: int
) -> None:
    vault = with_signed_results(chain_url, tmp_path, revision)
    alice = vault.owner(ALICE)
    (early,) = alice("redeem")
    assert (early["paid"], "price_at" in early) == (0, True)
    wallet.pass_time(vault.web3, 3 * DAY)

    def ask(method: Any, *parameters: object) -> Any:
        return vault.web3.provider.make_request(method, parameters)["result"]

    for command in (["escape"], ["rescue", str(tmp_path / "out"), "--pay"]):
        before = ask("evm_snapshot")
        alice(*command)
        assert balance(vault, ALICE) == WON, command
        assert ask("evm_revert", before)
    assert [position["paid"] for position in alice("redeem")] == [USDC]


def test_result_comes_before_the_fallback_price_however_late_and_without_events(
    chain_url: str, tmp_path: Path
) -> None:
    vault = with_signed_results(chain_url, tmp_path, 3)
    vault.owner(BOB)("escape")  # It saves his proofs.
    wallet.pass_time(vault.web3, 400 * DAY)

    def without_events(method: str, _parameters: Any) -> Any:
        return refused(-32000, "these blocks are deleted") if method == "eth_getLogs" else None

    with vault.through(without_events):
        assert len(vault.owner(GUARDIAN).look("guardian show")["prices"]) == 2
        assert [position["paid"] for position in vault.owner(BOB)("redeem", "1")] == [0]
    assert vault.owner(ALICE)("escape") == {"paid": WON}


def test_vetoed_result_is_not_made_final_and_the_fallback_price_counts(
    chain_url: str, tmp_path: Path
) -> None:
    vault = with_signed_results(chain_url, tmp_path, 3)
    vault.do(GUARDIAN, vault.vault.functions.vetoPrices())
    wallet.pass_time(vault.web3, 31 * DAY)

    assert [position["paid"] for position in vault.owner(ALICE)("redeem")] == [400_000]


def test_search_in_an_older_vault_is_bounded_with_a_provider_that_allows_one_block(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = with_signed_results(chain_url, tmp_path, 2)
    vault.owner(ALICE)("escape")
    for _ in range(40):
        wallet.pass_time(vault.web3, DAY // 10)
    monkeypatch.setattr(price_proposals, "RANGES_MAX", 10)
    answered: list[str] = []

    def one_block(method: str, parameters: Any) -> Any:
        if method != "eth_getLogs":
            return None
        if parameters[0]["fromBlock"] != parameters[0]["toBlock"]:
            return refused(-32000, "this plan allows one block")
        answered.append(parameters[0]["fromBlock"])
        return None

    with vault.through(one_block):
        assert "too few to search" in vault.owner(GUARDIAN).look("guardian show", code=1)
        answered.clear()
        assert [position["paid"] for position in vault.owner(ALICE)("redeem")] == [USDC]
    # Those are the proposal's block and the newest one, which can be the remainder of several
    # attempts to divide the blocks into ranges.
    assert len(set(answered)) <= 2
